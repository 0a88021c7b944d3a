// SPDX-License-Identifier: MIT
// Checks logs, commit indexes and a leader's matchIndex against Figure 2.
#include "app/addons/outside/diagnosis/statechecks.h"
#include "app/addons/outside/diagnosis/stateclaims.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

bool isJudgeable(const StateHistory& history, const Handling& each)
{
    return each.isAlone && each.after->term == each.rpc->term && history.trustsLog(*each.before)
        && history.trustsLog(*each.after);
}

// The first entry of an accepted request that is not in the log afterward.
std::optional<LogPosition> firstUnstored(const Inquiry& inquiry, const StateHistory& history,
                                         const Handling& each)
{
    const Rpc& rpc = *each.rpc;
    // Some labs accept a request that begins inside their snapshot, and store none of it.
    if (!rpc.hasEntries() || !rpc.isAccepted || !isJudgeable(history, each)
        || rpc.previous.index < each.before->base() || !each.before->hasOrCovers(rpc.previous)
        || (each.before == each.after && each.after->has(rpc.last)))
        return std::nullopt;
    const std::optional<raft::trace::Event> event = inquiry.evidence.event(rpc.sent.n);
    const auto* packet = event ? std::get_if<raft::trace::PacketSent>(&event->body) : nullptr;
    const auto* request = packet != nullptr ? std::get_if<raft::AppendEntries>(&packet->msg) : nullptr;
    for (std::size_t k = 0; request != nullptr && k < request->entries.size(); ++k) {
        const LogPosition entry{request->entries[k]->term, rpc.previous.index + (k + 1)};
        if (!entry.term.isZero() && !each.after->hasOrCovers(entry))
            return entry;
    }
    return std::nullopt;
}

bool keepsOldEntry(const Handling& each, Index index)
{
    return each.before->has({each.after->termAt(index), index});
}

bool raisesCommit(const StateHistory& history, const Handling& each)
{
    return each.rpc->kind == Rpc::Kind::Append && each.isAlone && history.trusts(Variable::Commit)
        && each.after->commit > each.before->commit;
}

// A log stays wrong until it is written again from the first entry that a handler got wrong.
StateBreaches fromFirstWrongEntry(const Inquiry& inquiry, const StateHistory& history, StateBreaches breaches)
{
    for (StateBreach& breach : breaches) {
        const Handling& each = *breach.handling;
        const Index kept = each.after->lastIndex() < each.before->lastIndex() ? each.after->lastIndex()
                                                                              : each.rpc->last.index;
        const std::optional<LogPosition> unstored = firstUnstored(inquiry, history, each);
        breach.from = unstored ? unstored->index : kept.next();
    }
    return breaches;
}

Index matchFor(const ProbedState& leader, const NodeId& follower)
{
    for (std::size_t k = 0; k < leader.match.size(); ++k) {
        if (NodeId::numbered(k) == follower)
            return leader.match[k];
    }
    return {};
}

} // namespace

StateBreaches checkOnlyLeadersAppend(const Inquiry& inquiry, const StateHistory& history)
{
    StateBreaches found;
    for (const Sighting* refusal : inquiry.all(witness::refusal)) {
        const ProbedState* state = history.at(refusal->node, refusal->at.n);
        if (state == nullptr || state->before == nullptr || state->lastIndex() <= state->before->lastIndex()
            || state->role.value_or(raft::Role::Leader) == raft::Role::Leader
            || state->before->role == raft::Role::Leader || !state->seen->detail.starts_with("Start ")
            || refusal->at.t - state->seen->at.t > threshold::crossing)
            continue;
        const Events events{state->seen->at.n, state->before->seen->at.n};
        found.push_back({refusal->node,
                         state->seen->at,
                         {reads::grewAsFollower(events, refusal->node, state->lastIndex())},
                         {state->seen, Variable::Log},
                         nullptr,
                         state->lastIndex()});
    }
    return found;
}

