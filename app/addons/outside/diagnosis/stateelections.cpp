// SPDX-License-Identifier: MIT
// Checks terms, roles and votes against Figure 2.
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/statechecks.h"
#include "app/addons/outside/diagnosis/stateclaims.h"

#include <algorithm>
#include <set>

namespace addon::diagnosis {

namespace {

// A node may ignore candidates while it believes that there is a leader (dissertation §4.2.3).
bool mayIgnoreCandidates(const StateHistory& history, const Handling& vote)
{
    if (vote.before->role == raft::Role::Leader)
        return true;
    const std::span earlier(history.handlings.data(), &vote);
    for (auto each = earlier.rbegin();
         each != earlier.rend() && vote.handled->at.t - each->handled->at.t < threshold::electionRound;
         ++each) {
        if (each->rpc->to == vote.rpc->to && !each->rpc->isBallot() && vote.before->term == each->rpc->term)
            return true;
    }
    return false;
}

// The last state in which a node keeps its present term and role.
const ProbedState& endOfRole(const ProbedState& state)
{
    const ProbedState* last = &state;
    while (last->after != nullptr && last->after->term == state.term && last->after->role == state.role)
        last = last->after;
    return *last;
}

// Some labs change their role in another goroutine, so only a role that lasts is a mistake.
bool keepsRoleFor(const Inquiry& inquiry, const ProbedState& state, Mark from, Duration time)
{
    const ProbedState& last = endOfRole(state);
    const Mark end = last.after != nullptr ? last.after->seen->at : last.seen->at;
    const auto isLater = [&](const Rpc& rpc) {
        return rpc.from == state.seen->node && state.term == rpc.term && rpc.sent.t - from.t >= time;
    };
    return (end.t - from.t >= time || (last.after == nullptr && inquiry.lastRpc(isLater) != nullptr))
        && !inquiry.wasStalled(from.t, from.t + time);
}

// An empty log may name any term, and one that ends with a snapshot may not know it.
std::optional<LogPosition> lastEntryOf(const StateHistory& history, const ProbedState& state)
{
    if (!state.last
        || (!state.last->index.isZero() && (state.last->term.isZero() || !history.trustsLog(state))))
        return std::nullopt;
    return LogPosition{state.last->term, state.last->index};
}

// Whether the request compares otherwise with the voter's log than the candidate's true log does.
bool misleadsVoter(const StateHistory& history, const Rpc& ballot, LogPosition voters)
{
    const ProbedState* candidate = history.at(ballot.from, ballot.sent.n);
    const std::optional<LogPosition> own = candidate != nullptr && candidate->term == ballot.term
        ? lastEntryOf(history, *candidate)
        : std::nullopt;
    return own && (*own >= voters) != (ballot.last >= voters);
}

bool isDenialInNewestTerm(const StateHistory& history, const Handling& each)
{
    const Rpc& rpc = *each.rpc;
    if (rpc.kind != Rpc::Kind::Vote || rpc.isAccepted || !each.isAlone || !history.trusts(Variable::Vote)
        || each.after->term != rpc.term)
        return false;
    const std::optional<LogPosition> own = lastEntryOf(history, *each.before);
    return own && rpc.last >= *own && !misleadsVoter(history, rpc, *own);
}

// All that a voter can tell about the candidate's log and its own.
using LogRelation = std::array<bool, 5>;

LogRelation relationIn(const Handling& vote)
{
    const LogPosition theirs = vote.rpc->last;
    const probed::Position own = vote.before->last.value_or(probed::Position());
    return {theirs.term == own.term, theirs.term < own.term, theirs.index == own.index,
            theirs.index < own.index, own.index.isZero()};
}

Claim toldLogEnd(const ProbedState& state)
{
    const probed::Position last = state.last.value_or(probed::Position());
    return reads::logEndedAt({state.seen->at.n}, state.seen->node, last.index, last.term);
}

StateBreaches withBothLogs(StateBreaches votes)
{
    for (StateBreach& vote : votes)
        vote.evidence.insert(vote.evidence.end(),
                             {toldBallot(*vote.handling->rpc), toldLogEnd(*vote.handling->before)});
    return votes;
}

} // namespace

StateBreaches checkTermRises(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    return judgeChanges(history, Variable::Term,
                        [&](const ProbedState& before, const ProbedState& after) -> std::optional<Claim> {
                            if (!history.trusts(Variable::Term) || !after.term || after.term >= before.term)
                                return std::nullopt;
                            return reads::lowered({after.seen->at.n, before.seen->at.n}, after.seen->node,
                                                  history.nameOf(Variable::Term), before.term->value(),
                                                  after.term->value());
                        });
}

StateBreaches checkTermIsAdopted(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    if (!history.trusts(Variable::Term))
        return {};
    return judgeHandlers(history, Variable::Term,
                         [&](const Handling& each, const Rpc& rpc, const ProbedState&,
                             const ProbedState& after) -> std::optional<Claim> {
                             if (rpc.kind == Rpc::Kind::PreVote || !after.term || *after.term >= rpc.term
                                 || (rpc.isBallot() && !rpc.isAccepted && mayIgnoreCandidates(history, each)))
                                 return std::nullopt;
                             const char* name = rpc.isBallot()   ? "RequestVote"
                                 : rpc.kind == Rpc::Kind::Append ? "AppendEntries"
                                                                 : "InstallSnapshot";
                             return reads::keptTerm(eventsOf(each), rpc.to, rpc.term, name, *after.term);
                         });
}

// Many correct labs drop a late reply unread, so only a leader's requests of its present term count.
StateBreaches checkReplyTermIsAdopted(const Inquiry& inquiry, const StateHistory& history)
{
    StateBreaches found;
    std::map<std::pair<NodeId, Term>, std::size_t>
        tries; // the search for a path is slow, and one for each term is enough
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        if (rpc.kind != Rpc::Kind::Append || !rpc.returned || rpc.replyTerm <= rpc.term
            || !history.trusts(Variable::Role))
            continue;
        const ProbedState* state = history.at(rpc.from, rpc.returned.n);
        if (state == nullptr || state->term != rpc.term || state->role != raft::Role::Leader
            || (++tries[{rpc.from, rpc.term}] > threshold::repeats && !inquiry.lasts(rpc.returned)))
            continue;
        if (keepsRoleFor(inquiry, *state, rpc.returned, threshold::fewHeartbeats)) {
            const Events events{rpc.returned.n, rpc.sent.n, endOfRole(*state).seen->at.n};
            const Sighting* path = history.replyPathOf(rpc);
            if (path != nullptr)
                found.push_back({rpc.from,
                                 rpc.returned,
                                 {reads::ledOn(events, rpc.from, rpc.replyTerm, rpc.to, rpc.term)},
                                 {path, Variable::Term}});
        }
    }
    return found;
}

