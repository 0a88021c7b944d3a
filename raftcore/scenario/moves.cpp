// SPDX-License-Identifier: MIT
#include "raftcore/scenario/moves.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/files/errortext.h"
#include "raftcore/scenario/director.h"

#include <algorithm>
#include <set>

namespace raft::scenario {

using files::ErrorText;

namespace {

// Whether two faults cut the same links, however they name them.
bool cutSameLinks(const trace::Fault& one, const trace::Fault& other, const trace::ClusterState& state)
{
    for (const trace::NodeState& from : state.nodes) {
        for (const trace::NodeState& to : state.nodes) {
            if (from.id != to.id && trace::cuts(one, from.id, to.id) != trace::cuts(other, from.id, to.id))
                return false;
        }
    }
    return true;
}

// Empty if it asks for no value.
std::string entryThatMeets(const Condition& condition)
{
    if (condition.kind == Condition::Kind::Not)
        return {};
    for (const auto& [key, value] : condition.values) {
        if (value)
            return "set " + key + " " + *value;
    }
    for (const Condition& part : condition.parts) {
        if (std::string entry = entryThatMeets(part); !entry.empty())
            return entry;
    }
    return {};
}

} // namespace

bool Exercise::isChallenge() const
{
    return allow == std::vector<std::string>{"move"};
}

SuggestedEntry suggestedEntry(const Scenario& exercise)
{
    std::set<std::string> written;
    const auto note = [&written](const cluster::Command& command) {
        if (const auto* append = std::get_if<cluster::command::AppendCommand>(&command))
            written.insert_range(append->entries);
    };
    for (const Step& step : exercise.steps)
        std::ranges::for_each(step.commands, note);
    std::ranges::for_each(exercise.cluster.schedule, note, &cluster::Planned::command);
    for (const GoalPart& part : exercise.exercise->goal) {
        if (const std::string entry = entryThatMeets(part.that); !entry.empty() && !written.contains(entry))
            return {entry, true};
    }
    int value = 1;
    while (written.contains("set x " + std::to_string(value)))
        ++value;
    return {"set x " + std::to_string(value)};
}

std::string moveKind(const cluster::Command& command)
{
    if (cluster::isOfTheClock(command) || std::holds_alternative<cluster::command::Note>(command))
        return {};
    return moveKindNamed(cluster::verbOf(command).name);
}

std::string moveKindNamed(std::string_view word)
{
    static const std::map<std::string_view, std::string_view> synonyms{
        {"kill-leader", "kill"}, {"start-all", "start"}, {"heal-all", "heal"},    {"heal-same", "heal"},
        {"cut-link", "cut"},     {"hold-link", "hold"},  {"pause", "pause-node"}, {"resume", "resume-node"}};
    if (const auto found = synonyms.find(word); found != synonyms.end())
        return std::string(found->second);
    const cluster::Verb* verb = cluster::findVerb(word);
    return verb != nullptr ? std::string(verb->name) : std::string();
}

Result<Ok> checkMove(const Exercise& exercise, const cluster::Command& command, std::uint64_t movesMade)
{
    const std::string kind = moveKind(command);
    if (kind.empty())
        return Ok{};
    const auto allows = [&exercise](std::string_view wanted) {
        return std::any_of(exercise.allow.begin(), exercise.allow.end(),
                           [wanted](const std::string& word) { return moveKindNamed(word) == wanted; });
    };
    if (!allows(kind))
        return Error{ErrorText::tr("this exercise does not allow “%1”").arg(kind)};
    // A timed fault is several moves in one: it would get around the budget, or around a ban on healing.
    const auto* fault = std::get_if<cluster::command::Inflict>(&command);
    if (fault != nullptr && (fault->lasts > Duration::zero() || fault->every > Duration::zero())) {
        const bool mayEnd = allows("heal") || (kind == "kill" && allows("start"))
            || (kind == "pause-node" && allows("resume-node"));
        if (exercise.moves != 0 || !mayEnd)
            return Error{
                ErrorText::tr("this exercise does not allow faults that end or repeat by themselves")};
    }
    const std::uint64_t budget = exercise.moves != 0 ? exercise.moves : mostMoves;
    if (movesMade >= budget)
        return Error{ErrorText::tr("no moves are left; the budget is %1").arg(budget)};
    return Ok{};
}

bool isSameMove(const cluster::Command& given, const cluster::Command& wanted,
                const trace::ClusterState& state)
{
    const std::string kind = moveKind(wanted);
    if (moveKind(given) != kind)
        return false;
    if (kind == "append" || kind == "read" || kind == "heal")
        return true;
    const auto resolved = [&state](const cluster::Command& command) {
        const auto fault = cluster::faultBegunBy(command);
        const auto named =
            withNodes(fault ? cluster::Command(cluster::command::Inflict{*fault}) : command, state, {});
        return named ? *named : command;
    };
    const cluster::Command one = resolved(given);
    const cluster::Command other = resolved(wanted);
    const auto oneFault = cluster::faultBegunBy(one);
    const auto otherFault = cluster::faultBegunBy(other);
    if (kind == "partition" && oneFault && otherFault)
        return cutSameLinks(*oneFault, *otherFault, state);
    return nodesIn(one) == nodesIn(other);
}

} // namespace raft::scenario
