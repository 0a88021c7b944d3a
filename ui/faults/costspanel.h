// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/analysis/index/outage.h"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace ui {

class AmountBox;
class BlamePane;
class CostsTable;
class Session;
class ThemeManager;

// The table of costs, the clients' deadline, and the Lab's verdict on the chosen row.
class CostsPanel : public QWidget {
    Q_OBJECT

public:
    CostsPanel(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    void setWithheld(bool withheld); // A verdict could give away the answer to a question.

Q_SIGNALS:
    void repetitionsWanted(const raft::index::Outage& outage);
    void whyOfPeriodWanted(raft::Time from, raft::Time to);
    void sweepAsked(raft::Time at); // within the chosen row, or else the playhead

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void retranslate();
    void showDeadline();
    void showChosenRow();

    Session& m_session;
    QLabel* m_deadlineLabel;
    AmountBox* m_deadline;
    QPushButton* m_sweep;
    CostsTable* m_table;
    BlamePane* m_blame;
    QBoxLayout* m_body;
    bool m_isWithheld = false;
};

} // namespace ui
