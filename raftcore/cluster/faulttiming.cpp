// SPDX-License-Identifier: MIT
// Faults that end by themselves or repeat. The rounds are items in the cluster's queue, so they replay like timers.
#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/commands/commandtexts.h"

#include <algorithm>

namespace raft::cluster {

namespace {

constexpr Duration shortestRepeat{1'000};

// These faults happen in an instant, and leave their node down.
bool replacesDiskContents(const trace::Fault& fault)
{
    return holdsAny<trace::fault::Wipe, trace::fault::RollBack>(fault);
}

// Such a fault is used up, or leaves a node for somebody else to restart, so it can repeat without a duration.
bool strikesOnce(const trace::Fault& fault)
{
    const auto* rule = std::get_if<trace::fault::PacketRule>(&fault);
    return replacesDiskContents(fault) || holdsAny<trace::fault::Down, trace::fault::CrashAt>(fault)
        || (rule != nullptr && rule->count > 0);
}

} // namespace

Result<Ok> checkTiming(const command::Inflict& command)
{
    if (command.lasts < Duration::zero() || command.lasts > LinkConditions::longestDelay)
        return text::badDuration();
    if (command.every == Duration::zero())
        return command.times == 0 ? Result<Ok>(Ok{}) : Result<Ok>(text::roundsNeedInterval());
    if (command.every < shortestRepeat || command.every > LinkConditions::longestDelay)
        return text::badRepeatInterval();
    if (command.lasts >= command.every || (command.lasts == Duration::zero() && !strikesOnce(command.fault)))
        return text::repeatNeedsEnd();
    return Ok{};
}

Result<Ok> ClusterCore::inflict(const command::Inflict& command)
{
    if (Result<Ok> sound = checkTiming(command); !sound)
        return sound;
    if (command.every == Duration::zero())
        return inflictRound(command);
    Repeating repeating{command, {0, command.lasts, command.every, 0, command.times}};
    Result<Ok> done = beginRound(repeating);
    if (const trace::FaultId id = repeating.repeat.id; id != 0)
        scheduleRound(m_repeats.emplace(id, std::move(repeating)).first->second);
    return done;
}

// A round is refused only if it is refused for every node that its selector matches.
Result<Ok> ClusterCore::inflictRound(const command::Inflict& command)
{
    const Result<std::vector<Command>> commands = resolveSelectors(command);
    if (!commands)
        return commands.error();
    Result<Ok> result = Error{};
    for (const Command& each : *commands) {
        if (Result<Ok> done = inflictResolved(std::get<command::Inflict>(each).fault, command); !result)
            result = std::move(done);
    }
    return result;
}

Result<Ok> ClusterCore::inflictResolved(const trace::Fault& fault, const command::Inflict& asked)
{
    const NodeId target = trace::targetOf(fault).value_or(NodeId());
    const bool isTimed = asked.lasts > Duration::zero() || asked.every > Duration::zero();
    Result<Ok> done = Ok{};
    if (isTimed && std::holds_alternative<trace::fault::Down>(fault))
        done = killNode(target);
    else if (isTimed && std::holds_alternative<trace::fault::Pause>(fault))
        done = pauseNode(target);
    else
        done = trace::targetOf(fault) ? inflictOnNode(fault, target) : inflictOnLinks(fault);
    if (!done)
        return done;
    trace::FaultId id = m_faults.newest();
    if (isTimed && replacesDiskContents(fault))
        id = m_faults.ofNode<trace::fault::Down>(target).value_or(id);
    m_faults.rememberAs(id, asked.fault);
    if (asked.lasts > Duration::zero() && m_faults.find(id) != nullptr)
        endFaultAt(id, now() + asked.lasts);
    return Ok{};
}

Result<Ok> ClusterCore::beginRound(Repeating& repeating)
{
    ++repeating.repeat.round;
    repeating.first = m_faults.newest() + 1;
    m_round = &repeating.repeat;
    Result<Ok> done = inflictRound(repeating.asked);
    m_round = nullptr;
    repeating.last = m_faults.newest();
    return done;
}

void ClusterCore::scheduleRound(Repeating& repeating)
{
    const trace::Repeat& repeat = repeating.repeat;
    const Duration wait = repeat.round == repeat.times ? repeat.lasts : repeat.every;
    repeating.slot = m_queue.add(now() + wait, item::RepeatDue{repeat.id});
}

bool ClusterCore::handle(const item::RepeatDue& due)
{
    Repeating& repeating = m_repeats.at(due.id);
    if (repeating.repeat.round == repeating.repeat.times) {
        endRepeat(due.id);
        return false;
    }
    (void)beginRound(repeating); // a round is skipped if, say, there is no leader to kill
    scheduleRound(repeating);
    return false;
}

void ClusterCore::endRepeat(trace::FaultId id)
{
    m_queue.cancel(m_repeats.at(id).slot);
    m_repeats.erase(id);
    record(NodeId(), trace::FaultHealed{id});
}

Result<Ok> ClusterCore::healAndStop(trace::FaultId id)
{
    const auto found = std::find_if(m_repeats.begin(), m_repeats.end(), [id](const auto& each) {
        return each.first == id || (each.second.first <= id && id <= each.second.last);
    });
    if (found == m_repeats.end())
        return heal(id);
    const Repeating stopped = found->second;
    endRepeat(stopped.repeat.id);
    for (trace::FaultId each = stopped.first; each <= stopped.last; ++each)
        (void)heal(each); // between two rounds it has ended already
    return Ok{};
}

} // namespace raft::cluster
