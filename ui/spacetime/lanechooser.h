// SPDX-License-Identifier: MIT
#pragma once

#include <QToolButton>

#include "raftcore/consensus/types.h"

#include <vector>

namespace ui {

class Session;

// A button whose menu has a check box for each node. The choice lasts while the run keeps its cluster, as in a fork.
class LaneChooser : public QToolButton {
    Q_OBJECT

public:
    LaneChooser(Session& session, QWidget* parent);

    [[nodiscard]] const std::vector<raft::NodeId>& hiddenNodes() const { return m_hidden; }

Q_SIGNALS:
    void changed();

protected:
    void changeEvent(QEvent* event) override;

private:
    void fillMenu();
    void retranslate();

    Session& m_session;
    std::vector<raft::NodeId> m_hidden;
    std::pair<std::string, std::size_t> m_cluster; // its id and its first size
};

} // namespace ui
