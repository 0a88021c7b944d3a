// SPDX-License-Identifier: MIT
#include "app/window/actions/verbactions.h"

#include "app/window/common/tr.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/commands/commandfields.h"
#include "raftcore/cluster/packets/selectors.h"
#include "ui/actions/obstacles.h"
#include "ui/session/session.h"

#include <algorithm>

namespace app {

using raft::NodeId;
using raft::cluster::Command;

namespace {

std::optional<QString> obstacleAtOneNode(const raft::trace::NodeState* node, Verb::Needs needs)
{
    using Needs = Verb::Needs;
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

} // namespace

std::vector<NodeId> nodesMeantBy(const NodeId& name, const ui::Session& session)
{
    if (session.state().node(name) != nullptr)
        return {name};
    raft::cluster::SelectorContext context = raft::cluster::selectorContextOf(session.state());
    context.seed = session.header().seed;
    context.now = session.playhead();
    return raft::cluster::nodesMatching(name, {}, context);
}

Command aimedAt(const NodeId& node, const Verb& verb, Command given, const ui::Session& session)
{
    const auto spellOut = [&](std::vector<NodeId>& list) {
        if (session.state().node(node) == nullptr || std::erase(list, NodeId("others")) == 0)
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
    // A command for several nodes acts on those that it can.
    std::optional<QString> reason = obstacleAtOneNode(nullptr, needs);
    for (const NodeId& node : nodesMeantBy(nodeOf(target), session))
        reason = reason ? obstacleAtOneNode(session.state().node(node), needs) : reason;
    return reason;
}

std::optional<QString> obstacleToCommand(const ui::Session& session, const Command& given)
{
    if (auto reason = ui::missingSupport(session, given))
        return reason;
    using raft::cluster::command::Inflict;
    const raft::trace::ClusterState& state = session.state();
    if (!std::holds_alternative<Inflict>(given) || state.faults.empty())
        return std::nullopt;
    const auto isActive = [&](const Command& each) {
        return std::ranges::contains(state.faults, std::get<Inflict>(each).fault,
                                     &raft::trace::ActiveFault::fault);
    };
    const auto resolved = withNodesChosen(given, raft::cluster::selectorContextOf(state));
    return resolved && std::ranges::all_of(*resolved, isActive)
        ? std::optional(Tr::tr("This fault is already active."))
        : std::nullopt;
}

ActionBuilder VerbMenu::action(std::string_view name) const
{
    const Verb& verb = *raft::cluster::findVerbOrVariant(name);
    const VerbPlace place = placeOf(verb);
    ActionBuilder made(registry, QString::fromLatin1(category), place.id.c_str(), place.icon);
    made.title([&verb] { return verb.title(); }).englishTitle(verb.texts.title);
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
