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

// By Log Matching, two logs that agree at an index agree before it, so a binary search finds where they part.
std::optional<Index> firstConflict(const raft::Log& one, const raft::Log& other)
{
    std::uint64_t low = std::max(one.firstIndex(), other.firstIndex()).value();
    std::uint64_t high = std::min(one.lastIndex(), other.lastIndex()).value();
    const auto differAt = [&](std::uint64_t at) {
        const raft::Term first = one.at(Index(at))->term;
        const raft::Term second = other.at(Index(at))->term;
        return first != second && !first.isZero() && !second.isZero(); // Term 0 means unknown.
    };
    if (low > high || !differAt(high))
        return std::nullopt;
    while (low < high) {
        const std::uint64_t middle = low + (high - low) / 2;
        if (differAt(middle))
            high = middle;
        else
            low = middle + 1;
    }
    return Index(low);
}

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

std::vector<LogPiece> piecesOf(const NodeState& node, Index focus, std::uint64_t tail, StripRoom room)
{
    using Kind = LogPiece::Kind;
    std::vector<LogPiece> pieces;
    Index next = snapshotEndOf(node).next();
    if (next > Index(1)) {
        const Text range = rangeUpTo(next.previous());
        pieces.push_back(
            {Kind::Snapshot, Index(1), next.previous(), range, (lettersIn(range) + 2) * room.letter});
    }
    const auto add = [&](Index index) {
        if (index > next) {
            const Text count = "+" + text::of(index.value() - next.value());
            pieces.push_back(
                {Kind::Gap, next, index.previous(), count, (lettersIn(count) + 1) * room.letter});
        }
        const Text title = room.hasTitles ? titleOf(*node.log.at(index)) : Text();
        pieces.push_back({Kind::Entry, index, index, title, 1 + lettersIn(title) * room.letter * 0.8});
        next = index.next();
    };
    const Index firstOfTail(node.log.lastIndex().value() + 1 - tail);
    if (focus >= next && focus < firstOfTail)
        add(focus);
    for (Index index = firstOfTail; index <= node.log.lastIndex(); index = index.next())
        add(index);
    return pieces;
}

} // namespace

Focus focusOf(const raft::trace::ClusterState& state)
{
    if (const raft::trace::Violated* violated = violationIn(state);
        violated != nullptr && !violated->index.isZero())
        return {violated->index, true};
    std::optional<Index> first;
    for (std::size_t i = 0; i < state.nodes.size(); ++i) {
        for (std::size_t k = 0; k < i; ++k) {
            if (const auto conflict = firstConflict(state.nodes[i].log, state.nodes[k].log))
                first = std::min(*conflict, first.value_or(*conflict));
        }
    }
    return {first.value_or(Index())};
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

std::vector<LogPiece> stripOf(const NodeState& node, Index focus, StripRoom room)
{
    const std::uint64_t entries = node.log.lastIndex().value() - snapshotEndOf(node).value();
    std::uint64_t tail = std::min(entries, static_cast<std::uint64_t>(room.cells));
    std::vector<LogPiece> pieces = piecesOf(node, focus, tail, room);
    while (tail > 1 && widthOf(pieces) > room.cells)
        pieces = piecesOf(node, focus, --tail, room);
    if (widthOf(pieces) > room.cells && std::exchange(room.hasTitles, false))
        return stripOf(node, focus, room);
    if (const double width = widthOf(pieces); width > room.cells) {
        for (LogPiece& piece : pieces)
            piece.width *= room.cells / width;
    } else if (room.hasTitles && !snapshotEndOf(node).isZero()) {
        const double more = (lettersIn(snapshotWord()) + 0.5) * room.letter;
        if (width + more <= room.cells) {
            pieces.front().words = snapshotWord() + " " + pieces.front().words;
            pieces.front().width += more;
        }
    }
    return pieces;
}

} // namespace ui::scene
