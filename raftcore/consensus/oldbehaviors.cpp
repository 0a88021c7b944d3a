// SPDX-License-Identifier: MIT
#include "raftcore/consensus/oldbehaviors.h"

#include "raftcore/consensus/raft.h"

namespace raft {

namespace {

// The behaviors that are older than the table have a public field each.
bool RaftOptions::* fieldOf(OldBehavior behavior)
{
    constexpr std::array fields{&RaftOptions::legacyRecovery, &RaftOptions::legacyBehavior,
                                &RaftOptions::repeatsStaleRounds, &RaftOptions::lenientPreVotes,
                                &RaftOptions::mixesQuorums};
    const auto row = static_cast<std::size_t>(behavior);
    return row < fields.size() ? fields.at(row) : nullptr;
}

} // namespace

bool RaftOptions::has(OldBehavior behavior) const
{
    const auto field = fieldOf(behavior);
    return field != nullptr ? this->*field : otherOldBehaviors.at(static_cast<std::size_t>(behavior));
}

void RaftOptions::set(OldBehavior behavior, bool isOld)
{
    const auto field = fieldOf(behavior);
    (field != nullptr ? this->*field : otherOldBehaviors.at(static_cast<std::size_t>(behavior))) = isOld;
}

} // namespace raft
