// SPDX-License-Identifier: MIT
// Why a follower of another program does not catch up with its leader.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace addon::diagnosis {

namespace {

// What the leaders sent a follower that lacks the awaited entry, during the last wait.
struct Repair {
    NodeId follower;
    LogPosition awaited;
    Rpcs sent;
    Rpcs rejected; // since it last got further
};

Repair repairOf(const Inquiry& inquiry, const NodeId& follower, LogPosition awaited)
{
    Repair repair{
        follower,
        awaited,
        where(inquiry.recent, [&](const Rpc& rpc) { return !rpc.isBallot() && rpc.to == follower; }),
        {}};
    Index furthest;
    for (const Rpc* rpc : repair.sent) {
        // Some programs accept heartbeats without a check, so only entries and snapshots count.
        if (rpc->isAccepted && rpc->last != rpc->previous && rpc->last.index > furthest) {
            furthest = rpc->last.index;
            repair.rejected.clear();
        } else if (rpc->isMismatch()) {
            repair.rejected.push_back(rpc);
        }
    }
    return repair;
}

Events sendsOf(const Rpcs& rpcs)
{
    return rpcs | std::views::transform([](const Rpc* rpc) { return rpc->sent.n; })
        | std::ranges::to<Events>();
}

Events repliesOf(const Rpcs& rpcs)
{
    return rpcs | std::views::transform([](const Rpc* rpc) { return rpc->answered.n; })
        | std::ranges::to<Events>();
}

Claim toldRejection(const Rpc& rpc)
{
    return says::rejected({rpc.answered.n}, rpc.to, rpc.previous.index);
}

// A follower that accepts each new snapshot may well have acknowledged the awaited entry, and still never catch up.
Suspected examineSnapshotRejections(const Inquiry& inquiry)
{
    constexpr std::size_t minRounds = 3; // a program may install a snapshot a moment after its reply
    for (const NodeId& follower : inquiry.isReadable ? inquiry.group : Nodes()) {
        const Mark started = inquiry.startOf(follower, inquiry.end);
        std::map<LogPosition, const Rpc*> accepted;
        Rpcs refused;
        for (const Rpc* rpc :
             inquiry.rpcsWhere([&](const Rpc& each) { return each.to == follower && each.sent > started; })) {
            if (rpc->kind == Rpc::Kind::Snapshot && rpc->isAccepted)
                accepted.try_emplace(rpc->last, rpc);
            const auto offer = accepted.find(rpc->previous);
            if (rpc->isMismatch() && offer != accepted.end() && offer->second->answered < rpc->sent)
                refused.push_back(rpc);
            else if (rpc->isAccepted && rpc->hasEntries())
                refused.clear();
        }
        if (refused.size() < minRounds || !inquiry.lasts(refused.back()->sent))
            continue;
        const Rpc &last = *refused.back(), &offer = *accepted[last.previous];
        if (const Sighting* own = inquiry.snapshotOf(follower, last.sent);
            own != nullptr && own->index > last.previous.index)
            return {{"rejects-before-snapshot", {follower, {toldSnapshot(*own), toldRejection(last)}}}};
        return {{"snapshot-not-installed",
                 {follower,
                  {says::sentSnapshot({offer.sent.n}, offer.from, follower, offer.last.index),
                   toldRejection(last),
                   says::rejectedAfterSnapshot(repliesOf(refused), follower, refused.size())}}}};
    }
    return std::nullopt;
}

Suspected examineSnapshots(const Inquiry&, const Repair& repair)
{
    Rpcs offers = where(repair.sent, [](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Snapshot && rpc.isAccepted && rpc.returned;
    });
    if (offers.empty())
        return std::nullopt;
    const Rpc* last = offers.back();
    offers = where(offers, [&](const Rpc& rpc) { return rpc.term == last->term && rpc.last == last->last; });
    const bool hasMovedOn = std::ranges::any_of(repair.sent, [&](const Rpc* rpc) {
        return rpc->hasEntries() && rpc->sent > offers.front()->sent
            && rpc->previous.index >= last->last.index;
    });
    if (hasMovedOn || offers.size() < threshold::repeats
        || last->sent.t - offers.front()->returned.t < threshold::fewHeartbeats)
        return std::nullopt;
    return {
        {"nextindex-stuck-after-snapshot",
         {last->from,
          {says::resentSnapshot(sendsOf(offers), last->from, last->to, last->last.index, offers.size())}}}};
}

// No entry with the rejected index and term ever existed, although one with that index did.
Suspected examinePreviousTerm(const Inquiry& inquiry, const Repair& repair)
{
    constexpr std::size_t minRejections = 3; // an entry that a leader adds by itself may never have been sent
    const auto& entries = inquiry.ledger.entries;
    std::set<LogPosition> started;
    std::set<Index> indexes;
    for (const Sighting* start : inquiry.all(witness::start))
        started.insert({start->term, start->index});
    for (const auto& entry : entries)
        indexes.insert(entry.first.index);
    const Rpcs misnamed = where(repair.rejected, [&](const Rpc& rpc) {
        return indexes.contains(rpc.previous.index) && !entries.contains(rpc.previous)
            && !started.contains(rpc.previous);
    });
    if (misnamed.size() < minRejections || 2 * misnamed.size() < repair.rejected.size()
        || inquiry.ledger.firstUnreadable)
        return std::nullopt;
    const Rpc& last = *misnamed.back();
    Detection detection{
        last.from,
        {toldPrevious(last), says::noSuchEntry({last.sent.n}, last.previous.index, last.previous.term)}};
    const Sighting* snapshot = inquiry.snapshotOf(last.from, last.sent);
    if (snapshot != nullptr)
        detection.evidence.push_back(toldSnapshot(*snapshot));
    // The monitor takes a prevLogTerm at its word, and concludes that the leader lacks the true entry.
    const Violation* lacking = inquiry.firstViolation("led-without-committed-entry");
    if (lacking != nullptr && std::ranges::contains(misnamed, lacking->at, &Rpc::sent)) {
        detection.explains = lacking->at.n;
        detection.bearing = Bearing::Instead;
    }
    return {{snapshot != nullptr ? Code("snapshot-off-by-one") : Code("wrong-prevlogterm"), detection}};
}

// The requests that do not go below the lowest prevLogIndex of their term, although its rejection had come back.
Rpcs futileRetries(const Inquiry& inquiry, const Repair& repair)
{
    // A program may give up on a reply that takes longer.
    constexpr Duration promptly = std::chrono::milliseconds(120);
    std::map<Term, const Rpc*> firsts;
    for (const Rpc* rpc : repair.rejected)
        firsts.try_emplace(rpc->term, rpc);
    Rpcs futile;
    for (const auto& [term, first] : firsts) {
        const Rpcs sent = where(inquiry.requestsOf(first->from, term), [&](const Rpc& rpc) {
            return rpc.to == repair.follower && rpc.sent >= first->sent && !rpc.isBare()
                && (rpc.last != rpc.previous || !rpc.isAccepted);
        });
        if (sent.empty())
            continue;
        const Index lowest = (*std::ranges::min_element(sent, {}, [](const Rpc* rpc) {
                                 return rpc->previous.index;
                             }))->previous.index;
        Mark told;
        for (const Rpc* rpc : sent) {
            const bool isLowest = rpc->kind == Rpc::Kind::Append && rpc->previous.index == lowest;
            // Some programs send their heartbeats from the end of the log, whatever nextIndex is.
            if (told && told < rpc->sent && !rpc->isAccepted && (isLowest || rpc->hasEntries()))
                futile.push_back(rpc);
            if (!told && isLowest && rpc->isMismatch() && rpc->returned
                && rpc->returned.t - rpc->sent.t <= promptly)
                told = rpc->returned;
        }
    }
    return futile;
}

// Whether any leader has ever lowered a prevLogIndex after its rejection.
bool hasEverLowered(const Inquiry& inquiry)
{
    std::map<std::pair<Term, NodeId>, Index> rejected;
    return std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
        if (rpc.kind != Rpc::Kind::Append || rpc.isBare())
            return false;
        Index& before = rejected[{rpc.term, rpc.to}];
        const bool isLower = rpc.previous.index < before;
        before = rpc.isMismatch() ? rpc.previous.index : before;
        return isLower;
    });
}

