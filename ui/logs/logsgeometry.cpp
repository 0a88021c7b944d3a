// SPDX-License-Identifier: MIT
#include "ui/logs/logsgeometry.h"

#include "raftcore/analysis/narration/logstrip.h"
#include "raftcore/analysis/narration/lostwrites.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace ui::logs {

using namespace raft;
using namespace raft::trace;

namespace {

double leftOf(Index index, const Measures& m, double scrollX)
{
    const double column = index.value() > m.skipped ? static_cast<double>(index.value() - m.skipped - 1) : -1;
    return m.labelWidth + column * m.pitch() - scrollX;
}

void addNews(RowShape& row, const scene::LogNews& news, const Layout& layout, const Measures& m, double scrollX)
{
    const auto inLane = [&](Index index, Term term) {
        constexpr double rim = 2; // for the frame around them
        const QRectF rect = m.lane > 0 ? QRectF(leftOf(index, m, scrollX), row.top + rim, m.cellWidth, m.lane - 2 * rim)
                                       : QRectF(leftOf(index, m, scrollX), m.cellTop(row.top), m.cellWidth, m.cell);
        return CellShape{.index = index, .term = term, .rect = rect, .durable = true, .entry = {}};
    };
    const auto isVisible = [&](Index index) { return index >= layout.first && index <= layout.last; };
    if (const auto found = news.overwrites.find(row.node); found != news.overwrites.end()) {
        row.overwriteStrength = found->second.strength;
        for (const auto& [index, entry] : found->second.entries) {
            const QRectF place(leftOf(index, m, scrollX), m.cellTop(row.top), m.cellWidth, m.cell);
            const QRectF below(place.left(), place.bottom() + 1, m.cellWidth, m.strip - 1);
            if (isVisible(index) && index > row.foldedTo)
                row.overwritten.push_back({.index = index, .term = entry->term, .rect = m.namesMarks ? below : place, .entry = entry});
        }
    }
    if (const auto found = news.overlays.find(row.node); found != news.overlays.end()) {
        const scene::Overlay& request = found->second;
        OverlayShape overlay{request.verdict, {}, {}, scene::wordsOf(request)};
        if (isVisible(request.prevLogIndex))
            overlay.previous = inLane(request.prevLogIndex, request.prevLogTerm);
        for (std::size_t i = 0; i < request.terms.size(); ++i) {
            if (const Index index = request.prevLogIndex + (i + 1); isVisible(index))
                overlay.entries.push_back(inLane(index, request.terms[i]));
        }
        if (overlay.previous || !overlay.entries.empty())
            row.overlay = std::move(overlay);
    }
    if (const auto found = news.commits.find(row.node); found != news.commits.end()) {
        row.commitStrength = found->second.strength;
        for (const CellShape& cell : row.cells) {
            if (cell.committed && cell.index >= found->second.first && cell.index <= found->second.last)
                row.justCommitted |= cell.rect;
        }
    }
}

} // namespace

const NodeState* comparedWith(const ClusterState& state)
{
    if (const NodeState* leader = state.leader())
        return leader;
    const auto rank = [](const NodeState& node) { return std::tuple(node.up, node.commitIndex, node.log.lastTerm(), node.log.lastIndex()); };
    const auto best = std::max_element(state.nodes.begin(), state.nodes.end(), [&](const NodeState& a, const NodeState& b) { return rank(a) < rank(b); });
    return best == state.nodes.end() ? nullptr : &*best;
}

std::vector<const NodeState*> rowsOf(const ClusterState& state)
{
    std::vector<const NodeState*> rows;
    for (const NodeState& node : state.nodes)
        rows.push_back(&node);
    if (rows.size() > fewRows)
        std::ranges::stable_partition(rows, [](const NodeState* node) { return node->up && node->role == Role::Leader; });
    return rows;
}

Index lastIndexOf(const ClusterState& state)
{
    Index last;
    for (const NodeState& node : state.nodes)
        last = std::max(last, node.log.lastIndex());
    return last;
}

double contentWidth(Index last, const Measures& measures)
{
    return measures.labelWidth + (static_cast<double>(last.value() - measures.skipped) + measures.emptyColumns) * measures.pitch();
}

