// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/finding.h"
#include "raftcore/trace/store.h"

#include <algorithm>
#include <functional>
#include <map>

// Verifies the claims of a diagnosis against the raw events. It shares no code with the ledger or the detectors.
namespace pinned {

using namespace raft;
using addon::diagnosis::Bytes;
using addon::diagnosis::Claim;
using addon::diagnosis::ClaimKind;
using addon::diagnosis::Command;
using addon::diagnosis::Count;
using addon::diagnosis::Events;
using addon::diagnosis::Nodes;

struct Packet {
    NodeId from, to;
    Message message;
    std::uint64_t sent = 0, delivered = 0;

    template <class Kind>
    const Kind* as() const
    {
        return std::get_if<Kind>(&message);
    }
    Term term() const { return termOf(message); }
    bool isOfLeader() const { return as<AppendEntries>() != nullptr || as<InstallSnapshot>() != nullptr; }
    bool isGrant() const { return as<VoteAccepted>() != nullptr && !as<VoteAccepted>()->pre; }
    bool isCandidacy() const { return as<RequestVote>() != nullptr && !as<RequestVote>()->pre; }
    std::uint64_t round() const;
    std::pair<Term, Index> last() const;   // the entry at which a request ends
    const Entry* entry(Index index) const; // null if it does not carry that one
};

class Recording {
public:
    explicit Recording(const trace::TraceStore& store);

    const trace::Event& at(std::uint64_t n) const; // an empty event for 0
    Duration between(std::uint64_t from, std::uint64_t to) const { return at(to).t - at(from).t; }
    // The event's body if that node witnessed this. An empty node stands for any.
    const trace::Witnessed* seen(std::uint64_t n, std::string_view what, const NodeId& node) const;
    const Packet& packet(std::uint64_t n) const; // that this event sends or delivers; an empty one if none
    const Packet& requestOf(const Packet& reply) const; // to a leader's request
    const Packet& replyTo(const Packet& request) const;
    std::uint64_t startBefore(const NodeId& node, std::uint64_t n) const;

    using PacketTest = std::function<bool(const Packet&)>;
    // Of the packets that were sent after `from` and before `to`.
    Count count(std::uint64_t from, std::uint64_t to, const PacketTest& fits) const;
    bool none(std::uint64_t from, std::uint64_t to, const PacketTest& fits) const
    {
        return count(from, to, fits) == 0;
    }
    bool noneSeen(std::uint64_t from, std::uint64_t to, std::string_view what, const NodeId& node,
                  const std::function<bool(const trace::Witnessed&)>& fits) const;

    Nodes nodes;
    std::vector<trace::Event> events;
    std::vector<Packet> packets;
    std::uint64_t end = 0; // after the last event

private:
    std::map<std::uint64_t, std::size_t> m_packets;
    std::map<std::tuple<NodeId, NodeId, std::uint64_t>, std::size_t> m_requests,
        m_replies; // by leader, follower and round
};

class Verifiers {
public:
    using Verifier = std::function<bool(const Recording&, const Claim&)>;

    // `holds` takes the recording, the cited events and the claim's values.
    template <class... Values, class Holds>
    void add(const ClaimKind<Values...>& kind, Holds holds)
    {
        byKind[kind.sentence] = [holds = std::move(holds)](const Recording& run, const Claim& claim) -> bool {
            return call<Values...>(holds, run, claim, std::index_sequence_for<Values...>());
        };
    }

    std::map<std::string_view, Verifier> byKind;

private:
    template <class... Values, class Holds, std::size_t... K>
    static bool call(const Holds& holds, const Recording& run, const Claim& claim, std::index_sequence<K...>)
    {
        return holds(run, claim.events, std::get<Values>(claim.values.at(K))...);
    }
};

void addMessageVerifiers(Verifiers& verifiers);
void addWitnessVerifiers(Verifiers& verifiers);
void addStateVerifiers(Verifiers& verifiers);
void addKeyValueVerifiers(Verifiers& verifiers);
void addFactVerifiers(Verifiers& verifiers);

} // namespace pinned
