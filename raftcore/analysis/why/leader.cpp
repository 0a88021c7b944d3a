// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/leader.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/narration/reasons.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/leadership.h"
#include "raftcore/analysis/why/byhand.h"
#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/analysis/why/disruptions.h"
#include "raftcore/analysis/why/memberchange.h"
#include "raftcore/analysis/why/noleader.h"
#include "raftcore/analysis/why/replication.h"
#include "raftcore/analysis/why/splitvote.h"
#include "raftcore/analysis/why/unseating.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

// What made a leader campaign: its timer, behind a pre-vote where there was one.
void tellBeginning(const Evidence& evidence, const NodeId& id, std::uint64_t won, std::vector<Reason>& reasons)
{
    const auto became = [&](Role to, std::uint64_t before) {
        return evidence.last(evidence.all<RoleChanged>(id), {}, [&](const trace::Event& event) {
            const auto* role = std::get_if<RoleChanged>(&event.body);
            return event.node == id && role && role->to == to;
        }, before);
    };
    const std::uint64_t real = evidence.all(raft::index::Milestone::Election, id).before(won);
    const auto role = evidence.as<RoleChanged>(real);
    const bool wasAsked = role && std::holds_alternative<raft::why::PreVoteWon>(role->why);
    for (const std::uint64_t n : {wasAsked ? became(Role::PreCandidate, real) : 0, real}) {
        if (const auto began = evidence.event(n))
            reasons.push_back(eventReason(evidence, *began));
    }
}

// What keeps a leader in office, or what does not.
void tellHold(const Evidence& evidence, const NodeState& leader, Answer& answer)
{
    std::vector<Reason>& reasons = answer.reasons;
    const ClusterState& state = evidence.state;
    const bool isNewest = state.leader() == &leader;
    std::vector<NodeId> deaf;
    for (const NodeId& voter : votersOf(leader.configuration)) {
        const NodeState* node = state.node(voter);
        if (isRunning(node) && !hearsLeader(state, *node))
            deaf.push_back(voter);
    }
    if (leader.paused) {
        reasons.push_back(notRunning(evidence, leader));
        if (isNewest)
            reasons.push_back({Tr::tr("It sends no heartbeats while it is paused, so the other nodes may elect another leader."), cite::paper("5.2"), 0, NodeRef{leader.id}, {}, Weight::Blocks});
        if (Answer successor; isNewest && tellBlockedElection(evidence, successor))
            continueWith(answer, successor);
        if (answer.help.isEmpty())
            answer.help = Tr::tr("Resume %1.", "paused nodes").arg(text::of(leader.id));
    } else if (const Diagnosis lost = diagnose(evidence, majorityGoal(evidence, leader, {}), {state.n, state.n}); lost.estimate.takes > state.tuningOf(leader.id).electionTimeoutMin) {
        tellMinority(evidence, leader, answer);
        if (lost.estimate.takes != never)
            addSentence(answer.verdict, Tr::tr("It waits an estimated %1 for replies from a majority.").arg(waitWords(lost.estimate.takes)));
        else if (raft::index::canCommit(state, leader)) // Otherwise the answer has begun with that.
            addSentence(answer.verdict, Tr::tr("It no longer hears from a majority."));
        // What blocks the next election may be something else than what took the majority away.
        Answer own, successor;
        tellDiagnosis(evidence, lost, lastingSymptom(evidence, Symptom::Kind::NoMajority, leader.id), own);
        const bool isBlocked = isNewest && lost.estimate.takes == never && tellBlockedElection(evidence, successor);
        const auto isTold = [&](const Reason& reason) { return reason.experiment || std::find(successor.reasons.begin(), successor.reasons.end(), reason) != successor.reasons.end(); };
        if (!isBlocked || !std::all_of(own.reasons.begin(), own.reasons.end(), isTold))
            continueWith(answer, own);
        if (isBlocked)
            continueWith(answer, successor);
    } else if (isNewest && !raft::index::canCommit(state, leader)) {
        tellDiagnosis(evidence, diagnose(evidence, majorityGoal(evidence, leader, leader.log.lastIndex().next()), {state.n, state.n}),
                      lastingSymptom(evidence, Symptom::Kind::CannotCommit), answer);
        tellMinority(evidence, leader, answer);
        reasons.push_back({Tr::tr("An entry is committed only when a majority has stored it and acknowledged it."), cite::paper("5.3"), 0, NodeRef{leader.id}, {}, Weight::Plain});
    } else if (state.electionsByHand && isNewest) {
        addOnce(reasons, byHandReason(evidence));
    } else if (!deaf.empty() && isNewest) {
        reasons.push_back({Tr::tr("%1 may time out unless a heartbeat arrives in time.").arg(nodesInRows(deaf)), cite::paper("5.2"), 0, NodeRef{deaf.front()}, {},
                           Weight::Blocks});
    } else if (isNewest) {
        reasons.push_back({Tr::tr("It has not seen a higher term, and its heartbeats keep the other nodes from starting an election."), cite::paper("5.2"), 0, NodeRef{leader.id}, {}, Weight::Helps});
    }
}

