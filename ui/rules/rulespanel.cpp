// SPDX-License-Identifier: MIT
#include "ui/rules/rulespanel.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/changedlines.h"
#include "ui/rules/rulesbrowser.h"
#include "ui/session/session.h"

#include <QComboBox>
#include <QEvent>
#include <QVBoxLayout>

namespace ui {

namespace {

RulesModel::Exceptions exceptionsIn(const raft::trace::ClusterState& state)
{
    RulesModel::Exceptions exceptions;
    for (const raft::trace::NodeState& node : state.nodes) {
        for (const auto& own : node.ownRules)
            exceptions[own.first].push_back(node.id);
    }
    return exceptions;
}

} // namespace

RulesPanel::RulesPanel(Session& session, ThemeManager& themes, QWidget* parent)
    : QWidget(parent), m_session(session), m_target(new QComboBox(this)), m_browser(new RulesBrowser(themes, this))
{
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto* top = new QHBoxLayout;
    top->setContentsMargins(12, 6, 12, 0);
    top->addWidget(m_target);
    layout->addLayout(top);
    layout->addWidget(m_browser, 1); // The length of a description must not squeeze the row above.
    connect(m_target, &QComboBox::activated, this, &RulesPanel::refresh);
    connect(m_browser, &RulesBrowser::ruleSetAsked, this, [this](raft::RuleSet set) { applyRuleSet(set, target()); });
    connect(m_browser, &RulesBrowser::switchAsked, this,
            [this](raft::Rule rule, bool on) { m_session.submit(raft::cluster::command::SetRule{rule, on, target()}); });
    m_browser->offerLessons();
    connect(m_browser, &RulesBrowser::lessonAsked, this, &RulesPanel::lessonAsked);
    connect(&m_session, &Session::refreshed, this, [this] {
        if (isVisible())
            refresh();
    });
    connect(&m_session, &Session::opened, m_target, &QComboBox::clear);
    connect(&m_session, &Session::opened, this, &RulesPanel::refresh);
    refresh();
}

void RulesPanel::showRule(raft::Rule rule)
{
    m_browser->showRule(rule);
}

void RulesPanel::focusSearch()
{
    m_browser->focusSearch();
}

void RulesPanel::applyRuleSet(raft::RuleSet set, const raft::NodeId& node)
{
    const raft::trace::ClusterState& state = m_session.state();
    const raft::RuleBook wanted = raft::rulesOf(set), now = node.isEmpty() ? state.rules() : state.rulesOf(node);
    const RulesModel::Exceptions exceptions = node.isEmpty() ? exceptionsIn(state) : RulesModel::Exceptions();
    std::vector<raft::cluster::Command> commands;
    for (const raft::RuleInfo& info : raft::allRulesAndChanges()) {
        if (now.isOn(info.rule) != wanted.isOn(info.rule) || exceptions.contains(info.rule))
            commands.emplace_back(raft::cluster::command::SetRule{info.rule, wanted.isOn(info.rule), node, std::string(raft::toString(set))});
    }
    if (!commands.empty())
        m_session.submitAll(commands);
}

raft::NodeId RulesPanel::target() const
{
    return raft::NodeId::parse(m_target->currentData().toString().toStdString()).value_or(raft::NodeId());
}

void RulesPanel::fillTargets()
{
    const QVariant chosen = m_target->currentData();
    m_target->clear();
    m_target->addItem(tr("Rules of all nodes"), QString());
    for (const raft::trace::NodeState& node : m_session.state().nodes)
        m_target->addItem(tr("Rules of %1 only").arg(text::of(node.id)), QString(text::id(node.id)));
    m_target->setCurrentIndex(std::max(0, m_target->findData(chosen)));
    m_target->setAccessibleName(tr("Apply to"));
}

void RulesPanel::refresh()
{
    const raft::trace::ClusterState& state = m_session.state();
    if (m_target->count() != std::ssize(state.nodes) + 1)
        fillTargets();
    const QString reason = m_session.unsupported(raft::cluster::command::SetRule{});
    const bool isEditable = m_session.hasCluster() && reason.isEmpty();
    setToolTip(reason);
    if (target().isEmpty())
        m_browser->setRules(state.rules(), isEditable, exceptionsIn(state));
    else
        m_browser->setRules(state.rulesOf(target()), isEditable);
}

void RulesPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void RulesPanel::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        fillTargets();
    QWidget::changeEvent(event);
}

} // namespace ui
