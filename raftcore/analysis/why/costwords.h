// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/costs.h"
#include "raftcore/analysis/narration/text.h"

#include <array>

// The costs of a run in words, for the panel Costs, the sentence under the picture, Why and the command line.
namespace ui::why {

struct CostLine {
    enum Column : std::uint8_t { Name, Lasted, Outage, Failed, Hanging, MedianWrite };
    static constexpr std::size_t columns = MedianWrite + 1;

    std::array<Text, columns> cells{};
    std::array<bool, columns> isHarm{};
    Text others{}; // "also active: S5 is down"; empty if no other fault was
    friend bool operator==(const CostLine&, const CostLine&) = default;
};
CostLine titlesOfCosts();
CostLine lineOf(const raft::index::Timeline& timeline, const raft::index::Cost& cost);
CostLine totalOf(const raft::index::Costs& costs);
// Keeps the first row and the `maxCount` actions that cost most, in their order. Returns the others.
raft::index::Costs keepCostliest(raft::index::Costs& costs, std::size_t maxCount);

Text nameOf(const raft::index::Timeline& timeline, const raft::index::Action& action);
Text nameOf(const raft::index::Timeline& timeline, const raft::index::Cost& cost); // with its rounds
// "S3 ↔ S1 cut, 13 times: no outage, and 28 failed requests."
Text costSentence(const raft::index::Timeline& timeline, const raft::index::Cost& cost);

} // namespace ui::why
