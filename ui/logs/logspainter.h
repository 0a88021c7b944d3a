// SPDX-License-Identifier: MIT
#pragma once

#include "ui/logs/cellsprites.h"
#include "ui/logs/logsgeometry.h"
#include "ui/theme/theme.h"

class QPainter;

namespace ui::logs {

void drawBadge(QPainter& painter, const Theme& theme, const QRectF& disc, const QColor& color, raft::position::Fate fate); // ✓, ✕ or ?
void drawFate(QPainter& painter, const Theme& theme, const QRectF& cell, raft::position::Fate fate); // on its upper right corner

struct Marked { // what a person is at; nothing in a picture
    Subject selected, hovered;
};

// Draws logs that were laid out, on whatever it is given: the screen or a file. With sprites it copies cells that look alike;
// in a file each stays a shape.
class LogsPainter {
public:
    LogsPainter(QPainter& painter, const Theme& theme, const Measures& measures, QSizeF size, const Marked& marked, CellSprites* sprites = nullptr)
        : m_painter(painter), m_theme(theme), m_measures(measures), m_size(size), m_marked(marked), m_sprites(sprites)
    {
    }

    void draw(const Layout& layout);

private:
    void drawHeader(const Layout& layout) const;
    void drawGround(const RowShape& row) const;
    void drawRow(const RowShape& row) const;
    void drawUnknown(const RowShape& row) const;
    void drawSnapshot(const RowShape& row) const;
    void drawArriving(const RowShape& row) const;
    void drawPlate(const QRectF& seen, const QString& words) const;
    void drawEnd(const RowShape& row) const;
    void drawCell(const CellShape& cell) const; // or a run
    void drawChoice(const CellShape& cell, const raft::NodeId& node) const;
    void drawNews(const RowShape& row) const;
    void drawBody(const CellShape& cell) const;
    void drawWords(const CellShape& cell, const QColor& ink) const;
    double drawTerm(const CellShape& cell, const QRectF& room, Qt::Alignment align) const; // returns its width

    // focuspainting.cpp
    void drawOverwritten(const RowShape& row) const;
    void drawFrame(const FramedCell& frame) const;
    void drawMarks(const RowShape& row) const;
    void drawLine(const QRectF& line, const QString& words, FontRole font, ColorRole color) const;
    void drawStrip(const StripShape& strip) const;
    void drawChecks(const StripShape& strip) const;
    void drawFooter(const Layout& layout) const;

    QPainter& m_painter;
    const Theme& m_theme;
    const Measures& m_measures;
    QSizeF m_size;
    Marked m_marked;
    CellSprites* m_sprites;
};

} // namespace ui::logs