std::uint64_t skippedFor(Index last)
{
    constexpr std::uint64_t step = 4'000'000; // The columns shift only this rarely.
    return last.value() < 4 * step ? 0 : (last.value() / step - 1) * step;
}

Layout layOut(const ClusterState& state, const Measures& m, QSizeF viewport, double scrollX, double scrollY, const scene::LogNews& news)
{
    Layout layout;
    const double room = std::max(0.0, viewport.width() - m.labelWidth);
    const auto firstColumn = m.skipped + static_cast<std::uint64_t>(std::max(0.0, std::floor(scrollX / m.pitch())));
    const auto columns = static_cast<std::uint64_t>(std::ceil(room / m.pitch())) + 1;
    layout.first = Index(firstColumn + 1);
    layout.last = Index(firstColumn + columns);
    for (Index i = layout.first; i <= layout.last; i = i.next())
        layout.ticks.emplace_back(i, leftOf(i, m, scrollX) + m.cellWidth / 2);

    const NodeState* const leader = state.leader();
    const NodeState* const compared = comparedWith(state);
    const bool hasEntries = !lastIndexOf(state).isZero();
    const scene::LostWrites lost(state);
    const bool isLong = lastIndexOf(state).value() > longLog;
    double top = m.headerHeight - scrollY;
    bool hasNamedQuiet = false;
    for (const NodeState* each : rowsOf(state)) {
        const NodeState& node = *each;
        RowShape row;
        row.node = node.id;
        row.term = node.currentTerm;
        row.up = node.up;
        row.isLeader = leader && node.up && node.role == Role::Leader && node.currentTerm == leader->currentTerm; // A broken Raft can have two.
        row.top = top;
        row.foldedTo = node.log.baseIndex();
        row.snapshotTo = scene::snapshotEndOf(node);
        top += m.rowHeight;
        if (row.top + m.rowHeight < m.headerHeight || row.top > viewport.height()) {
            layout.rows.push_back(std::move(row));
            continue;
        }
        const std::vector<Index> lostHere = lost.keptBy(node);
        const Index to = std::min(layout.last, node.log.lastIndex());
        for (Index i = std::max(layout.first, node.log.firstIndex()); i <= to; i = i.next()) {
            CellShape cell;
            cell.index = i;
            cell.term = node.log.at(i)->term;
            cell.rect = QRectF(leftOf(i, m, scrollX), m.cellTop(row.top), m.cellWidth, m.cell);
            cell.configures = node.log.at(i)->type == EntryType::Configuration;
            cell.isLost = std::ranges::count(lostHere, i) > 0;
            cell.committed = i <= node.commitIndex && !cell.isLost;
            cell.durable = i <= node.durableIndex;
            // What the other one holds only in a snapshot was committed: nothing to compare.
            cell.differs = compared && compared->id != node.id && i >= compared->log.baseIndex() && compared->log.termAt(i) != cell.term;
            if (m.hasCommands())
                cell.entry = node.log.at(i);
            row.cells.push_back(cell);
        }
        addNews(row, news, layout, m, scrollX);
        const auto block = [&](Index from, Index last) {
            const double left = leftOf(from, m, scrollX);
            return QRectF(left, m.cellTop(row.top), leftOf(last, m, scrollX) + m.cellWidth - left, m.cell);
        };
        if (!row.foldedTo.isZero())
            row.fold = block(Index(1), row.foldedTo);
        if (!row.snapshotTo.isZero())
            row.snapshotEnd = leftOf(row.snapshotTo, m, scrollX) + m.cellWidth + m.gap / 2;
        if (node.incoming && node.incoming->total > 0 && node.incoming->index > node.log.lastIndex()) {
            const double share = static_cast<double>(node.incoming->offset) / static_cast<double>(node.incoming->total);
            row.arriving = ArrivingShape{block(node.log.lastIndex().next(), node.incoming->index), std::clamp(share, 0.0, 1.0), node.incoming->index};
        }
        row.showsRuns = isLong && !m.hasCommands();
        if (const Index last = node.log.lastIndex(); last < compared->log.lastIndex() && !row.arriving && (isLong || last.next() < layout.first)) {
            const QRectF inView(m.labelWidth, row.top, room, m.rowHeight);
            row.lag = LagShape{last, distance(last, compared->log.lastIndex()), block(last.next(), compared->log.lastIndex()) & inView};
        }
        row.durableFrom = std::max(m.labelWidth, leftOf(node.log.firstIndex(), m, scrollX));
        row.durableTo = node.durableIndex.isZero() ? row.durableFrom
                                                   : std::max(row.durableFrom, leftOf(node.durableIndex, m, scrollX) + m.cellWidth);
        const auto markAt = [&](Index index) { return IndexMark{index, leftOf(index, m, scrollX) + m.cellWidth / 2}; };
        row.claimsToLead = node.up && node.role == Role::Leader;
        if (node.up && !node.log.lastIndex().isZero())
            row.commit = markAt(node.commitIndex);
        for (const scene::CommitCount& count : scene::commitCountsOf(node, state))
            row.counts.push_back({count, markAt(count.index).x});
        if (leader && !row.isLeader && hasEntries) {
            for (const ProgressView& progress : leader->progress) {
                if (progress.peer != node.id)
                    continue;
                row.next = markAt(std::max(progress.next, Index(1)));
                row.match = markAt(progress.match);
                row.namesProgress = progress.match != leader->log.lastIndex() || !std::exchange(hasNamedQuiet, true);
            }
        }
        layout.rows.push_back(std::move(row));
    }
    return layout;
}

