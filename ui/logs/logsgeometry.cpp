// SPDX-License-Identifier: MIT
#include "ui/logs/logsgeometry.h"

#include "raftcore/analysis/narration/logstrip.h"
#include "raftcore/analysis/narration/viewpoint.h"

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

QRectF cellAt(Index index, double rowTop, const Measures& m, double scrollX)
{
    return {leftOf(index, m, scrollX), m.cellTop(rowTop), m.cellWidth, m.cell};
}

bool isVisible(Index index, const Layout& layout)
{
    return index >= layout.first && index <= layout.last;
}

// The cells that the check compares are framed alike, in the strip and in the receiver's row.
void addStrip(Layout& layout, const scene::Strip& words, const Measures& m, double scrollX)
{
    const scene::Overlay& request = words.request;
    StripShape strip{words, layout.footerTop + static_cast<double>(m.notes) * m.line, {}, {}, {}};
    const auto receiver = std::ranges::find(layout.rows, request.to, &RowShape::node);
    const auto carried = [&](Index index) { return cellAt(index, strip.top + m.line, m, scrollX); };
    const auto frame = [&](Index index, FramedCell::Tone tone) {
        if (receiver != layout.rows.end() && isVisible(index, layout))
            layout.frames.push_back({cellAt(index, receiver->top, m, scrollX), tone});
    };
    if (isVisible(request.prevLogIndex, layout))
        strip.previous = CellShape{.index = request.prevLogIndex, .term = request.prevLogTerm, .rect = carried(request.prevLogIndex), .entry = {}};
    if (request.verdict != scene::Overlay::Verdict::OldTerm)
        frame(request.prevLogIndex, toneOf(request.verdict));
    for (std::size_t i = 0; i < request.entries.size(); ++i) {
        const EntryPtr& entry = request.entries[i];
        if (const Index index = request.prevLogIndex + (i + 1); isVisible(index, layout))
            strip.entries.push_back({.index = index, .term = entry->term, .rect = carried(index), .durable = true, .configures = entry->type == EntryType::Configuration, .entry = entry});
    }
    if (request.replaced && isVisible(request.replaced->first, layout))
        strip.conflict = carried(request.replaced->first);
    layout.strip = std::move(strip);
}

void addFocus(Layout& layout, const scene::Scene& scene, const Measures& m, double scrollX)
{
    const auto middleOf = [&](Index index) { return isVisible(index, layout) ? std::optional(leftOf(index, m, scrollX) + m.cellWidth / 2) : std::nullopt; };
    const bool isUsual = scene.focus.source == scene::Focus::Source::Usual;
    for (RowShape& row : layout.rows) {
        row.isInFocus = isUsual ? scene.strip && scene.strip->request.to == row.node : scene.focus.has(row.node);
        if (const auto mark = std::ranges::find(scene.marks, row.node, &scene::ProgressMark::follower); mark != scene.marks.end()) {
            row.next = middleOf(mark->next);
            row.match = middleOf(mark->match);
        }
        if (scene.counted && isVisible(scene.counted->index, layout) && std::ranges::contains(scene.counted->holders, row.node))
            layout.frames.push_back({cellAt(scene.counted->index, row.top, m, scrollX)});
    }
    layout.notes = scene.logNotes;
    if (scene.strip)
        addStrip(layout, *scene.strip, m, scrollX);
}

