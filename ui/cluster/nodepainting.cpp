// SPDX-License-Identifier: MIT
// A node of the picture: its body, its timer and its crown.
#include "ui/cluster/clusterpainter.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/cluster/placement.h"
#include "ui/theme/crown.h"

#include <QCoreApplication>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace ui::picture {

using raft::Role;

namespace {

// A PDF knows no gradients of transparency: discs upon each other come to the same.
void drawGlowInRings(QPainter& painter, const QRadialGradient& light)
{
    const QGradientStops stops = light.stops();
    const auto strengthAt = [&stops](double at) {
        for (qsizetype i = 1; i < stops.size(); ++i) {
            if (at > stops[i].first)
                continue;
            const double share = (at - stops[i - 1].first) / (stops[i].first - stops[i - 1].first);
            return stops[i - 1].second.alphaF() * (1 - share) + stops[i].second.alphaF() * share;
        }
        return 0.0;
    };
    constexpr int rings = 24;
    double laid = 0; // so strong it is already, from the rim inwards
    painter.setPen(Qt::NoPen);
    for (int i = rings - 1; i >= 0; --i) {
        const double wanted = strengthAt((i + 0.5) / rings);
        QColor color = stops.first().second;
        color.setAlphaF(static_cast<float>(std::clamp(1 - (1 - wanted) / (1 - laid), 0.0, 1.0)));
        laid = std::max(laid, wanted);
        painter.setBrush(color);
        const double radius = light.radius() * (i + 1) / rings;
        painter.drawEllipse(light.center(), radius, radius);
    }
}

// A candidate raises a flag where a leader has its crown. A pre-candidate's flag is hollow.
void drawCandidateFlag(QPainter& painter, const NodeShape& node, const Theme& theme)
{
    const QColor color = theme.termColor(node.term.value());
    const auto at = [&node](double x, double y) { return node.center + QPointF(x, y) * node.radius; };
    painter.setPen(QPen(color, std::max(1.4, node.radius * 0.06), Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(node.role == Role::Candidate ? color : theme.color(ColorRole::Canvas));
    painter.drawLine(at(-0.3, -0.82), at(-0.3, -1.58));
    painter.drawPolygon(QPolygonF{{at(-0.3, -1.58), at(0.42, -1.58), at(0.24, -1.42), at(0.42, -1.26), at(-0.3, -1.26)}});
}

// A node has two rings, its edge and its timer. So what points it out is a patch of light, …
void drawHalo(QPainter& painter, const NodeShape& node, const Theme& theme)
{
    constexpr double reach = 1.3; // in radii
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme.color(ColorRole::Accent, theme.kind() == ThemeKind::HighContrast ? 0.4 : 0.16));
    painter.drawEllipse(node.center, node.radius * reach, node.radius * reach);
}

// … and what selects it is four corners.
void drawCorners(QPainter& painter, const NodeShape& node, const Theme& theme)
{
    const double reach = node.radius * (selectionRing - 0.06), arm = node.radius * 0.36;
    painter.setPen(QPen(theme.color(ColorRole::Accent), 2.2, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    for (const QPointF side : {QPointF(-1, -1), QPointF(1, -1), QPointF(1, 1), QPointF(-1, 1)}) {
        const QPointF corner = node.center + side * reach;
        painter.drawPolyline(QPolygonF{{corner - QPointF(side.x() * arm, 0), corner, corner - QPointF(0, side.y() * arm)}});
    }
}

} // namespace

void ClusterPainter::drawNode(QPainter& painter, const NodeShape& node, const Picture& picture, const Highlight& highlight)
{
    const Subject me = NodeRef{node.id};
    if (highlight.selected == me || highlight.hovered == me || node.isPointedOut)
        drawHalo(painter, node, m_theme);
    if (highlight.selected == me)
        drawCorners(painter, node, m_theme);
    const QPointF reach = QPointF(1, 1) * (node.radius * 1.25 + 2);
    node.isOutline ? drawOutline(painter, node) : drawGlow(painter, node);
    if (!node.isOutline && isExposed({node.center - reach, node.center + reach})) {
        drawKeptBody(painter, node);
        drawTimer(painter, node, m_shapesOnly ? nullptr : &m_stamps);
        drawReceived(painter, node);
    }
    if (picture.labelled) {
        drawKeptWords(painter, node, picture, highlight);
    } else {
        const QString name = markedName(node);
        const double overhang = m_theme.scaled(6) * static_cast<double>(name.size());
        stamp(painter, name, node.label.adjusted(-overhang, -2, overhang, 2), [&](QPainter& on) {
            on.setFont(m_theme.font(FontRole::Caption));
            on.setPen(m_theme.color(ColorRole::TextMuted));
            on.drawText(node.label, Qt::AlignCenter | Qt::TextDontClip, name);
        });
    }
    if (picture.contents)
        drawNumbers(painter, node);
}

void ClusterPainter::drawSymbol(QPainter& painter, const NodeShape& node) const
{
    drawBody(painter, node);
    drawTimer(painter, node);
    if (node.isCampaigning())
        drawCandidateFlag(painter, node, m_theme);
    if (node.role == Role::Leader)
        drawCrownAt(painter, node.center - QPointF(0, node.radius * 1.13), node.radius * 1.2, m_theme.termColor(node.term.value()), true);
}

// The term is the last one that was heard, so it has a question mark.
void ClusterPainter::drawOutline(QPainter& painter, const NodeShape& node) const
{
    const bool hasTerm = node.showsTerm && !node.term.isZero();
    const QColor color = hasTerm ? m_theme.termColor(node.term.value()) : m_theme.color(ColorRole::TextMuted);
    painter.save();
    painter.setOpacity(m_theme.kind() == ThemeKind::HighContrast ? 1 : hearsayOpacity);
    QPen dashes(color, std::max(1.2, node.radius * 0.04));
    dashes.setDashPattern({2.5, 3});
    painter.setPen(dashes);
    painter.setBrush(Qt::NoBrush);
    painter.drawEllipse(node.center, node.radius * 0.86, node.radius * 0.86);
    if (node.isTakenForLeader)
        drawCrownAt(painter, node.center - QPointF(0, node.radius * 0.95), std::max(node.radius, 18.0), color, false);
    painter.setOpacity(1);
    QFont font = m_theme.font(FontRole::NodeTerm);
    font.setPixelSize(std::max(9, static_cast<int>(node.radius * (node.term.value() > 99 ? 0.34 : 0.45))));
    painter.setFont(font);
    painter.setPen(m_theme.color(ColorRole::TextMuted));
    const QPointF corner(node.radius, node.radius);
    painter.drawText(QRectF(node.center - corner, node.center + corner), Qt::AlignCenter, (hasTerm ? QString(text::of(node.term)) : QString()) + u'?');
    painter.restore();
}

// From near: what is left of the timer, under the term.
void ClusterPainter::drawNumbers(QPainter& painter, const NodeShape& node) const
{
    if (!node.timerRest || node.received)
        return;
    painter.setFont(m_theme.font(FontRole::Caption));
    painter.setPen(m_theme.color(ColorRole::TextMuted));
    const QRectF room(node.center.x() - node.radius * 0.7, node.center.y() + node.radius * 0.3, node.radius * 1.4, m_theme.scaled(16));
    painter.drawText(room, Qt::AlignCenter, text::duration(*node.timerRest));
}

// Depth: a light of the term's colour around a node on dark ground, a soft shadow under it on light ground.
void ClusterPainter::drawGlow(QPainter& painter, const NodeShape& node)
{
    if (m_theme.kind() == ThemeKind::HighContrast)
        return;
    const bool leads = node.up && node.role == Role::Leader;
    if (m_shapesOnly) {
        const QPointF middle = node.center + QPointF(0, m_theme.isDark() ? 0 : node.radius * 0.07);
        drawGlowInRings(painter, glowAround(m_theme, middle, node.up ? node.term : raft::Term(), node.radius, leads));
        return;
    }
    const QPixmap& glow = m_sprites->glow(node.up ? node.term : raft::Term(), node.radius, leads);
    const double half = glow.width() / glow.devicePixelRatio() / 2;
    const double sink = m_theme.isDark() ? 0 : node.radius * 0.07;
    painter.drawPixmap(node.center + QPointF(-half, sink - half), glow);
}

// A node's look changes a few times a second at most, frames come sixty times: the look is kept.
void ClusterPainter::drawKeptBody(QPainter& painter, const NodeShape& node)
{
    if (m_shapesOnly) {
        drawBody(painter, node);
        drawRingButton(painter, node);
        return;
    }
    const auto quarter = [](double value) { return static_cast<quint64>((value - std::floor(value)) * 4) & 3U; };
    const quint64 key = (node.term.value() << 28U) | (static_cast<quint64>(std::lround(node.radius * 4)) << 9U) | (quarter(node.center.x()) << 7U)
                        | (quarter(node.center.y()) << 5U) | (static_cast<quint64>(node.role) << 2U) | (node.up ? 2U : 0U) | (node.paused ? 1U : 0U)
                        | (node.voter ? 0U : quint64{1} << 62U) | (node.isTermKnown ? 0U : quint64{1} << 61U)
                        | (node.showsTerm ? 0U : quint64{1} << 60U) | (node.hasRingButton && node.showsRingButton ? quint64{1} << 59U : 0U)
                        | (node.isRingHovered ? quint64{1} << 58U : 0U);
    const double reach = std::ceil(node.radius * 1.25) + 1;
    const QPointF corner(std::floor(node.center.x()) - reach, std::floor(node.center.y()) - reach);
    auto kept = m_bodies.constFind(key);
    if (kept == m_bodies.constEnd()) {
        constexpr qsizetype most = 256; // sizes come and go while a window is resized
        if (m_bodies.size() >= most)
            m_bodies.clear();
        QPixmap pixmap(QSize(1, 1) * static_cast<int>(std::ceil((2 * reach + 1) * m_spriteRatio)));
        pixmap.setDevicePixelRatio(m_spriteRatio);
        pixmap.fill(Qt::transparent);
        QPainter inner(&pixmap);
        inner.setRenderHint(QPainter::Antialiasing);
        NodeShape shape = node;
        shape.center = node.center - corner;
        drawBody(inner, shape);
        drawRingButton(inner, shape);
        inner.end();
        kept = m_bodies.insert(key, pixmap);
    }
    painter.drawPixmap(corner, *kept);
}

// The roles differ without color: a follower is pale, a candidate is hollow with a thick edge, and a leader is solid.
void ClusterPainter::drawBody(QPainter& painter, const NodeShape& node) const
{
    const double r = node.radius * 0.86;
    const QColor term = m_theme.termColor(node.term.value());
    const QColor fill = node.up ? m_theme.termFill(node.term.value()) : m_theme.color(ColorRole::DownFill);
    const double stroke = std::max(1.4, node.radius * 0.055);
    QPen rim(node.up ? term : m_theme.color(ColorRole::Down), stroke);
    const bool leads = node.up && node.role == Role::Leader;
    if (node.up && node.role == Role::Candidate) {
        rim.setWidthF(stroke * 1.9);
    } else if (node.isCampaigning()) {
        rim.setCapStyle(Qt::FlatCap);
        rim.setDashPattern({2.6, 1.8});
    } else if (node.up && (node.role == Role::Learner || !node.voter)) {
        rim.setStyle(Qt::DotLine);
    }
    painter.setPen(rim);
    const double size = node.role == Role::Learner || !node.voter ? r * 0.8 : r;
    if (leads || node.isCampaigning()) {
        painter.setBrush(leads ? term : m_theme.color(ColorRole::Canvas));
    } else if (m_theme.kind() == ThemeKind::HighContrast) {
        painter.setBrush(fill);
    } else { // a little lighter above, as a ball is
        QRadialGradient ball(node.center - QPointF(0, size * 0.55), size * 1.7);
        ball.setColorAt(0, m_theme.isDark() ? mixed(fill, node.up ? term : m_theme.color(ColorRole::Down), 0.16) : mixed(fill, m_theme.color(ColorRole::Canvas), 0.5));
        ball.setColorAt(0.75, fill);
        ball.setColorAt(1, m_theme.isDark() ? mixed(fill, m_theme.color(ColorRole::Canvas), 0.25) : fill);
        painter.setBrush(ball);
    }
    painter.drawEllipse(node.center, size, size);
    // With larger type a node is smaller, since its words need room: its number then takes more of it.
    const double larger = std::clamp(m_theme.scale(), 1.0, node.term.value() > 999 ? 1.2 : node.term.value() > 99 ? 1.4 : 1.9);
    QFont font = m_theme.font(FontRole::NodeTerm);
    const int least = node.term.value() <= 99 && node.radius >= 13 ? 12 : 9;
    font.setPixelSize(std::max(least, static_cast<int>(node.radius * larger * (node.term.value() > 999 ? 0.36 : 0.5))));
    painter.setFont(font);
    const QColor ink = leads ? m_theme.termText(node.term.value()) : m_theme.termFillText(node.term.value());
    painter.setPen(ink);
    if (node.up && node.showsTerm) // what is down has its cross there
        painter.drawText(QRectF(node.center.x() - r, node.center.y() - r, 2 * r, 2 * r), Qt::AlignCenter, node.isTermKnown ? text::of(node.term) : QStringLiteral("?"));
    if (!node.up) {
        const double arm = r * 0.62;
        painter.setPen(QPen(m_theme.color(ColorRole::Fault), stroke * 1.4, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(node.center + QPointF(-arm, -arm), node.center + QPointF(arm, arm));
        painter.drawLine(node.center + QPointF(-arm, arm), node.center + QPointF(arm, -arm));
    } else if (node.paused) {
        const double w = r * 0.16;
        painter.setPen(Qt::NoPen);
        painter.setBrush(leads ? ink : m_theme.color(ColorRole::Fault));
        for (const double x : {-0.62, 0.46})
            painter.drawRoundedRect(QRectF(node.center.x() + r * x, node.center.y() - r * 0.36, w, r * 0.72), w / 3, w / 3);
    }
}

// The ring drains clockwise from the top: what is left until the node would start an election.
void ClusterPainter::drawTimer(QPainter& painter, const NodeShape& node, Stamps* stamps) const
{
    if (!node.timerLeft || *node.timerLeft <= 0)
        return;
    const double r = node.radius * 1.06;
    const double width = std::max(2.0, node.radius * 0.085);
    if (stamps && r < 120) // a zoomed node would need a large image
        return stamps->arc(painter, node.center, r, width, *node.timerLeft, m_theme.termColor(node.term.value()));
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(m_theme.termColor(node.term.value()), width, Qt::SolidLine, Qt::RoundCap));
    const int span = static_cast<int>(std::lround(*node.timerLeft * 360 * 16));
    painter.drawArc(QRectF(node.center.x() - r, node.center.y() - r, 2 * r, 2 * r), 90 * 16, -span);
}

// A ring of dots cannot be mistaken for a timer that is full. The sign at its top shows that it can be clicked.
void ClusterPainter::drawRingButton(QPainter& painter, const NodeShape& node) const
{
    if (!node.hasRingButton || !node.showsRingButton)
        return;
    const double r = node.radius * 1.06;
    const double width = std::max(2.0, node.radius * 0.085);
    const QColor color = m_theme.color(node.isRingHovered ? ColorRole::Accent : ColorRole::TextMuted);
    if (node.isRingHovered) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(color, width * 1.6));
        painter.drawEllipse(node.center, r, r);
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    constexpr int dots = 28;
    for (int i = 2; i < dots - 1; ++i)
        painter.drawEllipse(node.center + QLineF::fromPolar(r, 90 + 360.0 * i / dots).p2(), width * 0.4, width * 0.4);
    const QPointF top = node.center - QPointF(0, r);
    const double sign = node.radius * 0.19;
    painter.drawEllipse(top, sign, sign);
    painter.setBrush(m_theme.color(ColorRole::Canvas));
    painter.drawPolygon(QPolygonF{{top + QPointF(-0.35, -0.5) * sign, top + QPointF(0.55, 0) * sign, top + QPointF(-0.35, 0.5) * sign}});
}

// Above all that flies: a leader is found among fifty small nodes, too.
void ClusterPainter::drawCrowns(QPainter& painter, const Picture& picture)
{
    constexpr double smallest = 18; // for a node of this radius
    for (const NodeShape& node : picture.nodes) {
        if (const QRectF flag = node.flag(); !flag.isNull() && isExposed(flag.adjusted(-3, -3, 3, 3))) {
            stamp(painter, QStringLiteral("flag %1 %2").arg(static_cast<int>(node.role)).arg(node.term.value()), flag.adjusted(-2, -2, 2, 2),
                  [&](QPainter& on) { drawCandidateFlag(on, node, m_theme); });
        }
        if (!node.up || node.role != Role::Leader)
            continue;
        const QPointF base(node.center.x(), node.center.y() - node.radius * 1.13);
        const double r = std::max(node.radius, smallest);
        const QRectF bounds(base.x() - r / 2, base.y() - r / 2, r, r / 2 + 2);
        if (!isExposed(bounds.adjusted(-1, -1, 1, 1)))
            continue;
        const QColor color = m_theme.termColor(node.term.value());
        stamp(painter, color.name(), bounds, [&](QPainter& on) { drawCrownAt(on, base, r, color, true); });
    }
}

void ClusterPainter::drawCrownAt(QPainter& painter, QPointF base, double radius, const QColor& color, bool filled) const
{
    painter.setPen(QPen(color, 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(filled ? QBrush(color) : QBrush(m_theme.color(ColorRole::Canvas)));
    painter.drawPolygon(crownOn(base, QSizeF(0.66, 0.4) * radius));
}

// A snapshot that arrives: how much of it is here.
void ClusterPainter::drawReceived(QPainter& painter, const NodeShape& node) const
{
    if (!node.received)
        return;
    const QRectF bar(node.center.x() - node.radius * 0.55, node.center.y() + node.radius * 0.46, node.radius * 1.1, std::max(3.0, node.radius * 0.11));
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.color(ColorRole::Track));
    painter.drawRoundedRect(bar, bar.height() / 2, bar.height() / 2);
    painter.setBrush(m_theme.termColor(node.term.value()));
    painter.drawRoundedRect(QRectF(bar.topLeft(), QSizeF(bar.width() * *node.received, bar.height())), bar.height() / 2, bar.height() / 2);
}

} // namespace ui::picture
