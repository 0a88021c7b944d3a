// SPDX-License-Identifier: MIT
#include "ui/theme/choices.h"

#include "ui/theme/theme.h"

#include <QPainter>

#include <algorithm>
#include <numbers>

namespace ui {

namespace {

template <class Matches>
std::optional<std::size_t> find(const std::vector<Choices::Choice>& all, Matches matches)
{
    const auto found = std::ranges::find_if(all, matches, &Choices::Choice::target);
    return found == all.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - all.begin()));
}

void drawSign(QPainter& painter, QPointF center, double size, Choices::Mark mark, const Theme& theme)
{
    const QColor color = painter.pen().color();
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawEllipse(center, size, size);
    painter.setPen(
        QPen(theme.color(ColorRole::Canvas), size / 3.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    const auto at = [&](double x, double y) { return center + QPointF(x, y) * size; };
    if (mark == Choices::Mark::Right) {
        painter.drawPolyline(QPolygonF{at(-0.45, 0.05), at(-0.1, 0.4), at(0.45, -0.3)});
    } else if (mark == Choices::Mark::Wrong) {
        painter.drawLine(at(-0.35, -0.35), at(0.35, 0.35));
        painter.drawLine(at(-0.35, 0.35), at(0.35, -0.35));
    } else {
        painter.drawEllipse(center, size / 5, size / 5);
    }
}

} // namespace

std::optional<std::size_t> Choices::ofNode(const raft::NodeId& node) const
{
    return find(all, [&node](const auto& target) { return target.node == node; });
}

std::optional<std::size_t> Choices::ofEntry(raft::Index index, raft::Term term) const
{
    return find(all, [&](const auto& target) {
        return target.index == index && (target.term == raft::Term() || target.term == term);
    });
}

bool Choices::take(std::optional<std::size_t> answer) const
{
    if (!pick || !answer)
        return false;
    const auto chosen = pick; // The call gives the view new choices, which replace these.
    chosen(*answer);
    return true;
}

void Choices::draw(QPainter& painter, std::optional<std::size_t> answer, const QRectF& around, double radius,
                   const Theme& theme) const
{
    const Mark mark = answer ? all.at(*answer).mark : Mark::None;
    if (mark == Mark::None)
        return;
    const ColorRole role = mark == Mark::Right ? ColorRole::Good
        : mark == Mark::Wrong                  ? ColorRole::Fault
                                               : ColorRole::Accent;
    const bool isOffered = mark == Mark::Offered;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(
        QPen(theme.color(role), theme.scaled(isOffered ? 1.5 : 3), isOffered ? Qt::DotLine : Qt::SolidLine));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(around, radius, radius);
    if (!isOffered) {
        const double inset = radius * (1 - (1 / std::numbers::sqrt2)); // to the middle of the rounded corner
        drawSign(painter, around.topRight() + QPointF(-inset, inset),
                 std::clamp(around.height() / 6, theme.scaled(5), theme.scaled(11)), mark, theme);
    }
    painter.restore();
}

} // namespace ui
