// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/actions/nodefaults.h"
#include "app/window/actions/palette.h"
#include "app/window/tr.h"
#include "ui/narration/narrator.h"
#include "ui/session/session.h"

#include <algorithm>

namespace app {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;
using raft::NodeId;
using raft::trace::CrashPoint;
using raft::trace::Fault;

namespace {

std::vector<NodeId> others(const ui::Session& session, const NodeId& node)
{
    std::vector<NodeId> rest;
    for (const raft::trace::NodeState& other : session.state().nodes) {
        if (other.id != node)
            rest.push_back(other.id);
    }
    return rest;
}

template <class Kind>
Fault plainFault(const NodeId& node, std::uint64_t)
{
    return Kind{node};
}

template <class Kind>
Fault faultWithNumber(const NodeId& node, std::uint64_t amount)
{
    return Kind{node, amount};
}

template <class Kind>
Fault faultWithTime(const NodeId& node, std::uint64_t amount)
{
    return Kind{node, durationOf(amount)};
}

void injects(ActionBuilder& action, ui::Session& session, const std::function<Fault(const NodeId&)>& make)
{
    action.harmful()
        .unlessFor([&session, make](const QVariant& target) { return obstacleToFault(session, make(nodeOf(target))); })
        .doesTo([&session, make](const QVariant& target) { session.submit(command::Inflict{make(nodeOf(target))}); });
}

} // namespace

std::optional<QString> obstacleToFault(const ui::Session& session, const Fault& fault)
{
    if (auto no = needsCluster(session)())
        return no;
    const bool needsLab = std::holds_alternative<fault::TearWrites>(fault) || std::holds_alternative<fault::LyingDisk>(fault)
        || std::holds_alternative<fault::RollBack>(fault) || std::holds_alternative<fault::Rot>(fault);
    if (needsLab && !session.isLab())
        return Tr::tr("This fault needs a simulated disk. Fork the run to continue in the Lab.");
    const auto& faults = session.state().faults;
    const bool isThere = std::any_of(faults.begin(), faults.end(),
                                     [&fault](const raft::trace::ActiveFault& each) { return each.fault == fault; });
    return isThere ? std::optional(Tr::tr("This fault is already active.")) : std::nullopt;
}

std::vector<NodeFault> nodeFaults(const ui::Session& session)
{
    return {
        {"node.isolate", "plug-x", QT_TRANSLATE_NOOP("app::actions", "Isolate node"), QT_TRANSLATE_NOOP("app::actions", "Isolate %1"),
         QT_TRANSLATE_NOOP("app::actions", "Cuts all links to and from the node."),
         [&session](const NodeId& n, std::uint64_t) -> Fault { return fault::Partition{"isolate", {{n}, others(session, n)}}; }, nullptr, "node", "I"},
        {"node.deaf", "wifi-off", QT_TRANSLATE_NOOP("app::actions", "Cut incoming links"), QT_TRANSLATE_NOOP("app::actions", "Cut links to %1"),
         QT_TRANSLATE_NOOP("app::actions", "The node can send messages but receives none."),
         [&session](const NodeId& n, std::uint64_t) -> Fault { return fault::Cut{others(session, n), {n}}; }, nullptr, "node"},
        {"node.mute", "unlink", QT_TRANSLATE_NOOP("app::actions", "Cut outgoing links"), QT_TRANSLATE_NOOP("app::actions", "Cut links from %1"),
         QT_TRANSLATE_NOOP("app::actions", "The node receives messages, but its own messages are dropped."),
         [&session](const NodeId& n, std::uint64_t) -> Fault { return fault::Cut{{n}, others(session, n)}; }, nullptr, "node"},
        {"node.slowDisk", "database", QT_TRANSLATE_NOOP("app::actions", "Slow down disk"), QT_TRANSLATE_NOOP("app::actions", "Slow down the disk of %1"),
         QT_TRANSLATE_NOOP("app::actions", "Sets how long each write and its fsync take (default: %1)."), faultWithTime<fault::SlowDisk>, "40ms", "node", "D"},
        {"node.slow", "hourglass", QT_TRANSLATE_NOOP("app::actions", "Slow down node"), QT_TRANSLATE_NOOP("app::actions", "Slow down %1"),
         QT_TRANSLATE_NOOP("app::actions", "Sets how long the node takes to handle each message, timer or request (default: %1)."), faultWithTime<fault::SlowNode>, "20ms"},
        {"node.holdTimer", "lock", QT_TRANSLATE_NOOP("app::actions", "Hold election timer"), QT_TRANSLATE_NOOP("app::actions", "Hold the election timer of %1"),
         QT_TRANSLATE_NOOP("app::actions", "The timer does not expire until you heal the fault."), plainFault<fault::HoldTimer>},
        {"node.fastClock", "clock", QT_TRANSLATE_NOOP("app::actions", "Speed up clock"), QT_TRANSLATE_NOOP("app::actions", "Speed up the clock of %1"),
         QT_TRANSLATE_NOOP("app::actions", "Clock drift: the node's timers expire early (default speed: %1)."), faultWithNumber<fault::Drift>, "150%"},
        {"node.slowClock", "clock", QT_TRANSLATE_NOOP("app::actions", "Slow down clock"), QT_TRANSLATE_NOOP("app::actions", "Slow down the clock of %1"),
         QT_TRANSLATE_NOOP("app::actions", "Clock drift: the node's timers and its lease expire late (default speed: %1)."), faultWithNumber<fault::Drift>, "50%"},
        {"node.skewClock", "clock", QT_TRANSLATE_NOOP("app::actions", "Skew clock"), QT_TRANSLATE_NOOP("app::actions", "Skew the clock of %1"),
         QT_TRANSLATE_NOOP("app::actions", "Sets the node's wall clock ahead (default: %1). Raft does not depend on wall clocks."), faultWithTime<fault::Skew>, "2s"},
        {"node.stallDisk", "player-pause", QT_TRANSLATE_NOOP("app::actions", "Stall disk"), QT_TRANSLATE_NOOP("app::actions", "Stall the disk of %1"),
         QT_TRANSLATE_NOOP("app::actions", "No write becomes durable until you heal the fault."), plainFault<fault::StallDisk>},
        {"node.loseWrites", "ghost", QT_TRANSLATE_NOOP("app::actions", "Lose writes on crash"), QT_TRANSLATE_NOOP("app::actions", "Lose writes when %1 crashes"),
         QT_TRANSLATE_NOOP("app::actions", "When the node is killed, it loses all writes that are not yet durable."), plainFault<fault::LoseWrites>},
        {"node.tearWrites", "scissors", QT_TRANSLATE_NOOP("app::actions", "Torn write on crash"), QT_TRANSLATE_NOOP("app::actions", "Torn write when %1 crashes"),
         QT_TRANSLATE_NOOP("app::actions", "When the node is killed, only part of its current write reaches the disk."), plainFault<fault::TearWrites>},
        {"node.fullDisk", "database", QT_TRANSLATE_NOOP("app::actions", "Fill disk"), QT_TRANSLATE_NOOP("app::actions", "Fill the disk of %1"),
         QT_TRANSLATE_NOOP("app::actions", "The next write fails because the disk is full, and the node stops."), plainFault<fault::FullDisk>},
        {"node.brokenDisk", "database", QT_TRANSLATE_NOOP("app::actions", "Break disk"), QT_TRANSLATE_NOOP("app::actions", "Break the disk of %1"),
         QT_TRANSLATE_NOOP("app::actions", "The next write fails with an I/O error, and the node stops."), plainFault<fault::BrokenDisk>},
        {"node.rot", "bug", QT_TRANSLATE_NOOP("app::actions", "Corrupt disk"), QT_TRANSLATE_NOOP("app::actions", "Corrupt the disk of %1"),
         QT_TRANSLATE_NOOP("app::actions", "The node detects the damage when it restarts, and stays down."), plainFault<fault::Rot>},
        {"node.lyingDisk", "message", QT_TRANSLATE_NOOP("app::actions", "Make disk lie"), QT_TRANSLATE_NOOP("app::actions", "Make the disk of %1 lie"),
         QT_TRANSLATE_NOOP("app::actions", "The disk reports writes as durable too early (default: %1). Raft assumes that this never happens."), faultWithTime<fault::LyingDisk>, "1s"},
        {"node.rollBack", "history", QT_TRANSLATE_NOOP("app::actions", "Roll back disk"), QT_TRANSLATE_NOOP("app::actions", "Roll back the disk of %1"),
         QT_TRANSLATE_NOOP("app::actions", "Kills the node and undoes its last writes (default: %1). Raft assumes that this never happens."), faultWithNumber<fault::RollBack>, "10"},
        {"node.wipe", "trash", QT_TRANSLATE_NOOP("app::actions", "Wipe disk"), QT_TRANSLATE_NOOP("app::actions", "Wipe the disk of %1"),
         QT_TRANSLATE_NOOP("app::actions", "Kills the node and erases its disk. After a restart, it cannot vote until it has recovered."), plainFault<fault::Wipe>},
    };
}

void declareNodeFaultActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "node/faults", QT_TRANSLATE_NOOP("app::actions", "More faults"));
    menu.action("node.pinTimeout", "pin")
        .words(QT_TRANSLATE_NOOP("app::actions", "Set next election timeout…"), QT_TRANSLATE_NOOP("app::actions", "Replaces the node's next random timeout with a value that you choose."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Set the next election timeout of %1…"))
        .unless(needsCluster(session))
        .doesTo([pin = deeds.pinTimeout](const QVariant& target) { pin(nodeOf(target)); });
    for (const NodeFault& kind : nodeFaults(session)) {
        ActionBuilder action(registry, QString::fromLatin1(kind.category), kind.id, kind.icon);
        const std::string_view id = kind.id;
        action.words(kind.title, kind.description).titleFor(kind.titleFor).separated(id == "node.isolate" || id == "node.stallDisk");
        if (kind.key)
            action.keys({QKeySequence(QString::fromLatin1(kind.key))});
        std::uint64_t amount = 0;
        if (kind.defaultValue) {
            const QString value = QString::fromLatin1(kind.defaultValue);
            amount = *amountOf(value);
            action.description([text = kind.description, value] { return Tr::tr(text).arg(value); });
        }
        injects(action, session, [make = kind.make, amount](const NodeId& node) { return make(node, amount); });
    }

    const ActionMenu crashes(registry, "node/faults/crash", QT_TRANSLATE_NOOP("app::actions", "Crash points"));
    for (int k = 0; k <= static_cast<int>(CrashPoint::SnapshotInstalled); ++k) {
        const auto point = static_cast<CrashPoint>(k);
        const std::string name(toString(point));
        ActionBuilder action = crashes.action(QStringLiteral("node.crashAt.") + QString::fromStdString(name), "skull");
        action.title([name] { return Tr::tr("Crash: %1").arg(ui::Narrator::crashPoint(name)); })
            .titleFor([name](const QString& node) { return Tr::tr("Crash %1: %2", "node, when").arg(node, ui::Narrator::crashPoint(name)); })
            .description([] { return Tr::tr("The node crashes the next time it reaches this point."); });
        injects(action, session, [point](const NodeId& node) -> Fault { return fault::CrashAt{node, point}; });
    }
}

} // namespace app
