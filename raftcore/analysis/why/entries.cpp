// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/entries.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/backoff.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/commits.h"
#include "raftcore/analysis/why/disruptions.h"
#include "raftcore/analysis/why/fates.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/noleader.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/replication.h"

#include <algorithm>
#include <utility>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

Period replicationPeriod(const Evidence& evidence, const NodeState& leader, Index index)
{
    const std::uint64_t since = replicatingSince(evidence, leader, index);
    return {since, evidence.state.n, evidence.playhead - evidence.timeOf(since) > usualReplicationTime(evidence)};
}

// Empty if nothing keeps the entries from the follower for good.
Text lagPattern(const ClusterState& state, const NodeState& leader, const NodeState& follower)
{
    using raft::index::Obstacle;
    const Text who = text::of(follower.id);
    const ProgressView* progress = progressOf(leader, follower.id);
    if (!leader.configuration.isMember(follower.id))
        return Tr::tr("%1 gets no entries, because it is not a member.").arg(who);
    switch (raft::index::CommitCheck(state).obstacle(leader.id, follower.id)) {
    case Obstacle::Down: return Tr::tr("%1 gets no entries, because it is down.").arg(who);
    case Obstacle::Paused: return Tr::tr("%1 gets no entries, because it is paused.").arg(who);
    case Obstacle::Link: return Tr::tr("%1 and the leader cannot exchange entries.").arg(who);
    case Obstacle::StalledDisk: return Tr::tr("%1 cannot store entries, because its disk is stalled.").arg(who);
    case Obstacle::LaterTerm: return Tr::tr("%1 rejects the leader, because it is in a later term.").arg(who);
    case Obstacle::None:
    case Obstacle::LostDisk:
    case Obstacle::FailingDisk: break;
    }
    return progress && progress->state == ProgressState::Snapshot ? Tr::tr("%1 is so far behind that it needs a snapshot.").arg(who) : Text();
}

// What keeps an entry from a follower; for an index beyond the leader's log, what keeps the commit index from it.
void tellLag(const Evidence& evidence, const NodeState& leader, const NodeState& follower, Index index, Answer& answer)
{
    if (index > leader.log.lastIndex()) {
        tellDiagnosis(evidence, diagnose(evidence, commitIndexGoal(evidence, leader, follower), {evidence.state.n, evidence.state.n}),
                      lastingSymptom(evidence, Symptom::Kind::Unaware, follower.id, leader.commitIndex), answer);
        return;
    }
    const Period period = replicationPeriod(evidence, leader, index);
    if (Answer backOff; tellBackOff(evidence, leader, follower, backOff)) {
        const Text logs = std::exchange(answer.verdict, {});
        continueWith(answer, backOff);
        answer.reasons.push_back({logs, {}, 0, NodeRef{follower.id}, {}, Weight::Plain});
    }
    beginWith(answer, lagPattern(evidence.state, leader, follower));
    if (tellDiagnosis(evidence, diagnose(evidence, replicationGoal(evidence, leader, follower), period), lastingSymptom(evidence, Symptom::Kind::Lagging, follower.id, index, period.from), answer))
        beginWith(answer, Tr::tr("%1 cannot keep up with the leader.").arg(text::of(follower.id)));
    else if (!period.hasFailed && isRunning(&leader))
        beginWith(answer, Tr::tr("The newest entries are still on their way to %1.").arg(text::of(follower.id)));
    tellLostWrites(evidence, follower, answer.reasons);
}

// What each voter has to do with it.
void tellHolders(const Evidence& evidence, const NodeState& leader, Index index, std::vector<Reason>& reasons)
{
    const std::vector<Half> halves = halvesOf(leader.configuration, evidence.state, leader.id);
    const auto holds = [&](const NodeId& id) { return matchOf(evidence.state, leader, id) >= index; };
    if (halves.size() > 1) {
        for (const Half& half : halves) {
            const Text words = half.which == Half::Which::Old ? Tr::tr("Old configuration (%1): %2 acknowledged, %3 needed.") : Tr::tr("New configuration (%1): %2 acknowledged, %3 needed.");
            const std::size_t have = countOf(half, holds);
            reasons.push_back({words.arg(text::nodes(half.voters), text::of(have), text::of(half.needed)), cite::paper("6"), 0, NodeRef{leader.id}, Rule::JointConsensus, have >= half.needed ? Weight::Helps : Weight::Blocks});
        }
    }
    std::vector<NodeId> have;
    const std::vector<NodeId> voters = votersOf(leader.configuration);
    std::copy_if(voters.begin(), voters.end(), std::back_inserter(have), holds);
    if (!have.empty())
        reasons.push_back({Tr::tr("%1 knows that entry %2 is stored on %3.").arg(text::of(leader.id), text::of(index), text::nodes(have)), cite::paper("5.3"), 0, NodeRef{leader.id}, {}, Weight::Helps});
    if (isQuorum(halves, holds))
        return;
    auto talks = talksAbout(evidence, leader, index);
    for (const NodeId& voter : voters) {
        if (!holds(voter))
            reasons.push_back(missing(evidence, leader, voter, index, talks[voter]));
    }
    if (!leader.configuration.learners.empty())
        reasons.push_back({Tr::tr("Learners do not count toward a majority: %1.").arg(text::nodes(leader.configuration.learners)), cite::paper("6"), 0, {}, {}, Weight::Plain});
}

