// SPDX-License-Identifier: MIT
// Answers about what is most likely to surprise: a fault, a warning sign, and two leaders.
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/commitstatus.h"
#include "raftcore/analysis/why/disruptions.h"
#include "raftcore/analysis/why/entries.h"
#include "raftcore/analysis/why/events.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/memberchange.h"
#include "raftcore/analysis/why/noleader.h"
#include "raftcore/analysis/why/unseating.h"
#include "raftcore/trace/leadership.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

void tellFault(const Evidence& evidence, const ActiveFault& fault, Answer& answer)
{
    Reason reason = faultReason(fault);
    addSentence(answer.verdict, reason.sentence);
    const std::uint64_t command = commandOf(evidence, fault);
    if (command == 0 || !evidence.run.knows(Known::Inputs))
        return;
    const Text change = Tr::tr("without %1", "faults").arg(faultNames({fault.fault}));
    reason.sentence = Tr::tr("To see what it changes, compare this run with one %1.", "a change").arg(change);
    reason.weight = Reason::Weight::Plain;
    reason.experiment = Experiment{{command - 1, evidence.state.n, {command}}, change};
    answer.reasons.push_back(reason);
}

// How the cluster is doing under all of its faults.
void tellEffect(const Evidence& evidence, Answer& answer)
{
    const ClusterState& state = evidence.state;
    const NodeState* leader = leaderInForce(state);
    if (leader == nullptr) {
        addSentence(answer.verdict, Tr::tr("There is no leader."));
        tellNoLeader(evidence, answer);
        return;
    }
    const Text who = text::of(leader->id);
    Diagnosis next = diagnose(evidence, majorityGoal(evidence, *leader, leader->log.lastIndex().next()),
                              {state.n, state.n});
    Text effect = cannotCommitWords(state, *leader);
    if (effect.isEmpty())
        effect = transferWords(*leader);
    if (effect.isEmpty())
        effect = next.isEmpty() ? Tr::tr("%1 can still commit, because a majority replies in time.").arg(who)
            : next.estimate.takes == never ? Tr::tr("Leader %1 cannot commit new entries.").arg(who)
                                           : Tr::tr("Commits are slow: %1 needs an estimated %2 for each.")
                                                 .arg(who, waitWords(next.estimate.takes));
    if (answer.question.ask == Ask::Fault)
        beginWith(answer, effect);
    addSentence(answer.verdict, effect);
    const bool isSlow = next.estimate.takes != never;
    if (isSlow) // Each of them would save a little time, without being a cause.
        next.others.clear();
    tellDiagnosis(evidence, next,
                  lastingSymptom(evidence, isSlow ? Symptom::Kind::SlowCommit : Symptom::Kind::CannotCommit),
                  answer);
    addSentence(answer.verdict, blockedChangeWords(state));
    for (const NodeState& node : state.nodes) {
        if (const ActiveFault* block = blockOf(state, leader->id, node.id);
            block != nullptr && &node != leader)
            answer.reasons.push_back(blockReason(*block, leader->id, node.id));
    }
}

// The Lab has confirmed causes of the cluster's trouble, and the fault of this command is none of them.
bool blamesOnlyOthers(const Answer& answer, std::uint64_t command)
{
    bool hasCause = false;
    for (const Reason& reason : answer.reasons) {
        if (reason.experiment && std::ranges::count(reason.experiment->change.without, command) > 0)
            return false;
        hasCause = hasCause || reason.experiment;
    }
    return hasCause && command != 0;
}

void tellTolerated(const Evidence& evidence, const ActiveFault& fault, Answer& answer)
{
    const NodeState* leader = leaderInForce(evidence.state);
    if (leader != nullptr && cannotCommitWords(evidence.state, *leader).isEmpty())
        leadWith(answer, toleratedWords(evidence, fault, *leader));
}

} // namespace

void answerFault(const Evidence& evidence, FaultId id, Answer& answer)
{
    const auto fault = std::ranges::find(evidence.state.faults, id, &ActiveFault::id);
    if (fault == evidence.state.faults.end()) {
        answer.verdict = Tr::tr("This fault is not active at the playhead.");
        return;
    }
    Answer effect;
    effect.question = answer.question;
    tellEffect(evidence, effect);
    Answer own;
    tellFault(evidence, *fault, own);
    if (blamesOnlyOthers(effect, commandOf(evidence, *fault))) {
        addSentence(effect.verdict,
                    Tr::tr("These causes do not include %1.", "a fault, as after “without”")
                        .arg(faultNames({fault->fault})));
        own.verdict.clear();
        continueWith(answer, effect);
    }
    continueWith(answer, own);
    if (const std::uint64_t elected = lastElected(evidence);
        elected > fault->event && leaderInForce(evidence.state) != nullptr) {
        Answer loss;
        const Text story = tellLeaderLoss(evidence, lastElected(evidence, elected - 1), loss);
        loss.help.clear();
        if (std::ranges::count(loss.reasons, fault->event, &Reason::event) > 0) // This fault is its cause.
            leadWith(answer, story);
        continueWith(answer, loss);
        tellOverlap(evidence, elected, answer);
    }
    beginWith(answer, effect.pattern);
    continueWith(answer, effect);
    tellTolerated(evidence, *fault, answer);
}

