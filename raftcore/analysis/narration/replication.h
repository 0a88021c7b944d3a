// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/lognews.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// What the logs show of replication: the consistency check at a follower, and the count at a leader.
namespace ui::scene {

// An AppendEntries, as it stands under its receiver's log.
struct Overlay {
    // It is open in flight, and when the receiver's log may have changed since.
    enum class Verdict : std::uint8_t { Open, Match, Mismatch, OldTerm };

    raft::PacketId packet{};
    raft::NodeId from{}, to{};
    raft::Index prevLogIndex{};
    raft::Term prevLogTerm{};
    std::vector<raft::EntryPtr> entries{}; // the first ones
    Verdict verdict = Verdict::Open;
    std::optional<raft::Term> found{}; // at prevLogIndex in the receiver's log, if that failed the check
    std::optional<raft::Time> handledAt{};
    std::optional<std::pair<raft::Index, raft::Term>>
        replaced{}; // the first entry that conflicted with one of these
};
using Overlays = std::map<raft::NodeId, Overlay>; // by receiver

// Nothing if the packet is no AppendEntries, was lost, or has been followed by another one.
std::optional<Overlay> overlayOf(raft::PacketId packet, const raft::trace::ClusterState& state,
                                 const raft::trace::Header& header);
// Those that have just been handled. An accepted one stays only until the leader knows that the logs match so far.
Overlays recentOverlays(const raft::trace::ClusterState& state, const raft::trace::Header& header,
                        raft::Time playhead);
Overlay withConflict(Overlay overlay, const LogNews& news);

Text titleOf(const Overlay& overlay);       // "AppendEntries from S5 to S2"
Text checkWords(const Overlay& overlay);    // "prevLogTerm matches"; empty if there is nothing to check
Text conflictWords(const Overlay& overlay); // "replaces term 2"; empty without a conflict

// The copies of an entry that a leader knows of.
struct CommitCount {
    raft::Index index;
    std::vector<raft::NodeId> holders{};
    Text words{};           // "S1 counts 2 copies of entry 4; a majority is 3"
    bool isBlocked = false; // Its term does not permit a commit by counting (§5.4.2).
};
// The entry at `wanted`, or else the next one to commit. Entries of earlier terms are committed together with the first
// of the leader's own term, so then it is the last of those, followed by that one. In joint consensus there are none,
// because the picture's notice has the counts.
std::vector<CommitCount> commitCountsOf(const raft::trace::NodeState& leader,
                                        const raft::trace::ClusterState& state, raft::Index wanted = {});

// They name the marks in the rows: of one follower, and of all.
Text progressWords(const raft::NodeId& leader, const raft::NodeId& follower, raft::Index match,
                   raft::Index next);
Text progressWords(const raft::NodeId& leader);
Text aboutMatchIndex();

} // namespace ui::scene
