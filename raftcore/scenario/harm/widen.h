// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/harm/search.h"

namespace raft::harm {

// Turns a run of a small cluster into one of a large cluster that also does harm, if it can. A search among five nodes
// ends after three or four moves, but Figure 8 takes six.
//
// Each extra node joins the team of one of the first nodes, and shares its connections, crashes and late messages.
// With teams of two, two and one, any two teams are a majority of five, as any two nodes are a majority of three.
// Four nodes cannot be divided like that, so an extra node may instead join no team, and hear whatever two nodes hear.
std::optional<Path> widened(const Path& run, const Model& few, Model& many);

} // namespace raft::harm