Text shortfall(const Evidence& evidence, const NodeState& leader, Index index)
{
    const std::vector<Half> halves = halvesOf(leader.configuration, evidence.state, leader.id);
    const auto holds = [&](const NodeId& id) { return matchOf(evidence.state, leader, id) >= index; };
    const Text entry = text::of(index);
    if (isQuorum(halves, holds))
        return Tr::tr("A majority has acknowledged entry %1, so the leader is about to commit it.").arg(entry);
    const Half& half = halves.front();
    if (halves.size() > 1) {
        const auto has = [&](const Half& one) { return countOf(one, holds) >= one.needed; };
        return has(half)           ? Tr::tr("Entry %1 has a majority in the old configuration but not in the new one. Joint consensus needs both.").arg(entry)
             : has(halves.back()) ? Tr::tr("Entry %1 has a majority in the new configuration but not in the old one. Joint consensus needs both.").arg(entry)
                                   : Tr::tr("Entry %1 has a majority in neither the old nor the new configuration. Joint consensus needs both.").arg(entry);
    }
    if (half.voters.size() == 1)
        return Tr::tr("%2, the only voter, has not stored entry %1 yet.").arg(entry, text::of(half.voters.front()));
    return Tr::tr("Entry %1 has been acknowledged by %2 of %3 voters and needs %4.")
        .arg(entry, text::of(countOf(half, holds)), text::of(half.voters.size()), text::of(half.needed));
}

// What an entry from the leader's own term is waiting for.
void tellShortfall(const Evidence& evidence, const NodeState& leader, Index index, Answer& answer)
{
    if (answer.verdict.isEmpty() && evidence.state.leader() == &leader)
        tellCannotCommit(evidence.state, leader, answer);
    const bool isOpening = answer.verdict.isEmpty();
    addSentence(answer.verdict, shortfall(evidence, leader, index));
    tellHolders(evidence, leader, index, answer.reasons);
    if (tellLostDisks(evidence, answer))
        return;
    const Period period = replicationPeriod(evidence, leader, index);
    const Diagnosis diagnosis = diagnose(evidence, majorityGoal(evidence, leader, index), period);
    const bool hasCause = tellDiagnosis(evidence, diagnosis, lastingSymptom(evidence, Symptom::Kind::Uncommitted, leader.id, index, period.from), answer);
    if (isOpening && isNamed(diagnosis, answer, isSlowNode, leader.id))
        beginWith(answer, Tr::tr("The entry waits because the leader, %1, is slow.").arg(text::of(leader.id)));
    const auto holds = [&](const NodeId& id) { return matchOf(evidence.state, leader, id) >= index; };
    if (isOpening && (hasCause || period.hasFailed) && !isQuorum(halvesOf(leader.configuration, evidence.state, leader.id), holds))
        beginWith(answer, Tr::tr("The leader is still waiting for a majority."));
    tellMinority(evidence, leader, answer);
}

// The leader's commit index passes `index` when it commits the first entry of its own term.
void tellOwnEntry(const Evidence& evidence, const NodeState& leader, Index index, Answer& answer)
{
    Index first;
    for (Index at = leader.log.lastIndex(); at >= index && leader.log.termAt(at) == leader.currentTerm; at = at.previous())
        first = at;
    if (!first.isZero())
        return tellShortfall(evidence, leader, first, answer);
    const Text who = text::of(leader.id), own = text::of(leader.currentTerm);
    answer.reasons.push_back({Tr::tr("%1 has no entry from term %2 in its log.").arg(who, own), {}, 0, NodeRef{leader.id}, {}, Weight::Blocks});
    tellRulesOff(evidence, lastingSymptom(evidence, Symptom::Kind::Uncommitted, leader.id, index), {Rule::NoOpAtTermStart}, evidence.firstAt(leader.roleSince) - 1, answer);
    answer.help = Tr::tr("Append an entry at %1. Committing it also commits all earlier entries.").arg(who);
    tellHolders(evidence, leader, index, answer.reasons);
    tellMinority(evidence, leader, answer);
}

