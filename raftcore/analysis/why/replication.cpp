// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/replication.h"

#include "raftcore/analysis/why/answers.h"
#include "raftcore/analysis/why/commits.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/why/recovery.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::NodeObstacle, raft::index::Obstacle;

namespace {

const ProgressView* progressOf(const NodeState& leader, const NodeId& peer)
{
    const auto found = std::ranges::find(leader.progress, peer, &ProgressView::peer);
    return found == leader.progress.end() ? nullptr : &*found;
}

// The event since which the leader has been replicating an entry: its append, or the leader's election.
std::uint64_t replicatingSince(const Evidence& evidence, const NodeState& leader, Index index)
{
    const std::uint64_t appended = evidence.last(
        evidence.all<EntryAppended>(leader.id),
        "append " + leader.id.toString() + ' ' + std::to_string(index.value()),
        [index](const Event& event) { return std::get<EntryAppended>(event.body).index == index; });
    return std::max(appended, evidence.last(evidence.all(raft::index::Milestone::Leader, leader.id)));
}

const Fact<Nodes, Index, NodeId>& progressClaim(const NodeState& leader, const NodeState& peer, Index index,
                                                const Talk& talk)
{
    const ProgressView* progress = progressOf(leader, peer.id);
    if (index <= peer.log.baseIndex()
        || (peer.log.contains(index) && peer.log.termAt(index) == leader.log.termAt(index)))
        return peer.durableIndex < index          ? says::notDurable
            : talk.reply.fate == Trip::Fate::Lost ? says::acknowledgmentLost
                                                  : says::notAcknowledged;
    if (progress && progress->state == ProgressState::Snapshot
        && firstDifference(peer.log, leader.log) <= leader.log.baseIndex())
        return says::needsSnapshot;
    return talk.request.fate == Trip::Fate::Flying ? says::entryInFlight
        : talk.request.fate == Trip::Fate::Lost    ? says::entryLost
                                                   : says::lacksEntry;
}

// How far the entry has got on its way to nodes that nothing keeps from storing it.
void tellProgress(Draft& draft, const NodeState& leader, const Nodes& nodes, Index index)
{
    const auto carriesIt = [&](const Message& message) {
        const auto* request = std::get_if<AppendEntries>(&message);
        return request && request->term == leader.currentTerm && request->prevLogIndex < index
            && index <= request->prevLogIndex + request->entries.size();
    };
    const auto acknowledgesIt = [&](const Message& message) {
        const auto* reply = std::get_if<EntriesAccepted>(&message);
        return reply && reply->term == leader.currentTerm && reply->matchIndex >= index;
    };
    auto talks = draft.evidence.talks(Category::Replication, leader.id,
                                      replicatingSince(draft.evidence, leader, index), draft.state.n,
                                      carriesIt, acknowledgesIt);
    std::map<const ClaimKind*, Nodes> byKind;
    for (const NodeId& id : nodes)
        byKind[&progressClaim(leader, *draft.state.node(id), index, talks[id])].push_back(id);
    for (const auto* kind :
         {&says::entryLost, &says::acknowledgmentLost, &says::needsSnapshot, &says::notDurable,
          &says::entryInFlight, &says::notAcknowledged, &says::lacksEntry}) {
        const Nodes& alike = byKind[kind];
        if (alike.empty())
            continue;
        draft.say((*kind)(alike, index, leader.id));
        if (kind == &says::entryLost)
            tellFaultOfLoss(draft, talks[alike.front()].request.ended);
    }
}

// A fault has kept a follower from its leader since an event, and has ended.
void tellEndedFault(Draft& draft, const NodeId& leader, const NodeId& follower, std::uint64_t since)
{
    const auto& all = draft.evidence.run.timeline().faults();
    const auto found = std::find_if(all.rbegin(), all.rend(), [&](const raft::index::FaultSpan& span) {
        const bool separates = span.fault == Fault(fault::Down{follower})
            || span.fault == Fault(fault::Pause{follower}) || cuts(span.fault, leader, follower)
            || holds(span.fault, leader, follower);
        return separates && span.healed > since && span.healed <= draft.state.n;
    });
    if (found != all.rend())
        draft.say(says::catchingUp(follower, {found->fault}, {found->healed}, {found->began}),
                  {found->fault});
}

} // namespace

Index firstDifference(const Log& own, const Log& leader)
{
    const Index base = std::max(own.baseIndex(), leader.baseIndex());
    Index index = std::min(own.lastIndex(), leader.lastIndex()).next();
    while (index > base && own.termAt(index.previous()) != leader.termAt(index.previous()))
        index = index.previous();
    return index;
}

