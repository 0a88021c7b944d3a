// SPDX-License-Identifier: MIT
// Traffic that is too fast to follow: one ribbon for each direction, or for each pair of data centers, with a
// cross where packets are lost.
#include "ui/cluster/clusterpainter.h"

#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <array>
#include <cmath>

namespace ui::picture {

namespace {

// Many ribbons are finer and paler, or they would merge. So are those in a full data center.
double calmOf(const Picture& picture)
{
    constexpr double manyRibbons = 24, inFullBoxes = 0.65;
    const bool hasFullBoxes = !picture.pairs.empty() && picture.nodes.size() > 9;
    return std::min(
        hasFullBoxes ? inFullBoxes : 1,
        std::sqrt(manyRibbons / std::max(manyRibbons, static_cast<double>(picture.ribbons.size()))));
}

// As wide as there is traffic that gets through, on a scale that stays calm.
double widthOf(const RibbonShape& ribbon)
{
    return std::min(10.0, 2.0 + 1.3 * std::log2(1.0 + static_cast<double>(ribbon.passing)))
        * (ribbon.faint && ribbon.passing > 0 ? 0.6 : 1.0);
}

// In a large cluster a ribbon is about a pixel wide, and Qt draws hairlines many times faster than polygons,
// provided that the painter is clipped to a rectangle.
bool hasHairlines(const Picture& picture)
{
    return calmOf(picture) < 1 && picture.nodes.size() > 9;
}

void drawRibbonAsLine(QPainter& painter, const RibbonShape& ribbon, QColor color, double calm)
{
    std::array<QPointF, 7> line;
    for (std::size_t i = 0; i < line.size(); ++i)
        line[i] = ribbon.lane.at(ribbon.reach() * static_cast<double>(i) / (line.size() - 1));
    const double ink = (ribbon.faint || ribbon.passing == 0 ? 0.7 : 2.2) * calm * calm
        * painter.device()->devicePixelRatioF();
    color.setAlphaF(static_cast<float>(std::min(1.0, ink)));
    painter.setPen(QPen(color, 0));
    painter.drawPolyline(line.data(), line.size());
}

// It is thin where it begins, which shows its direction.
void drawRibbon(QPainter& painter, const RibbonShape& ribbon, QColor color, double calm)
{
    constexpr qsizetype pieces = 10;
    const double half = widthOf(ribbon) / 2 * calm;
    QPolygonF outline(2 * (pieces + 1));
    for (qsizetype i = 0; i <= pieces; ++i) {
        const double along = static_cast<double>(i) / pieces, share = along * ribbon.reach();
        const double angle = ribbon.lane.bearing(share) * M_PI / 180.0;
        const QPointF across = QPointF(-std::sin(angle), std::cos(angle)) * (half * (0.25 + 0.75 * along));
        outline[i] = ribbon.lane.at(share) + across;
        outline[2 * pieces + 1 - i] = ribbon.lane.at(share) - across;
    }
    color.setAlphaF(static_cast<float>((ribbon.faint && ribbon.passing > 0 ? 0.28 : 0.62) * calm));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(outline);
}

QList<QLineF> crossAt(QPointF at, double arm)
{
    return {{at - QPointF(arm, arm), at + QPointF(arm, arm)},
            {at - QPointF(arm, -arm), at + QPointF(arm, -arm)}};
}

} // namespace

// The counts vary a little from frame to frame. A ribbon keeps its width through that, so steady traffic neither
// trembles nor is drawn again.
void ClusterPainter::keepRibbons(const Picture& picture)
{
    const auto looksAlike = [isFine = hasHairlines(picture)](const RibbonShape& a, const RibbonShape& b) {
        constexpr double unnoticed = 0.2; // of its width
        return a.lane == b.lane && a.term == b.term && a.reach() == b.reach()
            && (isFine ? a.faint == b.faint : std::abs(widthOf(a) / widthOf(b) - 1) < unnoticed);
    };
    if ((picture.ribbons.empty() && !picture.focusLink)
        || (picture.focusLink == m_focusLink && std::ranges::equal(picture.ribbons, m_ribbons, looksAlike)))
        return;
    m_ribbons = picture.ribbons;
    m_focusLink = picture.focusLink;
    m_layerWithRibbons = m_layer;
    QPainter painter(&m_layerWithRibbons);
    painter.setRenderHint(QPainter::Antialiasing);
    drawRibbons(painter, picture);
}

void ClusterPainter::drawRibbons(QPainter& painter, const Picture& picture) const
{
    const double calm = calmOf(picture);
    const auto draw = hasHairlines(picture) && !m_shapesOnly ? drawRibbonAsLine : drawRibbon;
    for (const RibbonShape& ribbon : picture.ribbons)
        draw(painter, ribbon, m_theme.termColor(ribbon.term.value()), calm);
    // The way of the message in focus is a pale trail that widens toward the receiver, because an arrow is a vote.
    if (picture.focusLink) {
        const LinkShape& link = picture.focusLink->link;
        const QPointF side =
            QLineF::fromPolar(std::clamp(picture.radius * 0.2, 3.0, 7.0), 90 - link.bearing(1)).p2();
        QPainterPath trail(link.start);
        trail.quadTo(link.control + side / 2, link.end + side);
        trail.lineTo(link.end - side);
        trail.quadTo(link.control - side / 2, link.start);
        QColor color = m_theme.termColor(picture.focusLink->term.value());
        color.setAlphaF(0.3F);
        painter.fillPath(trail, color);
    }
}

void ClusterPainter::drawBundles(QPainter& painter, const Picture& picture) const
{
    for (const BundleShape& bundle : picture.bundles) {
        const double width = std::min(13.0, 4.0 + std::log2(1.0 + static_cast<double>(bundle.passing)));
        QColor color = m_theme.termColor(bundle.term.value());
        color.setAlphaF(bundle.faint && bundle.passing > 0 ? 0.25F : 0.5F);
        painter.setPen(QPen(color, bundle.faint ? width * 0.7 : width, Qt::SolidLine, Qt::FlatCap));
        if (bundle.passing > 0)
            painter.drawLine(bundle.line);
        if (bundle.passing == 0 && bundle.there)
            painter.drawLine(bundle.line.p1(), bundle.line.pointAt(bundle.there->at));
        if (bundle.passing == 0 && bundle.back)
            painter.drawLine(bundle.line.p2(), bundle.line.pointAt(bundle.back->at));
    }
    for (const PairShape& pair : picture.pairs) {
        if (pair.label.hasFault && std::ranges::contains(picture.bundles, pair.line, &BundleShape::line))
            drawPair(painter, pair); // The bundle would hide it.
    }
    for (const BundleShape& bundle : picture.bundles) {
        for (const auto& loss : {bundle.there, bundle.back}) {
            if (!loss)
                continue;
            const QList<QLineF> cross = crossAt(bundle.line.pointAt(loss->at), m_theme.scaled(4.5));
            painter.setPen(QPen(m_theme.color(ColorRole::Canvas), 5, Qt::SolidLine, Qt::RoundCap));
            painter.drawLines(cross);
            painter.setPen(QPen(m_theme.color(ColorRole::Fault), 2, Qt::SolidLine, Qt::RoundCap));
            painter.drawLines(cross);
        }
    }
}

void ClusterPainter::drawLosses(QPainter& painter, const Picture& picture) const
{
    const double calm = calmOf(picture);
    const double arm = std::max(2.0, m_theme.scaled(3.5) * calm);
    QList<QLineF> crosses;
    for (const RibbonShape& ribbon : picture.ribbons) {
        if (ribbon.lostAt)
            crosses << crossAt(ribbon.lane.at(*ribbon.lostAt), arm);
    }
    if (crosses.isEmpty())
        return;
    painter.setPen(QPen(m_theme.color(ColorRole::Fault), calm < 1 ? 1 : 1.6));
    painter.drawLines(crosses);
}

} // namespace ui::picture
