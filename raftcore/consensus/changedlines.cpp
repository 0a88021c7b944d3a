// SPDX-License-Identifier: MIT
#include "raftcore/consensus/changedlines.h"

#include "raftcore/consensus/quorumrule.h"

#include <algorithm>
#include <array>
#include <cassert>

namespace raft {

namespace {

Rule offsetFrom(Rule first, std::size_t offset)
{
    return static_cast<Rule>(static_cast<std::size_t>(first) + offset);
}

// The first of the changes that exclude each other.
Rule firstOfLine(Rule rule)
{
    if (rule >= Rule::Copies1)
        return Rule::Copies1;
    if (rule >= Rule::Votes1)
        return Rule::Votes1;
    return rule >= Rule::VoteByIndex && rule <= Rule::VoteOnlyIfBetter ? Rule::VoteByIndex : rule;
}

template <std::size_t... offset>
constexpr std::array<Needed, sizeof...(offset)> quorumsOf(std::index_sequence<offset...> /*sizes*/)
{
    return {[](std::size_t voters) { return std::clamp<std::size_t>(voters, 1, offset + 1); }...};
}

} // namespace

Needed fixedQuorum(std::size_t size)
{
    static constexpr std::array quorums = quorumsOf(std::make_index_sequence<maxQuorumChange>());
    return quorums.at(size - 1);
}

const std::vector<RuleInfo>& allChanges()
{
    static constexpr std::array<std::string_view, 2 * maxQuorumChange> quorumNames{
        "votes=1",  "votes=2",  "votes=3",  "votes=4",  "votes=5",  "votes=6",
        "votes=7",  "votes=8",  "votes=9",  "copies=1", "copies=2", "copies=3",
        "copies=4", "copies=5", "copies=6", "copies=7", "copies=8", "copies=9"};
    static const std::vector<RuleInfo> changes = [] {
        std::vector<RuleInfo> all{
            {Rule::VoteByIndex, "voteByIndex", false, "§5.4.1", Harm::Safety, 11},
            {Rule::VoteByTerm, "voteByTerm", false, "§5.4.1", Harm::Safety, 11},
            {Rule::VoteByEither, "voteByEither", false, "§5.4.1", Harm::Safety, 11},
            {Rule::VoteOnlyIfBetter, "voteOnlyIfBetter", false, "§5.4.1", Harm::Liveness, 11},
            {Rule::CommitOldIfOnAll, "commitOldIfOnAll", false, "§5.4.2", Harm::Disturbance, 9},
            {Rule::AppendClearsVote, "appendClearsVote", false, "§5.2", Harm::Safety, 12},
            {Rule::MatchIsLastIndex, "matchIsLastIndex", false, "§5.3", Harm::Safety, 15},
            {Rule::LeaderStays, "leaderStays", false, "§5.1", Harm::Safety, 5},
            {Rule::AcceptOldTerm, "acceptOldTerm", false, "§5.1", Harm::Safety, 5},
        };
        // Whether a quorum is safe depends on the size of the cluster, so each counts as a risk.
        for (std::size_t i = 0; i < quorumNames.size(); ++i)
            all.push_back({offsetFrom(Rule::Votes1, i), quorumNames.at(i), false,
                           i < maxQuorumChange ? "§5.2" : "§5.3", Harm::Safety, 6});
        return all;
    }();
    return changes;
}

const std::vector<RuleInfo>& allRulesAndChanges()
{
    static const std::vector<RuleInfo> both = [] {
        std::vector<RuleInfo> all = allRules();
        all.append_range(allChanges());
        return all;
    }();
    return both;
}

const RuleInfo& infoOf(Rule rule)
{
    const RuleInfo& info = allRulesAndChanges().at(static_cast<std::size_t>(rule));
    assert(info.rule == rule);
    return info;
}

bool isNameOfChange(std::string_view name)
{
    const std::optional<Rule> rule = ruleFromString(name);
    return rule && isChange(*rule);
}

bool areOfOneLine(Rule one, Rule other)
{
    return firstOfLine(one) == firstOfLine(other);
}

bool contradict(Rule one, Rule other)
{
    const auto [first, last] = std::minmax(one, other);
    if (first == last || !isChange(last))
        return false;
    // A trace tells of a cleared vote only by a write without it, so it could not show both of these.
    if (first == Rule::PersistVotes && last == Rule::AppendClearsVote)
        return true;
    // These change another handler than the one that their rule is checked in.
    const bool standsAlone =
        last == Rule::AppendClearsVote || last == Rule::MatchIsLastIndex || last == Rule::AcceptOldTerm;
    return areOfOneLine(first, last) || (!standsAlone && first == ruleChangedBy(last));
}

std::optional<std::pair<Rule, Rule>> contradictionIn(const std::vector<Rule>& deviations)
{
    for (const Rule one : deviations) {
        for (const Rule other : deviations) {
            if (contradict(one, other))
                return std::pair(one, other);
        }
    }
    return std::nullopt;
}

bool isWorthOffering(Rule change, std::size_t voters)
{
    RuleBook alone;
    alone.set(change, true);
    const std::size_t quorum = alone.votesToWin() + alone.copiesToCommit();
    return quorum <= voters && quorum != majorityOf(voters);
}

Rule ruleChangedBy(Rule change)
{
    assert(isChange(change));
    if (isQuorumChange(change))
        return Rule::StrictMajority;
    if (change == Rule::CommitOldIfOnAll)
        return Rule::CommitOwnTermOnly;
    if (change == Rule::AppendClearsVote)
        return Rule::OneVoteATerm;
    if (change == Rule::LeaderStays)
        return Rule::StepDownOnHigherTerm;
    if (change == Rule::AcceptOldTerm)
        return Rule::IgnoreStaleReplies;
    return change == Rule::MatchIsLastIndex ? Rule::AnswerWhatWasAsked : Rule::ElectionRestriction;
}

void deviate(RuleBook& rules, Rule rule)
{
    rules.set(rule, isChange(rule));
}

void deviate(RuleBook& rules, const std::vector<std::string>& names)
{
    for (const std::string& name : names) {
        if (const std::optional<Rule> rule = ruleFromString(name))
            deviate(rules, *rule);
    }
}

std::vector<Rule> deviationsOf(const RuleBook& rules)
{
    std::vector<Rule> all = rules.off();
    std::ranges::copy(rules.changes(), std::back_inserter(all));
    return all;
}

std::map<Rule, bool> ownRulesAfter(RuleBook rules, Rule rule, bool on, const RuleBook& common)
{
    rules.set(rule, on);
    std::map<Rule, bool> own;
    for (const RuleInfo& info : allRulesAndChanges()) {
        if (rules.isOn(info.rule) != common.isOn(info.rule))
            own.emplace(info.rule, rules.isOn(info.rule));
    }
    return own;
}

RuleBook withOwnRules(RuleBook common, const std::map<Rule, bool>& own)
{
    for (const auto& [rule, on] : own)
        common.set(rule, on);
    return common;
}

bool getsVote(const EndOfLog& candidate, const EndOfLog& voter, const RuleBook& rules)
{
    const bool byTerm = candidate.first >= voter.first;
    const bool byIndex = candidate.second >= voter.second;
    if (!rules.isOn(Rule::ElectionRestriction))
        return true;
    if (rules.isOn(Rule::VoteByIndex))
        return byIndex;
    if (rules.isOn(Rule::VoteByTerm))
        return byTerm;
    if (rules.isOn(Rule::VoteByEither))
        return byIndex || byTerm;
    return rules.isOn(Rule::VoteOnlyIfBetter) ? candidate > voter : candidate >= voter;
}

} // namespace raft
