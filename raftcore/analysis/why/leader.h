// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// Answers about elections and leaders. Each fills an answer whose question is set.
void answerNoLeaderHere(const Evidence& evidence, const raft::NodeId& node, Answer& answer);
void answerLeads(const Evidence& evidence, const raft::NodeId& node, Answer& answer);
void answerCannotCommit(const Evidence& evidence, const raft::NodeId& node, Answer& answer);
// The most recent event that made a node leader, up to event `upTo` (0 = now).
std::uint64_t lastElected(const Evidence& evidence, std::uint64_t upTo = 0);
// When the leader of event `won` won its election, and with whose votes. Empty if `won` is 0.
Text victoryWords(const Evidence& evidence, std::uint64_t won);
// How the leader of event `elected` came to its end. Returns the event of that end, or 0 if it is still in office.
std::uint64_t tellEndOfLeadership(const Evidence& evidence, const raft::trace::Event& elected, std::vector<Reason>& reasons);
// The leaders of later terms that are in office, and the last one even if it no longer is.
void tellSuccessors(const Evidence& evidence, const raft::trace::NodeState& leader, std::vector<Reason>& reasons);
// How the last leader came to its end, or that there was none. Returns the event of that end, or 0.
std::uint64_t tellLastLeader(const Evidence& evidence, std::vector<Reason>& reasons);
// Acknowledgments count even after their senders have moved on to a later term.
bool mayStillCommit(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader, raft::Index index);
// Begins the answer with what keeps this leader from committing, if anything does.
void tellCannotCommit(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader, Answer& answer);
// Whom a leader without a majority still reaches, and whether it will step down.
void tellMinority(const Evidence& evidence, const raft::trace::NodeState& leader, Answer& answer);
// A node follows a leader that runs, leads its term, and can be heard.
bool hearsLeader(const raft::trace::ClusterState& state, const raft::trace::NodeState& node);

bool isTransferring(const raft::trace::NodeState& leader);
Text transferWords(const raft::trace::NodeState& leader); // empty unless it is transferring
// It has uncommitted entries, but none from its own term, so it cannot commit them (§5.4.2).
bool holdsOnlyOldEntries(const raft::trace::ClusterState& state, const raft::trace::NodeState& leader);

} // namespace ui::why
