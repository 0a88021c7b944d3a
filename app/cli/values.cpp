// SPDX-License-Identifier: MIT
#include "app/cli/values.h"

#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/analysis/narration/rules.h"
#include "raftcore/consensus/changedlines.h"

#include <QCoreApplication>

#include <algorithm>

namespace cli {

using raft::Error;
using raft::NodeId;
using raft::Result;

namespace {

struct ValueTr {
    Q_DECLARE_TR_FUNCTIONS(cli::values)
};

} // namespace

Error error(const QString& text)
{
    return Error{text.toStdString()};
}

Result<std::uint64_t> parseNumber(const QString& text, std::uint64_t least, std::uint64_t most)
{
    bool ok = false;
    const qulonglong value = text.trimmed().toULongLong(&ok);
    if (!ok || value < least || value > most)
        return error(ValueTr::tr("“%1” is not a whole number from %2 to %3").arg(text).arg(least).arg(most));
    return static_cast<std::uint64_t>(value);
}

Result<NodeId> parseNode(const QString& text)
{
    const QString name = text.trimmed();
    const auto node = NodeId::parse(name.toStdString());
    // These part names from one another on the command line.
    const bool isPlain = std::none_of(name.begin(), name.end(), [](QChar c) { return QStringLiteral(",+=@|>:").contains(c); });
    if (!node || !isPlain)
        return error(ValueTr::tr("“%1” is not a node name: expected something like S3 or leader").arg(text));
    return *node;
}

Result<std::vector<NodeId>> parseNodes(const QString& text)
{
    std::vector<NodeId> nodes;
    for (const QString& name : text.split(QLatin1Char(','))) {
        const auto node = parseNode(name);
        if (!node)
            return node.error();
        if (std::ranges::contains(nodes, *node))
            return error(ValueTr::tr("%1 is named twice").arg(name.trimmed()));
        nodes.push_back(*node);
    }
    return nodes;
}

QStringList ruleNames()
{
    QStringList names;
    for (const raft::RuleInfo& info : raft::allRules())
        names << QString::fromUtf8(info.name);
    return names;
}

Result<raft::Rule> parseRule(const QString& name)
{
    if (const auto rule = raft::ruleFromString(name.trimmed().toStdString()))
        return *rule;
    // People also type the title that the window shows: "vote-after-fsync" for durableVote.
    std::vector<std::string> spellings;
    for (const raft::RuleInfo& info : raft::allRules())
        spellings.insert(spellings.end(), {std::string(info.name), ui::rules::title(info.rule).toStdString()});
    const auto nearest = std::find(spellings.begin(), spellings.end(), raft::nearestName(name.toStdString(), spellings));
    if (nearest == spellings.end())
        return error(ValueTr::tr("there is no rule “%1”; the rules are %2").arg(name, ruleNames().join(QStringLiteral(", "))));
    return error(ValueTr::tr("there is no rule “%1”. Did you mean “%2”? raftarium-cli help rules lists them.")
                     .arg(name, ruleNames().at((nearest - spellings.begin()) / 2)));
}

QStringList changeNames()
{
    QStringList names;
    for (const raft::RuleInfo& info : raft::allChanges()) {
        if (info.rule < raft::Rule::Votes1 || info.name.ends_with("=2"))
            names << QString::fromUtf8(info.name);
    }
    return names;
}

Result<raft::RuleBook> withChange(raft::RuleBook rules, const QString& name)
{
    const auto change = raft::ruleFromString(name.trimmed().toStdString());
    const QString stem = name.section(u'=', 0, 0).trimmed().toLower();
    if (!change && (stem == u"votes" || stem == u"copies"))
        return error(ValueTr::tr("“%1” needs a number from 1 to %2, as in %1=2").arg(stem).arg(raft::maxQuorumChange));
    if (!change)
        return error(ValueTr::tr("there is no change “%1”; the changes are %2").arg(name, changeNames().join(QStringLiteral(", "))));
    if (!isChange(*change))
        return error(ValueTr::tr("“%1” is a rule, not a changed line; use --off").arg(name));
    for (const raft::Rule other : deviationsOf(rules)) {
        if (raft::contradict(other, *change))
            return error(ValueTr::tr("“%1” and “%2” change the same line; choose one").arg(QString::fromUtf8(toString(other)), name));
    }
    rules.set(*change, true);
    return rules;
}

} // namespace cli
