// SPDX-License-Identifier: MIT
#include "app/window/scenarios/spotlight.h"

#include "app/window/common/windowcontext.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/director.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>

namespace app {

namespace {

using ui::picture::NodeShape;
using ui::picture::Picture;

void keepParts(Picture& picture, const QStringList& parts)
{
    const auto hides = [&parts](const char* part) { return !parts.contains(QLatin1String(part)); };
    picture.roles = picture.roles && !hides("roles");
    const auto isHidden = [&](const auto& traffic) {
        return hides(traffic.faint ? "heartbeats" : "messages");
    };
    std::erase_if(picture.packets, isHidden);
    std::erase_if(picture.flows, isHidden);
    if (hides("roles")) { // The names of messages mean nothing without them.
        for (ui::picture::PacketShape& packet : picture.packets)
            packet.name.clear();
    }
    if (hides("messages"))
        picture.focusLink.reset();
    if (hides("votes")) {
        picture.votes.clear();
        picture.seats.clear();
    }
    if (hides("terms")) { // The color would show it too.
        for (ui::picture::VoteShape& vote : picture.votes)
            vote.arrow.term = raft::Term(1);
        for (ui::picture::SeatsShape& shape : picture.seats)
            shape.seats.term = raft::Term(1);
    }
    for (NodeShape& node : picture.nodes) {
        node.showsTerm = !hides("terms");
        node.timerRest.reset();
        if (hides("terms"))
            node.term = raft::Term(1);
        if (hides("roles")) {
            node.role = raft::Role::Follower;
            node.isTakenForLeader = false;
            node.words.remark = {};
        }
        if (node.id == picture.viewpoint) // Its lines are in the paper's terms.
            node.words.ballot = {};
        if (hides("timers"))
            node.timerLeft.reset();
        if (hides("votes")) {
            node.note.clear();
            node.noteRoom = {};
        }
        if (hides("logs")) {
            node.log.clear();
            node.landing.clear();
            node.overwritten.clear();
            node.commit = {};
            node.stretches.clear();
            node.logRect = {};
        }
    }
}

void hideMajorities(Picture& picture)
{
    for (NodeShape& node : picture.nodes) {
        if (std::exchange(node.lacksMajority, false))
            node.words.remark = {};
    }
    for (ui::picture::FrameShape& frame : picture.frames) {
        if (frame.label.tone != ui::scene::DataCenterLabel::Tone::Lost)
            frame.label = {frame.label.name, frame.label.nodes, frame.label.title};
    }
    for (ui::picture::SideShape& side : picture.sides) {
        side.label.clear();
        side.hasMajority.reset();
    }
}

// A few words on a node, in the painter's font.
QSizeF sizeOfTag(const QPainter& painter, const QString& words, const ui::Theme& theme)
{
    return painter.fontMetrics().size(0, words) + QSizeF(theme.scaled(10), 2);
}

void drawTag(QPainter& painter, QPointF center, const QString& words, const QPen& edge,
             const ui::Theme& theme)
{
    QRectF box(QPointF(), sizeOfTag(painter, words, theme));
    box.moveCenter(center);
    painter.setPen(edge);
    painter.setBrush(theme.color(ui::ColorRole::Raised));
    painter.drawRoundedRect(box, 5, 5);
    painter.setPen(theme.color(ui::ColorRole::Text));
    painter.drawText(box, Qt::AlignCenter, words);
}

void drawFirstValues(QPainter& painter, const NodeShape& node, const raft::trace::KeyValues& values,
                     const ui::Theme& theme)
{
    if (!node.up || values.empty())
        return;
    constexpr qsizetype maxPairs = 2; // More would hide the node.
    QStringList pairs;
    for (auto each = values.begin(); each != values.end() && pairs.size() < maxPairs; ++each)
        pairs << QStringLiteral("%1 = %2").arg(ui::text::plain(each->first, 8),
                                               ui::text::plain(each->second, 8));
    const QString text = pairs.join(QLatin1String(", "));
    painter.setFont(theme.font(node.showsTerm ? ui::FontRole::SmallStrong : ui::FontRole::Heading));
    const double height = sizeOfTag(painter, text, theme).height();
    drawTag(painter, node.center + QPointF(0, node.showsTerm ? node.radius * 0.35 + height / 2 : 0), text,
            QPen(theme.color(ui::ColorRole::Border)), theme);
}

// A band runs through the nodes in their order. The two bands differ in width, so that both can be seen where they meet.
void drawMajority(QPainter& painter, const Picture& picture, const std::vector<raft::NodeId>& nodes,
                  bool isFirst, const ui::Theme& theme)
{
    QPainterPath band;
    const NodeShape* previous = nullptr;
    for (const raft::NodeId& id : nodes) {
        const NodeShape* node = picture.node(id);
        if (node == nullptr)
            continue;
        const double reach = node->radius * (isFirst ? 1.1 : 1.25);
        const QLineF link((previous != nullptr ? previous : node)->center, node->center);
        QPainterPath piece;
        piece.addRoundedRect(-reach, -reach, link.length() + 2 * reach, 2 * reach, reach, reach);
        band |= QTransform().translate(link.x1(), link.y1()).rotate(-link.angle()).map(piece);
        previous = node;
    }
    const ui::ColorRole role = isFirst ? ui::ColorRole::Accent : ui::ColorRole::Text;
    painter.setPen(QPen(theme.color(role, 0.7), theme.scaled(2), isFirst ? Qt::SolidLine : Qt::DotLine));
    painter.setBrush(theme.color(role, 0.07));
    painter.drawPath(band);
}

// The words stand across the lower edge of the disc, where they hide neither its term nor its crown.
void drawMark(QPainter& painter, const NodeShape& node, const QString& words, const ui::Theme& theme)
{
    painter.setPen(QPen(theme.color(ui::ColorRole::Alarm), theme.scaled(3)));
    painter.setBrush(Qt::NoBrush);
    painter.drawEllipse(node.center, node.radius * 1.1, node.radius * 1.1);
    painter.setFont(theme.font(ui::FontRole::SmallStrong));
    const double height = sizeOfTag(painter, words, theme).height();
    drawTag(painter, node.center + QPointF(0, std::max(node.radius - (height / 2), height)), words,
            QPen(theme.color(ui::ColorRole::Alarm), 1.5), theme);
}

void drawArrowBetween(QPainter& painter, const NodeShape& from, const NodeShape& to, const ui::Theme& theme)
{
    const QLineF line(from.center, to.center);
    const double gap = 1.45 * from.radius / std::max(line.length(), 1.0); // It clears the halo.
    const QLineF arrow(line.pointAt(gap), line.pointAt(1 - gap));
    painter.setPen(QPen(theme.color(ui::ColorRole::Accent), theme.scaled(3), Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(arrow);
    for (const double side : {150.0, -150.0})
        painter.drawLine(QLineF::fromPolar(theme.scaled(13), line.angle() + side).translated(arrow.p2()));
}

} // namespace

Spotlight Spotlight::of(const raft::scenario::Moment& moment)
{
    Spotlight spotlight{
        .focus = moment.focus, .highlight = moment.focus.nodes, .majorities = moment.majorities};
    if (moment.show) {
        spotlight.parts = QStringList();
        for (const std::string& part : *moment.show)
            *spotlight.parts << QString::fromStdString(part);
    }
    return spotlight;
}

std::optional<bool> Spotlight::hasRows() const
{
    return parts ? std::optional(parts->contains(QLatin1String("logs"))) : std::nullopt;
}

void Spotlight::edit(Picture& picture) const
{
    if (parts || hidesRemarks)
        std::erase_if(picture.notices,
                      [](const auto& notice) { return notice.kind == ui::picture::Notice::Kind::Neutral; });
    if (parts)
        keepParts(picture, *parts);
    if (isAsking)
        hideMajorities(picture);
    if (focus && focus->nodes.empty()
        && std::ranges::all_of(picture.requests, &ui::picture::RequestShape::isPast)) { // It is left over.
        picture.requests.clear();
        picture.client = {};
    }
    for (NodeShape& node : picture.nodes) {
        node.isPointedOut = std::ranges::contains(highlight, node.id);
        if (node.id == marked) // The mark takes the place of its ring.
            node.timerLeft.reset();
    }
}

void Spotlight::draw(QPainter& painter, const Picture& picture, const raft::trace::ClusterState& state,
                     const ui::Theme& theme) const
{
    painter.setRenderHint(QPainter::Antialiasing);
    for (const std::vector<raft::NodeId>& nodes : majorities)
        drawMajority(painter, picture, nodes, &nodes == &majorities.front(), theme);
    for (const NodeShape& node : picture.nodes) {
        if (const NodeShape* from = picture.node(sender);
            from != nullptr && from != &node && node.isPointedOut)
            drawArrowBetween(painter, *from, node, theme);
        if (const auto* own = state.node(node.id); own && parts && parts->contains(QLatin1String("values")))
            drawFirstValues(painter, node, *own->keyValues, theme);
    }
    if (const NodeShape* node = picture.node(marked))
        drawMark(painter, *node, mark, theme);
}

void Spotlight::showIn(const WindowContext& context) const
{
    context.picture.setCaption(isInLesson || parts ? std::optional(ui::ClusterView::Caption{focus, hasRows()})
                                                   : std::nullopt);
    if (!parts && !focus && highlight.empty() && majorities.empty() && !isAsking && !hidesRemarks
        && marked.isEmpty())
        return context.picture.setRetouch({}, {});
    context.picture.setRetouch(
        [*this](Picture& picture) { edit(picture); },
        [*this, &context](QPainter& painter, const Picture& picture, const ui::Theme& theme) {
            draw(painter, picture, context.session.shownState(), theme);
        });
}

} // namespace app