void addNews(RowShape& row, const scene::LogNews& news, const Layout& layout, const Measures& m, double scrollX)
{
    if (const auto found = news.overwrites.find(row.node); found != news.overwrites.end()) {
        row.overwriteStrength = found->second.strength;
        for (const auto& [index, entry] : found->second.entries) {
            if (isVisible(index, layout) && index > row.foldedTo)
                row.overwritten.push_back({.index = index, .term = entry->term, .rect = cellAt(index, row.top, m, scrollX), .durable = true, .entry = entry});
        }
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

FramedCell::Tone toneOf(scene::Overlay::Verdict verdict)
{
    using enum scene::Overlay::Verdict;
    return verdict == Match ? FramedCell::Tone::Good : verdict == Open ? FramedCell::Tone::Open : FramedCell::Tone::Bad;
}

const NodeState* comparedWith(const ClusterState& state)
{
    if (const NodeState* leader = state.leader())
        return leader;
    const auto rank = [](const NodeState& node) { return std::tuple(node.up, node.commitIndex, node.log.lastTerm(), node.log.lastIndex()); };
    const auto best = std::max_element(state.nodes.begin(), state.nodes.end(), [&](const NodeState& a, const NodeState& b) { return rank(a) < rank(b); });
    return best == state.nodes.end() ? nullptr : &*best;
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

Layout layOut(const ClusterState& state, const Measures& m, QSizeF viewport, double scrollX, double scrollY, const scene::Scene& scene)
{
    Layout layout;
    const double room = std::max(0.0, viewport.width() - m.labelWidth);
    const auto firstColumn = m.skipped + static_cast<std::uint64_t>(std::max(0.0, std::floor(scrollX / m.pitch())));
    const auto columns = static_cast<std::uint64_t>(std::ceil(room / m.pitch())) + 1;
    layout.first = Index(firstColumn + 1);
    layout.last = Index(firstColumn + columns);
    for (Index i = layout.first; i <= layout.last; i = i.next())
        layout.ticks.emplace_back(i, leftOf(i, m, scrollX) + m.cellWidth / 2);

    const bool isLong = lastIndexOf(state).value() > longLog;
    double top = m.headerHeight - scrollY;
    layout.footerTop = std::min(m.headerHeight + static_cast<double>(state.nodes.size()) * m.rowHeight, viewport.height() - m.footer());
    for (const NodeState& node : state.nodes) {
        RowShape row;
        row.node = node.id;
        row.term = node.currentTerm;
        row.up = node.up;
        row.isLeader = node.up && node.role == Role::Leader;
        row.isHearsay = state.isHearsay(node.id);
        row.isTakenForLeader = scene::isTakenForLeader(node, state);
        row.top = top;
        row.foldedTo = node.log.baseIndex();
        row.snapshotTo = scene::snapshotEndOf(node);
        top += m.rowHeight;
        if (row.top + m.rowHeight < m.headerHeight || row.top > layout.footerTop) {
            layout.rows.push_back(std::move(row));
            continue;
        }
        const Index to = std::min(layout.last, node.log.lastIndex());
        for (Index i = std::max(layout.first, node.log.firstIndex()); i <= to; i = i.next()) {
            CellShape cell;
            cell.index = i;
            cell.term = node.log.at(i)->term;
            cell.rect = cellAt(i, row.top, m, scrollX);
            cell.configures = node.log.at(i)->type == EntryType::Configuration;
            cell.committed = i <= node.commitIndex;
            cell.durable = i <= node.durableIndex;
            if (m.notation.command != Notation::Command::None)
                cell.entry = node.log.at(i);
            row.cells.push_back(cell);
        }
        addNews(row, scene.news, layout, m, scrollX);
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
        if (row.isHearsay) {
            row.unknown = cellAt(node.log.lastIndex().next(), row.top, m, scrollX);
            row.unknown.setLeft(std::max(row.unknown.left(), m.labelWidth));
            row.unknown.setRight(std::max(row.unknown.left(), viewport.width() - 8));
        }
        row.showsRuns = isLong && !m.notation.namesTerm;
        if (node.log.lastIndex() < layout.first && !row.arriving)
            row.endsBefore = node.log.lastIndex();
        layout.rows.push_back(std::move(row));
    }
    addFocus(layout, scene, m, scrollX);
    return layout;
}

std::vector<CellShape> runsOf(const std::vector<CellShape>& cells)
{
    const auto lookOf = [](const CellShape& cell) { return std::tie(cell.term, cell.committed, cell.inferred, cell.durable, cell.configures); };
    std::vector<CellShape> runs;
    for (const CellShape& cell : cells) {
        if (!runs.empty() && !cell.configures && lookOf(runs.back()) == lookOf(cell))
            runs.back().rect.setRight(cell.rect.right());
        else
            runs.push_back(cell);
    }
    for (std::size_t i = 1; i < runs.size(); ++i)
        runs[i].repeatsTerm = runs[i].term == runs[i - 1].term;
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
    if (point.y() >= footerTop)
        return strip && point.y() >= strip->top && point.y() < footerTop + measures.footer() ? Subject(PacketRef{strip->words.request.packet}) : Subject();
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
