// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/progress.h"

#include "app/addons/outside/diagnosis/claimkinds.h"

#include <algorithm>

namespace addon::diagnosis {

std::vector<Rpcs> candidaciesIn(const Rpcs& rpcs)
{
    // Several detectors read the whole run for each candidacy.
    constexpr std::ptrdiff_t maxCandidacies = 100;
    std::vector<Rpcs> all;
    std::map<std::tuple<NodeId, Term, Rpc::Kind>, std::size_t> places;
    for (const Rpc* rpc : where(rpcs, &Rpc::isBallot)) {
        const auto [place, isNew] = places.try_emplace({rpc->from, rpc->term, rpc->kind}, all.size());
        // Pre-votes for one term may be asked for again and again.
        if (isNew
            || (rpc->kind == Rpc::Kind::PreVote
                && rpc->sent.t - all[place->second].back()->sent.t > threshold::scheduling)) {
            place->second = all.size();
            all.emplace_back();
        }
        all[place->second].push_back(rpc);
    }
    // A request may be sent long after its election began.
    std::erase_if(all, [](const Rpcs& asked) { return !asked.front()->opensElection; });
    all.erase(all.begin(), all.end() - std::min(maxCandidacies, std::ssize(all)));
    return all;
}

namespace {

// How many leaders the last wait had, if that is more than a fault and a split vote explain. Otherwise it is 0.
Count frequentLeaders(const Inquiry& inquiry)
{
    constexpr Count frequent = 3;
    Count elected = 0;
    for (const auto& [term, leaders] : inquiry.ledger.leaderships) {
        for (const auto& [node, requests] : leaders)
            elected +=
                requests.front()->sent > inquiry.wait && requests.front()->sent < inquiry.end ? 1U : 0U;
    }
    return elected >= frequent ? elected : 0;
}

} // namespace

std::optional<Period> leaderlessPeriod(const Inquiry& inquiry)
{
    if (!inquiry.isReadable || inquiry.group.size() < inquiry.majority)
        return std::nullopt;
    Period longest, last{inquiry.wait, inquiry.end};
    for (const Rpc* rpc : inquiry.recent) {
        if (rpc->isBallot() || !inquiry.isInGroup(rpc->to))
            continue;
        if (const Period gap{last.from, rpc->sent}; gap.length() > longest.length())
            longest = gap;
        last.from = rpc->sent;
    }
    // Where leaders come and go, the run may just have ended between two of them.
    const Duration patience =
        inquiry.patience(frequentLeaders(inquiry) > 0 ? threshold::slowestRound : threshold::electionRound);
    if (inquiry.leadership == nullptr && last.length() >= patience)
        return last;
    const bool fillsWait =
        longest.length() >= threshold::slowestRound && 2 * longest.length() > inquiry.since(inquiry.wait);
    return fillsWait && inquiry.hasFailed() ? std::optional(longest) : std::nullopt;
}

std::optional<LogPosition> awaitedEntry(const Inquiry& inquiry)
{
    if (!inquiry.isReadable || inquiry.group.size() < inquiry.majority)
        return std::nullopt;
    const Sighting* start = inquiry.command;
    const Rpc* leadership = inquiry.leadership;
    if (start != nullptr && (leadership == nullptr || leadership->from == start->node)) {
        // The messages may put the entry at another index than Start() did, and Start() may return a wrong term.
        const Term term =
            leadership != nullptr && leadership->sent < start->at ? leadership->term : start->term;
        LogPosition entry{term, start->index};
        const auto hasCommand = [&](const auto& sent) {
            return sent.first.term == term && sent.second.entry->data == start->text;
        };
        const auto stated = inquiry.ledger.entries.find(entry);
        if (stated != inquiry.ledger.entries.end() && hasCommand(*stated))
            return entry;
        for (const auto& sent : inquiry.ledger.entries)
            entry = hasCommand(sent) && sent.second.request->sent.t >= start->at.t - threshold::scheduling
                ? sent.first
                : entry;
        return entry;
    }
    // An entry that was sent just before the end has had no time.
    LogPosition newest;
    Term term;
    for (const Rpc* rpc : inquiry.recent) {
        if (rpc->isBallot() || rpc->term < term
            || inquiry.since(rpc->sent) < inquiry.patience(threshold::fewHeartbeats))
            continue;
        newest = std::exchange(term, rpc->term) == rpc->term ? std::max(newest, rpc->last) : rpc->last;
    }
    return newest.index.isZero() ? std::nullopt : std::optional(newest);
}

Nodes followersWithout(const Inquiry& inquiry, LogPosition entry)
{
    const Rpcs sent = where(inquiry.recent, [](const Rpc& rpc) { return !rpc.isBallot(); });
    Nodes lacking;
    for (const NodeId& node : sent.empty() ? Nodes() : inquiry.group) {
        if (node == (inquiry.leadership != nullptr ? inquiry.leadership : sent.back())->from)
            continue;
        const auto confirms = [&](const Rpc& rpc) {
            return !rpc.isBallot() && rpc.to == node && rpc.isAccepted && rpc.last.index >= entry.index
                && rpc.term >= entry.term;
        };
        // Some programs accept heartbeats without a check, so rejections outweigh those.
        const Rpc* stored =
            inquiry.lastRpc([&](const Rpc& rpc) { return confirms(rpc) && rpc.last != rpc.previous; });
        const Rpcs rejected = where(sent, [&](const Rpc& rpc) {
            return rpc.to == node && rpc.isMismatch() && (stored == nullptr || rpc.sent > stored->answered);
        });
        const bool keepsRejecting =
            rejected.size() >= threshold::repeats && inquiry.lasts(rejected.back()->sent);
        if (keepsRejecting || inquiry.lastRpc(confirms) == nullptr)
            lacking.push_back(node);
    }
    return lacking;
}

Replicas replicasOf(const Inquiry& inquiry, const Rpc& leadership, Index index, Mark before)
{
    Rpcs replies = where(inquiry.requestsOf(leadership.from, leadership.term), [&](const Rpc& rpc) {
        return rpc.isAccepted && rpc.returned && rpc.returned <= before && rpc.last.index >= index;
    });
    std::ranges::sort(replies, {}, &Rpc::returned);
    Replicas replicas{{leadership.from}, {}};
    for (const Rpc* rpc : replies) {
        if (std::ranges::contains(replicas.holders, rpc->to))
            continue;
        replicas.holders.push_back(rpc->to);
        if (replicas.holders.size() == inquiry.majority)
            replicas.majority = rpc->returned;
    }
    std::ranges::sort(replicas.holders);
    return replicas;
}

const Ledger::SentEntry* sentEntryOf(const Inquiry& inquiry, const Sighting& applied)
{
    for (const auto& [term, leaders] : inquiry.ledger.leaderships) {
        const auto found = inquiry.ledger.entries.find({term, applied.index});
        if (found != inquiry.ledger.entries.end() && found->second.entry->data == applied.text)
            return &found->second;
    }
    return nullptr;
}

namespace {

// The group is that of the last event. A change of links just before a failure may be recorded after it.
bool wasGroupConnected(const Inquiry& inquiry)
{
    // The group is found around one node, and an exam may have cut links between the others.
    const auto reachesAll = [&inquiry](const NodeId& from) {
        return std::ranges::all_of(inquiry.group, [&](const NodeId& to) {
            return from == to || blockOf(inquiry.evidence.state, from, to) == nullptr;
        });
    };
    return inquiry.isUnchanged(inquiry.end, inquiry.ledger.newest)
        && std::ranges::all_of(inquiry.group, reachesAll);
}

std::optional<Claim> missingStepOf(const Inquiry& inquiry, LogPosition entry)
{
    Nodes silent = followersWithout(inquiry, entry);
    std::erase_if(silent, [&](const NodeId& node) {
        return std::ranges::any_of(inquiry.ledger.rpcs, [&](const Rpc& rpc) {
            return !rpc.isBallot() && rpc.to == node && rpc.isAccepted && rpc.answered > inquiry.wait
                && rpc.last.index >= entry.index;
        });
    });
    if (!silent.empty())
        return says::neverAcknowledged({inquiry.wait.n, inquiry.end.n}, silent, entry.index,
                                       inquiry.since(inquiry.wait));
    const Rpc* leadership = inquiry.leadership;
    if (leadership == nullptr)
        return std::nullopt;
    const Rpcs& sent = inquiry.requestsOf(leadership->from, leadership->term);
    if (inquiry.knowsLeaderCommit()
        && std::ranges::none_of(sent, [&](const Rpc* rpc) { return rpc->commit >= entry.index; }))
        return says::neverAnnounced({sent.back()->sent.n}, leadership->from, entry.index, leadership->term);
    const Sighting* start = inquiry.command;
    if (start == nullptr || start->node != leadership->from)
        return std::nullopt;
    Nodes idle = inquiry.group;
    std::erase_if(idle, [&](const NodeId& node) {
        const Sighting* snapshot = inquiry.snapshotOf(node, inquiry.end);
        return (snapshot != nullptr && snapshot->index >= start->index)
            || inquiry.latest(witness::apply, node,
                              [&](const Sighting& seen) {
                                  return seen.index == start->index && seen.text == start->text
                                      && seen.detail != witness::invalid;
                              })
            != nullptr;
    });
    if (idle.empty())
        return std::nullopt;
    return says::neverApplied({start->at.n}, idle, {start->text}, start->index);
}

} // namespace

std::vector<Claim> missingStep(const Inquiry& inquiry)
{
    const Complaint::Kind kind = inquiry.complaint.kind;
    if (!standstill.has(kind) || kind == Complaint::Unknown || !inquiry.isReadable
        || inquiry.group.size() < inquiry.majority)
        return {};
    if (const auto period = leaderlessPeriod(inquiry); period && wasGroupConnected(inquiry))
        return {says::noLeader({period->from.n, period->to.n}, inquiry.group, period->length())};
    std::vector<Claim> claims;
    if (const Count elected = frequentLeaders(inquiry); elected > 0)
        claims.push_back(
            says::leadersElected({inquiry.wait.n, inquiry.end.n}, elected, inquiry.since(inquiry.wait)));
    // A test that merely ran out of time was not waiting for the entry that happened to be under way.
    const bool isOfEntry =
        kind == Complaint::NoAgreement || kind == Complaint::NoVerdict || kind == Complaint::Expectation;
    if (const auto entry = awaitedEntry(inquiry); entry && isOfEntry) {
        if (const auto step = missingStepOf(inquiry, *entry))
            claims.push_back(*step);
    }
    return claims;
}

std::vector<Claim> lastSteps(const Inquiry& inquiry)
{
    std::vector<Claim> claims;
    if (inquiry.group.size() > 1 && wasGroupConnected(inquiry))
        claims.push_back(
            says::connected({inquiry.calm.n, inquiry.end.n}, inquiry.group, inquiry.since(inquiry.calm)));
    if (const Rpc* leadership = inquiry.leadership) {
        claims.push_back(says::led({leadership->sent.n}, leadership->from, leadership->term));
        const Rpc& highest = **std::ranges::max_element(
            inquiry.requestsOf(leadership->from, leadership->term), {}, &Rpc::commit);
        if (highest.kind == Rpc::Kind::Append && inquiry.knowsLeaderCommit())
            claims.push_back(says::announcedCommit({highest.sent.n}, highest.from, highest.commit));
    }
    if (const Sighting* start = inquiry.latest(witness::start))
        claims.push_back(toldStart(*start));
    if (const Sighting* applied = inquiry.latest(witness::apply))
        claims.push_back(toldApply(*applied));
    // What an exam's item staged before its last caption says nothing about the step that failed.
    const auto newestOf = [](const Claim& claim) { return std::ranges::max(claim.events); };
    if (const Sighting* step = inquiry.latest(witness::step)) {
        std::erase_if(claims, [&](const Claim& claim) { return newestOf(claim) < step->at.n; });
        std::ranges::stable_sort(claims, {}, newestOf);
    }
    return claims;
}

Claim toldBallot(const Rpc& ballot)
{
    return ballot.last.term.isZero()
        ? says::statedNoLog({ballot.sent.n}, ballot.from)
        : says::statedLog({ballot.sent.n}, ballot.from, ballot.last.index, ballot.last.term);
}

Claim toldPrevious(const Rpc& request)
{
    return request.previous.term.isZero()
        ? says::sentNoPrevious({request.sent.n}, request.from)
        : says::sentPrevious({request.sent.n}, request.from, request.previous.index, request.previous.term);
}

Claim toldRequest(const Rpc& request)
{
    if (request.kind == Rpc::Kind::Snapshot)
        return says::sentSnapshot({request.sent.n}, request.from, request.to, request.last.index);
    return request.isBallot() ? toldBallot(request) : toldPrevious(request);
}

Claim toldStart(const Sighting& start)
{
    return says::started({start.at.n}, start.node, {start.text}, start.index);
}

Claim toldApply(const Sighting& applied)
{
    return applied.what == witness::apply
        ? says::applied({applied.at.n}, applied.node, {applied.text}, applied.index)
        : toldSnapshot(applied);
}

Claim toldSnapshot(const Sighting& snapshot)
{
    const auto& kind = snapshot.what == witness::snapshot ? says::tookSnapshot : says::appliedSnapshot;
    return kind({snapshot.at.n}, snapshot.node, {snapshot.count}, snapshot.index);
}

} // namespace addon::diagnosis
