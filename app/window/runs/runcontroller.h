// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/document/document.h"
#include "raftcore/consensus/ruleset.h"

namespace app {

class TourBar;
struct StartOptions;

// Starts, saves, records and leaves Raftarium's own clusters.
class RunController : public QObject {
    Q_OBJECT

public:
    using Then = std::function<void()>;
    // Which of the options the user has chosen. A saved cluster keeps its own, and the user is told if they differ.
    enum class Chosen : std::uint8_t { Nothing, Nodes, All };

    explicit RunController(const WindowContext& context);

    void start(const StartOptions& options, TourBar& tour);
    // False if the user stays, or if it failed. A saved cluster opens in the background, and calls `ifNot` if that fails.
    bool startLive(const raft::cluster::LiveOptions& options, Chosen chosen, const Then& ifNot = {});
    bool startLab(const raft::cluster::LabOptions& options, const raft::cluster::LabCluster::Pace& pace,
                  const Then& then = {});
    void newCluster();
    void openLink(const QString& link); // see raftcore/teaching/page/runlink.h
    void copyLink();
    void startUsual();                     // a cluster like the last one that the user started
    void chooseRuleSet(raft::RuleSet set); // for this cluster and for new ones
    void saveCluster();                    // copies its disks to a directory
    [[nodiscard]] bool isSaving() const { return m_saving.isBusy(); }
    void toggleRecording();

Q_SIGNALS:
    void directoryChanged();

private:
    void rememberRuleSet(raft::RuleSet set); // for new clusters
    void applyRuleSet(raft::RuleSet set);
    void askForCluster(const raft::cluster::LiveOptions& proposed, std::optional<std::uint64_t> seedOfLab);
    Opening openingOf(const std::shared_ptr<raft::cluster::LiveCluster>& cluster,
                      const raft::cluster::LiveOptions& asked, Chosen chosen);
    void recordingEnded(const QString& path, const QString& problem);

    const WindowContext& m_context;
    ClusterKeeper& m_keeper;
    BackgroundWork m_saving;
    QString m_pageAddress = QStringLiteral("raft.html"); // from the last link that was opened
    raft::cluster::LiveOptions m_ownLive;                // of the last live cluster that the user started
    std::optional<raft::cluster::LabOptions>
        m_ownLab; // if the last cluster was in the Lab; a lesson's never counts
    raft::RuleSet m_ruleSet = raft::RuleSet::Basic;
};

} // namespace app
