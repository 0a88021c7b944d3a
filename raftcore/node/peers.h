// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/addressbook.h"
#include "raftcore/node/fragments.h"
#include "raftcore/node/keepalive.h"
#include "raftcore/node/nodeio.h"
#include "raftcore/node/noderecorder.h"
#include "raftcore/node/replica.h"
#include "raftcore/node/roster.h"
#include "raftcore/wire/codec.h"

namespace raft {

wire::CodecOptions codecOptionsOf(const NodeOptions& options);

// What lies between an embedded node's replica and its socket: whom it listens to, and at which address.
//
// A node takes a member's Raft messages only after it has read that member's wire::Disks, and again after each start
// of either. This greeting shows whether the two belong to one cluster, and whether this node's file is still the one
// that the member knows. So a node with a wrong file learns that before it can vote.
class Peers {
public:
    struct Parts {
        const NodeOptions& options;
        NodeIo& io;
        Replica& replica;
        ReplicaHost& host;
        const AddressBook& book; // the replica's state machine
        KeepAlive& keepAlive;
        NodeRecorder& recorder;
        OperatorLog& log;
        const std::optional<std::string>& failure; // once there is one, the replica takes no more input
    };

    // `seed` gives the random numbers of this start.
    Peers(const Parts& parts, Roster roster, Incarnation incarnation, std::uint64_t seed);

    void send(Time now, const NodeId& to, Message message);
    void receive(Time now, std::string_view datagram, const UdpAddress& from);
    void serve(Time now); // after each input, and at deadline()
    Time deadline() const;

    // What has happened in the node.
    void wrote() { m_hasWritten = true; }
    void notesStored();
    void appliedNoOp(const Entry& entry) { m_roster.applied(entry); }
    void logChanged() { m_areAddressesStale = true; }

    const std::string& identity() const { return m_roster.identity(); }
    const Addresses& addresses();
    std::uint64_t addressesVersion() const
    {
        return m_addressesVersion;
    } // rises when addresses() changes them

    // For the administrator.
    void greet(const NodeId& peer, Time now); // asks for its Disks, unless it has just done so
    bool wasHeardSince(const NodeId& peer, Time time) const;
    std::optional<Roster::Kinship> kinshipSince(const NodeId& peer, Time time) const;
    Time clock() const { return m_node.io.clock(); }
    std::optional<Time> clockOf(const NodeId& member) const; // its clock() shows at least this

private:
    static constexpr Duration disksInterval{1'000'000};
    static constexpr Duration maxSilence = 3 * disksInterval; // so one lost Disks, or two, mean nothing

    struct Start {
        std::string disk;
        Incarnation incarnation;
        bool sent(const wire::Envelope& envelope) const
        {
            return incarnation == envelope.incarnation && disk == envelope.disk;
        }
    };
    struct Link {
        FragmentSender sender;
        Time heardAt; // at first, when the link was made
        FragmentReceiver receiver{};
        Start start{};                            // of the peer
        Time metAt{};                             // when that start was first heard
        std::optional<Roster::Kinship> kinship{}; // by the latest Disks of that start, …
        Time judgedAt{};                          // … which came then
        std::optional<Duration> clockLead{};      // of the peer's clock over this node's
        std::optional<Time> greetedAt{};
        bool isReportedSilent = false;
    };
    struct Provisional { // an address that only a datagram has given
        UdpAddress address;
        std::optional<UdpAddress> replaces;
    };

    std::uint64_t randomNumber();
    Link& linkTo(const NodeId& peer, Time now);
    wire::Envelope envelopeTo(const NodeId& peer, std::uint64_t packet) const;
    bool sendLink(const NodeId& to, const wire::LinkMessage& message); // false if it does not fit a datagram
    void sendDisks(const NodeId& to, Time now, bool asks = false);
    void storeNotes();
    void storeChanges(Time now);
    void tick(Time now);
    void watchSilence(const NodeId& member, Time now);

    // peersreceiving.cpp
    bool hasLeader(Time now, Duration within) const;
    bool admits(Time now, const wire::Envelope& envelope, const Message* body, const UdpAddress& from);
    bool showsMove(const wire::Envelope& envelope, const Message& body) const;
    void turnAway(Time now, const wire::Envelope& envelope, const wire::Disks* disks, const UdpAddress& from);
    void meetStart(Time now, Link& link, const wire::Envelope& envelope);
    bool isOpen(Time now, Link& link, const wire::Envelope& envelope);
    bool trusts(Time now, const wire::Envelope& envelope);
    void greetAgain(Time now, const Link& link, const NodeId& peer, bool asks);
    void stopIfStray(Time now, const Link& link, const NodeId& leader);
    void takeDisks(Time now, Link& link, const wire::Envelope& envelope, const wire::Disks& disks,
                   const UdpAddress& from);
    void checkOwnDisk(Time now, const NodeId& witness, const wire::Disks& disks);
    void takeFragment(Time now, Link& link, const NodeId& from, wire::Fragment fragment);
    void deliver(Time now, const wire::Datagram& datagram);

    Parts m_node;
    wire::Codec m_codec;
    Roster m_roster;
    bool m_hasFounders = false; // the replica has been told
    Incarnation m_incarnation;
    std::uint64_t m_seed, m_draws = 0, m_packets = 0;
    std::string m_datagram; // kept for its memory

    Addresses m_addresses;
    std::map<NodeId, Provisional> m_provisional;
    bool m_areAddressesStale = true;
    std::uint64_t m_addressesVersion = 0;

    std::map<NodeId, Link> m_links;
    std::optional<Time> m_leaderHeardAt;
    Time m_tickDue{}, m_disksDue{};

    bool m_hasWritten = false;                            // since the last mark
    bool m_hasNewMarks = false;                           // its own or the members', which the notes lack
    std::deque<std::optional<wire::Mark>> m_storingMarks; // of the notes that are on their way to the disk
    std::optional<wire::Mark> m_storedMark;
};

inline bool isFromLeader(const Message& message)
{
    return std::holds_alternative<AppendEntries>(message) || std::holds_alternative<InstallSnapshot>(message);
}

} // namespace raft
