// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace raft::index {

// Figures over time in bounded memory, however long the run is.

// One value that holds from an instant on, or one measurement at an instant.
struct Sample {
    Time at{};
    double value = 0;
    friend bool operator==(const Sample&, const Sample&) = default;
};

// A value over time in a bounded number of samples: when there are too many, every other one goes.
class Track {
public:
    static constexpr std::size_t most = 2'048;

    void add(Time at, double value);     // `at` never goes back
    void addPeak(Time at, double value); // the same for measurements: of two that merge, the higher one stays
    const std::vector<Sample>& samples() const { return m_samples; }
    std::optional<double> valueAt(Time time) const; // the last one at or before
    friend bool operator==(const Track&, const Track&) = default;

private:
    std::vector<Sample> m_samples; // ascending; the last one is always the newest
    std::uint32_t m_keepOneOf = 1;
    std::uint32_t m_skipped = 0;
};

// Sums by kind (messages, bytes, entries) over stretches of time that grow as the run does: never more than `most`.
class Counts {
public:
    static constexpr std::size_t most = 600;
    static constexpr std::size_t kinds = 8; // an enum of what is counted has no more values
    using Bucket = std::array<std::uint64_t, kinds>;

    template <class Kind>
    void add(Time at, Kind kind, std::uint64_t amount = 1)
    {
        addTo(at, static_cast<std::size_t>(kind), amount);
    }
    Duration width() const { return m_width; }
    const std::vector<Bucket>& buckets() const { return m_buckets; }
    const Bucket& totals() const { return m_totals; } // by kind
    std::uint64_t total() const;

private:
    void addTo(Time at, std::size_t kind, std::uint64_t amount);
    void widen();

    Duration m_width{20'000};
    std::vector<Bucket> m_buckets;
    Bucket m_totals{};
};

// A level that rises and falls too often for a track: of each stretch of time its highest. Nothing that stood high for a
// moment is lost.
class Levels {
public:
    static constexpr std::size_t most = 600;

    void set(Time at, double value); // holds until the next one; `at` never goes back
    double now() const { return m_now; }
    Duration width() const { return m_width; }
    const std::vector<double>& highest() const { return m_highest; }
    Track track() const; // the same as steps

private:
    Duration m_width{20'000};
    std::vector<double> m_highest;
    double m_now = 0;
};

} // namespace raft::index