bool isWarning(const ActiveFault& fault, const NodeId& node)
{
    return targetOf(fault.fault) == node && !std::holds_alternative<fault::HoldTimer>(fault.fault);
}

void answerWarning(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    for (const ActiveFault& fault : evidence.state.faults) {
        if (isWarning(fault, id))
            tellFault(evidence, fault, answer);
    }
    const NodeState* leader = leaderInForce(evidence.state);
    const NodeState& node = *evidence.state.node(id);
    if (leader != nullptr && leader != &node && node.log.lastIndex() < leader->log.lastIndex()) {
        Answer behind;
        answerBehind(evidence, id, behind);
        continueWith(answer, behind);
    }
    tellEffect(evidence, answer);
    for (const ActiveFault& fault : evidence.state.faults) {
        if (isWarning(fault, id))
            tellTolerated(evidence, fault, answer);
    }
}

void answerTwoLeaders(const Evidence& evidence, const NodeId& id, Answer& answer)
{
    const NodeState& old = *evidence.state.node(id);
    const NodeState* newest = evidence.state.leader();
    if (newest == nullptr || newest->currentTerm <= old.currentTerm || old.role != Role::Leader) {
        answerLeads(evidence, id, answer);
        return;
    }
    for (const NodeState& other : evidence.state.nodes) {
        if (other.up && other.role == Role::Leader && &other != &old && &other != newest)
            answer.reasons.push_back({Tr::tr("%1 also acts as leader, in term %2.")
                                          .arg(text::of(other.id), text::of(other.currentTerm)),
                                      {},
                                      0,
                                      NodeRef{other.id},
                                      {},
                                      Reason::Weight::Plain});
    }
    const std::uint64_t elected = evidence.last(evidence.all(raft::index::Milestone::Leader, newest->id));
    if (tellRulesOff(evidence, lastingSymptom(evidence, Symptom::Kind::StaysLeader, id),
                     {Rule::StepDownOnHigherTerm}, elected, answer)) {
        answer.verdict =
            Tr::tr("%1 was elected in term %2, but %3, the leader of term %4, ignores higher terms.")
                .arg(text::of(newest->id), text::of(newest->currentTerm), text::of(id),
                     text::of(old.currentTerm));
        return;
    }
    answer.verdict =
        Tr::tr("%1 was elected in term %2, and %3, the leader of term %4, has not learned that yet.")
            .arg(text::of(newest->id), text::of(newest->currentTerm), text::of(id),
                 text::of(old.currentTerm));
    beginWith(answer, Tr::tr("%1 is a stale leader.").arg(text::of(id)));
    answer.reasons.push_back(
        {Tr::tr("Raft allows one leader per term. A majority has moved on to a later term, so "
                "%1 cannot commit new entries.")
             .arg(text::of(id)),
         cite::paper("5.2"), 0, NodeRef{id}, Rule::StepDownOnHigherTerm, Reason::Weight::Plain});
    const std::uint64_t own = evidence.last(evidence.all(raft::index::Milestone::Leader, id));
    leadWith(answer, tellLeaderLoss(evidence, own, answer));
    // The first election may have failed, and the successor may have been replaced since.
    const std::uint64_t successor = evidence.first(
        evidence.all(raft::index::Milestone::Leader), own + 1, elected,
        [&](const Event& event) { return std::get<RoleChanged>(event.body).term > old.currentTerm; });
    addSentence(answer.verdict, victoryWords(evidence, successor != 0 ? successor : elected));
    if (const auto victory = evidence.event(successor))
        tellEndOfLeadership(evidence, *victory, answer.reasons);
    // The fault that keeps it stale may not be the one that caused the election.
    if (const ActiveFault* block = blockOf(evidence.state, newest->id, id))
        addOnce(answer.reasons, faultReason(*block));
    if (old.paused)
        answer.reasons.push_back(notRunning(evidence, old));
    else
        tellMinority(evidence, old, answer);
}

} // namespace ui::why
