// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/truerule.h"

#include "raftcore/analysis/narration/lostwrites.h"
#include "raftcore/scenario/harm/ending.h"
#include "raftcore/scenario/harm/finder.h"
#include "raftcore/trace/history.h"

#include <algorithm>
#include <ranges>

namespace raft::harm {

namespace {

// The words are about the latest move of the game with the true rule.
Parting partingAt(const Game& real, std::size_t node, Text words)
{
    return {real.turns().size(), std::move(words), real.raftAt(node).id()};
}

// A node of the latest move that waits for its stalled disk, if the changed nodes lack the rule that makes it wait.
std::optional<std::size_t> waiterForDisk(const Game& changed, const Game& real, Rule rule)
{
    for (std::size_t node = 0; node < real.model().size(); ++node) {
        const Raft& raft = real.raftAt(node);
        if (!changed.raftAt(node).rules().isOn(rule) && real.turns().back().packed.reaches(node)
            && raft.lastDurable() < raft.lastWrite())
            return node;
    }
    return std::nullopt;
}

Parting partingOfLeader(const Game& changed, const Game& real, std::size_t winner)
{
    const std::size_t move = real.turns().size();
    const NodeId id = real.raftAt(winner).id();
    if (move > 1 && real.model().leads(real.turns()[move - 2].after, winner))
        return partingAt(real, winner,
                         HarmTr::tr("With the true rule, %1 would have become a follower in move %2, because "
                                    "it saw a higher term.")
                             .arg(nameOf(winner), move));
    for (std::size_t node = 0; node < real.model().size(); ++node) {
        const Raft& voter = real.raftAt(node);
        const Raft& changedVoter = changed.raftAt(node);
        // A vote that a changed line has cleared again was for the winner too.
        const bool hasVoted = changedVoter.votedFor() == id
            || (changedVoter.rules().isOn(Rule::AppendClearsVote) && !changedVoter.votedFor());
        if (!hasVoted || voter.votedFor() == id || !real.turns().back().packed.reaches(node)
            || voter.currentTerm() != changed.raftAt(winner).currentTerm())
            continue;
        const Text words = voter.votedFor()
            ? HarmTr::tr("With the true rule, %1 would have denied %2 its vote in move %3, because it had "
                         "already voted in that term.")
            : HarmTr::tr("With the true rule, %1 would have denied %2 its vote in move %3, because its own "
                         "log was more up-to-date.");
        return partingAt(real, node, words.arg(nameOf(node), nameOf(winner), move));
    }
    if (const std::optional<std::size_t> waiter = waiterForDisk(changed, real, Rule::DurableVote))
        return partingAt(
            real, *waiter,
            HarmTr::tr("With the true rule, %1 would have waited in move %2 until its vote was on its disk.")
                .arg(nameOf(*waiter), move));
    return partingAt(real, winner,
                     HarmTr::tr("With the true rule, %1 would not have won in move %2, because it lacked the "
                                "votes of a majority.")
                         .arg(nameOf(winner), move));
}

// The changed node has committed more than the real one.
Parting partingOfCommit(const Game& changed, const Game& real, std::size_t node)
{
    const std::size_t move = real.turns().size();
    const Raft& raft = changed.raftAt(node);
    const std::uint64_t entry = real.raftAt(node).commitIndex().next().value();
    for (const Rule rule : {Rule::DurableEntries, Rule::OwnDiskCounts}) {
        if (const std::optional<std::size_t> waiter = waiterForDisk(changed, real, rule))
            return partingAt(real, *waiter,
                             HarmTr::tr("With the true rule, %1 would have waited in move %2 until entry %3 "
                                        "was on its disk.")
                                 .arg(nameOf(*waiter), move, entry));
    }
    Text words = HarmTr::tr("With the true rule, %1 would not have committed entry %2 in move %3, because "
                            "no majority had confirmed it.");
    if (raft.role() != Role::Leader)
        words = HarmTr::tr("With the true rule, %1 would not have committed entry %2 in move %3.");
    else if (raft.log().termAt(raft.commitIndex()) != raft.currentTerm())
        words = HarmTr::tr("With the true rule, %1 would not have committed entry %2 in move %3, because "
                           "that entry is from an earlier term.");
    return partingAt(real, node, words.arg(nameOf(node), entry, move));
}

Text wordsOfOtherLog(const Game& real, std::size_t node)
{
    const std::size_t move = real.turns().size();
    if (move > 1 && real.model().nodeAt(real.turns()[move - 2].after, node).log == real.logAt(node))
        return HarmTr::tr("With the true rule, %1 would have left its log as it was in move %2.")
            .arg(nameOf(node), move);
    TextList terms;
    for (const std::uint32_t term : real.logAt(node))
        terms.push_back(Text::number(term));
    return terms.empty()
        ? HarmTr::tr("With the true rule, the log of %1 would be empty after move %2.")
              .arg(nameOf(node), real.turns().size())
        : HarmTr::tr("With the true rule, the terms in the log of %1 would be “%3” after move %2.")
              .arg(nameOf(node), real.turns().size(), Text::join(terms, " "));
}

// What a person would see in the real run that the changed one does not have, if they do not look the same.
std::optional<Parting> differenceOfGames(const Game& changed, const Game& real)
{
    const std::size_t move = real.turns().size();
    auto nodes = std::views::iota(0UZ, real.model().size()) | std::ranges::to<std::vector>();
    for (const std::size_t node : nodes) {
        const bool leads = changed.raftAt(node).role() == Role::Leader;
        if (leads == (real.raftAt(node).role() == Role::Leader))
            continue;
        if (leads)
            return partingOfLeader(changed, real, node);
        return partingAt(
            real, node,
            HarmTr::tr("With the true rule, %1 would have won in move %2.").arg(nameOf(node), move));
    }
    // Leaders come first, because a follower may only have passed on their mistake.
    std::ranges::stable_partition(
        nodes, [&real](std::size_t node) { return real.model().leads(real.world(), node); });
    for (const std::size_t node : nodes) {
        const Index one = changed.raftAt(node).commitIndex();
        const Index other = real.raftAt(node).commitIndex();
        if (one > other)
            return partingOfCommit(changed, real, node);
        if (one < other)
            return partingAt(real, node,
                             HarmTr::tr("With the true rule, %1 would have committed entry %2 in move %3.")
                                 .arg(nameOf(node), one.next().value(), move));
        if (changed.logAt(node) != real.logAt(node))
            return partingAt(real, node, wordsOfOtherLog(real, node));
        // Within one move, a follower can apply a wrong entry and then replace it in its log.
        if (const Terms& applied = changed.model().nodeAt(changed.world(), node).applied;
            std::ranges::mismatch(applied, real.logAt(node)).in1 != applied.end())
            return partingAt(real, node,
                             HarmTr::tr("With the true rule, %1 would not have applied an entry that differs "
                                        "from the leader's in move %2.")
                                 .arg(nameOf(node), move));
    }
    return std::nullopt;
}

RuleBook withoutDeviations(RuleBook rules)
{
    for (const Rule rule : deviationsFromBasic(rules))
        rules.set(rule, !isChange(rule));
    return rules;
}

// The true rule saves a write, or else it does not promise it.
Text wordsOfTrueRead(const TrueRun& run)
{
    cluster::Lab lab(run.options);
    lab.runUntil(run.end);
    trace::History history(lab.trace());
    const trace::ClientRequestView* read = finalReadIn(history.stateAfter(lab.trace()->size()));
    if (read == nullptr)
        return {};
    return ui::scene::findsNoKey(*read) ? HarmTr::tr("That write is never accepted, so nothing is lost.")
                                        : HarmTr::tr("The read finds the write.");
}

// A late message may have another number in the real run, or may never have been sent.
bool playSameMove(Game& real, const Game& changed)
{
    const Game::Turn& turn = changed.turns().back();
    if (turn.move.kind != Kind::LateMessage)
        return real.play(turn.move);
    const std::optional<Move> late = real.lateMoveOf(changed.model().packet(turn.packed.packet));
    return late && real.play(*late);
}

} // namespace

Parting whatRaftWouldDo(const Game& game)
{
    const RuleBook& rules = game.raftAt(0).rules();
    Game changed(game.model().size(), rules);
    Game real(game.model().size(), withoutDeviations(rules));
    for (const Game::Turn& turn : game.turns()) {
        changed.play(turn.move);
        const std::size_t number = changed.turns().size();
        if (!playSameMove(real, changed)) {
            const std::size_t sender = turn.move.kind == Kind::LateMessage
                ? changed.model().packet(changed.turns().back().packed.packet).from
                : turn.packed.node;
            return {number,
                    HarmTr::tr("With the true rule, the message of move %1 would not have been sent.")
                        .arg(number),
                    real.raftAt(sender).id()};
        }
        if (const std::optional<Parting> parting = differenceOfGames(changed, real))
            return *parting;
    }
    return {0, HarmTr::tr("With the true rule, their next attempts would succeed.")};
}

TrueRun withTrueRule(const trace::TraceStore& run, const cluster::LabOptions& options)
{
    TrueRun result{clusterForMoves(options.nodes, withoutDeviations(options.rules))};
    Game changed(options.nodes, options.rules);
    Game real(options.nodes, result.options.rules);
    for (const TimedMove& each : timedMovesOf(run, run.size())) {
        if (each.move.kind == Kind::Read)
            playRead(real, each.move.key);
        else if (changed.play(each.move))
            playSameMove(real, changed);
        for (const Game::Turn& turn : std::span(real.turns()).subspan(result.options.schedule.size())) {
            const Time at = std::max({each.at, result.end, Time(1)}); // At 0, the nodes are not up yet.
            result.options.schedule.push_back({at, turn.move, std::nullopt});
            result.end = at + turn.duration;
        }
    }
    const Parting parting = whatRaftWouldDo(changed);
    result.words = parting.move == 0 ? HarmTr::tr("So far, the true rule makes no difference.")
                                     : twoSentences(parting.words, wordsOfTrueRead(result));
    return result;
}

} // namespace raft::harm
