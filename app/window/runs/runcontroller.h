// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/runs/backgroundwork.h"
#include "app/window/runs/clusterkeeper.h"
#include "app/window/windowcontext.h"
#include "raftcore/consensus/ruleset.h"

namespace app {

class TourBar;
struct StartOptions;

// Starts, saves, records and leaves Raftarium's own clusters.
class RunController : public QObject {
    Q_OBJECT

public:
    using Then = std::function<void()>;

    explicit RunController(const WindowContext& context);

    void start(const StartOptions& options, TourBar& tour);
    // False if it failed and the user was told. A saved cluster opens in the background, and calls `ifNot` if that fails.
    bool startLive(const raft::cluster::LiveOptions& options, ClusterKeeper::Chosen chosen, Then ifNot = {});
    bool startLab(const raft::cluster::LabOptions& options, const raft::cluster::LabCluster::Pace& pace);
    void newCluster();
    void openLink(const QString& link); // see raftcore/teaching/page/runlink.h
    void copyLink();
    void startUsual();                       // a cluster like the last one that the user started
    void rememberRuleSet(raft::RuleSet set); // for new clusters
    void applyRuleSet(raft::RuleSet set);
    void saveCluster(); // copies its disks to a directory
    [[nodiscard]] bool isSaving() const { return m_saving.isBusy(); }
    void toggleRecording();

Q_SIGNALS:
    void directoryChanged();

private:
    void askForCluster(const raft::cluster::LiveOptions& proposed, std::optional<std::uint64_t> seedOfLab);
    void openCluster(const raft::cluster::LiveOptions& options, ClusterKeeper::Chosen chosen, Then ifNot);
    void recordingEnded(const QString& path, const QString& problem);

    const WindowContext& m_context;
    ClusterKeeper& m_keeper;
    BackgroundWork m_saving;
    QString m_pageAddress = QStringLiteral("raft.html"); // from the last link that was opened
    std::optional<raft::cluster::LabOptions> m_ownLab; // if that one was in the Lab; a lesson's never counts
    raft::RuleSet m_ruleSet = raft::RuleSet::Basic;
};

} // namespace app
