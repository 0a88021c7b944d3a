// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/wire/link.h"

#include <map>

namespace raft {

// Recognizes a file that was restored from a backup.
//
// Such a file is consistent in itself, so only the other members can tell. Each node therefore counts marks in its
// file, and announces a mark once it is durable. The others store the newest one, and show it to the node when it
// starts. A mark that is not in the file's past proves that the file has forgotten something. The start count alone
// would not do: a backup of the fifth start counts a sixth one, just as the lost file did.
class Marks {
public:
    // The notes have one line "start MARK" for each of the latest starts, and "seen NODE SIGHTING" for each member.
    void readNote(std::string_view kind, const std::string& rest);
    std::string notes() const;

    void beginStart(Incarnation incarnation, std::uint64_t number);
    void advance();
    const wire::Mark& own() const { return m_starts.back(); }
    // Whether a member's sighting of this node shows that `disk`, its present file, is an older copy.
    bool isOutdated(const std::string& disk, const wire::Sighting& seen) const;

    bool see(const NodeId& member, const std::string& disk, const wire::Mark& mark); // true if that is news
    std::optional<wire::Sighting> sightingOf(const NodeId& member) const;
    void forgetOthers() { m_sightings.clear(); }

private:
    std::vector<wire::Mark> m_starts; // the last mark of each, oldest first
    std::map<NodeId, wire::Sighting> m_sightings;
};

} // namespace raft
