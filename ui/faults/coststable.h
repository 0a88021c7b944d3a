// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/costwords.h"

#include <QDeadlineTimer>
#include <QTableWidget>

namespace ui {

class Session;
class ThemeManager;

// One row for each period with the same faults, as far as the playhead. The last row has the totals.
class CostsTable : public QTableWidget {
    Q_OBJECT

public:
    CostsTable(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    [[nodiscard]] const raft::index::Cost* chosenRow() const; // or null

Q_SIGNALS:
    void repetitionsWanted(const raft::index::Outage& outage);
    void whyOfPeriodWanted(raft::Time from, raft::Time to);

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void forgetRun();
    void refill();
    void refresh();
    void fill(int row, const why::CostLine& line);
    void fitColumns();
    void choose(int row);
    void showChoice();
    void dropOutdatedChoice();

    Session& m_session;
    ThemeManager& m_themes;
    raft::index::CostLedger m_ledger;
    std::vector<raft::index::Cost> m_costs; // as they are shown
    std::vector<why::CostLine> m_lines;     // one for each row of the table
    QDeadlineTimer m_hangingShown;
    std::uint64_t m_chosenAfter = 0; // the run's last event when a row was chosen
    std::uint64_t m_chosenAt = 0;    // and the event at the playhead
};

} // namespace ui
