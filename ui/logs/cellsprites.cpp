// SPDX-License-Identifier: MIT
#include "ui/logs/cellsprites.h"

#include "raftcore/analysis/narration/scene.h"

#include <QPainter>

#include <cmath>

namespace ui::logs {

namespace {

constexpr std::size_t mostSprites = 400;
constexpr double margin = 2; // around a cell, for its soft edge

} // namespace

void CellSprites::use(const Theme& theme, const Measures& measures, double ratio)
{
    if (theme == m_theme && measures == m_measures && ratio == m_ratio && termWord() == m_termWord)
        return;
    m_pixmaps.clear();
    m_theme = theme;
    m_measures = measures;
    m_ratio = ratio;
    m_termWord = termWord();
}

void CellSprites::draw(QPainter& painter, const CellShape& cell, const std::function<void(QPainter&)>& paint)
{
    if (m_pixmaps.size() > mostSprites)
        m_pixmaps.clear();
    const std::string words = cell.entry ? scene::wordsOf(*cell.entry).toStdString() : std::string();
    QPixmap& sprite = m_pixmaps[{cell.term, cell.committed, cell.inferred, cell.durable, cell.configures, cell.repeatsTerm, std::lround(cell.rect.width()), words}];
    if (sprite.isNull()) {
        const QSizeF size = cell.rect.size() + QSizeF(2 * margin, 2 * margin);
        sprite = QPixmap((size * m_ratio).toSize());
        sprite.setDevicePixelRatio(m_ratio);
        sprite.fill(Qt::transparent);
        QPainter on(&sprite);
        on.setRenderHint(QPainter::Antialiasing);
        on.translate(QPointF(margin, margin) - cell.rect.topLeft());
        paint(on);
    }
    const QPointF corner = cell.rect.topLeft() - QPointF(margin, margin);
    painter.drawPixmap(QPointF(std::round(corner.x()), std::round(corner.y())), sprite);
}

} // namespace ui::logs
