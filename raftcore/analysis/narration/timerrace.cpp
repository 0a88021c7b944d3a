// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/timerrace.h"

#include "raftcore/trace/faultof.h"

#include <algorithm>

namespace ui::scene {

using raft::trace::ClusterState;
using raft::trace::NodeState;

namespace {

struct RaceTr {
    RAFT_TR_CONTEXT(ui::Votes)
};

// Empty if the node's timer runs.
Text obstacleToTimer(const NodeState& node, const ClusterState& state)
{
    if (state.isHearsay(node.id))
        return "?";
    if (!node.up)
        return RaceTr::tr("down");
    if (node.paused)
        return RaceTr::tr("paused");
    if (node.role == raft::Role::Leader)
        return RaceTr::tr("leader: its heartbeats reset the other timers");
    if (!node.electionTimer)
        return RaceTr::tr("no timer");
    const bool isHeld = raft::trace::faultOf<raft::trace::fault::HoldTimer>(state, node.id) != nullptr;
    return isHeld ? RaceTr::tr("timer held") : Text();
}

} // namespace

TimerRace raceOf(const ClusterState& shown, const raft::trace::Header& header, raft::Time playhead)
{
    TimerRace race{.title = shown.leader() != nullptr ? RaceTr::tr("Who times out next without a heartbeat")
                                                      : RaceTr::tr("Who times out next")};
    if (!header.knows(raft::trace::Known::Timers))
        race.notice = RaceTr::tr("This run does not record its timers.");
    else if (shown.electionsByHand)
        race.notice = RaceTr::tr("Elections are by hand, so no timer runs.");
    if (!race.notice.isEmpty())
        return race;

    race.scale = shown.tuning.electionTimeoutMax;
    for (const NodeState& node : shown.nodes) {
        TimerBar& bar = race.bars.emplace_back(TimerBar{node.id, node.currentTerm});
        bar.words = obstacleToTimer(node, shown);
        if (!bar.words.isEmpty() || !node.electionTimer)
            continue;
        bar.timer = node.electionTimer;
        bar.left = std::max(raft::Duration(), bar.timer->deadline - playhead);
        bar.words = text::duration(std::chrono::ceil<std::chrono::milliseconds>(bar.left));
        race.scale = std::max(
            {race.scale, shown.tuningOf(node.id).electionTimeoutMax, bar.timer->deadline - bar.timer->setAt});
    }
    const auto deadlineOf = [](const TimerBar& bar) {
        return bar.timer ? bar.timer->deadline : raft::Time::max();
    };
    const auto first = std::ranges::min_element(race.bars, {}, deadlineOf);
    // A node does not know how the others' timers stand.
    for (TimerBar& bar : race.bars)
        bar.isNext = bar.timer && shown.viewpoint.isEmpty() && deadlineOf(bar) == deadlineOf(*first);
    return race;
}

} // namespace ui::scene
