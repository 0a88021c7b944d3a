// SPDX-License-Identifier: MIT
#include "ui/cluster/logmarks.h"

#include "ui/cluster/smalllog.h"

#include <QLineF>

#include <algorithm>

namespace ui::picture {

namespace {

// They stand below the log, as near to the place that they had as the room allows.
void addOverwritten(NodeShape& node, const scene::Overwrite& overwrite, const Letters& letters)
{
    if (overwrite.entries.empty() || letters.notes == 0)
        return;
    const raft::Index first = overwrite.entries.front().first;
    const double pitch = letters.cellWidth + letters.gap();
    const auto fitting = static_cast<std::size_t>(std::max(1.0, node.room.width() / pitch));
    const std::size_t count = std::min(overwrite.entries.size(), fitting);
    const double width = static_cast<double>(count) * pitch - letters.gap();

    const auto place = std::ranges::find_if(node.log, [&](const Cell& cell) { return cell.index >= first; });
    const double wanted = place != node.log.end() ? place->rect.left()
        : node.logRect.isNull()                   ? leftIn(node, width)
                                                  : node.logRect.right() + letters.gap();
    QRectF rect(std::max(node.room.left(), std::min(wanted, node.room.right() - width)),
                node.room.top() + letters.head() + belowLog * letters.scale, letters.cellWidth, letters.cell);
    for (std::size_t i = 0; i < count; ++i) {
        const auto& [index, entry] = overwrite.entries[i];
        node.overwritten.push_back({.index = index,
                                    .term = entry->term,
                                    .durable = true,
                                    .rect = rect,
                                    .entry = letters.contents ? entry : nullptr,
                                    .showsTerm = letters.terms});
        rect.translate(pitch, 0);
    }
    node.overwriteStrength = overwrite.strength;
}

} // namespace

void addLogNews(NodeShape& node, const scene::LogNews& news, const Letters& letters)
{
    if (const auto overwrite = news.overwrites.find(node.id); overwrite != news.overwrites.end())
        addOverwritten(node, overwrite->second, letters);
    const auto commit = news.commits.find(node.id);
    if (commit == news.commits.end())
        return;
    for (const Cell& cell : node.log) {
        if (cell.committed && cell.index >= commit->second.first && cell.index <= commit->second.last)
            node.commit.cells |= cell.rect;
    }
    node.commit.strength = commit->second.strength;
}

bool addLanding(NodeShape& node, const PacketShape& packet, double share)
{
    const std::size_t before = node.landing.size();
    for (const Cell& carried : packet.cargo) {
        const auto place = std::ranges::find(node.log, carried.index, &Cell::index);
        if (place == node.log.end() || place->term != carried.term)
            continue;
        // The way bends around the node, whose term it would hide.
        LinkShape way;
        way.start = packet.center + carried.rect.center();
        way.end = place->rect.center();
        const QPointF middle = (way.start + way.end) / 2;
        QLineF outward(node.center, middle + QPointF(0, node.radius * 0.3));
        outward.setLength(std::max(outward.length(), node.radius * 1.2));
        way.control = outward.p2() * 2 - middle;
        Cell& flying = node.landing.emplace_back(carried);
        flying.rect.setSize(carried.rect.size() * (1 - share) + place->rect.size() * share);
        flying.rect.moveCenter(way.at(share));
        flying.showsTerm = place->showsTerm;
    }
    return node.landing.size() > before;
}

} // namespace ui::picture
