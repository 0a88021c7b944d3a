// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/verdict.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/consensus/quorumrule.h"
#include "raftcore/scenario/harm/ending.h"
#include "raftcore/scenario/harm/truerule.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/trace/history.h"

#include <algorithm>

namespace raft::harm {

namespace {

// ------------------------------------------------------------ a run

scenario::Step& addStepAfter(scenario::Scenario& lesson, const std::string& condition)
{
    scenario::Step& step = lesson.steps.emplace_back();
    step.until = *scenario::conditionFromText(condition);
    return step;
}

// Adds the ending to a game, and returns what the client notices.
Text playToLoss(Game& game, const cluster::LabOptions& options)
{
    cluster::Lab lab(options, scenario::monitors());
    const Stage stage = stageOf(lab);
    stage.runUntil({});
    for (const Game::Turn& turn : game.turns()) {
        stage.give(turn.move);
        stage.runUntil(lab.now() + turn.duration);
    }
    playEnding(stage);
    for (const TimedMove& each : timedMovesOf(stage.run, stage.run.size())) {
        if (each.move.isEnding)
            game.play(each.move);
    }
    return wordsOfLoss(trace::History(lab.trace()).stateAfter(stage.run.size()));
}

// Each caption announces the move that Next plays, so that the learner knows what to watch for.
scenario::Scenario lessonOfGame(Game& game, const RuleBook& rules, const Verdict& verdict)
{
    scenario::Scenario lesson;
    lesson.title = HarmTr::tr("Can this go wrong? %1", "a verdict").arg(verdict.title);
    lesson.cluster = clusterForMoves(game.model().size(), rules);
    for (const Rule rule : deviationsFromBasic(rules))
        lesson.about = twoSentences(lesson.about, ui::rules::instead(rule));
    const Text loss = playToLoss(game, lesson.cluster);
    std::string settled = R"({"nodes":"all","up":true})";
    Text outcome;
    for (const Game::Turn& turn : game.turns()) {
        scenario::Step& step = addStepAfter(lesson, settled);
        step.caption = twoSentences(outcome,
                                    turn.move.isEnding
                                        ? HarmTr::tr("What follows: %1").arg(turn.sentence)
                                        : HarmTr::tr("Move %1: %2").arg(lesson.steps.size(), turn.sentence));
        step.why = lesson.steps.size() == 1 ? lesson.about : std::string();
        step.highlight = {turn.move.node};
        step.commands.emplace_back(turn.move);
        settled = R"({"after":")" + std::to_string(turn.duration.count()) + R"(us"})";
        outcome = lesson.steps.size() == verdict.moves.size() ? verdict.summary : turn.outcome;
    }
    addStepAfter(lesson, settled).caption =
        twoSentences(loss.isEmpty() ? verdict.summary : loss, verdict.notes.front());
    // A stall may still breach a rule on its way, and a scenario that expects no violation would fail for that.
    const std::string_view expected =
        verdict.harm ? R"({"violation":"harm"})" : R"({"violation":"harm","times":0})";
    lesson.expect.push_back({*scenario::conditionFromText(expected), {}, {}});
    return lesson;
}

Verdict verdictOnRun(const FoundRun& run, const std::vector<NodeId>& stalled)
{
    Game game(run.nodes, run.rules);
    Verdict verdict{
        Verdict::Stalls, HarmTr::tr("Stalls"),
        HarmTr::tr("%1 are a healthy majority, but commit nothing.").arg(ui::text::nodes(stalled))};
    for (const Move& move : run.moves)
        game.play(move);
    if (const Game::Turn& last = game.turns().back(); last.incident)
        verdict = {Verdict::Unsafe, HarmTr::tr("Unsafe"), last.harm, last.incident->harm};
    std::ranges::transform(game.turns(), std::back_inserter(verdict.moves), &Game::Turn::sentence);
    verdict.notes = {whatRaftWouldDo(game).words};
    verdict.run = lessonOfGame(game, run.rules, verdict);
    verdict.notes.push_back(
        run.rules.isOn(Rule::Pipelining)
            ? HarmTr::tr("The run has %n nodes, and needs pipelining.", nullptr, static_cast<int>(run.nodes))
            : HarmTr::tr("The run has %n nodes.", nullptr, static_cast<int>(run.nodes)));
    return verdict;
}

// ------------------------------------------------------------ no run to harm

// A single node has only its disk and its clients, unless its members change.
bool mattersAmong(std::size_t nodes, Rule rule)
{
    using enum Rule;
    constexpr std::array ofOneNode{
        NoOpAtTermStart,     DurableVote,  OwnDiskCounts,          JointConsensus,     OneChangeAtATime,
        OwnTermBeforeChange, CatchUpFirst, RemovedLeaderStepsDown, OwnTermBeforeReads, Sessions,
        SnapshotNeedsDisk};
    return nodes > 1 || std::ranges::contains(ofOneNode, rule);
}

Text wordsOfSingleNode(Rule rule)
{
    return HarmTr::tr("A single node exchanges no votes and no entries, so “%1” makes no difference.")
        .arg(ui::rules::title(rule));
}

Verdict verdictOfLesson(Rule rule)
{
    const Harm harm = infoOf(rule).harm;
    Verdict verdict{harm == Harm::Safety ? Verdict::Unsafe : Verdict::Stalls};
    verdict.title = harm == Harm::Safety ? HarmTr::tr("Unsafe")
        : harm == Harm::Liveness         ? HarmTr::tr("Stalls")
                                         : HarmTr::tr("Degraded");
    verdict.summary = ui::rules::without(rule);
    verdict.notes = {
        HarmTr::tr(
            "The moves of the search cannot show this. The lesson about “%1” does, in a cluster of its own.")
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

// They count only if they hold for every size. With a run, those about its size are enough to read.
TextList argumentsForAll(const Findings& findings)
{
    TextList all;
    for (const std::size_t size : findings.sizes) {
        const TextList arguments = argumentsFor(findings.run.rules, size);
        if (arguments.empty())
            return {};
        if (findings.run.nodes == 0 || findings.run.nodes == size)
            std::ranges::copy(arguments, std::back_inserter(all));
    }
    return all;
}

// A milder verdict would reassure, so it comes second.
void markUndecided(Verdict& verdict, const FoundRun& alone)
{
    Text doubt = HarmTr::tr("For your case, we have neither a run to harm nor an argument against one.");
    if (!alone.moves.empty()) {
        const Rule rule = deviationsFromBasic(alone.rules).front();
        const int nodes = static_cast<int>(alone.nodes);
        const Text known = isChange(rule)
            ? HarmTr::tr("With %n nodes, “%1” alone is unsafe.", nullptr, nodes)
            : HarmTr::tr("With %n nodes, turning off “%1” alone is unsafe.", nullptr, nodes);
        doubt = twoSentences(known.arg(ui::rules::title(rule)), doubt);
        verdict.otherRun = verdictOnRun(alone, {}).run;
    }
    verdict.isUndecided = true;
    verdict.title = HarmTr::tr("Undecided");
    verdict.summary = verdict.kind == Verdict::Stalls
        ? twoSentences(doubt, HarmTr::tr("It has this problem in any case: %1").arg(verdict.summary))
        : doubt;
}

// `beyond` is the worst of the rules that are off and that only a lesson can show.
Verdict verdictWithoutHarm(const Findings& findings, std::optional<Rule> beyond)
{
    if (beyond && infoOf(*beyond).harm == Harm::Safety)
        return verdictOfLesson(*beyond);
    Verdict verdict{
        Verdict::NoHarmFound, HarmTr::tr("No harm found"),
        HarmTr::tr("The search found neither harm nor a stall, and the argument below rules out harm.")};
    if (!findings.run.moves.empty())
        verdict = verdictOnRun(findings.run, findings.stalled);
    else if (beyond)
        verdict = verdictOfLesson(*beyond);
    if (verdict.kind == Verdict::Stalls && !findings.looked.empty())
        verdict.notes.push_back(HarmTr::tr("The search for harm found none, as far as it went."));
    std::ranges::copy(wordsOfLooked(findings.looked), std::back_inserter(verdict.notes));
    const TextList arguments = argumentsForAll(findings);
    std::ranges::copy(arguments, std::back_inserter(verdict.notes));
    if (arguments.empty())
        markUndecided(verdict, findings.alone);
    return verdict;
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
        if (!mattersAmong(nodes, rule))
            arguments.push_back(wordsOfSingleNode(rule));
        else if (rule == Rule::StepDownOnHigherTerm)
            arguments.push_back(
                HarmTr::tr("A message that is ignored does no more harm than a message that is lost."));
        else if (!isChange(rule) && infoOf(rule).harm != Harm::Safety)
            arguments.push_back(HarmTr::tr("Safety does not depend on “%1”.").arg(ui::rules::title(rule)));
        else if (rule == Rule::CommitOldIfOnAll)
            arguments.push_back(
                HarmTr::tr("An entry that every node stores is in the log of every later leader (§5.4.2)."));
        else if (rule == Rule::VoteOnlyIfBetter)
            arguments.push_back(
                HarmTr::tr("A vote that is denied does no more harm than a vote that is lost."));
        else if (isQuorumChange(rule))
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

Verdict verdictOn(const Findings& findings)
{
    std::vector<Rule> beyond = findings.deviations;
    std::erase_if(beyond, [](Rule rule) { return movesThatReach(rule).has_value(); });
    std::ranges::stable_sort(beyond, {}, [](Rule rule) { return infoOf(rule).harm; });
    const auto matters = std::bind_front(mattersAmong, findings.sizes.back());
    const auto worst = std::ranges::find_if(beyond, matters);
    const bool hasHarm = !findings.run.moves.empty() && findings.stalled.empty();
    Verdict verdict = hasHarm
        ? verdictOnRun(findings.run, {})
        : verdictWithoutHarm(findings, worst != beyond.end() ? std::optional(*worst) : std::nullopt);
    if (findings.isWidened)
        verdict.notes.push_back(
            HarmTr::tr("It follows the run of a simpler case, so there may be a shorter one."));
    for (const Rule rule : beyond) {
        if (rule != verdict.lesson)
            verdict.notes.push_back(
                matters(rule)
                    ? HarmTr::tr("“%1” is off too: %2").arg(ui::rules::title(rule), ui::rules::without(rule))
                    : wordsOfSingleNode(rule));
    }
    for (Text& note : std::exchange(verdict.notes, {})) {
        if (!std::ranges::contains(verdict.notes, note))
            verdict.notes.push_back(std::move(note));
    }
    return verdict;
}

Text Verdict::action() const
{
    if (runToShow())
        return otherRun ? HarmTr::tr("Show the unsafe run") : HarmTr::tr("Show me");
    return lesson ? HarmTr::tr("Open the lesson") : Text();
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
