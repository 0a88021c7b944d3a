// SPDX-License-Identifier: MIT
#pragma once

#include <QComboBox>

#include "raftcore/consensus/ruleset.h"

namespace ui {

// Chooses a rule set. While the rules match none, it has an extra item such as "Basic (changed)".
class RuleSetBox : public QComboBox {
    Q_OBJECT

public:
    explicit RuleSetBox(QWidget* parent = nullptr);

    void setRuleSet(raft::RuleSet nearest, bool isChanged);

Q_SIGNALS:
    void chosen(raft::RuleSet set); // The box keeps its value until setRuleSet() confirms the choice.

protected:
    void changeEvent(QEvent* event) override;

private:
    void fill();

    raft::RuleSet m_set = raft::RuleSet::Production;
    bool m_isChanged = false;
};

} // namespace ui
