// SPDX-License-Identifier: MIT
#include "raftcore/scenario/planwriter.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/repair.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/scenario/clustersetup.h"
#include "raftcore/trace/filler.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace raft::scenario {

using namespace std::chrono_literals;
using position::EntryId;
using position::idOf;
using position::nameOf;
using position::namesOf;
using position::Nodes;
using position::PositionTr;

namespace {

// A command has no effect yet at its own instant, so the cluster would seem quiet then.
constexpr std::string_view settled = R"({"quiet":true},{"after":"10ms"})";

// A message of this size holds one short command. It cannot hold two, and a smaller one would reject every request.
constexpr std::size_t oneEntryBytes = 90;

std::string aboutNode(std::size_t node, const std::string& members)
{
    return R"({"node":")" + idOf(node).toString() + "\"," + members + '}';
}

} // namespace

PlanWriter::PlanWriter(position::Position disks, position::LogTree tree)
    : m_tree(std::move(tree))
    , m_goal(disks.size())
    , m_isDown(disks.size())
{
    m_cluster.nodes = disks.size();
    m_cluster.rules = rulesOf(RuleSet::Basic);
    m_cluster.electionsByHand = true;
    m_cluster.firstElectionAfter = m_cluster.jitter = {};
    m_cluster.electionTimeoutMin = 600ms;
    m_cluster.electionTimeoutMax = 1200ms;
    m_cluster.heartbeatInterval = 100ms;
    m_cluster.delay = 10ms;
    m_cluster.diskLatency = 3ms;
    await(R"({"nodes":"all","up":true})");
    for (std::size_t i = 0; i < disks.size(); ++i) {
        Restored& disk = m_cluster.disks[idOf(i)];
        disk.currentTerm = Term(*disks[i].term);
        if (disks[i].votedFor)
            disk.votedFor = idOf(*disks[i].votedFor);
        for (const std::uint64_t term : *disks[i].log)
            disk.log.append(plainEntry(Term(term), disk.log.lastIndex().next()));
        m_logs.push_back(position::lastOf(*disks[i].log));
        m_terms.push_back(*disks[i].term);
        m_isDown[i] = disks[i].isDown;
        if (disks[i].isDown && position::leaderOf(disks)) // Its leader does not wait.
            give(cluster::command::KillNode{idOf(i)});
        else if (disks[i].isDown)
            crash(i);
    }
    m_news.clear();
    if (const auto leader = position::leaderOf(disks); leader && !disks[*leader].isDown)
        m_cluster.leader = position::initialLeaderOf(disks);
}

void PlanWriter::await(const std::string& condition)
{
    m_steps.emplace_back().until = *conditionFromText(R"({"all":[)" + condition + "]}");
}

void PlanWriter::say(const Text& caption, const Text& why)
{
    if (!m_steps.back().commands.empty() || !m_steps.back().caption.empty())
        await(std::string(settled));
    m_steps.back().caption = ui::text::twoSentences(std::exchange(m_news, {}), caption);
    m_steps.back().why = why;
}

Nodes PlanWriter::everybody() const
{
    return std::views::iota(0UZ, m_logs.size()) | std::ranges::to<std::vector>();
}

std::string PlanWriter::logCondition(std::size_t node) const
{
    std::string terms;
    for (const std::uint64_t term : m_tree.termsOf(m_logs[node]))
        terms.append(terms.empty() ? "" : ",").append(std::to_string(term));
    return aboutNode(node, R"("log":[)" + terms + ']');
}

Expectation PlanWriter::hasLog(std::size_t node) const
{
    return {*conditionFromText(logCondition(node)), {}, {}};
}

