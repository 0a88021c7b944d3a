// SPDX-License-Identifier: MIT
// Faults in the palette: "cut s1 -> s2 for 200ms every 1s", "slow disk leader 400ms", "loss off".
#include "app/window/actions/nodefaults.h"
#include "app/window/actions/palette.h"
#include "app/window/tr.h"
#include "ui/actions/actionregistry.h"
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

// Whether the fault singles this node out. A fault on all links does not.
bool isAimedAt(const Fault& active, const NodeId& node)
{
    const NodeList alone{node};
    return std::visit(
        [&](const auto& kind) {
            if constexpr (requires { kind.from; })
                return kind.from == alone || kind.to == alone;
            else if constexpr (requires { kind.groups; })
                return std::find(kind.groups.begin(), kind.groups.end(), alone) != kind.groups.end();
            else
                return kind.node == node;
        },
        active);
}

bool concernsEachSide(const Fault& active, const PaletteArguments& given)
{
    return std::all_of(given.sides.begin(), given.sides.end(), [&active](const QStringList& side) {
        const NodeList nodes = nodesNamed(side);
        return std::any_of(nodes.begin(), nodes.end(),
                           [&active](const NodeId& node) { return isAimedAt(active, node); });
    });
}

// Heals the faults of one kind, or of every kind, that are aimed at a node of each side.
Result<Commands> healing(const ClusterState& state, const PaletteArguments& given, std::string_view kind = {})
{
    Commands commands;
    std::set<raft::trace::FaultId> seen;
    for (const auto* list : {&state.faults, &state.repeating}) {
        for (const raft::trace::ActiveFault& active : *list) {
            if ((!kind.empty() && whatOf(active.fault) != kind) || !concernsEachSide(active.fault, given)
                || !seen.insert(active.id).second)
                continue;
            commands.emplace_back(command::Heal{active.repeat ? active.repeat->id : active.id});
        }
    }
    if (commands.empty())
        return refusal(Tr::tr("No such fault is active."));
    return commands;
}

Result<Commands> injecting(const ui::Session& session, const PaletteArguments& given,
                           const std::vector<Fault>& faults)
{
    if (!given.on.value_or(true))
        return healing(session.state(), given, whatOf(faults.front()));
    const auto lasts = amountOf(given.lasts.isEmpty() ? QStringLiteral("0") : given.lasts);
    const auto every = amountOf(given.every.isEmpty() ? QStringLiteral("0") : given.every);
    if (!lasts || !every)
        return lasts ? every.error() : lasts.error();
    if (*every > 0 && (*lasts == 0 || *lasts >= *every))
        return refusal(Tr::tr("A fault must end before it repeats, as in “for 200ms every 1s”."));
    Commands commands;
    QString reason;
    for (const Fault& each : faults) {
        if (const auto no = obstacleToFault(session, each))
            reason = *no;
        else
            commands.emplace_back(command::Inflict{each, durationOf(*lasts), durationOf(*every)});
    }
    if (commands.empty())
        return refusal(reason);
    return commands;
}

// `titleFor` is for faults whose title names the node.
void makeFaultCommand(PaletteCommand& entry, ui::Session& session, MakeCommands make,
                      const char* titleFor = nullptr)
{
    entry.harmful = entry.isTimed = entry.isSwitch = true;
    entry.offer = [submit = submitting(session, std::move(make)), titleFor,
                   title = entry.title](const PaletteArguments& given) {
        ui::PaletteOffer offer = submit(given);
        const QString nodes = given.nodes().join(QStringLiteral(", "));
        if (!given.on.value_or(true))
            offer.title = nodes.isEmpty() ? Tr::tr("Heal “%1”").arg(title)
                                          : Tr::tr("Heal “%1” on %2", "fault, nodes").arg(title, nodes);
        else if (titleFor)
            offer.title = Tr::tr(titleFor).arg(nodes);
        return offer;
    };
}

MakeCommands onEachNode(const ui::Session& session,
                        const std::function<Fault(const NodeId&, std::uint64_t)>& make)
{
    return [&session, make](const PaletteArguments& given, const Amounts& amounts) {
        std::vector<Fault> faults;
        for (const NodeId& node : nodesNamed(given.nodes()))
            faults.push_back(make(node, amounts.empty() ? 0 : amounts.front()));
        return injecting(session, given, faults);
    };
}

