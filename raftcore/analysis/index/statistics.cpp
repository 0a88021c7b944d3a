// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/statistics.h"

#include "raftcore/analysis/index/runindex.h"

namespace raft::index {

std::uint64_t PacketFates::lostTotal() const
{
    std::uint64_t total = 0;
    for (const auto& [cause, count] : lost)
        total += count;
    return total;
}

std::uint64_t PacketFates::inFlight() const
{
    const std::uint64_t ended = delivered + lostTotal();
    return sent + copies > ended ? sent + copies - ended : 0;
}

double Statistics::committedPerSecond() const
{
    const double seconds = std::chrono::duration<double>(span()).count();
    return seconds > 0 ? static_cast<double>(committed) / seconds : 0;
}

namespace {

Duration timeIn(Standing standing, const std::vector<Span>& spans, Time from, Time end)
{
    Duration total{};
    for (std::size_t i = 0; i < spans.size(); ++i) {
        const Time to = i + 1 < spans.size() ? spans[i + 1].from : end;
        if (spans[i].standing == standing && to > from)
            total += to - std::max(from, spans[i].from);
    }
    return total;
}

} // namespace

bool RunIndex::reveals(trace::Known fact) const
{
    using trace::Known;
    const auto has = [&](Known which, std::string_view kind) {
        return fact == which && m_counted.eventsByKind.contains(std::string(kind));
    };
    return knows(fact) || has(Known::Commits, CommitAdvanced::kind) || has(Known::Logs, EntryAppended::kind)
        || has(Known::Messages, trace::PacketSent::kind) || has(Known::Clients, trace::Requested::kind)
        || has(Known::Faults, trace::FaultBegan::kind) || has(Known::Faults, trace::Stopped::kind);
}

Statistics RunIndex::statistics(Time until) const
{
    Statistics all = m_counted;
    all.last = std::max(all.last, until);
    const Leadership& leadership = m_timeline.leadership();
    for (const auto& [term, election] : leadership.elections())
        all.elections.campaigns += election.candidates;
    const Leadership::Tally tally = leadership.tally();
    all.elections.won = tally.won;
    all.elections.failed = tally.failed;
    all.elections.splitVotes = tally.split;
    all.reigns = leadership.reigns();
    for (const Reign& reign : all.reigns) {
        NodeStatistics& node = all.nodes[m_timeline.find(reign.leader).value_or(0)];
        ++node.elections;
        node.leading += reign.to.value_or(all.last) - reign.from;
    }
    for (std::size_t row = 0; row < all.nodes.size(); ++row) {
        const std::vector<Span>& spans = m_timeline.nodes()[row].spans;
        all.nodes[row].term = spans.back().term;
        all.nodes[row].paused = timeIn(Standing::Paused, spans, all.first, all.last);
        if (const auto stop = m_firstStops.find(row); stop != m_firstStops.end())
            all.nodes[row].down = timeIn(Standing::Down, spans, stop->second, all.last);
    }
    const Downtime leaderless = downtimeOf(leadership.claims(), all.last);
    all.leaderless = leaderless.total;
    all.longestLeaderless = leaderless.longest;
    all.leaderlessSpells = leaderless.times;
    if (knowsOutages())
        all.unavailable = downtimeOf(m_timeline.committers(), all.last);
    all.highestTerm = m_timeline.highestTerm();
    all.faults = m_timeline.faults().size();
    all.violations = m_timeline.violations().size();
    all.committed = m_samples.committed.total();
    all.elections.durations = m_samples.elections.durations;
    all.commitLatency = m_samples.commits.durations;
    all.requestLatency = m_samples.requests.durations;
    all.writeDurations = m_samples.writes.durations;
    return all;
}

} // namespace raft::index
