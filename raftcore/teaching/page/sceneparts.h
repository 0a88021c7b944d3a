// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/scenelabels.h"
#include "raftcore/analysis/narration/votetable.h"
#include "raftcore/teaching/page/value.h"

// The scene as the page reads it: the type Scene of resources/page/scene.js. It comes in parts, so that a film can
// store each part once, however often it recurs.
namespace raft::page {

// In slow motion, with the usual focus, and with room for all labels of the logs.
ui::scene::Viewing viewingOf(const trace::ClusterState& state, const trace::Header& header, Time playhead);

Value::Members cardsOf(const ui::scene::Scene& scene, const trace::ClusterState& state,
                       const ui::scene::Viewing& viewing);
Value::Members labelsOfFocus(const ui::scene::Scene& scene, const trace::ClusterState& state);
Value partsOfScene(const trace::ClusterState& state, const ui::scene::Viewing& viewing); // all of them
Value valueOf(const ui::scene::Strip& strip);

// The types VoteHead and VoteCell of resources/page/votes.js: the heading, the outcome, and then a cell for each node.
Values partsOfColumn(const ui::scene::VoteColumn& column);
Value legendOfVotes(); // an example of each kind of arrow, and of seats

} // namespace raft::page
