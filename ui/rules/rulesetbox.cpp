// SPDX-License-Identifier: MIT
#include "ui/rules/rulesetbox.h"

#include "raftcore/analysis/narration/scene.h"
#include "ui/rules/rulesets.h"

#include <QEvent>

#include <utility>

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

void RuleSetBox::setRuleSet(std::optional<raft::RuleSet> set)
{
    if (std::exchange(m_set, set) != set)
        fill();
}

void RuleSetBox::fill()
{
    clear();
    for (const raft::RuleSet set : raft::allRuleSets) {
        addItem(scene::titleOf(set));
        setItemData(count() - 1, rulesets::description(set), Qt::ToolTipRole);
    }
    if (!m_set)
        addItem(tr("Custom"));
    setCurrentIndex(m_set ? findText(scene::titleOf(*m_set)) : count() - 1);
    setToolTip(m_set ? rulesets::description(*m_set) : tr("Some rules were changed individually."));
    setAccessibleName(tr("Rule set"));
}

void RuleSetBox::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        fill();
    QComboBox::changeEvent(event);
}

} // namespace ui

#include "moc_rulesetbox.cpp" // NOLINT(bugprone-suspicious-include)
