// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/datacenterwords.h"
#include "raftcore/analysis/narration/focus.h"
#include "raftcore/analysis/narration/lognews.h"
#include "raftcore/analysis/narration/replication.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/sides.h"
#include "raftcore/analysis/narration/votemarks.h"

// Decides which labels the picture and the logs have. Names, roles, terms, seats and cells are always drawn. Every other
// text is a label, and the two views share a small number of them.
//
// The cards come first: notices, the clients' requests, the sides of a partition and the delays between data centers.
// They do not depend on the focus, so pointing at something moves nothing. The focus gets the labels that are left.
namespace ui::scene {

inline constexpr std::size_t maxLabels = 6;
inline constexpr std::size_t maxCardLabels = 4; // The focus gets the rest.
// Every pair of data centers shows its delay. Five data centers have ten pairs, so more than this count as this many.
inline constexpr std::size_t maxCountedDelays = 3;

// What the view of all logs has room for. It is empty while that view is hidden.
struct LogsRoom {
    std::size_t notes = 0; // lines under the rows
    bool hasStrip = false; // for one AppendEntries
    bool mayCount = true;  // The count of copies could answer a lesson's question.
};

// How a state is looked at. Nothing here tells whether the run is paused, so pausing changes nothing.
struct Viewing {
    raft::Time playhead{};
    raft::Duration fade{16'000}; // cluster time in which an ended packet fades
    bool isSlow = false;         // messages are large, and can carry labels
    std::optional<Focus> focus;  // none = the usual one
    LogNews news;
    LogsRoom logs;
    const raft::trace::Header* header = nullptr; // of the run; the logs have no labels without it
    raft::Duration usualDelay{};                 // between data centers that have no delay of their own
    bool roles = true;                           // the trace knows who is a follower
    bool votes = true;     // the trace knows every vote and its way, so a candidate has seats
    bool faults = true;    // the trace knows its faults, so a leader without a majority is marked
    bool progress = true;  // the trace knows what a leader knows of its followers
    bool client = false;   // the clients' card is wanted
    Text rulesOff;         // those that Raft needs
    Text remark;           // about other rules and settings
    Text wayBack;          // from a node's viewpoint: "Esc returns"
    bool isAsking = false; // Ask me is on, so no label tells how another node has decided or will decide.
};

// A cluster that is not quite Raft says so in its picture, and so in every screenshot.
struct Notice {
    enum class Kind : std::uint8_t { Violation, RulesOff, Members, Neutral, Viewpoint, Machines };
    Kind kind = Kind::Neutral;
    Text words;
};

struct SideLabel {
    Side nodes;
    SideStanding standing; // Its label may be empty.
};

struct LogNote {
    enum class Kind : std::uint8_t { Count, BlockedCount, Progress };
    Kind kind = Kind::Count;
    Text words;
};

struct ProgressMark { // what a leader keeps for a follower
    raft::NodeId follower;
    raft::Index next, match;
};

struct Strip { // the AppendEntries in focus
    Overlay request;
    Text title;
    Text check{}, conflict{}; // Without words, only their signs are drawn.
};

// It points into the state.
struct Scene {
    Focus focus;
    LogNews news;

    std::vector<Notice> notices{};
    std::vector<const raft::trace::ClientRequestView*> requests{}; // the most important first
    std::vector<SideLabel> sides{};
    std::vector<DataCenterLabel> frames{};
    std::vector<PairLabel> pairs{};

    std::vector<Seats> seats{};
    std::vector<VoteArrow> arrows{};

    std::map<raft::NodeId, Text> nodeNotes{};     // may have several lines
    std::map<raft::PacketId, Text> packetNames{}; // or why the packet was lost
    bool describesPacket = false;                 // the one in focus, with its fields

    std::optional<Strip> strip{};
    std::vector<LogNote> logNotes{};
    std::vector<ProgressMark> marks{};
    std::optional<CommitCount> counted{}; // Its copies are framed.
};

Scene sceneOf(const raft::trace::ClusterState& state, const Viewing& viewing);

// A reply is fresh for as long as it takes to notice it.
inline raft::Time freshSince(const Viewing& viewing)
{
    return viewing.playhead - 4 * viewing.fade;
}

// A number that counts up is too fast to be read below this.
inline raft::Duration shortestAgeOf(const Viewing& viewing)
{
    return viewing.isSlow ? raft::Duration() : viewing.fade / 4;
}

} // namespace ui::scene
