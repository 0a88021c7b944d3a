// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/verbactions.h"
#include "app/window/common/tr.h"
#include "app/window/document/document.h"
#include "app/window/document/undo.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionregistry.h"
#include "ui/dialogs/namesdialog.h"
#include "ui/session/session.h"

#include <QMainWindow>

namespace app {

namespace command = raft::cluster::command;

void declareNodeFaultActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds)
{
    using raft::trace::CrashPoint;
    const ActionMenu menu(registry, "node/faults", QT_TRANSLATE_NOOP("app::actions", "More faults"));
    const VerbMenu more{registry, session, "node/faults"};
    more.action("pin-timeout")
        .words(QT_TRANSLATE_NOOP("app::actions", "Set next election timeout…"))
        .doesTo([pin = deeds.pinTimeout](const QVariant& target) { pin(nodeOf(target)); });
    VerbMenu{registry, session, "node"}.addAll(VerbPlace::Menu::NodeFaults);
    more.addAll(VerbPlace::Menu::MoreFaults);

    const ActionMenu crashes(registry, "node/faults/crash", QT_TRANSLATE_NOOP("app::actions", "Crash points"));
    for (int k = 0; k <= static_cast<int>(CrashPoint::SnapshotInstalled); ++k) {
        const auto point = static_cast<CrashPoint>(k);
        const std::string name(toString(point));
        const auto crash = [point](const QVariant& target) { return command::Inflict{raft::trace::fault::CrashAt{nodeOf(target), point}}; };
        crashes.action(QStringLiteral("node.crashAt.") + QString::fromStdString(name), "skull")
            .title([name] { return Tr::tr("Crash: %1").arg(ui::Narrator::crashPoint(name)); })
            .titleFor([name](const QString& node) { return Tr::tr("Crash %1: %2", "node, when").arg(node, ui::Narrator::crashPoint(name)); })
            .description([] { return raft::cluster::findVerb("crash-at")->help(); })
            .harmful()
            .unlessFor([&session, crash](const QVariant& target) { return obstacleToCommand(session, crash(target)); })
            .doesTo([&session, crash](const QVariant& target) { session.submit(crash(target)); });
    }
}

void declareNamesAction(const WindowContext& context)
{
    const auto ask = [&context] {
        const std::vector<raft::NodeId> nodes = context.session.state().nodeIds();
        const ui::text::NodeNames former = ui::text::names();
        ui::NamesDialog dialog(nodes, former, context.session.selectedNode(), &context.window);
        if (dialog.exec() != QDialog::Accepted || dialog.names() == former)
            return;
        const auto rename = [&document = context.document](const ui::text::NodeNames& names) {
            document.setNames(names);
            document.noteEdit();
        };
        context.undo.record({[] { return Tr::tr("You name the nodes"); }, std::bind_front(rename, former), std::bind_front(rename, dialog.names()), [] { return true; }});
        rename(dialog.names());
    };
    ActionBuilder(context.actions, QStringLiteral("cluster"), "cluster.names", "typography")
        .words(QT_TRANSLATE_NOOP("app::actions", "Name nodes…"), QT_TRANSLATE_NOOP("app::actions", "Shows names such as Alice or Frankfurt in place of the nodes' ids."))
        .unless([&context] { return context.session.state().nodes.empty() ? std::optional(Tr::tr("There is no run yet.")) : std::nullopt; })
        .does(ask);
}

void declareNodeActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "node", QT_TRANSLATE_NOOP("app::actions", "&Node"));
    QObject::connect(&session, &ui::Session::policyChanged, &registry, &ui::ActionRegistry::refresh);
    menu.action("node.append", "plus")
        .words(QT_TRANSLATE_NOOP("app::actions", "Append at this node"), QT_TRANSLATE_NOOP("app::actions", "Sends the command to this node. A follower forwards it to the leader."))
        .titleFor([entryOfTurn = deeds.entryOfTurn](const QString& node) {
            const QString entry = entryOfTurn();
            return entry.isEmpty() ? Tr::tr("Append at %1").arg(node) : Tr::tr("Append at %1: %2", "a node, an entry").arg(node, entry);
        })
        .unless(needsSupport(session, command::AppendCommand{}))
        .unlessFor([&session](const QVariant& target) { return obstacleAtNode(session, target, Verb::Needs::Up); })
        .doesTo([run = deeds.appendAt](const QVariant& target) { run(nodeOf(target)); });
    VerbMenu{registry, session, "node"}.addAll(VerbPlace::Menu::NodeProcess);
    menu.action("node.bounce", "refresh")
        .words(QT_TRANSLATE_NOOP("app::actions", "Kill and restart"), QT_TRANSLATE_NOOP("app::actions", "Restarts a running node at once. It keeps only what is on its disk."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Kill and restart %1"))
        .harmful()
        .unless(needsSupport(session, command::KillNode{}))
        .unless(needsSupport(session, command::StartNode{}))
        .unlessFor([&session](const QVariant& target) { return obstacleAtNode(session, target, Verb::Needs::Up); })
        .doesTo([&session](const QVariant& target) { session.submitAll({command::KillNode{nodeOf(target)}, command::StartNode{nodeOf(target)}}); });
    declareNodeFaultActions(registry, session, deeds);
    menu.action("node.seeAs", "eye")
        .words(QT_TRANSLATE_NOOP("app::actions", "See as this node"), QT_TRANSLATE_NOOP("app::actions", "Shows only what the node knows. Click another node to change sides, and press Esc to return."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "See as %1"))
        .keys({QKeySequence(Qt::Key_F2)})
        .unless([&session]() -> std::optional<QString> {
            const QString obstacle = ui::scene::obstacleToViewpoints(session.header());
            return obstacle.isEmpty() ? std::nullopt : std::optional(obstacle);
        })
        .doesTo([&session](const QVariant& target) { session.seeAs(nodeOf(target)); });
    menu.action("node.inspect", "zoom-in")
        .words(QT_TRANSLATE_NOOP("app::actions", "Inspect"), QT_TRANSLATE_NOOP("app::actions", "Shows the node's full state in the Inspector."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Inspect %1"))
        .doesTo([run = deeds.inspect](const QVariant& target) { run(nodeOf(target)); });
    menu.action("node.why", "help") // of a recording, too
        .words(QT_TRANSLATE_NOOP("app::actions", "Explain this node"), QT_TRANSLATE_NOOP("app::actions", "Explains the node's current state in the Why panel."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Explain %1"))
        .doesTo([run = deeds.whyNode](const QVariant& target) { run(nodeOf(target)); });

    menu.action("node.select", "target")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select node"))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Select %1"))
        .doesTo([&session](const QVariant& target) { session.select(ui::NodeRef{nodeOf(target)}); });
    // 1 … 9 select.
    for (int i = 1; i <= 9; ++i) {
        menu.action(QStringLiteral("node.select%1").arg(i))
            .title([i] { return Tr::tr("Select node %1").arg(i); })
            .keys({QKeySequence(Qt::Key_0 + i)})
            .hiddenInPalette()
            .unless([&session, i]() -> std::optional<QString> {
                return static_cast<std::size_t>(i) <= session.state().nodes.size() ? std::nullopt : std::optional(Tr::tr("There is no such node."));
            })
            .does([&session, i] { session.select(ui::NodeRef{session.state().nodes[static_cast<std::size_t>(i - 1)].id}); });
    }
    registry.setTargets(
        [&session]() -> std::optional<ui::ActionTarget> {
            const auto node = session.selectedNode();
            return node ? std::optional(ui::ActionTarget{QString(ui::text::id(*node)), ui::text::of(*node)}) : std::nullopt;
        },
        [&session] {
            QList<ui::ActionTarget> all;
            for (const raft::trace::NodeState& node : session.state().nodes)
                all.append({QString(ui::text::id(node.id)), ui::text::of(node.id)});
            return all;
        });
}

} // namespace app
