// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/recoverywatch.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace raft::check {

namespace {

// The command's word, in {"do":"heal-all", …}.
std::string_view wordOf(std::string_view command)
{
    constexpr std::string_view before = R"("do":")";
    const std::size_t at = command.find(before);
    if (at == std::string_view::npos)
        return {};
    const std::string_view rest = command.substr(at + before.size());
    return rest.substr(0, rest.find('"'));
}

// What clients do, and what is only said, leaves the world as it is.
bool leavesTheWorldAlone(std::string_view word)
{
    constexpr std::array<std::string_view, 8> words{"append", "range", "stream", "read", "client", "retry", "give-up", "note"};
    return std::ranges::contains(words, word);
}

} // namespace

RecoveryWatch::RecoveryWatch(const trace::Header& header)
    : m_liveness(header), m_tuning(header.tuning()), m_jitter(header.jitter),
      m_delay(header.dataCenters.longestDelay(header.delay) + m_jitter), m_diskLatency(header.diskLatency),
      m_electionsByHand(header.electionsByHand), m_isLive(header.mode == trace::Mode::Live), m_canJudge(header.knows(trace::Known::Faults) && header.knows(trace::Known::Timers))
{
}

void RecoveryWatch::observe(const trace::Event& event, std::vector<trace::EventBody>& out)
{
    if (!m_canJudge)
        return;
    if (std::holds_alternative<trace::Violated>(event.body))
        return; // a run does not show these to its observers, and its recording must get the same verdict
    m_liveness.observe(event);
    checkStandstill(event, out);
    follow(event);
    if (m_isWanted && isWhole())
        begin(event.t);
    const std::vector<LivenessFinding>& all = m_liveness.findings();
    if (m_looked == all.size())
        return;
    if (m_wasSlow || isDiskSlow(event.t)) {
        begin(event.t);
        return;
    }
    for (; m_looked < all.size(); ++m_looked) {
        if (isOwed(all[m_looked]))
            out.emplace_back(asViolation(all[m_looked]));
    }
}

// Judges the time up to `event`, so it runs before the event has any effect.
void RecoveryWatch::checkStandstill(const trace::Event& event, std::vector<trace::EventBody>& out)
{
    if (m_standstill.hasRecoveringNodes()) {
        const Duration allowed = LivenessMonitor::timeoutsAtMost * m_tuning.electionTimeoutMax;
        if (!isWhole() || !isFair() || isDiskSlow(event.t)) {
            m_standstill.restartClock(event.t);
        } else if (m_standstill.isDue(event.t, allowed)) {
            if (auto violated = m_standstill.report(event, m_liveness.newestConfigurationOfAll(), allowed))
                out.emplace_back(std::move(*violated));
        }
    }
    m_standstill.observe(event);
}

void RecoveryWatch::begin(Time now)
{
    m_isWanted = m_wasSlow = false;
    m_looked = m_liveness.findings().size();
    if (!isFair())
        return m_liveness.disturbed();
    auto all = m_nodes | std::views::keys | std::ranges::to<std::vector>();
    m_liveness.healed(now, std::move(all));
}

void RecoveryWatch::follow(const trace::Event& event)
{
    visitSealed(Overloaded{
                   [&](const trace::CommandGiven& given) {
                       const std::string_view word = wordOf(given.command);
                       if (leavesTheWorldAlone(word))
                           return;
                       m_isWanted = word == "heal-all";
                       m_liveness.disturbed();
                   },
                   [&](const trace::FaultBegan& fault) {
                       m_faults.insert(fault.id);
                       m_isWanted = false;
                   },
                   [&](const trace::FaultHealed& fault) { m_faults.erase(fault.id); },
                   [&](const trace::Started&) { m_nodes[event.node] = Node{true, {}, {}}; },
                   [&](const trace::Stopped&) {
                       m_nodes[event.node] = Node();
                       m_liveness.disturbed();
                   },
                   [&](const trace::AdminGiven& admin) {
                       m_electionsByHand = admin.electionsByHand().value_or(m_electionsByHand);
                       if (admin.dataCenters)
                           m_delay = std::max(m_delay, admin.dataCenters->longestDelay({}) + m_jitter);
                       const bool isOwn = admin.what == "node-timeouts";
                       if (isOwn && admin.tuning)
                           m_ownTimers.insert(event.node);
                       else if (isOwn || admin.tuning)
                           m_ownTimers.erase(event.node);
                       if (!isOwn && admin.tuning)
                           m_tuning = *admin.tuning;
                   },
                   [&](const trace::WriteStarted& write) {
                       Node& node = m_nodes[event.node];
                       node.lastWrite = write.token;
                       if (!node.writingSince)
                           node.writingSince = event.t;
                   },
                   [&](const trace::WriteDurable& durable) { finished(m_nodes[event.node], durable.token, event.t); },
                   [](const auto&) {},
               },
               event.body);
}

void RecoveryWatch::finished(Node& node, WriteToken token, Time now)
{
    if (!node.writingSince)
        return;
    m_wasSlow = m_wasSlow || (m_liveness.isJudging() && now - *node.writingSince > longestWrite());
    // When the next one was handed over is not remembered: a late beginning only makes this milder.
    node.writingSince = token >= node.lastWrite ? std::nullopt : std::optional(now);
}

bool RecoveryWatch::isWhole() const
{
    return m_faults.empty() && !m_nodes.empty()
        && std::all_of(m_nodes.begin(), m_nodes.end(), [](const auto& each) { return each.second.isUp; });
}

bool RecoveryWatch::isFair() const
{
    const Duration broadcast = 2 * m_delay + m_diskLatency;
    return 3 * broadcast <= m_tuning.electionTimeoutMin && broadcast <= m_tuning.electionTimeoutMax - m_tuning.electionTimeoutMin
        && 2 * m_tuning.heartbeatInterval <= m_tuning.electionTimeoutMin && m_ownTimers.empty() && !m_electionsByHand;
}

bool RecoveryWatch::isDiskSlow(Time now) const
{
    return std::any_of(m_nodes.begin(), m_nodes.end(), [&](const auto& each) {
        return each.second.writingSince && now - *each.second.writingSince > longestWrite();
    });
}

bool RecoveryWatch::isOwed(const LivenessFinding& finding) const
{
    const bool isSlowOnly = finding.kind == LivenessFinding::Kind::CommandLate || finding.kind == LivenessFinding::Kind::FurtherElection;
    return finding.isFailure() && !(m_isLive && isSlowOnly);
}

} // namespace raft::check
