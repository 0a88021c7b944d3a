// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/log.h"
#include "raftcore/trace/event.h"
#include "raftcore/trace/header.h"
#include "raftcore/trace/keyvalues.h"

#include <deque>
#include <map>
#include <memory>

namespace raft::trace {

// The state of a cluster at one instant: what every view draws. A pure fold over the trace: state(n) =
// apply(state(n-1), event n). A copyable value; logs and maps share structure, so a copy (a keyframe) is cheap.

struct ArmedTimer {
    Time setAt{};
    Time deadline{};
    friend bool operator==(const ArmedTimer&, const ArmedTimer&) = default;
};

// A candidate's votes as they stand.
enum class VoteStanding : std::uint8_t { Unknown, GrantedInFlight, Granted, RefusedInFlight, Refused };
enum class Denial : std::uint8_t { Unknown, AlreadyVoted, LogBehind, OldTerm, LeaderAlive };
Denial denialOf(const Why& why);
struct VoteView {
    NodeId voter;
    VoteStanding standing = VoteStanding::Unknown;
    std::optional<Denial> denial{}; // It stays if the reply is lost, because the voter has decided all the same.
    bool isGranted = false;         // So does this.
    std::uint64_t receivedBy = 0;   // the event that first brought the grant to the candidate
    friend bool operator==(const VoteView&, const VoteView&) = default;
};

// A snapshot that travels in chunks: the receiver holds the bytes before `offset`.
struct ChunksView {
    Index index;   // of the last entry that the snapshot covers …
    Term term;     // … and its term
    NodeId peer;   // to whom it is sent, or from whom it comes
    std::uint64_t offset = 0, total = 0; // bytes; total 0 = not known
    Time since{};
    friend bool operator==(const ChunksView&, const ChunksView&) = default;
};

struct ProgressView {
    NodeId peer;
    Index next, match;
    ProgressState state = ProgressState::Probe;
    Time changedAt{};
    std::optional<ChunksView> chunks; // state Snapshot: how far it has got
    friend bool operator==(const ProgressView&, const ProgressView&) = default;
};

// The newest snapshot of a node, in place of its log up to `index`.
struct SnapshotView {
    Index index;
    Term term;
    std::uint64_t hash = 0;  // of the state machine's state
    std::uint64_t bytes = 0; // 0 = not known: it was there when the node came up
    Time at{};               // taken, installed, or found at the start
    NodeId from;             // who sent it; empty = it was taken here
    friend bool operator==(const SnapshotView&, const SnapshotView&) = default;
};

// Leadership that is being handed over, or was (dissertation §3.10).
struct TransferView {
    NodeId to;
    TransferChanged::What what = TransferChanged::What::Begun;
    Why why;
    Time since{}; // it began …
    Time at{};    // … and came to `what`
    bool isUnderWay() const
    {
        return what == TransferChanged::What::Begun || what == TransferChanged::What::TimeoutNow;
    }
    friend bool operator==(const TransferView&, const TransferView&) = default;
};

// A change of members as the leader gets on with it (dissertation §4), or the last one that it ended.
struct CatchUpView {
    NodeId peer;
    std::uint64_t round = 0; // 0 = not begun
    Index target;            // the round ends when the peer holds the log up to here
    Time since{};            // the round began
    bool done = false;
    friend bool operator==(const CatchUpView&, const CatchUpView&) = default;
};
struct ChangeView {
    MembersChanging::What what = MembersChanging::What::CatchingUp;
    std::optional<Configuration> target; // none = this trace has not seen who asked for it
    bool joint = true;
    std::vector<CatchUpView> newcomers;
    Index entry;  // of the configuration that it waits for; 0 = not appended yet
    Why why;
    Time since{}; // it began …
    Time at{};    // … and came to `what`
    bool isUnderWay() const
    {
        using enum MembersChanging::What;
        return what != Done && what != GivenUp && what != Refused;
    }
    friend bool operator==(const ChangeView&, const ChangeView&) = default;
};

struct PendingWrite {
    WriteStarted write;
    Time startedAt{};
    // What it changes in the log on the disk: `firstNew` … last there are replaced by `entries`.
    Index firstNew;
    Entries entries;
    Index stillInLog; // the log in memory begins with the log of this write up to here
    Index base;       // the log on the disk begins behind this entry …
    Term baseTerm;    // … of this term
    std::optional<SnapshotView> snapshot; // one that it makes durable
    friend bool operator==(const PendingWrite& a, const PendingWrite& b)
    {
        return a.write == b.write && a.startedAt == b.startedAt && a.firstNew == b.firstNew
            && sameEntries(a.entries, b.entries) && a.stillInLog == b.stillInLog && a.base == b.base
            && a.baseTerm == b.baseTerm && a.snapshot == b.snapshot;
    }
};

struct DiskView {
    std::string id;
    WriteStarted durable;              // what survives a crash now; `snapshotIndex`: the newest snapshot on it
    std::deque<PendingWrite> pending;  // written, not durable; oldest first
    std::uint64_t writes = 0;          // asked for
    Log log;                           // the entries that survive a crash now …
    std::optional<SnapshotView> snapshot; // … and the snapshot before them
};

// What became of the packets that a node sent and was meant to receive.
struct PacketCounts {
    std::uint64_t sent = 0, copies = 0, delivered = 0;
    std::map<LossCause, std::uint64_t> lost;
    std::uint64_t lostTotal() const;
    std::uint64_t inFlight() const; // sent + copies - delivered - lost
    friend bool operator==(const PacketCounts&, const PacketCounts&) = default;
};

struct PacketState {
    PacketId id;
    NodeId from, to;
    std::shared_ptr<const Message> msg;
    Time sentAt{};
    std::optional<Time> due; // when it will arrive, once decided
    PacketPlace where = PacketPlace::Link;
    bool isCopy = false;
    std::uint64_t event = 0; // n of its `sent` or `duplicated`
};

// One request of a client, however often it was sent.
struct ClientRequestView {
    Requested request;
    NodeId node;              // whom it was sent to last
    std::uint64_t attempts = 1;
    Time askedAt{};           // at first
    Time changedAt{};         // sent again or answered
    std::optional<Responded> response; // to the last attempt that was answered; none = it waits
    std::uint64_t event = 0;  // n of the first `request` …
    std::uint64_t answerEvent = 0; // … and of the `response`
};

// What a node has seen of the others since it started. Only its own events change this, so it tells nothing of the
// packets that were lost, or of the requests that went to other nodes.
struct Observed {
    struct Peer {
        NodeId id;
        Term term;                          // the highest that it has claimed; a pre-vote claims none
        std::shared_ptr<const Message> msg; // its latest, …
        Time at{};                          // … which arrived then
        std::optional<bool> vote;           // its answer to this node's current campaign
    };
    std::vector<Peer> peers;
    std::deque<PacketState> packets;         // the latest few; `sentAt` is when it left or reached this node
    std::vector<ClientRequestView> requests; // the latest of each of a few clients
    NodeId termFrom;                         // whose message raised currentTerm, unless the node did that itself, …
    Time termSince{};                        // … and when

