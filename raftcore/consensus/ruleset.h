// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"

#include <array>

namespace raft {

// The named choices of rules. Both are a correct Raft.
enum class RuleSet : std::uint8_t {
    Figure2,   // without PreVote, CheckQuorum and leader stickiness
    Production // the defaults
};

inline constexpr std::array allRuleSets{RuleSet::Figure2, RuleSet::Production};

std::string_view toString(RuleSet set);                          // "figure-2", "production"
std::optional<RuleSet> ruleSetFromString(std::string_view name); // ignores case, spaces, "-" and "_"
RuleBook rulesOf(RuleSet set);
std::optional<RuleSet> ruleSetOf(const RuleBook& rules); // nothing for a custom choice

} // namespace raft
