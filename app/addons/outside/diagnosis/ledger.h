// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/analysis/check/observedmonitor.h"
#include "raftcore/analysis/check/replymatcher.h"
#include "raftcore/analysis/why/finding.h"
#include "raftcore/trace/store.h"

#include <deque>
#include <map>
#include <set>

namespace addon::diagnosis {

struct Mark { // an event; empty if it has not happened
    std::uint64_t n = 0;
    raft::Time t{};
    explicit operator bool() const { return n != 0; }
    friend auto operator<=>(const Mark&, const Mark&) = default;
};

struct LogPosition { // ordered by how up to date a log is that ends here (§5.4.1)
    Term term;
    Index index;
    friend auto operator<=>(const LogPosition&, const LogPosition&) = default;
};

// One request of another program, with its reply.
struct Rpc {
    enum class Kind : std::uint8_t { Vote, PreVote, Append, Snapshot };
    Kind kind = Kind::Append;
    NodeId from, to;
    Term term;
    LogPosition previous{}, last{}; // equal if it has no entries; a candidate's last entry; a snapshot's
    Index commit{};
    Mark sent{}, delivered{}, answered{}, returned{};
    bool isAccepted = false;
    Term replyTerm{};
    bool opensElection = false; // it is a pre-vote, or its candidate's first request in that term

    bool isBallot() const { return kind == Kind::Vote || kind == Kind::PreVote; }
    bool isRejected() const { return answered && !isAccepted; }
    // A heartbeat without a consistency check. Some programs never set `success` in its reply.
    bool isBare() const { return kind == Kind::Append && last.index.isZero(); }
    // It was rejected for its prevLogIndex, and not for its term.
    bool isMismatch() const { return kind == Kind::Append && !isBare() && isRejected() && replyTerm <= term; }
    bool hasEntries() const { return kind == Kind::Append && last != previous; }
    bool carries(Index index) const { return hasEntries() && previous.index < index && index <= last.index; }
};
using Rpcs = std::vector<const Rpc*>;

// Something that the tester saw.
struct Sighting : raft::trace::Witnessed {
    NodeId node;
    Mark at;
};
using Sightings = std::vector<const Sighting*>;
Count snapshotSizeOf(const Sighting& persisted); // in bytes, of a `persist` or a `restore`

struct Violation : raft::trace::Violated {
    Mark at;                 // the event that shows it
    bool isConfirmed = true; // by a lab's probes or hooks, if it was found in its messages
};

// The run of another program as a list of calls, which is how its author thinks of it. It can follow a growing trace.
class Ledger {
public:
    void readUpTo(const raft::trace::TraceStore& store, std::uint64_t last);

    // Whether the entries and commit indexes in the messages were understood.
    bool understandsLogs() const;
    bool hasConfirmedViolation() const;

    struct SentEntry {
        raft::EntryPtr entry;
        const Rpc* request = nullptr; // the first that carried it
    };
    struct Unreadable {
        NodeId from;
        Mark at;
        std::string message;
    };

    std::deque<Rpc> rpcs; // in the order of sending
    std::deque<Sighting> sightings;
    std::map<std::string, Sightings, std::less<>> sightingsByKind;
    std::map<Term, std::map<NodeId, Rpcs>> leaderships; // each leader's requests
    std::map<LogPosition, SentEntry> entries;
    std::vector<Mark> changes; // of links, and of nodes going up or down
    std::map<NodeId, std::vector<Mark>> starts;
    std::map<NodeId, Mark> lastMessages;
    // They are judged again, so that an older recording gets today's checks and loses its false alarms. One that is
    // not confirmed is among them only while nothing speaks against it: there are no probes, and no hook disagrees.
    std::vector<Violation> violations;
    std::optional<Violation> firstUnconfirmed;
    std::optional<Sighting> firstDisagreement; // at the message
    std::optional<Unreadable> firstUnreadable;
    Mark lastUnreadable;
    bool hasDeliveredUnreadable = false;
    const Rpc* firstMalformed = nullptr; // its entries' terms are not in order
    Mark newest;                         // the last event that was read

private:
    void read(const raft::trace::Event& event);
    void readCopy(const NodeId& to, const raft::trace::PacketDuplicated& copy);
    void readRequest(const NodeId& from, const raft::trace::PacketSent& packet);

    std::unique_ptr<raft::check::ObservedMonitor> m_monitor;
    raft::check::ReplyMatcher m_matcher;
    std::map<raft::PacketId, Rpc*> m_flights; // null for a message that could not be read
    std::set<std::pair<NodeId, Term>> m_candidacies;
    std::map<std::uint64_t, Rpc*> m_unanswered; // by the event of their delivery
};

} // namespace addon::diagnosis
