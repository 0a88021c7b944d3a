// SPDX-License-Identifier: MIT
// Entries that land in a node's log, are committed, or have been overwritten.
#include "ui/cluster/clusterpainter.h"

#include <QPainter>

namespace ui::picture {

void ClusterPainter::drawOverwritten(QPainter& painter, const Cell& cell, bool showsTerm) const
{
    drawCell(painter, cell, showsTerm);
    const double overhang = cell.rect.height() * 0.08;
    const QRectF across = cell.rect.adjusted(-overhang, -overhang, overhang, overhang);
    painter.setPen(QPen(m_theme.color(ColorRole::Text), m_theme.scaled(1.8), Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(across.bottomLeft(), across.topRight());
}

QRectF ClusterPainter::boundsOfCommit(const NodeShape& node)
{
    return node.commit.cells.isEmpty() ? QRectF() : node.commit.cells.adjusted(-5, -5, 5, 5);
}

void ClusterPainter::drawLogMarks(QPainter& painter, const NodeShape& node)
{
    if (!node.commit.cells.isEmpty() && isExposed(boundsOfCommit(node))) {
        painter.setOpacity(node.commit.strength);
        const QRectF ring = node.commit.cells.adjusted(-2.5, -2.5, 2.5, 2.5);
        stamp(painter, QStringLiteral("commit"), ring.adjusted(-2, -2, 2, 2), [&](QPainter& on) {
            on.setPen(QPen(m_theme.color(ColorRole::Good), 2.5));
            on.setBrush(Qt::NoBrush);
            on.drawRoundedRect(ring, 5, 5);
        });
    }
    if (!node.overwritten.empty()) {
        painter.setOpacity(node.overwriteStrength);
        for (const Cell& cell : node.overwritten)
            drawOverwritten(painter, cell, node.showsTerm);
    }
    painter.setOpacity(1);
    for (Cell cell : node.landing) {
        cell.rect = QRect(cell.rect.topLeft().toPoint(),
                          cell.rect.size().toSize()); // so that it keeps its stamp on its way
        if (isExposed(cell.rect.adjusted(-2, -2, 2, 2)))
            stampCell(painter, cell, node.showsTerm);
    }
}

} // namespace ui::picture
