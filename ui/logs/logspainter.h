// SPDX-License-Identifier: MIT
#pragma once

#include "ui/logs/cellsprites.h"
#include "ui/logs/logsgeometry.h"
#include "ui/theme/theme.h"

#include <optional>

class QFontMetricsF;
class QPainter;

namespace ui::logs {

// The zoom makes cells wider or narrower, in steps of two fifths; 0 = square.
inline constexpr int narrowestZoom = -5, widestZoom = 6;
Measures measuresOf(const Theme& theme, int zoom = 0);
// Smaller, as far as all rows need it to have room in this height: of a few nodes down to where colours can still be told
// apart, of many down to where terms can still be read.
Measures fitted(const Measures& measures, std::size_t rows, double height);
// The same, but with a lane and a strip in each row, or at least a key, as far as the height allows.
Measures fittedWithLanes(const Measures& measures, std::size_t rows, double height);
inline constexpr double namedRow = 62, fullRow = 80; // at scale 1: with the names of its marks, and with commands too
// Short logs get larger cells, which fill a panel of this size. They leave columns empty only if the widest command fits.
// The zoom is applied to the result.
Measures grown(const Measures& measures, int zoom, std::size_t rows, raft::Index last, QSizeF room, double commandWidth = 0);
// The command as far as it fits into this width.
QString commandIn(const QString& command, const QFontMetricsF& metrics, double width);

void drawBadge(QPainter& painter, const Theme& theme, const QRectF& disc, const QColor& color, raft::position::Fate fate); // ✓, ✕ or ?
void drawFate(QPainter& painter, const Theme& theme, const QRectF& cell, raft::position::Fate fate); // on its upper right corner

struct Marked { // what a person is at; nothing in a picture
    Subject selected, hovered;
    std::optional<raft::NodeId> node; // whose row is selected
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
    void drawSnapshot(const RowShape& row) const;
    void drawArriving(const RowShape& row) const;
    void drawPlate(const QRectF& seen, const QString& words) const;
    void drawLag(const RowShape& row) const;
    void drawCell(const CellShape& cell) const; // or a run
    void drawChoice(const CellShape& cell, const raft::NodeId& node) const;
    void drawNews(const RowShape& row) const;
    void drawBody(const CellShape& cell) const;
    void drawTerm(const CellShape& cell) const;
    void drawWords(const CellShape& cell) const;

    // mechanismpainting.cpp
    enum class Sign : std::uint8_t { Match, Next, Commit };
    void drawLane(const RowShape& row) const;
    void drawLaneCell(const CellShape& cell, const QColor& fill, const QColor& ink) const;
    QRectF drawOverlay(const RowShape& row) const;
    QRectF drawOverwritten(const RowShape& row) const; // returns the room that they take
    QRectF drawVerdict(const QRectF& compared, scene::Overlay::Verdict verdict) const;
    void drawMarks(const RowShape& row) const;
    void drawSign(Sign sign, const QRectF& box) const;
    void drawKey(const Layout& layout) const;
    QColor colorOf(Sign sign) const;
    double useLabelFont(double height, const QString& words) const; // returns their width

    QPainter& m_painter;
    const Theme& m_theme;
    const Measures& m_measures;
    QSizeF m_size;
    Marked m_marked;
    CellSprites* m_sprites;
};

} // namespace ui::logs
