// SPDX-License-Identifier: MIT
// Checks each change of a commit index, and each that did not come, against Figure 2.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/statechecks.h"
#include "app/addons/outside/diagnosis/stateclaims.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// Collects what `judge` says about each step in which a leader commits entries that no node had committed. It gets the
// last of them, and the nodes that have it or have acknowledged it.
template <class Judge>
StateBreaches judgeCommits(const Inquiry& inquiry, const StateHistory& history, Judge judge)
{
    StateBreaches found;
    Index highest;
    for (const Sighting* seen :
         history.trusts(Variable::Commit) ? inquiry.all(witness::state) : Sightings()) {
        const ProbedState& state = *history.at(seen->node, seen->at.n);
        const Index index = state.commit.value_or(Index()),
                    known = std::exchange(highest, std::max(highest, index));
        const LogPosition entry{state.termAt(index), index};
        const Rpcs& sent = inquiry.requestsOf(seen->node, state.term.value_or(Term()));
        if (index <= known || state.before == nullptr || state.role != raft::Role::Leader || sent.empty()
            || entry.term.isZero() || !history.trustsLog(state))
            continue;
        Nodes holders;
        for (const auto& [node, unused] : history.states) {
            const ProbedState* other = history.at(node, seen->at.n);
            if (other != nullptr && (!history.trustsLog(*other) || other->hasOrCovers(entry)))
                holders.push_back(node);
        }
        // If a follower has acknowledged an entry that it lacks, the mistake is its own.
        const std::size_t count = holders.size() >= inquiry.majority
            ? holders.size()
            : std::max(holders.size(), replicasOf(inquiry, *sent.front(), index, seen->at).holders.size());
        if (std::optional<Claim> claim = judge(state, entry, holders, count))
            found.push_back({seen->node,
                             seen->at,
                             {std::move(*claim)},
                             {seen, Variable::Commit},
                             nullptr,
                             known.next(),
                             index});
    }
    return found;
}

} // namespace

StateBreaches checkCommitHasMajority(const Inquiry& inquiry, const StateHistory& history)
{
    const auto judge = [&](const ProbedState& state, LogPosition entry, const Nodes& holders,
                           std::size_t count) -> std::optional<Claim> {
        if (count >= inquiry.majority)
            return std::nullopt;
        return reads::committedWithFew({state.seen->at.n}, state.seen->node, entry.index, entry.term,
                                       holders);
    };
    return judgeCommits(inquiry, history, judge);
}

// An entry that every node has cannot be replaced, whatever its term (§5.4.2).
StateBreaches checkCommitIsOfOwnTerm(const Inquiry& inquiry, const StateHistory& history)
{
    const auto judge = [&](const ProbedState& state, LogPosition entry, const Nodes&,
                           std::size_t count) -> std::optional<Claim> {
        const Term term = state.term.value_or(Term());
        if (entry.term >= term || count < inquiry.majority || count == history.states.size())
            return std::nullopt;
        return reads::committedOldEntry({state.seen->at.n}, state.seen->node, term, entry.index, entry.term);
    };
    return judgeCommits(inquiry, history, judge);
}

StateBreaches checkCommitStaysBehindLeader(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    const auto judge = [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                           const ProbedState& after) -> std::optional<Claim> {
        const Index commit = after.commit.value_or(Index());
        if (rpc.kind != Rpc::Kind::Append || !each.isAlone || !history.trusts(Variable::Commit)
            || commit <= before.commit || commit <= std::max(rpc.commit, after.base()))
            return std::nullopt;
        return reads::commitAfter(eventsOf(each), rpc.to, rpc.commit, rpc.last.index, commit);
    };
    return judgeHandlers(history, Variable::Commit, judge);
}

// A lab may leave the commit to a later request or another goroutine, so this asks for one that never came.
StateBreaches checkCommitFollowsLeader(const Inquiry& inquiry, const StateHistory& history)
{
    std::map<NodeId, std::size_t> misses;
    const auto judge = [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                           const ProbedState& after) -> std::optional<Claim> {
        const Index due = std::min(rpc.commit, rpc.last.index);
        if (rpc.kind != Rpc::Kind::Append || !rpc.isAccepted || !after.commit || *after.commit >= due
            || !history.trusts(Variable::Commit) || !before.hasOrCovers(rpc.previous)
            || history.at(rpc.to, inquiry.end.n)->commit >= due
            || rpc.sent < inquiry.startOf(rpc.to, inquiry.end)
            || inquiry.since(rpc.answered) < threshold::fewHeartbeats
            || ++misses[rpc.to] < threshold::repeats)
            return std::nullopt;
        return reads::commitAfter(eventsOf(each), rpc.to, rpc.commit, rpc.last.index, *after.commit);
    };
    return judgeHandlers(history, Variable::Commit, judge);
}

// A lab may go back to a snapshot that it sends again, so a fall counts only if entries have come out of order.
StateBreaches checkAppliedRises(const Inquiry& inquiry, const StateHistory& history)
{
    const bool isDisordered = inquiry.firstViolation("applied-out-of-order") != nullptr;
    return judgeChanges(history, Variable::Applied,
                        [&](const ProbedState& before, const ProbedState& after) -> std::optional<Claim> {
                            if (!isDisordered || !after.applied || after.applied >= before.applied)
                                return std::nullopt;
                            return reads::lowered({after.seen->at.n, before.seen->at.n}, after.seen->node,
                                                  history.nameOf(Variable::Applied), before.applied->value(),
                                                  after.applied->value());
                        });
}

} // namespace addon::diagnosis
