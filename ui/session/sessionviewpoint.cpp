// SPDX-License-Identifier: MIT
// Whose knowledge the views show.
#include "ui/session/session.h"

#include "raftcore/analysis/narration/scene.h"
#include "ui/session/sessionfocus.h"

#include <utility>

namespace ui {

scene::Viewpoint Session::chosenViewpoint() const
{
    return isOpen() ? m_askedViewpoint.value_or(scene::Viewpoint{m_seenAs}) : scene::Viewpoint();
}

bool Session::hasChosenViewpoint() const
{
    return !chosenViewpoint().node.isEmpty();
}

raft::NodeId Session::viewpoint() const
{
    return m_peeks ? raft::NodeId() : chosenViewpoint().node;
}

const raft::trace::ClusterState& Session::shownState() const
{
    if (viewpoint().isEmpty())
        return state();
    const bool isSlow = rateOfScene(*this) <= scene::fastestSlowMotion;
    const raft::Duration stay = isSlow ? raft::Duration() : clusterTimeFor(fadeOfEnded);
    const scene::Viewpoint from = chosenViewpoint();
    if (!m_known || m_known->viewpoint != from || m_known->stay != stay || m_known->state.n != state().n
        || m_known->state.t != m_playhead)
        m_known = Known{from, stay, scene::stateKnownFrom(from, state(), header(), m_playhead, stay)};
    return m_known->state;
}

void Session::seeAs(const raft::NodeId& node)
{
    const scene::Viewpoint before = chosenViewpoint();
    m_seenAs = scene::obstacleToViewpoints(header()).isEmpty() ? node : raft::NodeId();
    m_seenIn = header().cluster;
    m_askedViewpoint.reset();
    if (chosenViewpoint() != before)
        Q_EMIT viewpointChanged();
}

void Session::setAskedViewpoint(std::optional<scene::Viewpoint> asked)
{
    const scene::Viewpoint before = chosenViewpoint();
    m_askedViewpoint = scene::obstacleToViewpoints(header()).isEmpty() ? asked : std::nullopt;
    if (chosenViewpoint() != before)
        Q_EMIT viewpointChanged();
}

void Session::setPeeking(bool peeks)
{
    if (std::exchange(m_peeks, peeks) != peeks)
        Q_EMIT viewpointChanged();
}

// Forks and branches are the same cluster, as they are for the places of its nodes.
void Session::keepViewpointFor(const raft::trace::Header& next)
{
    seeAs(next.cluster == m_seenIn || next.origin ? m_seenAs : raft::NodeId());
}

// A node that does not run takes no steps, so the step key would pass over everything else.
raft::NodeId Session::steppingNode() const
{
    const raft::trace::NodeState* node = state().node(m_askedViewpoint ? raft::NodeId() : viewpoint());
    return node != nullptr && node->up && !node->paused ? node->id : raft::NodeId();
}

} // namespace ui
