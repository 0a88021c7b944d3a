// SPDX-License-Identifier: MIT
#include "raftcore/consensus/rulebook.h"

#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/ruleset.h"

#include <algorithm>
#include <bit>
#include <string>

namespace raft {

namespace {

// "PreVote", "pre-vote" and "preVote" all name the same rule. But "votes=-1" is not "votes=1".
std::string foldedName(std::string_view name)
{
    std::string folded;
    for (const char c : name) {
        const bool joinsWords = (c == '-' || c == '_') && !folded.contains('=');
        if (!joinsWords && c != ' ')
            folded += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    return folded;
}

// The number in the name of the change that is on, among those from `first`; 0 if none is.
std::size_t quorumIn(std::uint64_t bits, Rule first)
{
    const std::uint64_t line = (bits >> static_cast<unsigned>(first)) & ((1U << maxQuorumChange) - 1);
    return line == 0 ? 0 : static_cast<std::size_t>(std::countr_zero(line)) + 1;
}

} // namespace

const std::vector<RuleInfo>& allRules()
{
    static const std::vector<RuleInfo> rules{
        {Rule::NoOpAtTermStart, "noOpAtTermStart", true, "§8", Harm::Liveness, 10},
        {Rule::FastBacktracking, "fastBacktracking", true, "§5.3", Harm::Disturbance, 8},
        {Rule::SaveCommitIndex, "saveCommitIndex", false, "etcd", Harm::Disturbance, 4},
        {Rule::PreVote, "preVote", true, "dissertation §9.6", Harm::Disturbance, 18},
        {Rule::CheckQuorum, "checkQuorum", true, "dissertation §6.2", Harm::Liveness, 22},
        {Rule::LeaderStickiness, "leaderStickiness", true, "§6, dissertation §4.2.3", Harm::Disturbance, 19},
        {Rule::StepDownOnHigherTerm, "stepDownOnHigherTerm", true, "§5.1", Harm::Liveness, 5},
        {Rule::RandomTimeouts, "randomTimeouts", true, "§5.2", Harm::Liveness, 2},
        {Rule::OneVoteATerm, "oneVoteATerm", true, "§5.2", Harm::Safety, 12},
        {Rule::PersistVotes, "persistVotes", true, "§5.2, dissertation §3.8", Harm::Safety, 12},
        {Rule::DurableVote, "durableVote", true, "§5.2, dissertation §3.8", Harm::Safety, 12},
        {Rule::ElectionRestriction, "electionRestriction", true, "§5.4.1", Harm::Safety, 11},
        {Rule::CountVotersOnce, "countVotersOnce", true, "§5.2", Harm::Safety, 15},
        {Rule::StrictMajority, "strictMajority", true, "§5.2", Harm::Safety, 6},
        {Rule::TimerOnlyForGoodReason, "timerOnlyForGoodReason", true, "§5.2", Harm::Liveness, 2},
        {Rule::LogMatchingCheck, "logMatchingCheck", true, "§5.3", Harm::Safety, 16},
        {Rule::TruncateOnConflictOnly, "truncateOnConflictOnly", true, "§5.3", Harm::Safety, 14},
        {Rule::CommitWithinMatch, "commitWithinMatch", true, "§5.3", Harm::Safety, 16},
        {Rule::AnswerWhatWasAsked, "answerWhatWasAsked", true, "§5.3", Harm::Safety, 15},
        {Rule::DurableEntries, "durableEntries", true, "§5.3, dissertation §3.8", Harm::Safety, 13},
        {Rule::OwnDiskCounts, "ownDiskCounts", true, "dissertation §10.2.1", Harm::Safety, 13},
        {Rule::CommitOwnTermOnly, "commitOwnTermOnly", true, "§5.4.2", Harm::Safety, 9},
        {Rule::IgnoreStaleReplies, "ignoreStaleReplies", true, "§5.1", Harm::Safety, 15},
        {Rule::JointConsensus, "jointConsensus", true, "§6", Harm::Safety, 25},
        {Rule::OneChangeAtATime, "oneChangeAtATime", true, "dissertation §4.1", Harm::Safety, 25},
        {Rule::OwnTermBeforeChange, "ownTermBeforeChange", true, "dissertation §4.1 (erratum of 2015)", Harm::Safety, 25},
        {Rule::CatchUpFirst, "catchUpFirst", true, "§6, dissertation §4.2.1", Harm::Disturbance, 25},
        {Rule::RemovedLeaderStepsDown, "removedLeaderStepsDown", true, "§6, dissertation §4.2.2", Harm::Disturbance, 25},
        {Rule::CatchUpBeforeTransfer, "catchUpBeforeTransfer", true, "dissertation §3.10", Harm::Disturbance, 29},
        {Rule::ConfirmReads, "confirmReads", true, "§8, dissertation §6.4", Harm::Safety, 24},
        {Rule::OwnTermBeforeReads, "ownTermBeforeReads", true, "§8, dissertation §6.4", Harm::Safety, 24},
        {Rule::LeaseWithinTimeout, "leaseWithinTimeout", true, "dissertation §6.4.1", Harm::Safety, 24},
        {Rule::Sessions, "sessions", true, "§8, dissertation §6.3", Harm::Safety, 23},
        {Rule::SnapshotNeedsDisk, "snapshotNeedsDisk", true, "§7", Harm::Safety, 26},
        {Rule::Pipelining, "pipelining", true, "dissertation §10.2.2", Harm::Disturbance, 8},
        {Rule::Shortcuts, "etcdShortcuts", true, "etcd", Harm::Disturbance, 27},
    };
    return rules;
}

std::string_view toString(Rule rule)
{
    for (const RuleInfo& info : allRulesAndChanges()) {
        if (info.rule == rule)
            return info.name;
    }
    return {};
}

std::optional<Rule> ruleFromString(std::string_view name)
{
    for (const RuleInfo& info : allRulesAndChanges()) { // the window looks up exact names for every frame
        if (info.name == name)
            return info.rule;
    }
    const std::string folded = foldedName(name);
    for (const RuleInfo& info : allRulesAndChanges()) {
        if (foldedName(info.name) == folded)
            return info.rule;
    }
    return std::nullopt;
}

std::string_view toString(RuleSet set)
{
    return set == RuleSet::Basic ? "basic" : set == RuleSet::Figure2 ? "figure-2" : "production";
}

std::optional<RuleSet> ruleSetFromString(std::string_view name)
{
    if (foldedName(name) == "optimized") // the window's name for it
        return RuleSet::Figure2;
    for (const RuleSet set : allRuleSets) {
        if (foldedName(toString(set)) == foldedName(name))
            return set;
    }
    return std::nullopt;
}

RuleBook rulesOf(RuleSet set)
{
    RuleBook rules = set == RuleSet::Production ? RuleBook() : RuleBook::paper();
    for (const Rule rule : {Rule::NoOpAtTermStart, Rule::FastBacktracking, Rule::Pipelining, Rule::Shortcuts})
        rules.set(rule, set != RuleSet::Basic);
    return rules;
}

std::optional<RuleSet> ruleSetOf(const RuleBook& rules)
{
    for (const RuleSet set : allRuleSets) {
        if (rulesOf(set) == rules)
            return set;
    }
    return std::nullopt;
}

RuleSet nearestRuleSet(const RuleBook& rules)
{
    const auto distanceTo = [&rules](RuleSet set) {
        return std::ranges::count_if(allRules(), [&, named = rulesOf(set)](const RuleInfo& info) {
            return rules.isOn(info.rule) != named.isOn(info.rule);
        });
    };
    return std::ranges::min({RuleSet::Production, RuleSet::Figure2, RuleSet::Basic}, {}, distanceTo); // The first wins a tie.
}

RuleBook::RuleBook()
{
    for (const RuleInfo& info : allRules())
        set(info.rule, info.onByDefault);
}

RuleBook RuleBook::paper()
{
    RuleBook rules;
    for (const Rule rule : {Rule::PreVote, Rule::CheckQuorum, Rule::LeaderStickiness})
        rules.set(rule, false);
    return rules;
}

void RuleBook::set(Rule rule, bool on)
{
    for (const Rule other : on && isChange(rule) ? changes() : std::vector<Rule>()) {
        if (areOfOneLine(rule, other))
            set(other, false);
    }
    const std::uint64_t bit = std::uint64_t{1} << static_cast<unsigned>(rule);
    m_bits = on ? m_bits | bit : m_bits & ~bit;
}

std::vector<Rule> RuleBook::off() const
{
    std::vector<Rule> rules;
    for (const RuleInfo& info : allRules()) {
        if (info.onByDefault && !isOn(info.rule))
            rules.push_back(info.rule);
    }
    return rules;
}

std::vector<Rule> RuleBook::changes() const
{
    std::vector<Rule> rules;
    for (const RuleInfo& info : allChanges()) {
        if (isOn(info.rule))
            rules.push_back(info.rule);
    }
    return rules;
}

bool RuleBook::isTamperedWith() const
{
    static const std::uint64_t safetyRules = [] {
        std::uint64_t bits = 0;
        for (const RuleInfo& info : allRules())
            bits |= std::uint64_t{info.harm == Harm::Safety} << static_cast<unsigned>(info.rule);
        return bits;
    }();
    return hasChanges() || (m_bits & safetyRules) != safetyRules;
}

std::size_t RuleBook::votesToWin() const
{
    return quorumIn(m_bits, Rule::Votes1);
}

std::size_t RuleBook::copiesToCommit() const
{
    return quorumIn(m_bits, Rule::Copies1);
}

} // namespace raft
