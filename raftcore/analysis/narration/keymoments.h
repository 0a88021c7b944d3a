// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/trace/clusterstate.h"

#include <chrono>

// The events that playback lingers on, so that their headlines can be read. They are the start of an election, its first
// vote, a new or deposed leader, an overwrite, and a commit, unless it is one of a stream of other clients' requests.
namespace ui {

// The sentence under the picture tells such events. It tells a stream's routine only while the user steps.
bool isHeadlineClass(const raft::index::EventClass& event);

inline constexpr double slowestLingering = 0.01; // At lower speeds there is enough time to read.

// After lingering, its sentence stays this much longer, unless another key moment comes. The other votes of an
// election follow within that time.
inline constexpr std::chrono::milliseconds keyMomentStays{1'500};

// `state` is that of the event's instant, or a little later.
bool isKeyMoment(std::uint64_t n, const raft::trace::ClusterState& state, const raft::index::RunIndex& index);
// The first one after event `seen`, up to the state's last; 0 if there is none.
std::uint64_t nextKeyMoment(std::uint64_t seen, const raft::trace::ClusterState& state,
                            const raft::trace::TraceStore& trace, const raft::index::RunIndex& index);

// One message can depose a leader, overwrite its entry and have its client rejected, all at the same instant. The picture
// then shows the overwrite, and so should the caption. Likewise, an action of the user with several effects is told as a
// whole, by its first command. Returns that event, up to `last`, or else `headline`.
std::uint64_t captionFor(std::uint64_t headline, std::uint64_t last, const raft::trace::TraceStore& trace);

// A sentence is in the present tense. It must say when it was true once a later headline has come, or much time has passed.
bool isOutdated(raft::Time toldAt, std::uint64_t n, raft::Time playhead, const raft::index::RunIndex& index);

std::chrono::milliseconds readingTime(const Text& sentence);

} // namespace ui