// Some labs accept every heartbeat, which does no harm as long as it commits nothing.
StateBreaches checkPreviousEntry(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    return judgeHandlers(history, std::nullopt,
                         [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                             const ProbedState& after) -> std::optional<Claim> {
                             if (rpc.kind != Rpc::Kind::Append || !rpc.isAccepted
                                 || !isJudgeable(history, each) || rpc.previous.term.isZero()
                                 || before.hasOrCovers(rpc.previous)
                                 || (!rpc.hasEntries() && after.commit == before.commit))
                                 return std::nullopt;
                             return reads::acceptedWithoutPrevious(eventsOf(each), rpc.to, rpc.previous.index,
                                                                   rpc.previous.term);
                         });
}

StateBreaches checkConflictsAreDeleted(const Inquiry& inquiry, const StateHistory& history)
{
    const auto judge = [&](const Handling& each, const Rpc& rpc, const ProbedState&,
                           const ProbedState& after) -> std::optional<Claim> {
        const std::optional<LogPosition> entry = firstUnstored(inquiry, history, each);
        if (!entry || !keepsOldEntry(each, entry->index))
            return std::nullopt;
        return reads::keptConflict(eventsOf(each), rpc.to, entry->index, entry->term,
                                   after.termAt(entry->index));
    };
    return fromFirstWrongEntry(inquiry, history, judgeHandlers(history, Variable::Log, judge));
}

StateBreaches checkEntriesAreStored(const Inquiry& inquiry, const StateHistory& history)
{
    const auto judge = [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                           const ProbedState& after) -> std::optional<Claim> {
        if (rpc.hasEntries() && isJudgeable(history, each)
            && after.lastIndex() > std::max(before.lastIndex(), rpc.last.index))
            return reads::grewTooFar(eventsOf(each), rpc.to, rpc.last.index, before.lastIndex(),
                                     after.lastIndex());
        const std::optional<LogPosition> entry = firstUnstored(inquiry, history, each);
        if (!entry || keepsOldEntry(each, entry->index))
            return std::nullopt;
        return reads::didNotStore(eventsOf(each), rpc.to, entry->index, entry->term);
    };
    return fromFirstWrongEntry(inquiry, history, judgeHandlers(history, Variable::Log, judge));
}

// Deleting entries of an earlier term may be safe. Those of the present leader may have been counted for a commit.
StateBreaches checkTruncations(const Inquiry& inquiry, const StateHistory& history)
{
    const auto judge = [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                           const ProbedState& after) -> std::optional<Claim> {
        // If the log loses its beginning and the snapshot's index stays, the lab keeps its offset in another field.
        const bool isMisread = rpc.kind == Rpc::Kind::Snapshot && after.base() < rpc.last.index;
        if (rpc.isBallot() || isMisread || !isJudgeable(history, each)
            || after.lastIndex() >= before.lastIndex() || before.termAt(before.lastIndex()) != rpc.term
            || !before.hasOrCovers(rpc.last))
            return std::nullopt;
        return reads::shortenedLog(eventsOf(each), rpc.to, rpc.last.index, before.lastIndex(),
                                   after.lastIndex());
    };
    return fromFirstWrongEntry(inquiry, history, judgeHandlers(history, Variable::Log, judge));
}

// Committing beyond the request's last entry is harmless where the two logs agree, so only a wrong entry counts.
StateBreaches checkCommitsMatch(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    return judgeHandlers(history, Variable::Commit,
                         [&](const Handling& each, const Rpc& rpc, const ProbedState& before,
                             const ProbedState& after) -> std::optional<Claim> {
                             if (!raisesCommit(history, each) || !isJudgeable(history, each))
                                 return std::nullopt;
                             const Index index =
                                 std::min({after.commit.value_or(Index()), after.lastIndex(), rpc.commit});
                             const ProbedState* leader = history.at(rpc.from, rpc.sent.n);
                             if (leader == nullptr || leader->term != rpc.term || !history.trustsLog(*leader)
                                 || index <= before.commit || (rpc.isAccepted && index <= rpc.last.index))
                                 return std::nullopt;
                             const Term own = after.termAt(index), leaders = leader->termAt(index);
                             if (own.isZero() || leaders.isZero() || own == leaders)
                                 return std::nullopt;
                             Events events = eventsOf(each);
                             events.push_back(leader->seen->at.n);
                             return reads::committedOwnEntry(events, rpc.to, index, own, rpc.from, leaders);
                         });
}

