// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/logstrip.h"

#include "raftcore/analysis/narration/scene.h"

#include <algorithm>
#include <utility>

namespace ui::scene {

using raft::Index;
using raft::trace::NodeState;

namespace {

struct StripTr {
    RAFT_TR_CONTEXT(ui::ClusterPainter)
};

// A Chinese character is as wide as two letters, and its first byte in UTF-8 is at least 0xE3.
double lettersIn(const Text& words)
{
    double letters = 0;
    for (const char each : words.toStdString()) {
        const auto byte = static_cast<unsigned char>(each);
        letters += byte >= 0xE3 ? 2 : byte >= 0x80 && byte < 0xC0 ? 0 : 1;
    }
    return letters;
}

double widthOf(const std::vector<LogPiece>& pieces)
{
    double width = 0;
    for (const LogPiece& piece : pieces)
        width += piece.width;
    return width;
}

std::vector<LogPiece> piecesOf(const NodeState& node, std::uint64_t tail, StripRoom room)
{
    using Kind = LogPiece::Kind;
    std::vector<LogPiece> pieces;
    const Index lastHidden(node.log.lastIndex().value() - tail);
    if (lastHidden > snapshotEndOf(node)) {
        const Text count = "+" + text::of(lastHidden);
        pieces.push_back({Kind::Gap, Index(1), lastHidden, count, (lettersIn(count) + 1) * room.letter});
    } else if (!lastHidden.isZero()) {
        const Text range = rangeUpTo(lastHidden);
        pieces.push_back({Kind::Snapshot, Index(1), lastHidden, range, (lettersIn(range) + 2) * room.letter});
    }
    for (Index index = lastHidden.next(); index <= node.log.lastIndex(); index = index.next()) {
        const Text title = room.hasTitles ? titleOf(*node.log.at(index)) : Text();
        pieces.push_back({Kind::Entry, index, index, title, 1 + lettersIn(title) * room.letter * 0.8});
    }
    return pieces;
}

} // namespace

Index violatedIndexOf(const raft::trace::ClusterState& state)
{
    const raft::trace::Violated* violated = violationIn(state);
    return violated != nullptr ? violated->index : Index();
}

Index snapshotEndOf(const NodeState& node)
{
    return std::clamp(node.snapshot ? node.snapshot->index : Index(), node.log.baseIndex(),
                      node.log.lastIndex());
}

// A change that adds voters first adds them as learners, in an entry that leaves the voters as they are.
Text titleOf(const raft::Entry& entry)
{
    if (entry.type != raft::EntryType::Configuration)
        return {};
    const std::optional<raft::Configuration> members = raft::decodeConfiguration(entry.data);
    return !members                 ? StripTr::tr("config")
        : members->isJoint()        ? Text(jointTitle)
        : members->learners.empty() ? Text(newTitle)
                                    : Text("C_learners");
}

Text snapshotWord()
{
    return StripTr::tr("snapshot");
}

std::vector<LogPiece> stripOf(const NodeState& node, StripRoom room)
{
    const std::uint64_t entries = node.log.lastIndex().value() - snapshotEndOf(node).value();
    std::uint64_t tail = std::min(entries, static_cast<std::uint64_t>(room.cells));
    std::vector<LogPiece> pieces = piecesOf(node, tail, room);
    while (tail > 1 && widthOf(pieces) > room.cells)
        pieces = piecesOf(node, --tail, room);
    if (widthOf(pieces) > room.cells && std::exchange(room.hasTitles, false))
        return stripOf(node, room);
    if (const double width = widthOf(pieces); width > room.cells) {
        for (LogPiece& piece : pieces)
            piece.width *= room.cells / width;
    } else if (room.hasTitles && !pieces.empty() && pieces.front().kind == LogPiece::Kind::Snapshot) {
        const double more = (lettersIn(snapshotWord()) + 0.5) * room.letter;
        if (width + more <= room.cells) {
            pieces.front().words = snapshotWord() + " " + pieces.front().words;
            pieces.front().width += more;
        }
    }
    return pieces;
}

} // namespace ui::scene
