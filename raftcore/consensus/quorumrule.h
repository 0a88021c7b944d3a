// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/configuration.h"

#include <algorithm>

namespace raft {

// How many voters make a quorum under these rules. The nodes and the predictions about them must count alike.
inline Needed neededUnder(const RuleBook& rules)
{
    if (rules.isOn(Rule::StrictMajority))
        return majorityOf;
    return [](std::size_t voters) { return std::max<std::size_t>(voters / 2, 1); };
}

// A quorum of a fixed size, from 1 to maxQuorumChange. A cluster that has fewer voters needs all of them.
Needed fixedQuorum(std::size_t size);

inline Needed neededToWin(const RuleBook& rules)
{
    return rules.hasChanges() && rules.votesToWin() != 0 ? fixedQuorum(rules.votesToWin())
                                                         : neededUnder(rules);
}

// It also confirms reads and keeps a leader in office, because it is what every election must overlap.
inline Needed neededToCommit(const RuleBook& rules)
{
    return rules.hasChanges() && rules.copiesToCommit() != 0 ? fixedQuorum(rules.copiesToCommit())
                                                             : neededUnder(rules);
}

} // namespace raft
