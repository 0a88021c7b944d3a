// SPDX-License-Identifier: MIT
#include "raftcore/scenario/soak/experiment.h"

#include "raftcore/jobs/parallel.h"
#include "raftcore/scenario/soak/trials.h"

#include <algorithm>

namespace raft::soak {

const std::vector<Experiment>& experiments()
{
    static const std::vector<Experiment> all{
        {"elections", "time without a leader for different election timeout ranges (the paper's Figure 16)",
         "range", "downtime_ms", 1'000, &electionRanges, &electionDowntime},
        {"latency", "commit latency for different packet loss rates", "loss_percent", "latency_ms", 200,
         &lossShares, &commitLatency},
        {"throughput", "commits per second for different cluster sizes, with 64 requests outstanding", "voters",
         "entries_per_second", 10, &voterCounts, &committedPerSecond},
        {"flapping", "time without a leader per minute while one node flaps, with and without PreVote", "pre_vote",
         "downtime_ms", 50, &preVoteSettings, &downtimeWhileFlapping},
    };
    return all;
}

const Experiment* findExperiment(std::string_view name)
{
    const auto& all = experiments();
    const auto it = std::find_if(all.begin(), all.end(), [&](const Experiment& each) { return each.name == name; });
    return it == all.end() ? nullptr : &*it;
}

std::vector<Group> conduct(const Experiment& experiment, const std::vector<std::string>& groups, std::uint64_t seed,
                           std::uint64_t trials, std::uint64_t jobs, const std::function<bool(double)>& progress,
                           const std::function<void(const std::string& group, const Sample&)>& seen)
{
    std::vector<Group> results;
    for (const std::string& name : groups.empty() ? experiment.groups() : groups)
        results.push_back(Group{name, std::vector<Sample>(static_cast<std::size_t>(trials))});
    const std::uint64_t all = trials * results.size();
    const bool isComplete = parallelFor(all, jobs, [&](std::uint64_t k) {
        Group& group = results[static_cast<std::size_t>(k % results.size())]; // all grow together, for whoever looks
        const std::uint64_t trial = k / results.size() + 1;
        const Sample sample{trial, experiment.trial(seed, group.name, trial)};
        group.samples[static_cast<std::size_t>(trial - 1)] = sample;
        if (seen)
            seen(group.name, sample);
        return !progress || progress(static_cast<double>(k + 1) / static_cast<double>(all));
    });
    if (!isComplete)
        results.clear();
    return results;
}

Spread spreadOf(const Group& group)
{
    std::vector<double> values;
    Spread spread;
    spread.count = group.samples.size();
    double sum = 0;
    for (const Sample& sample : group.samples) {
        if (sample.value) {
            values.push_back(*sample.value);
            sum += *sample.value;
        } else {
            ++spread.missing;
        }
    }
    if (values.empty())
        return spread;
    std::sort(values.begin(), values.end());
    spread.least = values.front();
    if (const std::size_t middle = group.samples.size() / 2; middle < values.size())
        spread.median = values[middle];
    if (spread.missing == 0) {
        spread.mean = sum / static_cast<double>(values.size());
        spread.most = values.back();
    }
    return spread;
}

} // namespace raft::soak
