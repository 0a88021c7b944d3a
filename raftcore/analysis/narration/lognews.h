// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/store.h"

#include <map>

// A commit or an overwrite takes no time, and the state after it does not show that it happened. The views therefore
// mark it for a while. The marks follow from the trace and the playhead alone, so rewinding is exact.
namespace ui::scene {

// At 1/25 of real time, these are five seconds and one and a half.
inline constexpr raft::Duration overwriteStays{200'000};
inline constexpr raft::Duration commitStays{60'000};
inline constexpr std::size_t maxOverwrittenShown = 64;
inline constexpr double fadingShare = 0.25; // A mark fades during this last part of its stay.

struct Overwrite {
    std::vector<std::pair<raft::Index, raft::EntryPtr>>
        entries; // the first ones that were removed, ascending
    raft::Time time{};
    double strength = 1; // falls to 0
};

struct Commit {
    raft::Index first, last;
    double strength = 1;
};

struct LogNews {
    std::map<raft::NodeId, Overwrite> overwrites; // the latest of each node
    std::map<raft::NodeId, Commit> commits;
    [[nodiscard]] bool isEmpty() const { return overwrites.empty() && commits.empty(); }
};

// Reads one trace. While the playhead moves forward, it reads each event only once.
class NewsReader {
public:
    // The news of that state. `rate` is the speed at which the run is played, or 0 for a still. Commits are marked
    // only in slow motion, and nothing is marked in fast motion. A node's viewpoint has only that node's news.
    LogNews at(const raft::trace::TraceStore& trace, const raft::trace::ClusterState& state,
               raft::Time playhead, double rate);

private:
    template <class News>
    struct Dated {
        std::uint64_t event = 0;
        raft::Time time{};
        News news;
    };

    std::uint64_t m_first = 1, m_last = 0; // the events that were read
    std::map<raft::NodeId, Dated<Overwrite>> m_overwrites;
    std::map<raft::NodeId, Dated<Commit>> m_commits;
};

} // namespace ui::scene
