// SPDX-License-Identifier: MIT
#include "ui/spacetime/sheetpainter.h"

#include "ui/theme/theme.h"

#include <QFontMetricsF>
#include <QPainter>

#include <array>
#include <unordered_map>

namespace ui::spacetime {

using sequence::Figure;
using sequence::Ink;
using sequence::Type;

namespace {

constexpr double dimOpacity = 0.28;

// Without hinting, the width of a text grows with its size, so the engine can measure once and choose the size later.
QFont fontOf(const Theme& theme, Type type, double em)
{
    QFont font = theme.font(type == Type::Strong ? FontRole::BodyStrong : FontRole::Body);
    font.setHintingPreference(QFont::PreferNoHinting);
    font.setPixelSize(std::max(1, static_cast<int>(type == Type::Small ? em * sequence::smallType : em)));
    return font;
}

QColor colorOf(const Theme& theme, Ink ink, std::uint64_t term)
{
    switch (ink) {
    case Ink::None:
        break;
    case Ink::Ground:
        return theme.color(ColorRole::Surface);
    case Ink::Band:
        return mixed(theme.color(ColorRole::Surface), theme.color(ColorRole::Text),
                     theme.isDark() ? 0.09 : 0.06);
    case Ink::Line:
        return mixed(theme.color(ColorRole::Surface), theme.color(ColorRole::Text), 0.28);
    case Ink::Text:
        return theme.color(ColorRole::Text);
    case Ink::Muted:
        return theme.color(ColorRole::TextMuted);
    case Ink::Good:
        return theme.color(ColorRole::Good);
    case Ink::Fault:
        return theme.color(ColorRole::Fault);
    case Ink::Alarm:
        return theme.color(ColorRole::Alarm);
    case Ink::Focus:
        return theme.color(ColorRole::Accent);
    case Ink::Term:
        return theme.termColor(term);
    case Ink::TermFill:
        return theme.termFill(term);
    case Ink::OnTermFill:
        return theme.termFillText(term);
    }
    return Qt::transparent;
}

QPen penOf(const Figure& figure, const Theme& theme)
{
    if (figure.stroke == Ink::None)
        return Qt::NoPen;
    QPen pen(colorOf(theme, figure.stroke, figure.term), figure.strokeWidth, Qt::SolidLine, Qt::FlatCap,
             Qt::MiterJoin);
    if (figure.dash != sequence::Dash::Solid)
        pen.setDashPattern({figure.dash == sequence::Dash::Dashed ? 4.5 : 1.2, 2.2});
    return pen;
}

} // namespace

sequence::TextWidth textWidthIn(const Theme& theme)
{
    constexpr double em = 100;
    // Few words differ, and shaping one takes longer than placing it.
    struct Ruler {
        QFontMetricsF metrics;
        std::unordered_map<std::string, double> widths{};
    };
    const auto rulers = std::make_shared<std::array<Ruler, 2>>(
        std::array{Ruler{QFontMetricsF(fontOf(theme, Type::Plain, em))},
                   Ruler{QFontMetricsF(fontOf(theme, Type::Strong, em))}});
    return [rulers](const Text& text, Type type) {
        Ruler& ruler = rulers->at(type == Type::Strong ? 1 : 0);
        const auto [known, isNew] = ruler.widths.try_emplace(text.toStdString());
        if (isNew)
            known->second = ruler.metrics.horizontalAdvance(QString(text)) / em;
        return known->second;
    };
}

void paintSheet(QPainter& painter, const sequence::Sheet& sheet, const Theme& theme)
{
    const std::array fonts{fontOf(theme, Type::Plain, sheet.em), fontOf(theme, Type::Strong, sheet.em),
                           fontOf(theme, Type::Small, sheet.em)};
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Figure& figure : sheet.figures) {
        const QRectF box(QPointF(figure.box.left, figure.box.top),
                         QPointF(figure.box.right, figure.box.bottom));
        const QColor fill = colorOf(theme, figure.fill, figure.term);
        QPolygonF points;
        for (const auto [x, y] : figure.points)
            points << QPointF(x, y);
        painter.setOpacity(figure.isDim ? dimOpacity : 1);
        painter.setPen(figure.form == Figure::Form::Words ? QPen(fill) : penOf(figure, theme));
        painter.setBrush(figure.fill == Ink::None ? QBrush() : QBrush(fill));
        switch (figure.form) {
        case Figure::Form::Line:
            for (qsizetype i = 1; i < points.size(); ++i) // Qt draws a single line much faster than a path.
                painter.drawLine(points[i - 1], points[i]);
            break;
        case Figure::Form::Polygon:
            painter.drawPolygon(points);
            break;
        case Figure::Form::Box:
            painter.drawRoundedRect(box, figure.radius, figure.radius);
            break;
        case Figure::Form::Words:
            painter.setFont(fonts.at(static_cast<std::size_t>(figure.type)));
            painter.drawText(box, Qt::AlignCenter | Qt::TextDontClip | Qt::TextSingleLine,
                             QString(figure.text));
            break;
        }
    }
    painter.restore();
}

} // namespace ui::spacetime
