// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// What the window and the web page say about data centers.
namespace ui::scene {

struct DataCenterLabel {
    enum class Tone : std::uint8_t { Neutral, Safe, Fatal, Lost };

    raft::NodeId name; // empty for the nodes that are in no data center
    std::vector<raft::NodeId> nodes{};
    Text title{};
    Text verdict{}; // "essential", "down"; empty while the whole cluster has stopped
    Tone tone = Tone::Neutral;
    friend bool operator==(const DataCenterLabel&, const DataCenterLabel&) = default;
};

// The nodes of each frame. Those in no data center share a last frame. There are no frames without data centers.
std::vector<raft::trace::DataCenter> framesOf(const raft::trace::ClusterState& state);
std::vector<DataCenterLabel> labelsOfFrames(const raft::trace::ClusterState& state);
Text aboutFrame(const DataCenterLabel& label);

struct PairLabel {
    std::size_t one = 0, other = 0; // frames
    Text delay{};                   // one way, with the faults: "35 ms", "35 ms – 1 s", "cut"
    Text about{};
    bool hasFault = false;
    bool isCut = false; // in both directions
    bool isEven = true; // The faults treat all its links alike, so the pair's line says everything.
    bool isPartlyCut = false;
    friend bool operator==(const PairLabel&, const PairLabel&) = default;
};
std::vector<PairLabel> labelsOfPairs(const raft::trace::ClusterState& state, raft::Duration usualDelay,
                                     raft::Time now);
Text fullWordsOf(const PairLabel& label); // where there is room: "35 ms, partly cut"

Text wordsOf(const raft::trace::DataCenters& centers); // "east (S1, S2) and west (S3), 35 ms apart"
Text deedOf(const raft::trace::DataCenters& centers);  // It follows "you".

} // namespace ui::scene
