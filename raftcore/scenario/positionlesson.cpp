// SPDX-License-Identifier: MIT
#include "raftcore/scenario/positionlesson.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/fate.h"
#include "raftcore/analysis/position/history.h"
#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/repair.h"
#include "raftcore/scenario/planwriter.h"

#include <algorithm>

namespace raft::scenario {

using position::Demonstration;
using position::Position;
using position::PositionTr;

namespace {

Scenario finished(PlanWriter& writer, const Text& title, const Position& position)
{
    Scenario lesson;
    lesson.title = title;

    lesson.cluster = writer.cluster();
    lesson.steps = std::move(writer.steps());
    for (std::size_t node = 0; node < position.size(); ++node)
        lesson.expect.push_back(writer.hasLog(node));
    return lesson;
}

Result<Scenario> lessonOfHistory(const Position& position)
{
    const std::optional<position::Plan> plan = position::findHistory(position).plan;
    if (!plan)
        return Error{PositionTr::tr("no run to these logs is known")};
    PlanWriter writer(Position(position.size(), {position::Terms(), false, 0}), plan->tree);
    writer.aimAt(position);
    writer.say(PositionTr::tr("All nodes begin with empty disks."));
    for (const position::Round& round : plan->rounds) {
        writer.elect(round);
        writer.replicate(round);
        writer.endRound(round);
    }
    writer.reachGoal();
    if (const auto leader = position::leaderOf(position); leader && !position[*leader].isDown)
        writer.say(PositionTr::tr("These are the logs, and %1 leads.").arg(position::nameOf(*leader)),
                   PositionTr::tr("It is cut off. To let it repair the logs, heal the partition."));
    else
        writer.say(PositionTr::tr("These are the logs, and no node leads."),
                   PositionTr::tr("To go on by hand, click a node's ring, which starts its election."));
    Scenario lesson = finished(writer, PositionTr::tr("How these logs can occur"), position);
    lesson.cluster.disks.clear();
    return lesson;
}

// A node whose term is not given is in the last term of a run that leads to the position.
Position withTerms(Position position)
{
    const position::History history = position::findHistory(position);
    const std::uint64_t last = history.plan ? history.lastTerm : position::highestTermOf(position);
    for (position::Node& node : position)
        node.term = node.term.value_or(last);
    return position;
}

Result<Scenario> lessonOfFuture(const Demonstration& wanted)
{
    const bool keeps = wanted.kind == Demonstration::Kind::Keeps;
    position::Fates fates(position::prospectsOf(wanted.position));
    const bool isKnown =
        std::ranges::all_of(wanted.position, [](const position::Node& node) { return node.log.has_value(); });
    std::optional<position::Future> future =
        isKnown && wanted.entry.index > 0 ? fates.futureWhere(wanted.entry, keeps) : std::nullopt;
    if (!future)
        return Error{PositionTr::tr("no such future is known for these logs")};
    Position disks = withTerms(wanted.position);
    const std::optional<std::size_t> leader = position::leaderOf(disks);
    if (leader && future->start == 0) // This future begins with its crash.
        disks[*leader].isLeader = false;
    PlanWriter writer(disks, fates.prospects().tree);
    const auto about = [&](const Text& words) { return words.arg(wanted.entry.index, wanted.entry.term); };
    if (future->start != 0)
        writer.awaitTime(std::chrono::milliseconds(1));
    writer.say(about(PositionTr::tr("These are the logs. Watch entry %1 from term %2.")));
    if (future->start != 0) {
        writer.replicate(
            {*disks[*leader].term, *leader, {}, fates.prospects().starts[future->start][*leader]});
        writer.crash(*leader);
    }
    std::uint64_t term = position::highestTermOf(disks);
    for (position::Round& round : future->rounds) {
        round.term = ++term;
        writer.elect(round);
        if (&round == &future->rounds.back()) {
            writer.tree().addTerm(term, round.log);
            round.log = {term, round.log.index + 1};
            for (std::size_t node = 0; node < disks.size(); ++node)
                round.sent[node] = round.log;
            round.sent.erase(round.candidate);
        }
        writer.replicate(round);
        if (&round != &future->rounds.back())
            writer.crash(round.candidate);
    }
    writer.awaitCommit(future->rounds.back().log.index);
    writer.say(
        about(keeps ? PositionTr::tr("Entry %1 from term %2 is committed, and every node knows that.")
                    : PositionTr::tr("Entry %1 from term %2 is gone from all logs.")),
        keeps
            ? PositionTr::tr(
                  "Committing an entry from the leader's own term also commits all earlier entries (§5.4.2).")
            : PositionTr::tr("It was never committed, so no client was told that it succeeded (§5.4)."));
    return finished(writer,
                    about(keeps ? PositionTr::tr("A future that keeps entry %1 from term %2")
                                : PositionTr::tr("A future that loses entry %1 from term %2")),
                    wanted.position);
}

// The replies that the leader has got after this many round trips.
Text repliesWords(const position::Repairs& repairs, std::size_t trips)
{
    position::Nodes accepted;
    position::Nodes rejected;
    for (const position::Repair& repair : repairs.followers) {
        if (repair.exchanges.size() >= trips)
            (repair.exchanges[trips - 1].success ? accepted : rejected).push_back(repair.follower);
    }
    const Text yes = PositionTr::tr("AppendEntries has succeeded on %1.").arg(position::namesOf(accepted));
    const Text no = PositionTr::tr("It has failed on %1.").arg(position::namesOf(rejected));
    if (accepted.empty())
        return PositionTr::tr("AppendEntries has failed on %1.").arg(position::namesOf(rejected));
    return rejected.empty() ? yes : ui::text::twoSentences(yes, no);
}

Result<Scenario> lessonOfRepair(Position position, bool backtracksFast)
{
    using namespace std::chrono_literals;
    const std::optional<std::size_t> leader = position::leaderOf(position);
    const position::Repairs repairs =
        leader ? position::repairsOf(position, backtracksFast) : position::Repairs();
    if (repairs.followers.empty())
        return Error{PositionTr::tr("these logs have no leader that repairs them")};
    const position::Nodes unknown =
        position::nodesWhere(position, [](const position::Node& node) { return !node.log; });
    for (const std::size_t node : unknown) {
        position[node].log = position[*leader].log;
        std::erase_if(*position[node].log, [&](std::uint64_t term) { return term > position[node].term; });
    }
    PlanWriter writer(position, {});
    writer.awaitTime(writer.cluster().delay / 2);
    writer.say(PositionTr::tr("%1 leads term %2, and has sent AppendEntries to its followers.")
                   .arg(position::nameOf(*leader), *position[*leader].term),
               unknown.empty() ? PositionTr::tr("With Ask me, you predict each step yourself.")
                               : PositionTr::tr("The leader's log is used for the unknown log of %1.")
                                     .arg(position::namesOf(unknown)));
    std::size_t allTrips = 0;
    for (const position::Repair& repair : repairs.followers)
        allTrips = std::max(allTrips, repair.exchanges.size());
    for (std::size_t trips = 1; trips <= allTrips; ++trips) {
        // A reply may have waited for two writes, and the next request has not arrived yet.
        writer.awaitTime(2 * static_cast<int>(trips) * writer.cluster().delay
                         + 2 * writer.cluster().diskLatency + 1ms);
        writer.say(
            repliesWords(repairs, trips),
            trips == allTrips
                ? Text::join(repairs.remarks, " ")
                : PositionTr::tr("After a rejection, the leader lowers nextIndex and tries again (§5.3)."));
    }
    Scenario lesson = finished(writer,
                               backtracksFast ? PositionTr::tr("The repair, with fast backtracking")
                                              : PositionTr::tr("The repair of these logs"),
                               {});
    lesson.cluster.rules.set(Rule::FastBacktracking, backtracksFast);
    // A heartbeat would repeat a request, so none is due before the longest repair has ended.
    lesson.cluster.heartbeatInterval = 500ms;
    lesson.cluster.electionTimeoutMin = 1500ms;
    lesson.cluster.electionTimeoutMax = 3000ms;
    return lesson;
}

Result<Scenario> lessonOfKind(const Demonstration& wanted)
{
    using enum Demonstration::Kind;
    // A follower's checks need no other node, so a repair is also shown for a part of a cluster.
    if (wanted.kind == Repair || wanted.kind == FastRepair)
        return lessonOfRepair(wanted.position, wanted.kind == FastRepair);
    if (const auto objection = position::objectionTo(wanted.position))
        return Error{objection->toText()};
    return wanted.kind == History ? lessonOfHistory(wanted.position) : lessonOfFuture(wanted);
}

} // namespace

Result<Scenario> lessonOf(const Demonstration& demonstration)
{
    Result<Scenario> lesson = lessonOfKind(
        {position::withLeadersTerm(demonstration.position), demonstration.kind, demonstration.entry});
    if (lesson && lesson->steps.size() > mostSteps)
        return Error{PositionTr::tr("this run needs an election for each term, and has more than %1 steps; "
                                    "use lower terms to see it")
                         .arg(Text::grouped(mostSteps))};
    if (lesson)
        lesson->about = position::toText(demonstration.position);
    return lesson;
}

bool isLessonOfPosition(const Scenario& lesson)
{
    const auto reading = position::readPosition(lesson.about);
    return reading && position::toText(reading->position) == lesson.about;
}

Scenario lessonAt(const Position& position)
{
    PlanWriter writer(withTerms(position), position::prospectsOf(position).tree);
    return finished(writer, {}, position);
}

Scenario lessonOfElection(const Position& position, std::size_t candidate)
{
    const Position disks = withTerms(position);
    const position::Prospects prospects = position::prospectsOf(position);
    PlanWriter writer(disks, prospects.tree);
    writer.say(PositionTr::tr("%1 is about to start an election.").arg(position::nameOf(candidate)));
    position::Round round = position::electionOf(candidate, prospects.starts.front());
    round.term = position::highestTermOf(disks) + 1;
    writer.elect(round);
    return finished(writer, PositionTr::tr("%1 starts an election").arg(position::nameOf(candidate)),
                    position);
}

std::optional<position::Objection> objectionToDisks(const cluster::LabOptions& cluster)
{
    Position disks(cluster.nodes, {position::Terms(), false, 0});
    std::vector<std::uint64_t> commitIndexes(disks.size());
    for (std::size_t i = 0; i < disks.size(); ++i) {
        const auto found = cluster.disks.find(position::idOf(i));
        if (found == cluster.disks.end())
            continue;
        const Restored& disk = found->second;
        disks[i].term = disk.currentTerm.value();
        disks[i].isLeader = cluster.leader.node == found->first;
        commitIndexes[i] = disk.commitIndex.value();
        for (std::size_t candidate = 0; candidate < disks.size(); ++candidate) {
            if (disk.votedFor == position::idOf(candidate))
                disks[i].votedFor = candidate;
        }
        for (Index index(1); index <= disk.log.lastIndex(); index = index.next())
            disks[i].log->push_back(disk.log.at(index)->term.value());
    }
    return position::objectionToDisks(disks, commitIndexes);
}

} // namespace raft::scenario