Reason howLeadersLearn(const NodeState& leader)
{
    return {Tr::tr("A new leader learns which entries are committed only by committing an entry from its own term."), cite::paper("8"), 0, NodeRef{leader.id}, {}, Weight::Plain};
}

Text unawareWords(const NodeState& node, Index index)
{
    return Tr::tr("Entry %1 is committed, but %2 does not know that yet: its commit index is %3.").arg(text::of(index), text::of(node.id), text::of(node.commitIndex));
}

void answerUnaware(const Evidence& evidence, const NodeState& node, Index index, Answer& answer)
{
    answer.verdict = unawareWords(node, index);
    addSentence(answer.verdict, commitAndReplyWords(evidence, index, firstCommitOf(evidence, {node.id, index})));
    const NodeState* leader = evidence.state.leader();
    if (leader != &node)
        answer.reasons.push_back({Tr::tr("A node learns the commit index from the current leader's AppendEntries and heartbeats."), cite::paper("5.3"), 0, NodeRef{node.id}, {}, Weight::Plain});
    if (leader != &node && node.up && node.role == Role::Leader)
        tellSuccessors(evidence, node, answer.reasons);
    if (!leader) {
        addSentence(answer.verdict, Tr::tr("There is no leader to tell it."));
        tellNoLeader(evidence, answer);
    } else if (leader->commitIndex < index) {
        answer.reasons.push_back(howLeadersLearn(*leader));
        tellOwnEntry(evidence, *leader, index, answer);
    } else {
        tellLag(evidence, *leader, node, leader->log.lastIndex().next(), answer);
    }
}

// An entry of an older term: copies do not count, it waits for one of the leader's own term (Figure 8).
void answerOlderTerm(const Evidence& evidence, const NodeState& leader, Index index, Term term, Answer& answer)
{
    const auto holds = [&](const NodeId& id) { return matchOf(evidence.state, leader, id) >= index; };
    const bool onMajority = isQuorum(halvesOf(leader.configuration, evidence.state, leader.id), holds);
    const Text entry = text::of(index), own = text::of(leader.currentTerm);
    answer.verdict = onMajority ? Tr::tr("Entry %1 is stored on a majority, but it is from term %2. %3 can commit it only by committing an entry from its own term, %4.").arg(entry, text::of(term), text::of(leader.id), own)
                                : Tr::tr("Entry %1 is from term %2. The leader can commit it only by committing an entry from its own term, %3.").arg(entry, text::of(term), own);
    // Otherwise, a leader that has an entry of its own is merely waiting for a majority, as it would be anyway.
    if (onMajority || (leader.log.lastTerm() < leader.currentTerm && raft::index::canCommit(evidence.state, leader)))
        beginWith(answer, requestFor(evidence.state, *leader.log.at(index)) ? Tr::tr("The request waits because its entry is from an earlier term.") : Tr::tr("The entry waits because it is from an earlier term."));
    answer.reasons.push_back(ownTermOnlyReason());
    tellFateBriefly(evidence, {leader.id, index}, answer.reasons);
    if (const Index committed = committedIn(evidence.state, leader); committed > leader.commitIndex) {
        Reason reason = howLeadersLearn(leader);
        addSentence(reason.sentence, unawareWords(leader, committed));
        answer.reasons.push_back(reason);
    }
    tellOwnEntry(evidence, leader, index, answer);
}

// Who holds another entry that is committed there, even if it is down. Where a property is broken even such a one may go.
const NodeState* committedAnother(const ClusterState& state, Index index, Term term)
{
    if (state.violationCount > 0)
        return nullptr;
    const auto found = std::find_if(state.nodes.begin(), state.nodes.end(), [&](const NodeState& node) { return node.log.termAt(index).value_or(term) != term && committedIn(state, node) >= index; });
    return found == state.nodes.end() ? nullptr : &*found;
}

