// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/wrongsteps.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

struct StepRule {
    Code code;
    StateCheck check;
    // A cause's own words may guess how the code went wrong. These replace them, and say only what the probes saw.
    const char* text = nullptr;
};

// If one step breaks several rules, the diagnosis reports the first.
constexpr auto stepRules = std::to_array<StepRule>({
    {"state-not-persisted", checkChangesArePersisted},
    {"state-lost-in-restart", checkStateIsRestored},
    {"wrong-snapshot-saved", checkSavedBytes},
    {"wrong-snapshot-sent", checkSentBytes},
    {"wrong-snapshot-applied", checkAppliedBytes},
    {"snapshot-moves-back", checkSnapshotAdvances},
    {"snapshot-not-installed", checkSnapshotIsInstalled},
    {"snapshot-not-installed", checkOldLogIsDiscarded},
    {"snapshot-off-by-one", checkCompactionKeepsIndexes},
    {"term-not-adopted", checkTermRises,
     RAFT_TRANSLATE_NOOP("ui::why",
                         "currentTerm falls. Adopt the term of a request or reply only if it is higher "
                         "(Figure 2, All Servers).")},
    {"vote-not-cleared", checkVoteIsCleared},
    {"term-not-adopted", checkTermIsAdopted},
    {"leader-ignores-higher-term", checkReplyTermIsAdopted},
    {"denies-up-to-date-log", checkDenials,
     RAFT_TRANSLATE_NOOP("ui::why",
                         "a node that has not voted denies a candidate whose log is as up to date as its own "
                         "(Figure 2, RequestVote).")},
    {"wrong-last-log", checkCandidatesLog},
    {"candidate-ignores-leader", checkCandidateStepsDown},
    {"vote-not-recorded", checkVoteIsRecorded},
    {"vote-cleared-in-term", checkVoteIsKept},
    {"votes-for-older-log", checkGrants,
     RAFT_TRANSLATE_NOOP("ui::why",
                         "a node votes for a candidate whose log is older than its own. The last term "
                         "decides first, and then the index (Figure 2, RequestVote).")},
    {"two-commands", checkOnlyLeadersAppend,
     RAFT_TRANSLATE_NOOP("ui::why",
                         "Start() appends to the log of a node that does not lead. It must only return "
                         "false there (Figure 2, Leaders).")},
    {"prevlogterm-not-compared", checkPreviousEntry,
     RAFT_TRANSLATE_NOOP(
         "ui::why",
         "the follower accepts a request although it has no entry of prevLogTerm at prevLogIndex. That check "
         "holds for a heartbeat too (Figure 2, AppendEntries rule 2).")},
    {"conflict-not-deleted", checkConflictsAreDeleted},
    {"entries-misplaced", checkEntriesAreStored},
    {"truncates-without-conflict", checkTruncations},
    {"matchindex-too-high", checkMatchIsTrue,
     RAFT_TRANSLATE_NOOP(
         "ui::why",
         "matchIndex rises beyond what the follower has acknowledged in this term (Figure 2, Leaders).")},
    {"matchindex-not-raised", checkMatchIsRaised},
    {"committed-beyond-leadercommit", checkCommitStaysBehindLeader},
    {"commits-beyond-match", checkCommitsMatch},
    {"applies-without-majority", checkCommitHasMajority,
     RAFT_TRANSLATE_NOOP("ui::why", "the leader commits an entry that no majority has (Figure 2, Leaders).")},
    {"commits-earlier-term", checkCommitIsOfOwnTerm},
    {"follower-does-not-apply", checkCommitFollowsLeader,
     RAFT_TRANSLATE_NOOP(
         "ui::why",
         "the follower does not raise commitIndex to leaderCommit. It must do so for "
         "each request that it accepts, also for a heartbeat (Figure 2, AppendEntries rule 5).")},
    {"several-appliers", checkAppliedRises,
     RAFT_TRANSLATE_NOOP("ui::why",
                         "lastApplied falls, so the node applies something again. Never lower it, also "
                         "not for a snapshot (Figure 2, State).")},
});

// A log is repaired when it is written again from the first wrong entry on, or when a snapshot replaces that entry.
Mark repairOfLog(const Inquiry& inquiry, const ProbedState& wrong, Index from)
{
    const std::deque<ProbedState>& states = StateHistory::of(inquiry).states.at(wrong.seen->node);
    const auto later = std::ranges::upper_bound(states, wrong.seen->at, {},
                                                [](const ProbedState& state) { return state.seen->at; });
    const auto repair = std::find_if(later, states.end(), [&](const ProbedState& state) {
        return state.before != nullptr
            && ((!state.logFrom.isZero() && state.logFrom <= from) || state.base() >= from);
    });
    return repair != states.end() ? repair->seen->at : inquiry.end;
}

