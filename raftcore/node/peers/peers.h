// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/embedded/nodeio.h"
#include "raftcore/node/embedded/noderecorder.h"
#include "raftcore/node/peers/addressbook.h"
#include "raftcore/node/peers/fragments.h"
#include "raftcore/node/peers/keepalive.h"
#include "raftcore/node/peers/roster.h"
#include "raftcore/node/replica/replica.h"
#include "raftcore/wire/codec.h"

#include <set>

namespace raft {

wire::CodecOptions codecOptionsOf(const NodeOptions& options);

// What lies between an embedded node's replica and its socket: whom it listens to, and at which address.
//
// A node takes a member's Raft messages only after it has read that member's wire::Disks, and again after each start
// of either. This greeting shows whether the two belong to one cluster, and whether this node's file is still the one
// that the member knows. So a node with a wrong file learns that before it can vote. The greeting also outlines the
// sender's log, and is repeated for each new term of that log; see LogHistory.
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

    // Messages that arise together share their pieces, but none waits longer than this for the others.
    static constexpr Duration maxGathering{1'000};

    // `seed` gives the random numbers of this start.
    Peers(const Parts& parts, Roster roster, Incarnation incarnation, std::uint64_t seed);

    void send(Time now, const NodeId& to, Message message);
    // True if the datagram has only moved entries or requests along, so that serve() may wait for the next one.
    bool receive(Time now, std::string_view datagram, const UdpAddress& from);
    void serve(Time now); // after each input, and at deadline()
    Time deadline() const;
    // The streams go by clock(), so that their round trips are true. serve() transmits too.
    void transmit();
    std::optional<Time> transmitAt() const;
    std::size_t windowTo(const NodeId& peer) const;

    // What has happened in the node.
    void wrote() { m_hasWritten = true; }
    void notesStored();
    void appliedNoOp(const Entry& entry) { m_roster.applied(entry); }
    void noteLog() { m_roster.setLogNote(m_node.replica.committed().note()); }
    void storeChanges(Time now); // of the notes
    void storeCommit();          // so that a restart knows it
    void logChanged() { m_areAddressesStale = true; }

    const Roster& roster() const { return m_roster; }
    const std::string& identity() const { return m_roster.identity(); }
    const Addresses& addresses();
    std::uint64_t addressesVersion() const
    {
        return m_addressesVersion;
    } // rises when addresses() changes them

    // For a forced recovery.
    bool hasLeader(Time now, Duration within) const;
    bool canBeElected(Time now) const; // as far as this node can tell, a majority would hear it
    std::optional<NodeId> newerMember(
        Time now) const; // a running one, whose writes a recovery here would give up
    std::vector<NodeId> unfitMembers(Time now) const; // they run, but could not enter an epoch of this node
    int equalLogsBefore(Time now) const;              // of running members with a smaller id
    bool hearsAllVoters(Time now) const;
    bool noteForcing(Time now); // true if the request may be left over from the previous start
    void beginEpoch(Time now);
    std::uint64_t epoch() const { return m_roster.history().epoch().number; }

    // For a leader that gives way.
    void setDeclining(bool declines);
    bool declines(const NodeId& member) const;
    bool isStoringNotes() const { return !m_storingMarks.empty(); }

    // For MachineChoice.
    wire::Machine machine() const
    {
        const bool isOwn = m_node.options.stateMachine != nullptr;
        return {isOwn, m_roster.hasOwnMachine() == isOwn};
    }
    void fixMachine(Time now);
    std::optional<wire::Machine> machineOf(
        const NodeId& node) const; // as it said last, unless it is a stranger
    // The first peer of this cluster that is running and `matches`.
    std::optional<NodeId> findRunning(Time now, const std::function<bool(wire::Machine)>& matches) const;
    static bool hasHeardAllRunning(Time now) { return now >= greetingTime; }
    // Whether this node prefers its own results to those of a leader with the other choice.
    void preferOwnResults(bool prefers) { m_prefersOwnResults = prefers; }

    Term termAt(Index index); // see LogHistory::termAt()

    // For the administrator.
    std::vector<std::string> unloggedMoves() const; // the entries that would store NodeOptions::movedMembers
    void greet(const NodeId& peer, Time now);       // asks for its Disks, unless it has just done so
    bool wasHeardSince(const NodeId& peer, Time time) const;
    std::optional<Roster::Kinship> kinshipSince(const NodeId& peer, Time time) const;
    Time clock() const { return m_node.io.clock(); }
    std::optional<Time> clockOf(const NodeId& member) const; // its clock() shows at least this

private:
    static constexpr Duration disksInterval{1'000'000};
    static constexpr Duration maxSilence = 3 * disksInterval; // so one lost Disks, or two, mean nothing
    static constexpr Duration greetingTime =
        3 * disksInterval / 2; // Every running member greets within this time.
    static constexpr Duration startTime =
        2 * disksInterval; // A request within this time belongs to the start.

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
        Term greetedTerm{};                     // in which this node's log ended at its last greeting
        std::uint64_t peerClock = 0;            // of the newest Disks of that start, which gave the rest
        std::optional<wire::History> history{}; // if the peer has this node's identity
        std::optional<wire::Verdict> verdict{}; // on this node
        std::optional<wire::LogPoint> last{};   // of its log, whatever its identity
        bool declines = false;
        bool isNew = false;
        std::optional<wire::Machine> machine{};
        std::optional<Term> provesAfter{};
        bool wasUnproven = false;                 // at the last tick
        std::optional<UdpAddress> otherAddress{}; // from which a greeting came that fits this node's history
    };
    struct Provisional { // an address that only a datagram has given
        UdpAddress address;
        std::optional<UdpAddress> replaces;
    };

