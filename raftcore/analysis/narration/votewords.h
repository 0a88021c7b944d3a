// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/votetally.h"

// What the cells and the outcomes of a VoteColumn say.
namespace ui::scene {

Text voteSentence(const raft::NodeId& voter, const raft::NodeId& candidate, bool isPre);
Text denialSentence(const raft::NodeId& voter, const raft::NodeId& candidate, raft::trace::Denial denial,
                    bool isPre);

void addHeading(VoteColumn& column);
// In a column of several terms, the cell names all its candidates, and the record is that of the last term.
void addWords(VoteCell& cell, const raft::NodeId& voter, const VoterRecord& record, const VoteColumn& column);
void addWords(VoteOutcome& outcome, const VoteTally& tally, const VoteColumn& column);

} // namespace ui::scene
