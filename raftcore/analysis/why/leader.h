// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

// Answers about elections and leaders.
namespace ui::why {

void answerNoLeader(Draft& draft);
// The leader that the voters follow. If there is none, this tells why.
const raft::trace::NodeState* leaderOrWhyNot(Draft& draft);
void answerFailedElection(Draft& draft, std::uint64_t n); // of the candidacy that began with this event
// Tells of a time between a leader's end and event n in which too few voters ran, if there was one.
bool tellTooFewRan(Draft& draft, const raft::index::Reign* previous, std::uint64_t n);
void blameLackOfLeader(Draft& draft, const raft::index::Reign* previous, std::uint64_t last,
                       raft::Time until);
void suggestElections(Draft& draft);

void answerLeads(Draft& draft, const raft::trace::NodeState& leader);
void answerCannotCommit(Draft& draft, const raft::trace::NodeState& leader);
void answerTwoLeaders(Draft& draft, const raft::trace::NodeState& old);
void answerNoLeaderHere(Draft& draft, const raft::trace::NodeState& node);
void tellFailedPreVote(Draft& draft, const raft::trace::NodeState& leader, std::uint64_t since);

// A node leads, or follows a leader that it hears.
bool hearsLeader(const raft::trace::ClusterState& state, const raft::trace::NodeState& node);
bool isTransferring(const raft::trace::NodeState& leader);
// Acknowledgments count even after their senders have moved on to a later term.
bool mayStillCommit(const Draft& draft, const raft::trace::NodeState& leader, raft::Index index);

} // namespace ui::why
