// SPDX-License-Identifier: MIT
// Verifies what Why says of round trips, by timing a commit in a fork.
#include "raftcore/cluster/lab/rebuild.h"
#include "tests/raftcore/analysis/predictions/moment.h"
#include "tests/raftcore/analysis/why/verifiers.h"

namespace whyclaims {

namespace {

// How long this node takes for a commit as the leader of a quiet cluster, while those nodes are paused.
std::optional<Duration> commitTimeWithout(In s, Id leader, const Nodes& paused = {})
{
    namespace command = cluster::command;
    const auto lab = cluster::rebuildLab(*s.run, s.state.n).lab;
    predictions::stopElections(*lab);
    (void)lab->give(command::AppendStream{});
    if (!predictions::leads(*lab, leader))
        (void)lab->give(command::Transfer{leader});
    lab->runUntil(s.now + predictions::patience);
    for (const NodeId& id : paused)
        (void)lab->give(command::PauseNode{id});
    return predictions::timeToCommit(*lab, leader);
}

bool isRoundTrip(In s, std::optional<Duration> commit, Duration trip)
{
    const Header& header = s.run->header();
    return commit && std::chrono::abs(*commit - header.diskLatency - trip) <= 2 * header.jitter;
}

} // namespace

void Verifiers::addDistances()
{
    add(says::standsIn, [](In s, const Nodes& nodes, Id name) {
        return eachOf(nodes, [&](Id id) { return has(s.state.dataCenters.nodesOf(name), id); });
    });
    add(says::needsNoRoundTrip,
        [](In s, Id leader) { return isRoundTrip(s, commitTimeWithout(s, leader), {}); });
    add(says::waitsForRoundTrip, [](In s, Id leader, const Nodes& nodes, Duration trip) {
        return isRoundTrip(s, commitTimeWithout(s, leader), trip)
            && !isRoundTrip(s, commitTimeWithout(s, leader, nodes), trip);
    });
    add(says::notWaitedFor, [](In s, const Nodes& nodes, Id leader) {
        const auto usual = commitTimeWithout(s, leader);
        return usual && commitTimeWithout(s, leader, nodes) == usual;
    });
    add(says::roundTripFrom, [](In s, Id id, Id name, Duration trip) {
        return has(s.state.dataCenters.nodesOf(name), id) && isRoundTrip(s, commitTimeWithout(s, id), trip);
    });
}

} // namespace whyclaims
