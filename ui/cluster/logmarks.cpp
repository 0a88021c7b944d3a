// SPDX-License-Identifier: MIT
#include "ui/cluster/logmarks.h"

#include <QLineF>

#include <algorithm>

namespace ui::picture {

namespace {

// Each stands below the place that it had, as far as the room beside the node allows.
void addOverwritten(NodeShape& node, const scene::Overwrite& overwrite, const Placement& placement,
                    QSizeF picture)
{
    if (overwrite.entries.empty())
        return;
    const double pitch = placement.cellWidth + placement.gap();
    const std::size_t count = std::min(overwrite.entries.size(), static_cast<std::size_t>(placement.cells));
    const double column = static_cast<double>(overwrite.entries.front().first.value())
        - static_cast<double>(node.hiddenEntries + 1);
    const double leftmost = node.label.left();
    const double rightmost = node.label.right() - static_cast<double>(count) * pitch + placement.gap();
    QRectF rect(std::max(leftmost, std::min(node.logRect.left() + std::max(0.0, column) * pitch, rightmost)),
                node.logRect.bottom() + belowLog, placement.cellWidth, placement.cell);
    if (rect.bottom() > picture.height()) // At the lower edge of the picture, they follow the log.
        rect.moveTopLeft(node.logRect.topRight() + QPointF(belowLog, 0));
    for (std::size_t i = 0; i < count; ++i) {
        const auto& [index, entry] = overwrite.entries[i];
        node.overwritten.push_back({.index = index,
                                    .term = entry->term,
                                    .durable = true,
                                    .rect = rect,
                                    .entry = placement.contents ? entry : nullptr,
                                    .showsTerm = placement.terms});
        rect.translate(pitch, 0);
    }
    node.overwriteStrength = overwrite.strength;
}

} // namespace

void addLogNews(NodeShape& node, const scene::LogNews& news, const Placement& placement, QSizeF picture)
{
    if (const auto overwrite = news.overwrites.find(node.id); overwrite != news.overwrites.end())
        addOverwritten(node, overwrite->second, placement, picture);
    const auto commit = news.commits.find(node.id);
    if (commit == news.commits.end())
        return;
    for (const Cell& cell : node.log) {
        if (cell.committed && cell.index >= commit->second.first && cell.index <= commit->second.last)
            node.commit.cells |= cell.rect;
    }
    node.commit.isDecision = commit->second.isDecision;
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
