// SPDX-License-Identifier: MIT
#include "ui/rules/rulesetbox.h"

#include "raftcore/analysis/narration/scene.h"
#include "ui/rules/rulesets.h"

#include <QEvent>

namespace ui {

RuleSetBox::RuleSetBox(QWidget* parent) : QComboBox(parent)
{
    setSizeAdjustPolicy(AdjustToContents);
    connect(this, &QComboBox::activated, this, [this](int row) {
        if (row < std::ssize(raft::allRuleSets))
            Q_EMIT chosen(raft::allRuleSets.at(static_cast<std::size_t>(row)));
        fill();
    });
    fill();
}

void RuleSetBox::setRuleSet(raft::RuleSet nearest, bool isChanged)
{
    if (m_set == nearest && m_isChanged == isChanged)
        return;
    m_set = nearest;
    m_isChanged = isChanged;
    fill();
}

void RuleSetBox::fill()
{
    clear();
    for (const raft::RuleSet set : raft::allRuleSets) {
        addItem(scene::titleOf(set));
        setItemData(count() - 1, rulesets::description(set), Qt::ToolTipRole);
    }
    if (m_isChanged)
        addItem(rulesets::titleOf(m_set, true));
    setCurrentIndex(findText(rulesets::titleOf(m_set, m_isChanged)));
    setToolTip(m_isChanged ? tr("Some rules were changed individually.") : rulesets::description(m_set));
    setAccessibleName(tr("Rule set"));
}

void RuleSetBox::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        fill();
    QComboBox::changeEvent(event);
}

} // namespace ui