    const Peer* peer(const NodeId& id) const;
};

struct NodeState {
    NodeId id;
    bool up = false;
    bool paused = false;
    Incarnation incarnation;
    std::optional<Why> stopped; // why it is down
    const why::DiskFailed* failure() const // its disk's, when that is why: to start it is not enough
    {
        return up || !stopped ? nullptr : std::get_if<why::DiskFailed>(&*stopped);
    }

    Role role = Role::Follower;
    Time roleSince{};
    Term currentTerm;
    std::optional<NodeId> votedFor;
    std::optional<NodeId> leader; // whom it follows: the sender of the last AppendEntries of its term; itself if leader
    Index commitIndex, lastApplied;
    Log log;
    Index durableIndex; // the log is durable up to here
    Configuration configuration; // the latest in its log, committed or not; joint while `outgoing` holds anybody
    Index configurationIndex;    // 0 = the bootstrap configuration; uncommitted while above commitIndex
    // Each node acts on the latest configuration in its own log (§6). A newcomer has none yet.
    const Configuration& configurationOr(const Configuration& members) const { return configuration.voters.empty() ? members : configuration; }
    bool hasLostDisk() const { return role == Role::Learner && configuration.isVoter(id); } // nothing else takes a voter's vote
    std::optional<ArmedTimer> electionTimer, heartbeatTimer, quorumTimer, transferTimer, requestTimer;
    // While a candidate or a pre-candidate (kept for the leader it became): one for each other voter. While
    // `role` is PreCandidate these are the pre-votes.
    std::vector<VoteView> votes;
    std::vector<ProgressView> progress;   // while leading
    std::optional<Time> leaseUntil;       // while leading: it believes that it may answer reads alone until then
    std::optional<TransferView> transfer; // while leading: the one under way, or the last one
    std::optional<ChangeView> change;     // likewise
    DiskView disk;
    std::optional<SnapshotView> snapshot; // the newest; on the disk when disk.durable.snapshotIndex has reached it
    std::optional<ChunksView> incoming;   // a snapshot that arrives: the chunks held so far
    std::shared_ptr<const KeyValues> keyValues; // never null; shared until it changes
    // False: the state came with a snapshot whose contents this trace has not seen. `keyValues` then holds what
    // was changed since, and the rest is unknown.
    bool keyValuesKnown = true;
    std::uint64_t stateHash = 0;
    PacketCounts out, in; // out: by this node as sender; in: as the intended receiver
    std::uint64_t lastEvent = 0; // n of the last event of this node
    std::map<Rule, bool> ownRules;       // where it differs from the cluster; kept across restarts
    std::optional<RaftTuning> ownTuning; // likewise

