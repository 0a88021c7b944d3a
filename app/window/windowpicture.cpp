// SPDX-License-Identifier: MIT
// What can be done to the picture and through it, for the menus and the keyboard: every gesture of the mouse has its action.
#include "app/window/actions/actionbuilder.h"
#include "app/window/mainwindow.h"
#include "app/window/tr.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/datacentresdialog.h"

namespace app {

namespace command = raft::cluster::command;
using ui::picture::Arrangement;

void MainWindow::declarePictureActions()
{
    declareArrangements();
    const ActionMenu view(m_actions, "view/zoom", QT_TRANSLATE_NOOP("app::actions", "Zoom"));
    constexpr double step = 1.4;
    view.action("view.zoomIn", "zoom-in")
        .words(QT_TRANSLATE_NOOP("app::actions", "Zoom in"), QT_TRANSLATE_NOOP("app::actions", "Zooms in on the selected node to show more detail. You can also use the mouse wheel."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Plus), QKeySequence(Qt::CTRL | Qt::Key_Equal)})
        .does([this] { m_picture->zoomBy(step); });
    view.action("view.zoomOut", "zoom-out")
        .words(QT_TRANSLATE_NOOP("app::actions", "Zoom out"))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Minus)})
        .does([this] { m_picture->zoomBy(1 / step); });
    view.action("view.fit", "focus-centered")
        .words(QT_TRANSLATE_NOOP("app::actions", "Zoom to fit"), QT_TRANSLATE_NOOP("app::actions", "Shows the whole cluster."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_0)})
        .does([this] { m_picture->fit(); });
    ActionBuilder(m_actions, QStringLiteral("node"), "node.move", "pin")
        .words(QT_TRANSLATE_NOOP("app::actions", "Move node in the picture"), QT_TRANSLATE_NOOP("app::actions", "Use the arrow keys, or hold Shift and drag the node."))
        .titleFor(QT_TRANSLATE_NOOP("app::actions", "Move %1 in the picture"))
        .keys({QKeySequence(Qt::Key_O)})
        .doesTo([this](const QVariant& target) {
            m_session.select(ui::NodeRef{nodeOf(target)});
            m_picture->beginMoving();
        });
    declareLinkActions();
}

void MainWindow::declareArrangements()
{
    const ActionMenu menu(m_actions, "view/arrangement", QT_TRANSLATE_NOOP("app::actions", "Arrangement"));
    const auto add = [&](const char* id, const char* icon, int key, const char* title, const char* description, Arrangement arrangement) {
        menu.action(id, icon)
            .words(title, description)
            .keys({QKeySequence(QKeyCombination(Qt::CTRL, static_cast<Qt::Key>(key)))})
            .checkedIf([this, arrangement] { return m_picture && m_picture->layoutOfNodes().arrangement == arrangement; })
            .does([this, arrangement] { m_picture->setArrangement(arrangement); });
    };
    add("view.ring", "topology-star-3", Qt::Key_1, QT_TRANSLATE_NOOP("app::actions", "Ring"), QT_TRANSLATE_NOOP("app::actions", "Arranges the nodes in a circle."), Arrangement::Ring);
    add("view.grid", "grid-dots", Qt::Key_2, QT_TRANSLATE_NOOP("app::actions", "Grid"), QT_TRANSLATE_NOOP("app::actions", "Arranges the nodes in rows, which suits large clusters."), Arrangement::Grid);
    add("view.datacentres", "server", Qt::Key_3, QT_TRANSLATE_NOOP("app::actions", "Data centers"), QT_TRANSLATE_NOOP("app::actions", "Groups the nodes by data center, or by their side of a partition."), Arrangement::Datacentres);
    add("view.free", "route", Qt::Key_4, QT_TRANSLATE_NOOP("app::actions", "Free"), QT_TRANSLATE_NOOP("app::actions", "Keeps the nodes where you put them. Hold Shift and drag to move one."), Arrangement::Free);
    menu.action("view.nameDatacentres", "world")
        .words(QT_TRANSLATE_NOOP("app::actions", "Edit data centers…"), QT_TRANSLATE_NOOP("app::actions", "Names the data centers and assigns nodes to them."))
        .separated()
        .unless([this]() -> std::optional<QString> { return m_session.isOpen() ? std::nullopt : std::optional(Tr::tr("No cluster is open.")); })
        .does([this] { nameDatacentres(); });
    menu.action("view.resetPlaces", "refresh")
        .words(QT_TRANSLATE_NOOP("app::actions", "Reset node positions"), QT_TRANSLATE_NOOP("app::actions", "Puts all nodes back on the ring."))
        .does([this] { m_picture->resetPlaces(); });
}

