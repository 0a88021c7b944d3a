// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"
#include "raftcore/trace/header.h"

#include <deque>
#include <functional>
#include <map>

namespace raft::trace {

namespace probed {
struct State;
} // namespace probed

// The header of another program's run. `format` is "tap", "exec", "etcd" or the name of a log format.
Header observedHeader(std::string format, std::vector<NodeId> nodes, KnownFacts known);

// Turns what another program reveals, in statements or in messages, into the events of its nodes. It leaves out
// whatever is known already or does not fit, so every call is safe. It judges nothing: raftcore/analysis/check does.
class Deriver {
public:
    using Sink = std::function<void(const NodeId& node, EventBody body)>; // adds the time and the source line

    Deriver(Configuration configuration, Sink sink);

    // Stated facts. Nodes are down until start(), and facts about a node that is down are ignored.
    // A term of 0 means that the statement names none.
    void start(const NodeId& id, std::optional<Index> lastIndex = {}); // a restart keeps the term and the log
    void stop(const NodeId& id, Why why = why::Unknown{});
    void noteStopped(const NodeId& id);                // like stop(), when the caller records the event
    void term(const NodeId& id, Term term);            // a higher term makes the node a follower
    void role(const NodeId& id, Role role, Term term); // ignored if the node is past that term
    void vote(const NodeId& id, const NodeId& candidate, Term term, bool granted, bool pre = false);
    void append(const NodeId& id, Index index, const EntryPtr& entry); // ignored if it would leave a gap
    void truncate(const NodeId& id, Index from);
    void commit(const NodeId& id, Index index);

    // Messages, in the form that observe/messages.h describes. The caller records the packet's own events:
    // `sent` after sending(), and `delivered` before received().
    void sending(const NodeId& from, const NodeId& to, const Message& message);
    void received(const NodeId& to, const Message& message);

    // What a lab's tester or its probes saw. The caller records it afterward.
    void witnessed(const NodeId& id, const Witnessed& seen);

    struct Node {
        bool isUp = false;
        Incarnation incarnation;
        Term term;
        Role role = Role::Follower;
        std::optional<NodeId> votedFor;
        Index commit;
        Index base; // the log begins after this entry, which a snapshot covers
        Term baseTerm;
        Entries log;
        // In this term:
        bool hasLeader = false;
        Index matched;      // the log equals the leader's up to here
        Index leaderCommit; // the highest one received
        Index offered;      // the last entry of the newest snapshot received
        Term offeredTerm;
        NodeId offeredBy;
        // From the probes:
        struct {
            bool role = false, vote = false, commit = false, log = false;
        } isRead;
        std::deque<Term> unnamed; // entries that follow `log`, and whose commands are not known yet
        std::map<NodeId, std::pair<Index, Index>> progress; // nextIndex and matchIndex

        Index last() const { return base + log.size(); }
        Term termAt(Index index) const; // 0 = unknown
    };
    const Node& node(const NodeId& id) { return m_nodes[id]; }

private:
    struct Seen {
        EntryPtr entry;
        Term previous; // the term of the entry before it
    };
    using Span = std::pair<Index, Index>;
    using Reign =
        std::map<Term, Span>; // where the requests of one leader ended, by the term of their last entry

    Node* running(const NodeId& id);
    void raiseTerm(const NodeId& id, Node& state, Term term);
    void replicates(const NodeId& id, const AppendEntries& request);
    void acknowledges(const NodeId& id, const NodeId& leader, const EntriesAccepted& reply);
    bool holds(const NodeId& id, Index index, Term term);
    void install(const NodeId& id, Node& state, Index index, Term term);
    void readElection(const NodeId& id, Node& state, const probed::State& read);
    void readLog(const NodeId& id, Node& state, const probed::State& read);
    void readProgress(const NodeId& id, Node& state, const probed::State& read);
    void appendUnnamed(const NodeId& id, Node& state, bool isOverdue);

    Configuration m_configuration;
    Sink m_sink;
    std::map<NodeId, Node> m_nodes;
    std::map<std::pair<Term, Index>, Seen> m_entries;
    std::map<std::pair<Term, NodeId>, Reign> m_reigns;
};

} // namespace raft::trace
