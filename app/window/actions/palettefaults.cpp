// SPDX-License-Identifier: MIT
// Faults in the palette: "cut s1 -> s2 for 200ms every 1s", "slow disk leader 400ms", "loss off".
#include "app/window/actions/palette.h"
#include "app/window/actions/verbactions.h"
#include "app/window/common/tr.h"
#include "ui/session/session.h"

#include <algorithm>
#include <set>

namespace app {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;
using raft::NodeId;
using raft::Result;
using raft::trace::ClusterState;
using raft::trace::Fault;
using ui::PaletteArguments;
using ui::PaletteCommand;

namespace {

using NodeList = std::vector<NodeId>;

struct Direction {
    NodeList from, to; // empty = all nodes
};

std::vector<Direction> directionsOf(const PaletteArguments& given)
{
    if (given.sides.isEmpty())
        return {Direction{}};
    std::vector<Direction> directions;
    for (qsizetype at = 1; at < std::max<qsizetype>(2, given.sides.size()); ++at) {
        const NodeList first = nodesNamed(given.sides[at - 1]), second = nodesNamed(given.sides.value(at));
        directions.push_back({first, second});
        if (!given.oneWay)
            directions.push_back({second, first});
    }
    return directions;
}

// Whether the fault singles out one of these nodes, or all of them together. A fault on all links does not.
bool isAimedAt(const Fault& active, const NodeList& nodes)
{
    const auto isNamed = [&](const NodeId& node) { return std::ranges::contains(nodes, node); };
    const auto isWithin = [&](const NodeList& list) {
        return !list.empty() && std::ranges::all_of(list, isNamed);
    };
    return visitSealed(
        [&](const auto& kind) {
            if constexpr (requires { kind.from; })
                return isWithin(kind.from) || isWithin(kind.to)
                    || (kind.from == kind.to && std::ranges::any_of(kind.from, isNamed));
            else if constexpr (requires { kind.groups; })
                return std::ranges::any_of(kind.groups, isWithin);
            else
                return isNamed(kind.node);
        },
        active);
}

// Whether the fault acts only on links in this direction.
bool runsAlong(const Fault& active, const Direction& link)
{
    const auto isWithin = [](const NodeList& own, const NodeList& named) {
        const auto isNamed = [&named](const NodeId& node) { return std::ranges::contains(named, node); };
        return named.empty() || (!own.empty() && std::ranges::all_of(own, isNamed));
    };
    return visitSealed(
        [&](const auto& kind) {
            if constexpr (requires { isWithin(kind.from, link.from); })
                return isWithin(kind.from, link.from) && isWithin(kind.to, link.to);
            else
                return false;
        },
        active);
}

bool concernsEachSide(const Fault& active, const PaletteArguments& given)
{
    if (given.oneWay)
        return std::ranges::any_of(directionsOf(given),
                                   [&active](const Direction& link) { return runsAlong(active, link); });
    return std::all_of(given.sides.begin(), given.sides.end(),
                       [&active](const QStringList& side) { return isAimedAt(active, nodesNamed(side)); });
}

// Heals the faults of one kind, or of every kind, that are aimed at a node of each side.
Result<Commands> healing(const ClusterState& state, const PaletteArguments& given, std::string_view kind = {})
{
    Commands commands;
    std::set<raft::trace::FaultId> seen;
    for (const auto* list : {&state.faults, &state.repeating}) {
        for (const raft::trace::ActiveFault& active : *list) {
            if ((!kind.empty() && whatOf(active.fault) != kind) || !concernsEachSide(active.fault, given)
                || !seen.insert(active.repeat ? active.repeat->id : active.id).second)
                continue;
            commands.emplace_back(command::Heal{active.repeat ? active.repeat->id : active.id});
        }
    }
    if (commands.empty())
        return refusal(Tr::tr("No such fault is active."));
    return commands;
}

Result<Commands> injecting(const ui::Session& session, const PaletteArguments& given, const Commands& faults)
{
    const auto* first = std::get_if<command::Inflict>(&faults.front());
    const command::Inflict usual = first ? *first : command::Inflict{};
    if (!given.on.value_or(true))
        return healing(session.state(), given, whatOf(usual.fault));
    const auto lasts = amountOf(given.lasts.isEmpty() ? QString::number(usual.lasts.count()) : given.lasts);
    const auto every = amountOf(given.every.isEmpty() ? QString::number(usual.every.count()) : given.every);
    if (!lasts || !every)
        return lasts ? every.error() : lasts.error();
    if (!given.lasts.isEmpty() && *lasts == 0)
        return refusal(Tr::tr("“%1” is not a valid value.").arg(given.lasts));
    if (*every > 0 && (*lasts == 0 || *lasts >= *every))
        return refusal(Tr::tr("A fault must end before it repeats, as in “for 200ms every 1s”."));
    Commands commands;
    QString reason;
    for (const raft::cluster::Command& each : faults) {
        const raft::cluster::Command timed = withTiming(each, durationOf(*lasts), durationOf(*every));
        if (const auto no = obstacleToCommand(session, timed))
            reason = *no;
        else
            commands.push_back(timed);
    }
    if (commands.empty())
        return refusal(reason);
    return commands;
}

// `titleFor` is for faults whose title names the node.
void makeFaultCommand(PaletteCommand& entry, ui::Session& session, MakeCommands make,
                      const char* titleFor = nullptr)
{
    entry.harmful = entry.isTimed = entry.takesShorthands = entry.isSwitch = true;
    entry.offer = [submit = submitting(session, std::move(make)), titleFor,
                   title = entry.title](const PaletteArguments& given) {
        ui::PaletteOffer offer = submit(given);
        const QString nodes = given.nodes().join(QStringLiteral(", "));
        if (!given.on.value_or(true))
            offer.title = nodes.isEmpty() ? Tr::tr("Heal “%1”").arg(title)
                                          : Tr::tr("Heal “%1” on %2", "fault, nodes").arg(title, nodes);
        else if (titleFor)
            offer.title = QString(Verb::tr(titleFor)).arg(nodes);
        return offer;
    };
}

MakeCommands onEachNode(const ui::Session& session, const Verb& verb)
{
    return [&session, &verb](const PaletteArguments& given, const Amounts& amounts) {
        raft::cluster::Command made = verb.suggestion();
        if (!amounts.empty())
            verb.amount()->setNumber(made, amounts.front());
        Commands faults;
        for (const NodeId& node : nodesNamed(given.nodes()))
            faults.push_back(aimedAt(node, verb, made, session));
        return injecting(session, given, faults);
    };
}

// Kill and Pause are ordinary commands until they get a duration.
void allowDuration(PaletteCommand& entry, ui::Session& session, const Verb& verb)
{
    const auto timed = submitting(session, onEachNode(session, verb));
    entry.isTimed = entry.takesShorthands = true;
    entry.offer = [plain = entry.offer, timed](const PaletteArguments& given) {
        ui::PaletteOffer offer = plain(given);
        if (offer.reason.isEmpty() && !(given.lasts + given.every).isEmpty()) {
            const QString title = offer.title;
            offer = timed(given);
            offer.title = title;
        }
        return offer;
    };
}

// The delay that these links have now, so that setting the jitter keeps the delay and vice versa.
fault::Delay delayOn(const ui::Session& session, const Direction& link)
{
    fault::Delay now{link.from, link.to, session.header().delay, session.header().jitter};
    const auto isSame = [&](const NodeList& nodes, const NodeList& names) {
        return nodes == (names.size() == 1 ? nodesMeantBy(names.front(), session) : names);
    };
    for (const Direction& scope : {Direction{}, link}) {
        for (const raft::trace::ActiveFault& active : session.state().faults) {
            const auto* delay = std::get_if<fault::Delay>(&active.fault);
            if (delay && isSame(delay->from, scope.from) && isSame(delay->to, scope.to))
                now = {link.from, link.to, delay->delay, delay->jitter, delay->shape};
        }
    }
    return now;
}

Result<Commands> onLinks(const ui::Session& session, const Verb& verb, PaletteArguments given,
                         std::uint64_t amount)
{
    // A network has jitter without a fault, too, so there may be nothing to heal.
    if (verb.name == "jitter" && !given.on.value_or(true)) {
        amount = 0;
        given.on = true;
    }
    if (given.values.value(0).endsWith(QLatin1Char('%'))) {
        if (amount > 1'000'000)
            return refusal(Tr::tr("A probability cannot exceed 100%."));
        if (amount == 0)
            given.on = false;
    }
    if (given.sides.size() > 1 && !given.sides.contains(QStringList()) && given.nodes().size() == 1)
        return refusal(Tr::tr("A link needs two different nodes."));
    Commands faults;
    for (const Direction& link : directionsOf(given)) {
        raft::cluster::Command& made = faults.emplace_back(verb.suggestion());
        verb.parameters.begin()[0].setNodes(made, link.from);
        verb.parameters.begin()[1].setNodes(made, link.to);
        if (verbOf(made).name == "delay")
            made = command::Inflict{delayOn(session, link)};
        if (verb.amount())
            verb.amount()->setNumber(made, amount);
    }
    return injecting(session, given, faults);
}

void addLinkFault(const PaletteSection& section, ui::Session& session, const Verb& verb)
{
    PaletteCommand& entry = section.add(QString::fromStdString(placeOf(verb).id), verb.title(), verb.help());
    entry.phrases << QString::fromUtf8(verb.texts.title) << QString::fromUtf8(verb.name)
                  << QString::fromUtf8(verb.name) + QStringLiteral(" link");
    entry.unavailable = needsSupport(session, verb.suggestion());
    entry.alwaysRepeats = verb.name == "flap";
    entry.asksForValue = verb.amount() != nullptr;
    entry.nodes = entry.asksForValue ? PaletteCommand::Nodes::Links : PaletteCommand::Nodes::TwoSides;
    if (entry.asksForValue)
        entry.defaults << suggestedAmount(verb);
    makeFaultCommand(entry, session,
                     [&session, &verb](const PaletteArguments& given, const Amounts& amounts) {
                         return onLinks(session, verb, given, amounts.empty() ? 0 : amounts.front());
                     });
}

// Works link by link, so it also opens a gap in a partition.
Result<Commands> restoringLinks(const ClusterState& state, const PaletteArguments& given)
{
    const auto covers = [](const NodeList& end, const NodeId& node) {
        return end.empty() || std::ranges::contains(end, node);
    };
    const std::vector<Direction> directions = directionsOf(given);
    Commands commands;
    for (const raft::trace::NodeState& from : state.nodes) {
        for (const raft::trace::NodeState& to : state.nodes) {
            const auto isMeant = [&](const Direction& link) {
                return covers(link.from, from.id) && covers(link.to, to.id);
            };
            if (from.id == to.id || std::none_of(directions.begin(), directions.end(), isMeant))
                continue;
            if (state.isCut(from.id, to.id))
                commands.emplace_back(command::CutLink{from.id, to.id, false});
            if (state.isHeld(from.id, to.id))
                commands.emplace_back(command::HoldLink{from.id, to.id, false});
        }
    }
    for (const raft::trace::ActiveFault& active : state.repeating) {
        if (std::holds_alternative<fault::Cut>(active.fault) && concernsEachSide(active.fault, given))
            commands.emplace_back(command::Heal{active.repeat->id});
    }
    if (commands.empty())
        return refusal(Tr::tr("No such link is cut or held."));
    return commands;
}

// Without nodes, the action opens its dialog. The nodes that the query leaves out form one more group.
void allowGroups(PaletteCommand& entry, ui::Session& session)
{
    const auto dialog = entry.offer;
    entry.nodes = PaletteCommand::Nodes::Groups;
    makeFaultCommand(
        entry, session, [&session](const PaletteArguments& given, const Amounts&) -> Result<Commands> {
            fault::Partition partition{"free", {}};
            for (const QStringList& side : given.sides)
                partition.groups.push_back(nodesNamed(side));
            NodeList named;
            for (const NodeId& name : nodesNamed(given.nodes()))
                std::ranges::copy(nodesMeantBy(name, session), std::back_inserter(named));
            NodeList rest;
            for (const raft::trace::NodeState& node : session.state().nodes) {
                if (!std::ranges::contains(named, node.id))
                    rest.push_back(node.id);
            }
            if (!rest.empty())
                partition.groups.push_back(given.every.isEmpty() ? rest : NodeList{NodeId("others")});
            if (partition.groups.size() < 2 && given.on.value_or(true))
                return refusal(Tr::tr("A partition needs two groups, as in “S1 S2 | S3”."));
            return injecting(session, given, {command::Inflict{partition}});
        });
    entry.offer = [dialog, direct = entry.offer](const PaletteArguments& given) {
        return given.sides.isEmpty() && given.lasts.isEmpty() && given.on.value_or(true) ? dialog({})
                                                                                         : direct(given);
    };
}

} // namespace

void addFaultCommands(ui::PaletteCatalog& catalog, ui::Session& session)
{
    const QString category = Tr::tr("Faults panel"); // No menu has these commands.
    for (const char* id : {"node.start", "node.bounce", "node.resume", "node.transfer", "node.append"})
        catalog.find(QString::fromLatin1(id))->takesShorthands = true;
    for (const Verb& verb : raft::cluster::verbsAndVariants()) {
        if (placeOf(verb).menu == VerbPlace::Menu::LinkPalette)
            addLinkFault({catalog, category, "network"}, session, verb);
        PaletteCommand* entry = catalog.find(QString::fromStdString(placeOf(verb).id));
        if (!entry || !verb.texts.titleFor || !verb.isFault())
            continue;
        if (verb.amount())
            entry->defaults << suggestedAmount(verb);
        if (placeOf(verb).menu == VerbPlace::Menu::NodeProcess)
            allowDuration(*entry, session, verb);
        else
            makeFaultCommand(*entry, session, onEachNode(session, verb), verb.texts.titleFor);
    }
    allowGroups(*catalog.find(QStringLiteral("faults.partition")), session);

    const PaletteSection cures{catalog, category, "bandage"};
    PaletteCommand& restore =
        cures.add("network.restore", QT_TRANSLATE_NOOP("app::actions", "Restore links"),
                  QT_TRANSLATE_NOOP(
                      "app::actions",
                      "Restores cut links and releases held links. Name nodes to restore only their links."));
    restore.bias = -1; // "heal s1" restores links only if S1 has no fault of its own
    restore.nodes = PaletteCommand::Nodes::Links;
    restore.offer = submitting(session, [&session](const PaletteArguments& given, const Amounts&) {
        return restoringLinks(session.state(), given);
    });
    PaletteCommand& heal = cures.add("node.heal", QT_TRANSLATE_NOOP("app::actions", "Heal node"),
                                     QT_TRANSLATE_NOOP("app::actions", "Ends all faults of one node."));
    heal.nodes = PaletteCommand::Nodes::Required;
    heal.offer = submitting(session, [&session](const PaletteArguments& given, const Amounts&) {
        return healing(session.state(), given);
    });
}

} // namespace app
