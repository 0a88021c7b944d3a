// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/fate.h"
#include "raftcore/trace/clusterstate.h"
#include "raftcore/analysis/why/selection.h"
#include "ui/logs/measures.h"

#include <QRectF>
#include <QSizeF>

#include <algorithm>
#include <optional>
#include <vector>

namespace ui::logs {

// The logs as plain data: one row a node, cells aligned on the global index. Only what is visible is laid out, so a
// log of a million entries costs no more than a short one. Lengths in pixels.

struct CellShape {
    raft::Index index;
    raft::Term term;
    QRectF rect;
    bool committed = false;
    bool inferred = false; // not seen to be committed, but Figure 2 says that it should be
    bool durable = false;
    bool configures = false; // the members change with it
    raft::EntryPtr entry; // where there is room for its words
    raft::position::Fate fate = raft::position::Fate::Undecided; // which has no mark
    bool repeatsTerm = false; // It continues a run of its term, which has named it.
};

// In a log of more entries, single cells say little, so neighbors that look alike are drawn as one run.
inline constexpr std::uint64_t longLog = 50;

struct ArrivingShape { // a snapshot that comes in chunks, where its entries would stand
    QRectF rect;
    double share = 0; // that is here
    raft::Index to;
};

struct FramedCell { // one that a check or a count looks at; it may be empty
    enum class Tone : std::uint8_t { Open, Good, Bad };
    QRectF rect;
    Tone tone = Tone::Open;
};

FramedCell::Tone toneOf(scene::Overlay::Verdict verdict);

struct StripShape { // the AppendEntries in focus, under the same indexes as the logs
    scene::Strip words;
    double top = 0;
    std::optional<CellShape> previous; // at prevLogIndex, unless that is 0 or out of view
    std::vector<CellShape> entries;
    QRectF conflict; // the one of those that replaces an entry
};

struct RowShape {
    raft::NodeId node;
    raft::Term term; // currentTerm, for the crown's colour
    bool isLeader = false; // also of an old term
    bool up = false;
    bool isInFocus = false;
    bool isHearsay = false;        // Its cells are what a leader knows of it, …
    QRectF unknown;                // … and this is the rest of its row.
    bool isTakenForLeader = false;
    double top = 0;
    std::vector<CellShape> cells;
    bool showsRuns = false;
    raft::Index endsBefore; // its last index, if its whole log is to the left of what is in view
    std::optional<double> next, match; // the middles of the columns that the leader in focus keeps for this follower
    QRectF fold;            // the block in place of what is no more in the log; it may reach far to the left of what is visible
    raft::Index foldedTo;   // it stands for the entries up to here; 0 = none
    raft::Index snapshotTo; // the newest snapshot reaches to here, which may be further; 0 = there is none …
    double snapshotEnd = 0; // … and ends at this x
    std::optional<ArrivingShape> arriving;
    std::vector<CellShape> overwritten; // a moment ago; each has its entry
    QRectF justCommitted;               // around those cells; empty if there are none
    double overwriteStrength = 0, commitStrength = 0;
};

struct Layout {
    std::vector<RowShape> rows;
    std::vector<std::pair<raft::Index, double>> ticks; // index and the middle of its column
    raft::Index first, last;                           // of the visible range
    std::vector<FramedCell> frames;
    double footerTop = 0; // The rows end here.
    std::vector<scene::LogNote> notes;
    std::optional<StripShape> strip;
    Subject subjectAt(QPointF point, const Measures& measures) const;
    const RowShape* snapshotAt(QPointF point) const; // whose snapshot ends there, stands there or arrives there; null: none
};

// The log that others are compared with: the leader's, else the most up to date one of those that committed most. Null only without nodes.
const raft::trace::NodeState* comparedWith(const raft::trace::ClusterState& state);
// The width in pixels of all entries up to `last`, with room for a few more.
double contentWidth(raft::Index last, const Measures& measures);
// A scroll bar counts pixels in an int. So of very large indexes, as a restored cluster has them, only the newest
// millions get a column.
std::uint64_t skippedFor(raft::Index last);
raft::Index lastIndexOf(const raft::trace::ClusterState& state);
// `scrollX`, `scrollY`: how far the content is scrolled, in pixels.
Layout layOut(const raft::trace::ClusterState& state, const Measures& measures, QSizeF viewport, double scrollX, double scrollY,
              const scene::Scene& scene = {});

// Each run is like its first cell, and its rectangle covers the others.
std::vector<CellShape> runsOf(const std::vector<CellShape>& cells);

// Places a label in a line, as near to `x` as the things that are `taken` allow. Empty if it has no room.
QRectF placeLabel(double width, double x, const QRectF& line, const std::vector<QRectF>& taken);

} // namespace ui::logs
