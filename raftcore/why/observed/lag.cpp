// SPDX-License-Identifier: MIT
// Why a follower of another program does not catch up with its leader.
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>

namespace ui::why {

namespace {

// No entry with this index and term was ever sent, but one of another term was.
bool isMisnamed(const Inquiry& inquiry, LogPosition position)
{
    return !position.index.isZero() && !inquiry.ledger.entries.contains(position)
        && std::ranges::any_of(inquiry.ledger.entries,
                               [&](const auto& entry) { return entry.first.index == position.index; });
}

raft::Index snapshotOf(const Inquiry& inquiry, const raft::NodeId& node)
{
    const Sighting* taken = inquiry.latest(raft::trace::witness::snapshot, node);
    return std::max(taken != nullptr ? taken->index : raft::Index(),
                    inquiry.evidence.state.node(node)->log.baseIndex());
}

bool suspectMisnamed(Inquiry& inquiry, const Rpcs& answered)
{
    Rpcs rejected = answered;
    std::erase_if(rejected, [](const Rpc* rpc) { return rpc->isAccepted; });
    if (rejected.size() < 3 || !isMisnamed(inquiry, rejected.back()->previous))
        return false;
    const Rpc& last = *rejected.back();
    inquiry.suspect(
        snapshotOf(inquiry, last.from).isZero() ? "wrong-prevlogterm" : "snapshot-off-by-one", last.from,
        {last.sent.n},
        Tr::tr("The leader %1 sent prevLogTerm %2 with prevLogIndex %3, but no entry at that index has that "
               "term.")
            .arg(text::of(last.from), text::of(last.previous.term), text::of(last.previous.index)));
    return true;
}

bool suspectSnapshots(Inquiry& inquiry, const Rpcs& answered)
{
    Rpcs offers = answered;
    std::erase_if(offers, [](const Rpc* rpc) { return rpc->kind != Rpc::Kind::Snapshot; });
    if (offers.empty())
        return false;
    const Rpc& offer = *offers.back();
    std::erase_if(offers, [&](const Rpc* rpc) { return rpc->last != offer.last; });
    const auto next = std::ranges::find_if(answered, [&](const Rpc* rpc) {
        return rpc->kind == Rpc::Kind::Append && rpc->sent > offers.front()->returned
            && rpc->previous.index >= offer.last.index;
    });
    if (offers.size() < 3 || offers.back()->sent.t - offers.front()->sent.t < std::chrono::milliseconds(300)
        || (next != answered.end() && (*next)->isAccepted))
        return false;
    inquiry.suspect(
        next == answered.end() ? "nextindex-stuck-after-snapshot" : "snapshot-not-installed",
        next == answered.end() ? offer.from : offer.to, {offers.front()->sent.n, offer.sent.n},
        Tr::tr("%1 kept sending %2 the snapshot up to index %3 (%4 times), and no later entry was accepted.")
            .arg(text::of(offer.from), text::of(offer.to), text::of(offer.last.index),
                 text::of(offers.size())));
    return true;
}

bool suspectRejections(Inquiry& inquiry, const Rpcs& rejected)
{
    constexpr std::size_t many = 5;
    const Rpc &first = *rejected.front(), &last = *rejected.back();
    const Text leader = text::of(last.from), follower = text::of(last.to),
               took = text::duration(last.answered.t - first.sent.t);
    const Rpc& lowest =
        **std::ranges::min_element(rejected, {}, [](const Rpc* rpc) { return rpc->previous.index; });
    const raft::Index index = lowest.previous.index;
    const auto repeats = static_cast<std::size_t>(
        std::ranges::count(rejected, index, [](const Rpc* rpc) { return rpc->previous.index; }));
    const std::vector<std::uint64_t> events{lowest.answered.n, last.answered.n};
    if (repeats < many || last.sent.t - lowest.returned.t < std::chrono::milliseconds(300)) {
        if (rejected.size() < many || last.previous.index >= first.previous.index || !inquiry.hasFailed)
            return false;
        inquiry.suspect(
            "backtracking-too-slow", last.from, {first.answered.n, last.answered.n},
            Tr::tr("After %2 rejections in %1, the leader %3 had lowered prevLogIndex only from %4 to %5.")
                .arg(took, text::of(rejected.size()), leader, text::of(first.previous.index),
                     text::of(index)));
        return true;
    }
    const Text sign =
        Tr::tr("%1 rejected prevLogIndex %2 for %4 (%3 times), and the leader %5 never tried a lower index.")
            .arg(follower, text::of(index), text::of(repeats), took, leader);
    const auto& log = inquiry.evidence.state.node(last.to)->log;
    const bool matches = index.isZero() || (log.contains(index) && log.termAt(index) == lowest.previous.term);
    if (index < snapshotOf(inquiry, last.to))
        inquiry.suspect("rejects-before-snapshot", last.to, events, sign);
    else if (matches)
        inquiry.suspect(
            "rejects-matching-request", last.to, events,
            Tr::tr("%1 kept rejecting prevLogIndex %2 (%3 times), although its log matches there.")
                .arg(follower, text::of(index), text::of(repeats)));
    else if (index <= snapshotOf(inquiry, last.from).next() && !snapshotOf(inquiry, last.from).isZero())
        inquiry.suspect("snapshot-not-sent", last.from, events, sign);
    else
        inquiry.suspect(repeats == rejected.size() ? "nextindex-not-lowered" : "nextindex-stuck", last.from,
                        events, sign);
    // The trace shows no term at index 0, so the request may be at fault there.
    if (index.isZero())
        inquiry.suspect("wrong-prevlogterm", last.from, events, {});
    return true;
}

bool suspectAcceptances(Inquiry& inquiry, const Rpcs& answered, LogPosition awaited)
{
    const Rpc& last = *answered.back();
    const Sighting* start = inquiry.latest(raft::trace::witness::start, last.from,
                                           [&](const Sighting& seen) { return seen.index == awaited.index; });
    const auto first = std::ranges::find_if(answered, [&](const Rpc* rpc) {
        return rpc->isAccepted && rpc->last == last.last && (start == nullptr || rpc->sent > start->at);
    });
    if (first == answered.end())
        return false;
    const Text leader = text::of(last.from), follower = text::of(last.to);
    const raft::Duration took = last.sent.t - (*first)->returned.t;
    if (took >= std::chrono::milliseconds(inquiry.hasFailed ? 400 : 1'500)) {
        const bool needsSnapshot =
            inquiry.evidence.state.node(last.to)->log.lastIndex() < snapshotOf(inquiry, last.from);
        inquiry.suspect(needsSnapshot           ? "snapshot-not-sent"
                            : last.hasEntries() ? "nextindex-not-advanced"
                                                : "entry-never-sent",
                        last.from, {(*first)->answered.n, last.answered.n},
                        Tr::tr("%1 accepted every request for %2, but the leader %3 never sent it entry %4.")
                            .arg(follower, text::duration(took), leader, text::of(awaited.index)));
        return true;
    }
    if (!inquiry.hasFailed || answered.size() < 8 || !last.hasEntries())
        return false;
    inquiry.suspect("replication-too-slow", last.from, {answered.front()->sent.n, last.answered.n},
                    Tr::tr("After %1 requests, %2 had only reached entry %3.")
                        .arg(text::of(answered.size()), follower, text::of(last.last.index)));
    return true;
}

} // namespace

// A follower that is never repaired may also be the one that keeps deposing the leaders.
void inquireLagOfAllTerms(Inquiry& inquiry, const raft::NodeId& follower)
{
    const Rpcs answered = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return !rpc.isBallot() && rpc.to == follower && rpc.sent > inquiry.calm && rpc.returned
            && rpc.replyTerm <= rpc.term;
    });
    Rpcs repeated;
    for (std::size_t k = 1; k < answered.size(); ++k) {
        const Rpc &before = *answered[k - 1], &rpc = *answered[k];
        if (rpc.isAccepted && rpc.hasEntries())
            repeated.clear();
        else if (before.isRejected() && before.term == rpc.term && before.returned < rpc.sent
                 && rpc.previous.index >= before.previous.index)
            repeated.push_back(&rpc);
    }
    if (repeated.size() < 10)
        return;
    inquiry.miss(Tr::tr("%1 never caught up.").arg(text::of(follower)));
    if (!suspectMisnamed(inquiry, repeated))
        inquiry.suspect(
            "nextindex-not-lowered", repeated.back()->from,
            {repeated.front()->sent.n, repeated.back()->sent.n},
            Tr::tr("%1 times, a leader answered a rejection by %2 with a prevLogIndex that was no lower.")
                .arg(text::of(repeated.size()), text::of(follower)));
}