bool isMatchStillTooHigh(const Inquiry& inquiry, const WrongStep& step)
{
    const Rpc* leader = inquiry.leadership;
    return leader != nullptr && leader->from == step.node && leader->sent < step.at
        && std::ranges::any_of(
               inquiry.recent,
               [&](const Rpc* rpc) {
                   return rpc->isMismatch() && rpc->previous.index <= step.to && inquiry.lasts(rpc->sent);
               });
}

Mark endOfDamage(const Inquiry& inquiry, const WrongStep& step)
{
    const Part part = step.code->part;
    if (part == Part::Snapshot || (part == Part::Storage && step.violation != nullptr))
        return inquiry.end;
    // The monitor reports a node that keeps its term only once.
    if (part == Part::StepDown && step.violation != nullptr && step.at >= inquiry.wait)
        return inquiry.end;
    if (step.code == Code("matchindex-too-high") && isMatchStillTooHigh(inquiry, step))
        return inquiry.end;
    if (part != Part::Log && part != Part::Storage)
        return step.at;
    const ProbedState* state = StateHistory::of(inquiry).at(step.node, step.at.n);
    if (step.violation == nullptr)
        return state != nullptr && step.from <= step.to ? repairOfLog(inquiry, *state, step.from) : step.at;
    // Only the messages are known. They show a wrong log for as long as its node rejects that leader's requests.
    const Rpc* leader = inquiry.leadership;
    const bool isStillRejecting =
        leader != nullptr && leader->sent < step.at
        && std::ranges::any_of(
            inquiry.recent, [&](const Rpc* rpc) { return rpc->to == step.node && rpc->isMismatch(); });
    return isStillRejecting ? inquiry.end : step.at;
}

WrongStep toStep(const Inquiry& inquiry, Code code, const Violation& violation)
{
    WrongStep step{{violation.nodes.back(), violation.at, {}, {}}, code, {}, &violation};
    step.term = violation.term;
    // The monitor reports only the first wrong commit of a term, so that leader's later ones count too.
    if (code == Code("committed-without-majority") || code == Code("committed-earlier-term")) {
        step.to = violation.index;
        for (const Rpc* rpc : inquiry.requestsOf(step.node, violation.term))
            step.to = std::max(step.to, rpc->commit);
    }
    return step;
}

} // namespace

WrongSteps wrongStepsOf(const Inquiry& inquiry)
{
    WrongSteps steps;
    const StateHistory& history = StateHistory::of(inquiry);
    const bool understandsLogs = inquiry.ledger.understandsLogs();
    for (const StepRule& rule : stepRules) {
        const Part part = rule.code->part;
        for (StateBreach& breach : rule.check(inquiry, history)) {
            const bool restsOnEntries = part > Part::Log || (part == Part::Log && breach.handling != nullptr);
            breach.text = breach.text != nullptr ? breach.text : rule.text;
            if (understandsLogs || !restsOnEntries)
                steps.push_back({std::move(breach), rule.code, {}});
        }
    }
    for (const Violation& violation : inquiry.ledger.violations) {
        if (const std::optional<Code> code = Code::find(violation.why.code))
            steps.push_back(toStep(inquiry, *code, violation));
    }
    for (WrongStep& step : steps)
        step.until = std::max(step.at, endOfDamage(inquiry, step));
    std::ranges::stable_sort(steps, {}, &WrongStep::at);
    return steps;
}

Suspicion toSuspicion(const Inquiry& inquiry, const WrongStep& step)
{
    Detection detection{step.node, step.evidence};
    if (step.violation == nullptr) {
        detection.place = tellPlace(StateHistory::of(inquiry), step.where, detection.evidence);
        detection.text = step.text != nullptr ? Tr::tr(step.text) : Text();
        detection.isSeen = true;
        return {step.code, detection};
    }
    const raft::trace::Violated& violated = *step.violation;
    const Story story = inquiry.evidence.narrator().tell({step.at.n, step.at.t, {}, violated});
    detection.text = Tr::tr("%1 %2.", "who, what happened").arg(story.subject, story.sentence);
    detection.events = violated.events;
    detection.isProven = step.violation->isConfirmed;
    return {step.code, detection};
}

} // namespace addon::diagnosis
