// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/roundtrip.h"

#include "raftcore/analysis/index/judge.h"

#include <algorithm>

namespace raft::index {

Duration delayOf(const LinkEffect& link, std::optional<Duration> distance, Duration usualDelay)
{
    const Duration delay = link.delay != nullptr ? std::max(link.delay->delay, distance.value_or(Duration()))
                                                 : distance.value_or(usualDelay);
    return link.offset != nullptr ? delay + link.offset->delay : delay;
}

std::optional<RoundTrip> roundTripOfCommit(const trace::ClusterState& state, const NodeId& leader,
                                           Duration usualDelay)
{
    const Judge judge(state);
    const auto oneWay = [&](const NodeId& from, const NodeId& to, MessageKind kind) {
        return delayOf(judge.links().effectOn(from, to, kind), state.dataCenters.delayOfLink(from, to),
                       usualDelay);
    };
    const Configuration& configuration = *state.members();
    std::map<Duration, std::vector<NodeId>> byTime{{Duration(), {}}};
    for (const NodeObstacle& voter : judge.canCommit(leader, configuration).voters) {
        if (voter.counts() && voter.node != leader)
            byTime[oneWay(leader, voter.node, MessageKind::AppendEntries)
                   + oneWay(voter.node, leader, MessageKind::EntriesAccepted)]
                .push_back(voter.node);
    }
    std::vector<NodeId> reached{leader};
    std::optional<RoundTrip> found;
    for (const auto& [time, voters] : byTime) {
        std::ranges::copy(voters, std::back_inserter(found ? found->farther : reached));
        if (!found && judge.among(reached).canCommit(leader, configuration).isPossible())
            found = RoundTrip{time, voters};
    }
    if (found)
        std::ranges::sort(found->farther);
    return found;
}

} // namespace raft::index
