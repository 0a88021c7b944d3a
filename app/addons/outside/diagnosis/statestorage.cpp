// SPDX-License-Identifier: MIT
// Compares the state before each crash with the state after it, and checks snapshots against Figure 13.
#include "app/addons/outside/diagnosis/statechecks.h"
#include "app/addons/outside/diagnosis/stateclaims.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

using BytesStage = probed::SnapshotBytes::Stage;

struct Loss {
    Variable variable;
    Claim claim;
};

// Snapshot() need not persist at once. Some labs keep the snapshot's index in the log's first entry.
bool mayLackItsSnapshotOnDisk(const ProbedState& state)
{
    return std::ranges::any_of(
        state.unsaved, [](Variable each) { return each == Variable::Snapshot || each == Variable::Log; });
}

// A node must persist only before it answers, so what it has told nobody may be lost.
std::optional<Loss> lossIn(const Inquiry& inquiry, const StateHistory& history, const ProbedState& old,
                           const ProbedState& now)
{
    const NodeId node = now.seen->node;
    const Events events{now.seen->at.n, old.seen->at.n};
    const Term term = old.term.value_or(Term());
    const Mark birth = inquiry.startOf(node, old.seen->at);
    const auto hasTold = [&](const Inquiry::RpcTest& fits) {
        return inquiry.lastRpc([&](const Rpc& rpc) {
            const Mark told = rpc.from == node     ? rpc.sent
                : rpc.to == node && rpc.isAccepted ? rpc.answered
                                                   : Mark();
            return birth < told && told < now.seen->at && rpc.kind != Rpc::Kind::PreVote && fits(rpc);
        }) != nullptr;
    };
    if (history.trusts(Variable::Term) && now.term < old.term
        && hasTold([&](const Rpc& rpc) { return rpc.term > now.term; }))
        return Loss{Variable::Term, reads::lostTerm(events, node, term, now.term.value_or(Term()))};
    const auto isTheVote = [&](const Rpc& rpc) {
        return rpc.isBallot() && rpc.term == term && old.vote == rpc.from;
    };
    if (history.trusts(Variable::Vote) && now.term == old.term && now.vote != old.vote && hasTold(isTheVote))
        return Loss{Variable::Vote, reads::lostVote(events, node, old.vote.value_or(NodeId()), term)};
    // An older snapshot is as good as a newer one, if the log that goes with it has every entry that others rely on.
    const auto reachesFurther = [&](const Rpc& rpc) {
        return rpc.to == node && !rpc.isBallot() && rpc.last.index > now.lastIndex();
    };
    const bool lacksEntries = now.last
        ? now.lastIndex() < old.lastIndex() && (old.commit > now.lastIndex() || hasTold(reachesFurther))
        : !mayLackItsSnapshotOnDisk(old);
    if (now.base() < old.base() && lacksEntries)
        return Loss{Variable::Snapshot, reads::lostSnapshot(events, node, old.base(), now.base())};
    // A handler that was still running at the crash may have replaced the log's end.
    const bool isPrefix = old.hasOrCovers({now.termAt(now.lastIndex()), now.lastIndex()});
    const auto isLostEntry = [&](const Rpc& rpc) {
        return rpc.to == node && rpc.hasEntries() && rpc.last.index > now.lastIndex() && old.has(rpc.last);
    };
    if (history.trustsLog(old) && history.trustsLog(now) && now.lastIndex() < old.lastIndex() && isPrefix
        && (old.commit > now.lastIndex() || hasTold(isLostEntry)))
        return Loss{Variable::Log, reads::lostLog(events, node, old.lastIndex(), now.lastIndex())};
    return std::nullopt;
}

bool wasNeverPersisted(const Inquiry& inquiry, const ProbedState& old, const ProbedState& now,
                       Variable variable)
{
    const ProbedState* change = StateHistory::lastChange(&old, variable);
    const auto isBetween = [&](const Sighting& seen) {
        return change->seen->at < seen.at && seen.at < inquiry.startOf(seen.node, now.seen->at);
    };
    return inquiry.evidence.run.knows(raft::trace::Known::Persister) && change != nullptr
        && std::ranges::contains(change->unsaved, variable)
        && inquiry.latest(witness::persist, now.seen->node, isBetween) == nullptr;
}