void tellTransfer(const Evidence& evidence, const NodeState& leader, const NodeId& to, Answer& answer)
{
    const ClusterState& state = evidence.state;
    answer.reasons.push_back({Tr::tr("A leader takes no new entries during a transfer, so that its successor can catch up."), cite::dissertation("3.10"), 0, NodeRef{leader.id}, {}, Weight::Blocks});
    if (const NodeState* target = state.node(to); target && !isRunning(target))
        answer.reasons.push_back(notRunning(evidence, *target));
    else if (const ActiveFault* block = blockOf(state, leader.id, to))
        answer.reasons.push_back(blockReason(*block, leader.id, to));
    if (leader.transferTimer)
        answer.reasons.push_back({Tr::tr("Unless %1 takes over, %2 gives up the transfer in %3.").arg(text::of(to), text::of(leader.id), text::duration(std::max(Duration::zero(), leader.transferTimer->deadline - evidence.playhead))),
                                  cite::dissertation("3.10"), 0, NodeRef{leader.id}, {}, Weight::Plain});
}

Text minorityWords(const ClusterState& state, const NodeState& leader)
{
    const raft::index::CommitCheck check(state);
    std::vector<NodeId> reached = votersOf(leader.configuration);
    std::erase_if(reached, [&](const NodeId& id) { return !check.reaches(leader.id, id); });
    const auto heard = hearsOnly(state, leader);
    std::vector<NodeId> others = heard.value_or(reached);
    std::erase(others, leader.id);
    const Text who = text::of(leader.id);
    if (heard)
        return others.empty() ? Tr::tr("%1 hears from no other voter, so it cannot commit new entries.").arg(who) : Tr::tr("%1 hears only from %2, too few for a majority.").arg(who, nodesInRows(others));
    if (reachesInVain(state, leader))
        return others.empty() ? Tr::tr("%1 can count on no other voter, so it cannot commit new entries.").arg(who) : Tr::tr("%1 can count only on %2, too few for a majority.").arg(who, nodesInRows(others));
    return others.empty() ? Tr::tr("%1 reaches no other voter, so it cannot commit new entries.").arg(who) : Tr::tr("%1 reaches only %2, too few for a majority.").arg(who, nodesInRows(others));
}

} // namespace

bool isTransferring(const NodeState& leader)
{
    return leader.transfer && leader.transfer->isUnderWay();
}

Text transferWords(const NodeState& leader)
{
    return leader.transfer && leader.transfer->isUnderWay() ? Tr::tr("%1 takes no writes while it transfers its leadership to %2.").arg(text::of(leader.id), text::of(leader.transfer->to)) : Text();
}

