// SPDX-License-Identifier: MIT
// Why another program sends too much, or takes too long although it makes progress.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/keyvaluehistory.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

constexpr Complaints late = standstill | Complaints{Complaint::WrongIndex};

Detected detectResentEntries(const Inquiry& inquiry)
{
    constexpr Duration reading = std::chrono::milliseconds(5); // a leader needs a moment to act on a reply
    std::map<std::pair<NodeId, Term>, const Rpc*> furthest;
    Events repeated;
    NodeId leader;
    for (const Rpc& rpc : inquiry.ledger.rpcs) {
        const Rpc*& best = furthest[{rpc.to, rpc.term}];
        if (rpc.hasEntries() && best != nullptr && rpc.previous.index < best->last.index
            && rpc.sent.t > best->returned.t + reading) {
            repeated.push_back(rpc.sent.n);
            leader = rpc.from;
        }
        if (!rpc.isBallot() && rpc.isAccepted && rpc.returned
            && (best == nullptr || rpc.last.index > best->last.index))
            best = &rpc;
    }
    if (repeated.size() < threshold::repeats)
        return std::nullopt;
    return {{leader, {says::resent(repeated, repeated.size())}}};
}

Detected detectBusyLeader(const Inquiry& inquiry)
{
    // The course allows ten heartbeats a second, and its testers tolerate half as many again.
    constexpr Duration second = std::chrono::seconds(1);
    constexpr std::size_t maxPerPeer = 15;
    const Rpcs sent = inquiry.rpcsWhere(
        [&](const Rpc& rpc) { return inquiry.since(rpc.sent) < second && rpc.sent < inquiry.end; });
    const Rpcs led = where(sent, [](const Rpc& rpc) { return !rpc.isBallot() && !rpc.hasEntries(); });
    if (led.empty() || led.size() <= maxPerPeer * (inquiry.evidence.state.nodes.size() - 1))
        return std::nullopt;
    return {{led.back()->from,
             {says::requests({sent.front()->sent.n, inquiry.end.n}, sent.size(),
                             inquiry.since(sent.front()->sent))}}};
}

Detected detectDoubledEntries(const Inquiry& inquiry)
{
    std::map<std::tuple<NodeId, NodeId, LogPosition>, Events> copies;
    for (const Rpc* rpc : inquiry.rpcsWhere(&Rpc::hasEntries))
        copies[{rpc->from, rpc->to, rpc->last}].push_back(rpc->sent.n);
    const auto most =
        std::ranges::max_element(copies, {}, [](const auto& each) { return each.second.size(); });
    if (most == copies.end() || most->second.size() < 2)
        return std::nullopt;
    const auto& [leader, follower, entry] = most->first;
    return {
        {leader, {says::sentRepeatedly(most->second, leader, follower, entry.index, most->second.size())}}};
}

// A test that ran out of time may have been making progress all along.
bool wasProgressing(const Inquiry& inquiry)
{
    const Sighting* applied = inquiry.latest(witness::apply);
    return applied != nullptr && inquiry.lasts(applied->at) && ClerkHistory(inquiry).hungCalls().empty();
}

Detected detectLateSending(const Inquiry& inquiry)
{
    // A leader that waits for its next heartbeat needs half of their interval, and any other a millisecond.
    constexpr Duration prompt = std::chrono::milliseconds(20);
    std::vector<std::tuple<Duration, const Sighting*, const Rpc*>> waits;
    for (const Sighting* start : wasProgressing(inquiry) ? inquiry.all(witness::start) : Sightings()) {
        const auto sent = inquiry.ledger.entries.find({start->term, start->index});
        if (sent != inquiry.ledger.entries.end() && sent->second.request->term == start->term)
            waits.emplace_back(sent->second.request->sent.t - start->at.t, start, sent->second.request);
    }
    std::ranges::stable_sort(waits, {}, [](const auto& each) { return std::get<Duration>(each); });
    if (waits.empty() || std::get<Duration>(waits[waits.size() / 2]) <= prompt)
        return std::nullopt;
    const auto& [wait, start, request] = waits[waits.size() / 2];
    return {
        {start->node, {says::waitedToSend({start->at.n, request->sent.n}, start->node, start->index, wait)}}};
}

Detected detectTimeLimit(const Inquiry& inquiry)
{
    if (!wasProgressing(inquiry))
        return std::nullopt;
    return {{{}, {toldApply(*inquiry.latest(witness::apply)), says::ranFor({inquiry.end.n}, inquiry.end.t)}}};
}

Detected findStalls(const Inquiry& inquiry, Duration least)
{
    Duration total{};
    Events stalls;
    for (const Sighting* stall : inquiry.all(witness::stall)) {
        if (inquiry.since(stall->at) < threshold::longestWait) {
            total += Duration(static_cast<std::int64_t>(stall->count));
            stalls.push_back(stall->at.n);
        }
    }
    if (total < least || !inquiry.hasFailed())
        return std::nullopt;
    return {{{}, {says::stalled(stalls, total)}}};
}

// A machine that stood still for most of the wait explains every missing step.
Detected detectStoppedMachine(const Inquiry& inquiry)
{
    return findStalls(inquiry, std::max<Duration>(inquiry.since(inquiry.wait) / 2, threshold::electionRound));
}

Detected detectSlowMachine(const Inquiry& inquiry)
{
    Detected found = findStalls(inquiry, threshold::fewHeartbeats);
    if (found)
        found->bearing = Bearing::Weak;
    return found;
}

} // namespace

Examiners speedExaminers()
{
    constexpr Complaints tooMuch{Complaint::TooManyRpcs, Complaint::TooManyBytes};
    return {
        {tooMuch, as("nextindex-not-advanced", detectResentEntries)},
        {tooMuch, as("too-many-heartbeats", detectBusyLeader)},
        {{Complaint::TooManyBytes}, as("entries-sent-twice", detectDoubledEntries)},
        {{Complaint::TooSlow, Complaint::TimedOut}, as("replication-too-slow", detectLateSending)},
        {{Complaint::TimedOut}, as("time-limit", detectTimeLimit)},
        {late, as("slow-machine", detectSlowMachine)},
    };
}

Examiners machineExaminers()
{
    return {{late, as("slow-machine", detectStoppedMachine)}};
}

} // namespace addon::diagnosis
