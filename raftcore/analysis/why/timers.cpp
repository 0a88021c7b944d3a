// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/timers.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The values that the run began with, or the defaults if those are the ones in question.
RaftTuning usualFor(const RaftTuning& now, const Header& header)
{
    RaftTuning usual;
    if (now.heartbeatInterval != header.heartbeatInterval)
        usual.heartbeatInterval = header.heartbeatInterval;
    if (now.electionTimeoutMin != header.electionTimeoutMin) {
        usual.electionTimeoutMin = header.electionTimeoutMin;
        usual.electionTimeoutMax = header.electionTimeoutMax;
    }
    return usual;
}

Text timeoutName(Duration shortest, Duration longest)
{
    return shortest < longest
        ? Tr::tr("an election timeout of %1 to %2").arg(text::duration(shortest), text::duration(longest))
        : Tr::tr("an election timeout of %1").arg(text::duration(shortest));
}

Text heartbeatName(Duration interval)
{
    return Tr::tr("a heartbeat interval of %1").arg(text::duration(interval));
}

} // namespace

std::vector<TimerSuspect> timerSuspects(const Evidence& evidence, const Estimate& estimate,
                                        Symptom::Kind kind)
{
    using enum Symptom::Kind;
    const bool needsHeartbeats = kind == Challenged || kind == Deposed || kind == Unstable || kind == Unheard;
    if (estimate.takes == never || (!needsHeartbeats && kind != NoLeader))
        return {};
    const ClusterState& state = evidence.state;
    RaftTuning now = state.tuningOf(estimate.node != nullptr ? estimate.node->id : NodeId());
    for (const NodeState& node : state.nodes) // Any of them may have been the leader.
        now.heartbeatInterval = std::max(now.heartbeatInterval, state.tuningOf(node.id).heartbeatInterval);
    const RaftTuning usual = usualFor(now, evidence.store.header());
    std::vector<TimerSuspect> suspects;
    constexpr int usualHeartbeatsPerTimeout = 3;
    if (needsHeartbeats && now.heartbeatInterval > usual.heartbeatInterval
        && usualHeartbeatsPerTimeout * now.heartbeatInterval > now.electionTimeoutMin)
        suspects.push_back({{usual.heartbeatInterval}, heartbeatName(now.heartbeatInterval)});
    if (now.electionTimeoutMin < usual.electionTimeoutMin)
        suspects.push_back({{{}, usual.electionTimeoutMin, usual.electionTimeoutMax},
                            timeoutName(now.electionTimeoutMin, now.electionTimeoutMax)});
    return suspects;
}

TimerSuspect narrowTimeouts(const RaftTuning& tuning)
{
    return {{{}, tuning.electionTimeoutMin, 2 * tuning.electionTimeoutMin},
            timeoutName(tuning.electionTimeoutMin, tuning.electionTimeoutMax)};
}

Text timerNames(const cluster::TimerChange& change)
{
    TextList names;
    if (change.heartbeat != Duration::zero())
        names.push_back(heartbeatName(change.heartbeat));
    if (change.electionMin != Duration::zero())
        names.push_back(timeoutName(change.electionMin, change.electionMax));
    return Text::list(names);
}

} // namespace ui::why
