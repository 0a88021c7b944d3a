// SPDX-License-Identifier: MIT
#include "ui/events/undoneevents.h"

#include "raftcore/analysis/narration/keymoments.h"
#include "raftcore/analysis/narration/scene.h"

#include <algorithm>

namespace ui {

namespace {

using raft::index::EventClass, raft::index::EventSet, raft::index::RunIndex;
using raft::trace::ActiveFault, raft::trace::ClusterState, raft::trace::Event, raft::trace::TraceStore;

bool hasNodeChangedSince(const Event& event, const ClusterState& state, const RunIndex& index)
{
    const auto& lives = index.timeline().nodes();
    const auto life = std::ranges::find(lives, event.node, &raft::index::NodeLife::id);
    return life != lives.end() && life->spans[raft::index::Timeline::spanAt(*life, state.t)].from > event.t;
}

bool hasNextStep(const Event& event, const ClusterState& state, const RunIndex& index)
{
    const EventSet steps(index.events(), [&](const EventClass& each) {
        return each.kind == event.body.index() && isHeadlineClass(each);
    });
    return index.events().timeOf(steps.before(state.n + 1)) > event.t;
}

bool hasBegunAgain(const Event& healing, const ClusterState& state, const RunIndex& index)
{
    const auto& spans = index.timeline().faults();
    const auto healed = std::ranges::find(spans, healing.n, &raft::index::FaultSpan::healed);
    return healed != spans.end() && std::ranges::contains(state.faults, healed->fault, &ActiveFault::fault);
}

bool isElectionOver(const raft::VoteDecided& vote, const ClusterState& state)
{
    const raft::trace::NodeState* candidate = state.node(vote.candidate);
    if (candidate == nullptr)
        return false;
    if (vote.pre)
        return !candidate->up || candidate->role != raft::Role::PreCandidate;
    // Another program's trace may show a candidate only after its first votes.
    const bool isBehind = candidate->up && candidate->currentTerm < vote.term;
    return !isBehind && (!isCampaigning(*candidate) || candidate->currentTerm > vote.term);
}

} // namespace

bool isEventUndone(std::uint64_t n, const ClusterState& state, const TraceStore& trace, const RunIndex& index)
{
    using namespace raft::trace;
    Event event;
    if (n > state.n || !trace.read(n, event))
        return false;
    if (std::holds_alternative<CommandGiven>(event.body)) {
        const std::uint64_t effect = EventSet(index.events(), isHeadlineClass).after(n);
        if (effect > state.n || !trace.read(effect, event))
            return false;
    }
    const EventClass& kind = index.events().classOf(event.n);
    if (kind.is<raft::CommitAdvanced, raft::LogTruncated, Requested, Responded, Violated>())
        return false;
    if (const auto* began = std::get_if<FaultBegan>(&event.body))
        return !std::ranges::contains(state.faults, began->id, &ActiveFault::id);
    if (kind.is<FaultHealed>())
        return hasBegunAgain(event, state, index);
    if (const auto* vote = std::get_if<raft::VoteDecided>(&event.body);
        vote != nullptr && isElectionOver(*vote, state))
        return true;
    const bool isStep = isHeadlineClass(kind)
        && kind.is<raft::TransferChanged, raft::MembersChanging, raft::SnapshotNoted, RuleSwitched>();
    return (isStep && hasNextStep(event, state, index)) || hasNodeChangedSince(event, state, index);
}

} // namespace ui
