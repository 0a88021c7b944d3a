// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/recorder.h"
#include "app/support/recording.h"
#include "app/window/runs/recordingjudge.h"
#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/cluster/live/livecluster.h"
#include "raftcore/scenario/monitorobserver.h"
#include "ui/branches/branchtree.h"

#include <QObject>
#include <QString>

#include <map>
#include <memory>

namespace raft::scenario {
struct SavedRun;
}

namespace ui {
class Session;
}

namespace app {

using raft::scenario::monitors;
using raft::scenario::SavedRun;

struct ResumedRun;

// Keeps the cluster that the window shows, and the other branches of its run: starts and closes them, opens recordings,
// records, saves. A branch that is not shown waits. GUI thread.
class ClusterKeeper : public QObject {
    Q_OBJECT

public:
    using BranchId = ui::branches::BranchId;

    explicit ClusterKeeper(ui::Session& session, QObject* parent = nullptr);
    ~ClusterKeeper() override;

    // What of the options somebody has chosen. A cluster that is there already keeps its own, and that is told to who asked
    // for others.
    enum class Chosen : std::uint8_t { Nothing, Nodes, All };

    // Replaces what is shown, with all its branches. On failure the former cluster is still there, and the reason is
    // returned.
    raft::Result<raft::Ok> startLive(const raft::cluster::LiveOptions& options, Chosen chosen = Chosen::All);
    // For a cluster that takes long to open, and is opened elsewhere: closes what holds its directory (its past is shown meanwhile),
    // and shows it.
    void letGoOf(const QString& directory);
    void show(std::shared_ptr<raft::cluster::LiveCluster> cluster, const raft::cluster::LiveOptions& asked, Chosen chosen);
    raft::Result<raft::Ok> startLab(const raft::cluster::LabOptions& options, const raft::cluster::LabCluster::Pace& pace);
    void show(std::unique_ptr<raft::cluster::Lab> lab, const raft::cluster::LabCluster::Pace& pace); // one that has run already
    void show(Recording recording, const QString& name = tr("Recording"));
    void showOutside(const std::shared_ptr<raft::cluster::Cluster>& cluster, const QString& name); // another program's
    bool hasOutside() const; // in any branch

    const raft::cluster::LiveOptions& liveOptions() const { return m_options; } // those of the cluster shown, or last shown
    const raft::cluster::LabOptions& labOptions() const { return m_labOptions; } // likewise
    bool isLive() const { return live() != nullptr; }
    bool isLive(BranchId id) const;
    bool isLab() const { return lab() != nullptr; }
    bool isProgramInLab() const { return isLab() && lab()->options().program; } // the Lab shown has another program's nodes
    std::shared_ptr<raft::cluster::LabCluster> lab() const; // of the branch shown; null where it is none
    // The live one, also where it waits as another branch; null where there is none.
    std::shared_ptr<raft::cluster::LiveCluster> liveCluster() const;
    void close(); // the cluster and all branches

    // Unsaved work. An edit is a command other than those of the clock, or a change to the branches or bookmarks.
    bool wouldLoseSomething() const { return m_edits != m_savedEdits; }
    std::uint64_t edits() const { return m_edits; }
    bool markSaved(std::uint64_t edits); // as edits() was when saving began; false if that was in another run
    void noteEdit();
    void withoutEdits(const std::function<void()>& change); // for a change that is not the user's
    void ignoreEditsWhile(std::function<bool()> areKeptElsewhere) { m_ignoresEdits = std::move(areKeptElsewhere); }
    SavedRun snapshot(BranchId compared) const; // without the playhead
    BranchId show(ResumedRun run);              // paused; returns the branch that was compared, if any

    // Branches.
    const ui::branches::BranchTree& branches() const { return m_branches; }
    void showBranch(BranchId id);
    void renameBranch(BranchId id, const QString& name);
    void removeBranch(BranchId id); // not the only one; its cluster is closed
    // A Lab that was forked from the branch shown: it is shown from now on, at its newest instant.
    BranchId adopt(std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history,
                   const raft::cluster::LabCluster::Pace& pace);
    // A Lab that was forked from any branch. It is not shown.
    BranchId addFork(BranchId parent, std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history,
                     const raft::cluster::LabCluster::Pace& pace);
    // Another run, beside the branch shown: it has no beginning in common with it, or nothing promises one. It waits.
    BranchId addBeside(std::unique_ptr<raft::cluster::Lab> lab, std::unique_ptr<raft::trace::History> history, double rate, const QString& name);
    BranchId addBeside(Recording recording, const QString& name);
    std::shared_ptr<raft::cluster::LabCluster> labOf(BranchId id) const;
    // What was walked of a branch that is not shown; for whoever shows it elsewhere, until it is given back.
    std::unique_ptr<raft::trace::History> lendHistory(BranchId id);
    void giveBack(BranchId id, std::unique_ptr<raft::trace::History> history);

    // The newest command that a person gave in the Lab shown.
    std::optional<raft::cluster::Planned> lastIntervention() const;
    void noteUndone(BranchId from); // the branch shown was forked to undo what was done in that one
    bool canRedo() const;
    void redo(); // back to the branch from which the last undoing came

    // Ends with the cluster, and when another branch is shown; recordingEnded() follows in any case.
    bool isRecording() const { return m_recorder != nullptr; }
    QString recordingPath() const;
    raft::Result<raft::Ok> startRecording(const QString& path);
    void stopRecording();
    void watchRecording(); // stops it where no more can be written

Q_SIGNALS:
    void changed(); // another cluster, or recording began or ended
    void branchesChanged(); // which there are, their names, or which is shown
    void leaving(); // another branch, or another cluster, will be shown: what was lent is wanted back
    void closed(); // the run and all its branches are gone
    void editsChanged(); // by an edit, by saving, or because the run was closed
    void recordingEnded(const QString& path, const QString& problem); // none: the file is complete

private:
    void countEdit();
    struct Course { // what a branch is shown from; a recording has neither cluster
        std::shared_ptr<raft::cluster::LiveCluster> live;
        std::shared_ptr<raft::cluster::LabCluster> lab;
        std::unique_ptr<raft::trace::History> history; // while it is not shown
        raft::files::Reservation file = {};            // of a recording
        std::shared_ptr<raft::cluster::Cluster> outside = {};

        bool isOutside() const { return outside || (lab && lab->options().program); }
    };

    BranchId add(Course course, const std::shared_ptr<const raft::trace::TraceStore>& trace, const QString& name);
    void keepCurrent();
    void openBranch(BranchId id);
    const std::shared_ptr<raft::cluster::LiveCluster>& live() const; // of the branch shown
    const Course* current() const;
    std::map<BranchId, Course>::const_iterator liveCourse() const; // there is one at most

    ui::Session& m_session;
    raft::cluster::LiveOptions m_options;
    // The count goes on from run to run, so that a save that ends late cannot be taken for one of the next run.
    std::uint64_t m_edits = 0, m_savedEdits = 0;
    std::function<bool()> m_ignoresEdits;
    const raft::trace::TraceStore* m_markedTrace = nullptr; // whose bookmarks the session listed last; only compared
    raft::cluster::LabOptions m_labOptions;
    ui::branches::BranchTree m_branches;
    std::map<BranchId, Course> m_courses;
    std::vector<BranchId> m_undone; // where redoing goes back to; the newest last
    std::unique_ptr<Recorder> m_recorder;
    RecordingJudge m_judge;
};

} // namespace app
