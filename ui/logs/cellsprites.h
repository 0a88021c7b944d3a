// SPDX-License-Identifier: MIT
#pragma once

#include "ui/logs/logsgeometry.h"
#include "ui/theme/theme.h"

#include <QPixmap>

#include <functional>
#include <map>
#include <tuple>

class QPainter;

namespace ui::logs {

// Most cells on a screen look alike: each look is drawn once and then copied, ten times as fast. GUI thread.
class CellSprites {
public:
    void use(const Theme& theme, const Measures& measures, double ratio); // of the device's pixels; forgets what looked otherwise
    // `paint` draws the cell at its own place.
    void draw(QPainter& painter, const CellShape& cell, const std::function<void(QPainter&)>& paint);

private:
    using Look = std::tuple<raft::Term, bool, bool, bool, bool, bool, long, std::string>;

    std::map<Look, QPixmap> m_pixmaps;
    Theme m_theme;
    Measures m_measures;
    double m_ratio = 0;
    QString m_termWord; // It changes with the language.
};

} // namespace ui::logs
