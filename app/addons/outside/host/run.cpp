// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/run.h"

#include "raftcore/trace/observe/probed.h"

#include <algorithm>

namespace raft::outside {

namespace {

cluster::CoreOptions networkOf(const trace::Header& header)
{
    cluster::CoreOptions options;
    options.seed = header.seed;
    options.link = LinkConditions{header.delay, header.jitter, 0, 0};
    return options;
}

} // namespace

Run::Run(std::shared_ptr<trace::TraceStore> store,
         std::vector<std::unique_ptr<cluster::EventObserver>> observers, bool mayRestart, const Later& later)
    : ObservedWorld(store->header(), mayRestart, later)
    , m_recorder(std::move(store), std::move(observers))
    , m_cluster(networkOf(m_recorder.store()->header()), m_recorder.store()->header().nodes, *this,
                m_recorder)
{
    attach(m_cluster);
    m_recorder.setWatcher([this, later](const trace::Event& event) {
        const bool isPause = std::holds_alternative<trace::Paused>(event.body);
        if (isPause || std::holds_alternative<trace::Resumed>(event.body))
            later([id = event.node, isPause](Adapter& adapter) { adapter.setPaused(id, isPause); });
        else if (std::holds_alternative<trace::Violated>(event.body))
            m_hasViolation = true;
        else if (trace::witness::of(event, trace::witness::unconfirmed) != nullptr)
            m_hasUnconfirmed = true;
    });
}

std::optional<Time> Run::nextTime() const
{
    const Time next = std::min(
        {nextDeadline(), m_cluster.nextTime().value_or(Time::max()), m_steerAt.value_or(Time::max())});
    return next == Time::max() ? std::nullopt : std::optional(next);
}

void Run::steer()
{
    if (m_steer && m_steerAt)
        m_steerAt = m_steer(m_cluster.now());
}

void Run::advance(Time now)
{
    now = std::max(now, m_cluster.now());
    for (steer(); !isOver() && m_cluster.nextTime().value_or(Time::max()) <= now; steer())
        m_cluster.handleNext();
    if (isOver())
        return;
    m_cluster.moveTo(now);
    steer();
    expireRequests();
}

bool Run::conclude()
{
    m_cluster.conclude();
    return m_hasViolation;
}

bool Run::isDisturbed() const
{
    const trace::Header& header = m_recorder.store()->header();
    return !m_cluster.faults().all().empty()
        || m_cluster.dataCenters().longestDelay(header.delay) + header.jitter > Duration::zero();
}

} // namespace raft::outside
