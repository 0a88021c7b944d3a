// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

class QCheckBox;
class QLabel;
class QTableWidget;

namespace raft::position {
struct Repairs;
} // namespace raft::position

namespace ui {

class ThemeManager;

// The answer to "What happens next?": a table of the leader's exchanges with each follower.
class RepairView : public QWidget {
    Q_OBJECT

public:
    RepairView(ThemeManager& themes, QWidget* parent);
    void setRepairs(const raft::position::Repairs& repairs);
    [[nodiscard]] bool backtracksFast() const;

Q_SIGNALS:
    void switched();

private:
    QLabel *m_heading, *m_summary;
    QCheckBox* m_fast;
    QTableWidget* m_table;
};

} // namespace ui
