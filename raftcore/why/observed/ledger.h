// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/check/observedmonitor.h"
#include "raftcore/trace/store.h"

#include <deque>
#include <map>

namespace ui::why {

struct Mark { // an event; empty if it has not happened
    std::uint64_t n = 0;
    raft::Time t{};
    explicit operator bool() const { return n != 0; }
    friend auto operator<=>(const Mark&, const Mark&) = default;
};

struct LogPosition { // ordered by how up to date a log is that ends here (§5.4.1)
    raft::Term term;
    raft::Index index;
    friend auto operator<=>(const LogPosition&, const LogPosition&) = default;
};

// One request of another program, with its reply.
struct Rpc {
    enum class Kind : std::uint8_t { Vote, PreVote, Append, Snapshot };
    Kind kind = Kind::Append;
    raft::NodeId from, to;
    raft::Term term;
    LogPosition previous{}, last{}; // equal if it has no entries; a candidate's last entry; a snapshot's
    raft::Index commit{};
    std::uint64_t round = 0;
    Mark sent{}, delivered{}, answered{}, returned{};
    bool isAccepted = false;
    raft::Term replyTerm{};

    bool isBallot() const { return kind == Kind::Vote || kind == Kind::PreVote; }
    bool isRejected() const { return answered && !isAccepted; }
    bool hasEntries() const { return last != previous; }
    bool carries(raft::Index index) const { return previous.index < index && index <= last.index; }
};

// Something that the tester saw.
struct Sighting : raft::trace::Witnessed {
    raft::NodeId node;
    Mark at;
};

// The run of another program as a list of calls, which is how its author thinks of it. It can follow a growing trace.
class Ledger {
public:
    void readUpTo(const raft::trace::TraceStore& store, std::uint64_t last);

    std::deque<Rpc> rpcs; // in the order of sending
    std::deque<Sighting> sightings;
    std::map<LogPosition, raft::EntryPtr> entries;  // all that were sent
    std::vector<Mark> changes;                      // of links, and of nodes going up or down
    std::map<raft::NodeId, Mark> starts, lastWords; // each node's latest start, and its latest message
    // The first violation, at the event that proves it. It is judged anew, because older recordings lack newer checks.
    std::optional<raft::trace::Event> violation;
    std::uint64_t firstUnreadable = 0; // the event of a message; 0 = none
    std::uint64_t size = 0;            // the events read so far

private:
    void read(const raft::trace::Event& event);
    void request(const raft::NodeId& from, const raft::trace::PacketSent& packet, Mark now);
    void reply(const raft::NodeId& from, const raft::trace::PacketSent& packet, Mark now);

    std::unique_ptr<raft::check::ObservedMonitor> m_monitor;
    std::map<raft::PacketId, std::pair<std::size_t, bool>> m_flights; // its call, and whether it is the reply
    std::map<std::pair<raft::NodeId, raft::NodeId>, std::deque<std::size_t>>
        m_open; // delivered and unanswered
};

} // namespace ui::why
