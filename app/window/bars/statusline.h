// SPDX-License-Identifier: MIT
#pragma once

#include <QLabel>
#include <QPointer>
#include <QTimer>

#include "raftcore/cluster/refusals.h"
#include "ui/faults/failures.h"
#include "ui/theme/elidedlabel.h"

class QHBoxLayout;
class QStatusBar;

namespace ui {
class ThemeManager;
}

namespace app {

// What stands beside the play controls: what was just done or went wrong, or else a summary of the cluster; and datagrams that
// were refused.
class StatusLine : public QObject {
    Q_OBJECT

public:
    enum class Message : std::uint8_t { Done, Problem };

    StatusLine(QStatusBar* bar, ui::ThemeManager& themes, QObject* parent);

    void addControls(QWidget* controls);
    void setControlsWithheld(bool withheld); // and the summary; they keep their room
    void say(const QString& words, Message kind); // until the user's next key or click, which may make it untrue
    QString said() const;
    void setWaiting(const QString& words); // stands there while nothing else is said; empty: nothing waits
    void setFailures(const std::vector<ui::faults::Failure>& failures); // they stand there until the nodes are up again
    void setSummary(const QString& words, const QString& timings); // The timings are its tool tip.
    void setRefusals(const raft::cluster::Refusals& refusals);
    void retranslate();

Q_SIGNALS:
    void messageChanged(const QString& words, bool isProblem); // by say()

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void dress();
    void show();

    ui::ThemeManager& m_themes;
    QHBoxLayout* m_row;
    QWidget* m_controls = nullptr;
    ui::ElidedLabel* m_message;
    ui::ElidedLabel* m_failures;
    ui::ElidedLabel* m_refusals;
    ui::ElidedLabel* m_summary;
    Message m_kind = Message::Done;
    QString m_said, m_waiting, m_tip;
    QTimer m_fade;
    raft::cluster::Refusals m_shown;
};

} // namespace app
