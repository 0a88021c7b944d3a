// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "raftcore/consensus/types.h"

#include <map>
#include <string>
#include <utility>

// A change replaces one line of Figure 2 with another. It is a Rule that is off by default, so it is switched, recorded
// and saved like one. Turning it on turns off the other changes of the same line.
namespace raft {

inline constexpr std::size_t maxQuorumChange = 9; // the highest K of "votes=K" and "copies=K"

const std::vector<RuleInfo>& allChanges();
const std::vector<RuleInfo>& allRulesAndChanges();
const RuleInfo& infoOf(Rule rule);

bool isNameOfChange(std::string_view name);
bool areOfOneLine(Rule one, Rule other);
// Whether a node cannot follow both of these deviations, as with VoteByIndex while ElectionRestriction is off.
bool contradict(Rule one, Rule other);
std::optional<std::pair<Rule, Rule>> contradictionIn(const std::vector<Rule>& deviations);
constexpr bool isQuorumChange(Rule rule)
{
    return rule >= Rule::Votes1;
}
// False for a quorum that is more than this many voters, or that is their majority anyway.
bool isWorthOffering(Rule change, std::size_t voters);
// The rule that a change puts something else in place of, such as ElectionRestriction for VoteByIndex.
// The line of AcceptOldTerm has no switch, so it gets the rule about old terms in replies.
Rule ruleChangedBy(Rule change);

// A deviation is a rule that is turned off, or a change that is turned on. Files list their names as "rulesOff".
void deviate(RuleBook& rules, Rule rule);
void deviate(RuleBook& rules, const std::vector<std::string>& names); // It skips names that it does not know.
std::vector<Rule> deviationsOf(const RuleBook& rules);

RuleBook withOwnRules(RuleBook common, const std::map<Rule, bool>& own);
// Switches a rule at a node that has had `rules`, and returns where it then differs from the cluster's `common` rules.
std::map<Rule, bool> ownRulesAfter(RuleBook rules, Rule rule, bool on, const RuleBook& common);

// Whether the candidate's log gets the voter's vote (§5.4.1). The nodes and the predictions about them both ask here.
using EndOfLog = std::pair<Term, Index>;
bool getsVote(const EndOfLog& candidate, const EndOfLog& voter, const RuleBook& rules);

} // namespace raft
