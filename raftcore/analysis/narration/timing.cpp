// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/timing.h"

#include "raftcore/analysis/narration/citationtext.h"
#include "raftcore/analysis/narration/text.h"

#include <algorithm>

namespace ui::timing {

using raft::Duration;

namespace {

struct Tr {
    RAFT_TR_CONTEXT(ui::timing)
};

} // namespace

Duration slowestAnswer(const raft::trace::ClusterState& state, const raft::trace::Header& header)
{
    namespace fault = raft::trace::fault;
    Duration network = state.dataCenters.longestDelay(header.delay) + header.jitter, more{}, node{};
    for (const raft::trace::ActiveFault& active : state.faults) {
        if (const auto* delay = std::get_if<fault::Delay>(&active.fault)) {
            const bool everywhere = delay->from.empty() && delay->to.empty(); // then it replaces the cluster's own
            const Duration here = (everywhere ? state.dataCenters.longestDelay(delay->delay) : delay->delay) + delay->jitter;
            network = everywhere ? here : std::max(network, here);
        } else if (const auto* offset = std::get_if<fault::Offset>(&active.fault)) {
            more = std::max(more, offset->delay);
        } else if (const auto* slowNode = std::get_if<fault::SlowNode>(&active.fault)) {
            node = std::max(node, slowNode->latency);
        }
    }
    // A slow disk does not count, because no heartbeat waits for it.
    return network + more + node + header.diskLatency;
}

Text warning(const raft::RaftTuning& tuning, Duration slowest, bool hasPreVote)
{
    const Text most = text::duration(slowest), least = text::duration(tuning.electionTimeoutMin);
    if (slowest >= tuning.electionTimeoutMin) {
        const Text form = hasPreVote
            ? Tr::tr("A message and its disk write can take %1, but the minimum election timeout is %2. Followers may time out while the leader is up (%3). With PreVote, that leads to an election only if a majority agrees.")
            : Tr::tr("A message and its disk write can take %1, but the minimum election timeout is %2. Followers may time out while the leader is up (%3).");
        return form.arg(most, least, text::citation(raft::cite::paper("5.6")));
    }
    if (tuning.heartbeatInterval + slowest >= tuning.electionTimeoutMin) {
        return Tr::tr("Heartbeats are sent every %1 and can take %2, but the minimum election timeout is %3. One late heartbeat can make a follower time out.")
            .arg(text::duration(tuning.heartbeatInterval), most, least);
    }
    if (tuning.electionTimeoutMax - tuning.electionTimeoutMin < slowest)
        return Tr::tr("The range of election timeouts is narrower than the time a message can take (%1), so split votes are more likely.").arg(most);
    return {};
}

Text obstacle(const raft::RaftTuning& tuning)
{
    if (tuning.electionTimeoutMin <= Duration::zero() || tuning.heartbeatInterval <= Duration::zero())
        return Tr::tr("Timers must be greater than zero.");
    if (tuning.electionTimeoutMax < tuning.electionTimeoutMin)
        return Tr::tr("The maximum election timeout must not be less than the minimum.");
    if (tuning.heartbeatInterval >= tuning.electionTimeoutMin)
        return Tr::tr("The heartbeat interval must be shorter than the minimum election timeout.");
    if (tuning.maxInflightMessages == 0 || tuning.maxInflightBytes == 0 || tuning.maxUncommittedBytes == 0)
        return Tr::tr("Limits must be greater than zero.");
    return {};
}

} // namespace ui::timing
