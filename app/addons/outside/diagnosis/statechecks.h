// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/stateplace.h"

// Checks of a lab's variables against Figures 2 and 13. Each lists every breach in the run, whether or not it made the
// test fail, and none for a correct program. The trail decides which of them explains the failure.
namespace addon::diagnosis {

struct StateBreach {
    NodeId node;
    Mark at;
    std::vector<Claim> evidence;
    Whereabouts where;
    const Handling* handling = nullptr; // if it is about one
    Index from{}, to{Index::limit};     // the entries that it concerns; none if `from` is higher
    Term term{};                        // of the election that it concerns
    const char* text = nullptr;         // in place of its cause's words
};
using StateBreaches = std::vector<StateBreach>;
using StateCheck = StateBreaches (*)(const Inquiry& inquiry, const StateHistory& history);

// The events that a claim about a handler cites.
inline Events eventsOf(const Handling& handling)
{
    return {handling.handled->at.n, handling.rpc->sent.n, handling.before->seen->at.n,
            handling.after->seen->at.n};
}

// Collects what `judge` says about each run of a handler. `variable` is the one that the handler got wrong.
template <class Judge>
StateBreaches judgeHandlers(const StateHistory& history, std::optional<Variable> variable, Judge judge)
{
    StateBreaches found;
    for (const Handling& each : history.handlings) {
        std::optional<Claim> claim = judge(each, *each.rpc, *each.before, *each.after);
        if (!claim)
            continue;
        Whereabouts where{each.handled, variable};
        // If the handler wrote the variable, the place also has the line at which it did.
        const Whereabouts writer = variable ? writerOf(each.after, *variable) : Whereabouts();
        if (writer.report != nullptr && writer.report->count == each.handled->count)
            where = writer;
        // A handler can spoil what was not yet committed, and a commit only what it has added.
        const Index from = each.before->commit.value_or(Index()).next();
        const Index to = variable == Variable::Commit
            ? each.after->commit.value_or(Index())
            : std::max({each.before->lastIndex(), each.after->lastIndex(), each.rpc->last.index});
        found.push_back(
            {each.rpc->to, each.handled->at, {std::move(*claim)}, where, &each, from, to, each.rpc->term});
    }
    return found;
}

// Collects what `judge` says about each write of a variable.
template <class Judge>
StateBreaches judgeChanges(const StateHistory& history, Variable variable, Judge judge)
{
    StateBreaches found;
    for (const auto& [node, list] : history.states) {
        for (const ProbedState& state : list) {
            if (state.before == nullptr || !state.changes.contains(variable))
                continue;
            if (std::optional<Claim> claim = judge(*state.before, state))
                found.push_back({.node = node,
                                 .at = state.seen->at,
                                 .evidence = {std::move(*claim)},
                                 .where = {state.seen, variable},
                                 .from = state.base().next(),
                                 .term = state.before->term.value_or(Term())});
        }
    }
    return found;
}

// stateelections.cpp
StateBreaches checkTermRises(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkTermIsAdopted(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkReplyTermIsAdopted(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCandidateStepsDown(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkVoteIsRecorded(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkVoteIsKept(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkVoteIsCleared(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkDenials(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkGrants(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCandidatesLog(const Inquiry& inquiry, const StateHistory& history);

// statecommits.cpp
StateBreaches checkAppliedRises(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCommitHasMajority(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCommitIsOfOwnTerm(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCommitStaysBehindLeader(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCommitFollowsLeader(const Inquiry& inquiry, const StateHistory& history);

// statelogs.cpp
StateBreaches checkOnlyLeadersAppend(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkPreviousEntry(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkConflictsAreDeleted(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkEntriesAreStored(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkTruncations(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCommitsMatch(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkMatchIsTrue(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkMatchIsRaised(const Inquiry& inquiry, const StateHistory& history);

// statestorage.cpp
StateBreaches checkOldLogIsDiscarded(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkCompactionKeepsIndexes(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkChangesArePersisted(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkStateIsRestored(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkSnapshotIsInstalled(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkSnapshotAdvances(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkSentBytes(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkSavedBytes(const Inquiry& inquiry, const StateHistory& history);
StateBreaches checkAppliedBytes(const Inquiry& inquiry, const StateHistory& history);

} // namespace addon::diagnosis
