// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/ruleset.h"
#include "raftcore/trace/clusterstate.h"

// What the picture of a cluster says. The window and the web page only draw it, so they cannot disagree.
namespace ui::scene {

struct NodeLabel {
    Text role{};
    Text status{}; // beside its name: the role, or what matters more, such as "paused"
    // Below its name: "voted for S2", where the next move depends on it, or its last message. At most two lines.
    Text ballot{};
    Text remark{}; // what only the viewer knows of it: "no majority"
    bool isTroubled = false;
    friend bool operator==(const NodeLabel&, const NodeLabel&) = default;
};

struct NodeFacts {
    bool knowsRoles = true;
    bool lacksMajority = false;
    raft::Duration shortestAge{}; // that can be read at the speed of the run
};

NodeLabel labelOf(const raft::trace::NodeState& node, const raft::trace::ClusterState& state,
                  NodeFacts facts);
// What a node says while it is in focus, a line for each fact: "denied S3" with the reason, "old voter".
Text noteOf(const raft::trace::NodeState& node, const raft::trace::ClusterState& state);
Text withMajority(const Text& count, std::size_t needed, std::size_t voters); // "2 votes; a majority is 3"

// What the picture says about the whole cluster. Each is empty if there is nothing to say.
// Of several violations, it names the first of a property in Figure 3 of the paper, or else the first of all.
const raft::trace::Violated* violationIn(const raft::trace::ClusterState& state);
Text namesOf(std::span<const raft::NodeId> nodes); // few enough for a card
Text violationNotice(const raft::trace::ClusterState& state);
Text machinesNotice(const raft::trace::ClusterState& state); // a title, and a line for each value of one key
Text jointNotice(const raft::trace::ClusterState& state, bool knowsProgress); // three lines

// The pictures write what follows the "C" as a subscript.
inline constexpr const char* jointTitle = "C_old,new";
inline constexpr const char* newTitle = "C_new";

struct RequestLabel {
    Text what;               // "set x 3", after the client's name if that is not the user
    Text where;              // "→ S2"
    Text state;              // "waiting…"
    bool mayBeStale = false; // The reply is to a local read, so it is not drawn as a success.
    bool showsLoss = false;  // It is a lost write, or a read that misses one.
    bool hangs = false;      // It tells of the overdue requests of a stream instead.
};
RequestLabel labelOf(const raft::trace::ClientRequestView& asked, const raft::trace::ClusterState& state);

inline constexpr std::size_t maxRequestsShown = 3;
// Each client's latest request and latest reply, and the user's other requests that wait or were answered after
// `freshSince`. The most important come first: the user's own before those of other clients, and then the newest.
// A lost write stays in view.
std::vector<const raft::trace::ClientRequestView*> requestsOf(const raft::trace::ClusterState& state,
                                                              raft::Time freshSince);
// False if the node has stopped or changed its role since it replied, because it would seem to reply now.
bool hasArrow(const raft::trace::ClientRequestView& asked, const raft::trace::ClusterState& state);

Text titleOf(raft::RuleSet set);

Text wordsOf(const raft::Entry& entry); // few enough for a cell: "set x 3", "no-op", or none
Text rangeUpTo(raft::Index last);       // of a snapshot: "1–20"
Text aboutOverwritten(raft::Index index, const raft::Entry& entry);
Text aboutNextIndex();
Text aboutTimer();

// In a run of Break it, nothing happens but moves. Its timers are so long that they count as stopped.
bool isPlayedByMoves(const raft::trace::ClusterState& state);

// While elections are by hand, the ring of a node that could start an election is a button instead of a timer.
bool hasRingButton(const raft::trace::ClusterState& state, const raft::trace::NodeState& node);
Text aboutRingButton();

// A caption is in the present tense. Once the playhead is further past it than this, it also says when that was.
inline constexpr raft::Duration captionStaysCurrent{1'000'000};
Text datedCaption(); // stands above an old caption; %1 is its time

// Heartbeats and their replies are many and alike, so they are drawn faintly.
bool isRoutine(const raft::Message& message);
Text nameOf(const raft::Message& message); // a word beside the message: "vote", "denied"
Text lossWords(raft::LossCause cause);     // "lost: node down"
Text meaningOf(raft::MessageKind kind);    // a sentence for a reader who points at it

// In slow motion, messages are large and show what they carry. Beyond these limits they would hide each other.
inline constexpr double fastestSlowMotion = 0.05;
inline constexpr std::size_t maxLargeMessages = 16;
inline constexpr std::size_t maxNodesWithLargeMessages = 9;

struct CarriedEntry {
    raft::Index index;
    raft::Term term;
    bool isCommitted = false; // according to the message's leaderCommit
};
struct Cargo {
    std::vector<CarriedEntry> entries; // the first few
    std::size_t more = 0;
};
Cargo cargoOf(const raft::Message& message);

} // namespace ui::scene
