// SPDX-License-Identifier: MIT
#include "ui/cluster/smalllog.h"

namespace ui::picture {

double leftIn(const NodeShape& shape, double width)
{
    using enum LabelSide;
    const double share = shape.side == Right || shape.side == BelowRight ? 0 : shape.side == Left || shape.side == BelowLeft ? 1 : 0.5;
    return shape.room.left() + (shape.room.width() - width) * share;
}

void addLog(NodeShape& shape, const raft::trace::NodeState& node, const Letters& letters, raft::Index violated)
{
    using Kind = scene::LogPiece::Kind;
    constexpr double letter = 6.6; // of the words in a row, at scale 1
    const double pitch = letters.cellWidth + letters.gap();
    const std::vector<scene::LogPiece> pieces = scene::stripOf(
        node, {std::max<double>(letters.cells, letters.labelWidth / pitch), letter * letters.scale / pitch, letters.terms});
    if (pieces.empty())
        return;
    double width = -letters.gap();
    for (const scene::LogPiece& piece : pieces)
        width += piece.width * pitch;
    shape.logRect = {leftIn(shape, width), shape.label.bottom() + letters.gap(), width, letters.cell};
    double left = shape.logRect.left();
    for (const scene::LogPiece& piece : pieces) {
        const QRectF rect(left, shape.logRect.top(), piece.width * pitch - letters.gap(), letters.cell);
        left += piece.width * pitch;
        if (piece.kind != Kind::Entry) {
            shape.stretches.push_back({piece.first, piece.last, piece.kind == Kind::Snapshot, piece.words, rect});
            continue;
        }
        const raft::EntryPtr& entry = node.log.at(piece.first);
        shape.log.push_back({.index = piece.first,
                             .term = entry->term,
                             .committed = piece.first <= node.commitIndex,
                             .durable = !shape.isDiskKnown || piece.first <= node.durableIndex,
                             .rect = rect,
                             .entry = letters.contents ? entry : nullptr,
                             .showsTerm = letters.terms,
                             .title = piece.words,
                             .isViolated = piece.first == violated});
    }
}

} // namespace ui::picture
