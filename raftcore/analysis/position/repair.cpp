// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/repair.h"

#include "raftcore/analysis/position/objection.h"
#include "raftcore/consensus/raft.h"
#include "raftcore/consensus/ruleset.h"

#include <algorithm>
#include <deque>
#include <utility>

namespace raft::position {

namespace {

// All messages take the same time, a write takes less, and no timer expires.
class RepairRun {
public:
    RepairRun(const Position& position, bool backtracksFast)
        : m_position(position)
        , m_leader(*leaderOf(position))
        , m_backtracksFast(backtracksFast)
    {
        for (std::size_t i = 0; i < position.size(); ++i) {
            m_ids.push_back(idOf(i));
            m_repairs.push_back({i});
        }
        for (std::size_t i = 0; i < position.size(); ++i)
            start(i);
    }

    std::vector<Repair> play()
    {
        Effects effects;
        m_nodes[m_leader].assumeLeadership({}, initialLeaderOf(m_position).nextIndexByNode(m_ids), effects);
        carryOut(m_leader, effects);
        for (; !m_inputs.empty(); m_inputs.pop_front()) {
            const auto& [node, input] = m_inputs.front();
            effects.clear();
            m_nodes[node].step({}, input, effects);
            carryOut(node, effects);
            const auto* reply = std::get_if<Receive>(&input);
            if (const std::uint64_t commit = m_nodes[m_leader].commitIndex().value();
                std::exchange(m_commit, commit) < commit && reply != nullptr)
                noteCommit(m_repairs[placeOf(reply->from)], commit);
        }
        for (Repair& repair : m_repairs) {
            const Log& log = m_nodes[repair.follower].log();
            for (Index index(1); log.contains(index); index = index.next())
                repair.log.push_back(log.at(index)->term.value());
        }
        std::erase_if(m_repairs, [this](const Repair& each) {
            return each.follower == m_leader || !m_position[each.follower].log;
        });
        return m_repairs;
    }

private:
    void start(std::size_t node)
    {
        RaftOptions options;
        options.id = idOf(node);
        options.bootstrap = Configuration::ofVoters(m_ids);
        options.rules = rulesOf(RuleSet::Basic);
        options.rules.set(Rule::FastBacktracking, m_backtracksFast);
        Restored disk;
        disk.currentTerm = Term(*m_position[node].term);
        if (node == m_leader)
            disk.votedFor = options.id;
        for (const std::uint64_t term : m_position[node].log.value_or(Terms())) {
            Entry entry;
            entry.term = Term(term);
            disk.log.append(std::make_shared<const Entry>(entry));
        }
        Effects effects;
        m_nodes.emplace_back(options, disk, [](std::uint64_t, Duration min, Duration) { return min; })
            .start({}, effects);
    }

    [[nodiscard]] std::size_t placeOf(const NodeId& id) const
    {
        return static_cast<std::size_t>(std::ranges::find(m_ids, id) - m_ids.begin());
    }

    void carryOut(std::size_t node, const Effects& effects)
    {
        for (const Effect& effect : effects) {
            if (const auto* sent = std::get_if<Send>(&effect))
                send(node, placeOf(sent->to), sent->message);
            else if (const auto* write = std::get_if<Persist>(&effect))
                m_inputs.emplace_back(node, WriteFinished{write->token});
            else if (const auto* truncated = std::get_if<LogTruncated>(&effect))
                m_repairs[node].exchanges.back().deletedFrom = truncated->from.value();
            else if (const auto* progress = std::get_if<ProgressChanged>(&effect))
                note(m_repairs[placeOf(progress->peer)], *progress);
        }
    }

    static void note(Repair& repair, const ProgressChanged& progress)
    {
        repair.matchIndex = progress.match.value();
        if (!repair.exchanges.empty())
            repair.exchanges.back().nextIndex = progress.next.value();
    }

    static void noteCommit(Repair& repair, std::uint64_t commit)
    {
        std::ranges::find(repair.exchanges.rbegin(), repair.exchanges.rend(), true, &Exchange::success)
            ->commitIndex = commit;
    }

