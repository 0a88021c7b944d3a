// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <array>
#include <optional>
#include <vector>

namespace ui::charts {

// The outages of many runs in bars of equal width, as plain data.
struct Histogram {
    static constexpr std::size_t maxTerms = 4; // Runs with more terms share its color.

    struct Run {
        std::optional<raft::Duration> length; // none: it did not recover; 0: it had no outage
        std::size_t terms = 0;
    };
    struct Part { // the runs of a bar that took the same number of terms
        std::size_t count = 0;
        std::size_t last = 0; // into the runs
    };
    struct Bar {
        enum class Kind : std::uint8_t { NoOutage, Range, Unfinished };
        Kind kind = Kind::Range;
        std::int64_t slot = 0; // of a range: it begins this many widths after `from`
        Part all{};
        std::array<Part, maxTerms + 1> byTerms{};
    };

    raft::Duration from{}, width{1};
    std::int64_t ranges = 0;
    raft::Duration tick{1};  // The axis has a number at each multiple.
    std::vector<Bar> bars{}; // from left to right; none is empty
    std::size_t runs = 0;
    std::optional<raft::Duration> own{};
};

// The runs are in the order of their lengths, with the unfinished ones last.
Histogram histogramOf(const std::vector<Histogram::Run>& runs, std::optional<raft::Duration> own);

std::int64_t roundStep(std::int64_t atLeast); // the next of 1, 2, 5, 10, 20, …

} // namespace ui::charts
