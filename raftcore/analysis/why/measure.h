// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/symptom.h"
#include "raftcore/consensus/result.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/trace/store.h"

#include <functional>

// Looks for a symptom in a changed run.
namespace ui::why {

// How long the symptom shows. The commands, in JSON, are given when its period begins. An empty error means cancelled.
raft::Result<raft::Duration> measure(const Symptom& symptom, const raft::trace::TraceStore& run,
                                     const raft::cluster::RunChange& change,
                                     const std::vector<std::string>& commands,
                                     const std::function<bool(double)>& progress);

// What a changed run does for its clients, up to some time after the symptom's period has begun.
struct Service {
    raft::Duration inOutages{};
    std::uint64_t writes = 0; // that were accepted
    bool endsInOutage = false;
};
raft::Result<Service> measureService(const Symptom& symptom, const raft::trace::TraceStore& run,
                                     const raft::cluster::RunChange& change,
                                     const std::vector<std::string>& commands, raft::Duration timeout,
                                     const std::function<bool(double)>& progress);

using ShowsSymptom = bool (*)(const Symptom&, const raft::trace::ClusterState&);
raft::Duration sampledDuration(const Symptom& symptom,
                               const std::shared_ptr<const raft::trace::TraceStore>& run, ShowsSymptom shows);
bool violates(raft::trace::Property property, const raft::trace::TraceStore& run);

} // namespace ui::why