std::optional<Detection> findUnsentSnapshot(const Inquiry& inquiry, const Repair& repair, const Rpc& last)
{
    const Sighting* snapshot = inquiry.snapshotOf(last.from, last.sent);
    const Index end = inquiry.logEndOf(repair.follower, inquiry.end).index;
    if (snapshot == nullptr || end >= snapshot->index || inquiry.lastRpc([&](const Rpc& rpc) {
            return rpc.kind == Rpc::Kind::Snapshot && rpc.to == repair.follower && rpc.sent >= inquiry.wait;
        }) != nullptr)
        return std::nullopt;
    return {{last.from,
             {toldSnapshot(*snapshot), says::logEndedBy({inquiry.end.n}, repair.follower, end),
              says::sentNoSnapshot({inquiry.wait.n, inquiry.end.n}, repair.follower,
                                   inquiry.since(inquiry.wait))}}};
}

Suspected examineRetries(const Inquiry& inquiry, const Repair& repair)
{
    const Rpcs futile = futileRetries(inquiry, repair);
    const Rpcs answered = where(futile, &Rpc::isMismatch);
    if (answered.size() < threshold::repeats
        || futile.back()->sent.t - futile.front()->sent.t < inquiry.patience(threshold::fewHeartbeats))
        return std::nullopt;
    const Rpc& last = *answered.back();
    const Index index = last.previous.index;
    const Claim retried = says::retriedInVain(sendsOf(futile), last.to, futile.size());
    if (const Sighting* own = inquiry.snapshotOf(last.to, last.sent); own != nullptr && index <= own->index)
        return {{"rejects-before-snapshot", {last.to, {toldSnapshot(*own), toldRejection(last), retried}}}};
    // By Log Matching, a follower that has an entry of a term has all that the same leader made before it.
    const Rpc* stored = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.to == last.to && rpc.hasEntries() && rpc.isAccepted && rpc.answered < last.sent;
    });
    const bool matches = stored != nullptr && stored->last.index >= index
        && (stored->term == last.term || stored->last.term == last.previous.term);
    if (matches || index.isZero()) {
        Detection detection{last.to, {toldRejection(last), retried}};
        if (matches)
            detection.evidence.insert(
                detection.evidence.begin(),
                says::acknowledged({stored->answered.n}, last.to, stored->last.index, stored->last.term));
        return {{"rejects-matching-request", detection}};
    }
    // The follower has confirmed this very entry to a heartbeat, so the leader need not go back any further.
    const Rpc* heartbeat = inquiry.lastRpc([&](const Rpc& rpc) {
        return rpc.kind == Rpc::Kind::Append && rpc.to == last.to && rpc.term == last.term && rpc.isAccepted
            && rpc.last == last.previous && !rpc.hasEntries() && rpc.answered < last.sent;
    });
    if (heartbeat != nullptr && last.hasEntries())
        return {{"prevlogterm-not-compared",
                 {last.to,
                  {says::acknowledged({heartbeat->answered.n}, last.to, index, last.previous.term),
                   toldRejection(last), retried}}}};
    const Sighting* snapshot = inquiry.snapshotOf(last.from, last.sent);
    if (const auto unsent = findUnsentSnapshot(inquiry, repair, last);
        unsent && index <= snapshot->index.next())
        return {{"snapshot-not-sent", *unsent}};
    return {{hasEverLowered(inquiry) ? Code("nextindex-stuck") : Code("nextindex-not-lowered"),
             {last.from, {toldRejection(last), retried}}}};
}

