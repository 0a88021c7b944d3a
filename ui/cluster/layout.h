// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"
#include "ui/cluster/camera.h"
#include "ui/cluster/placement.h"

#include <utility>
#include <vector>

namespace ui::picture {

// How a person wants the nodes to stand, and from where they are looked at. Holds for every state of a cluster, and for
// every size: in the window, in files and in films.
struct Layout {
    Arrangement arrangement = Arrangement::Ring;
    std::vector<std::pair<raft::NodeId, QPointF>> moved;  // for Free: places as shares of the picture
    Camera camera;

    void move(const raft::NodeId& node, QPointF share);
    friend bool operator==(const Layout&, const Layout&) = default;
};

// Where the nodes of the state stand in the view, with as many words as have room there.
Placement place(const raft::trace::ClusterState& state, const Layout& layout, QSizeF size, double scale,
                bool hasRows);

// The room for all of a node's words.
QRectF wordsOf(QPointF center, double radius, LabelSide side, const Letters& letters);

} // namespace ui::picture
