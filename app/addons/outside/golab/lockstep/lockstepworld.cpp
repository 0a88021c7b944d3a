// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/lockstep/lockstepworld.h"

#include "app/addons/outside/host/tr.h"
#include "raftcore/trace/observe/witness.h"

#include <algorithm>
#include <cassert>

namespace raft::outside {

LockstepWorld::LockstepWorld(const LabBuild& build, Options options, const trace::Header& header,
                             const LockstepListener& listener)
    : m_options(std::move(options))
    , m_notice(listener.noticed)
    , m_link(build, m_options, listener.printed)
    , m_world(header, true,
              [this](std::function<void(Adapter&)> call) { m_calls.push_back(std::move(call)); })
    , m_reader(*this, m_options, {{QStringLiteral("id"), static_cast<int>(m_options.nodes)}},
               [this](const char* type, qint64 id, qint64 copy) {
                   m_link.give({.type = type, .id = id, .count = copy});
               })
{ }

void LockstepWorld::attach(cluster::ClusterCore& core, cluster::Recorder& recorder)
{
    m_core = &core;
    m_recorder = &recorder;
    m_world.attach(core);
}

void LockstepWorld::advance(Time until)
{
    const Time latest = std::min(m_core->nextTime().value_or(Time::max()), m_world.nextDeadline());
    assert(!m_hasEnded && latest > m_core->now());
    until = std::min(until, latest);
    giveOrders();
    const PilotLink::Report report = m_link.now() < until ? m_link.run(until) : PilotLink::Report();
    if (report.ending.isEmpty())
        m_core->moveTo(report.lines.empty() ? until : std::min(m_link.now(), latest));
    read(report);
    if (!m_hasEnded)
        m_world.expireRequests();
}

void LockstepWorld::recordStacks()
{
    if (m_hasEnded)
        return;
    m_link.give({"stacks"});
    read(m_link.run(m_link.now()));
}

void LockstepWorld::giveOrders()
{
    for (const auto& call : std::exchange(m_calls, {}))
        call(*this);
    for (const NodeId& id : m_core->nodeIds()) {
        const bool isPaused = m_core->node(id)->paused;
        if (isPaused ? m_paused.insert(id).second : m_paused.erase(id) > 0)
            order(id, {isPaused ? "pause" : "resume"});
    }
}

void LockstepWorld::order(const NodeId& node, PilotLink::Order order)
{
    const std::vector<NodeId>& nodes = m_reader.nodes();
    order.to = std::ranges::find(nodes, node) - nodes.begin();
    m_link.give(order);
}

void LockstepWorld::read(const PilotLink::Report& report)
{
    if (!report.ending.isEmpty())
        return end(report);
    if (report.lines.empty())
        return;
    // A printed fact, such as a data race, has waited for this report, because a mere stop must record nothing.
    for (trace::Witnessed& fact : m_link.takeFacts())
        witness({}, std::move(fact));
    for (const QJsonObject& line : report.lines) {
        if (m_reader.read(line))
            m_hasEnded = true;
    }
}

// A process cannot say when it died, and the core's clock stands at the latest stop. So its last words get the time of
// the newest event, which is usually the delivery that caused them.
void LockstepWorld::end(const PilotLink::Report& report)
{
    m_diedAt = m_recorder->store()->lastTime();
    for (const QJsonObject& line : report.lines) {
        if (line[u"type"].toString() == u"saw")
            m_reader.read(line);
    }
    // A slow machine can make a program run into our limit, so that is no reason to fail an exam.
    if (!m_link.ownError().isEmpty() || (report.isOurLimit && m_options.isExam)) {
        m_failure = (report.isOurLimit ? report.ending : m_link.ownError()).toStdString();
        witness({}, {.what = std::string(trace::witness::ownError), .text = m_failure});
        m_hasEnded = true;
        return;
    }
    const bool hasFailed = !m_failure.empty();
    for (trace::Witnessed& fact : m_link.takeFacts()) {
        if (fact.what == trace::witness::panic)
            m_failure = OutsideText::tr("The program panicked: %1")
                            .arg(QString::fromStdString(fact.detail))
                            .toStdString();
        witness({}, std::move(fact));
    }
    if (!hasFailed)
        witness({},
                {.what = std::string(trace::witness::failed),
                 .text = m_failure.empty() ? report.ending.toStdString() : ""});
    m_hasEnded = true;
}

void LockstepWorld::notice(const QString& text)
{
    if (m_notice && m_noticed.insert(text.section(u'{', 0, 0)).second) // without a message's fields
        m_notice(text);
}

void LockstepWorld::witness(const NodeId& node, trace::Witnessed seen)
{
    if (seen.what == trace::witness::failed && m_failure.empty() && !m_hasEnded)
        m_failure = seen.text;
    m_recorder->record(m_diedAt.value_or(m_core->now()), node, std::move(seen));
}

PacketId LockstepWorld::watch(const NodeId& from, const NodeId& to, Message message, Verdict verdict)
{
    return m_world.send(from, to, std::move(message), std::move(verdict), true);
}

void LockstepWorld::kill(const NodeId& node)
{
    m_paused.erase(node);
    order(node, {"kill"});
}

void LockstepWorld::ask(const NodeId& node, std::uint64_t request, const std::string& command)
{
    order(node, {.type = "append", .id = static_cast<std::int64_t>(request), .text = command});
}

} // namespace raft::outside
