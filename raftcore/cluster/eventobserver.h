// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"
#include "raftcore/trace/header.h"

#include <vector>

namespace raft::cluster {

// Judges every event as it is recorded, on the cluster's thread; what it adds to `out` is recorded behind the event.
class EventObserver {
public:
    virtual ~EventObserver() = default;
    virtual void begin(const trace::Header& header) = 0; // once, before the first event
    virtual void observe(const trace::Event& event, std::vector<trace::EventBody>& out) = 0;
    virtual void conclude(Time /*end*/, std::vector<trace::EventBody>& /*out*/) { } // after the last event
};

} // namespace raft::cluster
