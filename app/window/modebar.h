// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget> // First, because moc 6.4 cannot read the standard headers otherwise.

#include "raftcore/consensus/ruleset.h"

class QCheckBox;
class QLabel;
class QMenuBar;

namespace ui {
class ActionRegistry;
class RuleSetBox;
class Session;
} // namespace ui

namespace app {

// The workspace, the switch "Elections by hand" and the rule set, at the end of the menu bar. They hide when
// the menus need the room.
class ModeBar : public QWidget {
    Q_OBJECT

public:
    ModeBar(ui::Session& session, ui::ActionRegistry& actions, QMenuBar& menus);

    static QString actionFor(raft::RuleSet set);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void connectElections(ui::ActionRegistry& actions);
    void fit();

    QMenuBar& m_menus;
    QCheckBox* m_elections;
    QLabel* m_caption;
    ui::RuleSetBox* m_rules;
    bool m_knowsRules = false;
};

} // namespace app