StateBreaches findLosses(const Inquiry& inquiry, const StateHistory& history, bool wantsUnpersisted)
{
    StateBreaches found;
    for (const auto& [node, list] : history.states) {
        for (std::size_t k = 1; k < list.size(); ++k) {
            const ProbedState &old = list[k - 1], &now = list[k];
            const std::optional<Loss> loss =
                now.before == nullptr ? lossIn(inquiry, history, old, now) : std::nullopt;
            if (!loss || wasNeverPersisted(inquiry, old, now, loss->variable) != wantsUnpersisted)
                continue;
            StateBreach& breach = found.emplace_back(StateBreach{
                node,
                now.seen->at,
                {loss->claim},
                writerOf(&old, loss->variable),
                nullptr,
                std::min(now.base() < old.base() ? now.base() : old.lastIndex(), now.lastIndex()).next(),
                now.base() < old.base() ? Index(Index::limit) : old.lastIndex(),
                old.term.value_or(Term())});
            if (wantsUnpersisted) {
                breach.evidence.push_back(reads::neverPersisted({breach.where.report->at.n, now.seen->at.n},
                                                                node, history.nameOf(loss->variable)));
                continue;
            }
            // The write itself was persisted, so the place is the restart.
            breach.where = {inquiry.latest(
                witness::made, node, [&](const Sighting& seen) { return seen.count == now.seen->count; })};
        }
    }
    std::ranges::stable_sort(found, {}, &StateBreach::at);
    return found;
}

// Where each snapshot's bytes were seen.
class BytesTrail {
public:
    struct Stop : probed::SnapshotBytes {
        const Sighting* seen = nullptr;
    };

    explicit BytesTrail(const Inquiry& inquiry)
    {
        for (const Sighting* seen : inquiry.all(witness::snapshotBytes)) {
            if (const std::optional<probed::SnapshotBytes> bytes = probed::parseSnapshotBytes(seen->text))
                stops.push_back({*bytes, seen});
        }
    }

    // What Snapshot() got for this index, unless these are the bytes that it got on some node. Their bytes may differ.
    const Stop* contradicting(const Stop& stop, Index index) const
    {
        const auto isGiven = [&](const Stop& other) {
            return other.stage == BytesStage::Give && other.seen->index == index;
        };
        const Stop* same =
            last([&](const Stop& other) { return isGiven(other) && other.checksum == stop.checksum; });
        return same != nullptr ? nullptr : firstBefore(stop, isGiven);
    }

    // The same bytes as Snapshot() got them, if it was never called with this index.
    const Stop* shifted(const Stop& stop) const
    {
        const auto isGiven = [&](const Stop& other) {
            return other.stage == BytesStage::Give && other.seen->index == stop.seen->index;
        };
        return last(isGiven) != nullptr ? nullptr : firstBefore(stop, [&](const Stop& other) {
            return other.stage == BytesStage::Give && other.checksum == stop.checksum;
        });
    }

    const Stop* firstBefore(const Stop& end, const std::function<bool(const Stop&)>& fits) const
    {
        const auto found = std::ranges::find_if(stops, fits);
        return found != stops.end() && found->seen->at < end.seen->at ? &*found : nullptr;
    }

    const Stop* last(const std::function<bool(const Stop&)>& fits) const
    {
        const auto found = std::find_if(stops.rbegin(), stops.rend(), fits);
        return found != stops.rend() ? &*found : nullptr;
    }

    std::vector<Stop> stops;
};

