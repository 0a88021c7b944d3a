// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// What the window and the web page say about data centers.
namespace ui::scene {

struct DataCenterLabel {
    enum class Tone : std::uint8_t { Neutral, Safe, Fatal };

    raft::NodeId name; // empty for the nodes that are in no data center
    std::vector<raft::NodeId> nodes{};
    Text title{};
    Text verdict{};      // "cluster survives its loss"
    Text briefVerdict{}; // for a narrow frame: "can be lost"
    Tone tone = Tone::Neutral;
    friend bool operator==(const DataCenterLabel&, const DataCenterLabel&) = default;
};

// The nodes of each frame. Those in no data center share a last frame. There are no frames without data centers.
std::vector<raft::trace::DataCenter> framesOf(const raft::trace::ClusterState& state);
std::vector<DataCenterLabel> labelsOfFrames(const raft::trace::ClusterState& state);
Text aboutFrame(const DataCenterLabel& label);

struct PairLabel {
    std::size_t one = 0, other = 0; // frames
    Text delay{};                   // "35 ms", on the border of the two frames
    Text withNames{};               // "east ↔ west: 35 ms", anywhere else
    Text about{};
    friend bool operator==(const PairLabel&, const PairLabel&) = default;
};
std::vector<PairLabel> labelsOfPairs(const raft::trace::ClusterState& state, raft::Duration usualDelay);

Text wordsOf(const raft::trace::DataCenters& centers); // "east (S1, S2) and west (S3), 35 ms apart"
Text deedOf(const raft::trace::DataCenters& centers);  // It follows "you".

} // namespace ui::scene
