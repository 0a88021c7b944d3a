// SPDX-License-Identifier: MIT
#include "raftcore/scenario/positionlesson.h"

#include "raftcore/analysis/position/fate.h"
#include "raftcore/analysis/position/history.h"
#include "raftcore/analysis/position/notation.h"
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
    lesson.about = position::toText(position);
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
        writer.crash(round.candidate);
    }
    writer.reachGoal();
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
    const Position disks = withTerms(wanted.position);
    PlanWriter writer(disks, fates.prospects().tree);
    const auto about = [&](const Text& words) { return words.arg(wanted.entry.index, wanted.entry.term); };
    writer.say(about(PositionTr::tr("These are the logs. Watch entry %1 from term %2.")));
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

} // namespace

Result<Scenario> lessonOf(const Demonstration& demonstration)
{
    if (const auto objection = position::objectionTo(demonstration.position))
        return Error{objection->toText()};
    return demonstration.kind == Demonstration::Kind::History ? lessonOfHistory(demonstration.position)
                                                              : lessonOfFuture(demonstration);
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
