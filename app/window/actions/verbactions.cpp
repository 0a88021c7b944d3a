// SPDX-License-Identifier: MIT
#include "app/window/actions/verbactions.h"

#include "app/window/common/tr.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/commands/commandfields.h"
#include "ui/actions/obstacles.h"
#include "ui/session/session.h"

#include <algorithm>

namespace app {

using raft::NodeId;
using raft::cluster::Command;

Command aimedAt(const NodeId& node, const Verb& verb, Command given, const ui::Session& session)
{
    const auto spellOut = [&](std::vector<NodeId>& list) {
        if (std::erase(list, NodeId("others")) == 0)
            return;
        for (const raft::trace::NodeState& other : session.state().nodes) {
            if (other.id != node)
                list.push_back(other.id);
        }
    };
    for (const raft::cluster::CommandField& field : fieldsOf(given)) {
        if (auto* list = field.as<std::vector<NodeId>>())
            spellOut(*list);
        else if (auto* groups = field.as<std::vector<std::vector<NodeId>>>())
            spellOut(groups->back());
    }
    verb.parameters.begin()->setNodes(given, {node});
    return given;
}

QString suggestedAmount(const Verb& verb)
{
    using enum raft::cluster::Parameter::Kind;
    const raft::cluster::Parameter* amount = verb.amount();
    if (!amount || amount->suggested == 0)
        return {};
    const std::uint64_t value = amount->suggested;
    if (amount->kind == Time || amount->kind == SignedTime)
        return value % 1'000'000 == 0 ? QStringLiteral("%1s").arg(value / 1'000'000)
                                      : QStringLiteral("%1ms").arg(value / 1'000);
    if (amount->kind == Share || amount->kind == ClockRate)
        return QStringLiteral("%1%").arg(value / 10'000);
    return amount->kind == PacketRate ? QStringLiteral("%1/s").arg(value) : QString::number(value);
}

std::optional<QString> obstacleAtNode(const ui::Session& session, const QVariant& target, Verb::Needs needs)
{
    using Needs = Verb::Needs;
    if (needs == Needs::Nothing || needs == Needs::SimulatedDisk)
        return std::nullopt;
    const raft::trace::NodeState* node = session.state().node(nodeOf(target));
    if (!node)
        return Tr::tr("Select a node first.");
    const QString name = ui::text::of(node->id);
    if (needs == Needs::Down)
        return node->up ? std::optional(Tr::tr("%1 is already up.").arg(name)) : std::nullopt;
    if (needs == Needs::Paused)
        return node->up && node->paused ? std::nullopt : std::optional(Tr::tr("%1 is not paused.").arg(name));
    if (!node->up)
        return Tr::tr("%1 is down.").arg(name);
    if (needs != Needs::Up && node->paused)
        return Tr::tr("%1 is paused.").arg(name);
    if (needs == Needs::ElectionTimer && node->role == raft::Role::Leader)
        return Tr::tr("%1 is the leader, so it has no election timer.").arg(name);
    if (needs == Needs::ElectionTimer && node->role == raft::Role::Learner)
        return Tr::tr("%1 is not a voter, so it cannot start an election.").arg(name);
    return std::nullopt;
}

std::optional<QString> obstacleToCommand(const ui::Session& session, const Command& given)
{
    if (auto reason = ui::missingSupport(session, given))
        return reason;
    const auto* inflict = std::get_if<raft::cluster::command::Inflict>(&given);
    for (const raft::trace::ActiveFault& active : session.state().faults) {
        if (inflict && active.fault == inflict->fault)
            return Tr::tr("This fault is already active.");
    }
    return std::nullopt;
}

ActionBuilder VerbMenu::action(std::string_view name) const
{
    const Verb& verb = *raft::cluster::findVerbOrVariant(name);
    const VerbPlace place = placeOf(verb);
    ActionBuilder made(registry, QString::fromLatin1(category), place.id.c_str(), place.icon);
    made.title([&verb] { return verb.title(); })
        .englishTitle(verb.texts.title)
        .separated(place.startsSection);
    made.description([&verb, amount = suggestedAmount(verb)] {
        return amount.isEmpty()
            ? verb.help()
            : Tr::tr("%1 Default: %2.", "a description, a value").arg(verb.help(), amount);
    });
    if (place.key)
        made.keys({QKeySequence(QString::fromLatin1(place.key))});
    if (verb.isFault())
        made.harmful();
    if (!verb.texts.titleFor)
        return made.unless(needsSupport(session, verb.blank()));
    made.titleFor([&verb](const QString& node) { return QString(Verb::tr(verb.texts.titleFor)).arg(node); });
    return made.unlessFor([&verb, &shown = session, given = verb.suggestion()](const QVariant& target) {
        const auto reason = obstacleToCommand(shown, aimedAt(nodeOf(target), verb, given, shown));
        return reason ? reason : obstacleAtNode(shown, target, verb.needs);
    });
}

void VerbMenu::addAll(VerbPlace::Menu menu) const
{
    for (const Verb& verb : raft::cluster::verbsAndVariants()) {
        if (placeOf(verb).menu != menu)
            continue;
        action(verb.name).doesTo([&verb, &shown = session](const QVariant& target) {
            shown.submit(aimedAt(nodeOf(target), verb, verb.suggestion(), shown));
        });
    }
}

} // namespace app