// The leader does not hold this entry, or another one is committed in its place.
void answerReplaced(const Evidence& evidence, const EntryRef& ref, Term term, const NodeState* leader, const NodeState* knower, Answer& answer)
{
    const Text entry = text::of(ref.index), who = text::of(ref.node);
    const NodeState& holder = knower ? *knower : *leader;
    const auto theirs = holder.log.termAt(ref.index);
    answer.verdict = knower ? Tr::tr("Entry %1 on %2 is from term %3 and will be overwritten: an entry from term %4 is already committed at that index.").arg(entry, who, text::of(term), text::of(*theirs))
                   : theirs ? Tr::tr("Entry %1 on %2 is from term %3, but leader %4 has an entry from term %5 at that index.").arg(entry, who, text::of(term), text::of(leader->id), text::of(*theirs))
                            : Tr::tr("%2 has entry %1, but leader %3 does not: its log ends at %4.").arg(entry, who, text::of(leader->id), place(leader->log.lastIndex(), leader->log.lastTerm()));
    answer.reasons.push_back({Tr::tr("A follower deletes an entry that conflicts with the leader's, along with all entries after it."), cite::paper("5.3"), 0, EntryRef{holder.id, ref.index}, Rule::TruncateOnConflictOnly,
                              Weight::Blocks});
    if (!knower && !tellFateBriefly(evidence, ref, answer.reasons))
        answer.reasons.push_back({Tr::tr("It can be committed only if a node that still has it becomes leader."), cite::paper("5.4"), 0, NodeRef{ref.node}, {}, Weight::Plain});
    if (!leader || leader->id == ref.node)
        return;
    if (const NodeState* older = leaderFor(evidence.state, ref.node); older->id != leader->id)
        answer.reasons.push_back({Tr::tr("%1 has since been elected in term %2, but %3 still acts as leader.").arg(text::of(leader->id), text::of(leader->currentTerm), text::of(older->id)), cite::paper("5.1"), 0,
                                  NodeRef{leader->id}, Rule::StepDownOnHigherTerm, Weight::Plain});
    if (!isRunning(leader))
        answer.reasons.push_back(notRunning(evidence, *leader));
    if (const ActiveFault* block = blockOf(evidence.state, leader->id, ref.node))
        answer.reasons.push_back(blockReason(*block, leader->id, ref.node));
}

} // namespace

Index committedIn(const ClusterState& state, const NodeState& node)
{
    Index committed = node.commitIndex;
    for (const NodeState& other : state.nodes) {
        Index index = std::min(other.commitIndex, node.log.lastIndex());
        while (index > committed && other.log.termAt(index) && other.log.termAt(index) != node.log.termAt(index))
            index = index.previous();
        // A snapshot that ends in the same term was made from the log that this entry came from.
        if (index > committed && other.log.termAt(std::max(index, other.log.baseIndex())) == node.log.termAt(index))
            committed = index;
    }
    // Every node may have forgotten its commit index, but the newest leader has all committed entries (§5.4).
    const bool isComplete = leadsItsTerm(node) && node.currentTerm == state.highestTerm && state.violationCount == 0;
    if (isComplete && state.highestCommit > committed && node.log.termAt(state.highestCommit).value_or(node.currentTerm) < node.currentTerm)
        return state.highestCommit;
    // Without a leader, the logs show it: a committed entry stays on a majority, so no other one can be on a majority too.
    if (state.violationCount > 0 || !state.members())
        return committed;
    const std::vector<Half> halves = halvesOf(*state.members(), state);
    for (Index index = std::min(state.highestCommit, node.log.lastIndex()); index > committed; index = index.previous()) {
        const auto term = node.log.termAt(index);
        if (term && isQuorum(halves, [&](const NodeId& id) { return state.node(id) && state.node(id)->log.termAt(index) == term; }))
            return index;
    }
    return committed;
}

Index awaitedBy(const ClusterState& state, const NodeState& leader)
{
    const Index committed = committedIn(state, leader);
    return (committed < leader.log.lastIndex() ? committed : leader.commitIndex).next();
}

const NodeState* leaderFor(const ClusterState& state, const NodeId& id)
{
    const NodeState* node = state.node(id);
    if (node && node->up && node->role == Role::Leader)
        return node;
    if (node && node->leader) {
        const NodeState* followed = state.node(*node->leader);
        if (followed && followed->up && followed->role == Role::Leader && followed->currentTerm == node->currentTerm)
            return followed;
    }
    return state.leader();
}

