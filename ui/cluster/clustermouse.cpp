// SPDX-License-Identifier: MIT
// What a person does to the picture with the mouse.
#include "ui/cluster/clusterview.h"

#include "raftcore/analysis/narration/text.h"
#include "ui/actions/actionregistry.h"
#include "ui/cluster/bundles.h"
#include "ui/cluster/frames.h"
#include "ui/cluster/lineparting.h"
#include "ui/session/session.h"

#include <QMouseEvent>

#include <algorithm>
#include <cmath>

namespace ui {

namespace command = raft::cluster::command;

namespace {

double distanceOf(QPointF a, QPointF b)
{
    return std::hypot(a.x() - b.x(), a.y() - b.y());
}

} // namespace

void ClusterView::hoverAt(QPointF point)
{
    hoverRing(m_gesture == Gesture::None ? m_picture.ringButtonAt(point) : raft::NodeId());
    const Subject subject = m_hoveredRing.isEmpty() ? m_picture.subjectAt(point) : Subject();
    m_session.hover(subject);
    // The links and packets that it shows may pass under the pointer, and must not end it.
    const auto centers = picture::centersAt(m_picture, point);
    focusOnCenters(m_hoveredCenters, subject == Subject() || centers == m_hoveredCenters ? centers : std::nullopt);
    setCursor(std::holds_alternative<std::monostate>(subject) && m_hoveredRing.isEmpty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
}

void ClusterView::focusOnCenters(std::optional<picture::CenterFocus>& focus, std::optional<picture::CenterFocus> centers)
{
    if (std::exchange(focus, centers) != centers)
        update();
}

void ClusterView::hoverRing(const raft::NodeId& node)
{
    if (std::exchange(m_hoveredRing, node) != node)
        update();
}

// The middle button, or Ctrl, moves the whole picture: plain drags mean the cluster.
void ClusterView::mousePressEvent(QMouseEvent* event)
{
    const bool pans = event->button() == Qt::MiddleButton || (event->button() == Qt::LeftButton && event->modifiers().testFlag(Qt::ControlModifier));
    if (event->button() != Qt::LeftButton && !pans)
        return;
    rebuild();
    m_pressedAt = m_pointer = event->position();
    if (pans) {
        m_gesture = Gesture::Pan;
        setCursor(Qt::ClosedHandCursor);
        return;
    }
    if (event->modifiers() == Qt::NoModifier && m_choices.take(choiceAt(m_pressedAt)))
        return;
    if (const auto pick = m_picker; pick && event->modifiers() == Qt::NoModifier) {
        const Subject pressed = m_picture.subjectAt(m_pressedAt);
        const auto hit = std::ranges::find_if(m_picture.nodes, [&](const picture::NodeShape& each) {
            return m_picture.isOnBody(each, m_pressedAt) || pressed == Subject(NodeRef{each.id});
        });
        if (hit != m_picture.nodes.end())
            return pick(hit->id);
    }
    if (const raft::NodeId owner = m_picture.ringButtonAt(m_pressedAt); !owner.isEmpty()) { // A passing packet must not take the click.
        m_gesture = Gesture::PressedRing;
        m_gestureNode = owner;
        return;
    }
    const Subject subject = m_picture.subjectAt(m_pressedAt);
    m_session.select(subject);
    focusOnCenters(m_selectedCenters, std::holds_alternative<PacketRef>(subject) ? std::nullopt : picture::centersAt(m_picture, m_pressedAt));
    // Only a node's body starts a drag from that node. A label, a link or a passing packet must not swallow a partition line.
    const bool moves = event->modifiers().testFlag(Qt::ShiftModifier);
    const auto node = std::find_if(m_picture.nodes.begin(), m_picture.nodes.end(), [&](const picture::NodeShape& each) {
        return m_picture.isOnBody(each, m_pressedAt) || (moves && subject == Subject(NodeRef{each.id}));
    });
    if (node != m_picture.nodes.end()) {
        m_gesture = m_picture.crownOf(*node).contains(m_pressedAt) ? Gesture::PressedCrown : Gesture::PressedNode;
        m_gestureNode = node->id;
    } else {
        m_gesture = Gesture::Line;
        m_line = QPolygonF{{m_pressedAt}};
    }
}

void ClusterView::mouseMoveEvent(QMouseEvent* event)
{
    const QPointF before = std::exchange(m_pointer, event->position());
    constexpr double slop = 6;
    switch (m_gesture) {
    case Gesture::None: hoverAt(m_pointer); return;
    case Gesture::PressedRing:
    case Gesture::PressedNode:
        if (distanceOf(m_pointer, m_pressedAt) <= slop)
            break;
        m_gesture = event->modifiers().testFlag(Qt::ShiftModifier) ? (m_picture.frames.empty() ? Gesture::Move : Gesture::Relocate) : Gesture::Link;
        m_layoutBefore = m_layout;
        if (m_gesture == Gesture::Move && m_layout.arrangement != picture::Arrangement::Free)
            keepPlaces();
        break;
    case Gesture::PressedCrown:
        if (distanceOf(m_pointer, m_pressedAt) > slop)
            m_gesture = Gesture::Crown;
        break;
    case Gesture::Crown:
    case Gesture::Link: hoverAt(m_pointer); break;
    case Gesture::Move: {
        const QPointF place = m_layout.camera.fromView(m_pointer, size());
        m_layout.move(m_gestureNode, {place.x() / width(), place.y() / height()});
        Q_EMIT layoutChanged();
        break;
    }
    case Gesture::Pan: look(m_layout.camera.moved(m_pointer - before, size())); break;
    case Gesture::Relocate:
    case Gesture::KeyMove: break;
    case Gesture::Line:
        if (m_line.isEmpty() || distanceOf(m_line.last(), m_pointer) > 3)
            m_line.append(m_pointer);
        break;
    }
    update();
}

void ClusterView::mouseReleaseEvent(QMouseEvent* event)
{
    if ((event->button() != Qt::LeftButton && m_gesture != Gesture::Pan) || m_gesture == Gesture::KeyMove)
        return;
    const Gesture gesture = std::exchange(m_gesture, Gesture::None);
    if (gesture == Gesture::Pan)
        unsetCursor();
    if (const picture::FrameShape* frame = frameToEnter(gesture, event->position())) {
        raft::trace::DataCenters centers = m_session.state().dataCenters;
        centers.move(m_gestureNode, frame->label.name);
        m_session.submit(raft::cluster::command::SetDataCenters{std::move(centers)});
    } else if (gesture == Gesture::Link)
        finishLink(event->position());
    else if (gesture == Gesture::PressedRing)
        m_session.submit(command::TimeOutNode{m_gestureNode});
    else if (gesture == Gesture::PressedNode && m_session.hasChosenViewpoint())
        (m_original ? m_original->m_session : m_session).seeAs(m_gestureNode);
    else if (gesture == Gesture::Crown)
        finishCrown(event->position());
    else if (gesture == Gesture::Line)
        finishLine();
    else if (gesture == Gesture::Move)
        noteMove(m_layoutBefore);
    m_line.clear();
    update();
}

// A line across the picture is a partition along it.
void ClusterView::finishLine()
{
    const QRectF extent = m_line.boundingRect();
    if (std::hypot(extent.width(), extent.height()) < 40) // a click that slipped
        return;
    m_session.select({});
    m_selectedCenters.reset();
    const std::vector<std::vector<raft::NodeId>> groups = picture::partedBy(m_line, m_picture);
    if (groups.size() == 2)
        m_session.submit(command::Inflict{raft::trace::fault::Partition{"free", groups}});
    else if (!groups.empty())
        Q_EMIT m_session.commandRefused(tr("All nodes are on one side of this line. To partition the cluster, draw it between nodes."));
}

// A drag that ends on another node cuts their link instead, unless Shift was held.
const picture::FrameShape* ClusterView::frameToEnter(Gesture gesture, QPointF point) const
{
    const auto isHit = [&](const picture::NodeShape& node) { return m_picture.isOnBody(node, point); };
    if (gesture != Gesture::Relocate && (gesture != Gesture::Link || std::ranges::any_of(m_picture.nodes, isHit)))
        return nullptr;
    const picture::FrameShape* frame = picture::frameAt(m_picture, point);
    return frame && !std::ranges::contains(frame->label.nodes, m_gestureNode) ? frame : nullptr;
}

// From node to node: cuts that direction, or mends it if it is cut.
void ClusterView::finishLink(QPointF point)
{
    const Subject subject = m_picture.subjectAt(point);
    const auto* target = std::get_if<NodeRef>(&subject);
    if (!target)
        Q_EMIT m_session.commandRefused(tr("To cut a link, drag onto another node. To draw a partition, start on empty space."));
    if (!target || target->node == m_gestureNode)
        return;
    const bool isCut = m_session.state().isCut(m_gestureNode, target->node);
    m_session.submit(command::CutLink{m_gestureNode, target->node, !isCut});
}

// The crown dropped on another node: leadership is handed to it (dissertation §3.10). Of two leaders only the newer one
// is told.
void ClusterView::finishCrown(QPointF point)
{
    const Subject subject = m_picture.subjectAt(point);
    const auto* target = std::get_if<NodeRef>(&subject);
    if (!target || target->node == m_gestureNode)
        return;
    const raft::trace::NodeState* leader = m_session.state().leader();
    if (leader && leader->id != m_gestureNode)
        Q_EMIT m_session.commandRefused(tr("%1 is the leader of an old term. Drag the crown of %2, the leader of term %3.")
                                            .arg(text::of(m_gestureNode), text::of(leader->id), text::of(leader->currentTerm)));
    else
        m_actions.trigger(QStringLiteral("node.transfer"), QString(text::id(target->node))); // or it says why not
}

void ClusterView::mouseDoubleClickEvent(QMouseEvent* event)
{
    if (m_picker || m_choices.pick)
        mousePressEvent(event);
    else if (event->button() == Qt::LeftButton && m_picture.ringButtonAt(event->position()).isEmpty())
        Q_EMIT opened(m_picture.subjectAt(event->position()));
}

// At the pointer; with Shift it moves to the sides.
void ClusterView::wheelEvent(QWheelEvent* event)
{
    const QPoint turned = event->angleDelta();
    if (event->modifiers().testFlag(Qt::ShiftModifier)) {
        look(m_layout.camera.moved(QPointF(turned.x() + turned.y(), 0) / 2, size()));
    } else {
        constexpr double each = 1.0015; // of 120 parts a notch
        look(m_layout.camera.zoomed(std::pow(each, turned.y()), event->position(), size()));
    }
    rebuild();
    hoverAt(event->position());
    event->accept();
}

void ClusterView::leaveEvent(QEvent*)
{
    hoverRing({});
    focusOnCenters(m_hoveredCenters, {});
    m_session.hover({});
}

} // namespace ui
