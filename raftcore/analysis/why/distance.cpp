// SPDX-License-Identifier: MIT
// What the distance between data centers costs each commit.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/index/roundtrip.h"
#include "raftcore/analysis/why/leader.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The other data centers as places for the leader, the best first.
void tellOtherPlaces(Draft& draft, const NodeState& leader)
{
    std::multimap<Duration, Claim> places;
    for (const DataCenter& center : draft.state.dataCenters.all) {
        for (const NodeId& id : center.has(leader.id) ? Nodes() : center.nodes) {
            const auto trip = leader.configuration.isVoter(id)
                ? raft::index::roundTripOfCommit(draft.state, id, draft.evidence.store.header().delay)
                : std::nullopt;
            if (trip) {
                places.emplace(trip->time, says::roundTripFrom(id, center.name, trip->time));
                break;
            }
        }
    }
    for (const auto& [time, claim] : places)
        draft.say(claim);
}

} // namespace

void answerRoundTrip(Draft& draft, const NodeState& leader)
{
    const auto trip =
        raft::index::roundTripOfCommit(draft.state, leader.id, draft.evidence.store.header().delay);
    if (!trip)
        return answerCannotCommit(draft, leader);
    if (trip->deciding.empty())
        return draft.say(says::needsNoRoundTrip(leader.id));
    draft.say(says::waitsForRoundTrip(leader.id, trip->deciding, trip->time));
    const DataCenter* center = draft.state.dataCenters.of(trip->deciding.front());
    if (center != nullptr
        && std::ranges::all_of(trip->deciding, [&](const NodeId& id) { return center->has(id); }))
        draft.say(says::standsIn(trip->deciding, center->name));
    if (!trip->farther.empty())
        draft.say(says::notWaitedFor(trip->farther, leader.id));
    tellOtherPlaces(draft, leader);
    if (!draft.state.faults.empty())
        draft.limit(Tr::tr(
            "These times count only the delays of the links. Lost packets and slow nodes add to them."));
}

} // namespace ui::why