void answerNotCommitted(const Evidence& evidence, const EntryRef& ref, Answer& answer)
{
    const ClusterState& state = evidence.state;
    const NodeState& node = *state.node(ref.node);
    const Term term = node.log.termAt(ref.index).value_or(Term());
    const Text entry = text::of(ref.index), who = text::of(ref.node);
    if (ref.index <= node.commitIndex)
        return answerCommitted(evidence, ref, answer);
    if (ref.index <= committedIn(state, node))
        return answerUnaware(evidence, node, ref.index, answer);
    const NodeState* leader = state.leader(); // of the newest term: the node may lead or follow in an older one
    if (const NodeState* knower = committedAnother(state, ref.index, term))
        return answerReplaced(evidence, ref, term, leader, knower, answer);
    if (mayStillCommit(state, node, ref.index))
        leader = &node;
    if (!leader) {
        answer.verdict = Tr::tr("Only a leader can commit entry %1, and there is none.").arg(entry);
        return tellNoLeader(evidence, answer);
    }
    if (ref.index <= leader->log.baseIndex()) {
        answer.verdict = Tr::tr("Index %3 is committed, but %4 does not know that yet. Leader %1 has compacted its log, which now starts at index %2.").arg(text::of(leader->id), text::of(leader->log.firstIndex()), entry, who);
        answer.reasons.push_back({Tr::tr("If a follower needs entries that the leader has discarded, the leader sends its snapshot."), cite::paper("7"), 0, NodeRef{leader->id}, {}, Weight::Plain});
        return;
    }
    if (leader->log.termAt(ref.index) != term)
        return answerReplaced(evidence, ref, term, leader, nullptr, answer);
    if (ref.index <= committedIn(state, *leader))
        return answerUnaware(evidence, node, ref.index, answer);
    if (!isRunning(leader))
        tellNotRunning(evidence, {leader->id}, answer);
    if (term != leader->currentTerm && isOn(state, Rule::CommitOwnTermOnly, leader->id))
        return answerOlderTerm(evidence, *leader, ref.index, term, answer);
    tellShortfall(evidence, *leader, ref.index, answer);
}

namespace {

// Who committed the entry first, and how this node came to know it at event n.
void tellCommit(const Evidence& evidence, const EntryRef& ref, std::uint64_t n, Answer& answer)
{
    const Text entry = text::of(ref.index), who = text::of(ref.node);
    const std::uint64_t first = firstCommitOf(evidence, ref);
    const auto commit = evidence.as<CommitAdvanced>(n);
    const auto tellQuorum = [&](const raft::why::QuorumReached& quorum, std::uint64_t at) {
        const auto event = evidence.event(at);
        const auto joint = evidence.narrator().jointAt(*event); // The quorum's nodes are then only the new voters.
        const Text stored = joint && quorum.have >= majorityOf(joint->voters.size())
            ? Tr::tr("Entry %1 was stored on a majority of both the old voters (%2) and the new voters (%3).").arg(text::of(quorum.index), text::nodes(joint->outgoing), text::nodes(joint->voters))
            : Tr::tr("Entry %1 was stored on %2 (%3 acknowledged, %4 needed).").arg(text::of(quorum.index), text::nodes(quorum.nodes), text::of(quorum.have), text::of(quorum.needed));
        answer.reasons.push_back({stored, cite::paper("5.3"), at, EntryRef{ref.node, quorum.index}, {}, Weight::Helps});
        const NodeState* node = evidence.state.node(ref.node);
        const auto own = node->log.termAt(quorum.index), term = node->log.termAt(ref.index);
        if (const auto counted = evidence.narrator().counted(*event); counted && counted->isOlder()) {
            answer.reasons.push_back({Tr::tr("Entry %1 is from term %2, so the leader of term %3 should not have committed it by counting replicas.").arg(text::of(counted->index), text::of(counted->term), text::of(counted->own)), cite::paper("5.4.2"), at, EntryRef{ref.node, quorum.index}, {}, Weight::Blocks});
            const Symptom committed{Symptom::Kind::Committed, event->node, quorum.index, {}, at, event->t, event->t + evidence.store.header().delay};
            tellRulesOff(evidence, committed, {Rule::CommitOwnTermOnly}, evidence.firstAt(event->t) - 1, answer);
            return;
        }
        if (quorum.index > ref.index && own && term && *own != *term)
            answer.reasons.push_back({Tr::tr("Entry %1 is from term %2. It was committed along with entry %3, which is from the leader's own term, %4.").arg(entry, text::of(*term), text::of(quorum.index), text::of(*own)), cite::paper("5.4.2"),
                                      at, EntryRef{ref.node, quorum.index}, Rule::CommitOwnTermOnly, Weight::Helps});
        else if (own && !lackedMajority(evidence, *event))
            answer.reasons.push_back({Tr::tr("It is from the leader's own term, %1, so a majority is enough to commit it.").arg(text::of(*own)), cite::paper("5.4.2"), at, EntryRef{ref.node, quorum.index}, Rule::CommitOwnTermOnly, Weight::Helps});
    };
    answer.verdict = commitAndReplyWords(evidence, ref.index, first);
    if (const auto counted = evidence.as<CommitAdvanced>(first); counted && !answer.verdict.isEmpty()) {
        tellQuorum(std::get<raft::why::QuorumReached>(counted->why), first);
        if (n == first)
            return;
    }
    const Text when = text::clock(evidence.timeOf(n));
    if (!commit) {
        addSentence(answer.verdict, Tr::tr("Entry %1 is committed: %2's commit index is %3.").arg(entry, who, text::of(evidence.state.node(ref.node)->commitIndex)));
    } else if (const auto* quorum = std::get_if<raft::why::QuorumReached>(&commit->why)) {
        // It may be a later leader, or an earlier one whose acknowledgments were delayed.
        addSentence(answer.verdict, Tr::tr("%1 learned of the commit at %2, when it was itself a leader and committed its log up to index %3.").arg(who, when, text::of(quorum->index)));
        if (evidence.state.node(ref.node)->log.termAt(quorum->index) != evidence.state.node(ref.node)->log.termAt(ref.index))
            answer.reasons.push_back({howLeadersLearn(*evidence.state.node(ref.node)).sentence, cite::paper("8"), n, NodeRef{ref.node}, {}, Weight::Plain});
    } else if (std::holds_alternative<raft::why::Unknown>(commit->why)) {
        addSentence(answer.verdict, Tr::tr("%1's commit index reached entry %2 at %3.").arg(who, entry, when));
    } else {
        addSentence(answer.verdict, Tr::tr("%1 learned at %2 that entry %3 is committed: %4.").arg(who, when, entry, Narrator::why(commit->why)));
        answer.reasons.push_back({Tr::tr("A follower adopts the leader's commit index, up to the last entry known to match the leader's log."), cite::paper("5.3"), n, NodeRef{ref.node}, Rule::CommitWithinMatch, Weight::Plain});
    }
}

} // namespace

