// SPDX-License-Identifier: MIT
#include "raftcore/storage/diskthread.h"

#include <QFileInfo>

namespace raft::storage {
namespace {

constexpr std::size_t maxEntriesInTransaction = 8192;

} // namespace

DiskThread::DiskThread(SqliteFileOptions options, std::shared_ptr<Volume> volume, std::function<void()> wake)
    : m_options(std::move(options))
    , m_volume(std::move(volume))
    , m_wake(std::move(wake))
{
    setObjectName(QStringLiteral("disk ")
                  + QFileInfo(m_options.path).completeBaseName()); // seen in debuggers
}

DiskThread::~DiskThread()
{
    end();
}

void DiskThread::open(std::uint64_t run, Disk::Opened opened)
{
    give(Open{run, std::move(opened), nullptr});
}

Result<Contents> DiskThread::openAndWait(std::uint64_t run)
{
    auto waiting = std::make_shared<std::promise<Result<Contents>>>();
    auto contents = waiting->get_future();
    give(Open{run, {}, std::move(waiting)});
    return contents.get();
}

void DiskThread::write(Persist persist)
{
    give(std::move(persist));
}

void DiskThread::setNotes(std::string notes, std::function<void()> stored)
{
    give(Notes{std::move(notes), std::move(stored)});
}

void DiskThread::stage(SnapshotPtr snapshot, std::function<void()> staged)
{
    give(Stage{std::move(snapshot), std::move(staged)});
}

void DiskThread::scrub()
{
    give(Scrub{});
}

void DiskThread::close()
{
    give(Close{});
}

// A write that has begun goes on: nobody can call back what the kernel already has.
void DiskThread::abandon()
{
    {
        const std::lock_guard lock(m_mutex);
        std::erase_if(m_orders, [](const Order& order) {
            const auto* open = std::get_if<Open>(&order);
            return std::holds_alternative<Persist>(order) || std::holds_alternative<Notes>(order)
                || (open != nullptr && !open->waiting);
        });
    }
    give(Close{});
}

void DiskThread::wipe(bool hasForgotten)
{
    give(Wipe{hasForgotten});
}

void DiskThread::end()
{
    {
        const std::lock_guard lock(m_mutex);
        m_ending = true;
        m_changed.notify_all();
    }
    wait();
}

void DiskThread::give(Order order)
{
    std::unique_lock lock(m_mutex);
    if (std::holds_alternative<Close>(order) && !isRunning())
        return; // never opened
    m_orders.push_back(std::move(order));
    if (!isRunning())
        start();
    if (m_orders.size() == 1) {
        lock.unlock(); // or the thread would wake only to wait for the lock
        m_changed.notify_all();
    }
}

std::vector<DiskThread::Notice> DiskThread::takeNotices()
{
    const std::lock_guard lock(m_mutex);
    return std::exchange(m_notices, {});
}

void DiskThread::run()
{
    auto options = m_options;
    options.path = path();
    SqliteFile file(options);
    // The file of a cluster directory may be copied at any time between two writes, and is never written in slices.
    const auto hasSlices = [&] { return m_usable && !m_volume && file.hasSlices(); };
    for (;;) {
        Work work = next(!hasSlices());
        if (std::holds_alternative<std::monostate>(work))
            return;
        if (auto* open = std::get_if<Open>(&work)) {
            carryOut(file, *open);
        } else if (const auto* batch = std::get_if<Batch>(&work)) {
            carryOut(file, *batch);
        } else if (auto* notes = std::get_if<Notes>(&work)) {
            carryOut(file, *notes);
        } else if (auto* stage = std::get_if<Stage>(&work)) {
            file.stage(std::move(stage->snapshot));
            m_staged = std::move(stage->staged);
        } else if (std::holds_alternative<Scrub>(work)) {
            m_owesScrub = true;
        } else if (!std::holds_alternative<Idle>(work)) {
            file.stage(nullptr);
            while (m_options.overwritesDeleted && hasSlices())
                writeSlice(file);
            m_usable = false;
            file.close();
            if (const auto* wipe = std::get_if<Wipe>(&work))
                wipeFile(file, wipe->hasForgotten);
        }
        if (hasSlices())
            writeSlice(file);
        else if (m_usable && (m_owesScrub || std::holds_alternative<Idle>(work)))
            tend(file);
        if (m_staged && !file.isStaging())
            notify(Stored{m_run, std::exchange(m_staged, nullptr)});
    }
}

void DiskThread::carryOut(SqliteFile& file, Notes& notes)
{
    if (!m_usable)
        return;
    if (const auto written = file.setNotes(notes.text); !written)
        return fail(file, WriteToken(), written.error());
    notify(Stored{m_run, std::move(notes.stored)});
}

void DiskThread::writeSlice(SqliteFile& file)
{
    if (const auto written = file.writeSlice(); !written)
        fail(file, WriteToken(), written.error());
}

void DiskThread::tend(SqliteFile& file)
{
    if (const auto inPlace = file.checkPlace(); !inPlace)
        return fail(file, WriteToken(), inPlace.error());
    const auto isScrubbed = m_owesScrub ? file.scrub() : true;
    if (!isScrubbed)
        return fail(file, WriteToken(), isScrubbed.error());
    m_owesScrub = !*isScrubbed;
}

void DiskThread::fail(SqliteFile& file, WriteToken token, const Error& error)
{
    m_usable = false;
    file.close();
    notify(Failed{m_run, token, error.message, file.isDisplaced()});
}

DiskThread::Work DiskThread::next(bool waits)
{
    std::unique_lock lock(m_mutex);
    const auto hasWork = [&] { return !waits || m_ending || !m_orders.empty(); };
    if (m_options.checksWhileIdle)
        m_changed.wait_for(lock, std::chrono::seconds(1), hasWork);
    else
        m_changed.wait(lock, hasWork);
    if (m_orders.empty())
        return m_ending ? Work() : Work(Idle{});
    if (!std::holds_alternative<Persist>(m_orders.front())) {
        Work work = std::visit(Overloaded{[](Persist&) { return Work(); }, [](auto& order) { return Work(std::move(order)); }},
                               m_orders.front());
        m_orders.pop_front();
        return work;
    }
    // Group commit: one fsync for all that came while the one before was under way.
    Batch batch;
    for (std::size_t entries = 0; !m_orders.empty() && entries < maxEntriesInTransaction;
         m_orders.pop_front()) {
        auto* persist = std::get_if<Persist>(&m_orders.front());
        if (persist == nullptr)
            break;
        entries += 1 + persist->entries.size();
        batch.push_back(std::move(*persist));
    }
    return batch;
}

void DiskThread::notify(Notice notice)
{
    bool first = false;
    {
        const std::lock_guard lock(m_mutex);
        first = m_notices.empty();
        m_notices.push_back(std::move(notice));
    }
    if (first)
        m_wake();
}

QString DiskThread::path() const
{
    return m_volume ? m_volume->directory() + u'/' + QFileInfo(m_options.path).fileName() : m_options.path;
}

void DiskThread::carryOut(SqliteFile& file, Open& open)
{
    const auto doOpen = [this, &file] {
        std::optional<Volume::Pass> pass;
        if (m_volume)
            pass.emplace(*m_volume);
        file.setPath(path());
        if (const auto failed = std::exchange(m_wipeFailed, std::nullopt))
            return Result<Contents>(*failed);
        return file.open();
    };
    auto contents = doOpen();
    m_run = open.run;
    m_usable = static_cast<bool>(contents);
    m_late.reset();
    if (open.waiting)
        open.waiting->set_value(std::move(contents));
    else
        notify(OpenDone{open.run, std::move(open.opened), std::move(contents)});
}

void DiskThread::wipeFile(SqliteFile& file, bool hasForgotten)
{
    std::optional<Volume::Pass> pass; // the cluster may be being saved
    if (m_volume)
        pass.emplace(*m_volume);
    file.setPath(path());
    m_wipeFailed.reset();
    if (const auto erased = hasForgotten ? file.eraseForRejoining() : file.erase(); !erased)
        m_wipeFailed = erased.error();
}

void DiskThread::carryOut(SqliteFile& file, const Batch& batch)
{
    if (!m_usable)
        return; // the failure has been reported, or the open was refused
    const auto written = m_late ? Result<Ok>(*m_late) : writeBatch(file, batch);
    if (!written)
        return fail(file, batch.front().token, written.error());
    notify(Finished{batch.back().token});
    // Only now, when nobody waits for it.
    if (const auto checkpointed = file.checkpointIfLong(); !checkpointed)
        m_late = checkpointed.error();
}

Result<Ok> DiskThread::writeBatch(SqliteFile& file, const Batch& batch)
{
    if (!m_volume)
        return file.write(batch);
    const Volume::Pass pass(*m_volume);
    if (const QString here = path(); here != file.path()) { // the cluster was saved and goes on elsewhere
        if (const auto moved = file.continueIn(here); !moved)
            return moved.error();
    }
    return file.write(batch);
}

} // namespace raft::storage
