// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/deadend.h"

#include "raftcore/scenario/moves.h"
#include "raftcore/teaching/course/submission.h"

#include <algorithm>
#include <ranges>

namespace raft::course {

namespace {

struct DeadEndTr {
    RAFT_TR_CONTEXT(raft::course)
};

// A condition from whose first instant on `wanted` keeps the given truth value forever, if there is one.
// It rests on the amounts that only grow.
std::optional<scenario::Condition> settling(const scenario::Condition& wanted, bool truth)
{
    using Kind = scenario::Condition::Kind;
    using Is = scenario::Number::Is;
    scenario::Condition result = wanted;
    switch (wanted.kind) {
    case Kind::Violation:
        if (!wanted.property.empty()) // The state keeps only some violations, so this count can fall.
            return std::nullopt;
        [[fallthrough]];
    case Kind::Event:
    case Kind::SplitVotes:
    case Kind::TiedTerms:
    case Kind::Committed:
    case Kind::Term: {
        const Is is = wanted.number.is;
        if (truth != (is == Is::AtLeast || is == Is::Above || is == Is::Not))
            return std::nullopt;
        result.number.is = is == Is::AtLeast || is == Is::Below ? Is::AtLeast : Is::Above;
        return result;
    }
    case Kind::Leaderless:
    case Kind::Time:
    case Kind::After:
        return truth ? std::optional(result) : std::nullopt;
    case Kind::Not:
        return settling(wanted.parts.front(), !truth);
    case Kind::All:
    case Kind::Any:
        result.kind = (wanted.kind == Kind::All) == truth ? Kind::All : Kind::Any;
        result.parts.clear();
        for (const scenario::Condition& part : wanted.parts) {
            if (auto settled = settling(part, truth))
                result.parts.push_back(std::move(*settled));
            else if (result.kind == Kind::All)
                return std::nullopt;
        }
        return result.parts.empty() ? std::nullopt : std::optional(result);
    case Kind::Node:
    case Kind::Leaders:
    case Kind::Quiet:
        break;
    }
    return std::nullopt;
}

bool isPlainMove(const std::string& kind)
{
    constexpr std::array plain{"",         "time-out",       "kill",         "start", "partition", "cut",
                               "heal",     "append",         "stream",       "read",  "client",    "snapshot",
                               "transfer", "change-members", "abort-change", "add"};
    return std::ranges::contains(plain, kind);
}

bool hasEntryOf(Term term, const Log& log)
{
    for (Index index = log.firstIndex(); index <= log.lastIndex(); index = index.next()) {
        if (log.at(index)->term == term)
            return true;
    }
    return false;
}

// Only the leader of a term creates its entries. A node that has reached the term as a follower never leads it,
// because its next election is for a later one.
bool isGoneForGood(Term term, const trace::ClusterState& state)
{
    const auto mayBringBack = [term](const trace::NodeState& node) {
        return !node.disk.pending.empty() || node.disk.durable.term < term
            || (node.currentTerm == term && node.role != Role::Follower) || hasEntryOf(term, node.log)
            || hasEntryOf(term, node.disk.log);
    };
    return !state.nodes.empty() && state.inFlight.empty() && std::ranges::none_of(state.nodes, mayBringBack);
}

bool hasTimedFaults(const trace::ClusterState& state)
{
    return !state.repeating.empty()
        || std::ranges::any_of(state.faults, [](const auto& fault) { return fault.until || fault.repeat; });
}

} // namespace

Text wordsOf(const DeadEnd& deadEnd, const std::vector<std::string>& goal, std::uint64_t moves)
{
    const auto reason = [&]() -> Text {
        switch (deadEnd.cause) {
        case DeadEnd::Cause::PartFailed:
            return DeadEndTr::tr("“%1” has failed for good.", "a part of a goal").arg(goal.at(deadEnd.part));
        case DeadEnd::Cause::TermGone:
            return DeadEndTr::tr("The goal needs an entry from term %1, and no node has one any more.")
                .arg(deadEnd.term.value());
        case DeadEnd::Cause::NodeDown:
            return DeadEndTr::tr("The goal needs %1, and this exercise does not let you start it.")
                .arg(deadEnd.node.toString());
        case DeadEnd::Cause::NoMoves:
            return DeadEndTr::tr("No moves are left, and waiting will not reach the goal.");
        case DeadEnd::Cause::TooLong:
            break;
        }
        return DeadEndTr::tr("The run is too long for this exercise.");
    };
    return (moves > 0 ? DeadEndTr::tr("This attempt can no longer succeed. %1 Undo a move, or start over.")
                      : DeadEndTr::tr("This attempt can no longer succeed. %1 Rewind, or start over."))
        .arg(reason());
}

DeadEndFinder::DeadEndFinder(const Assignment& assignment) : m_assignment(assignment)
{
    auto kinds = assignment.exercise().allow | std::views::transform(scenario::moveKindNamed)
        | std::ranges::to<std::vector<std::string>>();
    m_mayStart = std::ranges::count(kinds, "start") + std::ranges::count(kinds, "heal") > 0;
    for (const cluster::Planned& planned : assignment.options.schedule)
        kinds.push_back(scenario::moveKind(planned.command));
    m_hasPlainMoves = std::ranges::all_of(kinds, isPlainMove);
}

void DeadEndFinder::watch(std::size_t part, scenario::Director& director)
{
    if (auto failure = settling(m_assignment.exercise().goal[part].that, false))
        director.watch(m_failures.emplace(part, std::move(*failure)).first->second);
}

std::optional<DeadEnd> DeadEndFinder::find(const std::vector<bool>& parts,
                                           const scenario::Director& director) const
{
    const std::vector<scenario::GoalPart>& goal = m_assignment.exercise().goal;
    for (std::size_t i = 0; i < goal.size(); ++i) {
        if (parts[i])
            continue;
        const auto failure = m_failures.find(i);
        if (goal[i].when == scenario::When::Always
            || (failure != m_failures.end() && director.isTrue(failure->second)))
            return DeadEnd{DeadEnd::Cause::PartFailed, i};
        if (auto missing = m_hasPlainMoves ? findMissing(goal[i].that, director.state()) : std::nullopt)
            return missing;
    }
    return std::nullopt;
}

std::optional<DeadEnd> DeadEndFinder::findMissing(const scenario::Condition& needed,
                                                  const trace::ClusterState& state) const
{
    using Kind = scenario::Condition::Kind;
    if (needed.kind == Kind::All || needed.kind == Kind::Any) {
        std::optional<DeadEnd> missing;
        for (const scenario::Condition& part : needed.parts) {
            missing = findMissing(part, state);
            if (missing.has_value() == (needed.kind == Kind::All))
                break;
        }
        return missing;
    }
    if (needed.kind != Kind::Node)
        return std::nullopt;
    if (needed.log) {
        for (const std::uint64_t term : std::set(needed.log->begin(), needed.log->end())) {
            if (isGoneForGood(Term(term), state))
                return DeadEnd{.cause = DeadEnd::Cause::TermGone, .term = Term(term)};
        }
    }
    if (m_mayStart || !needed.up.value_or(needed.role.has_value()) || hasTimedFaults(state))
        return std::nullopt;
    for (const NodeId& who : needed.nodes) { // A role or a group names no node here, because it can change.
        const auto named = m_assignment.names.find(who);
        const trace::NodeState* node = state.node(named != m_assignment.names.end() ? named->second : who);
        if (node != nullptr && !node->up && node->stopped)
            return DeadEnd{.cause = DeadEnd::Cause::NodeDown, .node = node->id};
    }
    return std::nullopt;
}

bool awaitsOutcome(const scenario::Exercise& exercise, const GoalStatus& status)
{
    return exercise.moves != 0 && status.moves >= exercise.moves && !status.isSolved && !status.deadEnd;
}

bool failsByWaiting(const Assignment& assignment, const Submission& attempt,
                    const std::function<bool()>& isCanceled)
{
    constexpr Duration stride{100'000};
    const auto lab = replay(assignment, attempt).lab;
    const Time end = assignment.startTime + assignment.exercise().within;
    GoalTracker tracker(assignment);
    while (!isCanceled || !isCanceled()) {
        const GoalStatus status = tracker.statusAt(*lab->trace(), lab->trace()->size());
        if (status.isSolved || status.deadEnd || lab->now() >= end)
            return !status.isSolved;
        lab->runUntil(std::min(end, lab->now() + stride));
    }
    return false;
}

} // namespace raft::course
