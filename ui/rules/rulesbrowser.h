// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include "raftcore/consensus/ruleset.h"
#include "ui/rules/rulesmodel.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QToolButton;
class QTreeView;

namespace ui {

class ThemeManager;

// The rules of Raft with their switches, a search, and in words what the chosen one is for. It changes nothing itself.
class RulesBrowser : public QWidget {
    Q_OBJECT

public:
    explicit RulesBrowser(ThemeManager& themes, QWidget* parent = nullptr);

    void setRules(const raft::RuleBook& rules, bool editable, const RulesModel::Exceptions& exceptions = {});
    void showRule(raft::Rule rule); // chooses it, and drops the filter where it hides it
    void focusSearch();
    void offerLessons(); // from now on the number of a rule's lesson is a link

Q_SIGNALS:
    void switchAsked(raft::Rule rule, bool on);
    void ruleSetAsked(raft::RuleSet set);
    void lessonAsked(raft::Rule rule, bool without); // to watch it, as it should be or without the rule

protected:
    void changeEvent(QEvent* event) override;

private:
    void showDetails();
    void followLink(const QString& link);
    void retranslate();
    void dress();

    ThemeManager& m_themes;
    RulesModel m_model;
    RulesFilter m_filter;
    QLineEdit* m_search;
    QToolButton* m_offOnly;
    QPushButton* m_allOn;
    QTreeView* m_list;
    QLabel* m_title;
    QLabel* m_details;
    QLabel* m_lesson;
    bool m_offersLessons = false;
};

} // namespace ui
