// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/consensus/ruleset.h"

class QCheckBox;
class QLabel;
class QMainWindow;
class QPushButton;
class QToolButton;

namespace ui {
class ActionRegistry;
class RuleSetBox;
class Session;
} // namespace ui

namespace app {

// The way into the course, the legend, the workspace, the switch "Elections by hand" and the rule set, at the end of the
// menu bar. They hide when the menus need the room.
// Where the desktop shows the menus, as macOS does, this bar has their row to itself.
class ModeBar : public QWidget {
    Q_OBJECT

public:
    ModeBar(ui::Session& session, ui::ActionRegistry& actions, QMainWindow& window);

    static QString actionFor(raft::RuleSet set);
    void setWithheld(bool withheld);
    void setLessonLeads(bool leads); // The switch and the rule set are then hidden.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void connectElections(ui::ActionRegistry& actions);
    void connectCourse(ui::ActionRegistry& actions);
    void place();
    void fit();

    QWidget& m_host; // the menu bar, or a plain row if the menus are native
    QPushButton* m_course;
    QToolButton* m_legend;
    QCheckBox* m_elections;
    QLabel* m_caption;
    ui::RuleSetBox* m_rules;
    bool m_offersCourse = false;
    bool m_isInLearn = false;
    bool m_lessonLeads = false;
    bool m_knowsRules = false;
    bool m_isWithheld = false;
};

} // namespace app
