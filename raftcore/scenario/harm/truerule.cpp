// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/truerule.h"

#include "raftcore/analysis/narration/lostwrites.h"
#include "raftcore/scenario/harm/ending.h"
#include "raftcore/scenario/harm/finder.h"
#include "raftcore/trace/history.h"

#include <algorithm>

namespace raft::harm {

namespace {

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
        if (!playSameMove(real, changed))
            return {number,
                    HarmTr::tr("With the true rule, the message of move %1 would not have been sent.")
                        .arg(number)};
        if (const Text difference = differenceOfGames(changed, real, number); !difference.isEmpty())
            return {number, difference};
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