std::vector<CellShape> runsOf(const std::vector<CellShape>& cells)
{
    const auto lookOf = [](const CellShape& cell) { return std::tie(cell.term, cell.committed, cell.inferred, cell.durable, cell.configures, cell.differs, cell.isLost); };
    std::vector<CellShape> runs;
    for (const CellShape& cell : cells) {
        if (!runs.empty() && !cell.configures && lookOf(runs.back()) == lookOf(cell))
            runs.back().rect.setRight(cell.rect.right());
        else
            runs.push_back(cell);
    }
    return runs;
}

QRectF placeLabel(double width, double x, const QRectF& line, const std::vector<QRectF>& taken)
{
    constexpr double gap = 3;
    std::vector<double> lefts{x - width / 2, line.left(), line.right() - width};
    for (const QRectF& other : taken)
        lefts.insert(lefts.end(), {other.left() - gap - width, other.right() + gap});
    std::erase_if(lefts, [&](double left) {
        const auto overlaps = [&](const QRectF& other) { return left < other.right() && left + width > other.left(); };
        return left < line.left() || left > line.right() - width || std::ranges::any_of(taken, overlaps);
    });
    const auto best = std::ranges::min_element(lefts, {}, [&](double left) { return std::abs(left + width / 2 - x); });
    return best == lefts.end() ? QRectF() : QRectF(*best, line.top(), width, line.height());
}

Subject Layout::subjectAt(QPointF point, const Measures& measures) const
{
    for (const RowShape& row : rows) {
        if (point.y() < std::max(row.top, measures.headerHeight) || point.y() >= row.top + measures.rowHeight)
            continue;
        if (point.x() < measures.labelWidth)
            return NodeRef{row.node};
        for (const CellShape& cell : row.cells) {
            if (cell.rect.adjusted(-1, -4, 1, 4).contains(point))
                return EntryRef{row.node, cell.index};
        }
        return NodeRef{row.node};
    }
    return std::monostate{};
}

const RowShape* Layout::snapshotAt(QPointF point) const
{
    constexpr double reach = 3;
    const auto found = std::find_if(rows.begin(), rows.end(), [point](const RowShape& row) {
        if (row.fold.contains(point) || (row.arriving && row.arriving->rect.contains(point)))
            return true;
        const bool isInRow = !row.cells.empty() && point.y() >= row.cells.front().rect.top() - 4 && point.y() <= row.cells.front().rect.bottom();
        return isInRow && !row.snapshotTo.isZero() && std::abs(point.x() - row.snapshotEnd) <= reach;
    });
    return found == rows.end() ? nullptr : &*found;
}

} // namespace ui::logs