// Packets between this side and the other nodes are lost, also those in flight.
void PlanWriter::connect(const Nodes& side)
{
    std::optional<trace::fault::Partition> wanted;
    std::vector<std::vector<NodeId>> groups(3);
    for (const std::size_t node : everybody())
        groups[node == m_keptLeader ? 2 : std::ranges::contains(side, node) ? 0 : 1].push_back(idOf(node));
    std::erase_if(groups, [](const std::vector<NodeId>& group) { return group.empty(); });
    if (groups.size() > 1)
        wanted = {"free", groups};
    if (wanted == m_partition)
        return;
    if (m_partition)
        give(cluster::command::HealSame{*m_partition});
    if (wanted)
        give(cluster::command::Inflict{*wanted});
    m_partition = wanted;
}

void PlanWriter::crash(std::size_t node)
{
    give(cluster::command::KillNode{idOf(node)});
    m_isDown[node] = true;
    m_news = PositionTr::tr("%1 has crashed and restarted.").arg(nameOf(node));
    await(std::string(settled));
}

void PlanWriter::restart(const Nodes& nodes)
{
    Nodes restarted;
    for (const std::size_t node : nodes) {
        if (m_isDown[node]) {
            give(cluster::command::StartNode{idOf(node)});
            restarted.push_back(node);
        }
        m_isDown[node] = false;
    }
    if (restarted.empty())
        return;
    if (m_news.isEmpty())
        m_news = PositionTr::tr("The nodes that were down have restarted.");
    await(std::string(settled));
}

// A node gets to a term in which no node leads only by elections that fail.
void PlanWriter::timeOutUntil(std::size_t node, std::uint64_t term)
{
    if (m_terms[node] >= term)
        return;
    restart(everybody());
    connect({node});
    const Text news = m_news;
    for (; m_terms[node] < term && m_steps.size() <= mostSteps; ++m_terms[node]) {
        give(cluster::command::TimeOutNode{idOf(node)});
        await(std::string(settled));
        if (m_logs.size() == 1) { // Its own vote is a majority.
            crash(node);
            restart({node});
        }
    }
    m_news = news;
    say(PositionTr::tr("%1 has timed out without reaching any other node, and is now in term %2.")
            .arg(nameOf(node), term));
}

void PlanWriter::elect(const position::Round& round)
{
    restart(everybody());
    timeOutUntil(round.candidate, round.term - 1);
    const bool areVotesGiven = std::ranges::any_of(m_goal, [&](const position::Node& node) {
        return node.term == round.term && node.votedFor
            && (!node.isLeader || node.votedFor != round.candidate);
    });
    Nodes asked = areVotesGiven ? round.voters : everybody();
    std::erase_if(asked,
                  [&](std::size_t node) { return m_goal[node].term.value_or(round.term) < round.term; });
    connect(asked);
    give(cluster::command::TimeOutNode{idOf(round.candidate)});
    const bool wins = round.voters.size() >= majorityOf(m_logs.size());
    await(wins ? aboutNode(round.candidate, R"("role":"leader","term":)" + std::to_string(round.term))
               : std::string(settled));
    Nodes deniers;
    for (const std::size_t node : asked) {
        m_terms[node] = round.term;
        if (!std::ranges::contains(round.voters, node))
            deniers.push_back(node);
    }
    const Text caption = wins
        ? PositionTr::tr("%1 has won term %2 with the votes of %3.")
        : PositionTr::tr("%1 cannot win term %2, because only these nodes vote for it: %3.");
    say(round.voters.size() == m_logs.size()
            ? PositionTr::tr("%1 has won term %2 with all votes.").arg(nameOf(round.candidate), round.term)
            : caption.arg(nameOf(round.candidate), round.term, namesOf(round.voters)),
        deniers.empty() ? Text()
                        : PositionTr::tr("Denied by %1: a node does not vote for a log that is less "
                                         "up-to-date than its own (§5.4.1).")
                              .arg(namesOf(deniers)));
}

