// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/clusterstate.h"

// The election timers side by side, on one scale.
namespace ui::scene {

struct TimerBar {
    raft::NodeId node{};
    raft::Term term{};
    std::optional<raft::trace::ArmedTimer> timer{}; // only while it runs
    raft::Duration left{};
    bool isNext = false;
    Text words{}; // the time that is left, or why no timer runs
    friend bool operator==(const TimerBar&, const TimerBar&) = default;
};

struct TimerRace {
    Text title{};
    Text notice{};          // in place of the bars, if no timer can run
    raft::Duration scale{}; // of a full bar
    std::vector<TimerBar> bars{};
    friend bool operator==(const TimerRace&, const TimerRace&) = default;
};

TimerRace raceOf(const raft::trace::ClusterState& shown, const raft::trace::Header& header,
                 raft::Time playhead);

} // namespace ui::scene
