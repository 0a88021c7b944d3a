// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/sealed.h"
#include "raftcore/consensus/why/clients.h"
#include "raftcore/consensus/why/elections.h"
#include "raftcore/consensus/why/members.h"
#include "raftcore/consensus/why/processes.h"
#include "raftcore/consensus/why/replication.h"

#include <variant>

namespace raft {

// Reasons: what decided something, with the numbers that decided it. Sentences are made from them elsewhere, in
// the reader's language. `code` is what files call the reason; durations are named …Us in files.
struct Why : std::variant<
    why::Started, why::HigherTerm, why::ElectionTimeout, why::ElectionWon, why::ElectionLost,
    why::LeaderFound, why::OwnCandidacy, why::LogUpToDate, why::LogBehind, why::VoteRepeated,
    why::AlreadyVoted, why::StaleTerm, why::NotVoter, why::Conflict, why::LogTooShort, why::TermMismatch,
    why::QuorumReached, why::LeaderCommit, why::StaleReply, why::WrongRole, why::SameTermLeader,
    why::RecoveredCommit, why::Overtaken, why::Killed, why::Shutdown, why::DiskFailed, why::NoLeader,
    why::NotLeader, why::LogMoved, why::TooLarge, why::Overloaded, why::TimedOut, why::Overwritten,
    why::NodeDown, why::NodeStopped, why::NotCommitted, why::BadRequest, why::ForgedTerm, why::ForgedSender,
    why::BadEntries, why::PreVoteOff, why::AlreadyCounted, why::LeaderAlive, why::TermNotAhead,
    why::PreVoteWon, why::TransferAsked, why::QuorumLost, why::Transferring,
    why::NotCaughtUp, why::TransferEnded, why::Aborted, why::ChangePending, why::NoCommitInTerm,
    why::BadMembers, why::CatchUpFailed, why::CaughtUp, why::ConfigurationChanged, why::NotMember, why::Asked,
    why::LogSize, why::FollowerBehind, why::SnapshotDamaged, why::NothingToSnapshot, why::SessionUnknown,
    why::LeaseExpired, why::LeaderChanged, why::Retried, why::TooManyWaiting,
    why::CrashedAt, why::DiskReplaced, why::RestOnItsWay, why::LeaderUnknown, why::Unknown, why::OutOfOrder> {
    RAFT_SEALED_VARIANT(Why)
    RAFT_SEALED_EQUALITY(Why)
};

std::string_view codeOf(const Why& why);

} // namespace raft