std::uint64_t entriesToGoBack(const ClusterState& state, const NodeState& leader, const NodeState& follower)
{
    const ProgressView* progress = progressOf(leader, follower.id);
    if (progress == nullptr || progress->state != ProgressState::Probe || follower.leader != leader.id
        || isOn(state, Rule::FastBacktracking, leader.id) || !isRunning(&leader) || !isRunning(&follower)
        || !raft::index::Judge(state).hears(follower.id, leader).counts()
        || blockOf(state, follower.id, leader.id))
        return 0;
    // At the start of a compacted log, the leader sends its snapshot instead.
    const Index end = std::max(firstDifference(follower.log, leader.log), leader.log.baseIndex());
    return progress->next > end ? progress->next.value() - end.value() : 0;
}

void tellShortfall(Draft& draft, const NodeState& leader, Index index)
{
    const auto hasIt = [&](const NodeId& id) { return draft.judge.hasAcknowledged(id, leader, index); };
    const auto count = draft.judge.count(leader.id, leader.configuration, hasIt);
    if (leader.paused)
        return answerCannotCommit(draft, leader);
    draft.say(says::acknowledged(index, count, count.needed, leader.id));
    tellRivalCommit(draft, {leader.id, index});
    tellLostDisks(draft);

    std::vector<NodeObstacle> hindered;
    Nodes free;
    for (const NodeId& id : votersOf(leader.configuration)) {
        if (!hasIt(id) && hindered.emplace_back(draft.judge.acknowledges(id, leader.id)).counts())
            free.push_back(id);
    }
    const bool isBlocked = !draft.judge
                                .count(leader.id, leader.configuration,
                                       [&](const NodeId& id) { return hasIt(id) || std::ranges::contains(free, id); })
                                .isEnough();
    if (!isBlocked)
        tellProgress(draft, leader, free, index);
    tellObstacles(draft, leader.id, hindered);
    if (isBlocked)
        tellSuccession(draft, leader);
    draft.advise({Symptom::Kind::Uncommitted, {}, index, *leader.log.termAt(index)}); // Any leader will do.
    draft.blameWait({Symptom::Kind::Uncommitted, leader.id, index, *leader.log.termAt(index)},
                    replicatingSince(draft.evidence, leader, index), leader.id);
}

void tellLag(Draft& draft, const NodeState& leader, const NodeState& follower, Index index)
{
    const Index difference = firstDifference(follower.log, leader.log);
    const NodeObstacle hearing = draft.judge.hears(follower.id, leader);
    const NodeObstacle storing =
        hearing.obstacle >= Obstacle::NotMember ? hearing : draft.judge.acknowledges(follower.id, leader.id);
    const std::uint64_t way = entriesToGoBack(draft.state, leader, follower);
    if (storing.obstacle == Obstacle::LostDisk)
        tellObstacles(draft, leader.id, {storing});
    else if (storing.counts())
        tellEndedFault(draft, leader.id, follower.id, replicatingSince(draft.evidence, leader, index));
    if (const Index next = way > 0 ? progressOf(leader, follower.id)->next : Index(); way > 0)
        draft.say(says::goesBack(leader.id, follower.id, next.previous(), Index(next.value() - way - 1)));
    else if (storing.counts() || storing.obstacle == Obstacle::LostDisk)
        tellProgress(draft, leader, {follower.id}, index);
    tellObstacles(draft, leader.id, {storing});
    for (const Fault* cause :
         draft.judge.links().effectOn(leader.id, follower.id, MessageKind::AppendEntries).causes) {
        if (storing.counts() && !std::holds_alternative<fault::Duplicate>(*cause))
            tellFault(draft, *cause);
    }
    if (const std::uint64_t loss = lostWrites(draft.evidence, follower);
        loss != 0 && storing.obstacle != Obstacle::LostDisk)
        draft.say(says::happenedAt({loss}, {loss}));

    if (way == 0 && difference > leader.log.baseIndex())
        draft.say(says::matchesUpTo(follower.id, leader.id, difference.previous(), leader.log.lastIndex()));
    const std::uint64_t joined = draft.evidence.all<Started>(follower.id).after(0);
    draft.blameWait(
        {.kind = Symptom::Kind::Lagging,
         .node = follower.id,
         .index = index,
         .term = leader.log.termAt(index).value_or(Term()),
         .peer = leader.id},
        std::max(replicatingSince(draft.evidence, leader, index), std::min(joined, draft.state.n)), leader.id,
        way > 0 ? std::vector{Rule::FastBacktracking} : std::vector<Rule>());
}

void tellUnaware(Draft& draft, const NodeState& leader, const NodeState& follower, Index index)
{
    draft.say(says::awaitsCommitIndex(follower.id, follower.commitIndex, leader.id, leader.commitIndex));
    const NodeObstacle hearing = draft.judge.hears(follower.id, leader);
    tellObstacles(draft, leader.id, {hearing}, says::heartbeatsStopped);
    if (hearing.counts())
        tellEndedFault(draft, leader.id, follower.id, replicatingSince(draft.evidence, leader, index));
    draft.blameWait({.kind = Symptom::Kind::Unaware, .node = follower.id, .index = index, .peer = leader.id},
                    draft.state.n, leader.id);
}

} // namespace ui::why