bool holdsOnlyOldEntries(const ClusterState& state, const NodeState& leader)
{
    return leader.log.lastIndex() > std::max(leader.commitIndex, state.highestCommit) && leader.log.lastTerm() < leader.currentTerm;
}

bool hearsLeader(const ClusterState& state, const NodeState& node)
{
    if (node.role == Role::Leader)
        return true;
    if (!node.leader)
        return false;
    const NodeState* leader = state.node(*node.leader);
    return isRunning(leader) && leader->role == Role::Leader && leader->currentTerm == node.currentTerm && !blockOf(state, leader->id, node.id);
}

bool mayStillCommit(const ClusterState& state, const NodeState& leader, Index index)
{
    const auto counts = [&](const NodeId& id) {
        const NodeState* voter = state.node(id);
        return matchOf(state, leader, id) >= index || (voter != nullptr && voter->currentTerm <= leader.currentTerm);
    };
    return leader.up && leader.role == Role::Leader && leader.log.termAt(index) == leader.currentTerm
        && isQuorum(halvesOf(leader.configuration, state, leader.id), counts);
}

void tellCannotCommit(const ClusterState& state, const NodeState& leader, Answer& answer)
{
    const Text words = cannotCommitWords(state, leader);
    beginWith(answer, words);
    if (!words.isEmpty() && isRunning(&leader))
        leadWith(answer, blockedVotersWords(state));
}

void tellMinority(const Evidence& evidence, const NodeState& leader, Answer& answer)
{
    const ClusterState& state = evidence.state;
    std::vector<Reason>& reasons = answer.reasons;
    const raft::index::CommitCheck check(state);
    if (check.reachesMajority(leader.id, leader.configuration))
        return;
    const Text who = text::of(leader.id);
    reasons.push_back({minorityWords(state, leader), cite::paper("5.3"), 0, NodeRef{leader.id}, {}, Weight::Blocks});
    if (state.leader() != &leader && mayStillCommit(state, leader, leader.commitIndex.next()))
        reasons.push_back({Tr::tr("%1 may still commit entry %2: a majority has either acknowledged it or not seen a later term.").arg(who, text::of(leader.commitIndex.next())),
                           cite::paper("5.3"), 0, EntryRef{leader.id, leader.commitIndex.next()}, {}, Weight::Helps});
    if (!isOn(state, Rule::CheckQuorum, leader.id))
        tellRulesOff(evidence, lastingSymptom(evidence, Symptom::Kind::StaysLeader, leader.id), {Rule::CheckQuorum}, evidence.last(evidence.all(raft::index::Milestone::Leader, leader.id)), answer);
    else if (leader.quorumTimer)
        reasons.push_back({Tr::tr("In %1 it checks whether a majority has replied, and steps down if not.").arg(text::duration(std::max(Duration::zero(), leader.quorumTimer->deadline - evidence.playhead))),
                           cite::dissertation("6.2"), 0, NodeRef{leader.id}, Rule::CheckQuorum, Weight::Plain});
}

std::uint64_t lastElected(const Evidence& evidence, std::uint64_t upTo)
{
    return evidence.last(evidence.all(raft::index::Milestone::Leader), {}, {}, upTo);
}

// With "std::" in the return type, lupdate files these strings under the wrong context.
uint64_t tellEndOfLeadership(const Evidence& evidence, const Event& elected, std::vector<Reason>& reasons)
{
    const auto end = endOfLeadership(evidence, elected);
    if (!end)
        return 0;
    const Why& why = *ui::reasons::whyOf(end->body);
    const auto info = ui::reasons::of(why);
    reasons.push_back({Tr::tr("%1 was the leader of term %2 until %3: %4.").arg(text::of(elected.node), text::of(std::get<RoleChanged>(elected.body).term), text::clock(end->t), Narrator::why(why)),
                       info.citation, end->n, NodeRef{elected.node}, info.rule, Weight::Plain});
    return end->n;
}

