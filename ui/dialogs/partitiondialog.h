// SPDX-License-Identifier: MIT
#pragma once

#include "ui/dialogs/spokendialog.h"

#include "raftcore/cluster/commands/command.h"
#include "raftcore/trace/clusterstate.h"

#include <vector>

class QButtonGroup;
class QDialogButtonBox;
class QLabel;

namespace ui {

class ThemeManager;

// Puts every node into a group; the groups will not hear each other. It begins with the present sides, if there are any.
class PartitionDialog : public SpokenDialog {
    Q_OBJECT

public:
    PartitionDialog(const raft::trace::ClusterState& state, ThemeManager& themes, QWidget* parent = nullptr);

    raft::trace::fault::Partition partition() const;
    // They make the groups the sides of the network, also where single cuts part the present ones.
    std::vector<raft::cluster::Command> commandsFor(const raft::trace::ClusterState& state) const;

private:
    std::vector<std::vector<raft::NodeId>> groups() const; // those that are not empty
    void check();

    std::vector<raft::NodeId> m_nodes;
    std::vector<raft::NodeId> m_running; // of them
    raft::Configuration m_members; // who votes
    std::vector<QButtonGroup*> m_choices; // one a node
    int m_groupCount = 4;
    bool m_isParted = false;
    QLabel* m_remark;
    QDialogButtonBox* m_buttons;
};

} // namespace ui
