// SPDX-License-Identifier: MIT
#pragma once

#include <cstddef>
#include <cstdint>

namespace ui::alight {

// The lines of the Raft page, in order. They are declared here because the table of reasons refers to them.
enum class Line : std::uint8_t {
    // state
    Term,
    Vote,
    Log,
    Disk,
    Commit,
    Applied,
    Progress,
    // all nodes
    Apply,
    HigherTerm,
    StaleAnswer,
    RandomTimeout,
    Restart,
    // followers
    Answer,
    TimerWound,
    TimerRanOut,
    // candidates
    AskFirst,
    RaiseTerm,
    OwnVote,
    OwnTimer,
    AskForVotes,
    CountOnce,
    Win,
    Yield,
    GiveUp,
    TryAgain,
    // leaders
    Heartbeat,
    EmptyEntry,
    TakeCommand,
    Replicate,
    MoveUp,
    GoBack,
    CommitOwn,
    Reply,
    QuorumLost,
    // receiving RequestVote
    VoteOld,
    VoteSticky,
    VoteTaken,
    VoteBehind,
    VoteGiven,
    PreVoteAnswer,
    // receiving AppendEntries
    AppendOld,
    AppendMismatch,
    AppendConflict,
    AppendNew,
    AppendCommit,
    // snapshots
    Snapshot,
    Compact,
    SendSnapshot,
    InstallSnapshot,
    DamagedSnapshot,
    // members and leadership
    NewestMembers,
    CatchUp,
    Joint,
    Single,
    LeaveJoint,
    OneChange,
    OwnTermFirst,
    RemovedLeader,
    Transfer,
    // reads and clients
    Forward,
    ReadIndex,
    ReadLease,
    ReadLog,
    ReadLocal,
    Session,
    Count
};
inline constexpr std::size_t lineCount = static_cast<std::size_t>(Line::Count);

} // namespace ui::alight