namespace {

// The leader may have computed matchIndex rightly, but from the reply to a request that it sent in an earlier term.
void addOldReply(const Inquiry& inquiry, const ProbedState& leader, const NodeId& peer, StateBreach& breach)
{
    const Rpc* old = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.from == breach.node && rpc.to == peer && rpc.isAccepted && rpc.term < leader.term
            && rpc.last.index == breach.to && rpc.returned && rpc.returned < breach.at
            && breach.at.t - rpc.returned.t < threshold::scheduling;
    });
    if (old == nullptr)
        return;
    breach.evidence.insert(breach.evidence.begin(),
                           reads::gotOldReply({old->returned.n, old->sent.n, breach.at.n}, breach.node,
                                              leader.term.value_or(Term()), peer, old->term));
    breach.text =
        RAFT_TRANSLATE_NOOP("ui::why",
                            "the leader counts the reply to a request from an earlier term. Drop a reply "
                            "unless its request's term is still currentTerm.");
}

} // namespace

// What a follower has acknowledged, the leader may believe. If that was a lie, the follower's handler is to blame.
StateBreaches checkMatchIsTrue(const Inquiry& inquiry, const StateHistory& history)
{
    StateBreaches found;
    for (const auto& [node, list] : history.states) {
        for (const ProbedState& leader : list) {
            if (!leader.changes.contains(Variable::Match) || leader.role != raft::Role::Leader
                || !history.trustsLog(leader) || leader.before == nullptr || leader.before->match.empty()
                || !history.trusts(Variable::Commit))
                continue;
            for (const auto& [peer, unused] : history.states) {
                const Index match = matchFor(leader, peer);
                const ProbedState* follower = history.at(peer, leader.seen->at.n);
                if (peer == node
                    || match <= std::max(matchFor(*leader.before, peer),
                                         leader.commit.value_or(Index()).previous())
                    || follower == nullptr || !history.trustsLog(*follower) || match <= leader.base()
                    || follower->hasOrCovers({leader.termAt(match), match}))
                    continue;
                const auto acknowledges = [&, to = peer](const Rpc* rpc) {
                    return rpc->to == to && rpc->isAccepted && rpc->answered < leader.seen->at
                        && rpc->last.index >= match;
                };
                if (std::ranges::any_of(inquiry.requestsOf(node, leader.term.value_or(Term())), acknowledges))
                    continue;
                found.push_back(
                    {node,
                     leader.seen->at,
                     {reads::matchedTooFar({leader.seen->at.n, follower->seen->at.n}, node, peer, match)},
                     {leader.seen, Variable::Match},
                     nullptr,
                     matchFor(*leader.before, peer).next(),
                     match});
                addOldReply(inquiry, leader, peer, found.back());
            }
        }
    }
    std::ranges::stable_sort(found, {}, &StateBreach::at);
    return found;
}

// A correct leader may drop single replies, so this asks for one that no later reply has made up for.
StateBreaches checkMatchIsRaised(const Inquiry& inquiry, const StateHistory& history)
{
    const Rpc* leadership = inquiry.leadership;
    const ProbedState* leader = leadership != nullptr ? history.at(leadership->from, inquiry.end.n) : nullptr;
    if (leader == nullptr || leader->term != leadership->term || leader->match.empty()
        || !history.trustsLog(*leader))
        return {};
    for (const Rpc* rpc : inquiry.requestsOf(leadership->from, leadership->term)) {
        const Index match = matchFor(*leader, rpc->to);
        // A matchIndex that is one too low may only count from elsewhere.
        if (!rpc->hasEntries() || !rpc->isAccepted || !rpc->returned
            || inquiry.since(rpc->returned) < threshold::slowestRound || rpc->last.index <= leader->commit
            || (!match.isZero() && match.next() >= rpc->last.index) || rpc->sent < inquiry.calm)
            continue;
        if (const Sighting* path = history.replyPathOf(*rpc)) {
            const Events events{rpc->returned.n, rpc->sent.n, leader->seen->at.n};
            return {{rpc->from,
                     inquiry.end,
                     {reads::keptMatch(events, rpc->to, rpc->last.index, rpc->from, match)},
                     {path, Variable::Match},
                     nullptr,
                     Index(1),
                     Index()}};
        }
    }
    return {};
}

} // namespace addon::diagnosis
