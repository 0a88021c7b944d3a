// SPDX-License-Identifier: MIT
#include "app/window/document/recoverycopy.h"

#include "raftcore/files/output.h"

#include <QDeadlineTimer>
#include <QDir>
#include <QElapsedTimer>
#include <QUuid>

namespace app {

namespace {

using namespace std::chrono_literals;

// A copy of a long live run takes long, so the pause before the next one is a multiple of the last one's time.
// Copies take at most a tenth of one core while the user keeps changing the run, and a hundredth while it only goes on.
constexpr auto pauseAfterChange = 500ms, pauseWhileWatching = 10'000ms;
constexpr int costsAfterChange = 10, costsWhileWatching = 100;
// A system that shuts down does not wait much longer. If the time runs out, the previous copy stays.
constexpr auto timeForLastCopy = 3s;

} // namespace

RecoveryCopy::Claim::Claim(const QString& file) : path(file), lock(file + QStringLiteral(".lock"))
{
    lock.setStaleLockTime(0); // A window may stay open for weeks.
    lock.tryLock(0);
}

RecoveryCopy::RecoveryCopy(QString folder, std::function<SavedRun()> snapshot,
                           std::function<void(const raft::Error&)> failed)
    : m_folder(std::move(folder))
    , m_snapshot(std::move(snapshot))
    , m_failed(std::move(failed))
{
    m_timer.setSingleShot(true);
    m_timer.callOnTimeout([this] { write(); });
}

std::shared_ptr<RecoveryCopy::Claim> RecoveryCopy::claimLeftCopy() const
{
    const QFileInfoList copies =
        QDir(m_folder).entryInfoList({QStringLiteral("*.raftrun")}, QDir::Files, QDir::Time);
    for (const QFileInfo& copy : copies) {
        // Its window may have removed it in the meantime.
        if (auto claim = std::make_shared<Claim>(copy.filePath());
            claim->lock.isLocked() && QFile::exists(claim->path))
            return claim;
    }
    return nullptr;
}

void RecoveryCopy::adopt(std::shared_ptr<Claim> claim)
{
    remove();
    m_claim = std::move(claim);
}

void RecoveryCopy::update()
{
    if (!std::exchange(m_isOutdated, true) && !m_job.isBusy())
        m_timer.start(std::max(pauseAfterChange, costsAfterChange * m_cost));
}

void RecoveryCopy::remove()
{
    m_timer.stop();
    m_job.cancel();
    if (const auto claim = std::exchange(m_claim, nullptr))
        QFile::remove(claim->path);
    m_isOutdated = false;
    m_cost = {};
}

void RecoveryCopy::leaveBehind()
{
    m_timer.stop();
    m_job.cancel();
    const QDeadlineTimer deadline(timeForLastCopy);
    if (m_claim || claimNewCopy()) {
        (void)writeSavedRun(m_claim->path, m_snapshot(), Events::OnlyNeeded,
                            [&deadline](double) { return !deadline.hasExpired(); });
    }
    m_claim.reset();
}

bool RecoveryCopy::claimNewCopy()
{
    if (const auto made = raft::files::makeFolder(m_folder.toStdString()); !made) {
        m_failed(made.error());
        return false;
    }
    const QString name = QUuid::createUuid().toString(QUuid::Id128) + QStringLiteral(".raftrun");
    m_claim = std::make_shared<Claim>(QDir(m_folder).filePath(name));
    return true;
}

void RecoveryCopy::write()
{
    const auto waitForNext = [this] {
        m_timer.start(m_isOutdated ? std::max(pauseAfterChange, costsAfterChange * m_cost)
                                   : std::max(pauseWhileWatching, costsWhileWatching * m_cost));
    };
    SavedRun run = m_snapshot();
    std::uint64_t events = 0;
    for (const SavedBranch& branch : run.branches)
        events += branch.trace->size();
    const bool hasGrown = std::exchange(m_copiedEvents, events) != events;
    const bool wasChanged = std::exchange(m_isOutdated, false);
    if (!wasChanged && !hasGrown)
        return waitForNext();
    if (!m_claim && !claimNewCopy())
        return;
    const auto work = [this, waitForNext, path = m_claim->path,
                       copied = std::move(run)](const raft::Job::Context& job) -> raft::Job::Callback {
        QElapsedTimer clock;
        clock.start();
        const auto written =
            writeSavedRun(path, copied, Events::OnlyNeeded, [&job](double) { return !job.isCanceled(); });
        return [this, waitForNext, written, cost = std::chrono::milliseconds(clock.elapsed())] {
            m_cost = cost;
            waitForNext();
            if (!written)
                m_failed(written.error());
        };
    };
    m_job.start(work, QThread::LowPriority);
}

} // namespace app
