// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/odds/repetition.h"
#include "raftcore/scenario/odds/variation.h"

#include <mutex>

namespace raft::odds {

// The repetitions with one value of the varied setting.
struct Group {
    Value value;
    std::vector<Trial> trials{}; // from the shortest outage to the longest, and then the unfinished ones
    QuietTime quiet{};           // It is measured only if a setting is varied.

    // The outage that this percentage of the trials does not exceed. None if that trial is unfinished.
    [[nodiscard]] std::optional<Duration> percentile(std::size_t percent) const;
    [[nodiscard]] std::size_t count(const std::function<bool(const Trial&)>& counts) const;
    [[nodiscard]] std::size_t unfinished() const;
    [[nodiscard]] std::size_t winsOf(const NodeId& node) const;
    // Why the node cannot win. It is empty unless the reason holds throughout every repetition.
    [[nodiscard]] Text obstacleOf(const NodeId& node, const Incident& incident) const;
    [[nodiscard]] std::optional<Duration> quietLossPerMinute() const;
    friend bool operator==(const Group&, const Group&) = default;
};

inline constexpr std::uint64_t usualTrials = 1'000;

// Repeats an incident for each value. While one thread calls run(), others may look at the results so far.
class Experiment {
public:
    // The values must be sound (checkValues). Without any, the run's own settings make the only group.
    // They make the last one if a value looks like the user's, but overrides some of those settings.
    Experiment(Incident incident, std::vector<Value> values, std::uint64_t trials, std::uint64_t seed);

    // The results do not depend on the number of threads. Each of them calls the two functions. False if canceled.
    bool run(std::uint64_t jobs, const IsCanceled& isCanceled = {},
             const std::function<void(double)>& progress = {});
    [[nodiscard]] std::vector<Group> groups() const;
    [[nodiscard]] std::uint64_t total() const { return m_trials * m_groups.size(); }
    [[nodiscard]] const Incident& incident() const { return m_incident; }

private:
    Incident m_incident;
    std::uint64_t m_trials, m_seed;
    mutable std::mutex m_mutex;
    std::vector<Group> m_groups;
};

std::string toCsv(std::vector<Group> groups);

} // namespace raft::odds
