// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/wire/link.h"

namespace raft {

// Recognizes a member whose log Raft cannot reconcile with this node's.
//
// Raft relies on two facts: a term has one leader, and every later leader holds the committed entries. A forced
// recovery breaks both, and so does a file that was restored unnoticed. Two logs can then hold different entries with
// the same index and term, which AppendEntries takes for equal. Or the log that lacks commits can win an election.
//
// So each leader puts a random text into its no-op entry, and each node remembers where the latest terms of its log
// begin, and with which text. It also remembers its newest commit. Two nodes compare these outlines before they take
// each other's messages. In a run that keeps Raft's assumptions, two outlines never contradict each other, however old
// they are.
//
// The absence of a contradiction proves nothing, because an outline may not reach back to where two logs part. So a
// log with later terms than a node's newest commit must also be shown to hold that commit: by its outline, or else by
// its own node, which remembers many more terms than it outlines. A node that got a snapshot in place of some terms
// asks its peers where those began.
class LogHistory {
public:
    // The notes have a line "history …" with the committed part, and a line "former …" with formerEpoch().
    void readNote(std::string_view kind, const std::string& rest);
    std::string notes() const;
    bool takeChange(); // whether the notes must be stored before the next write

    void update(const Raft& raft); // after the log or the commit index may have changed
    // Takes from a peer that fits what a snapshot has kept this node from seeing. True if any of it is news.
    bool learn(const wire::History& other);
    bool learn(const std::vector<wire::TermStart>& committedStarts);
    Term provesAfter() const; // the newest term whose start it would like to learn, or 0
    std::vector<wire::TermStart> pastUpTo(
        Term term) const; // some committed starts, the last being that of `term`
    void enter(const wire::Epoch& epoch);

    const wire::Epoch& epoch() const { return m_own.epoch; }
    // Whether the log holds no entry of epoch() yet, so that it is still a log of formerEpoch().
    bool canLeaveEpoch() const { return m_own.epoch != m_former && m_own.last <= m_own.epoch.forcedLog; }
    const wire::Epoch& formerEpoch() const { return m_former; }
    const wire::LogPoint& last() const { return m_own.last; }
    const wire::LogPoint& committed() const { return m_own.committed; }
    std::uint64_t version() const { return m_version; } // rises with each change that can change a verdict
    Term termAt(Index index) const; // of an entry of the log, compacted or not; 0 if it is not known
    wire::History outline() const;  // with only the newest starts

    bool contradicts(const wire::History& other) const;
    // These two are proofs only together with !contradicts().
    bool continues(
        const wire::History& other) const; // this log has not gone on without the newest commit of `other`
    bool isContinuedBy(const wire::History& other) const; // the reverse, as far as that outline shows

private:
    void readNewTerms(const Log& log);

    wire::History m_own;
    wire::Epoch m_former;
    Index m_settled; // the starts up to here are committed
    std::uint64_t m_version = 0;
    bool m_hasChanged = false;
};

bool hasCommittedInEpoch(const wire::History& history);
// Whether a recovery that is forced with the log `than` may give up writes that `history` holds.
bool isNewer(const wire::History& history, const wire::History& than);

} // namespace raft
