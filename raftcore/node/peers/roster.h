// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/consensus/result.h"
#include "raftcore/node/peers/loghistory.h"
#include "raftcore/node/peers/marks.h"

#include <map>

namespace raft {

// What an embedded node keeps in its file about its cluster: its identity, its founders, and each member's disk.
//
// Raft takes two entries with the same index and term to be equal, which holds only within one cluster. So a leader
// without an identity proposes a random one in its no-op entry, and the first that is committed becomes the cluster's.
// Nodes with different identities do not take each other's messages.
//
// A node cannot tell a replaced disk from its first, but the others can. They ignore a known member that claims another
// first disk, and tell it so. It then recovers, and from then on calls its disk replaced, which everyone accepts.
class Roster {
public:
    enum class Kinship : std::uint8_t {
        SameCluster,
        SameAfterDiscard, // this node has joined the sender's cluster, and must discard its own no-op entries
        Undecided,        // the sender must act first, when it has read this node's Disks
        OtherCluster,
        OtherFounders,
        OtherHistory, // of this cluster, but see LogHistory
        Unproven,     // no contradiction shows, but neither does a proof that the two logs belong together
    };

    // The notes for a new file. A node that joins has no founders.
    static std::string firstNotes(const std::vector<NodeId>& founders, const std::string& identity = {},
                                  std::optional<bool> hasOwnMachine = {});
    static std::string notesForBackup(const std::string& notes); // without forcedAtStart()
    static Roster inNotes(const std::string& notes);             // only to look at them
    // Fails if `founders` are not those of the file.
    static Result<Roster> open(const std::string& notes, const Restored& restored,
                               const std::vector<NodeId>& founders, const NodeId& self,
                               const std::string& disk);

    const std::vector<NodeId>& founders() const { return m_founders; }
    // A node that joins learns them from a member that has the identity.
    const std::vector<NodeId>& clusterFounders() const
    {
        return m_founders.empty() ? m_joinedFounders : m_founders;
    }
    void learnFounders(const std::vector<NodeId>& founders);
    const wire::DiskRecord& own() const { return m_disks.at(m_self); }
    std::vector<wire::DiskRecord> records() const;
    Marks& marks() { return m_marks; }
    LogHistory& history() { return m_history; }
    const LogHistory& history() const { return m_history; }

    // Forgets the members' disks and marks. From then on, a disk that is known has been accepted in this epoch.
    void enterEpoch(const wire::Epoch& epoch);

    // The end of the log when this node was first told, at a start, to force a recovery. None after a start without that.
    const std::optional<wire::LogPoint>& forcedAtStart() const { return m_forcedAtStart; }
    void setForcedAtStart(const std::optional<wire::LogPoint>& last);

    const std::string& identity() const { return m_identity; } // empty: not known yet
    static std::string newIdentity(std::uint64_t random);
    // Whether a member without a state machine is a plain log. A cluster that was founded before 0.10.0 is a key-value
    // store instead, until an entry or a snapshot makes it a plain log. The identity says which, so that a node with an
    // empty file knows it before it applies an entry.
    bool isPlainByDefault() const;
    static std::string restoredIdentity(std::uint64_t random, Index restoredAt);
    bool wasRestored() const;
    Index restoredAt()
        const; // No session of this cluster began at or before this index. 0 if that is not known.
    // The data of a no-op entry that proposes the identity. A log that holds data already belongs to no new cluster.
    static std::string proposal(std::string_view identity, const Log& log);
    void applied(const Entry& noOp);
    // Whether the sender names the same identity, or one of the two knows none. An identity that is named by a sender
    // is committed, so this node takes it if its own log holds that proposal.
    bool sharesIdentity(const wire::Envelope& envelope, const Log& log);
    // Whether the sender names an identity that cannot be this node's, as far as an envelope shows.
    bool isForeign(const wire::Envelope& envelope, const Raft& raft) const;
    // Whether the sender's cluster was founded by this node alone, with a file that it has lost unknowingly.
    bool wasFoundedHere(const wire::Disks& disks) const;
    // Decides whether the sender is of this node's cluster. This node may take the sender's identity.
    Kinship meet(const wire::Envelope& envelope, const wire::Disks& disks, const Raft& raft);

    bool knows(const NodeId& member, const std::string& disk) const;
    bool trusts(const wire::DiskRecord& claim); // what a sender says of itself; remembered if it is trusted
    void learn(const wire::DiskRecord& record); // what a sender says of a third node
    bool showsOwnLoss(const wire::DiskRecord& record) const;
    void replaceOwnDisk(std::string disk);

    const std::string& logNote() const { return m_logNote; } // see CommittedLog::note()
    void setLogNote(const std::string& note);
    std::optional<bool> hasOwnMachine() const
    {
        return m_hasOwnMachine;
    } // once that is fixed; see MachineChoice
    void fixMachine(bool isOwn);

    std::string notes() const;
    bool takeChange(); // whether the notes must be stored before the next write; marks can wait

private:
    void readNotes(const std::string& notes);
    void adopt(std::string identity);
    void forgetOthers();
    bool isNamedTwice(const wire::Envelope& envelope, const wire::Disks& disks) const;
    Kinship join(const wire::Envelope& envelope, const wire::Disks& disks, const Raft& raft, bool hasMet);

    NodeId m_self;
    std::vector<NodeId> m_founders;
    std::vector<NodeId> m_joinedFounders;
    bool m_isUpgraded = false; // the file was made without notes
    std::string m_identity;
    std::string m_logNote;
    std::optional<bool> m_hasOwnMachine;
    std::map<NodeId, wire::DiskRecord> m_disks;
    Marks m_marks;
    LogHistory m_history;
    std::optional<wire::LogPoint> m_forcedAtStart;
    bool m_hasChanged = true;
};

bool holdsData(const Log& log);             // anything but no-op entries
std::string randomId(std::uint64_t random); // of a disk or a cluster: 16 hexadecimal digits

} // namespace raft
