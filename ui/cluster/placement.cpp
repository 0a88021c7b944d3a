// SPDX-License-Identifier: MIT
#include "ui/cluster/placement.h"

namespace ui::picture {

Letters lettersOf(Lettering lettering, double scale, int largeCells)
{
    Letters letters;
    letters.scale = scale;
    letters.labelled = lettering != Lettering::None;
    letters.roles = lettering != Lettering::None && lettering != Lettering::Short;
    letters.contents = lettering == Lettering::Contents;
    switch (lettering) {
    case Lettering::Contents:
        letters.cell = 30 * scale;
        letters.cellWidth = 56 * scale;
        letters.cells = 5;
        letters.notes = 2;
        break;
    case Lettering::Large:
        letters.cell = letters.cellWidth = largeCell * scale;
        letters.cells = largeCells;
        letters.notes = 2;
        letters.terms = true;
        break;
    case Lettering::Full:
        letters.cell = letters.cellWidth = 9.5 * scale;
        letters.cells = 12;
        letters.notes = 1;
        break;
    case Lettering::Short:
        letters.cell = letters.cellWidth = 7.5 * scale;
        letters.cells = 9;
        break;
    case Lettering::None: letters.cells = 0; break;
    }
    letters.labelHeight = 18 * scale;
    letters.labelWidth = letters.labelled ? letters.cells * (letters.cellWidth + letters.gap()) : 30 * scale;
    constexpr double widthOfWords = 98; // "S1 pre-candidate" fits, however short the row is.
    if (lettering == Lettering::Large)
        letters.labelWidth = std::max(letters.labelWidth, widthOfWords * scale);
    if (largeCells == 0 && lettering != Lettering::Contents) {
        letters.cell = letters.cellWidth = 0;
        letters.cells = 0;
        letters.labelWidth = (letters.roles ? widthOfWords : 30) * scale;
    }
    return letters;
}

std::vector<double> typeScales(double scale)
{
    constexpr double smallest = 0.72, step = 0.9; // A term is then 9 pixels high.
    std::vector<double> scales{scale};
    while (scales.back() * step >= smallest)
        scales.push_back(scales.back() * step);
    return scales;
}

std::vector<Letters> choicesOfLetters(std::size_t nodes, double scale, bool hasRows)
{
    const int cells = hasRows ? 6 : 0;
    std::vector<Letters> choices;
    for (const double type : nodes <= maxNodesWithLargeCells ? typeScales(scale) : std::vector{scale})
        choices.push_back(lettersOf(Lettering::Large, type, cells));
    for (const Lettering lettering : {Lettering::Full, Lettering::Short, Lettering::None})
        choices.push_back(lettersOf(lettering, scale, cells));
    return choices;
}

QRectF roomOfDisc(QPointF center, double radius)
{
    constexpr double rim = 1.15; // The timer's ring ends here.
    return {center - QPointF(rim, crownReach) * radius, center + QPointF(rim, rim) * radius};
}

} // namespace ui::picture
