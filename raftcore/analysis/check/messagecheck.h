// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/replymatcher.h"
#include "raftcore/analysis/check/reporter.h"
#include "raftcore/trace/header.h"

#include <deque>
#include <map>
#include <set>
#include <unordered_map>

namespace raft::check {

// Finds breaches of Figure 2 in the messages of another program (raftcore/trace/observe/messages.h).
//
// It assumes only this about time: a message was built at some point before it was sent, and a request was handled
// at some point between its first delivery and its reply. Handlers may overlap and finish in any order, and a node may
// repeat a request or a reply unchanged. So it keeps bounds for each node, and reports a message only if no state
// within those bounds allows it.
class MessageCheck {
public:
    explicit MessageCheck(const trace::Header& header);

    void observe(const trace::Event& event, std::vector<Breach>& found);

    // False once a message that the property depends on was unclear or has disagreed with the probes, or the members
    // have changed.
    bool canJudge(trace::Property property) const;
    bool seesAll() const { return m_seesVotes && m_seesLogs; }
    bool pairsReplies() const { return m_pairsReplies; }
    bool beganEmpty() const { return seesAll() && !m_reigns.empty() && m_inherited.isZero(); }

private:
    struct Position { // of an entry; ordered by how up to date a log is that ends with it (§5.4.1)
        Term term;
        Index index;
        friend auto operator<=>(const Position&, const Position&) = default;
    };
    template <class T>
    struct Proven {
        T value{};
        std::uint64_t event = 0;
    };
    struct Packet {
        NodeId from;
        MessageKind kind = MessageKind::Forward;
        Term term;
        std::uint64_t round = 0, sent = 0, delivered = 0;
        Position previous{};          // or a candidate's last entry, or a snapshot's
        std::vector<Position> ends{}; // the last entry of each term among its entries
        Proven<Term> floor{};         // the receiver's, at delivery
        Proven<Term> request{};       // the one that it answers
        Index commit{};
        bool hidesVotes = false, hidesLogs = false; // it is unreadable, and may be about these
    };
    // Replies that told a leader of a higher term, each to a request that was sent after the reply before.
    struct Warning {
        Term term;
        std::uint64_t reply = 0, first = 0, latest = 0, rounds = 0;
        std::uint64_t excusedRounds = 0;
        Time excusedUntil{}, until{};
    };
    struct Link { // from a leader to one follower
        std::uint64_t requests = 0, replies = 0;
        Time silentSince{};
        Duration longestSilence{};
        Warning warning;
    };
    struct Node {
        Proven<Term> floor;            // its term is at least this
        Term stated;                   // the highest term in its own messages
        Proven<Position> holds;        // its log is at least this up to date …
        Term newestLeader;             // … until it hears from a leader after this term
        std::map<Term, Index> mayHold; // it never had a later entry of that term, except from `pending`
        Index snapshot;
        std::deque<Packet> pending;               // a leader's requests, delivered and not answered
        std::map<std::uint64_t, Packet> answered; // the newest ones, by round
        std::map<std::pair<Term, NodeId>, Packet> asked;
        std::map<Term, Proven<NodeId>> votes;
        std::map<Term, std::uint64_t> candidacies;
        std::uint64_t handled = 0; // the delivery of the newest request that it has answered
        Proven<Term> promised;     // the highest term in which it voted, led or acknowledged entries …
        Proven<Term> durable;      // … before its latest restart
        std::uint64_t started = 0;
        Proven<Position> shortened; // where its newest accepted request ended, if that is before `holds`
        bool hasForgotten = false;  // that was reported, and explains its later mistakes
        std::optional<Index> probedCommit; // the highest that the probes have read
    };
    struct Reign {
        std::map<NodeId, std::uint64_t> grants;
        std::map<NodeId, Proven<Index>> matches;
        bool hasBegun = false;
        struct Span {
            Proven<Index> first, last;
        };
        std::map<Term, Span> log; // the entries of each term that the leader has shown
        std::map<NodeId, Link> links;
    };

    void sent(const NodeId& from, const trace::PacketSent& packet);
    void delivered(const NodeId& to, Packet packet, bool isCopy);
    void compare(Node& node, const trace::Witnessed& probed);
    void overlook(const Packet& packet);
    void hears(const NodeId& leader, const Packet& reply);
    void grants(const NodeId& voter, const NodeId& candidate, Term term);
    void leads(const NodeId& leader, const NodeId& to, Term term);
    void appends(const AppendEntries& request, Packet& packet);
    void shows(const NodeId& leader, Term term, Position entry);
    void commits(const NodeId& leader, Term term, Index commit);
    void answers(const NodeId& to, Packet& reply, Index match);
    void checkAccepted(const NodeId& id, const Packet& request, Index match);
    void acknowledges(const NodeId& follower, const NodeId& leader, Term term, Index match);
    void checkHeartbeat(const NodeId& id, const Packet& request, Index match);
    void checkRejected(const NodeId& id, const Packet& request);
    void checkCommands(const NodeId& leader, const AppendEntries& request);
    bool checkDurableTerm(const NodeId& id, Term term, Term least);
    bool blameLoss(const NodeId& id, Position most);
    void promise(Node& node, Term term) const;
    void checkFloor(const NodeId& id, const Packet& request);
    void inherit(Position entry);
    bool mayHold(const Node& node, Position entry, bool orLaterTerm = false) const;
    bool isOldEntryOfMajority(const NodeId& leader, Term term, Index index);
    static void absorb(Node& node, const Packet& request);
    static std::uint64_t proofOfOlder(const Reign& reign, Term term, Index index);
    void report(trace::Property property, std::string_view code, const NodeId& node, Position at,
                std::vector<std::uint64_t> events,
                std::vector<std::pair<std::string, std::uint64_t>> numbers = {});

    std::size_t m_size, m_majority;
    bool m_seesVotes = true, m_seesLogs = true, m_seesCommits = true, m_pairsReplies;
    bool m_hasHints; // a conflictIndex is the program's own, and not our mark of a doubtful reply
    bool m_hasInbox; // delivered messages may wait in a pipe or socket
    bool m_hasReadEntries = false;
    ReplyMatcher m_matcher;
    std::uint64_t m_n = 0, m_answers = 0; // this event, and the delivery of the request that it answers
    Time m_now{};
    std::vector<Breach>* m_found = nullptr;
    std::map<NodeId, Node> m_nodes;
    std::unordered_map<PacketId, Packet> m_flights;
    std::map<std::uint64_t, Packet> m_recent; // for copies that are made after a packet has ended
    std::map<std::pair<Term, NodeId>, Reign> m_reigns;
    std::map<Term, Proven<NodeId>> m_leaders;
    Term m_firstElection; // entries of earlier terms predate the run …
    Index m_inherited;    // … and reach up to here
    Index m_committable;  // some leader had the right to commit up to here
    Proven<Position> m_committed;
    std::map<Position, Proven<std::string>> m_commands;
    bool m_checksHeartbeats = false; // some follower has rejected one in its own term
};

} // namespace raft::check