StateBreaches checkCandidateStepsDown(const Inquiry& inquiry, const StateHistory& history)
{
    if (!history.trusts(Variable::Role))
        return {};
    return judgeHandlers(
        history, Variable::Role,
        [&](const Handling& each, const Rpc& rpc, const ProbedState&,
            const ProbedState& after) -> std::optional<Claim> {
            const bool competes = after.role == raft::Role::Candidate || after.role == raft::Role::Leader;
            if (rpc.kind != Rpc::Kind::Append || !rpc.isAccepted || after.term != rpc.term || !competes
                || !keepsRoleFor(inquiry, after, each.handled->at, threshold::fewHeartbeats))
                return std::nullopt;
            return reads::keptRole(eventsOf(each), rpc.to, rpc.from, rpc.term);
        });
}

StateBreaches checkVoteIsRecorded(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    if (!history.trusts(Variable::Vote))
        return {};
    return judgeHandlers(history, Variable::Vote,
                         [](const Handling& each, const Rpc& rpc, const ProbedState&,
                            const ProbedState& after) -> std::optional<Claim> {
                             if (rpc.kind != Rpc::Kind::Vote || !rpc.isAccepted || !each.isAlone
                                 || after.term != rpc.term || after.vote == rpc.from)
                                 return std::nullopt;
                             return reads::grantedUnrecorded(eventsOf(each), rpc.to, rpc.from, rpc.term);
                         });
}

