// SPDX-License-Identifier: MIT
// What can be done to the picture and through it, for the menus and the keyboard: every gesture of the mouse has its action.
#include "app/window/actions/actions.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/common/windowcontext.h"
#include "app/window/layout/stage.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"

#include <QMainWindow>

namespace app {

namespace command = raft::cluster::command;
using ui::picture::Arrangement;

namespace {

// What the picture shows of the messages and the logs.
void declareFilters(const WindowContext& context)
{
    const ActionMenu menu(context.actions, "view/messages", QT_TRANSLATE_NOOP("app::actions", "Show in the picture"));
    const auto add = [&](const char* id, std::function<QString()> title, bool ui::picture::Show::*member) {
        menu.action(id)
            .title(std::move(title))
            .checkedIf([&context, member] { return context.picture.shown().*member; })
            .does([&context, member] {
                ui::picture::Show show = context.picture.shown();
                show.*member = !(show.*member);
                context.picture.setShow(show);
            });
    };
    add("view.elections", [] { return Tr::tr("Elections"); }, &ui::picture::Show::elections);
    add("view.replication", [] { return Tr::tr("Replication"); }, &ui::picture::Show::replication);
    add("view.heartbeats", [] { return Tr::tr("Heartbeats"); }, &ui::picture::Show::heartbeats);
    add("view.clients", [] { return Tr::tr("Clients"); }, &ui::picture::Show::clients);
    add("view.snapshots", [] { return Tr::tr("Snapshots"); }, &ui::picture::Show::snapshots);
    add("view.smallLogs", [] { return Tr::tr("Logs beside the nodes"); }, &ui::picture::Show::logs);
}

void declareArrangements(const WindowContext& context)
{
    const ActionMenu menu(context.actions, "view/arrangement", QT_TRANSLATE_NOOP("app::actions", "Arrangement"));
    const auto add = [&](const char* id, const char* icon, int key, const char* title, const char* description, Arrangement arrangement) {
        menu.action(id, icon)
            .words(title, description)
            .keys({QKeySequence(QKeyCombination(Qt::CTRL, static_cast<Qt::Key>(key)))})
            .checkedIf([&context, arrangement] { return context.picture.layoutOfNodes().arrangement == arrangement; })
            .does([&context, arrangement] { context.picture.setArrangement(arrangement); });
    };
    add("view.ring", "topology-star-3", Qt::Key_1, QT_TRANSLATE_NOOP("app::actions", "Ring"), QT_TRANSLATE_NOOP("app::actions", "Arranges the nodes in a circle, and shows their data centers."), Arrangement::Ring);
    add("view.grid", "grid-dots", Qt::Key_2, QT_TRANSLATE_NOOP("app::actions", "Grid"), QT_TRANSLATE_NOOP("app::actions", "Arranges the nodes in rows, which suits large clusters."), Arrangement::Grid);
    add("view.free", "route", Qt::Key_4, QT_TRANSLATE_NOOP("app::actions", "Free"), QT_TRANSLATE_NOOP("app::actions", "Keeps the nodes where you put them. Hold Shift and drag to move one."), Arrangement::Free);
    menu.action("view.resetPlaces", "refresh")
        .words(QT_TRANSLATE_NOOP("app::actions", "Reset node positions"),
               QT_TRANSLATE_NOOP("app::actions", "Puts all nodes back on the ring."))
        .does([&context] { context.picture.resetPlaces(); });
}

const ui::LinkRef* chosenLink(const WindowContext& context)
{
    for (const ui::Subject* subject : {&context.session.selected(), &context.session.hovered()}) {
        if (const auto* link = std::get_if<ui::LinkRef>(subject))
            return link;
    }
    return nullptr;
}

void declareLinkActions(const WindowContext& context)
{
    const ActionMenu menu(context.actions, "faults/links", QT_TRANSLATE_NOOP("app::actions", "Links"));
    const auto no = [&context](const raft::cluster::Command& kind) -> std::optional<QString> {
        if (auto recording = needsSupport(context.session, kind)())
            return recording;
        return chosenLink(context) ? std::nullopt : std::optional(Tr::tr("Select a link first: R steps through the links of the selected node."));
    };
    menu.action("links.cut", "cut")
        .words(QT_TRANSLATE_NOOP("app::actions", "Cut or restore this link"), QT_TRANSLATE_NOOP("app::actions", "Affects one direction only. You can also drag from one node to another."))
        .keys({QKeySequence(Qt::Key_X)})
        .harmful()
        .unless([no] { return no(command::CutLink{}); })
        .does([&context] {
            const ui::LinkRef link = *chosenLink(context);
            context.session.submit(command::CutLink{link.from, link.to, !context.session.state().isCut(link.from, link.to)});
        });
    menu.action("links.hold", "hand-stop")
        .words(QT_TRANSLATE_NOOP("app::actions", "Hold or release this link"), QT_TRANSLATE_NOOP("app::actions", "Packets wait on the link until you release it."))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_X)})
        .harmful()
        .unless([no] { return no(command::HoldLink{}); })
        .does([&context] {
            const ui::LinkRef link = *chosenLink(context);
            context.session.submit(command::HoldLink{link.from, link.to, !context.session.state().isHeld(link.from, link.to)});
        });
    menu.action("links.next", "arrow-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select next link"), QT_TRANSLATE_NOOP("app::actions", "Steps through the outgoing and then the incoming links of the selected node."))
        .keys({QKeySequence(Qt::Key_R)})
        .does([&context] { context.picture.selectNextLink(1); });
    menu.action("links.previous", "arrow-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select previous link"))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_R)})
        .does([&context] { context.picture.selectNextLink(-1); });
    const auto nothingFlies = [&context]() -> std::optional<QString> {
        return context.session.state().inFlight.empty() ? std::optional(Tr::tr("No packet is in flight.")) : std::nullopt;
    };
    menu.action("packets.next", "arrow-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select next packet"), QT_TRANSLATE_NOOP("app::actions", "Steps through the packets in flight, oldest first."))
        .keys({QKeySequence(Qt::Key_Y)})
        .unless(nothingFlies)
        .does([&context] { context.picture.selectNextPacket(1); });
    menu.action("packets.previous", "arrow-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select previous packet"))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_Y)})
        .unless(nothingFlies)
        .does([&context] { context.picture.selectNextPacket(-1); });
}

} // namespace

