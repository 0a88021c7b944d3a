// SPDX-License-Identifier: MIT
// Why a node is down, is in its term, or has no vote.
#include "raftcore/analysis/why/answers.h"

#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/memberchange.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/unseating.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

std::uint64_t termRise(const Evidence& evidence, const NodeId& id, Term term)
{
    return evidence.last(evidence.all<TermChanged>(id),
                         "term " + id.toString() + ' ' + std::to_string(term.value()),
                         [term](const Event& event) { return std::get<TermChanged>(event.body).to == term; });
}

// Every term begins with an election. The index knows it even if another program gives no reasons.
std::optional<Event> firstCandidacyOf(const Evidence& evidence, Term term)
{
    const auto& timeline = evidence.run.timeline();
    const auto opensIt = [&](const Event& event) {
        return timeline.termAfter(*timeline.find(event.node), event.n) == term;
    };
    return evidence.event(evidence.first(evidence.all(raft::index::Milestone::Election), 1, evidence.state.n,
                                         opensIt, "opens " + std::to_string(term.value())));
}

} // namespace

// A start that fails stops a node once more, so it is down since the first stop after it last ran.
void tellNotRunning(Draft& draft, const NodeState& node)
{
    const Evidence& evidence = draft.evidence;
    if (node.up)
        return draft.say(says::pausedSince(node.id, {evidence.last(evidence.all<Paused>(node.id))}),
                         {fault::Pause{node.id}});
    const Evidence::Events stops = evidence.all<Stopped>(node.id);
    const std::uint64_t last = evidence.last(stops);
    const std::uint64_t first =
        evidence.first(stops, evidence.last(evidence.all<Started, TimerSet>(node.id)) + 1, last);
    draft.say(first != 0 ? says::downSince(node.id, {first}, {first}) : says::areDown({node.id}),
              {fault::Down{node.id}});
    if (first != 0 && first != last)
        draft.say(says::restartFailed({last}, {last}));
}

void answerNotRunning(Draft& draft, const NodeState& node)
{
    tellNotRunning(draft, node);
    const bool hasDisk = !node.up && !node.failure() && draft.evidence.run.knows(Known::Disks);
    const auto& disk = node.disk.durable;
    if (isRecovering(draft.evidence, node))
        draft.say(says::lostDisks({node.id}));
    else if (hasDisk && isOn(draft.state, Rule::PersistVotes, node.id))
        draft.say(says::diskHolds(node.id, disk.term, disk.lastIndex));
    else if (hasDisk)
        draft.say(says::diskLacksVote(node.id, disk.term, disk.lastIndex, Rule::PersistVotes));
    draft.advise({Symptom::Kind::NotRunning, node.id});
}

void answerTerm(Draft& draft, const NodeState& node)
{
    const Evidence& evidence = draft.evidence;
    const std::uint64_t n = termRise(evidence, node.id, node.currentTerm);
    const auto rise = evidence.as<TermChanged>(n);
    const auto first = firstCandidacyOf(evidence, node.currentTerm);
    if (!rise || std::holds_alternative<raft::why::Unknown>(rise->why)) {
        if (first)
            draft.say(says::beganTerm(first->node, node.currentTerm, {first->n}));
        return draft.say(rise ? says::happenedAt({n}, {n}) : says::unchangedTerm(node.id, node.currentTerm));
    }
    draft.say(says::enteredTerm(node.id, node.currentTerm, {n}, {n}));
    if (std::holds_alternative<raft::why::PreVoteWon>(rise->why))
        tellStartOfElection(draft, n);
    else if (first && std::holds_alternative<raft::why::HigherTerm>(rise->why))
        tellStartOfElection(draft, evidence.all<TermChanged>(first->node).before(first->n));
    const auto isEarlier = [&node](const raft::index::Reign* leadership) {
        return leadership != nullptr && leadership->term < node.currentTerm;
    };
    const NodeState* leader = draft.state.leader();
    if (leader != nullptr && leader->currentTerm < node.currentTerm)
        draft.blameNow({.kind = Symptom::Kind::TermAhead, .node = node.id, .peer = leader->id}, leader->id,
                       {Rule::PreVote});
    else if (const auto* before = lastLeadership(evidence, first ? first->n : n);
             isEarlier(before) && before->ended != 0 && before->ended < n)
        tellEndOfLeadership(draft, *before);
}

void answerNoVote(Draft& draft, const NodeState& node)
{
    const Configuration& members = *draft.state.members();
    if (node.hasLostDisk())
        return draft.say(says::lostDisks({node.id}));
    if (leads(&node) && !node.configuration.isVoter(node.id)) {
        draft.say(says::leadsFromOutside(node.id));
        draft.blameWait({Symptom::Kind::Stale, node.id},
                        draft.evidence.last(draft.evidence.all<ConfigurationTaken>(node.id)), node.id);
    } else {
        draft.say(members.isMember(node.id) ? says::learner(node.id) : says::notAVoter({node.id}));
        const NodeState* leader = draft.state.leader();
        if (leader != nullptr && leader->change && (leader->change->isUnderWay() || hasChangeFailed(*leader))
            && std::ranges::contains(leader->change->newcomers, node.id, &CatchUpView::peer))
            return answerMemberChange(draft, *leader);
    }
    draft.say(says::votersAre(votersOf(members)));
}

} // namespace ui::why