// A lab may wrap the bytes on their way, so only wrong ones that reach the service are traced back.
StateBreaches findWrongApplies(const Inquiry& inquiry, const StateHistory& history, bool wantsSender)
{
    const BytesTrail trail(inquiry);
    StateBreaches found;
    for (const BytesTrail::Stop& applied : trail.stops) {
        const Sighting& seen = *applied.seen;
        if (applied.stage != BytesStage::Apply)
            continue;
        const BytesTrail::Stop* shifted = trail.shifted(applied);
        const BytesTrail::Stop* given =
            shifted != nullptr ? shifted : trail.contradicting(applied, seen.index);
        if (given == nullptr)
            continue;
        const BytesTrail::Stop* sent = trail.last([&](const BytesTrail::Stop& other) {
            return other.stage == BytesStage::Send && other.checksum == applied.checksum
                && other.seen->index == seen.index && given->seen->at < other.seen->at
                && other.seen->at < seen.at;
        });
        if ((sent != nullptr) != wantsSender)
            continue;
        const Sighting& wrong = wantsSender ? *sent->seen : seen;
        const Events events{wrong.at.n, given->seen->at.n};
        const auto& other = wantsSender ? reads::sentOtherBytes : reads::appliedOtherBytes;
        found.push_back({wrong.node,
                         wrong.at,
                         {shifted != nullptr
                              ? reads::shiftedBytes(events, wrong.node, wrong.index, given->seen->index)
                              : other(events, wrong.node, {wrong.count}, wrong.index, {given->seen->count})},
                         wantsSender ? Whereabouts{&wrong}
                                     : writerOf(history.at(seen.node, seen.at.n), Variable::Snapshot)});
    }
    return found;
}

// A snapshot only removes entries. It never moves the end of the log, except to its own last index.
StateBreaches findMovedLogs(const StateHistory& history, bool wantsInstalled)
{
    StateBreaches found;
    for (const auto& [node, list] : history.states) {
        for (const ProbedState& state : list) {
            const ProbedState* before = state.before;
            if (before == nullptr || state.base() <= before->base() || !history.trustsLog(state)
                || !before->last || state.seen->detail.starts_with("Snapshot ") == wantsInstalled)
                continue;
            const Index end = state.lastIndex(), expected = std::max(before->lastIndex(), state.base());
            // A handler may go on to append or replace entries, but one that installs a snapshot has been sent none.
            const auto installs = [&](const Handling& each) {
                return each.handled->count == state.seen->count && each.rpc->kind == Rpc::Kind::Snapshot
                    && each.rpc->last.index == state.base();
            };
            if (wantsInstalled ? end <= expected || std::ranges::none_of(history.handlings, installs)
                               : end == expected)
                continue;
            const Events events{state.seen->at.n, before->seen->at.n};
            found.push_back({node,
                             state.seen->at,
                             {reads::logMoved(events, node, state.base(), before->lastIndex(), end)},
                             {state.seen, Variable::Snapshot},
                             nullptr,
                             state.base().next()});
        }
    }
    return found;
}

bool endsInCrash(const Inquiry& inquiry, const ProbedState& state)
{
    const NodeId& node = state.seen->node;
    const raft::trace::NodeState* now = inquiry.evidence.state.node(node);
    return state.after == nullptr
        && ((now != nullptr && !now->up) || inquiry.startOf(node, inquiry.end) > state.seen->at);
}

} // namespace

StateBreaches checkChangesArePersisted(const Inquiry& inquiry, const StateHistory& history)
{
    return findLosses(inquiry, history, true);
}

StateBreaches checkStateIsRestored(const Inquiry& inquiry, const StateHistory& history)
{
    return findLosses(inquiry, history, false);
}

// Some labs install a snapshot only when the service asks, or refuse it while they apply entries.
StateBreaches checkSnapshotIsInstalled(const Inquiry& inquiry, const StateHistory& history)
{
    StateBreaches found;
    std::map<NodeId, std::size_t> tries;
    for (const Handling& each : history.handlings) {
        const Rpc& rpc = *each.rpc;
        const ProbedState* last =
            rpc.kind == Rpc::Kind::Snapshot ? history.at(rpc.to, inquiry.end.n) : nullptr;
        if (last == nullptr || !last->last || !history.trusts(Variable::Snapshot)
            || each.after->term != rpc.term || inquiry.startOf(rpc.to, inquiry.end) > rpc.delivered
            || last->base() > rpc.last.index || last->has(rpc.last)
            || (last->base() == rpc.last.index && last->termAt(rpc.last.index).isZero())
            || rpc.last.term.isZero() || inquiry.since(rpc.answered) < threshold::electionRound
            || ++tries[rpc.to] < threshold::repeats)
            continue;
        found.push_back(
            {rpc.to,
             inquiry.end,
             {reads::lacksSnapshot({rpc.sent.n, last->seen->at.n}, rpc.to, rpc.last.index, rpc.last.term)},
             {each.handled, Variable::Snapshot}});
    }
    return found;
}

