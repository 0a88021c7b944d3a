// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/narrator.h"

#include <map>
#include <tuple>
#include <vector>

namespace ui {

// Finds the events that only repeat an earlier one, such as the lost packets and futile pre-votes of an isolated node.
// Many series can be open at once, because repeats interleave. Changes to terms, votes and logs are never repeats.
class Repeats {
public:
    struct Series {
        std::uint64_t first = 0; // the number of its first event
        std::uint64_t repeats = 0;
        raft::Time last{};
    };

    // Call this for every event, shown or not, before add(). It returns the series that have ended, oldest first:
    // all of them when the situation changes (a fault, a new leader), otherwise those that have gone quiet.
    std::vector<Series> advance(const raft::trace::Event& event);
    std::vector<Series> finish();

    // Call this for every event that would be shown. Returns its series, or nothing if such events are never folded.
    std::optional<Series> add(const raft::trace::Event& event, const PacketLookup& packets);

private:
    // The kind of event, its node, the other node, and two values that depend on the kind.
    using Key = std::tuple<std::size_t, raft::NodeId, raft::NodeId, std::uint64_t, std::uint64_t>;

    static std::optional<Key> keyOf(const raft::trace::Event& event, const PacketLookup& packets);
    std::vector<Series> closeBefore(raft::Time time);

    std::map<Key, Series> m_open;
    raft::Time m_checkedAt{};
};

} // namespace ui
