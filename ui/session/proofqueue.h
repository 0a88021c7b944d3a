// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/proof.h"
#include "raftcore/jobs/job.h"

#include <QDeadlineTimer>
#include <QObject>

#include <deque>

namespace ui {

// Checks Why's hypotheses one at a time on a thread, and remembers the latest results. GUI thread.
class ProofQueue : public QObject {
    Q_OBJECT

public:
    // The result if it is known. Otherwise the result at another playhead is used, or else there is
    // none for now, and proved() follows. A playhead that moves would never get its own result, so it keeps a
    // confirmed cause. `ofProgram` has the options of the run's Lab if that has a program, and is null otherwise.
    why::Proof proofOf(const why::Hypothesis& hypothesis, const raft::trace::History& run,
                       const raft::cluster::LabOptions* ofProgram, bool isMoving);
    [[nodiscard]] bool isBusy() const { return m_job.isBusy(); }
    void cancel() { m_job.cancel(); } // the running check; the results and the checkpoints stay
    void clear();                     // for another run or language

Q_SIGNALS:
    void proved(); // Ask again: a hypothesis that had to wait is checked next.

private:
    void check(const why::Hypothesis& hypothesis, const raft::trace::History& run,
               const raft::cluster::LabOptions* ofProgram);

    std::deque<std::pair<why::Hypothesis, why::Proof>> m_known; // the newest first
    std::shared_ptr<why::Reruns> m_reruns; // The checks of one run share its checkpoints.
    QDeadlineTimer m_rest; // Until then, a playhead that moves has no hypothesis checked again.
    raft::Job m_job;
};

} // namespace ui
