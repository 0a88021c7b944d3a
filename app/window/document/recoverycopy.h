// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/jobs/job.h"
#include "raftcore/scenario/saved/savedrun.h"

#include <QLockFile>
#include <QTimer>

namespace app {

using raft::scenario::Events;
using raft::scenario::SavedBranch;
using raft::scenario::SavedRun;

// Keeps a copy of a window's unsaved run in a folder that all windows share, so that a crash does not lose it.
// A window locks its copy. A copy without a lock, or whose locking process is gone, was left behind. GUI thread.
class RecoveryCopy {
public:
    // A copy that is locked for as long as this object exists.
    struct Claim {
        explicit Claim(const QString& file);

        QString path;
        QLockFile lock;
    };

    RecoveryCopy(QString folder, std::function<SavedRun()> snapshot,
                 std::function<void(const raft::Error&)> failed);

    std::shared_ptr<Claim> claimLeftCopy() const; // the newest one; null if there is none
    void adopt(std::shared_ptr<Claim> claim);     // It is this window's copy from now on.

    void update();      // The run was changed. The copy follows soon, in the background.
    void remove();      // The run was saved or discarded.
    void leaveBehind(); // The program is ending: the copy is written now, and stays.

private:
    void write();
    bool claimNewCopy();

    QString m_folder;
    std::function<SavedRun()> m_snapshot;
    std::function<void(const raft::Error&)> m_failed;
    std::shared_ptr<Claim> m_claim;
    bool m_isOutdated = false;          // by a change, not merely because the run went on
    std::uint64_t m_copiedEvents = 0;   // of all branches
    std::chrono::milliseconds m_cost{}; // of the last write
    QTimer m_timer;
    raft::Job m_job;
};

} // namespace app
