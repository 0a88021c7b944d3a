// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/check/linearizability.h"
#include "raftcore/trace/store.h"

#include <functional>
#include <memory>

namespace raft::check {

// The clients' history of a run: every operation on the map of names to texts, in the order of their calls. What
// was certainly not done, reads that nobody answered and deliberately stale reads ("local") are not in it.
class HistoryGatherer {
public:
    HistoryGatherer();
    ~HistoryGatherer();
    HistoryGatherer(HistoryGatherer&&) noexcept;
    HistoryGatherer& operator=(HistoryGatherer&&) noexcept;

    void observe(const trace::Event& event);
    std::vector<Operation> operations() const;
    bool beganEmpty() const; // no node came with anything on its disk: every key was absent at first

private:
    class Impl;
    std::unique_ptr<Impl> m_impl;
};

} // namespace raft::check
