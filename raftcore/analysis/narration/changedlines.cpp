// SPDX-License-Identifier: MIT
// The words for changed lines, and for rules that are off, as the lines that the nodes follow instead.
#include "raftcore/analysis/narration/rules.h"

#include "raftcore/consensus/changedlines.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>
#include <array>

namespace ui::rules {

namespace {

using raft::Rule;

struct LinesTr {
    RAFT_TR_CONTEXT(ui::rules)
};

struct OtherLine {
    Rule rule;
    const char* title; // of a change; a rule has its own
    const char* words;
};

// clang-format off
constexpr std::array otherLines{
    OtherLine{Rule::VoteByIndex, RAFT_TRANSLATE_NOOP("ui::rules", "Vote by length"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A node votes for a log that is at least as long as its own. Terms do not count.")},
    OtherLine{Rule::VoteByTerm, RAFT_TRANSLATE_NOOP("ui::rules", "Vote by last term"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A node votes for a log whose last term is at least that of its own log. Length does not count.")},
    OtherLine{Rule::VoteByEither, RAFT_TRANSLATE_NOOP("ui::rules", "Vote by length or last term"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A node votes for a log that is at least as long, or whose last term is at least as high.")},
    OtherLine{Rule::VoteOnlyIfBetter, RAFT_TRANSLATE_NOOP("ui::rules", "Vote only for a better log"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A node votes only for a log that is more up-to-date than its own.")},
    OtherLine{Rule::CommitOldIfOnAll, RAFT_TRANSLATE_NOOP("ui::rules", "Commit old entries on all nodes"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A leader also commits an entry from an earlier term once all nodes store it.")},
    OtherLine{Rule::AppendClearsVote, RAFT_TRANSLATE_NOOP("ui::rules", "AppendEntries clears the vote"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A node clears votedFor when it gets an AppendEntries from the current leader.")},
    OtherLine{Rule::MatchIsLastIndex, RAFT_TRANSLATE_NOOP("ui::rules", "matchIndex is the leader's last index"),
              RAFT_TRANSLATE_NOOP("ui::rules", "After a success, the leader sets matchIndex to the end of its own log.")},
    OtherLine{Rule::LeaderStays, RAFT_TRANSLATE_NOOP("ui::rules", "Stay leader in a higher term"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A leader that sees a higher term adopts it, and stays the leader.")},
    OtherLine{Rule::AcceptOldTerm, RAFT_TRANSLATE_NOOP("ui::rules", "Accept AppendEntries of older terms"),
              RAFT_TRANSLATE_NOOP("ui::rules", "A follower accepts an AppendEntries even if its term is older than currentTerm.")},
    OtherLine{Rule::OneVoteATerm, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A node may vote for several candidates in one term.")},
    OtherLine{Rule::ElectionRestriction, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A node votes without looking at the candidate's log.")},
    OtherLine{Rule::StrictMajority, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "Half of the voters, rounded down, are enough to win and to commit.")},
    OtherLine{Rule::CountVotersOnce, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A candidate counts every vote that arrives, even a second copy.")},
    OtherLine{Rule::PersistVotes, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A node keeps its vote only in memory, and forgets it when it restarts.")},
    OtherLine{Rule::DurableVote, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A node asks for votes, or grants one, before its term and vote are on its disk.")},
    OtherLine{Rule::DurableEntries, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A follower acknowledges entries before they are on its disk.")},
    OtherLine{Rule::OwnDiskCounts, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A leader counts its own copy before that is on its disk.")},
    OtherLine{Rule::LogMatchingCheck, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A follower accepts entries without checking the term of the entry before them.")},
    OtherLine{Rule::TruncateOnConflictOnly, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A follower deletes all entries after prevLogIndex, even those that do not conflict.")},
    OtherLine{Rule::CommitWithinMatch, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A follower commits up to leaderCommit, even past the entries that the request covers.")},
    OtherLine{Rule::AnswerWhatWasAsked, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A follower acknowledges its whole log, not only the entries of the request.")},
    OtherLine{Rule::CommitOwnTermOnly, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A leader commits any entry that has enough copies, even one from an earlier term.")},
    OtherLine{Rule::IgnoreStaleReplies, nullptr,
              RAFT_TRANSLATE_NOOP("ui::rules", "A node takes a reply from an earlier term as if it were from the current one.")},
};
// clang-format on

const OtherLine* otherLineOf(Rule rule)
{
    for (const OtherLine& line : otherLines) {
        if (line.rule == rule)
            return &line;
    }
    return nullptr;
}

// The numbers in "votes=K" and "copies=M"; 0 for every other rule.
std::pair<int, int> quorumsOf(Rule rule)
{
    raft::RuleBook rules;
    rules.set(rule, true);
    return {static_cast<int>(rules.votesToWin()), static_cast<int>(rules.copiesToCommit())};
}

} // namespace

Text titleOfChange(Rule change)
{
    if (const OtherLine* line = otherLineOf(change))
        return LinesTr::tr(line->title);
    const auto [votes, copies] = quorumsOf(change);
    return votes != 0 ? LinesTr::tr("Votes to win: %1").arg(votes)
                      : LinesTr::tr("Copies to commit: %1").arg(copies);
}

Text original(Rule deviation)
{
    const auto [votes, copies] = quorumsOf(deviation);
    if (votes != 0)
        return LinesTr::tr("A candidate wins with the votes of a majority.");
    if (copies != 0)
        return LinesTr::tr("A leader commits an entry of its term once a majority stores it.");
    if (deviation == Rule::AppendClearsVote)
        return LinesTr::tr("A node keeps its vote until its term changes.");
    if (deviation == Rule::AcceptOldTerm)
        return LinesTr::tr("A follower rejects an AppendEntries whose term is older than currentTerm.");
    if (deviation == Rule::MatchIsLastIndex)
        return LinesTr::tr("After a success, the leader sets matchIndex to the last entry of that request.");
    return what(isChange(deviation) ? raft::ruleChangedBy(deviation) : deviation);
}

Text instead(Rule deviation)
{
    if (const OtherLine* line = otherLineOf(deviation))
        return LinesTr::tr(line->words);
    const auto [votes, copies] = quorumsOf(deviation);
    if (votes != 0)
        return LinesTr::tr("A candidate wins with %n votes, including its own.", nullptr, votes);
    if (copies != 0)
        return LinesTr::tr("A leader commits an entry of its term once it has %n copies, including its own.",
                           nullptr, copies);
    return LinesTr::tr("The rule “%1” is off.").arg(title(deviation));
}

std::vector<ChangeableLine> changeableLines(const raft::trace::ClusterState& state)
{
    const std::array<std::pair<Rule, Text>, 8> titles{{
        {Rule::VoteByIndex, LinesTr::tr("Whose log gets a vote")},
        {Rule::Votes1, LinesTr::tr("Votes to win")},
        {Rule::Copies1, LinesTr::tr("Copies to commit")},
        {Rule::CommitOldIfOnAll, LinesTr::tr("Which entries are committed by counting")},
        {Rule::AppendClearsVote, LinesTr::tr("When votedFor is cleared")},
        {Rule::MatchIsLastIndex, LinesTr::tr("matchIndex after a success")},
        {Rule::LeaderStays, LinesTr::tr("A leader sees a higher term")},
        {Rule::AcceptOldTerm, LinesTr::tr("AppendEntries of an older term")},
    }};
    const raft::RuleBook book = state.rules();
    std::vector<ChangeableLine> lines;
    for (const auto& [first, heading] : titles) {
        lines.push_back({heading, {}});
        for (const raft::RuleInfo& each : raft::allChanges()) {
            if (areOfOneLine(each.rule, first)
                && (book.isOn(each.rule) || isWorthOffering(each.rule, state.voterCount())))
                lines.back().changes.push_back(each.rule);
        }
    }
    return lines;
}

bool hasOwnQuorums(const raft::trace::ClusterState& state)
{
    return std::ranges::any_of(state.rulesEverOff, [](const std::string& name) {
        const std::optional<Rule> rule = raft::ruleFromString(name);
        return rule && raft::isQuorumChange(*rule);
    });
}

Text wordsOfChanging(Rule change, bool on, const raft::NodeId& only)
{
    if (only.isEmpty())
        return (on ? LinesTr::tr("change a line to “%1”", "you …")
                   : LinesTr::tr("take back the change “%1”", "you …"))
            .arg(title(change));
    return (on ? LinesTr::tr("change a line to “%1” for %2", "you …")
               : LinesTr::tr("take back the change “%1” for %2", "you …"))
        .arg(title(change), text::of(only));
}

raft::RuleBook ofAnyNode(const raft::trace::ClusterState& state)
{
    raft::RuleBook everywhere = state.rules();
    for (const raft::trace::NodeState& node : state.nodes) {
        for (const auto& [rule, on] : node.ownRules) {
            if (on == isChange(rule))
                deviate(everywhere, rule);
        }
    }
    return everywhere;
}

Text deviations(std::vector<std::string> names, std::size_t maxNamed)
{
    const auto changes = std::ranges::stable_partition(names, std::not_fn(raft::isNameOfChange));
    const Text changed = titles({changes.begin(), changes.end()});
    names.erase(changes.begin(), changes.end());
    std::ranges::stable_partition(names, [](const std::string& name) { return isAnyOfSafety({name}); });
    raft::TextList parts;
    if (names.size() > maxNamed)
        parts.push_back(
            LinesTr::tr("Rules off: %1, and %2 more").arg(titles({names.front()}), names.size() - 1));
    else if (!names.empty())
        parts.push_back(LinesTr::tr("Rules off: %1").arg(titles(names)));
    if (!changed.isEmpty())
        parts.push_back(LinesTr::tr("Changed: %1", "lines of Raft").arg(changed));
    return Text::join(parts, " · ");
}

} // namespace ui::rules
