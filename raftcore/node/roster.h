// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/consensus/result.h"
#include "raftcore/wire/link.h"

#include <map>

namespace raft {

// What an embedded node keeps in its file about the members: who founded the cluster, and which disk each one has.
//
// A node cannot tell a replaced disk from its first, but the others can. They ignore a known member that claims another
// first disk, and tell it so. It then recovers, and from then on calls its disk replaced, which everyone accepts.
class Roster {
public:
    // The notes for a new file. A node that joins has no founders.
    static std::string firstNotes(const std::vector<NodeId>& founders);
    // Fails if `founders` are not those of the file.
    static Result<Roster> open(const std::string& notes, const Restored& restored,
                               const std::vector<NodeId>& founders, const NodeId& self,
                               const std::string& disk);

    const std::vector<NodeId>& founders() const { return m_founders; }
    const wire::DiskRecord& own() const { return m_disks.at(m_self); }
    std::vector<wire::DiskRecord> records() const;

    bool trusts(const wire::DiskRecord& claim); // what a sender says of itself; remembered if it is trusted
    void learn(const wire::DiskRecord& record); // what a sender says of a third node
    bool showsOwnLoss(const wire::DiskRecord& record) const;
    void markReplaced();
    // Whether a member understands link messages. One that was never heard does, unless the cluster is older than they are.
    bool takesFragments(const NodeId& member) const;

    std::optional<std::string> takeNotes(); // to be stored, if they have changed

private:
    std::string notes() const;

    NodeId m_self;
    std::vector<NodeId> m_founders;
    bool m_isUpgraded = false; // the file was made without notes
    std::map<NodeId, wire::DiskRecord> m_disks;
    bool m_hasChanged = true;
};

} // namespace raft
