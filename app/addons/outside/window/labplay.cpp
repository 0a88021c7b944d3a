// SPDX-License-Identifier: MIT
#include "app/addons/outside/window/labplay.h"

#include "app/addons/outside/golab/lockstep/lockstep.h"
#include "app/addons/outside/golab/virtual/labbuild.h"
#include "app/window/document/document.h"

#include <mutex>

namespace app {

// Every fork and experiment gives the same hints again, from a thread that may outlive this object.
struct LabPlay::Hints {
    std::mutex mutex;
    QStringList texts;
};

LabPlay::LabPlay(Document& document, const raft::outside::Options& options)
    : m_document(document)
    , m_hints(std::make_shared<Hints>())
{
    constexpr int lookMs = 250; // A program may flood its output.
    m_timer.setInterval(lookMs);
    connect(&m_timer, &QTimer::timeout, this, &LabPlay::look);
    // The caller connects to the signals first, because they are emitted from the event loop.
    m_builder.start([this, options](const raft::Job::Context& job) { return build(options, job); });
}

raft::Job::Callback LabPlay::build(const raft::outside::Options& options, const raft::Job::Context& job)
{
    // A lab's timers are two to four times as long as ours, so the picture runs faster to look the same.
    constexpr double rate = 1.0 / 10;
    constexpr raft::Time longestSilence{3'000'000}; // The tests expect a leader by then.
    const auto isCanceled = [&job] { return job.isCanceled(); };
    const auto built = raft::outside::buildVirtual(options, isCanceled);
    if (!built)
        return [this, text = QString::fromStdString(built.error().message)] { Q_EMIT buildFailed(text); };
    if (const QString reason = (*built)->misfit; !reason.isEmpty())
        return [this, reason] { Q_EMIT misfit(reason); };

    const auto note = [hints = m_hints](const QString& text) {
        const std::scoped_lock lock(hints->mutex);
        if (!hints->texts.contains(text))
            hints->texts << text;
    };
    raft::cluster::LabOptions setup = raft::outside::lockstepOptions(*built, options, {note});
    setup.delay = raft::cluster::ClusterOptions().delay;
    setup.jitter = raft::cluster::ClusterOptions().jitter;
    const auto lab = std::make_shared<std::unique_ptr<raft::cluster::Lab>>(
        std::make_unique<raft::cluster::Lab>(std::move(setup), monitors()));
    // Nobody should have to watch the first election timeout run out.
    const raft::cluster::ClusterCore& core = (*lab)->core();
    (*lab)->runUntil(longestSilence, [&] { return !core.network().inFlight().empty() || isCanceled(); });
    return [this, lab] {
        const std::uint64_t seed = (*lab)->options().seed;
        m_document.replace({{std::move(*lab), {}, {.rate = rate}}});
        m_timer.start();
        Q_EMIT began(seed);
    };
}

void LabPlay::look()
{
    const auto lab = m_document.keeper().lab();
    if (const QString output = lab ? lab->output({}) : m_output; std::exchange(m_output, output) != output)
        Q_EMIT outputChanged(output);
    std::unique_lock lock(m_hints->mutex);
    const QStringList hints = m_hints->texts.mid(std::exchange(m_toldHints, m_hints->texts.size()));
    lock.unlock();
    for (const QString& hint : hints)
        Q_EMIT noticed(hint);
}

} // namespace app
