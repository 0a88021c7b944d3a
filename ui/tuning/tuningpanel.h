// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/consensus/tuning.h"

#include <optional>

class QComboBox;
class QLabel;
class QPushButton;

namespace ui {

class Session;
class ThemeManager;
class TuningForm;

// Timers and limits of all nodes or of one, which may be changed while the cluster runs.
class TuningPanel : public QWidget {
    Q_OBJECT

public:
    TuningPanel(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

protected:
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    raft::NodeId target() const; // Empty for all nodes.
    raft::RaftTuning defaults() const;
    void listTargets();
    raft::RaftTuning entered() const;
    void apply();
    void refresh();
    void showWhatHolds();
    void showWarning(const raft::RaftTuning& tuning);
    void retranslate();

    Session& m_session;
    QLabel* m_targetTitle;
    QComboBox* m_target;
    TuningForm* m_form;
    QPushButton* m_defaults;
    std::optional<raft::RaftTuning> m_shown;
    std::optional<raft::RaftTuning> m_given; // and is not yet what holds
};

} // namespace ui
