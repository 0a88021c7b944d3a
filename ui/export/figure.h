// SPDX-License-Identifier: MIT
#pragma once

#include "ui/export/paper.h"
#include "ui/theme/theme.h"

// A figure is a view as it goes into a slide or a handout: on a plain ground, and without empty margins.
namespace ui::exports {

struct Figure {
    QSizeF size;
    Paint paint; // It may draw beyond that size, but only the ground.
};

// Without the empty ground at its edges, apart from a narrow margin. It paints the figure once to find them.
Figure cropped(const Figure& whole, const Theme& theme,
               Qt::Orientations sides = Qt::Horizontal | Qt::Vertical);

// Something that can be drawn on paper: one of the window's views.
struct Motif {
    QString id; // "cluster": kept in settings, and the proposed name of the file
    std::function<QString()> title;
    QSizeF room; // that it needs at scale 1. In a larger figure, its type grows.
    std::function<void(QPainter&, QSizeF, const Theme&)> paint;
    QString banner = {}; // names the rules that differ from the rule set, above the picture
};

inline constexpr QSizeF slideSize(1280, 720);

// It is at most as large as `size`.
Figure figureOf(const Motif& motif, QSizeF size, ThemeKind kind);

} // namespace ui::exports
