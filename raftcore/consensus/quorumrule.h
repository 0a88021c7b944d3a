// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/configuration.h"
#include "raftcore/consensus/rulebook.h"

#include <algorithm>

namespace raft {

// How many voters make a quorum under these rules. The nodes and the predictions about them must count alike.
inline Needed neededUnder(const RuleBook& rules)
{
    if (rules.isOn(Rule::StrictMajority))
        return majorityOf;
    return [](std::size_t voters) { return std::max<std::size_t>(voters / 2, 1); };
}

} // namespace raft
