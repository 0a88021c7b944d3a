// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include "raftcore/scenario/soak/experiment.h"
#include "raftcore/jobs/job.h"

#include <memory>
#include <vector>

namespace app {

// Conducts an experiment on threads of its own. What it has found so far can be looked at meanwhile, and is still there when it was
// cancelled. GUI thread.
class ExperimentRunner : public QObject {
    Q_OBJECT

public:
    struct Order {
        const raft::soak::Experiment* experiment = nullptr;
        std::uint64_t seed = 1, trials = 1, jobs = 1;
    };

    explicit ExperimentRunner(QObject* parent = nullptr);

    void begin(const Order& order); // cancels what it was at
    void cancel() { m_job.abandon(); } // does not wait for the runs that are under way; done() does not follow
    bool isBusy() const { return m_job.isBusy(); }
    double share() const; // 0 … 1
    // In the experiment's order; of each group the trials that are done. Empty groups are left out.
    std::vector<raft::soak::Group> soFar() const;
    static std::uint64_t usualJobs(); // leaves a processor to the window

Q_SIGNALS:
    void done();

private:
    struct Shared;
    std::shared_ptr<Shared> m_shared;
    raft::Job m_job;
};

} // namespace app