StateBreaches checkSnapshotAdvances(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    return judgeChanges(history, Variable::Snapshot,
                        [&](const ProbedState& before, const ProbedState& after) -> std::optional<Claim> {
                            if (after.base().isZero() || after.base() >= before.base()
                                || !history.trusts(Variable::Snapshot))
                                return std::nullopt;
                            return reads::snapshotWentBack({after.seen->at.n, before.seen->at.n},
                                                           after.seen->node, before.base(), after.base());
                        });
}

StateBreaches checkOldLogIsDiscarded(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    return findMovedLogs(history, true);
}

StateBreaches checkCompactionKeepsIndexes(const Inquiry& /*inquiry*/, const StateHistory& history)
{
    return findMovedLogs(history, false);
}

StateBreaches checkSentBytes(const Inquiry& inquiry, const StateHistory& history)
{
    return findWrongApplies(inquiry, history, true);
}

StateBreaches checkAppliedBytes(const Inquiry& inquiry, const StateHistory& history)
{
    return findWrongApplies(inquiry, history, false);
}

// A lab may save the bytes in a wrapper of its own, so only no bytes, or those of another index, are surely wrong.
StateBreaches checkSavedBytes(const Inquiry& inquiry, const StateHistory& history)
{
    const BytesTrail trail(inquiry);
    StateBreaches found;
    for (const auto& [node, list] : history.states) {
        for (std::size_t k = 0; k < list.size() && inquiry.evidence.run.knows(raft::trace::Known::Persister);
             ++k) {
            const ProbedState& state = list[k];
            if (state.base().isZero() || !endsInCrash(inquiry, state) || mayLackItsSnapshotOnDisk(state))
                continue;
            const Mark restart =
                k + 1 < list.size() ? inquiry.startOf(node, list[k + 1].seen->at) : inquiry.end;
            const BytesTrail::Stop* saved = trail.last([&](const BytesTrail::Stop& stop) {
                return stop.seen->node == state.seen->node && stop.seen->at < restart
                    && (stop.stage == BytesStage::Persist || stop.stage == BytesStage::Restore);
            });
            const auto isGiven = [&](const BytesTrail::Stop& stop) {
                return stop.stage == BytesStage::Give && stop.checksum == saved->checksum;
            };
            // A snapshot that was saved and then deleted is followed to its cause without the probes.
            const auto isSaved = [&](const BytesTrail::Stop& stop) {
                return stop.stage == BytesStage::Persist && stop.seen->node == saved->seen->node
                    && stop.seen->count != 0 && stop.seen->at < saved->seen->at;
            };
            if (saved == nullptr
                || (saved->seen->count == 0 ? trail.last(isSaved) != nullptr
                                            : trail.last(isGiven) == nullptr))
                continue;
            const BytesTrail::Stop* given = trail.contradicting({*saved, state.seen}, state.base());
            if (given == nullptr)
                continue;
            const Whereabouts moved = writerOf(&state, Variable::Snapshot);
            const bool isOverwritten =
                saved->seen->count != 0 && (moved.report == nullptr || saved->seen->at > moved.report->at);
            const Events events{saved->seen->at.n, given->seen->at.n, state.seen->at.n};
            found.push_back({node,
                             state.seen->at,
                             {reads::savedOtherBytes(events, node, Bytes{saved->seen->count}, state.base(),
                                                     Bytes{given->seen->count})},
                             isOverwritten ? Whereabouts{saved->seen} : moved});
        }
    }
    std::ranges::stable_sort(found, {}, &StateBreach::at);
    return found;
}

} // namespace addon::diagnosis