void answerCommitted(const Evidence& evidence, const EntryRef& ref, Answer& answer)
{
    const std::uint64_t first = firstCommitOn(evidence, ref), last = lastCommitOn(evidence, ref);
    tellCommit(evidence, ref, first != 0 ? first : last, answer);
    if (first != 0 && first < last)
        addSentence(answer.verdict, Tr::tr("After a restart, %1 learned of the commit again at %2.").arg(text::of(ref.node), text::clock(evidence.timeOf(last))));
    addSentence(answer.verdict, rivalCommitWords(evidence, ref));
}

void answerNotApplied(const Evidence& evidence, const EntryRef& ref, Answer& answer)
{
    const NodeState& node = *evidence.state.node(ref.node);
    answer.verdict = Tr::tr("Entry %1 is committed, but %2 has applied entries only up to index %3.").arg(text::of(ref.index), text::of(ref.node), text::of(node.lastApplied));
    answer.reasons.push_back({Tr::tr("A node applies committed entries to its state machine in log order."), cite::paper("5.3"), 0, NodeRef{ref.node}, {}, Weight::Plain});
    if (!isRunning(&node))
        answer.reasons.push_back(notRunning(evidence, node));
}

// The last entry that was taken away there: another one may stand in its place by now, and a later truncation may have
// found nothing there.
std::uint64_t truncationOf(const Evidence& evidence, const EntryRef& ref, std::uint64_t* appendedAt)
{
    const auto isCut = [&](const trace::Event& event) {
        const auto* cut = std::get_if<LogTruncated>(&event.body);
        return event.node == ref.node && cut && cut->from <= ref.index;
    };
    const std::uint64_t cut = evidence.last(evidence.all<LogTruncated>(ref.node), "truncate " + ref.node.toString() + ' ' + std::to_string(ref.index.value()), isCut);
    const std::uint64_t appended = cut <= 1 ? 0 : evidence.last(evidence.all<EntryAppended, Loaded>(ref.node), {}, [&](const trace::Event& event) {
        const auto* entry = std::get_if<EntryAppended>(&event.body);
        const auto* loaded = std::get_if<Loaded>(&event.body);
        return event.node == ref.node && ((entry && entry->index == ref.index) || (loaded && loaded->index == ref.index));
    }, cut - 1);
    if (appendedAt)
        *appendedAt = appended;
    return appended == 0 ? 0 : evidence.first(evidence.all<LogTruncated>(ref.node), appended + 1, cut, isCut);
}

