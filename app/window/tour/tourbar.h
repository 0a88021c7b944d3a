// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "app/window/tour/tour.h"

class QLabel;
class QPushButton;
class QToolButton;

namespace ui {
class ActionRegistry;
class Session;
class ThemeManager;
} // namespace ui

namespace app {

// Shows the tour's advice with a button that follows it. Once finished or closed, the tour stays off in later runs.
class TourBar : public QWidget {
    Q_OBJECT

public:
    TourBar(ui::Session& session, ui::ThemeManager& themes, ui::ActionRegistry& actions,
            QWidget* parent = nullptr);

    [[nodiscard]] bool isWanted() const { return m_isWanted; }
    void forgetProgress() { m_reached.clear(); }
    void setWanted(bool wanted);     // Starts from the first step.
    [[nodiscard]] bool isOn() const; // It is wanted, and there is a cluster for it.
    [[nodiscard]] bool showsEnding() const { return m_showsEnding && !m_isSuspended; }
    void setSuspended(bool suspended)
    {
        m_isSuspended = suspended;
    } // A lesson's commands are not the user's.

    // Puts a start button on `picture` for a cluster that began paused. Any request or fault starts the cluster too.
    void offerStart(QWidget& picture);
    [[nodiscard]] bool offersStart() const { return m_start != nullptr; }

Q_SIGNALS:
    void changed(); // isOn() or offersStart() may have changed.

protected:
    void changeEvent(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void refresh();
    void retranslate();
    [[nodiscard]] Tour::Advice currentAdvice() const;
    [[nodiscard]] QString withKey(const QString& title, const QString& action) const;

    ui::Session& m_session;
    ui::ThemeManager& m_themes;
    ui::ActionRegistry& m_actions;
    Tour m_tour;
    // Each step with the event at which it began, so that the tour follows Undo, Redo and forks.
    std::vector<std::pair<raft::trace::Event, Tour>> m_reached;
    bool m_isWanted;
    bool m_isSuspended = false;
    bool m_showsEnding = false; // until the user closes it or opens another run
    QLabel* m_progress;
    QLabel* m_text;
    QPushButton* m_follow;
    QPushButton* m_lessons;
    QToolButton* m_close;
    QPushButton* m_start = nullptr; // while it is offered
};

} // namespace app
