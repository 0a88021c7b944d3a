// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/draft.h"

namespace ui::why {

// One try of a node to get votes or pre-votes, from its own vote to whatever ended it.
struct Campaign {
    raft::NodeId candidate;
    raft::Term term;
    bool pre = false;
    std::uint64_t began = 0;           // its own vote
    std::uint64_t ended = 0;           // 0 = it goes on
    raft::Configuration configuration; // of the candidate, at that time
};

// The newest campaign that began by event `upTo`, of a node or else of any.
std::optional<Campaign> lastCampaign(const Evidence& evidence, const raft::NodeId& candidate,
                                     std::uint64_t upTo);
Nodes votesOf(const Evidence& evidence, const Campaign& campaign); // that reached the candidate
// Tells of a term without a winner, and returns true, if its candidates shared enough votes for one to win.
bool tellSplitVote(Draft& draft, raft::Term term);
// Tells of the latest vote since an event that came after its election, and returns true, if there is one.
bool tellLateVote(Draft& draft, std::uint64_t since);
void tellCount(Draft& draft, const Campaign& campaign);
void tellVoteForStaleLog(Draft& draft, const Campaign& campaign); // without the election restriction
void tellMissingVotes(Draft& draft, const Campaign& campaign);    // Like votes share a line.
// Why a node raised its term at event n. With PreVote, that is why it asked for pre-votes.
void tellStartOfElection(Draft& draft, std::uint64_t n);

} // namespace ui::why
