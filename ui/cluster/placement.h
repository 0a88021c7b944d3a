// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <QPointF>
#include <QRectF>
#include <QSizeF>

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace ui::picture {

inline constexpr double selectionRing = 1.24; // of a node's radius; labels stand outside of it
inline constexpr double labelGap = 1.28;      // of a node's radius, and labelMargin more
inline constexpr double labelMargin = 6;
inline constexpr double crownReach = 1.62;    // of a node's radius: from its middle to above its crown
inline constexpr double largeCell = 19;       // at scale 1; it has room for a term
inline constexpr std::size_t maxNodesWithLargeCells = 9;
inline constexpr double belowLog = 5;         // at scale 1: from a log to the notes under it
inline constexpr double noteHeight = 14;

// Where a node's name and log stand: outside of the ring, where no message flies.
enum class LabelSide : std::uint8_t { Below, Above, Left, Right, BelowLeft, BelowRight };

enum class Arrangement : std::uint8_t { Ring = 0, Grid = 1, Free = 3 }; // The settings store these numbers.

// How much is told beside a node, from much to nothing.
enum class Lettering : std::uint8_t { Contents, Large, Full, Short, None };

// The words and cells beside a node, in pixels. Type keeps its size however near or far one looks.
struct Letters {
    double scale = 1;       // of the type; less than the theme's where room is short
    double labelHeight = 0; // name and role
    double labelWidth = 0;  // name, role and log
    double cell = 0;        // height of the small log's cells, below the name …
    double cellWidth = 0;   // … and their width
    int cells = 10;         // how many of them have room; with 0, a node has no row of entries
    int notes = 0;          // lines below the log, which are kept free for a note
    bool labelled = true;   // room for names with logs; else a short name alone
    bool roles = true;      // room for the role beside the name
    bool terms = false;     // room for an entry's term in its cell
    bool contents = false;  // room for what the entries hold
    double gap() const { return contents ? 3 : std::max(1.0, cell * 0.12); } // between cells
    double head() const { return labelHeight + (cell > 0 ? gap() + cell : 0); } // height of the name and the log
    double block() const { return labelled ? head() + ((cell > 0 ? belowLog : 0) + notes * noteHeight) * scale : labelHeight; }
};
Letters lettersOf(Lettering lettering, double scale, int largeCells = 6); // with 0, no lettering but Contents has a row
std::vector<double> typeScales(double scale); // from that one down to the smallest that can be read
std::vector<Letters> choicesOfLetters(std::size_t nodes, double scale, bool hasRows); // from much to nothing

QRectF roomOfDisc(QPointF center, double radius); // with its timer and a crown

// Where the nodes stand, in the order in which they were given.
struct Placement : Letters {
    std::vector<QPointF> centers;
    std::vector<LabelSide> sides;
    std::vector<double> shifts; // of each node's words, down from their usual place; may be empty
    double shiftOf(std::size_t i) const { return i < shifts.size() ? shifts[i] : 0; }
    std::vector<QRectF> boxes;  // of the data centers
    QPointF middle;    // of the ring
    double radius = 0; // of a node
};

QRectF wordsAt(const Placement& placement, std::size_t i); // the room for a node's name, log and notes

// On an ellipse that fills the room, the first one at the top, clockwise. `labelled`: names and logs are wanted; where they
// would run into each other they are left out.
Placement placeOnRing(std::size_t nodes, QSizeF size, double scale, bool labelled, bool hasRows = true);

// In rows, from the left, each with its words below.
Placement placeInGrid(std::size_t nodes, QSizeF size, double scale, bool hasRows = true);
double radiusInRows(std::size_t nodes, QSizeF room, const Letters& letters);
std::vector<QPointF> centersInRows(std::size_t nodes, const QRectF& room, const Placement& placement);

// In one box for each data center. `boxOfNode` has the number of each node's box.
Placement placeInBoxes(const std::vector<std::size_t>& boxOfNode, QSizeF size, double scale, bool hasRows);
double titleHeightOf(double boxWidth, double scale); // A narrow box has its verdict under its name.

} // namespace ui::picture
