// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/verdict.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/quorumrule.h"

#include <algorithm>

namespace raft::harm {

namespace {

// ------------------------------------------------------------ the true rules

Text wordsOfLostElection(const Game& changed, const Game& real, std::size_t winner)
{
    const std::size_t move = real.turns().size();
    const NodeId id = real.raftAt(winner).id();
    for (std::size_t node = 0; node < real.model().size(); ++node) {
        const Raft& voter = real.raftAt(node);
        // A vote that a changed line has cleared again was for the winner too.
        const bool hasVoted = changed.raftAt(node).votedFor() == id
            || changed.raftAt(node).rules().isOn(Rule::AppendClearsVote);
        if (hasVoted && voter.votedFor() != id
            && std::ranges::count(real.turns().back().move.reaches, voter.id()) > 0
            && voter.currentTerm() == changed.raftAt(winner).currentTerm())
            return HarmTr::tr("With the true rule, %1 would have denied %2 its vote in move %3.")
                .arg(nameOf(node), nameOf(winner), move);
    }
    return HarmTr::tr("With the true rule, %1 would not lead after move %2.").arg(nameOf(winner), move);
}

Text wordsOfOtherLog(const Game& real, std::size_t node)
{
    TextList terms;
    for (const std::uint32_t term : real.logAt(node))
        terms.push_back(Text::number(term));
    return terms.empty()
        ? HarmTr::tr("With the true rule, the log of %1 would be empty after move %2.")
              .arg(nameOf(node), real.turns().size())
        : HarmTr::tr("With the true rule, the terms in the log of %1 would be “%3” after move %2.")
              .arg(nameOf(node), real.turns().size(), Text::join(terms, " "));
}

// What a person would see in the real run that the changed one does not have. It is empty if they look the same.
Text differenceOfGames(const Game& changed, const Game& real, std::size_t move)
{
    const std::size_t size = real.model().size();
    for (std::size_t node = 0; node < size; ++node) {
        const Raft& one = changed.raftAt(node);
        const Raft& other = real.raftAt(node);
        if (one.role() == Role::Leader && other.role() != Role::Leader)
            return wordsOfLostElection(changed, real, node);
        if (one.role() != Role::Leader && other.role() == Role::Leader)
            return HarmTr::tr("With the true rule, %1 would have won in move %2.").arg(nameOf(node), move);
    }
    for (std::size_t node = 0; node < size; ++node) {
        const Index one = changed.raftAt(node).commitIndex();
        const Index other = real.raftAt(node).commitIndex();
        if (one != other)
            return (one > other
                        ? HarmTr::tr("With the true rule, %1 would not have committed entry %2 in move %3.")
                        : HarmTr::tr("With the true rule, %1 would have committed entry %2 in move %3."))
                .arg(nameOf(node), std::min(one, other).next().value(), move);
        if (changed.logAt(node) != real.logAt(node))
            return wordsOfOtherLog(real, node);
    }
    return {};
}

// ------------------------------------------------------------ a run

scenario::Step& addStepAfter(scenario::Scenario& lesson, const std::string& condition)
{
    scenario::Step& step = lesson.steps.emplace_back();
    step.until = *scenario::conditionFromText(condition);
    return step;
}

// Each caption announces the move that Next plays, so that the learner knows what to watch for.
scenario::Scenario lessonOfGame(const Game& game, const RuleBook& rules, const Verdict& verdict)
{
    scenario::Scenario lesson;
    lesson.title = HarmTr::tr("Can this go wrong? %1", "a verdict").arg(verdict.title);
    lesson.cluster = clusterForMoves(game.model().size(), rules);
    for (const Rule rule : deviationsFromBasic(rules))
        lesson.about = twoSentences(lesson.about, ui::rules::instead(rule));
    std::string settled = R"({"nodes":"all","up":true})";
    Text outcome;
    for (const Game::Turn& turn : game.turns()) {
        scenario::Step& step = addStepAfter(lesson, settled);
        step.caption =
            twoSentences(outcome, HarmTr::tr("Move %1: %2").arg(lesson.steps.size(), turn.sentence));
        step.why = lesson.steps.size() == 1 ? lesson.about : std::string();
        step.highlight = {turn.move.node};
        step.commands.emplace_back(turn.move);
        settled = R"({"after":")" + std::to_string(turn.duration.count()) + R"(us"})";
        outcome = turn.outcome;
    }
    addStepAfter(lesson, settled).caption = twoSentences(verdict.summary, verdict.notes.front());
    // A stall may still breach a rule on its way, and a scenario that expects no violation would fail for that.
    const std::string_view expected =
        verdict.harm ? R"({"violation":"harm"})" : R"({"violation":"harm","times":0})";
    lesson.expect.push_back({*scenario::conditionFromText(expected), {}, {}});
    return lesson;
}

Verdict verdictOnRun(const Findings& findings)
{
    Game game(findings.nodes, findings.rules);
    Verdict verdict;
    for (const Move& move : findings.moves) {
        game.play(move);
        verdict.moves.push_back(game.turns().back().sentence);
    }
    verdict.harm = game.turns().back().kindOfHarm;
    verdict.kind = verdict.harm ? Verdict::Unsafe : Verdict::Stalls;
    verdict.title = verdict.harm ? HarmTr::tr("Unsafe") : HarmTr::tr("Stalls");
    verdict.summary = verdict.harm
        ? game.turns().back().harm
        : HarmTr::tr("%1 are a healthy majority, but commit nothing.").arg(ui::text::nodes(findings.stalled));
    verdict.notes = {whatRaftWouldDo(game)};
    verdict.run = lessonOfGame(game, findings.rules, verdict);
    verdict.notes.push_back(
        findings.rules.isOn(Rule::Pipelining)
            ? HarmTr::tr("The run has %n nodes, and needs pipelining.", nullptr,
                         static_cast<int>(findings.nodes))
            : HarmTr::tr("The run has %n nodes.", nullptr, static_cast<int>(findings.nodes)));
    if (verdict.harm && findings.harmsFewerNodes)
        verdict.notes.push_back(
            HarmTr::tr("It follows the shortest run of three nodes, so there may be a shorter one."));
    return verdict;
}

// ------------------------------------------------------------ no run

Verdict verdictOfLesson(Rule rule)
{
    const Harm harm = infoOf(rule).harm;
    Verdict verdict{harm == Harm::Safety ? Verdict::Unsafe : Verdict::Stalls};
    verdict.title = harm == Harm::Safety ? HarmTr::tr("Unsafe")
        : harm == Harm::Liveness         ? HarmTr::tr("Stalls")
                                         : HarmTr::tr("Degraded");
    verdict.summary = ui::rules::without(rule);
    verdict.notes = {HarmTr::tr("The moves of the search cannot show this, but the lesson about “%1” does.")
                         .arg(ui::rules::title(rule))};
    verdict.lesson = rule;
    return verdict;
}

// One sentence for each size.
TextList wordsOfLooked(const std::vector<Findings::Looked>& looked)
{
    TextList sentences;
    for (const Findings::Looked& plain : looked) {
        const auto depthWith = [&](MoreMoves more) {
            return std::ranges::find_if(looked,
                                        [&](const Findings::Looked& each) {
                                            return each.nodes == plain.nodes && each.more == more;
                                        })
                ->depth;
        };
        if (plain.more != MoreMoves())
            continue;
        const std::size_t crashes = depthWith({.disks = true});
        const std::size_t late = depthWith({.lateMessages = true});
        sentences.push_back(HarmTr::tr("Nodes: %1. It tried the runs of up to %2 moves, or %3 with crashes, "
                                       "or %4 with late messages.")
                                .arg(plain.nodes, std::max({plain.depth, crashes, late}), crashes, late));
    }
    return sentences;
}

// They are about the size of the run. Without a run, they count only if they hold for every size that was searched.
TextList argumentsForAll(const Findings& findings)
{
    TextList all;
    for (const Findings::Looked& each : findings.looked) {
        if (findings.nodes != 0 && each.nodes != findings.nodes)
            continue;
        const TextList arguments = argumentsFor(findings.rules, each.nodes);
        if (arguments.empty())
            return {};
        std::ranges::copy_if(arguments, std::back_inserter(all),
                             [&all](const Text& one) { return std::ranges::count(all, one) == 0; });
    }
    return all;
}

} // namespace

TextList argumentsFor(const RuleBook& rules, std::size_t nodes)
{
    const std::vector<Rule> deviations = deviationsFromBasic(rules);
    if (deviations.empty())
        return {HarmTr::tr("No line of Figure 2 is changed, so the paper's argument holds (§5.4.3).")};
    TextList arguments;
    bool hasOwnQuorums = false;
    for (const Rule rule : deviations) {
        if (rule == Rule::CommitOldIfOnAll)
            arguments.push_back(
                HarmTr::tr("An entry that every node stores is in the log of every later leader (§5.4.2)."));
        else if (rule == Rule::VoteOnlyIfBetter)
            arguments.push_back(
                HarmTr::tr("A vote that is denied does no more harm than a vote that is lost."));
        else if (isChange(rule) && ruleChangedBy(rule) == Rule::StrictMajority)
            hasOwnQuorums = true;
        else
            return {};
    }
    const std::size_t votes = neededToWin(rules)(nodes);
    const std::size_t copies = neededToCommit(rules)(nodes);
    if (votes + copies <= nodes || 2 * votes <= nodes)
        return {};
    if (hasOwnQuorums)
        arguments.push_back(HarmTr::tr("The quorums overlap: with %2 of %1 to win and %3 of %1 to commit, "
                                       "each election shares a node "
                                       "with every other election and with every commit. The paper's "
                                       "argument needs no more (§5.4.3).")
                                .arg(nodes, votes, copies));
    return arguments;
}

Text whatRaftWouldDo(const Game& game)
{
    RuleBook rules = game.raftAt(0).rules();
    Game changed(game.model().size(), rules);
    for (const Rule rule : deviationsFromBasic(rules))
        rules.set(rule, !isChange(rule));
    Game real(game.model().size(), rules);
    for (const Game::Turn& turn : game.turns()) {
        changed.play(turn.move);
        const std::size_t number = changed.turns().size();
        if (!real.play(turn.move) || real.turns().back().sentence != turn.sentence)
            return HarmTr::tr("With the true rule, the message of move %1 would not have been sent.")
                .arg(number);
        if (Text difference = differenceOfGames(changed, real, number); !difference.isEmpty())
            return difference;
    }
    return HarmTr::tr("With the true rule, their next attempts would succeed.");
}

Verdict verdictOn(const Findings& findings)
{
    if (!findings.moves.empty() && findings.stalled.empty())
        return verdictOnRun(findings);
    std::vector<Rule> off = deviationsFromBasic(findings.rules);
    std::erase_if(off, isChange);
    std::ranges::stable_sort(off, {}, [](Rule rule) { return infoOf(rule).harm; });
    const auto beyond = std::ranges::find_if(off, [](Rule rule) { return !movesThatReach(rule); });
    if (beyond != off.end() && (findings.moves.empty() || infoOf(*beyond).harm == Harm::Safety))
        return verdictOfLesson(*beyond);

    Verdict verdict = findings.moves.empty() ? Verdict() : verdictOnRun(findings);
    if (findings.moves.empty()) {
        verdict.title = HarmTr::tr("No harm found");
        verdict.summary = HarmTr::tr("The search found neither harm nor a stall. That alone is no proof.");
        verdict.notes = wordsOfLooked(findings.looked);
    } else {
        verdict.notes.push_back(HarmTr::tr("The search found no harm."));
    }
    if (findings.harmsFewerNodes)
        verdict.notes.insert(verdict.notes.begin(), HarmTr::tr("With three nodes, this is unsafe."));
    std::ranges::copy(argumentsForAll(findings), std::back_inserter(verdict.notes));
    if (findings.moves.empty() && !off.empty()) {
        verdict.lesson = off.front();
        verdict.notes.push_back(
            HarmTr::tr("The lesson about “%1” shows a cluster in which this does go wrong.")
                .arg(ui::rules::title(off.front())));
    }
    return verdict;
}

bool isRunOfVerdict(const scenario::Scenario& lesson)
{
    return lesson.path.empty() && !lesson.exercise && !lesson.steps.empty()
        && !lesson.steps.front().commands.empty()
        && std::holds_alternative<Move>(lesson.steps.front().commands.front());
}

std::string_view toString(Verdict::Kind kind)
{
    constexpr std::array<std::string_view, 3> names{"unsafe", "stalls", "no-harm-found"};
    return names.at(kind);
}

} // namespace raft::harm
