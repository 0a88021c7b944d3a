// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// What the logs show of replication: the consistency check at a follower, and the count at a leader.
namespace ui::scene {

// An AppendEntries, as it lies over its receiver's log.
struct Overlay {
    enum class Verdict : std::uint8_t { Open, Match, Mismatch, OldTerm };
    Verdict verdict =
        Verdict::Open; // It is open in flight, and when the receiver's log may have changed since.
    raft::Index prevLogIndex{};
    raft::Term prevLogTerm{};
    std::vector<raft::Term> terms{}; // of its first entries
    raft::Time until{};              // when it disappears, unless it was chosen
};
using Overlays = std::map<raft::NodeId, Overlay>; // by receiver

Overlay overlayOf(const raft::AppendEntries& request);
// Those that have just been handled. An accepted one stays only until the leader knows that the logs match so far.
Overlays recentOverlays(const raft::trace::ClusterState& state, const raft::trace::Header& header,
                        raft::Time playhead);
// Adds a packet that the user has selected or stepped to, if it is an AppendEntries.
void addOverlay(Overlays& overlays, raft::PacketId chosen, const raft::trace::ClusterState& state,
                const raft::trace::Header& header);
Text wordsOf(const Overlay& overlay); // "prevLogTerm at 9"

// The copies of an entry that a leader knows of.
struct CommitCount {
    raft::Index index;
    Text words;             // "2 of 3 needed · ✓ current term"
    bool isBlocked = false; // Its term does not permit a commit by counting (§5.4.2).
};
// The next entry to commit. Entries of earlier terms are committed together with the first of the leader's own term,
// so then it is the last of those, followed by that one.
std::vector<CommitCount> commitCountsOf(const raft::trace::NodeState& leader,
                                        const raft::trace::ClusterState& state);

Text aboutMatchIndex();

} // namespace ui::scene
