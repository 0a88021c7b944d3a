// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "raftcore/trace/datacenters.h"

#include <QCoreApplication>

#include <map>

class QButtonGroup;
class QGridLayout;
class QLabel;
class QLineEdit;

namespace ui {

class AmountBox;
class ThemeManager;

// A column for each data center: its name, its nodes, and its delay to each of the others.
class DataCentersDialog : public SpokenDialog {
    Q_DECLARE_TR_FUNCTIONS(ui::DataCentersDialog)

public:
    // If there are no data centers yet, it proposes three.
    DataCentersDialog(std::vector<raft::NodeId> nodes, const raft::trace::DataCenters& present,
                      raft::Duration usualDelay, ThemeManager& themes, QWidget* parent = nullptr);

    [[nodiscard]] raft::trace::DataCenters dataCenters() const;

private:
    void addNames(QGridLayout& grid, const raft::trace::DataCenters& shown, const Theme& theme);
    void addNodes(QGridLayout& grid, const raft::trace::DataCenters& shown);
    void addDelays(QGridLayout& grid, const raft::trace::DataCenters& shown, raft::Duration usualDelay);
    [[nodiscard]] std::vector<raft::NodeId> nodesIn(int column) const;
    void refresh();

    std::vector<raft::NodeId> m_nodes;
    raft::trace::DataCenters m_present;
    QLabel* m_problem;
    QWidget* m_ok = nullptr;
    QList<QLineEdit*> m_names;
    QList<QButtonGroup*> m_choices; // for each node; the id after the last column stands for no data center
    QList<QLabel*> m_delayRows;
    std::map<std::pair<int, int>, AmountBox*> m_delays; // by two columns, the lower first
};

} // namespace ui
