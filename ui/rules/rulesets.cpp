// SPDX-License-Identifier: MIT
#include "ui/rules/rulesets.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/changedlines.h"

#include <QCoreApplication>

#include <algorithm>
#include <ranges>

namespace ui::rulesets {

using raft::Rule;
using raft::RuleSet;
using raft::trace::NodeState;

namespace {

struct SetsTr {
    Q_DECLARE_TR_FUNCTIONS(ui::rulesets)
};

std::vector<Rule> differences(const raft::RuleBook& book, RuleSet set)
{
    const raft::RuleBook named = raft::rulesOf(set);
    std::vector<Rule> found;
    for (const raft::RuleInfo& info : raft::allRules()) {
        if (book.isOn(info.rule) != named.isOn(info.rule))
            found.push_back(info.rule);
    }
    return found;
}

QString switched(Rule rule, bool on)
{
    return (on ? SetsTr::tr("%1 on", "a rule") : SetsTr::tr("%1 off", "a rule")).arg(rules::title(rule));
}

} // namespace

QString description(RuleSet set)
{
    switch (set) {
    case RuleSet::Basic:
        return SetsTr::tr("Exactly Figure 2 of the Raft paper.");
    case RuleSet::Figure2:
        return SetsTr::tr("Adds a no-op entry, fast backtracking, pipelining and shortcuts to Figure 2.");
    case RuleSet::Production:
        break;
    }
    return SetsTr::tr("Also adds PreVote, CheckQuorum and leader stickiness, as many production systems do.");
}

std::optional<RuleSet> inUse(const raft::trace::ClusterState& state)
{
    const auto differs = [](const NodeState& node) { return !node.ownRules.empty(); };
    return std::any_of(state.nodes.begin(), state.nodes.end(), differs) ? std::nullopt
                                                                        : raft::ruleSetOf(state.rules());
}

QString titleOf(RuleSet set, bool isChanged)
{
    const QString title = scene::titleOf(set);
    return isChanged ? SetsTr::tr("%1 (changed)", "a rule set").arg(title) : title;
}

bool isNeeded(Rule rule)
{
    if (!raft::rulesOf(RuleSet::Basic).isOn(rule))
        return false;
    const auto& all = raft::allRules();
    return std::any_of(all.begin(), all.end(), [rule](const raft::RuleInfo& info) {
        return info.rule == rule && info.harm != raft::Harm::Disturbance;
    });
}

std::vector<std::string> neededRulesOff(const raft::trace::ClusterState& state)
{
    return deviationsOf(rules::ofAnyNode(state))
        | std::views::filter([&](const Rule rule) { return isChange(rule) || isNeeded(rule); })
        | std::views::transform([](const Rule rule) { return raft::toString(rule); })
        | std::ranges::to<std::vector<std::string>>();
}

QString ownSettings(const NodeState& node)
{
    QStringList parts;
    for (const auto& [rule, on] : node.ownRules)
        parts << switched(rule, on);
    if (node.ownTuning)
        parts << SetsTr::tr("own timers");
    return parts.join(QStringLiteral(", "));
}

QStringList badges(const raft::trace::ClusterState& state)
{
    const raft::RuleBook book = state.rules();
    const RuleSet set = raft::nearestRuleSet(book);
    QStringList parts;
    for (const Rule rule : differences(book, set)) {
        if (!isNeeded(rule))
            parts << switched(rule, book.isOn(rule));
    }
    QStringList lines;
    if (!parts.isEmpty())
        lines << parts.join(QStringLiteral(", "));

    std::vector<raft::NodeId> nodes;
    QStringList settings;
    for (const NodeState& node : state.nodes) {
        if (const QString own = ownSettings(node); !own.isEmpty()) {
            nodes.push_back(node.id);
            settings << own;
        }
    }
    settings.removeDuplicates();
    if (!nodes.empty()) {
        const QString what = settings.size() == 1 ? settings.first() : SetsTr::tr("own rules or timers");
        lines
            << SetsTr::tr("* %1: %2", "footnote: nodes, their settings").arg(text::nodesInShort(nodes), what);
    }
    return lines;
}

} // namespace ui::rulesets
