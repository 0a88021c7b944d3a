// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/tr.h"
#include "ui/actions/actionregistry.h"
#include "ui/narration/text.h"
#include "ui/session/session.h"

namespace app {

namespace command = raft::cluster::command;
using raft::NodeId;

namespace {

enum class Needs : std::uint8_t { Up, Down, Running, ElectionTimer, Paused };

std::optional<QString> obstacle(const ui::Session& session, const QVariant& target, Needs needs)
{
    if (auto no = needsCluster(session)())
        return no;
    const raft::trace::NodeState* node = session.state().node(nodeOf(target));
    if (!node)
        return Tr::tr("Select a node first.");
    const QString name = ui::text::of(node->id);
    switch (needs) {
    case Needs::Up: return node->up ? std::nullopt : std::optional(Tr::tr("%1 is down.").arg(name));
    case Needs::Down: return node->up ? std::optional(Tr::tr("%1 is already up.").arg(name)) : std::nullopt;
    case Needs::Running:
        if (!node->up)
            return Tr::tr("%1 is down.").arg(name);
        return node->paused ? std::optional(Tr::tr("%1 is paused.").arg(name)) : std::nullopt;
    case Needs::ElectionTimer:
        if (const auto no = obstacle(session, target, Needs::Running))
            return no;
        if (node->role == raft::Role::Leader)
            return Tr::tr("%1 is the leader, so it has no election timer.").arg(name);
        return node->role == raft::Role::Learner ? std::optional(Tr::tr("%1 is not a voter, so it cannot start an election.").arg(name)) : std::nullopt;
    case Needs::Paused: return node->up && node->paused ? std::nullopt : std::optional(Tr::tr("%1 is not paused.").arg(name));
    }
    return std::nullopt;
}

} // namespace

void declareNodeActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "node", QT_TRANSLATE_NOOP("app::actions", "&Node"));
    const auto add = [&](const char* id, const char* icon, const QKeySequence& key, const char* title, const char* titleFor,
                         const char* description, Needs needs, std::function<void(const NodeId&)> run, bool harmful = false,
                         bool separator = false) {
        ActionBuilder action = menu.action(id, icon);
        action.words(title, description).titleFor(titleFor).separated(separator);
        if (!key.isEmpty())
            action.keys({key});
        if (harmful)
            action.harmful();
        action.unlessFor([&session, needs](const QVariant& target) { return obstacle(session, target, needs); });
        action.doesTo([run = std::move(run)](const QVariant& target) { run(nodeOf(target)); });
    };
    const auto give = [&session](auto make) { return [&session, make](const NodeId& node) { session.submit(make(node)); }; };

    add("node.append", "plus", QKeySequence(), QT_TRANSLATE_NOOP("app::actions", "Append at this node"), QT_TRANSLATE_NOOP("app::actions", "Append at %1"),
        QT_TRANSLATE_NOOP("app::actions", "Sends the command to this node. A follower forwards it to the leader."), Needs::Up, deeds.appendAt);
    add("node.kill", "skull", QKeySequence(Qt::Key_K), QT_TRANSLATE_NOOP("app::actions", "Kill node"), QT_TRANSLATE_NOOP("app::actions", "Kill %1"),
        QT_TRANSLATE_NOOP("app::actions", "Crashes the node. It loses its volatile state and keeps its disk."), Needs::Up,
        give([](const NodeId& n) { return command::KillNode{n}; }), true, true);
    add("node.start", "power", QKeySequence(Qt::Key_S), QT_TRANSLATE_NOOP("app::actions", "Restart node"), QT_TRANSLATE_NOOP("app::actions", "Restart %1"),
        QT_TRANSLATE_NOOP("app::actions", "Restarts a node that is down, using the state on its disk."), Needs::Down, give([](const NodeId& n) { return command::StartNode{n}; }));
    add("node.pause", "player-pause", QKeySequence(Qt::Key_U), QT_TRANSLATE_NOOP("app::actions", "Pause node"), QT_TRANSLATE_NOOP("app::actions", "Pause %1"),
        QT_TRANSLATE_NOOP("app::actions", "Freezes the node. Incoming packets wait until it resumes."), Needs::Running,
        give([](const NodeId& n) { return command::PauseNode{n}; }), true);
    add("node.resume", "player-play", QKeySequence(Qt::SHIFT | Qt::Key_U), QT_TRANSLATE_NOOP("app::actions", "Resume node"), QT_TRANSLATE_NOOP("app::actions", "Resume %1"),
        QT_TRANSLATE_NOOP("app::actions", "The node continues and handles the packets that arrived during the pause."), Needs::Paused, give([](const NodeId& n) { return command::ResumeNode{n}; }));
    add("node.timeOut", "hourglass", QKeySequence(Qt::Key_T), QT_TRANSLATE_NOOP("app::actions", "Start election"),
        QT_TRANSLATE_NOOP("app::actions", "Start an election on %1"), QT_TRANSLATE_NOOP("app::actions", "Makes the node's election timer expire now."), Needs::ElectionTimer,
        give([](const NodeId& n) { return command::TimeOutNode{n}; }));
    declareNodeFaultActions(registry, session, deeds);
    menu.action("node.inspect", "zoom-in")
        .words(QT_TRANSLATE_NOOP("app::actions", "Inspect"), QT_TRANSLATE_NOOP("app::actions", "Shows the node's full state in the Inspector."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Inspect %1"))
        .separated()
        .doesTo([run = deeds.inspect](const QVariant& target) { run(nodeOf(target)); });
    menu.action("node.why", "help") // of a recording, too
        .words(QT_TRANSLATE_NOOP("app::actions", "Explain this node"), QT_TRANSLATE_NOOP("app::actions", "Explains the node's current state in the Why panel."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Explain %1"))
        .doesTo([run = deeds.whyNode](const QVariant& target) { run(nodeOf(target)); });

    menu.action("node.select", "target")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select node"))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Select %1"))
        .hiddenInMenus()
        .doesTo([&session](const QVariant& target) { session.select(ui::NodeRef{nodeOf(target)}); });
    // 1 … 9 select.
    for (int i = 1; i <= 9; ++i) {
        menu.action(QStringLiteral("node.select%1").arg(i))
            .title([i] { return Tr::tr("Select node %1").arg(i); })
            .keys({QKeySequence(Qt::Key_0 + i)})
            .hiddenInMenus()
            .hiddenInPalette()
            .unless([&session, i]() -> std::optional<QString> {
                return static_cast<std::size_t>(i) <= session.state().nodes.size() ? std::nullopt : std::optional(Tr::tr("There is no such node."));
            })
            .does([&session, i] { session.select(ui::NodeRef{session.state().nodes[static_cast<std::size_t>(i - 1)].id}); });
    }
    registry.setTargets(
        [&session]() -> std::optional<ui::ActionTarget> {
            const auto node = session.selectedNode();
            return node ? std::optional(ui::ActionTarget{ui::text::of(*node), ui::text::of(*node)}) : std::nullopt;
        },
        [&session] {
            QList<ui::ActionTarget> all;
            for (const raft::trace::NodeState& node : session.state().nodes)
                all.append({ui::text::of(node.id), ui::text::of(node.id)});
            return all;
        });
}

} // namespace app