    std::uint64_t randomNumber();
    FragmentSender newSender(bool packs);
    Link& linkTo(const NodeId& peer, Time now);
    wire::Envelope envelopeTo(const NodeId& peer, std::uint64_t packet) const;
    bool sendLink(const NodeId& to, const wire::LinkMessage& message); // false if it does not fit a datagram
    void sendDisks(const NodeId& to, Time now, bool asks = false);
    void storeNotes();
    void tick(Time now);
    void watchSilence(const NodeId& member, Time now);
    void adviseWithoutLeader(Time now);
    bool isPresent(const NodeId& member, Time now) const;
    bool isRunning(const NodeId& member, Time now) const; // present, or rejected for its history
    bool isSoleVoter() const;
    bool isNew() const;
    std::vector<NodeId> awaitedFounders() const;
    bool hearsMajority(Time now) const; // of the voters, recovering or not

    // peershistories.cpp
    bool fits(const NodeId& peer, const Link& link) const;
    bool isProven(const Link& link) const;
    Roster::Kinship compareHistories(const NodeId& peer, const Link& link) const;
    Roster::Kinship meetHistory(Time now, Link& link, const NodeId& peer);
    void enterEpoch(Time now, const wire::Epoch& epoch);
    void reviewHistories(Time now);
    std::map<NodeId, wire::History> runningLogs(Time now) const; // with this node's
    std::optional<NodeId> newestMember(Time now) const;          // none if each running log has a newer one
    std::optional<NodeId> superseder(const wire::Epoch& epoch, Time now) const;
    static bool isOutlined(const Link& link, const Message& message);

    // peersreceiving.cpp
    void take(Time now, wire::DecodedAny decoded, const UdpAddress& from);
    void turnAwayEarlierRelease(Time now, const NodeId& sender, const UdpAddress& from);
    bool admits(Time now, const wire::Envelope& envelope, const Message* body, const UdpAddress& from);
    bool showsMove(Time now, const wire::Envelope& envelope, const Message& body, const UdpAddress& from);
    void refuse(const NodeId& peer, const UdpAddress& address, bool asks);
    void turnAway(Time now, const wire::Envelope& envelope, const wire::Disks* disks, bool isLeader,
                  const UdpAddress& from);
    void meetStart(Time now, Link& link, const wire::Envelope& envelope, bool packs);
    bool isOpen(const Link& link, const wire::Envelope& envelope);
    bool trusts(Time now, const wire::Envelope& envelope);
    void greetAgain(Time now, const Link& link, const NodeId& peer, bool asks);
    void stopIfStray(Time now, const Link& link, const NodeId& leader);
    void takeDisks(Time now, Link& link, const wire::Envelope& envelope, const wire::Disks& disks,
                   const UdpAddress& from);
    void checkSoleVoter(Time now, const wire::Envelope& envelope, const wire::Disks& disks);
    void checkOwnDisk(Time now, const NodeId& witness, const wire::Disks& disks);
    void recoverIfUnknown(Time now, const NodeId& member, const wire::Disks& disks);
    void beginRecovery(Time now);
    void renameOwnDisk();
    void takeFragment(Time now, Link& link, const wire::Envelope& envelope, wire::Fragment fragment);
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
    std::set<NodeId> m_formerMembers; // of a cluster that this node has founded with another file
    Time m_transmittedAt{};           // by clock()
    Time m_tickDue{}, m_disksDue{};
    std::uint64_t m_reviewedVersion = 0; // of the history
    bool m_declines = false;
    bool m_prefersOwnResults = false;
    bool m_wasForcedAtStart = false;
    bool m_isForced = false; // the replica may still count recovering nodes as votes

    bool m_hasWritten = false;                            // since the last mark
    bool m_hasNewMarks = false;                           // its own or the members', which the notes lack
    std::deque<std::optional<wire::Mark>> m_storingMarks; // of the notes that are on their way to the disk
    std::optional<wire::Mark> m_storedMark;
    wire::LogPoint m_storedCommit;
};

} // namespace raft