// Kill and Pause are ordinary commands until they get a duration.
template <class Kind>
void allowDuration(PaletteCommand& entry, ui::Session& session)
{
    const auto timed = submitting(
        session, onEachNode(session, [](const NodeId& node, std::uint64_t) -> Fault { return Kind{node}; }));
    entry.isTimed = true;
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
    for (const Direction& scope : {Direction{}, link}) {
        for (const raft::trace::ActiveFault& active : session.state().faults) {
            const auto* delay = std::get_if<fault::Delay>(&active.fault);
            if (delay && delay->from == scope.from && delay->to == scope.to)
                now = {link.from, link.to, delay->delay, delay->jitter, delay->shape};
        }
    }
    return now;
}

template <class Kind>
Fault onLinks(const Direction& link, std::uint64_t)
{
    return Kind{link.from, link.to};
}

template <class Kind>
Fault onLinksWith(const Direction& link, std::uint64_t amount)
{
    return Kind{link.from, link.to, amount};
}

struct LinkFault {
    const char* id;
    const char* title;
    const char* description;
    const char* defaultValue; // a fault without a value needs both ends of the link
    std::function<Fault(const Direction&, std::uint64_t amount)> make;
};

std::vector<LinkFault> linkFaults(const ui::Session& session)
{
    const auto changing = [&session](raft::Duration fault::Delay::*part) {
        return [&session, part](const Direction& link, std::uint64_t amount) -> Fault {
            fault::Delay delay = delayOn(session, link);
            delay.*part = durationOf(amount);
            return delay;
        };
    };
    return {
        {"network.cut", QT_TRANSLATE_NOOP("app::actions", "Cut link"),
         QT_TRANSLATE_NOOP("app::actions",
                           "Drops all packets between two nodes. “S1 -> S2” cuts one direction only."),
         nullptr, onLinks<fault::Cut>},
        {"network.flap", QT_TRANSLATE_NOOP("app::actions", "Flap link"),
         QT_TRANSLATE_NOOP("app::actions",
                           "Cuts and restores a link repeatedly. The default is “for 500ms every 1s”."),
         nullptr, onLinks<fault::Cut>},
        {"network.hold", QT_TRANSLATE_NOOP("app::actions", "Hold link"),
         QT_TRANSLATE_NOOP("app::actions", "Packets between two nodes wait until you release the link."),
         nullptr, onLinks<fault::Hold>},
        {"network.delay", QT_TRANSLATE_NOOP("app::actions", "Set network delay"),
         QT_TRANSLATE_NOOP("app::actions",
                           "The time that a packet takes to arrive. Name nodes to change only their links."),
         "50ms", changing(&fault::Delay::delay)},
        {"network.jitter", QT_TRANSLATE_NOOP("app::actions", "Set jitter"),
         QT_TRANSLATE_NOOP("app::actions", "How much the delay varies from packet to packet."), "10ms",
         changing(&fault::Delay::jitter)},
        {"network.offset", QT_TRANSLATE_NOOP("app::actions", "Add extra delay"),
         QT_TRANSLATE_NOOP("app::actions", "Adds a fixed time to the current delay."), "50ms",
         [](const Direction& link, std::uint64_t amount) -> Fault {
             return fault::Offset{link.from, link.to, durationOf(amount)};
         }},
        {"network.loss", QT_TRANSLATE_NOOP("app::actions", "Set packet loss"),
         QT_TRANSLATE_NOOP("app::actions", "The probability that a packet is dropped."), "10%",
         onLinksWith<fault::Loss>},
        {"network.burst", QT_TRANSLATE_NOOP("app::actions", "Set burst loss"),
         QT_TRANSLATE_NOOP("app::actions",
                           "The probability that a packet starts a burst of about five dropped packets."),
         "2%",
         [](const Direction& link, std::uint64_t amount) -> Fault {
             return fault::Burst{link.from, link.to, amount, 200'000};
         }},
        {"network.duplicate", QT_TRANSLATE_NOOP("app::actions", "Duplicate packets"),
         QT_TRANSLATE_NOOP("app::actions", "The probability that a packet is duplicated."), "10%",
         onLinksWith<fault::Duplicate>},
        {"network.reorder", QT_TRANSLATE_NOOP("app::actions", "Reorder packets"),
         QT_TRANSLATE_NOOP("app::actions", "The probability that a packet is overtaken by the next one."),
         "20%",
         [](const Direction& link, std::uint64_t amount) -> Fault {
             return fault::Reorder{link.from, link.to, amount, 1, std::chrono::milliseconds(200)};
         }},
        {"network.corrupt", QT_TRANSLATE_NOOP("app::actions", "Corrupt packets"),
         QT_TRANSLATE_NOOP("app::actions",
                           "The probability that a packet is damaged and fails its checksum."),
         "5%", onLinksWith<fault::Corrupt>},
        {"network.rate", QT_TRANSLATE_NOOP("app::actions", "Limit bandwidth"),
         QT_TRANSLATE_NOOP("app::actions", "The number of packets per second that a link can carry."), "50/s",
         onLinksWith<fault::Rate>},
    };
}

void addLinkFault(const PaletteSection& section, ui::Session& session, const LinkFault& kind)
{
    PaletteCommand& entry = section.add(kind.id, kind.title, kind.description);
    entry.nodes = kind.defaultValue ? PaletteCommand::Nodes::Links : PaletteCommand::Nodes::TwoSides;
    entry.asksForValue = kind.defaultValue != nullptr;
    if (kind.defaultValue)
        entry.defaults << QString::fromLatin1(kind.defaultValue);
    makeFaultCommand(entry, session,
                     [&session, kind](PaletteArguments given, const Amounts& amounts) -> Result<Commands> {
                         std::uint64_t amount = amounts.empty() ? 0 : amounts.front();
                         // A network has jitter without a fault, too, so there may be nothing to heal.
                         if (std::string_view(kind.id) == "network.jitter" && !given.on.value_or(true)) {
                             amount = 0;
                             given.on = true;
                         }
                         if (given.values.value(0).endsWith(QLatin1Char('%'))) {
                             if (amount > 1'000'000)
                                 return refusal(Tr::tr("A probability cannot exceed 100%."));
                             if (amount == 0)
                                 given.on = false;
                         }
                         if (given.sides.size() > 1 && given.nodes().size() == 1)
                             return refusal(Tr::tr("A link needs two different nodes."));
                         if (std::string_view(kind.id) == "network.flap") {
                             given.lasts = given.lasts.isEmpty() ? QStringLiteral("500ms") : given.lasts;
                             given.every = given.every.isEmpty() ? QStringLiteral("1s") : given.every;
                         }
                         std::vector<Fault> faults;
                         for (const Direction& link : directionsOf(given))
                             faults.push_back(kind.make(link, amount));
                         return injecting(session, given, faults);
                     });
}

// Works link by link, so it also opens a gap in a partition.
Result<Commands> restoringLinks(const ClusterState& state, const PaletteArguments& given)
{
    const auto covers = [](const NodeList& end, const NodeId& node) {
        return end.empty() || std::find(end.begin(), end.end(), node) != end.end();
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
    makeFaultCommand(entry, session,
                     [&session](const PaletteArguments& given, const Amounts&) -> Result<Commands> {
                         fault::Partition partition{"free", {}};
                         for (const QStringList& side : given.sides)
                             partition.groups.push_back(nodesNamed(side));
                         const NodeList named = nodesNamed(given.nodes());
                         NodeList rest;
                         for (const raft::trace::NodeState& node : session.state().nodes) {
                             if (std::find(named.begin(), named.end(), node.id) == named.end())
                                 rest.push_back(node.id);
                         }
                         if (!rest.empty())
                             partition.groups.push_back(rest);
                         if (partition.groups.size() < 2 && given.on.value_or(true))
                             return refusal(Tr::tr("A partition needs two groups, as in “S1 S2 | S3”."));
                         return injecting(session, given, {partition});
                     });
    entry.offer = [dialog, direct = entry.offer](const PaletteArguments& given) {
        return given.sides.isEmpty() && given.lasts.isEmpty() && given.on.value_or(true) ? dialog({})
                                                                                         : direct(given);
    };
}

} // namespace

void addFaultCommands(ui::PaletteCatalog& catalog, ui::Session& session, ui::ActionRegistry& registry)
{
    for (const NodeFault& kind : nodeFaults(session)) {
        PaletteCommand& entry = *catalog.find(QString::fromLatin1(kind.id));
        if (kind.defaultValue)
            entry.defaults << QString::fromLatin1(kind.defaultValue);
        makeFaultCommand(entry, session, onEachNode(session, kind.make), kind.titleFor);
    }
    allowDuration<fault::Down>(*catalog.find(QStringLiteral("node.kill")), session);
    allowDuration<fault::Pause>(*catalog.find(QStringLiteral("node.pause")), session);
    allowGroups(*catalog.find(QStringLiteral("faults.partition")), session);
    const QString category = registry.categoryTitle(QStringLiteral("faults"));
    for (const LinkFault& kind : linkFaults(session))
        addLinkFault({catalog, category, "network"}, session, kind);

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
