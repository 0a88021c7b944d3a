// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/start.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

std::optional<position::Objection> objectionToStart(const TraceStore& run)
{
    const Header& header = run.header();
    if (header.mode != Mode::Lab || header.origin || !header.knows(Known::Inputs) || header.nodes.empty())
        return std::nullopt;
    const auto placeOf = [&](const NodeId& id) {
        return static_cast<std::size_t>(std::ranges::find(header.nodes, id) - header.nodes.begin());
    };
    position::Position disks(header.nodes.size());
    std::vector<std::uint64_t> commitIndexes(disks.size());
    bool isPlain = true; // Snapshots and other members are beyond a position.
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        const std::size_t place = placeOf(event.node);
        if (place == disks.size() || event.t > Time())
            return event.t == Time();
        position::Node& disk = disks[place];
        if (const auto* started = std::get_if<Started>(&event.body); started != nullptr && !disk.term) {
            disk.term = started->term.value();
            if (started->votedFor && placeOf(*started->votedFor) < disks.size())
                disk.votedFor = placeOf(*started->votedFor);
            commitIndexes[place] = started->commitIndex.value();
            isPlain = isPlain && started->snapshotIndex.isZero();
        } else if (const auto* loaded = std::get_if<Loaded>(&event.body);
                   loaded != nullptr && loaded->index.value() == disk.log->size() + 1) {
            disk.log->push_back(loaded->entry->term.value());
            isPlain = isPlain && loaded->entry->type != EntryType::Configuration;
        }
        return isPlain;
    });
    for (std::size_t i = 0; i < disks.size(); ++i)
        isPlain = isPlain && disks[i].term && commitIndexes[i] <= disks[i].log->size();
    return isPlain ? position::objectionToDisks(disks, commitIndexes) : std::nullopt;
}

} // namespace ui::why
