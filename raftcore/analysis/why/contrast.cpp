// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/contrast.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/why/evidence.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// One thing that a picture shows. The further apart two amounts are, the plainer the difference is.
struct Sight {
    Text clause;
    std::uint64_t amount = 0;
    Text figure{}; // is enough after a clause of the same form
};
using Facet = std::function<Sight(const ClusterState&)>;

Sight safetySight(const ClusterState& state)
{
    return state.violationCount > 0 ? Sight{Tr::tr("a property is violated"), 1}
                                    : Sight{Tr::tr("every property holds")};
}

Sight commitSight(const ClusterState& state)
{
    const NodeState* leader = state.leader();
    if (leader == nullptr)
        return {Tr::tr("there is no leader")};
    const Text who = text::of(leader->id);
    return raft::index::canCommit(state, *leader) ? Sight{Tr::tr("%1 can commit").arg(who), 1}
                                                  : Sight{Tr::tr("%1 cannot commit").arg(who)};
}

Sight termSight(const ClusterState& state)
{
    const NodeState* leader = state.leader();
    const Text term = text::of(state.highestTerm);
    return {leader != nullptr && leader->currentTerm == state.highestTerm
                ? Tr::tr("%1 is the leader of term %2").arg(text::of(leader->id), term)
                : Tr::tr("term %1 has no leader").arg(term),
            state.highestTerm.value()};
}

Sight progressSight(const ClusterState& state)
{
    return {Tr::tr("the highest commit index is %1").arg(text::of(state.highestCommit)),
            state.highestCommit.value(), text::of(state.highestCommit)};
}

// While a change is under way, the old voters count.
Sight votersSight(const ClusterState& state)
{
    const Configuration none;
    const Configuration& members = state.members() != nullptr ? *state.members() : none;
    const Text voters = nodesInRows(members.isJoint() ? members.outgoing : members.voters);
    return {Tr::tr("the voters are %1").arg(voters), state.membersIndex().value(), voters};
}

Sight nodeSight(const NodeState& node, Symptom::Kind kind)
{
    using enum Symptom::Kind;
    const Text who = text::of(node.id);
    if (!isRunning(&node))
        return {(node.up ? Tr::tr("%1 is paused") : Tr::tr("%1 is down")).arg(who)};
    if (kind == Lagging)
        return {Tr::tr("%1 has stored its log up to index %2").arg(who, text::of(node.durableIndex)),
                node.durableIndex.value(),
                Tr::tr("up to index %1", "has stored its log").arg(text::of(node.durableIndex))};
    if (kind == TermAhead)
        return {Tr::tr("%1 is in term %2").arg(who, text::of(node.currentTerm)), node.currentTerm.value(),
                Tr::tr("in term %1", "a node is").arg(text::of(node.currentTerm))};
    if (kind != Unheard && kind != Stale)
        return {Tr::tr("%1's commit index is %2").arg(who, text::of(node.commitIndex)),
                node.commitIndex.value(), text::of(node.commitIndex)};
    if (node.role == Role::Leader)
        return {Tr::tr("%1 acts as leader").arg(who), 2};
    return node.leader && !isCampaigning(node)
        ? Sight{Tr::tr("%1 follows %2").arg(who, text::of(*node.leader)), 1}
        : Sight{Tr::tr("%1 has no leader").arg(who)};
}

Facet facetOf(const NodeId& id, Symptom::Kind kind)
{
    return [id, kind](const ClusterState& state) {
        const NodeState* node = state.node(id);
        return node != nullptr ? nodeSight(*node, kind) : Sight{Tr::tr("%1 is down").arg(text::of(id))};
    };
}

Facet facetOf(const Symptom& symptom, const TraceStore& run)
{
    using enum Symptom::Kind;
    if (trace::Event asked; symptom.kind == Unanswered && run.read(symptom.event, asked)) {
        return [request = std::get<Requested>(asked.body)](const ClusterState& state) {
            const bool waits = std::ranges::any_of(state.requests, [&](const PendingRequest& each) {
                return each.request.client == request.client && each.request.serial == request.serial;
            });
            return waits ? Sight{Tr::tr("the request is still waiting")}
                         : Sight{Tr::tr("the request has its reply"), 1};
        };
    }
    if (symptom.kind == ChangeUnfinished)
        return votersSight;
    if (symptom.kind == SlowCommit || symptom.kind == NoCommits || symptom.kind == LongPhase)
        return progressSight;
    if (symptom.kind == Violation)
        return safetySight;
    if (symptom.kind == Unstable || symptom.kind == Deposed)
        return termSight;
    if (symptom.kind == NoLeader || symptom.kind == CannotCommit)
        return commitSight;
    return facetOf(symptom.node, symptom.kind);
}

// The first facet that differs is told: what the answer was about, and then what matters most.
std::vector<Facet> facetsFor(const Experiment& experiment, const TraceStore& run, const ClusterState& state)
{
    std::vector<Facet> facets{safetySight, commitSight, termSight, progressSight};
    if (experiment.symptom)
        facets.insert(facets.begin(), facetOf(*experiment.symptom, run));
    for (const Symptom::Kind kind : {Symptom::Kind::Lagging, Symptom::Kind::Unheard}) {
        for (const NodeState& node : state.nodes)
            facets.push_back(facetOf(node.id, kind));
    }
    return facets;
}

} // namespace

Contrast contrastOf(const Experiment& experiment, History& real, History& changed, Time until)
{
    constexpr int samples = 200;
    const std::vector<Facet> facets = facetsFor(experiment, real.store(), real.stateAt(until));
    const Time from = std::min(until, real.stateAfter(experiment.change.fork).t);
    Contrast best{
        until,
        Tr::tr("The run on the right goes on %1, but it looks the same so far.").arg(experiment.words)};
    // The last instant may hold further commands, which the changed run did not get.
    const std::uint64_t last = std::max(experiment.change.last, real.store().firstAtOrAfter(until) - 1);
    std::size_t bestFacet = facets.size();
    std::uint64_t bestGap = 0;
    for (int i = 1; i <= samples; ++i) {
        const Time at = from + (until - from) * i / samples;
        const ClusterState& left = at < until ? real.stateAt(at) : real.stateAfter(last);
        const ClusterState& right = changed.stateAt(at);
        for (std::size_t k = 0; k < facets.size() && k <= bestFacet; ++k) {
            const Sight here = facets[k](left);
            const Sight there = facets[k](right);
            const std::uint64_t gap =
                std::max(here.amount, there.amount) - std::min(here.amount, there.amount);
            if (gap == 0 || (k == bestFacet && gap < bestGap))
                continue;
            bestFacet = k;
            bestGap = gap;
            const bool isAlike = !here.figure.isEmpty() && !there.figure.isEmpty();
            best = {at,
                    Tr::tr("At %1, %2 on the left, but %4 on the right, %3.",
                           "time, a clause, a change, a clause")
                        .arg(text::clock(at), here.clause, experiment.words,
                             isAlike ? there.figure : there.clause)};
        }
    }
    return best;
}

} // namespace ui::why