Suspected examineBacktracking(const Inquiry& inquiry, const Repair& repair)
{
    // The term in which the leader tried the most indexes shows its pace best.
    std::map<Term, std::set<Index>> tried;
    for (const Rpc* rpc : repair.rejected)
        tried[rpc->term].insert(rpc->previous.index);
    const auto most =
        std::ranges::max_element(tried, {}, [](const auto& each) { return each.second.size(); });
    if (!inquiry.hasFailed() || most == tried.end() || most->second.size() < threshold::repeats)
        return std::nullopt;
    const std::set<Index>& indexes = most->second;
    const Rpcs rejected = where(repair.rejected, [&](const Rpc& rpc) { return rpc.term == most->first; });
    const Index from = rejected.front()->previous.index, to = *indexes.begin();
    if (to >= from)
        return std::nullopt;
    const auto [first, last] = std::ranges::minmax(rejected, {}, &Rpc::answered);
    const auto byOne = std::ranges::count_if(
        indexes, [&](Index index) { return index < from && indexes.contains(index.next()); });
    const auto steps = std::ranges::count_if(indexes, [&](Index index) { return index < from; });
    // Each new leader begins again at the end of its log. If one leader would have finished at this pace even from
    // there, the elections are the obstacle, and the pace ranks after their causes.
    const Duration took = last->answered.t - first->answered.t;
    const Duration needed =
        took / static_cast<std::int64_t>(distance(to, from)) * static_cast<std::int64_t>(from.value());
    const bool wasInterrupted = tried.size() > 1 && needed < inquiry.since(inquiry.wait);
    return {{"backtracking-too-slow",
             {first->from,
              {says::loweredSlowly(repliesOf(rejected), repair.follower, rejected.size(), took, from, to)},
              weakIf(2 * byOne <= steps || wasInterrupted)}}};
}

