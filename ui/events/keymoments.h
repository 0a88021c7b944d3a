// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/index/runindex.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/store.h"

#include <QString>

#include <chrono>

// The events that playback lingers on, so that their headlines can be read.
namespace ui {

// The first one after event `seen`, up to the state's last; 0 if there is none. They are the start of an election, its
// first vote, a new or deposed leader, a truncation, and a commit unless a stream of requests makes commits routine.
std::uint64_t nextKeyMoment(std::uint64_t seen, const raft::trace::ClusterState& state,
                            const raft::trace::TraceStore& trace, const raft::index::RunIndex& index);

std::chrono::milliseconds readingTime(const QString& sentence);

} // namespace ui