void MainWindow::nameDatacentres()
{
    ui::DatacentresDialog::Places now;
    for (const ui::picture::Datacentre& each : ui::picture::datacentresOf(m_session.state(), m_picture->layoutOfNodes().datacentres))
        now.emplace_back(each.name, each.nodes);
    ui::DatacentresDialog dialog(m_session.state(), now, m_themes, this);
    if (dialog.exec() != QDialog::Accepted)
        return;
    std::vector<ui::picture::Datacentre> named;
    for (const auto& [name, nodes] : dialog.places())
        named.push_back({name, nodes});
    m_picture->setDatacentres(std::move(named));
}

// ------------------------------------------------------------ links and packets

const ui::LinkRef* MainWindow::chosenLink() const
{
    for (const ui::Subject* subject : {&m_session.selected(), &m_session.hovered()}) {
        if (const auto* link = std::get_if<ui::LinkRef>(subject))
            return link;
    }
    return nullptr;
}

void MainWindow::declareLinkActions()
{
    const ActionMenu menu(m_actions, "faults/links", QT_TRANSLATE_NOOP("app::actions", "Links"));
    const auto no = [this]() -> std::optional<QString> {
        if (auto recording = needsCluster(m_session)())
            return recording;
        return chosenLink() ? std::nullopt : std::optional(Tr::tr("Select a link first: R steps through the links of the selected node."));
    };
    menu.action("links.cut", "cut")
        .words(QT_TRANSLATE_NOOP("app::actions", "Cut or restore this link"), QT_TRANSLATE_NOOP("app::actions", "Affects one direction only. You can also drag from one node to another."))
        .keys({QKeySequence(Qt::Key_X)})
        .harmful()
        .unless(no)
        .does([this] {
            const ui::LinkRef link = *chosenLink();
            m_session.submit(command::CutLink{link.from, link.to, !m_session.state().isCut(link.from, link.to)});
        });
    menu.action("links.hold", "hand-stop")
        .words(QT_TRANSLATE_NOOP("app::actions", "Hold or release this link"), QT_TRANSLATE_NOOP("app::actions", "Packets wait on the link until you release it."))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_X)})
        .harmful()
        .unless(no)
        .does([this] {
            const ui::LinkRef link = *chosenLink();
            m_session.submit(command::HoldLink{link.from, link.to, !m_session.state().isHeld(link.from, link.to)});
        });
    menu.action("links.next", "arrow-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select next link"), QT_TRANSLATE_NOOP("app::actions", "Steps through the outgoing and then the incoming links of the selected node."))
        .keys({QKeySequence(Qt::Key_R)})
        .separated()
        .does([this] { m_picture->selectNextLink(1); });
    menu.action("links.previous", "arrow-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select previous link"))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_R)})
        .does([this] { m_picture->selectNextLink(-1); });
    const auto nothingFlies = [this]() -> std::optional<QString> {
        return m_session.state().inFlight.empty() ? std::optional(Tr::tr("No packet is in flight.")) : std::nullopt;
    };
    menu.action("packets.next", "arrow-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select next packet"), QT_TRANSLATE_NOOP("app::actions", "Steps through the packets in flight, oldest first."))
        .keys({QKeySequence(Qt::Key_Y)})
        .separated()
        .unless(nothingFlies)
        .does([this] { m_picture->selectNextPacket(1); });
    menu.action("packets.previous", "arrow-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Select previous packet"))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_Y)})
        .unless(nothingFlies)
        .does([this] { m_picture->selectNextPacket(-1); });
}

} // namespace app
