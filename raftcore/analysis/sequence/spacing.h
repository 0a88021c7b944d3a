// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/sequence/plot.h"

// Gives the beats of a plot their places. All lengths here are ems.
namespace ui::sequence {

inline constexpr double lineHeight = 1.25;
inline constexpr double symbolHeight = 1.3;
inline constexpr double barHeight = 0.56;  // of a lane
inline constexpr double stepGap = 0.4;     // from one step to the next, at least
inline constexpr double labelMargin = 0.2; // to the left and right of words
inline constexpr double crossSize = 0.75, dotSize = 0.4;

// Where the lanes and the rows above and below them are.
struct Grid {
    // The words of a note or an arrow fit between the symbols of two lanes.
    static constexpr double smallestPitch = lineHeight + symbolHeight + 0.05;

    double left = 0;  // where the lanes begin, after their names
    double start = 0; // where the first beat may stand, after the terms that the lanes begin with
    double right = 0;
    double top = 0; // the first lane
    double pitch = smallestPitch;
    std::size_t lanes = 0;

    [[nodiscard]] static double heightFor(std::size_t lanes);
    [[nodiscard]] double yOf(std::size_t lane) const { return top + pitch * static_cast<double>(lane); }
    [[nodiscard]] double incidentsY() const
    {
        return top - (symbolHeight + lineHeight) / 2 - lineHeight - 0.02;
    }
    [[nodiscard]] double timesY() const { return yOf(lanes - 1) + symbolHeight / 2 + 1.5 * lineHeight; }
    [[nodiscard]] double restY() const { return timesY() + lineHeight + 0.1; }
};

Grid gridOf(const View& view, const std::vector<Lane>& lanes, double em);

struct Label {
    const Words* words = nullptr;
    Box box;
};

struct PlacedBeat {
    double x = 0;     // Its symbol or band begins here.
    double width = 0; // of that
    std::optional<Label> label{};
};

struct PlacedArrow {
    std::size_t arrow = 0;
    Point tail, tip;
    bool hasTip = true; // Otherwise its end lies beyond the sheet, or in the future.
    std::optional<Label> label{};
};

// No two labels overlap, and x never falls from one beat to the next.
struct Spacing {
    std::vector<PlacedBeat> beats;
    std::vector<PlacedArrow> arrows;
    double right = 0; // of everything
};

// Places the beats from `first` up to `end`, as far left as their words allow. `slack` is at least 1, and widens the
// gaps between steps. It gives up as soon as they pass the grid's right edge.
Spacing spaced(const Plot& plot, const Grid& grid, std::size_t first, std::size_t end, double slack = 1);
// Moves each name along its arrow, and each note around its symbol, to where the fewest other arrows run through it. The spacing must begin with the first beat.
void untangle(const Plot& plot, const Grid& grid, Spacing& spacing);

double widthOfSymbol(const Note& note);
bool crosses(Point from, Point to, const Box& box);

} // namespace ui::sequence
