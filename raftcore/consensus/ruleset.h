// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"

#include <array>

namespace raft {

// The named choices of rules. Each is a correct Raft.
enum class RuleSet : std::uint8_t {
    Figure2,    // "Optimized": Basic with a no-op entry, fast backtracking, pipelining and shortcuts
    Production, // the defaults: also PreVote, CheckQuorum and leader stickiness
    Basic       // exactly Figure 2 of the paper
};

inline constexpr std::array allRuleSets{RuleSet::Basic, RuleSet::Figure2, RuleSet::Production};

std::string_view toString(RuleSet set);                          // "basic", "figure-2", "production"
std::optional<RuleSet> ruleSetFromString(std::string_view name); // ignores case, spaces, "-" and "_"
RuleBook rulesOf(RuleSet set);
std::optional<RuleSet> ruleSetOf(const RuleBook& rules); // nothing for a custom choice
RuleSet nearestRuleSet(const RuleBook& rules);           // The fewest switches separate them.

} // namespace raft
