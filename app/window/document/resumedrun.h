// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/saved/savedrun.h"
#include "raftcore/trace/history.h"

namespace app {

using raft::scenario::SavedBookmark;
using raft::scenario::SavedBranch;
using raft::scenario::SavedRun;
using raft::scenario::SaveProgress;

// A saved run whose branches are ready to go on.
struct ResumedRun {
    struct Branch {
        std::unique_ptr<raft::cluster::Lab> lab; // null for a recording
        std::unique_ptr<raft::trace::History> history;
    };

    SavedRun saved;
    std::vector<Branch> branches; // in the same order
    QString problem;              // why a branch that should continue is only a recording
};

// Reads the file, and brings each branch of our own nodes to life in a Lab. A branch is repeated from its setup, which
// keeps its commands for Undo and What if. If that gives other events than the file has, or there is no setup, the nodes
// are rebuilt from the events. If that fails too, the branch is a recording. So the events never change. Any thread.
raft::Result<ResumedRun> resumeRun(const QString& path, const SaveProgress& progress);

} // namespace app