// The follower gets less than the leader had at its election, so the link must fail between two messages.
void PlanWriter::sendOldPart(std::size_t leader, std::size_t follower, EntryId log)
{
    m_cluster.maxAppendBytes = oneEntryBytes;
    connect({leader, follower});
    const bool overwrites = !m_tree.has(log, m_logs[follower]);
    m_logs[follower] = log;
    await(logCondition(follower));
    connect({leader});
    say((overwrites ? PositionTr::tr("%1 has overwritten entries on %2, but was cut off after index %3.")
                    : PositionTr::tr("%1 has replicated its log to %2, but was cut off after index %3."))
            .arg(nameOf(leader), nameOf(follower), log.index),
        PositionTr::tr("In this cluster, each AppendEntries carries only one entry."));
}

void PlanWriter::replicate(const position::Round& round)
{
    const std::size_t leader = round.candidate;
    const std::uint64_t elected = m_logs[leader].index;
    std::set<std::uint64_t> lengths; // of the leader's log, at each of which followers drop out
    if (round.log.index > elected)
        lengths.insert(round.log.index);
    for (const auto& [follower, log] : round.sent) {
        m_terms[follower] = round.term;
        if (log.index < elected)
            sendOldPart(leader, follower, log);
        else
            lengths.insert(log.index);
    }
    for (const std::uint64_t length : lengths) {
        const EntryId log = m_tree.prefix(round.log, length);
        Nodes followers;
        Nodes overwritten;
        std::string condition(settled);
        for (const auto& [follower, last] : round.sent) {
            if (last.index < length)
                continue;
            followers.push_back(follower);
            if (m_tree.overwritten(m_logs[follower], log))
                overwritten.push_back(follower);
            if (!m_tree.has(m_logs[follower], log))
                m_logs[follower] = log;
            condition += ',' + logCondition(follower);
        }
        Nodes side = followers;
        side.push_back(leader);
        connect(side);
        const bool appends = m_logs[leader].index < length;
        for (std::uint64_t index = m_logs[leader].index + 1; index <= length; ++index)
            give(cluster::command::AppendCommand{
                idOf(leader), "you", {trace::fillerCommand(Term(round.term), Index(index))}, {}, {}});
        m_logs[leader] = log;
        await(condition + ',' + logCondition(leader));
        const Text caption = followers.empty()
            ? PositionTr::tr("%1 has appended up to index %2, but has reached no follower.")
                  .arg(nameOf(leader), length)
            : appends
            ? PositionTr::tr("%1 has appended up to index %2, and has replicated its log to %3.")
                  .arg(nameOf(leader), length, namesOf(followers))
            : PositionTr::tr("%1 has replicated its log to %2.").arg(nameOf(leader), namesOf(followers));
        say(caption,
            overwritten.empty() ? Text()
                                : PositionTr::tr("That has overwritten conflicting entries on %1 (§5.3).")
                                      .arg(namesOf(overwritten)));
    }
}

void PlanWriter::endRound(const position::Round& round)
{
    const position::Node& wanted = m_goal[round.candidate];
    if (!wanted.isLeader || wanted.isDown || wanted.term != round.term)
        return crash(round.candidate);
    m_keptLeader = round.candidate;
    connect(everybody());
}

Condition atTime(Time time, std::uint64_t events)
{
    return *conditionFromText(R"({"time":")" + std::to_string(time.count()) + R"(us","events":)"
                              + std::to_string(events) + '}');
}

void PlanWriter::awaitTime(Time time)
{
    m_steps.emplace_back().until = atTime(time);
}

void PlanWriter::awaitCommit(std::uint64_t index)
{
    await(R"({"nodes":"all","commit":)" + std::to_string(index) + '}');
}

void PlanWriter::reachGoal()
{
    for (const std::size_t node : everybody()) {
        if (m_terms[node] < m_goal[node].term.value_or(0)) {
            timeOutUntil(node, *m_goal[node].term);
            crash(node);
        }
    }
    connect(everybody());
    Nodes running;
    for (const std::size_t node : everybody()) {
        if (!m_goal[node].isDown)
            running.push_back(node);
        else if (!m_isDown[node])
            crash(node);
    }
    restart(running);
    m_news.clear();
}

} // namespace raft::scenario
