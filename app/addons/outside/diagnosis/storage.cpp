// SPDX-License-Identifier: MIT
// What a lab gave its persister and read back, against the snapshots that it was given.
#include "app/addons/outside/diagnosis/claimkinds.h"
#include "app/addons/outside/diagnosis/progress.h"
#include "app/addons/outside/diagnosis/suspicion.h"

#include <algorithm>

namespace addon::diagnosis {

namespace {

// The length of the longest list in the outline of a persisted state, such as "3, -1, [12]".
std::optional<Count> longestListIn(const Sighting& saved)
{
    std::optional<Count> longest;
    for (std::size_t at = saved.text.find('['); at != std::string::npos; at = saved.text.find('[', at + 1))
        longest =
            std::max<Count>(longest.value_or(0), std::strtoull(saved.text.c_str() + at + 1, nullptr, 10));
    return longest;
}

// Every save keeps the snapshot, except the first one after a restart.
Detected detectUnrestoredSnapshot(const Inquiry& inquiry)
{
    std::map<NodeId, const Sighting*> latest;
    Detected found;
    bool wasKept = false;
    for (const Sighting* saved : inquiry.hasFailed() ? inquiry.all(witness::persist) : Sightings()) {
        const NodeId& node = saved->node;
        const Sighting* before = std::exchange(latest[node], saved);
        if (before == nullptr || snapshotSizeOf(*before) == 0)
            continue;
        wasKept = wasKept || snapshotSizeOf(*saved) == snapshotSizeOf(*before);
        if (snapshotSizeOf(*saved) > 0)
            continue;
        const Sighting* read = inquiry.latest(witness::restore, node, [&](const Sighting& seen) {
            return before->at < seen.at && seen.at < saved->at && snapshotSizeOf(seen) > 0;
        });
        if (read == nullptr || inquiry.startOf(node, saved->at) < before->at)
            return std::nullopt;
        if (!found || (node == inquiry.complaint.node && found->node != node))
            found = Detection{node,
                              {says::readSnapshot({read->at.n}, node, {snapshotSizeOf(*read)}),
                               says::savedNoSnapshot({saved->at.n}, node)}};
    }
    return wasKept ? found : std::nullopt;
}

Detected detectDroppedSnapshot(const Inquiry& inquiry)
{
    std::map<NodeId, const Sighting*> latest;
    for (const Sighting* saved : inquiry.hasFailed() && !inquiry.all(witness::snapshot).empty()
             ? inquiry.all(witness::persist)
             : Sightings()) {
        const Sighting* before = std::exchange(latest[saved->node], saved);
        // Up to 2022, the persister has a call that leaves the snapshot alone. Its event has index 1.
        if (before == nullptr || snapshotSizeOf(*saved) > 0 || !saved->index.isZero())
            continue;
        const std::optional<Count> length = longestListIn(*saved);
        const bool hadOne = snapshotSizeOf(*before) > 0;
        if (!hadOne && (!length || length >= longestListIn(*before)))
            continue;
        const Sighting* snapshot = inquiry.snapshotOf(saved->node, saved->at);
        if (snapshot == nullptr || (!hadOne && snapshot->at < before->at))
            continue;
        // The loss shows in a restart, or when a follower needs the snapshot.
        const bool isNoticed = inquiry.complaint.kind == Complaint::BadSnapshot
            || inquiry.latest(witness::restore, {},
                              [&](const Sighting& seen) {
                                  return seen.at > saved->at && snapshotSizeOf(seen) == 0
                                      && inquiry.snapshotOf(seen.node, seen.at) != nullptr;
                              })
                != nullptr;
        Detection detection{saved->node,
                            {toldSnapshot(*snapshot), says::savedNoSnapshot({saved->at.n}, saved->node)}};
        detection.bearing = asideIf(!isNoticed && inquiry.all(witness::applySnapshot).empty());
        return detection;
    }
    return std::nullopt;
}

Detected detectUntrimmedLog(const Inquiry& inquiry)
{
    constexpr Count slack = 2; // a placeholder, and an entry that was not sent yet
    for (const NodeId& node : inquiry.awaited) {
        const Sighting* saved = inquiry.latest(witness::persist, node);
        const Sighting* taken = inquiry.latest(witness::snapshot, node);
        if (saved == nullptr || taken == nullptr)
            continue;
        const std::optional<Count> length = longestListIn(*saved);
        if (length
            && *length + taken->index.value() <= inquiry.logEndOf(node, inquiry.end).index.value() + slack)
            continue;
        Detection detection{node,
                            {toldSnapshot(*taken), says::savedState({saved->at.n}, node, {saved->count})}};
        if (length)
            detection.evidence.push_back(says::savedLog({saved->at.n}, node, *length));
        return detection;
    }
    return std::nullopt;
}

} // namespace

Examiners storageExaminers()
{
    return {
        {anyFailure, as("snapshot-not-restored", detectUnrestoredSnapshot)},
        {anyFailure, as("snapshot-dropped", detectDroppedSnapshot)},
        {{Complaint::LogTooLarge}, as("snapshot-does-not-trim", detectUntrimmedLog)},
    };
}

} // namespace addon::diagnosis
