// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/linkeffect.h"

#include <functional>

// Decides whether a node hears a leader, can win an election, and can commit, if the faults stay as they are.
// The statistics, the toolbar, the picture, stepping and Why all ask here. The safety monitor does not.
namespace raft::index {

// What keeps a node from doing its part. If several apply, the last of this list counts.
enum class Obstacle : std::uint8_t {
    None,
    KeepsCommits, // It has other commits, and acknowledges the leader's entries up to there without storing them.
    Slow,         // Its vote may come after the candidate's election timeout.
    Lossy,        // Some of the messages get lost.
    // From here on, the node does not count.
    BetterLog,
    OtherCommits, // It has committed what the leader lacks, so a property is violated.
    AlsoLeads,    // It leads the same term, or will once it hears of it, so it ignores the leader.
    IgnoresTerms, // It leads or campaigns, and the rule that would make it step down is off.
    LaterTerm,
    FailingDisk, // It stops at its next write.
    StalledDisk,
    // From here on, it is not even in touch.
    LostDisk,
    RepliesStopped,
    RequestsStopped,
    NotMember,
    Paused,
    Down
};

struct NodeObstacle {
    NodeId node;
    Obstacle obstacle = Obstacle::None;
    const trace::Fault* fault = nullptr; // of a link or a disk, if one is the obstacle

    [[nodiscard]] bool counts() const { return obstacle <= Obstacle::Lossy; }
    [[nodiscard]] bool isInTouch() const { return obstacle < Obstacle::LostDisk; }
};

struct VoterCount {
    enum class Half : std::uint8_t { Only, Old, New }; // of a joint configuration
    std::size_t have = 0, voters = 0, needed = 0;
    Half half = Half::Only;

    [[nodiscard]] bool isEnough() const { return have >= needed; }
    [[nodiscard]] int surplus() const { return static_cast<int>(have) - static_cast<int>(needed); }
    friend bool operator==(const VoterCount&, const VoterCount&) = default;
};

struct Ruling {
    enum Verdict : std::uint8_t {
        Yes,
        ByChance, // only if enough messages arrive, and votes in time
        NotJudged, // It depends on voters that have lost their disks (docs/reference/recovery.md), or have other commits.
        No
    };
    Verdict verdict = No;
    NodeObstacle own; // what rules it out, whatever the voters do
    std::vector<NodeObstacle> voters{};
    VoterCount count{};

    [[nodiscard]] bool isPossible() const { return verdict <= ByChance; }
    [[nodiscard]] std::vector<NodeId> votersWith(Obstacle obstacle) const;
};

class Judge {
public:
    struct Node {
        Term term{};
        bool up = false;
        bool paused = false;
        bool hasLostDisk = false;
        RuleBook rules{};
        Role role = Role::Follower;
        const trace::NodeState* afterViolation = nullptr; // Until then, no commits can differ.
        const trace::NodeState* asLeader = nullptr;       // It tells which followers need a snapshot.
                                                          // Only elections need the rest.
        std::pair<Term, Index> endOfLog{};
        std::optional<NodeId> votedFor{};
        Duration timeForVotes = Duration::max();
        Index lastGuarded{}; // after a violation; see ClusterState::lastGuardedBy()
    };
    using Nodes = std::function<Node(const NodeId&)>; // A node that does not exist is down.
    using Counts = std::function<bool(const NodeId&)>;

    Judge(Nodes nodes, LinkFaults faults);
    // The state must outlive the judge. It does not tell how long a vote takes without faults.
    explicit Judge(const trace::ClusterState& state, Duration usualVote = {});
    [[nodiscard]] Judge among(std::vector<NodeId> nodes) const; // as if all others were down

    // Whether a node gets the leader's heartbeats and accepts them.
    [[nodiscard]] NodeObstacle hears(const NodeId& node, const trace::NodeState& leader) const;
    // Whether it stores the leader's entries and acknowledges them.
    [[nodiscard]] NodeObstacle acknowledges(const NodeId& node, const NodeId& leader) const;
    // Whether two nodes exchange messages, whatever their terms are and whether or not their disks keep up.
    [[nodiscard]] bool reaches(const NodeId& node, const NodeId& voter) const;
    [[nodiscard]] bool reachesMajority(const trace::NodeState& node) const;

    // Whether a leader commits a new entry, if it stays in office. No for a node that does not lead.
    [[nodiscard]] Ruling canCommit(const trace::NodeState& node) const;
    [[nodiscard]] Ruling canCommit(const NodeId& leader, const Configuration& configuration) const;
    // A leader in joint consensus no longer needs the old voters once enough of them have stored the joint entry.
    [[nodiscard]] Configuration configurationNeeded(const trace::NodeState& leader) const;
    // When CheckQuorum ends a leadership at the latest, if that is certain.
    [[nodiscard]] std::optional<Time> stepsDownBy(const trace::NodeState& leader,
                                                  const trace::ClusterState& state) const;

    // Whether a node wins if it alone starts an election in a new term, once no voter hears a leader.
    [[nodiscard]] Ruling canWin(const trace::NodeState& node) const;
    [[nodiscard]] Ruling canWin(const NodeId& node,
                                const Configuration& configuration) const; // if it starts one
    [[nodiscard]] Ruling canCommitOnceElected(const NodeId& node, const Configuration& configuration) const;
    // A candidate that has lost stays a candidate until its next timeout, so its role alone says nothing.
    [[nodiscard]] bool canWinItsElection(const trace::NodeState& node) const;

    // Whether the other nodes go on committing if these go down: under a present leader, or one that they can elect.
    [[nodiscard]] Ruling::Verdict survivesLossOf(const std::vector<NodeId>& lost,
                                                 const trace::ClusterState& state) const;

    // Counts by the node's own rules: copies for a leader, and votes for any other node. Of a joint configuration, this
    // is the half that does worse.
    [[nodiscard]] VoterCount count(const NodeId& node, const Configuration& configuration,
                                   const Counts& counts) const;
    [[nodiscard]] bool hasAcknowledged(const NodeId& voter, const trace::NodeState& leader,
                                       Index entry) const;
    [[nodiscard]] const LinkFaults& links() const { return m_faults; }

private:
    [[nodiscard]] NodeObstacle ownObstacle(const NodeId& id, bool waitsForDisk) const;
    [[nodiscard]] NodeObstacle exchange(const NodeId& asker, const NodeId& voter, MessageKind request,
                                        std::optional<MessageKind> reply) const;
    [[nodiscard]] NodeObstacle votesFor(const NodeId& voter, const NodeId& candidate) const;
    [[nodiscard]] Duration addedDelay(const NodeId& from, const NodeId& to, MessageKind kind) const;
    [[nodiscard]] static Ruling decide(const NodeObstacle& own, const Configuration& configuration,
                                       Needed needed,
                                       const std::function<NodeObstacle(const NodeId&)>& obstacleOf);

    Nodes m_nodes;
    LinkFaults m_faults;
    const trace::DataCenters* m_dataCenters = nullptr; // Only elections need them.
};

inline bool canCommit(const trace::ClusterState& state, const trace::NodeState& node)
{
    return node.role == Role::Leader && Judge(state).canCommit(node).isPossible();
}

// How far a leader knows a voter's log to match its own. Its own log counts as far as it is durable.
Index confirmedIndexOf(const NodeId& voter, const trace::NodeState& leader, const RuleBook& rules);

} // namespace raft::index