uint64_t tellLastLeader(const Evidence& evidence, std::vector<Reason>& reasons)
{
    const auto elected = evidence.event(lastElected(evidence));
    if (!elected) {
        reasons.push_back({Tr::tr("No leader has been elected in this run yet."), {}, 0, {}, {}, Weight::Plain});
        return 0;
    }
    if (const std::uint64_t end = tellEndOfLeadership(evidence, *elected, reasons); end != 0)
        return end;
    const Text who = text::of(elected->node), term = text::of(std::get<RoleChanged>(elected->body).term);
    reasons.push_back({Tr::tr("%1 still acts as the leader of term %2, but too many voters have moved on to a later term.").arg(who, term), cite::paper("5.1"), 0, NodeRef{elected->node}, {}, Weight::Plain});
    return 0;
}

void answerNoLeaderHere(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const ClusterState& state = evidence.state;
    const NodeState* leader = leaderInForce(state);
    const NodeState& node = *state.node(id);
    const Text who = text::of(id);
    if (!leader)
        return answerNoLeader(evidence, answer);
    const Text leads = text::of(leader->id), term = text::of(leader->currentTerm);
    const bool hasTimedOut = isCampaigning(node) && node.roleSince > leader->roleSince + usualReplicationTime(evidence);
    const Diagnosis silence = diagnose(evidence, heartbeatGoal(*leader, node), timeoutBefore(evidence, id, state.n, hasTimedOut));
    if (silence.estimate.takes == never && !silence.isOver)
        answer.verdict = Tr::tr("%1 is the leader of term %2, but no heartbeat can reach %3.").arg(leads, term, who);
    else if (node.currentTerm > leader->currentTerm)
        answer.verdict = Tr::tr("%1 is the leader of term %2, but %3 is already in term %4 and rejects messages from earlier terms.").arg(leads, term, who, text::of(node.currentTerm));
    else
        answer.verdict = Tr::tr("%1 is the leader of term %2, and %3 has not heard from it lately.").arg(leads, term, who);
    tellSilence(evidence, *leader, silence, lastingSymptom(evidence, Symptom::Kind::Unheard, id), answer);
    if (node.currentTerm > std::max(leader->currentTerm, node.disk.durable.term) && evidence.run.knows(Known::Disks)) {
        answer.reasons.push_back({Tr::tr("%1 sends nothing until its new term is on its disk, so the others do not learn of that term.").arg(who), cite::dissertation("3.8"), 0, NodeRef{id}, {}, Weight::Blocks});
        if (const ActiveFault* stall = faultOf<fault::StallDisk>(state, id))
            addOnce(answer.reasons, faultReason(*stall));
    }
    if (!leader->configuration.isMember(id))
        answer.reasons.push_back(notInConfiguration(id, leader->id));
    if (const auto campaign = lastCampaign(evidence, id); campaign && isCampaigning(node)) {
        answer.reasons.push_back(campaignReason(evidence, *campaign));
        tellBallots(evidence, *campaign, answer.reasons);
        if (node.currentTerm > leader->currentTerm)
            tellRulesOff(evidence, lastingSymptom(evidence, Symptom::Kind::TermAhead, id), {Rule::PreVote}, evidence.last(evidence.all(raft::index::Milestone::Leader, leader->id)), answer);
    } else if (state.electionsByHand) {
        addOnce(answer.reasons, byHandReason(evidence));
    } else if (const ActiveFault* hold = faultOf<fault::HoldTimer>(state, id)) {
        addOnce(answer.reasons, faultReason(*hold));
    } else if (node.electionTimer) {
        answer.reasons.push_back({Tr::tr("Its election timer expires in %1.").arg(text::duration(std::max(Duration::zero(), node.electionTimer->deadline - evidence.playhead))), cite::paper("5.2"), 0, NodeRef{id}, {},
                                  Weight::Plain});
    }
}

