// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/complaint.h"
#include "app/window/common/windowcontext.h"
#include "app/window/document/clusterkeeper.h"
#include "app/window/document/forker.h"
#include "app/window/runs/lockstep.h"
#include "raftcore/analysis/why/answer.h"
#include "ui/dialogs/whatifdialog.h"

namespace app {

class Comparison;
class LessonController;
struct RunPlan;

// Forks the run, moves between branches and chooses the ones to compare.
class BranchController : public QObject {
    Q_OBJECT

public:
    using BranchId = ui::branches::BranchId;

    explicit BranchController(const WindowContext& context);
    void setLessons(LessonController* lessons) { m_lessons = lessons; }

    [[nodiscard]] std::optional<QString> noFork() const; // the reason, if the run cannot be forked
    [[nodiscard]] std::optional<QString> noWhatIf() const;
    void forkHere(const std::vector<raft::cluster::Command>& commands = {}); // and gives them to the fork

    void goToBranch(BranchId id);
    void stepBranch(int by);
    void renameBranch(BranchId id);
    [[nodiscard]] std::optional<QString> noRemoval(BranchId id) const;
    void removeBranch(BranchId id);
    void showBranchMenu(BranchId id, QPoint global);

    [[nodiscard]] Comparison& comparison() const { return m_comparison; }
    void toggleComparison();
    void askWhatIf();
    void showExperiment(const ui::why::Experiment& experiment);
    [[nodiscard]] std::optional<QString> noTrueRule() const;
    void compareWithTrueRule(); // It repeats the moves of Break it, and shows where both runs end.
    void compareWithRecording();
    void compareWithFile(const QString& path);

private:
    struct Visit { // to an experiment's run
        BranchId from = 0, experiment = 0;
        BranchId compared = 0; // before
        raft::Time playhead{};
        bool wasFollowing = false;
        bool wasRunning = false;
        std::weak_ptr<raft::cluster::LabCluster>
            lab{};               // Another cluster may reuse the numbers of the branches.
        std::uint64_t event = 0; // right after which the playhead stood; 0 if its time says it all
    };

    void endDemonstration();
    BranchId beginVisit(Visit visit, Forked forked, const QString& name);
    void endVisit();
    void pauseForFork();
    void goOnWithoutFork();
    void make(Forker::Make lab, Deed deed, std::function<void(Forked)> done);
    [[nodiscard]] QString wordsOfFork(BranchId from, BranchId to, const QString& at) const;
    void askAboutThePast(const std::vector<raft::cluster::Command>& commands);
    [[nodiscard]] BranchId usualPartner() const;
    void runBeside(const RunPlan& plan, const ui::WhatIf& difference, raft::Time until,
                   QStringList remarks = {});
    void compareWithChanged(const Forker::Make& run, const ui::WhatIf& difference,
                            const QStringList& remarks);

    const WindowContext& m_context;
    ui::Session& m_session;
    ClusterKeeper& m_keeper;
    Comparison& m_comparison;
    LessonController* m_lessons = nullptr;
    Lockstep m_lockstep;
    Forker m_forker;
    BackgroundWork m_opener;
    bool m_goesOnWithoutFork = false; // the cluster was running when the fork began
    std::weak_ptr<std::vector<std::vector<raft::cluster::Command>>>
        m_toDoInFork; // actions for the fork that is being made
    std::optional<Visit> m_visit;
};

} // namespace app
