// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/consensus/ruleset.h"
#include "raftcore/consensus/types.h"

class QComboBox;

namespace ui {

class RulesBrowser;
class Session;
class ThemeManager;

// The rule book of the cluster that is open: its switches ask the cluster.
class RulesPanel : public QWidget {
    Q_OBJECT

public:
    RulesPanel(Session& session, ThemeManager& themes, QWidget* parent = nullptr);

    void showRule(raft::Rule rule);
    void focusSearch();
    void applyRuleSet(raft::RuleSet set, const raft::NodeId& node = {}); // an empty node means all nodes

Q_SIGNALS:
    void lessonAsked(raft::Rule rule, bool without); // see RulesBrowser

protected:
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    raft::NodeId target() const;
    void fillTargets();
    void refresh();

    Session& m_session;
    QComboBox* m_target;
    RulesBrowser* m_browser;
};

} // namespace ui