Text victoryWords(const Evidence& evidence, std::uint64_t won)
{
    const auto victory = evidence.event(won);
    if (!victory)
        return {};
    Text words = Tr::tr("%1 won the election for term %2 at %3.")
                     .arg(text::of(victory->node), text::of(std::get<RoleChanged>(victory->body).term), text::clock(victory->t));
    std::vector<NodeId> voters;
    if (const auto campaign = lastCampaign(evidence, victory->node, won)) {
        for (const Ballot& ballot : ballotsOf(evidence, *campaign)) {
            if (ballot.isGranted())
                voters.push_back(ballot.voter);
        }
    }
    if (!voters.empty())
        addSentence(words, Tr::tr("It had the votes of %1.").arg(nodesInRows(voters)));
    return words;
}

void tellSuccessors(const Evidence& evidence, const NodeState& leader, std::vector<Reason>& reasons)
{
    for (const NodeState& other : evidence.state.nodes) {
        if (other.up && other.role == Role::Leader && other.currentTerm > leader.currentTerm)
            reasons.push_back({Tr::tr("%1 has since been elected in term %2, but %3 still acts as leader.").arg(text::of(other.id), text::of(other.currentTerm), text::of(leader.id)), cite::paper("5.1"), 0,
                               NodeRef{other.id}, Rule::StepDownOnHigherTerm, Weight::Blocks});
    }
    if (const auto last = evidence.event(lastElected(evidence)); last && std::get<RoleChanged>(last->body).term > leader.currentTerm)
        tellEndOfLeadership(evidence, *last, reasons);
}

void answerLeads(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const ClusterState& state = evidence.state;
    const NodeState& leader = *state.node(id);
    const Text who = text::of(id), term = text::of(leader.currentTerm);
    const std::uint64_t won = evidence.last(evidence.all(raft::index::Milestone::Leader, id));
    const auto role = evidence.as<RoleChanged>(won);
    answer.verdict = role ? victoryWords(evidence, won) : Tr::tr("%1 is the leader of term %2.").arg(who, term);
    if (const auto campaign = role ? lastCampaign(evidence, id, won) : std::nullopt) {
        tellBeginning(evidence, id, won, answer.reasons);
        tellBallots(evidence, *campaign, answer.reasons);
    }
    if (role)
        answer.reasons.push_back(eventReason(evidence, *evidence.event(won)));
    tellSuccessors(evidence, leader, answer.reasons);
    addSentence(answer.verdict, cannotCommitWords(state, leader));
    addSentence(answer.verdict, transferWords(leader));
    tellHold(evidence, leader, answer);
    Answer before;
    const Text story = won > 1 ? tellLeaderLoss(evidence, lastElected(evidence, won - 1), before, won) : Text();
    before.help.clear();
    if (!before.verdict.isEmpty()) // It may be about another candidate's election.
        before.verdict = Tr::tr("Before that: %1").arg(before.verdict);
    continueWith(answer, before);
    tellFailedElections(evidence, won, answer);
    tellOverlap(evidence, won, answer);
    leadWith(answer, story.isEmpty() ? earlyTimeoutWords(evidence, id, won) : story);
    const Text comeback = harmlessComebackWords(evidence, leader, won);
    beginWith(answer, comeback);
    addSentence(answer.verdict, comeback);
}

void answerCannotCommit(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const NodeState& leader = *evidence.state.node(id);
    if (!leader.up || leader.role != Role::Leader)
        return tellNoLeader(evidence, answer);
    tellCannotCommit(evidence.state, leader, answer);
    if (answer.pattern.isEmpty() && isTransferring(leader)) {
        beginWith(answer, transferWords(leader));
        return tellTransfer(evidence, leader, leader.transfer->to, answer);
    }
    answer.pattern.isEmpty() ? answerLeads(evidence, id, answer) : tellHold(evidence, leader, answer);
}

} // namespace ui::why