void answerRemoved(const Evidence& evidence, const EntryRef& ref, Answer& answer)
{
    std::uint64_t appended = 0;
    const std::uint64_t n = truncationOf(evidence, ref, &appended);
    const auto event = evidence.event(n);
    if (!event && evidence.state.node(ref.node)->log.contains(ref.index)) {
        answer.verdict = Tr::tr("%1 has entry %2, and there is no record that it replaced another entry.").arg(text::of(ref.node), text::of(ref.index));
        return;
    }
    if (!event)
        return answerMissing(evidence, ref, answer);
    const auto& cut = std::get<LogTruncated>(event->body);
    answer.verdict = Tr::tr("At %3, %1 truncated its log from index %2: %4.").arg(text::of(ref.node), text::of(cut.from), text::clock(event->t), Narrator::why(cut.why));
    answer.reasons.push_back({Tr::tr("A follower deletes an entry that conflicts with the leader's, along with all entries after it."), cite::paper("5.3"), n, NodeRef{ref.node}, Rule::TruncateOnConflictOnly, Weight::Plain});
    if (const std::uint64_t cause = evidence.causeOf(*event); cause != 0) {
        const Story story = evidence.narrator().tell(*evidence.event(cause));
        answer.reasons.push_back({Tr::tr("Trigger: %1 %2.", "who, what happened").arg(story.subject, story.sentence), story.citation, cause, EventRef{cause}, {}, Weight::Plain});
    }
    if (const auto entry = evidence.as<EntryAppended>(appended))
        answer.reasons.push_back({Tr::tr("The removed entry %1 was from term %2 and was appended at %3: %4.").arg(text::of(ref.index), text::of(entry->entry->term), text::clock(evidence.timeOf(appended)), Narrator::entry(*entry->entry)),
                                  {}, appended, EventRef{appended}, {}, Weight::Plain});
    // With a rule off even what is committed may be removed: then the monitor says so.
    if (evidence.state.violationCount == 0 && std::holds_alternative<raft::why::Conflict>(cut.why) && evidence.state.rulesEverOff.empty())
        answer.reasons.push_back({Tr::tr("It was never committed, so no client was told that it succeeded."), cite::paper("5.4"), 0, {}, {}, Weight::Plain});
}

void answerMissing(const Evidence& evidence, const EntryRef& ref, Answer& answer)
{
    const NodeState& node = *evidence.state.node(ref.node);
    const NodeState* leader = evidence.state.leader();
    const Text who = text::of(ref.node), entry = text::of(ref.index), end = place(node.log.lastIndex(), node.log.lastTerm());
    answer.verdict = Tr::tr("%1 does not have entry %2: its log ends at %3.").arg(who, entry, end);
    if (!leader) {
        addSentence(answer.verdict, Tr::tr("There is no leader to send it entries."));
        tellLostWrites(evidence, node, answer.reasons);
        return tellNoLeader(evidence, answer);
    }
    if (leader->log.lastIndex() < ref.index) {
        if (const NodeState* holder = committedAnother(evidence.state, ref.index, Term())) // The leader is stale.
            addSentence(answer.verdict, commitAndReplyWords(evidence, ref.index, firstCommitOf(evidence, {holder->id, ref.index})));
        tellSuccessors(evidence, *leader, answer.reasons);
        if (leader != &node)
            answer.reasons.push_back({Tr::tr("Leader %1 does not have it either: its log ends at %2.").arg(text::of(leader->id), place(leader->log.lastIndex(), leader->log.lastTerm())), cite::paper("5.3"), 0, NodeRef{leader->id}, {}, Weight::Plain});
        return;
    }
    if (!isRunning(&node)) {
        answer.reasons.push_back(notRunning(evidence, node));
        return;
    }
    if (!isRunning(leader))
        answer.reasons.push_back(notRunning(evidence, *leader));
    if (leader->id != ref.node) {
        auto talks = talksAbout(evidence, *leader, ref.index);
        answer.reasons.push_back(entryWaits(evidence, *leader, node, ref.index, talks[ref.node]));
        tellLag(evidence, *leader, node, ref.index, answer);
    }
}

void answerCompacted(const Evidence& evidence, const EntryRef& ref, Answer& answer)
{
    const NodeState& node = *evidence.state.node(ref.node);
    answer.verdict = node.snapshot ? Tr::tr("%2 replaced entry %1 with a snapshot, which covers the log up to index %3. Its log now starts at index %4.")
                                         .arg(text::of(ref.index), text::of(ref.node), text::of(node.snapshot->index), text::of(node.log.firstIndex()))
                                   : Tr::tr("%1's log starts at index %2.").arg(text::of(ref.node), text::of(node.log.firstIndex()));
    addSentence(answer.verdict, commitAndReplyWords(evidence, ref.index, firstCommitOf(evidence, ref)));
    const std::uint64_t n = evidence.last(evidence.all<SnapshotNoted>(ref.node), "snapshot " + ref.node.toString() + ' ' + std::to_string(ref.index.value()), [&](const trace::Event& event) {
        const auto* noted = std::get_if<SnapshotNoted>(&event.body);
        return event.node == ref.node && noted && noted->what != SnapshotNoted::What::Sending && noted->index >= ref.index;
    });
    if (const auto noted = evidence.as<SnapshotNoted>(n))
        answer.reasons.push_back({noted->what == SnapshotNoted::What::Installed
                                      ? Tr::tr("The snapshot up to index %1 arrived from %2 at %3.").arg(text::of(noted->index), text::of(noted->peer), text::clock(evidence.timeOf(n)))
                                      : Tr::tr("The snapshot up to index %1 was taken at %2: %3.").arg(text::of(noted->index), text::clock(evidence.timeOf(n)), Narrator::why(noted->why)),
                                  cite::paper("7"), n, NodeRef{ref.node}, {}, Weight::Plain});
    answer.reasons.push_back({Tr::tr("A snapshot covers only committed entries. Once it is durable, the node can discard them."), cite::paper("7"), 0, {}, Rule::SnapshotNeedsDisk, Weight::Plain});
}

