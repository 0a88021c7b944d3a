// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/fields.h"
#include "raftcore/consensus/types.h"

#include <optional>
#include <string>
#include <vector>

namespace raft::trace {

struct DataCenter {
    NodeId name; // It stands for its nodes in commands, so it has the form of a node's name.
    std::vector<NodeId> nodes{};
    std::string label{}; // what the user calls it, if that cannot be a name: "São Paulo"

    [[nodiscard]] bool has(const NodeId& node) const;
    template <class T = DataCenter>
    static constexpr auto fields()
    {
        return std::tuple{Field{"name", &T::name}, Field{"nodes", &T::nodes}, Field{"label", &T::label}};
    }
    friend bool operator==(const DataCenter&, const DataCenter&) = default;
};

struct DataCenterDelay {
    Duration delay{};              // one way
    std::vector<NodeId> between{}; // two data centers, or none for every pair that has no delay of its own

    template <class T = DataCenterDelay>
    static constexpr auto fields()
    {
        return std::tuple{Field{"delay", &T::delay}, Field{"between", &T::between}};
    }
    friend bool operator==(const DataCenterDelay&, const DataCenterDelay&) = default;
};

// Where the nodes stand, and how far apart those places are. This is a setting of the cluster, and no fault.
struct DataCenters {
    static constexpr std::size_t maxCount = 9;               // The picture has no room for more frames.
    static constexpr std::string_view word = "data-centers"; // of the command and the event that set them

    std::vector<DataCenter> all{};
    std::vector<DataCenterDelay> delays{}; // Of two for the same pair, the later counts.

    [[nodiscard]] bool isEmpty() const { return all.empty(); }
    [[nodiscard]] std::vector<NodeId> names() const;
    [[nodiscard]] const DataCenter* named(
        const NodeId& name) const;                                // in any letter case; null if there is none
    [[nodiscard]] const DataCenter* of(const NodeId& node) const; // null if the node is in none
    [[nodiscard]] std::vector<NodeId> nodesOf(const NodeId& name) const; // Any other name stands for itself.
    // The name of the data center that consists of exactly these nodes, if there are several. Otherwise the nodes.
    [[nodiscard]] std::vector<NodeId> inShort(const std::vector<NodeId>& nodes) const;

    // Without a value, the cluster's usual delay holds.
    [[nodiscard]] std::optional<Duration> delayBetween(const DataCenter& one, const DataCenter& other) const;
    [[nodiscard]] std::optional<Duration> delayOfLink(const NodeId& from, const NodeId& to) const;
    [[nodiscard]] Duration longestDelay(Duration usual) const;

    // A data center that loses its last node disappears, with its delays. An empty name stands for no data center.
    void move(const NodeId& node, const NodeId& name);
    void keepOnly(const std::vector<NodeId>& nodes);

    template <class T = DataCenters>
    static constexpr auto fields()
    {
        return std::tuple{Field{"dataCenters", &T::all}, Field{"dataCenterDelays", &T::delays}};
    }
    friend bool operator==(const DataCenters&, const DataCenters&) = default;
};

} // namespace raft::trace
