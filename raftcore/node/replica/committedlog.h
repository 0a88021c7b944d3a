// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/log.h"
#include "raftcore/consensus/message.h"
#include "raftcore/consensus/snapshot.h"
#include "raftcore/node/replica/logarchive.h"
#include "raftcore/node/replica/snapshotcodec.h"
#include "raftcore/node/request.h"

#include <algorithm>
#include <map>
#include <utility>

namespace raft {

// The log as its readers see it. It differs from Raft's log, which the functions take as `log`, in two ways.
//
// An entry has a *value* only if a client appended it and it took effect. The nodes' own entries, the queries of reads
// and the batches that a session has skipped have none.
//
// Unless the user's state machine stands for them, all values are *kept*: each snapshot takes them into its archive,
// until a trim gives them up. They are no part of the state hash, because two members can hold different ones if an
// earlier release has compacted their logs. Only such a log can have gaps.
class CommittedLog {
public:
    enum class Mode : std::uint8_t {
        Lab,        // Compaction is as in §7, which the window teaches, and nothing is kept.
        OwnMachine, // The user's state machine stands for every entry.
        Store, // All values are kept, and executed by the key-value store; see Roster::isPlainByDefault().
        Plain, // All values are kept, and none is executed.
    };
    enum class Condition : std::uint8_t { Holds, Fails, Compacted /* It cannot be checked any more. */ };
    struct Limit { // of one read, which gets at least one entry
        std::size_t entries = SIZE_MAX, encodedBytes = SIZE_MAX, valueBytes = SIZE_MAX;
        bool endsAtGap = false;
    };
    struct Seen {                 // among the entries that were executed since the start
        bool otherValues = false; // A state machine of the user's got a value that is no key-value command.
        bool plainLogOrder = false;
        bool agreedPlainLogOrder =
            false; // Its author knew that most voters have no state machine of the user's.
    };
    struct Span {
        Index first, last;
    };

    // The data of admin entries.
    static constexpr std::string_view plainLogOrder = "plain-log", trimOrder = "trim ";
    static constexpr std::string_view agreedMark = " agreed"; // at the end of the client's name; see Seen

    explicit CommittedLog(Mode mode) : m_mode(mode) { }
    Mode mode() const { return m_mode; }
    const Seen& seen() const { return m_seen; }
    const char* brokenInvariant() const { return m_broken; } // the first assertion that failed, or null

    // Each committed command goes to one of these two, in the order of the log.
    ApplyResult execute(const Log& log, Index index, const Entry& entry, StateMachine& machine);
    void skip(Index index);
    void becomePlain();

    // Reading. The caller must not read beyond the entries that were applied.
    Index firstIndex(const Log& log) const;
    std::optional<Index> firstKept(const Log& log) const; // from firstIndex() on, if it is in the archive
    bool canRead(const Log& log, Index from, Index to) const;
    RequestAccepted read(const Log& log, Index from, Index to, const Limit& limit) const;
    // Returns a function that gives what read() without a limit would give now. Any thread may call it.
    std::function<RequestAccepted()> readLater(const Log& log, Index from, Index to) const;
    bool forEach(const Log& log, Index from, Index to,
                 const LogArchive::Visit& visit) const; // false if `visit` ended it
    std::optional<Term> termAt(const Log& log, Index index) const;
    // Whether the log up to `last` has the entry that `append` names, and no value after it. A command that is not
    // applied yet counts as a value.
    Condition check(const Log& log, Index last, const AppendRequest& append) const;

    bool isValue(const ForwardedEntry& entry) const; // if it takes effect
    bool wouldKeep(const ForwardedEntry& entry) const;
    std::uint64_t keptBytes() const { return m_keptBytes; }

    // committedlogsnapshots.cpp
    // The first snapshot of a plain log makes that choice final in its file.
    bool owesFirstSnapshot() const { return m_mode == Mode::Plain && !m_stored.isPlain; }
    std::uint64_t bytesBetweenSnapshots() const;
    // For encodeStateLater(). A restore gives a `shift`, which is added to every index, and makes every term 1.
    AppendArchive encodeLater(const Log& log, Index upTo, std::uint64_t shift = 0) const;
    void snapshotTaken(const Log& log, SnapshotPtr snapshot);
    // False if its archive is malformed, or if it is of a plain log and this node has a user's state machine.
    bool restore(SnapshotPtr snapshot);
    // Whether it lacks entries after `applied` that this log would keep.
    bool wouldLoseBy(SnapshotPtr snapshot, Index applied) const;

    // A snapshot that an earlier release has made may lack what this node has. These two are called after
    // restore(). They return the snapshot that must take its place, or null if nothing is lacking.
    SnapshotPtr rescueFromOwnLog(const Log& log);
    SnapshotPtr rescue(const CommittedLog& former, const Log& formerLog, Index committed);
    // After that, the entries that the snapshot has cost, if `former` kept any before their end.
    std::optional<Span> lossSince(const CommittedLog& former, const Log& formerLog, Index committed) const;

    // What a restart must know before it has applied anything: the last entry that was trimmed, and the runs that were
    // skipped, of which a snapshot may cover some that are still in the log. For example, "12 17 19 44 44".
    std::string note() const;
    void readNote(const std::string& text);
    Index appliedTrim() const { return m_trim.upTo; }
    Index storedTrim() const { return m_stored.trim.upTo; }
    Index trimmed() const { return std::max(m_trim.upTo, m_notedTrim); }

private:
    using Item = LogArchive::Item;
    struct Trim {
        Index upTo; // the last entry that was given up, or 0 …
        Term term;  // … and its term, or 0 if that is not known
    };
    struct Head { // what a snapshot says beside its archive
        bool isPlain = false;
        Index completeFrom{1}; // No value that should be kept is missing from here on.
        Trim trim{};
        void appendTo(std::string& out) const;
    };

    template <class AnyEntry>
    bool isAppended(const AnyEntry& entry) const;
    bool keepsValues() const { return m_mode == Mode::Store || m_mode == Mode::Plain; }
    Item itemAt(const Log& log, Index index) const;
    bool forEachKept(const Log& log, Index from, Index to, const LogArchive::Visit& visit) const;
    std::uint64_t countBytes(const Log& log, Index from, Index to) const;
    void trim(const Log& log, Index upTo);
    Index archiveEnd() const { return m_snapshot ? m_snapshot->index : Index(); }
    bool open(SnapshotPtr snapshot);
    void encode(const Log& tail, std::uint64_t shift, std::string& out) const;
    void checkInvariants();
    void noteBroken(const char* condition) { m_broken = m_broken != nullptr ? m_broken : condition; }

    Mode m_mode; // The only change is from Store to Plain.
    Seen m_seen;

    // The newest snapshot. Its archive ends at archiveEnd(), and Raft's log has all later entries.
    SnapshotPtr m_snapshot; // owns the bytes of the archive
    Head m_stored;
    LogArchive m_archive;

    // A trim is first applied, then noted in the file, and at last stored by a snapshot. So m_stored.trim is never ahead
    // of m_trim. After a restart, m_notedTrim is ahead of both until the trim has been applied again.
    Trim m_trim;
    Index m_notedTrim;

    std::map<Index, Index> m_skipped; // the first index of each run, by its last
    std::uint64_t m_keptBytes =
        0; // of the kept values after m_trim, in the archive and among the applied entries
    const char* m_broken = nullptr;
};

// The entries after `after` up to `last`. The copy shares no chunk with `log`, which the node's thread goes on changing.
Log copyForThread(const Log& log, Index after, Index last, Term baseTerm = {});

} // namespace raft