void answerBehind(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const NodeState& node = *evidence.state.node(id);
    const NodeState* leader = evidence.state.leader(); // of the newest term: the node may follow an older one
    if (!leader) {
        answer.verdict = Tr::tr("There is no leader to send it entries.");
        return tellNoLeader(evidence, answer);
    }
    const Index next = firstDifference(node.log, leader->log);
    const bool lacks = next <= leader->log.lastIndex();
    if (!lacks) {
        answer.verdict = Tr::tr("%1 has all of %2's entries. Its commit index is %3, and the leader's is %4.").arg(text::of(id), text::of(leader->id), text::of(node.commitIndex), text::of(leader->commitIndex));
        answer.reasons.push_back({Tr::tr("Followers learn the commit index from the leader's next AppendEntries or heartbeat."), cite::paper("5.3"), 0, NodeRef{id}, {}, Weight::Plain});
    } else {
        answer.verdict = Tr::tr("%1's log ends at %2; leader %3's log ends at %4.")
                             .arg(text::of(id), place(node.log.lastIndex(), node.log.lastTerm()), text::of(leader->id), place(leader->log.lastIndex(), leader->log.lastTerm()));
    }
    if (leader != &node)
        tellLag(evidence, *leader, node, next, answer);
    if (!isRunning(&node))
        return;
    if (!leader->configuration.isMember(id))
        answer.reasons.push_back(notInConfiguration(id, leader->id));
    if (lacks) {
        auto talks = talksAbout(evidence, *leader, next);
        answer.reasons.push_back(entryWaits(evidence, *leader, node, next, talks[id]));
        // What the leader sends may be refused until it has found where the logs agree.
        const std::uint64_t n = evidence.last(evidence.all<MessageIgnored>(id), "refused " + id.toString(), [&](const trace::Event& event) {
            const auto* ignored = std::get_if<MessageIgnored>(&event.body);
            return event.node == id && ignored && (std::holds_alternative<raft::why::LogTooShort>(ignored->why) || std::holds_alternative<raft::why::TermMismatch>(ignored->why));
        });
        const ProgressView* progress = progressOf(*leader, id);
        if (const auto ignored = evidence.as<MessageIgnored>(n); ignored && progress && progress->state == ProgressState::Probe && evidence.timeOf(n) >= leader->roleSince)
            answer.reasons.push_back({Tr::tr("%1 rejected AppendEntries from %2 at %3: %4. The leader retries from an earlier index.").arg(text::of(id), text::of(ignored->from), text::clock(evidence.timeOf(n)), Narrator::why(ignored->why)),
                                      ui::reasons::of(ignored->why).citation, n, NodeRef{id}, Rule::LogMatchingCheck, Weight::Plain});
    }
    if (!lacks && node.durableIndex < leader->log.lastIndex())
        addOnce(answer.reasons, missing(evidence, *leader, id, leader->log.lastIndex(), {}));
    answer.reasons.push_back({Tr::tr("One slow follower does not delay commits as long as a majority keeps up."), cite::paper("5.3"), 0, {}, {}, Weight::Plain});
}

const PendingRequest* requestFor(const ClusterState& state, const Entry& entry)
{
    const auto found = std::ranges::find_if(state.requests, [&](const PendingRequest& each) { return each.request.client == entry.client && each.request.serial == entry.serial; });
    return found != state.requests.end() ? &*found : nullptr;
}

Reason ownTermOnlyReason()
{
    return {Tr::tr("A leader never commits an entry from an earlier term by counting replicas, because a majority alone does not make such an entry safe (Figure 8)."), cite::paper("5.4.2"), 0, {},
            Rule::CommitOwnTermOnly, Weight::Blocks};
}

} // namespace ui::why
