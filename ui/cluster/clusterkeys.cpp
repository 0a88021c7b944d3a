// SPDX-License-Identifier: MIT
// What a person does to the picture with menus and with the keyboard.
#include "ui/cluster/clusterview.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/freeroom.h"
#include "ui/cluster/linkmenu.h"
#include "ui/session/session.h"
#include "ui/theme/kind.h"
#include "ui/theme/plaintext.h"

#include <QContextMenuEvent>
#include <QMenu>

#include <algorithm>
#include <map>

namespace ui {

namespace command = raft::cluster::command;

namespace {

const QStringList& nodeMenu()
{
    static const QStringList ids{QStringLiteral("node.append"),  QStringLiteral("cluster/read"), QString(),
                                 QStringLiteral("node.kill"),    QStringLiteral("node.start"), QStringLiteral("node.bounce"),
                                 QStringLiteral("node.pause"),   QStringLiteral("node.resume"),
                                 QStringLiteral("node.timeOut"), QString(),
                                 QStringLiteral("node.isolate"), QStringLiteral("node.deaf"),
                                 QStringLiteral("node.mute"),    QStringLiteral("node.slowDisk"),
                                 QStringLiteral("node/faults"),
                                 QString(),                      QStringLiteral("node.transfer"),
                                 QStringLiteral("node.makeVoter"), QStringLiteral("node.makeLearner"),
                                 QStringLiteral("node.remove"),  QStringLiteral("node.snapshot"),
                                 QString(),                      QStringLiteral("node.seeAs"),
                                 QStringLiteral("node.inspect"), QStringLiteral("node.why")};
    return ids;
}

// An entry of the menu for what an action of the window does, with its key. It is disabled if that is impossible, so that
// prune() takes it out.
QAction* addEntry(QMenu* menu, const QString& title, const ActionRegistry& actions, const char* name)
{
    const QString id = QString::fromLatin1(name);
    if (!actions.spec(id))
        return menu->addAction(withoutMnemonic(title));
    const auto why = actions.reason(id);
    QAction* entry = menu->addAction(withoutMnemonic(title) + QLatin1Char('\t') + actions.shortcutText(id));
    entry->setEnabled(!why);
    entry->setToolTip(actions.description(id));
    entry->setStatusTip(entry->toolTip());
    menu->setToolTipsVisible(true);
    return entry;
}

// What the window can do with the chosen packet beside that.
void addPacketActions(QMenu* menu, ActionRegistry& actions, QObject* context)
{
    for (const char* name : {"packets.first", "packets.last", "packets.read", "breakpoints.like"}) {
        const QString id = QString::fromLatin1(name);
        if (actions.spec(id))
            QObject::connect(addEntry(menu, actions.title(id), actions, name), &QAction::triggered, context, [&actions, id] { actions.trigger(id); });
    }
}

// In the large type of presenter mode, a menu would cover half of the screen.
void popUp(QMenu& menu, QPoint global, bool isPresenting)
{
    if (isPresenting)
        setKind(&menu, "short");
    menu.popup(global);
}

} // namespace

void ClusterView::contextMenuEvent(QContextMenuEvent* event)
{
    rebuild();
    Subject subject = m_session.selected();
    QPoint global = event->globalPos();
    if (event->reason() == QContextMenuEvent::Mouse) {
        subject = m_picture.subjectAt(event->pos());
        if ((subject == Subject() || !explainFrame(event->pos()).isEmpty()) && showFrameMenu(event->pos(), global))
            return;
    } else if (const auto node = m_session.selectedNode()) {
        if (const picture::NodeShape* shape = m_picture.node(*node))
            global = mapToGlobal(shape->center.toPoint());
    }
    if (const auto* entry = std::get_if<EntryRef>(&subject))
        subject = NodeRef{entry->node};
    if (const auto* node = std::get_if<NodeRef>(&subject)) {
        m_session.select(subject);
        showNodeMenu(node->node, global);
    } else if (const auto* packet = std::get_if<PacketRef>(&subject)) {
        showPacketMenu(*packet, global);
    } else if (const auto* link = std::get_if<LinkRef>(&subject)) {
        showLinkMenu(*link, global);
    } else {
        QMenu* menu = m_actions.createContextMenu(
            {QStringLiteral("cluster.append"), QStringLiteral("cluster/read"),
             QStringLiteral("cluster.killLeader"), QString(), QStringLiteral("faults.partition"),
             QStringLiteral("faults.healAll"), QString(), QStringLiteral("members.addNode"),
             QStringLiteral("cluster.dataCenters"), QStringLiteral("members.abortTransfer"), QString(),
             QStringLiteral("run.togglePlay"), QStringLiteral("run.step"), QString(),
             QStringLiteral("view.why"), QStringLiteral("view/messages"), QStringLiteral("view/arrangement"),
             QStringLiteral("view.fit")},
            ActionTarget{}, this);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        popUp(*menu, global, m_isPresenting);
    }
}

// Before a class, the menu has what students ask about most, and stands where it hides no node and no log.
void ClusterView::showNodeMenu(const raft::NodeId& node, QPoint global)
{
    const ActionTarget target{QString(text::id(node)), text::of(node)};
    const QStringList usual =
        QStringLiteral("node.kill node.start node.timeOut node.append node.isolate node.seeAs").split(u' ');
    const QStringList ids = m_firstOfNodeMenu + (m_isPresenting ? usual : nodeMenu());
    QMenu* menu = m_actions.createContextMenu(ids, target, this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (!m_isPresenting)
        return menu->popup(global);
    QStringList rest = QStringList{QStringLiteral("faults.healAll"), QString()} + nodeMenu();
    rest.removeIf([&usual](const QString& id) { return usual.contains(id); });
    menu->addMenu(m_actions.createContextMenu(rest, target, menu))->setText(tr("More"));
    setKind(menu, "short");
    for (QAction* entry : menu->actions()) { // Icons and keys would make it half as wide again.
        entry->setIconVisibleInMenu(false);
        entry->setText(entry->text().section(u'\t', 0, 0));
    }
    const QPointF pointer = mapFromGlobal(global);
    std::vector<QRectF> discs, words, own;
    for (const picture::NodeShape& shape : m_picture.nodes) {
        const QPointF corner(shape.radius, shape.radius);
        discs.emplace_back(shape.center - corner, shape.center + corner);
        words.insert(words.end(), {discs.back(), m_picture.wordsOf(shape)});
        if (shape.id == node)
            own = {discs.back()};
    }
    // It spares as much as there is room for, and rather covers the caption than a node.
    const QRectF here = rect(), withCaption(0, 0, width(), window()->height() - mapTo(window(), QPoint()).y());
    for (const auto& [area, spared] : {std::pair(here, &words), {here, &discs}, {withCaption, &discs}, {withCaption, &own}}) {
        if (const QRectF room = picture::freeRoom(menu->sizeHint(), pointer, area, *spared); !room.isNull())
            return menu->popup(mapToGlobal(room.topLeft().toPoint()));
    }
    menu->popup(global);
}

// Boxes fill most of the picture, so their menu also has the most common commands for the cluster.
bool ClusterView::showFrameMenu(QPointF point, QPoint global)
{
    const picture::PairShape* pair = picture::pairAt(m_picture, point);
    const picture::FrameShape* frame = picture::frameAt(m_picture, point);
    if (!pair && (!frame || frame->label.name.isEmpty()))
        return false;
    QString ids = pair ? QStringLiteral("cluster.dataCenters |")
                       : QStringLiteral("node.kill node.start node.bounce node.pause node.resume | node.isolate node.deaf node.mute node.slowDisk node/faults | "
                                        "node.transfer node.append | cluster.appendStream faults.healAll view.why cluster.dataCenters");
    const QString name = pair ? QString() : QString(text::of(frame->label.name));
    QMenu* menu = m_actions.createContextMenu(ids.remove(u'|').split(u' '), ActionTarget{name, name}, this);
    for (QAction* entry : menu->actions()) {
        if (entry->objectName().startsWith(u"node.")) // Its key would act on the selected node instead.
            entry->setText(entry->text().section(u'\t', 0, 0));
    }
    if (pair)
        addLinkFaults(*menu, m_session, m_picture.frames[pair->label.one].label.name, m_picture.frames[pair->label.other].label.name);
    m_actions.prune(menu);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    popUp(*menu, global, m_isPresenting);
    return true;
}

void ClusterView::addWhy(QMenu* menu, const Subject& subject)
{
    menu->addSeparator();
    menu->addAction(tr("Ask why"), this, [this, subject] { Q_EMIT whyWanted(subject); });
}

void ClusterView::showPacketMenu(const PacketRef& packet, QPoint global)
{
    using What = command::HandlePacket::What;
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    m_session.select(packet);
    const auto add = [&](const QString& title, const char* name, What what) {
        connect(addEntry(menu, title, m_actions, name), &QAction::triggered, this, [this, packet, what] {
            m_session.submit(command::HandlePacket{packet.packet.number, packet.packet.copies, what});
        });
    };
    const auto flying = m_session.state().inFlight.find(packet.packet);
    if (flying == m_session.state().inFlight.end()) {
        menu->addAction(tr("Resend this packet"), this, [this, packet] {
            m_session.submit(command::ReplayPacket{packet.packet.number, packet.packet.copies});
        });
        addWhy(menu, packet);
        popUp(*menu, global, m_isPresenting);
        return;
    }
    add(tr("Deliver this packet now"), "packets.deliver", What::DeliverNow);
    add(tr("Drop this packet"), "packets.drop", What::Drop);
    add(tr("Duplicate this packet"), "packets.duplicate", What::Duplicate);
    if (flying->second.where == raft::PacketPlace::Gate)
        add(tr("Release this packet"), "packets.hold", What::Release);
    else
        add(tr("Hold this packet"), "packets.hold", What::Hold);
    add(tr("Swap with the next packet"), "packets.overtake", What::Reorder);
    addPacketActions(menu, m_actions, this);
    addWhy(menu, packet);
    m_actions.prune(menu);
    popUp(*menu, global, m_isPresenting);
}

void ClusterView::showLinkMenu(const LinkRef& link, QPoint global)
{
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    m_session.select(link);
    const raft::trace::ClusterState& state = m_session.state();
    const QString from = text::of(link.from), to = text::of(link.to);
    const bool cut = state.isCut(link.from, link.to), held = state.isHeld(link.from, link.to);
    const auto give = [this](raft::cluster::Command what) { return [this, what] { m_session.submit(what); }; };
    connect(addEntry(menu, cut ? tr("Restore %1 → %2").arg(from, to) : tr("Cut %1 → %2").arg(from, to), m_actions, "links.cut"), &QAction::triggered, this,
            give(command::CutLink{link.from, link.to, !cut}));
    connect(addEntry(menu, held ? tr("Release %1 → %2").arg(from, to) : tr("Hold %1 → %2").arg(from, to), m_actions, "links.hold"), &QAction::triggered, this,
            give(command::HoldLink{link.from, link.to, !held}));
    menu->addSeparator();
    addLinkFaults(*menu, m_session, link.from, link.to);
    addWhy(menu, link);
    m_actions.prune(menu);
    popUp(*menu, global, m_isPresenting);
}

// ------------------------------------------------------------ keyboard

void ClusterView::selectNeighbour(int step)
{
    const std::vector<raft::trace::NodeState>& nodes = m_session.state().nodes;
    if (nodes.empty())
        return;
    const auto count = static_cast<int>(nodes.size());
    int at = step > 0 ? -1 : 0;
    if (const auto selected = m_session.selectedNode()) {
        for (int i = 0; i < count; ++i) {
            if (nodes[static_cast<std::size_t>(i)].id == *selected)
                at = i;
        }
    }
    m_session.select(NodeRef{nodes[static_cast<std::size_t>(((at + step) % count + count) % count)].id});
}

// All directed links of a node, one after the other: first those from it, then those to it.
void ClusterView::selectNextLink(int step)
{
    const auto& nodes = m_session.state().nodes;
    if (nodes.size() < 2)
        return;
    const auto* link = std::get_if<LinkRef>(&m_session.selected());
    if (!link || (link->from != m_linksOf && link->to != m_linksOf)) {
        const raft::trace::NodeState* leader = m_session.state().leader();
        m_linksOf = m_session.selectedNode().value_or(leader ? leader->id : nodes.front().id);
    }
    std::vector<LinkRef> links;
    for (const bool away : {true, false}) {
        for (const raft::trace::NodeState& other : nodes) {
            if (other.id != m_linksOf)
                links.push_back(away ? LinkRef{m_linksOf, other.id} : LinkRef{other.id, m_linksOf});
        }
    }
    const auto now = link ? std::find(links.begin(), links.end(), *link) : links.end();
    const auto count = static_cast<int>(links.size());
    const int at = now == links.end() ? (step > 0 ? -1 : 0) : static_cast<int>(now - links.begin());
    m_session.select(links[static_cast<std::size_t>(((at + step) % count + count) % count)]);
}

// In the order in which they were sent.
void ClusterView::selectNextPacket(int step)
{
    const auto& flying = m_session.state().inFlight;
    if (flying.empty())
        return;
    const auto* chosen = std::get_if<PacketRef>(&m_session.selected());
    auto next = chosen ? flying.find(chosen->packet) : flying.end();
    if (step > 0)
        next = next == flying.end() || std::next(next) == flying.end() ? flying.begin() : std::next(next);
    else
        next = next == flying.end() || next == flying.begin() ? std::prev(flying.end()) : std::prev(next);
    m_session.select(PacketRef{next->first});
}

// ------------------------------------------------------------ a node is moved by the arrow keys

void ClusterView::beginMoving()
{
    const auto node = m_session.selectedNode();
    if (!node)
        return;
    rebuild();
    m_layoutBefore = m_layout;
    if (m_layout.arrangement != picture::Arrangement::Free)
        keepPlaces();
    m_gesture = Gesture::KeyMove;
    m_gestureNode = *node;
    setFocus();
    update();
}

bool ClusterView::moveByKey(int key, bool finely)
{
    const double step = finely ? 0.005 : 0.025;
    QPointF by;
    switch (key) {
    case Qt::Key_Left: by = {-step, 0}; break;
    case Qt::Key_Right: by = {step, 0}; break;
    case Qt::Key_Up: by = {0, -step}; break;
    case Qt::Key_Down: by = {0, step}; break;
    case Qt::Key_Escape:
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (key == Qt::Key_Escape)
            m_layout = m_layoutBefore;
        else if (m_layout != m_layoutBefore)
            noteMove(m_layoutBefore);
        m_gesture = Gesture::None;
        Q_EMIT layoutChanged();
        return true;
    default: return false;
    }
    for (const auto& [id, place] : m_layout.moved) {
        if (id == m_gestureNode) {
            m_layout.move(id, place + by / m_layout.camera.zoom);
            break;
        }
    }
    Q_EMIT layoutChanged();
    return true;
}

void ClusterView::keyPressEvent(QKeyEvent* event)
{
    if (m_gesture == Gesture::KeyMove && moveByKey(event->key(), event->modifiers().testFlag(Qt::ShiftModifier)))
        return;
    if ((event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) != Qt::NoModifier) {
        QWidget::keyPressEvent(event); // means something else
        return;
    }
    if (event->modifiers().testFlag(Qt::ShiftModifier) && !m_layout.camera.isFit()) {
        constexpr double step = 60;
        const std::map<int, QPointF> ways{{Qt::Key_Left, {step, 0}}, {Qt::Key_Right, {-step, 0}}, {Qt::Key_Up, {0, step}}, {Qt::Key_Down, {0, -step}}};
        if (const auto way = ways.find(event->key()); way != ways.end()) {
            look(m_layout.camera.moved(way->second, size()));
            return;
        }
    }
    switch (event->key()) {
    case Qt::Key_Right:
    case Qt::Key_Down: selectNeighbour(1); return;
    case Qt::Key_Left:
    case Qt::Key_Up: selectNeighbour(-1); return;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_session.selectedNode())
            Q_EMIT opened(NodeRef{*m_session.selectedNode()});
        return;
    case Qt::Key_Escape:
        m_gesture = Gesture::None;
        m_line.clear();
        m_selectedCenters.reset();
        m_session.select({});
        update();
        return;
    default: QWidget::keyPressEvent(event);
    }
}

void ClusterView::focusInEvent(QFocusEvent* event)
{
    m_focusFrame.take(*event);
    QWidget::focusInEvent(event);
}

void ClusterView::focusOutEvent(QFocusEvent* event)
{
    m_focusFrame.take(*event);
    QWidget::focusOutEvent(event);
}

} // namespace ui