    // The fold's own notes.
    Index unwritten;  // the lowest index at which the log differs from what was last handed to the disk
    Term heardTerm;   // an AppendEntries of this (higher) term was just delivered …
    NodeId heardFrom; // … by this leader; the `term` event that follows makes it the one that is followed
    std::optional<Configuration> askedMembers; // of the last "change-members" …
    bool askedJoint = true;                    // … and how

    Observed observed;
};

inline bool isCampaigning(const NodeState& node) { return node.up && (node.role == Role::Candidate || node.role == Role::PreCandidate); }

// A packet that came to its end a short while ago: views let it fade where it died.
struct EndedPacket {
    PacketState packet;
    std::optional<LossCause> lost; // none = delivered
    Time endedAt{};
    std::uint64_t event = 0;
};

struct ActiveFault {
    FaultId id = 0;
    Fault fault;
    Time since{};
    std::uint64_t event = 0;
    std::optional<Time> until{}; // when it ends by itself, if that is known
    std::optional<Repeat> repeat{};
    std::uint64_t action = 0; // The faults that one action of the user has begun share this number.
};

struct PendingRequest {
    NodeId node;
    Requested request;
    Time askedAt{};
    std::uint64_t event = 0;
};

// The last times at which something became of a client's request; for the commit latency chart.
struct Answer {
    Responded response;
    NodeId node;
    Time askedAt{}, answeredAt{};
};

// A client session (dissertation §6.3), as the applied log says. Its id is the index of the entry that opened it.
struct SessionView {
    Index id;
    std::string client;
    std::uint64_t serial = 0; // the highest that was applied in it
    Index lastUsed;           // by the entry at this index
    friend bool operator==(const SessionView&, const SessionView&) = default;
};

// How a client asks, as it was last told to.
struct ClientSettings {
    NodeId node;              // empty = any
    bool session = false;
    std::uint64_t retries = 0;
    std::uint64_t sessionLimit = 0; // of open sessions in the whole cluster, when it opens one; 0 = as usual
    friend bool operator==(const ClientSettings&, const ClientSettings&) = default;
};
struct ClientView {
    std::string id;
    ClientSettings settings;
    NodeId node;              // whom it asked last
    Index session;            // 0 = none
    Index expired;            // its last session that had to make room for others
    std::uint64_t requests = 0, ok = 0, refused = 0, unknown = 0; // answers are counted as they come
    std::deque<ClientRequestView> history; // newest last; bounded to 32
};

class ClusterState {
public:
    ClusterState() = default;
    explicit ClusterState(const Header& header); // every node of the header is there, down

    void apply(const Event& event);

