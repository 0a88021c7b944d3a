// SPDX-License-Identifier: MIT
#pragma once

#include <QComboBox> // First, because moc 6.4 cannot read the standard headers otherwise.

#include "raftcore/consensus/ruleset.h"

namespace ui {

// Chooses a rule set. It has the extra item "Custom" while the rules match none.
class RuleSetBox : public QComboBox {
    Q_OBJECT

public:
    explicit RuleSetBox(QWidget* parent = nullptr);

    void setRuleSet(std::optional<raft::RuleSet> set);

Q_SIGNALS:
    void chosen(raft::RuleSet set); // The box keeps its value until setRuleSet() confirms the choice.

protected:
    void changeEvent(QEvent* event) override;

private:
    void fill();

    std::optional<raft::RuleSet> m_set = raft::RuleSet::Production;
};

} // namespace ui