// Forgetting a vote does harm only if the node then grants another one in that term.
StateBreaches checkVoteIsKept(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    StateBreaches found;
    for (const Handling& each : history.handlings) {
        const Rpc& rpc = *each.rpc;
        if (rpc.kind != Rpc::Kind::Vote || !rpc.isAccepted || each.before->term != rpc.term
            || each.before->vote != NodeId() || !history.trusts(Variable::Vote))
            continue;
        const ProbedState* cleared = StateHistory::lastChange(each.before, Variable::Vote);
        const ProbedState* voted =
            cleared != nullptr ? StateHistory::lastChange(cleared->before, Variable::Vote) : nullptr;
        // With several locks, the term may rise a moment before the old vote is cleared.
        if (voted == nullptr || voted->term != rpc.term || cleared->term != rpc.term
            || voted->vote == rpc.from)
            continue;
        const Events events{cleared->seen->at.n, voted->seen->at.n};
        found.push_back(
            {.node = rpc.to,
             .at = cleared->seen->at,
             .evidence = {reads::droppedVote(events, rpc.to, voted->vote.value_or(NodeId()), rpc.term)},
             .where = {cleared->seen, Variable::Vote},
             .term = rpc.term});
    }
    return found;
}

StateBreaches checkVoteIsCleared(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    return judgeHandlers(history, Variable::Vote,
                         [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                             const ProbedState& after) -> std::optional<Claim> {
                             const NodeId vote = after.vote.value_or(NodeId());
                             if (!isDenialInNewestTerm(history, each) || before.term == rpc.term
                                 || before.vote != vote || vote.isEmpty() || vote == rpc.from)
                                 return std::nullopt;
                             return reads::keptVote(eventsOf(each), rpc.to, rpc.from, rpc.term, vote);
                         });
}

// If such a log has also got a vote, the denial has another reason than the comparison.
StateBreaches checkDenials(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    std::set<LogRelation> granted;
    for (const Handling& each : history.handlings) {
        if (each.rpc->kind == Rpc::Kind::Vote && each.rpc->isAccepted && each.isAlone)
            granted.insert(relationIn(each));
    }
    const auto judge = [&](const Handling& each, const Rpc& rpc, const ProbedState&,
                           const ProbedState& after) -> std::optional<Claim> {
        if (!isDenialInNewestTerm(history, each) || after.vote != NodeId()
            || granted.contains(relationIn(each)) || mayIgnoreCandidates(history, each))
            return std::nullopt;
        return reads::deniedFreeVote(eventsOf(each), rpc.to, rpc.from);
    };
    return withBothLogs(judgeHandlers(history, std::nullopt, judge));
}

StateBreaches checkGrants(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    const auto judge = [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                           const ProbedState&) -> std::optional<Claim> {
        // A repeated request gets the same answer, although the log may have grown since.
        const bool isRepeat = before.term == rpc.term && before.vote.value_or(rpc.from) == rpc.from;
        if (rpc.kind != Rpc::Kind::Vote || !rpc.isAccepted || !each.isAlone || isRepeat)
            return std::nullopt;
        const std::optional<LogPosition> own = lastEntryOf(history, before);
        if (!own || rpc.last >= *own || misleadsVoter(history, rpc, *own))
            return std::nullopt;
        return reads::granted(eventsOf(each), rpc.to, rpc.from);
    };
    return withBothLogs(judgeHandlers(history, std::nullopt, judge));
}

// A lab may count otherwise in its candidates and its voters alike, so a wrong position counts only if it decides a vote.
StateBreaches checkCandidatesLog(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    StateBreaches found;
    for (const Handling& each : history.handlings) {
        const Rpc& rpc = *each.rpc;
        const std::optional<LogPosition> voters = lastEntryOf(history, *each.before);
        if (rpc.kind != Rpc::Kind::Vote || !voters || !misleadsVoter(history, rpc, *voters)
            || rpc.isAccepted != (rpc.last >= *voters) || each.after->term != rpc.term
            || (!rpc.isAccepted && !each.after->vote.value_or(NodeId()).isEmpty()))
            continue;
        const ProbedState* state = history.at(rpc.from, rpc.sent.n);
        const ProbedState* began = StateHistory::lastChange(state, Variable::Term);
        if (began != nullptr && state->last == began->before->last)
            found.push_back({.node = rpc.from,
                             .at = rpc.sent,
                             .evidence = {toldBallot(rpc), toldLogEnd(*state)},
                             .where = {began->seen, Variable::Term},
                             .term = rpc.term});
    }
    return found;
}

} // namespace addon::diagnosis
