// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "raftcore/cluster/lab/labcluster.h"
#include "raftcore/cluster/live/livecluster.h"

class QCheckBox;
class QComboBox;
class QDialogButtonBox;
class QLabel;
class QFormLayout;
class QLineEdit;
class QPushButton;
class QRadioButton;
class QSpinBox;
class QStackedWidget;

namespace ui {

class AmountBox;
class RuleSetBox;
class ThemeManager;
struct ClusterLayout;

// Live or Lab, how many nodes, which timings, which network, where the disks are or which seed. Says at once what does
// not fit together.
class NewClusterDialog : public SpokenDialog {
    Q_OBJECT

public:
    NewClusterDialog(const raft::cluster::LiveOptions& former, ThemeManager& themes, QWidget* parent = nullptr);

    // Proposes a Lab with this seed instead of a live cluster.
    void proposeLab(std::uint64_t seed);
    bool isLab() const;
    raft::cluster::LiveOptions options() const;
    raft::cluster::LabOptions labOptions() const; // the same timers, limits, network and rules, with the seed
    double leastSpeed() const; // that suits the timers of the layout
    QString problem() const; // why it cannot be started like this; empty when it can

private:
    const ClusterLayout* chosenLayout() const; // null if the user has made their own
    void showTimes();
    void showLayout();
    void chooseDataCenters();
    void fillForm(QFormLayout* form);
    void connectAll();
    void speak();
    void check();
    void chooseDirectory();
    void chooseRules();
    void chooseLimits();
    void showChosen();

    raft::cluster::LiveOptions m_former; // with the rules, limits and data centers that are chosen here
    ThemeManager& m_themes;
    QRadioButton* m_live;
    QRadioButton* m_lab;
    QStackedWidget* m_kindRemark;
    QSpinBox* m_nodes;
    QComboBox* m_preset;
    QLabel* m_centersNow;
    AmountBox* m_electionMin;
    AmountBox* m_electionMax;
    AmountBox* m_heartbeat;
    AmountBox* m_delay;
    AmountBox* m_jitter;
    AmountBox* m_diskLatency;
    RuleSetBox* m_ruleSet;
    QPushButton* m_rules;
    QLabel* m_limitsNow;
    QPushButton* m_limits;
    QLineEdit* m_seed;
    QPushButton* m_dice;
    QCheckBox* m_keep;
    QCheckBox* m_byHand;
    QLineEdit* m_directory;
    QPushButton* m_choose;
    QWidget* m_seedRow;
    QWidget* m_diskRow;
    QStackedWidget* m_lastName;  // of the row that depends on the kind …
    QStackedWidget* m_lastField; // … and what is entered there
    QLabel* m_remark;
    QDialogButtonBox* m_buttons;
};

} // namespace ui