void declarePictureActions(const WindowContext& context)
{
    declareFilters(context);
    declareArrangements(context);
    const ActionMenu view(context.actions, "view/zoom", QT_TRANSLATE_NOOP("app::actions", "Zoom"));
    constexpr double step = 1.4;
    const Forbidden needsPicture = [&context]() -> std::optional<QString> {
        if (context.stage.shown() == Stage::View::Cluster)
            return std::nullopt;
        return Tr::tr("Put the cluster on the stage first (%1).").arg(context.actions.shortcutText(QStringLiteral("view.stage.cluster")));
    };
    view.action("view.zoomIn", "zoom-in")
        .words(QT_TRANSLATE_NOOP("app::actions", "Zoom in"), QT_TRANSLATE_NOOP("app::actions", "Zooms in on the selected node to show more detail. You can also use the mouse wheel."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)})
        .unless(needsPicture)
        .does([&context] { context.picture.zoomBy(step); });
    view.action("view.zoomOut", "zoom-out")
        .words(QT_TRANSLATE_NOOP("app::actions", "Zoom out"))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Minus)})
        .unless(needsPicture)
        .does([&context] { context.picture.zoomBy(1 / step); });
    view.action("view.fit", "focus-centered")
        .words(QT_TRANSLATE_NOOP("app::actions", "Zoom to fit"), QT_TRANSLATE_NOOP("app::actions", "Shows the whole cluster."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_0)})
        .unless(needsPicture)
        .does([&context] { context.picture.fit(); });
    ActionBuilder(context.actions, QStringLiteral("node"), "node.move", "pin")
        .words(QT_TRANSLATE_NOOP("app::actions", "Move node in the picture"), QT_TRANSLATE_NOOP("app::actions", "Use the arrow keys, or hold Shift and drag the node."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Move %1 in the picture"))
        .keys({QKeySequence(Qt::Key_O)})
        .unless(needsPicture)
        .doesTo([&context](const QVariant& target) {
            context.session.select(ui::NodeRef{nodeOf(target)});
            context.picture.beginMoving();
        });
    declareLinkActions(context);
}

} // namespace app