bool inquireLag(Inquiry& inquiry, const raft::NodeId& follower, LogPosition awaited, Mark from)
{
    const Rpc& reign = *inquiry.reign;
    const Rpcs answered = inquiry.rpcsWhere([&](const Rpc& rpc) {
        return !rpc.isBallot() && rpc.from == reign.from && rpc.to == follower && rpc.term == reign.term
            && rpc.sent >= from && rpc.returned && rpc.replyTerm <= rpc.term;
    });
    if (answered.empty())
        return false;
    // Some programs accept heartbeats without a check, so only accepted entries end a series of rejections.
    Rpcs rejected(std::find_if(answered.rbegin(), answered.rend(),
                               [](const Rpc* rpc) {
                                   return rpc->isAccepted && rpc->hasEntries()
                                       && rpc->kind == Rpc::Kind::Append;
                               })
                      .base(),
                  answered.end());
    // A leader may also go in circles: it repairs the follower up to an entry, and is rejected right after that entry.
    const auto furthest = std::ranges::max_element(answered, {}, [](const Rpc* rpc) {
        return rpc->isAccepted && rpc->hasEntries() ? rpc->last.index : raft::Index();
    });
    Rpcs circling(furthest, answered.end());
    std::erase_if(circling, [&](const Rpc* rpc) {
        return rpc->isAccepted || rpc->previous.index != (*furthest)->last.index;
    });
    if ((*furthest)->isAccepted && circling.size() > rejected.size())
        rejected = circling;
    std::erase_if(rejected, [](const Rpc* rpc) { return rpc->isAccepted; });
    const bool lacksSnapshot =
        rejected.size() >= 5
        && inquiry.evidence.state.node(follower)->log.lastIndex() < snapshotOf(inquiry, reign.from)
        && inquiry
               .rpcsWhere([&](const Rpc& rpc) {
                   return rpc.kind == Rpc::Kind::Snapshot && rpc.to == follower && rpc.sent >= from;
               })
               .empty()
        && std::ranges::any_of(
            rejected, [&](const Rpc* rpc) { return rpc->previous.index <= snapshotOf(inquiry, reign.from); });
    if (lacksSnapshot && inquiry.since(rejected.front()->sent) > std::chrono::seconds(1))
        inquiry.suspect(
            "snapshot-not-sent", reign.from, {rejected.back()->answered.n},
            Tr::tr("The leader %1 has a snapshot up to index %2, and never sent it to %3.")
                .arg(text::of(reign.from), text::of(snapshotOf(inquiry, reign.from)), text::of(follower)));
    const bool isFound = suspectMisnamed(inquiry, answered) || suspectSnapshots(inquiry, answered)
        || (!rejected.empty() && suspectRejections(inquiry, rejected))
        || (answered.back()->isAccepted && suspectAcceptances(inquiry, answered, awaited));
    if (isFound || inquiry.hasFailed)
        inquiry.miss(Tr::tr("There was no agreement on entry %1, because %2 never caught up.")
                         .arg(text::of(awaited.index), text::of(follower)));
    return isFound;
}

} // namespace ui::why