// The follower accepts what it gets, but that is not the awaited entry.
Suspected examineAcceptances(const Inquiry& inquiry, const Repair& repair)
{
    const Rpc* leadership = inquiry.leadership;
    const Rpcs answered = where(repair.sent, [&](const Rpc& rpc) {
        return leadership != nullptr && rpc.term == leadership->term && rpc.returned
            && (rpc.isAccepted || !rpc.isBare())
            && (inquiry.command == nullptr || rpc.sent > inquiry.command->at);
    });
    if (answered.size() < threshold::repeats || !answered.back()->isAccepted)
        return std::nullopt;
    const Rpc& last = *answered.back();
    const Period unsent{answered.front()->sent, inquiry.end};
    if (std::ranges::any_of(repair.sent, [&](const Rpc* rpc) {
            return rpc->sent >= unsent.from && rpc->last != rpc->previous
                && rpc->last.index >= repair.awaited.index;
        }))
        return std::nullopt;
    Detection detection{last.from,
                        {says::acceptedUpTo({last.answered.n}, last.to, last.commit, last.last.index),
                         says::neverSentEntry({unsent.from.n, unsent.to.n}, last.from, last.to,
                                              repair.awaited.index, unsent.length())}};
    if (!inquiry.knowsLeaderCommit())
        detection.evidence.erase(detection.evidence.begin());
    const Rpcs same =
        where(answered, [&](const Rpc& rpc) { return rpc.isAccepted && rpc.last == last.last; });
    if (last.sent.t - same.front()->returned.t < inquiry.patience(threshold::fewHeartbeats)) {
        detection.bearing = Bearing::Weak;
        return inquiry.hasFailed() && last.hasEntries() ? Suspected({"replication-too-slow", detection})
                                                        : std::nullopt;
    }
    if (const auto snapshot = findUnsentSnapshot(inquiry, repair, last))
        return {{"snapshot-not-sent", *snapshot}};
    return {{last.hasEntries() ? Code("nextindex-not-advanced") : Code("entry-never-sent"), detection}};
}

// The signs come in the order of their strength, so that the follower with the clearest one decides.
Suspected examineLag(const Inquiry& inquiry)
{
    if (Suspected found = examineSnapshotRejections(inquiry))
        return found;
    const std::optional<LogPosition> awaited = awaitedEntry(inquiry);
    std::vector<Repair> repairs;
    for (const NodeId& follower : awaited ? followersWithout(inquiry, *awaited) : Nodes())
        repairs.push_back(repairOf(inquiry, follower, *awaited));
    for (const auto examine :
         {examineSnapshots, examinePreviousTerm, examineRetries, examineBacktracking, examineAcceptances}) {
        for (const Repair& repair : repairs) {
            if (Suspected found = examine(inquiry, repair))
                return found;
        }
    }
    return std::nullopt;
}

Detected detectMalformedRequest(const Inquiry& inquiry)
{
    const Rpc* request = inquiry.ledger.firstMalformed;
    if (request == nullptr)
        return std::nullopt;
    const bool explains = request->isAccepted && wrongCommand.has(inquiry.complaint.kind);
    return {{.node = request->from,
             .evidence = {says::sentDisordered({request->sent.n}, request->from, request->term)},
             .bearing = !inquiry.hasFailed() || explains ? Bearing::Instead : Bearing::Aside,
             .isProven = true}};
}

} // namespace

Examiners lagExaminers()
{
    return {
        {anyVerdict | noProgress, as("entries-do-not-fit", detectMalformedRequest)},
        {noProgress, examineLag},
    };
}

} // namespace addon::diagnosis
