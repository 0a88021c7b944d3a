// SPDX-License-Identifier: MIT
#include "ui/spacetime/diagramlegend.h"

#include "ui/spacetime/markpainting.h"
#include "ui/theme/thememanager.h"

#include <QEvent>

#include <algorithm>
#include <array>
#include <variant>

namespace ui {

namespace {

using spacetime::MarkKind;

struct DiagramSymbol {
    std::variant<raft::Role, MarkKind, raft::MessageKind> kind;
    QString name;
};

constexpr int symbolsInColumn = 10;
constexpr double symbolWidth = 26, leastSymbolHeight = 12, usualSymbolHeight = 18; // at scale 1
using SymbolColumn = std::array<DiagramSymbol, symbolsInColumn>;

std::array<SymbolColumn, 2> diagramSymbols()
{
    using raft::MessageKind;
    return {SymbolColumn{{{raft::Role::Leader, DiagramLegend::tr("Leader")},
                          {raft::Role::Candidate, DiagramLegend::tr("Candidate")},
                          {raft::Role::Follower, DiagramLegend::tr("Follower")},
                          {MarkKind::Campaign, DiagramLegend::tr("Starts election")},
                          {MessageKind::RequestVote, QStringLiteral("RequestVote")},
                          {MarkKind::VoteGranted, DiagramLegend::tr("Grants vote")},
                          {MarkKind::VoteRefused, DiagramLegend::tr("Denies vote")},
                          {MessageKind::VoteAccepted, DiagramLegend::tr("Reply, + or −")},
                          {MarkKind::Elected, DiagramLegend::tr("Wins election")},
                          {MarkKind::SteppedDown, DiagramLegend::tr("Steps down")}}},
            SymbolColumn{{{MarkKind::Asked, DiagramLegend::tr("Client's request")},
                          {MarkKind::Appended, DiagramLegend::tr("Appends")},
                          {MarkKind::Durable, DiagramLegend::tr("On disk")},
                          {MessageKind::AppendEntries, QStringLiteral("AppendEntries")},
                          {MessageKind::EntriesAccepted, DiagramLegend::tr("Reply, + or −")},
                          {MarkKind::Committed, DiagramLegend::tr("Commits")},
                          {MarkKind::Answered, DiagramLegend::tr("Reply to client")},
                          {MarkKind::Truncated, DiagramLegend::tr("Deletes entries")},
                          {MessageKind::Heartbeat, DiagramLegend::tr("Heartbeat")},
                          {MarkKind::Stopped, DiagramLegend::tr("Crash or loss")}}}};
}

double widthOfColumn(const SymbolColumn& column, const Theme& theme)
{
    const QFontMetricsF metrics(theme.font(FontRole::Caption));
    double widest = 0;
    for (const DiagramSymbol& symbol : column)
        widest = std::max(widest, metrics.horizontalAdvance(symbol.name));
    return theme.scaled(symbolWidth) + widest + theme.size(SizeRole::GapTiny);
}

void drawDiagramSymbol(QPainter& painter, const DiagramSymbol& symbol, QPointF middle, const Theme& theme)
{
    constexpr std::uint64_t term = 1;
    const double radius = theme.scaled(5);
    auto sprites = spacetime::MarkSprites::shapesOnly(theme);
    if (const auto* mark = std::get_if<MarkKind>(&symbol.kind))
        return sprites.drawMarkAt(painter, middle, *mark, term, radius);
    const QPointF reach(theme.scaled(9), theme.scaled(4));
    const QColor color = theme.termColor(term);
    if (const auto* message = std::get_if<raft::MessageKind>(&symbol.kind)) {
        painter.setPen(color);
        painter.drawLine(middle - QPointF(reach.x(), 0), middle + QPointF(reach.x(), 0));
        return sprites.drawMessageAt(painter, middle, *message, term, radius * 0.9, 0);
    }
    const raft::Role role = std::get<raft::Role>(symbol.kind);
    const QRectF band(middle - reach, middle + reach);
    painter.fillRect(band, role == raft::Role::Leader ? color : theme.termFill(term));
    if (role == raft::Role::Candidate) {
        painter.setPen(QPen(color, 1, Qt::DashLine, Qt::FlatCap));
        painter.setBrush(QBrush(color, Qt::BDiagPattern));
        painter.drawRect(band);
    }
}

} // namespace

DiagramLegend::DiagramLegend(ThemeManager& themes, QWidget* parent) : QWidget(parent), m_themes(themes)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    connect(&themes, &ThemeManager::changed, this, [this] {
        updateGeometry();
        update();
    });
}

QSize DiagramLegend::sizeHint() const
{
    const Theme& theme = m_themes.theme();
    const auto [left, right] = diagramSymbols();
    return QSizeF(widthOfColumn(left, theme) + widthOfColumn(right, theme),
                  symbolsInColumn * theme.scaled(leastSymbolHeight))
        .toSize();
}

void DiagramLegend::paintEvent(QPaintEvent* /*event*/)
{
    const Theme& theme = m_themes.theme();
    QPainter painter(this);
    painter.fillRect(0, 0, 1, height(), theme.color(ColorRole::Border));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(theme.font(FontRole::Caption));
    const double indent = theme.scaled(symbolWidth);
    const double pitch = std::clamp(static_cast<double>(height()) / symbolsInColumn,
                                    theme.scaled(leastSymbolHeight), theme.scaled(usualSymbolHeight));
    QRectF row;
    for (const SymbolColumn& column : diagramSymbols()) {
        row = {row.right(), 0, widthOfColumn(column, theme), pitch};
        for (const DiagramSymbol& symbol : column) {
            drawDiagramSymbol(painter, symbol, {row.left() + indent / 2, row.center().y()}, theme);
            painter.setPen(theme.color(ColorRole::TextMuted));
            painter.drawText(row.adjusted(indent, 0, 0, 0), Qt::AlignVCenter | Qt::TextDontClip, symbol.name);
            row.translate(0, pitch);
        }
    }
}

void DiagramLegend::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        updateGeometry();
    QWidget::changeEvent(event);
}

} // namespace ui
