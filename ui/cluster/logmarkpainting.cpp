// SPDX-License-Identifier: MIT
// Entries that land in a node's log, are committed, or have been overwritten.
#include "ui/cluster/clusterpainter.h"

#include <QPainter>

namespace ui::picture {

namespace {

QString commitWord()
{
    return "✓ " + scene::committedWord();
}

} // namespace

void ClusterPainter::drawOverwritten(QPainter& painter, const Cell& cell, bool showsTerm) const
{
    drawCell(painter, cell, showsTerm);
    const double overhang = cell.rect.height() * 0.08;
    const QRectF across = cell.rect.adjusted(-overhang, -overhang, overhang, overhang);
    painter.setPen(QPen(m_theme.color(ColorRole::Text), m_theme.scaled(1.8), Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(across.bottomLeft(), across.topRight());
}

QRectF ClusterPainter::roomForCommitWord(const NodeShape& node) const
{
    QRectF room(QPointF(node.label.left(), node.logRect.bottom() + belowLog),
                sizeOf(commitWord(), FontRole::SmallStrong));
    if (node.side == LabelSide::Left)
        room.moveRight(node.label.right());
    else if (!isRight(node.side))
        room.moveLeft(node.center.x() - room.width() / 2);
    return room;
}

QRectF ClusterPainter::boundsOfCommit(const NodeShape& node) const
{
    if (node.commit.cells.isEmpty())
        return {};
    const QRectF ring = node.commit.cells.adjusted(-5, -5, 5, 5);
    return node.commit.isDecision ? ring | roomForCommitWord(node).marginsAdded(wordsRim) : ring;
}

void ClusterPainter::drawLogMarks(QPainter& painter, const NodeShape& node, const Picture& picture)
{
    if (!node.commit.cells.isEmpty() && isExposed(boundsOfCommit(node))) {
        painter.setOpacity(node.commit.strength);
        const QRectF ring = node.commit.cells.adjusted(-2.5, -2.5, 2.5, 2.5);
        stamp(painter, QStringLiteral("commit"), ring.adjusted(-2, -2, 2, 2), [&](QPainter& on) {
            on.setPen(QPen(m_theme.color(ColorRole::Good), 2.5));
            on.setBrush(Qt::NoBrush);
            on.drawRoundedRect(ring, 5, 5);
        });
        if (node.commit.isDecision && node.overwritten.empty() && picture.roles) {
            if (const QRectF room = roomForCommitWord(node); room.bottom() <= picture.size.height())
                stampWords(painter, room, commitWord(), FontRole::SmallStrong, ColorRole::Good);
        }
    }
    if (!node.overwritten.empty()) {
        painter.setOpacity(node.overwriteStrength);
        for (const Cell& cell : node.overwritten)
            drawOverwritten(painter, cell, node.showsTerm);
        // The word stands on the side that faces away from the node, if the picture has room there.
        const QRectF cells = node.overwritten.front().rect | node.overwritten.back().rect;
        const QString word =
            scene::removedWord(!node.log.empty() && node.log.back().index >= node.overwritten.front().index);
        constexpr double gap = 8;
        QRectF room(QPointF(), sizeOf(word, FontRole::SmallStrong));
        room.moveCenter(cells.center());
        const bool fitsLeft = cells.left() - gap - room.width() >= 0;
        const bool fitsRight = cells.right() + gap + room.width() <= picture.size.width();
        room.moveLeft(!fitsRight || (fitsLeft && node.side == LabelSide::Left)
                          ? cells.left() - gap - room.width()
                          : cells.right() + gap);
        if (picture.roles)
            stampWords(painter, room, word, FontRole::SmallStrong, ColorRole::Text);
    }
    painter.setOpacity(1);
    for (const Cell& cell : node.landing) {
        if (isExposed(cell.rect.adjusted(-2, -2, 2, 2)))
            drawCell(painter, cell, node.showsTerm);
    }
}

} // namespace ui::picture
