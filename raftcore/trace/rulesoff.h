// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "raftcore/trace/event.h"

#include <algorithm>
#include <string>
#include <vector>

namespace raft::trace {

// Follows which rules of Raft were off at any time of a run: `everOff` begins as the header's `rulesOff`. Whatever is made
// of the run says so, also when they are on again. A changed line counts from when it is turned on.
inline void noteRule(const RuleSwitched& rule, std::vector<std::string>& everOff)
{
    const std::optional<Rule> known = ruleFromString(rule.name);
    const bool isOffAnyway = known && !RuleBook().isOn(*known);
    const bool deviates = known && isChange(*known) ? rule.on : !rule.on && !isOffAnyway;
    if (deviates && !std::ranges::contains(everOff, rule.name))
        everOff.push_back(rule.name);
}
inline void noteRule(const Event& event, std::vector<std::string>& everOff)
{
    if (const auto* rule = std::get_if<RuleSwitched>(&event.body))
        noteRule(*rule, everOff);
}

} // namespace raft::trace
