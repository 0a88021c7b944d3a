// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/condition.h"

#include <string>
#include <vector>

namespace raft::soak {

// What a search looks for. The scenario that it saves expects the same condition.
struct Goal {
    std::string text; // "two leaders at once"
    scenario::Condition condition;
    bool isOfRecovery = false; // it can only be seen after the healing: in the second phase of a run
};

// "violates election safety", "two leaders at once", "three split votes", "no leader for 3s", … The error lists all.
Result<Goal> parseGoal(const std::string& text);
std::vector<std::string> goalExamples(); // one of each kind

} // namespace raft::soak