    std::uint64_t n = 0; // the last event applied
    Time t{};            // its time
    std::vector<NodeState> nodes; // in the header's order; others follow as they appear
    std::map<PacketId, PacketState> inFlight;
    std::deque<EndedPacket> ended; // newest last; bounded to 512 and to 2 s of cluster time
    std::vector<ActiveFault> faults;
    std::vector<ActiveFault> repeating; // the latest round of each fault that repeats, also between its rounds
    std::vector<PendingRequest> requests;
    std::deque<Answer> answers; // newest last; bounded to 256
    std::vector<Violated> violations; // bounded to 1,000
    std::uint64_t violationCount = 0;
    std::uint64_t excusedCount = 0; // of them, those that follow from a fault outside of Raft's model: no bugs
    std::vector<std::string> rulesOff; // and the changed lines
    std::vector<std::string> rulesEverOff; // now, or at any time before
    std::vector<std::string> rulesOn; // rules that are off by default, and were switched on
    RaftTuning tuning;   // timers and limits as they are now
    bool electionsByHand = false; // Nodes still set their election timers, but the timers do not run.
    DataCenters dataCenters;
    std::vector<ClientView> clients;   // in the order in which they were first heard of; bounded to 64
    std::vector<SessionView> sessions; // open ones, by id; those that a snapshot brought are not among them
    PacketCounts packets; // of the whole cluster
    std::map<std::string, std::uint64_t, std::less<>> sentByType; // MessageKind names
    Index highestCommit;  // the highest commitIndex that any node ever had
    Term highestTerm;
    Term openElection; // the highest term that has had a candidate, until it or a later one has a leader; else 0
    std::optional<Time> lastCampaignEnd; // when a node last stopped being a candidate or a pre-candidate
    // Empty in every state of a trace. Otherwise this is only what that node knows (analysis/narration/viewpoint.h).
    NodeId viewpoint;

    bool isHearsay(const NodeId& id) const { return !viewpoint.isEmpty() && id != viewpoint; }
    const NodeState* node(const NodeId& id) const;
    NodeState* node(const NodeId& id);
    std::vector<NodeId> nodeIds() const;
    const NodeState* leader() const; // the leader of the highest term that is up; null if none
    // The members as far as anybody knows: the leader's configuration, or else that of the node with the most up to
    // date log. Null only when there are no nodes.
    const Configuration* members() const;
    Index membersIndex() const;
    std::size_t voterCount() const { return members() != nullptr ? members()->voters.size() : 0; }
    const ClientView* client(std::string_view id) const;
    RuleBook rules() const; // of the cluster; a node may have its own
    RuleBook rulesOf(const NodeId& id) const;
    // The last entry that this node deletes for no leader: its commit index, or under tampered rules its snapshot's end.
    Index lastGuardedBy(const NodeState& node) const;
    const RaftTuning& tuningOf(const NodeId& id) const;
    bool isCut(const NodeId& from, const NodeId& to) const;  // by the faults that act now
    bool isHeld(const NodeId& from, const NodeId& to) const;

private:
    friend class Fold;

    struct RetiredDisk { // one that a node used before it was given another
        std::string id;
        Log log;
    };
    // What a snapshot holds, kept from when it was taken: an install brings it to another node.
    struct KnownContents {
        std::uint64_t hash = 0;
        Index index;
        std::shared_ptr<const KeyValues> keyValues;
    };
    const NodeState* memberSource() const;

    struct TimedFault { // the latest command, if it asked for a fault that ends by itself
        std::string what;
        Time from{}, until{};
    };

    struct Action { // that the latest command is part of
        std::uint64_t number = 0; // as in Command::action
        std::uint64_t first = 0;  // the event of its first command
        Time at{};
    };

    Corrections m_corrections;
    Term m_highestWonTerm;
    TimedFault m_timedFault;
    Action m_action;
    std::vector<KnownContents> m_contents; // bounded to 32
    Index m_sessionsApplied;   // the sessions are those after this entry
    std::vector<NodeId> m_ids; // of `nodes`, close together for a quick search
    std::vector<RetiredDisk> m_retiredDisks; // bounded to 64
};

// True when `fault` acts on the directed link from → to as a cut (Partition included) or as a hold.
bool cuts(const Fault& fault, const NodeId& from, const NodeId& to);
bool holds(const Fault& fault, const NodeId& from, const NodeId& to);

} // namespace raft::trace