    void send(std::size_t from, std::size_t to, const RaftMessage& message)
    {
        if (m_position[to].isDown)
            return;
        m_inputs.emplace_back(to, Receive{idOf(from), message});
        if (const auto* request = std::get_if<AppendEntries>(&message)) {
            m_repairs[to].exchanges.push_back(
                {.previous = {request->prevLogTerm.value(), request->prevLogIndex.value()},
                 .entries = request->entries.size(),
                 .nextIndex = request->prevLogIndex.next().value()});
            return;
        }
        Exchange& exchange = m_repairs[from].exchanges.back();
        const auto* rejection = std::get_if<EntriesRejected>(&message);
        exchange.success = rejection == nullptr;
        if (rejection != nullptr && rejection->term.value() > m_position[m_leader].term)
            exchange.higherTerm = rejection->term.value();
        else if (rejection != nullptr && m_backtracksFast)
            exchange.hint = {rejection->conflictTerm.value(), rejection->conflictIndex.value()};
    }

    const Position& m_position;
    std::size_t m_leader;
    bool m_backtracksFast;
    std::uint64_t m_commit = 0;
    std::vector<NodeId> m_ids;
    std::vector<Raft> m_nodes;
    std::vector<Repair> m_repairs;
    std::deque<std::pair<std::size_t, Input>> m_inputs;
};

Text rangeOfIndexes(std::uint64_t first, std::uint64_t last)
{
    return first == 0 || first > last ? Text("–")
        : first == last               ? Text::number(first)
                                      : Text("%1–%2").arg(first, last);
}

Text replyWords(const Exchange& exchange)
{
    if (exchange.higherTerm != 0)
        return PositionTr::tr("reject: in term %1", "a reply").arg(exchange.higherTerm);
    if (!exchange.hint)
        return exchange.success ? PositionTr::tr("accept", "a reply") : PositionTr::tr("reject", "a reply");
    if (exchange.hint->term == 0)
        return PositionTr::tr("reject: log ends at %1", "a reply").arg(exchange.hint->index - 1);
    return PositionTr::tr("reject: term %1 begins at %2", "a reply")
        .arg(exchange.hint->term, exchange.hint->index);
}

void addToTable(Repairs& repairs, const Repair& repair, std::size_t oldLength)
{
    for (const Exchange& each : repair.exchanges) {
        const std::uint64_t previous = each.previous.index;
        repairs.table.push_back({&each == &repair.exchanges.front() ? nameOf(repair.follower) : Text(),
                                 Text::number(previous), Text::number(each.previous.term),
                                 rangeOfIndexes(previous + 1, previous + each.entries), replyWords(each),
                                 rangeOfIndexes(each.deletedFrom, oldLength), Text::number(each.nextIndex),
                                 Text::number(&each == &repair.exchanges.back() ? repair.matchIndex : 0),
                                 rangeOfIndexes(each.commitIndex, each.commitIndex)});
    }
}

Text remarkOn(const Repair& repair, const Terms& leadersLog)
{
    const Text name = nameOf(repair.follower);
    if (repair.exchanges.empty())
        return PositionTr::tr("%1 is down.").arg(name);
    if (const std::uint64_t term = repair.exchanges.back().higherTerm; term != 0)
        return PositionTr::tr("%1 is in term %2, so its reply makes the leader step down (§5.1).")
            .arg(name, term);
    if (repair.exchanges.back().success && repair.log.size() > leadersLog.size())
        return PositionTr::tr(
                   "%1 keeps its entries after index %2 until a leader sends it another entry for index %3.")
            .arg(name, leadersLog.size(), leadersLog.size() + 1);
    return {};
}

// The replies of a node whose log is unknown come at an unknown time, so they must not move the commit index.
std::vector<Repair> playRepair(Position position, bool backtracksFast)
{
    for (Node& node : position)
        node.isDown = node.isDown || (!node.log && node.term <= position[*leaderOf(position)].term);
    return RepairRun(position, backtracksFast).play();
}

Text commitWords(const Position& position, const std::vector<Repair>& repairs)
{
    const Node& leader = position[*leaderOf(position)];
    for (const Repair& repair : repairs) {
        for (const Exchange& each : repair.exchanges) {
            if (each.commitIndex != 0)
                return PositionTr::tr("Its commitIndex moves to %1 when %2 accepts, because a majority then "
                                      "has that entry from its own term.")
                    .arg(each.commitIndex, nameOf(repair.follower));
        }
    }
    if (leader.log->empty() || leader.log->back() != leader.term)
        return PositionTr::tr(
            "Its commitIndex does not move, because it has no entry from its own term (§5.4.2).");
    const auto deposes = [](const Repair& each) {
        return !each.exchanges.empty() && each.exchanges.back().higherTerm != 0;
    };
    if (std::ranges::any_of(repairs, deposes))
        return PositionTr::tr(
            "Its commitIndex does not move, because it steps down before a majority has accepted.");
    return PositionTr::tr(
        "Its commitIndex does not move, because these replies give its entries no majority.");
}

std::ptrdiff_t countRejections(const std::vector<Repair>& repairs)
{
    std::ptrdiff_t count = 0;
    for (const Repair& repair : repairs)
        count += std::ranges::count(repair.exchanges, false, &Exchange::success);
    return count;
}

Text obstacleToRepair(const Position& position, std::size_t leader)
{
    if (position[leader].isDown)
        return PositionTr::tr("%1 has led term %2, but is down, so it sends nothing.")
            .arg(nameOf(leader), *position[leader].term);
    if (!position[leader].log)
        return PositionTr::tr("%1's log is unknown.").arg(nameOf(leader));
    const auto isMalformed = [](const Node& node) {
        return objectionTo({{node.log, false, node.term}}).has_value();
    };
    if (std::ranges::any_of(position, isMalformed) || position[leader].term == 0U
        || position[leader].votedFor != leader)
        return PositionTr::tr("Nothing can be played, because no node can have such a log, term or vote.");
    if (std::ranges::none_of(position, [](const Node& node) { return !node.isLeader && node.log; }))
        return PositionTr::tr("No follower's log is given.");
    return {};
}

} // namespace

InitialLeader initialLeaderOf(const Position& position)
{
    const std::size_t leader = *leaderOf(position);
    InitialLeader initial{idOf(leader)};
    for (const Node& node : position)
        initial.nextIndex.emplace_back(
            node.nextIndex.value_or(position[leader].nextIndex.value_or(maxNextIndex(position))));
    return initial;
}

Repairs repairsOf(const Position& position, bool backtracksFast)
{
    const std::size_t leader = *leaderOf(position);
    if (const Text obstacle = obstacleToRepair(position, leader); !obstacle.isEmpty())
        return {{}, obstacle};
    const std::vector<Repair> slow = playRepair(position, false);
    const std::vector<Repair> fast = playRepair(position, true);
    Repairs repairs{
        backtracksFast ? fast : slow,
        PositionTr::tr("%1 leads term %2. Rejections: %3 as in Figure 2, and %4 with fast backtracking.")
            .arg(nameOf(leader), *position[leader].term, countRejections(slow), countRejections(fast))};
    repairs.table.push_back({{},
                             "prevLogIndex",
                             "prevLogTerm",
                             PositionTr::tr("entries", "a heading"),
                             PositionTr::tr("reply", "a heading"),
                             PositionTr::tr("deleted", "a heading"),
                             "nextIndex",
                             "matchIndex",
                             "commitIndex"});
    repairs.summary += " " + commitWords(position, repairs.followers);
    for (const Repair& repair : repairs.followers) {
        addToTable(repairs, repair, position[repair.follower].log->size());
        if (const Text remark = remarkOn(repair, *position[leader].log); !remark.isEmpty())
            repairs.remarks.push_back(remark);
    }
    return repairs;
}

Text questionOfRepair()
{
    return PositionTr::tr("What happens next?");
}

} // namespace raft::position
