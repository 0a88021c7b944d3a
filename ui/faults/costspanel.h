// SPDX-License-Identifier: MIT
#pragma once

#include <QTableWidget> // First, because moc 6.4 cannot read the standard headers otherwise.

#include "raftcore/analysis/why/costwords.h"

#include <QDeadlineTimer>

namespace ui {

class Session;
class ThemeManager;

// One row for each action of the user, with what it had cost by the playhead. The last row has the totals.
class CostsPanel : public QTableWidget {
    Q_OBJECT

public:
    CostsPanel(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

Q_SIGNALS:
    void repetitionsWanted(const raft::index::Outage& outage);
    void whyOfFaultWanted(raft::trace::FaultId fault);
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
    void fill(int row, const why::CostLine& line, bool isStrong);
    void fitColumns();
    void choose(int row);
    void showChoice();
    void dropOutdatedChoice();
    void askWhy(const raft::index::Cost& cost);

    Session& m_session;
    ThemeManager& m_themes;
    raft::index::CostLedger m_ledger;
    raft::index::Costs m_costs;           // as they are shown
    std::optional<std::size_t> m_highest; // the row that has cost most
    QDeadlineTimer m_hangingShown;
    std::uint64_t m_chosenAfter = 0; // the run's last event when a row was chosen
    std::uint64_t m_chosenAt = 0;    // and the event at the playhead
};

} // namespace ui
