// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/ledger.h"

#include "raftcore/trace/observe/messages.h"

#include <algorithm>

namespace addon::diagnosis {

Count snapshotSizeOf(const Sighting& persisted)
{
    return std::strtoull(persisted.detail.c_str(), nullptr, 10);
}

void Ledger::readUpTo(const raft::trace::TraceStore& store, std::uint64_t last)
{
    if (last < newest.n)
        *this = {};
    if (!m_monitor)
        m_monitor = std::make_unique<raft::check::ObservedMonitor>(store.header());
    std::vector<raft::trace::EventBody> found;
    store.forEach(newest.n + 1, last, [&](const raft::trace::Event& event) {
        newest = {event.n, event.t};
        m_monitor->observe(event, found);
        for (const raft::trace::EventBody& body : found) {
            const auto* violated = std::get_if<raft::trace::Violated>(&body);
            if (violated != nullptr && !violated->nodes.empty())
                violations.push_back({*violated, newest});
            const auto* warning = std::get_if<raft::trace::Witnessed>(&body);
            if (warning != nullptr && warning->what == raft::trace::witness::disagrees && !firstDisagreement)
                firstDisagreement = {*warning, {}, newest};
        }
        for (const raft::trace::EventBody& body : m_monitor->unconfirmed()) {
            violations.push_back({std::get<raft::trace::Violated>(body), newest, false});
            if (!firstUnconfirmed)
                firstUnconfirmed = violations.back();
        }
        found.clear();
        read(event);
        return true;
    });
    if (firstDisagreement || sightingsByKind.contains(raft::trace::witness::state))
        std::erase_if(violations, [](const Violation& each) { return !each.isConfirmed; });
    // An older recording does not say whether its ApplyMsg was the course's, so its tester has the last word.
    namespace witness = raft::trace::witness;
    const auto applies = sightingsByKind.find(witness::apply);
    if (sightingsByKind.contains(witness::passed) && applies != sightingsByKind.end()
        && std::ranges::any_of(applies->second, [](const Sighting* seen) { return seen->detail.empty(); }))
        std::erase_if(violations, [](const Violation& each) {
            return each.property == raft::trace::Property::Apply
                || each.property == raft::trace::Property::StateMachineSafety;
        });
}

bool Ledger::hasConfirmedViolation() const
{
    return std::ranges::any_of(violations, &Violation::isConfirmed);
}

bool Ledger::understandsLogs() const
{
    return m_monitor && !firstUnreadable
        && std::ranges::contains(m_monitor->judged(), raft::trace::Property::CommitRule);
}

void Ledger::read(const raft::trace::Event& event)
{
    namespace trace = raft::trace;
    const std::uint64_t delivery = m_matcher.observe(event);
    if (const auto* packet = std::get_if<trace::PacketSent>(&event.body)) {
        lastMessages[event.node] = newest;
        if (const std::string* message = trace::unrecognizedText(packet->msg)) {
            lastUnreadable = newest;
            m_flights[packet->id] = nullptr;
            if (!firstUnreadable)
                firstUnreadable = Unreadable{event.node, newest, *message};
        } else if (const auto answered = m_unanswered.extract(delivery)) {
            Rpc& rpc = *answered.mapped();
            rpc.answered = newest;
            rpc.isAccepted = raft::holdsAny<raft::VoteAccepted, raft::EntriesAccepted>(packet->msg);
            rpc.replyTerm = termOf(packet->msg);
            m_flights[packet->id] = &rpc;
        } else {
            readRequest(event.node, *packet);
        }
    } else if (const auto* arrival = std::get_if<trace::PacketDelivered>(&event.body)) {
        const auto flight = m_flights.extract(arrival->id);
        hasDeliveredUnreadable = hasDeliveredUnreadable || (flight && flight.mapped() == nullptr);
        if (flight && flight.mapped() != nullptr) {
            Rpc& rpc = *flight.mapped();
            if (Mark& arrived = rpc.answered ? rpc.returned : rpc.delivered; !arrived)
                arrived = newest;
            if (!rpc.answered)
                m_unanswered[event.n] = &rpc;
        }
    } else if (const auto* copy = std::get_if<trace::PacketDuplicated>(&event.body)) {
        readCopy(event.node, *copy);
    } else if (const auto* loss = std::get_if<trace::PacketLost>(&event.body)) {
        m_flights.erase(loss->id);
    } else if (const auto* seen = std::get_if<trace::Witnessed>(&event.body)) {
        sightings.push_back({*seen, event.node, newest});
        sightingsByKind[seen->what].push_back(&sightings.back());
    } else if (std::holds_alternative<trace::Started>(event.body)) {
        starts[event.node].push_back(newest);
        changes.push_back(newest);
    } else if (raft::holdsAny<trace::Stopped, trace::FaultBegan, trace::FaultHealed>(event.body)) {
        changes.push_back(newest);
    }
}

// A copy may arrive before its original, and a copy of a request gets a reply of its own.
void Ledger::readCopy(const NodeId& to, const raft::trace::PacketDuplicated& copy)
{
    const auto original = m_flights.find(copy.id);
    if (original == m_flights.end()) {
        if (copy.from && copy.msg)
            readRequest(*copy.from, {copy.copy, to, *copy.msg});
        return;
    }
    Rpc* rpc = original->second;
    if (rpc != nullptr && !rpc->answered) {
        rpc = &rpcs.emplace_back(*rpc);
        rpc->opensElection = false;
    }
    m_flights[copy.copy] = rpc;
}

void Ledger::readRequest(const NodeId& from, const raft::trace::PacketSent& packet)
{
    const auto* vote = std::get_if<raft::RequestVote>(&packet.msg);
    const auto* snapshot = std::get_if<raft::InstallSnapshot>(&packet.msg);
    const auto* append = std::get_if<raft::AppendEntries>(&packet.msg);
    if (vote == nullptr && snapshot == nullptr && append == nullptr)
        return;
    Rpc& rpc = rpcs.emplace_back(Rpc{Rpc::Kind::Append, from, packet.to, termOf(packet.msg)});
    rpc.sent = newest;
    m_flights[packet.id] = &rpc;
    if (vote != nullptr) {
        rpc.kind = vote->pre ? Rpc::Kind::PreVote : Rpc::Kind::Vote;
        rpc.previous = rpc.last = {vote->lastLogTerm, vote->lastLogIndex};
        rpc.opensElection = vote->pre || m_candidacies.emplace(from, rpc.term).second;
        return;
    }
    leaderships[rpc.term][from].push_back(&rpc);
    if (snapshot != nullptr) {
        rpc.kind = Rpc::Kind::Snapshot;
        rpc.last = {snapshot->lastIncludedTerm, snapshot->lastIncludedIndex};
        return;
    }
    const raft::Entries& sent = append->entries;
    rpc.previous = rpc.last = {append->prevLogTerm, append->prevLogIndex};
    rpc.commit = append->leaderCommit;
    const auto positionOf = [&](std::size_t k) {
        return LogPosition{sent[k]->term, rpc.previous.index + (k + 1)};
    };
    if (!sent.empty())
        rpc.last = positionOf(sent.size() - 1);
    if (!raft::trace::hasOrderedTerms(*append)) {
        firstMalformed = firstMalformed != nullptr ? firstMalformed : &rpc;
        return;
    }
    // Leaders repeat long lists, and only their ends are new.
    const auto isNew = [&](std::size_t k) {
        return entries.try_emplace(positionOf(k), SentEntry{sent[k], &rpc}).second;
    };
    for (std::size_t k = 0; k < sent.size() && isNew(k); ++k) { }
    for (std::size_t k = sent.size(); k > 0 && isNew(k - 1); --k) { }
}

} // namespace addon::diagnosis
