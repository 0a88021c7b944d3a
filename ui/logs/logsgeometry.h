// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/lognews.h"
#include "raftcore/analysis/position/fate.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/analysis/why/selection.h"

#include <QRectF>
#include <QSizeF>

#include <algorithm>
#include <optional>
#include <vector>

namespace ui::logs {

// The logs as plain data: one row a node, cells aligned on the global index. Only what is visible is laid out, so a
// log of a million entries costs no more than a short one. Lengths in pixels.

inline constexpr std::size_t fewRows = 9; // Up to this many rows are always visible.

struct Measures {
    double labelWidth = 52;
    double headerHeight = 22;
    double cell = 28;      // its height …
    double cellWidth = 28; // … and its width, which grows and shrinks with the zoom
    double gap = 2;
    double rowHeight = 44;
    double type = 12;      // height of a term's number
    double emptyColumns = 3; // behind the last entry
    std::uint64_t skipped = 0; // indexes before the first column; see skippedFor()
    // Where there is room, a row has a lane above its cells and a strip below them. The lane holds an AppendEntries
    // or a leader's count, and the strip holds the marks of the indexes and the entries that were just deleted.
    double lane = 0, strip = 0;
    bool namesMarks = false; // in the strip
    double key = 0;          // the height of a line under the rows that names them otherwise
    double cellTop(double rowTop) const { return rowTop + (lane > 0 ? rowHeight - strip - cell : (rowHeight - cell) / 2 - 2); }
    double loneType() const { return lane > 0 ? std::max(type, 0.55 * std::min(cell, cellWidth)) : type; } // of a term without a command
    double padding() const { return std::min(cell, 1.5 * type) / 5; } // beside a term that a command follows
    double pitch() const { return cellWidth + gap; }
    bool hasTerms() const { return cellWidth >= 0.6 * cell && cell >= type; } // there is room for a term in a cell …
    bool hasCommands() const { return hasTwoLines() || (hasTerms() && cellWidth >= std::max(lane > 0 ? 0 : 2.2 * cell, 3.6 * type)); } // … and for what it holds
    bool hasTwoLines() const { return cell >= 2.3 * type && cellWidth >= 3 * type; }
    friend bool operator==(const Measures&, const Measures&) = default;
};

struct CellShape {
    raft::Index index;
    raft::Term term;
    QRectF rect;
    bool committed = false;
    bool inferred = false; // not seen to be committed, but Figure 2 says that it should be
    bool durable = false;
    bool configures = false; // the members change with it
    bool differs = false; // from what the leader (or the longest committed log) holds at this index
    raft::EntryPtr entry; // where there is room for its words
    raft::position::Fate fate = raft::position::Fate::Undecided; // which has no mark
    bool isLost = false; // see scene::LostWrites
};

// In a log of more entries, single cells say little, so neighbors that look alike are drawn as one run.
inline constexpr std::uint64_t longLog = 50;

struct LagShape { // how far a log ends before the one that it is compared with
    raft::Index last;
    std::uint64_t entries = 0;
    QRectF room; // where those would stand, as far as that is in view
};

struct ArrivingShape { // a snapshot that comes in chunks, where its entries would stand
    QRectF rect;
    double share = 0; // that is here
    raft::Index to;
};

struct IndexMark {
    raft::Index index;
    double x = 0; // the middle of its column
};

struct OverlayShape { // an AppendEntries; without a lane, its cells lie on those of the row
    scene::Overlay::Verdict verdict = scene::Overlay::Verdict::Open;
    std::optional<CellShape> previous; // at prevLogIndex, unless that is 0
    std::vector<CellShape> entries;
    Text words;
};

struct CountShape {
    scene::CommitCount count;
    double x = 0;
};

struct RowShape {
    raft::NodeId node;
    raft::Term term; // currentTerm, for the label's colour
    bool isLeader = false;
    bool up = false;
    double top = 0;
    std::vector<CellShape> cells;
    bool showsRuns = false;
    std::optional<LagShape> lag;
    double durableFrom = 0, durableTo = 0; // the line under the cells, in pixels; equal = none visible
    std::optional<IndexMark> next, match;  // what the leader has noted for this follower
    bool namesProgress = true;             // Of the followers that have all entries, only the first does.
    std::optional<IndexMark> commit;
    bool claimsToLead = false;             // also in an old term
    std::vector<CountShape> counts;
    std::optional<OverlayShape> overlay;
    QRectF fold;            // the block in place of what is no more in the log; it may reach far to the left of what is visible
    raft::Index foldedTo;   // it stands for the entries up to here; 0 = none
    raft::Index snapshotTo; // the newest snapshot reaches to here, which may be further; 0 = there is none …
    double snapshotEnd = 0; // … and ends at this x
    std::optional<ArrivingShape> arriving;
    std::vector<CellShape> overwritten; // a moment ago; each has its entry, and is in the strip if that names its marks
    QRectF justCommitted;               // around those cells; empty if there are none
    double overwriteStrength = 0, commitStrength = 0;
};

struct Layout {
    std::vector<RowShape> rows;
    std::vector<std::pair<raft::Index, double>> ticks; // index and the middle of its column
    raft::Index first, last;                           // of the visible range
    Subject subjectAt(QPointF point, const Measures& measures) const;
    const RowShape* snapshotAt(QPointF point) const; // whose snapshot ends there, stands there or arrives there; null: none
};

// The log that others are compared with: the leader's, else the most up to date one of those that committed most. Null only without nodes.
const raft::trace::NodeState* comparedWith(const raft::trace::ClusterState& state);
// The nodes from the top row down. A cluster that is too large to be seen at once has its leaders first.
std::vector<const raft::trace::NodeState*> rowsOf(const raft::trace::ClusterState& state);
// The width in pixels of all entries up to `last`, with room for a few more.
double contentWidth(raft::Index last, const Measures& measures);
// A scroll bar counts pixels in an int. So of very large indexes, as a restored cluster has them, only the newest
// millions get a column.
std::uint64_t skippedFor(raft::Index last);
raft::Index lastIndexOf(const raft::trace::ClusterState& state);
// `scrollX`, `scrollY`: how far the content is scrolled, in pixels.
Layout layOut(const raft::trace::ClusterState& state, const Measures& measures, QSizeF viewport, double scrollX, double scrollY,
              const scene::LogNews& news = {});

// Each run is like its first cell, and its rectangle covers the others.
std::vector<CellShape> runsOf(const std::vector<CellShape>& cells);

// Places a label in a line, as near to `x` as the things that are `taken` allow. Empty if it has no room.
QRectF placeLabel(double width, double x, const QRectF& line, const std::vector<QRectF>& taken);

} // namespace ui::logs
