// SPDX-License-Identifier: MIT
// Follows one entry of another program from Start() to its commit.
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>

namespace ui::why {

namespace {

// The tester names its command, as in "one(104) failed to reach agreement". It may be cut off.
const Sighting* awaitedStart(const Inquiry& inquiry)
{
    constexpr std::size_t enough = 100;
    const std::size_t open = inquiry.message.find("one(");
    if (open == std::string::npos)
        return inquiry.latest(raft::trace::witness::start, {},
                              [&](const Sighting& seen) { return seen.at > inquiry.calm; });
    const std::string rest = inquiry.message.substr(open + 4);
    return inquiry.latest(raft::trace::witness::start, {}, [&](const Sighting& seen) {
        return rest.starts_with(seen.text.size() > enough ? seen.text.substr(0, enough) : seen.text + ')');
    });
}

// The message may put the entry at another index than Start() did.
LogPosition positionOf(const Inquiry& inquiry, const Sighting& start)
{
    LogPosition found{start.term, start.index};
    for (const auto& [position, entry] : inquiry.ledger.entries) {
        if (position.term == start.term && entry->data == start.text)
            found = position;
    }
    return found;
}

bool hasEntry(const raft::trace::NodeState& node, LogPosition entry)
{
    return entry.index <= node.log.baseIndex()
        || (node.log.contains(entry.index) && node.log.termAt(entry.index) == entry.term);
}

bool suspectDeafLeader(Inquiry& inquiry)
{
    for (const raft::NodeId& node : inquiry.group) {
        const Rpcs told = inquiry.rpcsWhere([&](const Rpc& rpc) {
            return rpc.from == node && !rpc.isBallot() && rpc.returned > inquiry.calm
                && rpc.replyTerm > rpc.term;
        });
        // A node that has named a later term did step down, and only repeats its old requests.
        if (told.empty() || std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
                return (rpc.from == node && rpc.term > told.back()->term)
                    || (rpc.to == node && rpc.replyTerm > told.back()->term);
            }))
            continue;
        const auto first = std::ranges::find(told, told.back()->term, &Rpc::term);
        const Sighting* start = inquiry.latest(raft::trace::witness::start, node, [&](const Sighting& seen) {
            return seen.term == (*first)->term;
        });
        const Mark last = start != nullptr ? std::max(start->at, told.back()->sent) : told.back()->sent;
        if (last.t - (*first)->returned.t < std::chrono::milliseconds(inquiry.hasFailed ? 300 : 5'000))
            continue;
        inquiry.suspect("leader-ignores-higher-term", node, {(*first)->returned.n, last.n},
                        Tr::tr("%4 after %1 had heard of term %2, it still acted as leader of term %3.")
                            .arg(text::of(node), text::of((*first)->replyTerm), text::of((*first)->term),
                                 text::duration(last.t - (*first)->returned.t)));
        return true;
    }
    return false;
}

bool suspectSilence(Inquiry& inquiry, const raft::NodeId& follower)
{
    const Rpc& reign = *inquiry.reign;
    const Rpcs sent = inquiry.rpcsWhere(
        [&](const Rpc& rpc) { return !rpc.isBallot() && rpc.from == reign.from && rpc.term == reign.term; });
    const auto last =
        std::find_if(sent.rbegin(), sent.rend(), [&](const Rpc* rpc) { return rpc->to == follower; });
    const Mark from = std::max(inquiry.calm, last == sent.rend() ? reign.sent : (*last)->sent);
    if (inquiry.since(from) < std::chrono::milliseconds(inquiry.hasFailed ? 1'000 : 3'000))
        return false;
    inquiry.miss(
        Tr::tr("%1 heard nothing from the leader %2.").arg(text::of(follower), text::of(reign.from)));
    Text sign = Tr::tr("The leader %1 sent %2 nothing for %3.")
                    .arg(text::of(reign.from), text::of(follower), text::duration(inquiry.since(from)));
    const bool waits = !sent.back()->returned || (last != sent.rend() && !(*last)->returned);
    if (waits)
        addSentence(sign, Tr::tr("Another of its requests had got no reply."));
    inquiry.suspect(waits ? "leader-waits-for-reply" : "leader-fell-silent", reign.from, {from.n}, sign);
    return true;
}

// Returns true if the leader has announced the commit.
bool inquireCommit(Inquiry& inquiry, LogPosition awaited, const Sighting* start)
{
    const Rpc& reign = *inquiry.reign;
    const Rpcs sent = inquiry.rpcsWhere(
        [&](const Rpc& rpc) { return !rpc.isBallot() && rpc.from == reign.from && rpc.term == reign.term; });
    if (std::ranges::any_of(sent, [&](const Rpc* rpc) { return rpc->commit >= awaited.index; }))
        return true;
    std::vector<raft::NodeId> holders{reign.from};
    Mark acknowledged;
    for (const Rpc* rpc : sent) {
        if (!rpc->isAccepted || !rpc->returned || rpc->last.index < awaited.index
            || isAmong(holders, rpc->to))
            continue;
        holders.push_back(rpc->to);
        acknowledged =
            holders.size() <= inquiry.majority ? std::max(acknowledged, rpc->returned) : acknowledged;
    }
    if (holders.size() < inquiry.majority
        || sent.back()->sent.t - acknowledged.t < std::chrono::milliseconds(inquiry.hasFailed ? 300 : 1'500))
        return false;
    const Text index = text::of(awaited.index), leader = text::of(reign.from);
    if (awaited.term < reign.term) {
        if (inquiry.hasFailed)
            inquiry.miss(
                Tr::tr(
                    "Entry %1 is from an earlier term, so the leader %2 may commit it only with a new entry.")
                    .arg(index, leader));
        return false;
    }
    std::ranges::sort(holders);
    inquiry.miss(Tr::tr("Entry %1 reached a majority, but the leader %2 never announced its commit.")
                     .arg(index, leader));
    const Sighting* applied = start == nullptr
        ? nullptr
        : inquiry.latest(raft::trace::witness::apply, reign.from, [&](const Sighting& seen) {
              return seen.text == start->text && seen.index == start->index;
          });
    const bool needsAll =
        holders.size() < inquiry.evidence.state.nodes.size() && !inquiry.evidence.state.highestCommit.isZero()
        && std::ranges::all_of(
            inquiry.evidence.state.nodes,
            [&](const raft::trace::NodeState& node) { return node.log.lastIndex() >= sent.back()->commit; });
    inquiry.suspect(applied != nullptr ? "leadercommit-not-sent"
                        : needsAll     ? "commit-needs-too-many"
                                       : "commit-not-advanced",
                    reign.from, {acknowledged.n, sent.back()->sent.n},
                    Tr::tr("%1 had entry %2 of the current term, and leaderCommit was still %3 after %4.")
                        .arg(text::nodes(holders), index, text::of(sent.back()->commit),
                             text::duration(sent.back()->sent.t - acknowledged.t)));
    if (needsAll && applied == nullptr)
        inquiry.suspect("commit-not-advanced", reign.from, {acknowledged.n}, {});
    return false;
}

} // namespace

void inquireAgreement(Inquiry& inquiry)
{
    const Sighting* start = awaitedStart(inquiry);
    const Rpc* reign = inquiry.reign;
    if (suspectDeafLeader(inquiry))
        inquiry.miss(Tr::tr("A former leader did not step down."));
    // A leader that has had a second to work has no excuse, whatever came before it.
    const bool isSettled = reign != nullptr && inquiry.since(reign->sent) >= std::chrono::seconds(1);
    const bool isOrphan =
        start != nullptr && (reign == nullptr || start->node != reign->from || start->term != reign->term);
    if (reign == nullptr)
        inquireNoLeader(inquiry);
    for (const raft::NodeId& follower : isSettled ? std::vector<raft::NodeId>() : inquiry.group)
        inquireLagOfAllTerms(inquiry, follower);
    if ((!isSettled || isOrphan)
        && inquireLostLeaders(inquiry, start != nullptr ? std::min(start->at, inquiry.calm) : inquiry.calm))
        inquiry.miss(Tr::tr("The leader kept changing, although nothing had cut it off."));
    if (reign == nullptr)
        return;

    const raft::trace::ClusterState& state = inquiry.evidence.state;
    const raft::trace::NodeState& leader = *state.node(reign->from);
    if (isOrphan && !hasEntry(leader, positionOf(inquiry, *start))) {
        inquiry.miss(
            Tr::tr("%1 took the command in term %2, but lost its leadership before the entry was committed.")
                .arg(text::of(start->node), text::of(start->term)));
        start = nullptr;
    }
    const LogPosition awaited = start != nullptr ? positionOf(inquiry, *start)
                                                 : LogPosition{leader.log.lastTerm(), leader.log.lastIndex()};
    const Mark from = std::max(inquiry.calm, reign->sent);
    for (const raft::NodeId& follower : inquiry.group) {
        if (follower != reign->from && !suspectSilence(inquiry, follower) && !awaited.index.isZero()
            && !hasEntry(*state.node(follower), awaited))
            inquireLag(inquiry, follower, awaited, from);
    }
    // Without a tester's command, the entry of this term that has waited longest for its commit tells most.
    LogPosition due = awaited;
    while (start == nullptr && due.term == reign->term && due.index > leader.commitIndex.next()
           && leader.log.termAt(due.index.previous()) == due.term)
        due.index = due.index.previous();
    if (!due.index.isZero() && inquireCommit(inquiry, due, start) && start != nullptr)
        inquireApplying(inquiry, *start, awaited.index);
}

// A test that ran out of time may have been making progress all along.
bool inquirePace(Inquiry& inquiry)
{
    namespace witness = raft::trace::witness;
    const Sighting* applied = inquiry.latest(witness::apply);
    if (applied == nullptr || inquiry.since(applied->at) > std::chrono::seconds(3))
        return false;
    inquiry.miss(Tr::tr("The test was still making progress."));
    std::vector<raft::Duration> waits;
    auto rpc = inquiry.ledger.rpcs.begin();
    for (const Sighting& start : inquiry.ledger.sightings) {
        if (start.what != witness::start)
            continue;
        // The request may be reported just before the Start() that caused it.
        rpc = std::find_if(rpc, inquiry.ledger.rpcs.end(), [&](const Rpc& each) {
            return each.sent.t > start.at.t - std::chrono::milliseconds(2) && each.hasEntries();
        });
        if (rpc != inquiry.ledger.rpcs.end())
            waits.push_back(rpc->sent.t - start.at.t);
    }
    std::ranges::sort(waits);
    if (!waits.empty() && waits[waits.size() / 2] > std::chrono::milliseconds(20))
        inquiry.suspect("replication-too-slow", {}, {applied->at.n},
                        Tr::tr("A command waited about %1 before it was sent.")
                            .arg(text::duration(waits[waits.size() / 2])));
    inquireLostLeaders(inquiry, Mark(), 10);
    if (inquiry.says("timed out"))
        inquiry.suspect("time-limit", {}, {applied->at.n},
                        Tr::tr("This test had run for %1.").arg(text::duration(inquiry.end)));
    return true;
}

// "too many RPCs (412) for 1 second of idleness", "too many RPC bytes"
void inquireTraffic(Inquiry& inquiry)
{
    std::map<std::pair<raft::NodeId, raft::Term>, const Rpc*> acknowledged;
    Rpcs repeated;
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        const Rpc*& best = acknowledged[{rpc.to, rpc.term}];
        if (rpc.hasEntries() && best != nullptr && rpc.previous.index < best->last.index
            && rpc.sent.t > best->returned.t + std::chrono::milliseconds(5))
            repeated.push_back(&rpc);
        if (!rpc.isBallot() && rpc.isAccepted && rpc.returned
            && (best == nullptr || rpc.last.index > best->last.index))
            best = &rpc;
    }
    if (repeated.size() >= 4)
        inquiry.suspect("nextindex-not-advanced", repeated.back()->from,
                        {repeated.front()->sent.n, repeated.back()->sent.n},
                        Tr::tr("%1 requests repeated entries that their receiver had acknowledged.")
                            .arg(text::of(repeated.size())));
    const Rpcs recent =
        inquiry.rpcsWhere([&](const Rpc& rpc) { return inquiry.since(rpc.sent) < std::chrono::seconds(1); });
    if (recent.empty())
        return;
    const std::size_t perPeer =
        recent.size() / std::max<std::size_t>(inquiry.evidence.state.nodes.size() - 1, 1);
    const bool areBallots = 2 * std::ranges::count_if(recent, &Rpc::isBallot) > std::ssize(recent);
    if (perPeer > 15)
        inquiry.suspect(
            areBallots ? "election-timeout-too-short" : "too-many-heartbeats", recent.back()->from,
            {recent.back()->sent.n},
            Tr::tr("In the last second, each node got about %1 requests.").arg(text::of(perPeer)));
    else if (inquiry.says("bytes"))
        inquiry.suspect("entries-sent-twice", recent.back()->from, {recent.back()->sent.n}, {});
}

} // namespace ui::why
