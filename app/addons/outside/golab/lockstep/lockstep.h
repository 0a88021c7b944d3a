// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/host/options.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/cluster/lab/labprogram.h"

namespace raft::outside {

struct LabBuild;

// Both are called on the thread of whichever Lab runs the program, and may be empty.
struct LockstepListener {
    std::function<void(const QString& text)> noticed{}; // a hint for the user; each Lab gives each kind once
    std::function<void(const QString& line)> printed{}; // not safe for a terminal or rich text
};

// The options of a Lab whose nodes are a course lab's Raft. `build` was made with Options::play and has no misfit. Any
// number of Labs on any threads can share it. A seed of 0 is replaced by a random one. Unless it is for
// the exam, this runs the program for a moment.
cluster::LabOptions lockstepOptions(std::shared_ptr<const LabBuild> build, Options options,
                                    LockstepListener listener = {});

} // namespace raft::outside
