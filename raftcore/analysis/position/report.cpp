// SPDX-License-Identifier: MIT
#include "raftcore/analysis/position/report.h"

#include "raftcore/analysis/position/exclusion.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace raft::position {

namespace {

// There is a run without this node's vote, and none with it.
Objection objectionToVote(const Position& position, std::size_t voter)
{
    const Node& node = position[voter];
    const std::size_t candidate = *node.votedFor;
    const auto lastIn = [](const Node& each) { return lastOf(each.log.value_or(Terms())); };
    const auto entriesOfTerm = [&](const Node& each) {
        return std::ranges::count(each.log.value_or(Terms()), *node.term);
    };
    const Node& theirs = position[candidate];
    const bool isOnlyWinner =
        position.size() - votesByTerm(position)[*node.term][candidate].size() < majorityOf(position.size());
    Text words = PositionTr::tr(
        "These logs can occur, but no series of leaders leads to them if %1 votes for %2 in term %3.");
    if (theirs.log && lastIn(node) > lastIn(theirs) && lastIn(node).term < node.term)
        words = PositionTr::tr("%1 has voted for %2 in term %3, but its own log is more up-to-date. No "
                               "series of leaders can have made it so after the vote.");
    else if (theirs.log && isOnlyWinner
             && entriesOfTerm(theirs) < entriesOfTerm(std::ranges::max(position, {}, entriesOfTerm)))
        words = PositionTr::tr("With the vote of %1, only %2 can have won term %3. But %2 lacks an entry "
                               "from that term, and no later leaders can have left the logs like this.");
    return {words.arg(nameOf(voter), nameOf(candidate), *node.term),
            cite::paper("5.4.1"),
            {{voter, 0}, {voter, lastIn(node).index}, {candidate, lastIn(theirs).index}}};
}

Objection objectionAfterExclusion(const Position& position)
{
    for (const std::size_t voter :
         nodesWhere(position, [](const Node& node) { return node.votedFor && !node.isLeader; })) {
        Position without = position;
        without[voter].votedFor.reset();
        if (findHistory(without).plan)
            return objectionToVote(position, voter);
    }
    return {PositionTr::tr("Raftarium has checked every series of leaders that the voting rules allow, and "
                           "none leads here from empty disks."),
            cite::paper("5.4.1"),
            {}};
}

Occurrence occurrenceOf(const Position& position)
{
    if (const auto objection = objectionTo(position))
        return {false, PositionTr::tr("No"), objection->toText(), objection->cells};
    if (const Text doubt = doubtAbout(position); !doubt.isEmpty())
        return {std::nullopt, titleOf(Fate::Undecided), doubt};
    History history = findHistory(position);
    const Exclusion exclusion = history.plan ? Exclusion::None : exclusionOf(position);
    if (exclusion != Exclusion::None) {
        const Objection objection = objectionAfterExclusion(position);
        const Text words = exclusion == Exclusion::Proven
            ? Text("%1")
            : PositionTr::tr("%1 This assumes that a leader stores an entry before it sends it. One that "
                             "does both at once can lose the entry in a crash (dissertation §10.2.1).");
        return {false, PositionTr::tr("No"), words.arg(objection.toText()), objection.cells};
    }
    if (!history.plan)
        return {std::nullopt, titleOf(Fate::Undecided),
                PositionTr::tr(
                    "Raftarium has no proof against these logs. It tried %1 steps with elections up to "
                    "term %2, and found no run that leads to them.")
                    .arg(Text::grouped(history.triedSteps), history.lastTerm)};
    TextList leaders;
    for (const Round& round : history.plan->rounds) {
        if (round.voters.size() >= majorityOf(position.size()))
            leaders.push_back(PositionTr::tr("%1 in term %2").arg(nameOf(round.candidate), round.term));
    }
    const Text reason = leaders.empty()
        ? PositionTr::tr("No leader is needed to get here from empty disks.")
        : PositionTr::tr("A run from empty disks leads here, with these leaders: %1.")
              .arg(Text::join(leaders, ", "));
    return {true, PositionTr::tr("Yes"), reason, {}, std::move(history.plan)};
}

// A "No" may rest on nothing but the term that withLeadersTerm() has chosen.
void addAssumedTerm(Report& report)
{
    const std::optional<std::size_t> leader = leaderOf(report.position);
    if (!leader || report.position[*leader].term || report.occurrence.isPossible == true)
        return;
    Position leaderless = report.position;
    leaderless[*leader].isLeader = false;
    if (!objectionTo(leaderless))
        report.occurrence.reason =
            PositionTr::tr(
                "%1 This assumes that %2 is the newest leader, in term %3. If it is a stale leader, "
                "write its term.")
                .arg(report.occurrence.reason, nameOf(*leader), *report.completed[*leader].term);
}

// Given terms and votes can cost a candidate its next election, but not a later one.
Text firstTryWords(const Position& position, const Candidacy& candidacy)
{
    const std::optional<std::uint64_t> own = position[candidacy.node].term;
    Nodes taken = candidacy.voters;
    std::erase_if(taken, [&](std::size_t voter) {
        const Node& node = position[voter];
        return !own || !node.term || *node.term < *own + (node.votedFor ? 1 : 2);
    });
    if (candidacy.voters.size() - taken.size() >= majorityOf(position.size()))
        return {};
    return PositionTr::tr(
               "It needs another try, because its next election is for term %1. These nodes have voted "
               "in that term or passed it: %2.")
        .arg(*own + 1, namesOf(taken));
}

Candidacy candidacyOf(const Position& position, std::size_t candidate)
{
    const Text name = nameOf(candidate);
    if (position[candidate].isDown)
        return {candidate, false, {}, PositionTr::tr("%1 is down.").arg(name)};
    if (!position[candidate].log)
        return {candidate, std::nullopt, {}, PositionTr::tr("%1's log is unknown.").arg(name)};
    const EntryId log = lastOf(*position[candidate].log);
    Candidacy candidacy{candidate, false};
    std::map<EntryId, Nodes, std::greater<>> ahead;
    std::size_t unknown = 0;
    for (std::size_t i = 0; i < position.size(); ++i) {
        const Node& voter = position[i];
        if (voter.isDown)
            continue;
        if (!voter.log)
            ++unknown;
        else if (lastOf(*voter.log) > log)
            ahead[decidingPart(lastOf(*voter.log), log)].push_back(i);
        else
            candidacy.voters.push_back(i);
    }
    for (const auto& [theirs, voters] : ahead)
        candidacy.denials.push_back(denialWords(namesOf(voters), theirs, log));
    const std::size_t needed = majorityOf(position.size());
    Text words = votesWords(false);
    if (candidacy.voters.size() >= needed) {
        candidacy.wins = true;
        words = votesWords(true);
        if (const Text retry = firstTryWords(position, candidacy); !retry.isEmpty())
            candidacy.denials.push_back(retry);
    } else if (candidacy.voters.size() + unknown >= needed) {
        candidacy.wins.reset();
        words =
            PositionTr::tr("%1 may win: it gets %2 of %3 votes (%4), and needs %5. The rest depends on the "
                           "unknown logs.");
    }
    candidacy.sentence =
        words.arg(name, candidacy.voters.size(), position.size(), namesOf(candidacy.voters), needed);
    return candidacy;
}

void addElections(Report& report)
{
    const Position& position = report.completed;
    const auto logOf = [&](std::size_t node) {
        return position[node].log ? std::optional(lastOf(*position[node].log)) : std::nullopt;
    };
    Nodes ranked = nodesWhere(position, [](const Node&) { return true; });
    std::ranges::stable_sort(ranked, std::greater(), logOf);
    Text order;
    for (std::size_t i = 0; i < ranked.size(); ++i) {
        report.candidacies.push_back(candidacyOf(position, ranked[i]));
        if (logOf(ranked[i]))
            order += Text(i == 0                                         ? ""
                              : logOf(ranked[i]) == logOf(ranked[i - 1]) ? " = "
                                                                         : " > ")
                + nameOf(ranked[i]);
    }
    if (!order.isEmpty())
        report.order = PositionTr::tr("From the most up-to-date log to the least: %1 (§5.4.1).").arg(order);
    const Nodes winners = report.electable();
    const bool isCertain =
        std::ranges::all_of(report.candidacies, [](const Candidacy& each) { return each.wins.has_value(); });
    const std::size_t running = nodesWhere(position, [](const Node& node) { return !node.isDown; }).size();
    if (running < majorityOf(position.size()))
        report.winners = PositionTr::tr("Nobody, because too many nodes are down.");
    else if (isCertain)
        report.winners = namesOf(winners);
    else if (winners.empty())
        report.winners = PositionTr::tr("That depends on the unknown logs.");
    else
        report.winners = PositionTr::tr("%1, and perhaps others").arg(namesOf(winners));
}

EntryFate fateOf(EntryId entry, Fates& fates, bool isAnyDown)
{
    const Text story =
        isAnyDown ? PositionTr::tr("Suppose that all nodes are running again. %1") : Text("%1");
    EntryFate told{entry, fates.judge(entry)};
    const Judgement& judgement = told.judgement;
    const auto tell = [&](const Future& future, bool keeps) {
        const Text start = future.start == 0
            ? Text("%1")
            : PositionTr::tr("Suppose that the leader first appends an entry. %1");
        return story.arg(start.arg(Fates::storyOf(future, keeps)));
    };
    if (judgement.keeps)
        told.keeps = tell(*judgement.keeps, true);
    if (judgement.loses)
        told.loses = tell(*judgement.loses, false);
    if (judgement.fate == Fate::Open)
        told.argument =
            PositionTr::tr("The entry is not committed, and what becomes of it depends on who is elected.");
    else if (judgement.fate == Fate::Undecided)
        told.argument = Fates::undecidedWords();
    else
        told.argument = fates.proofOf(judgement.fate);
    return told;
}

void addFates(Report& report)
{
    std::optional<Fates> fates;
    if (report.occurrence.isPossible == false)
        report.fates = PositionTr::tr("No entry is judged, because these logs cannot occur.");
    else if (std::ranges::any_of(report.completed, [](const Node& node) { return !node.log; }))
        report.fates = PositionTr::tr("No entry is judged, because an unknown log may be the next leader's.");
    else
        fates.emplace(prospectsOf(report.completed));
    std::set<std::pair<std::uint64_t, std::uint64_t>> entries;
    for (const Node& node : report.completed) {
        for (std::size_t i = 0; node.log && i < node.log->size(); ++i) {
            if ((*node.log)[i] != hole)
                entries.emplace(i + 1, (*node.log)[i]);
        }
    }
    const bool isAnyDown = std::ranges::any_of(report.completed, &Node::isDown);
    std::uint64_t safeUpTo = 0;
    for (const auto& [index, term] : entries) {
        report.entries.push_back(fates ? fateOf({term, index}, *fates, isAnyDown)
                                       : EntryFate{{term, index}, {}, report.fates});
        safeUpTo = report.entries.back().judgement.fate == Fate::Safe ? index : safeUpTo;
    }
    if (entries.empty())
        report.fates = PositionTr::tr("There are no entries.");
    else if (fates)
        report.fates = safeUpTo == 0 ? PositionTr::tr("No entry is safe.")
                                     : PositionTr::tr("The safe entries end at index %1.").arg(safeUpTo);
    if (fates && !report.occurrence.isPossible)
        report.fates = PositionTr::tr("%1 The fates hold only if these logs can occur.").arg(report.fates);
}

} // namespace

Nodes Report::electable() const
{
    auto nodes = candidacies
        | std::views::filter([](const Candidacy& candidacy) { return candidacy.wins == true; })
        | std::views::transform(&Candidacy::node) | std::ranges::to<Nodes>();
    std::ranges::sort(nodes);
    return nodes;
}

const EntryFate* Report::find(EntryId entry) const
{
    const auto found = std::ranges::find(entries, entry, &EntryFate::entry);
    return found == entries.end() ? nullptr : &*found;
}

const EntryFate* Report::mostTelling() const
{
    const auto open =
        std::ranges::find(entries, Fate::Open, [](const EntryFate& each) { return each.judgement.fate; });
    return open != entries.end() ? &*open : entries.empty() ? nullptr : &entries.back();
}

Report reportOn(const Position& position, bool backtracksFast)
{
    Report report;
    report.position = position;
    report.completed = withLeadersTerm(position);
    report.occurrence = occurrenceOf(report.completed);
    addAssumedTerm(report);
    addElections(report);
    addFates(report);
    if (leaderOf(position))
        report.repairs = repairsOf(report.completed, backtracksFast);
    return report;
}

Text questionOfOccurrence()
{
    return PositionTr::tr("Can this occur?");
}

Text questionOfElection()
{
    return PositionTr::tr("Who can win an election?");
}

Text questionOfFate(EntryId entry)
{
    return PositionTr::tr("What becomes of entry %1 from term %2?").arg(entry.index, entry.term);
}

Text aboutSafeAndCommitted()
{
    return PositionTr::tr(
        "Safe is not the same as committed. Logs alone do not show whether a leader has committed "
        "a safe entry, or which nodes know that (§5.4.2).");
}

EntryId decidingPart(EntryId votersLog, EntryId candidatesLog)
{
    if (candidatesLog.index == 0)
        return {};
    return {votersLog.term, votersLog.term == candidatesLog.term ? votersLog.index : 0};
}

Text votesWords(bool wins)
{
    return wins ? PositionTr::tr("%1 can win: it gets %2 of %3 votes (%4), and needs %5.")
                : PositionTr::tr("%1 cannot win: it gets %2 of %3 votes (%4), and needs %5.");
}

Text denialWords(const Text& voters, EntryId votersLog, EntryId candidatesLog)
{
    if (candidatesLog.index == 0)
        return PositionTr::tr("Denied by %1: the candidate's log is empty.").arg(voters);
    if (votersLog.term != candidatesLog.term)
        return PositionTr::tr("Denied by %1: last term %2 is higher than %3.")
            .arg(voters, votersLog.term, candidatesLog.term);
    return PositionTr::tr("Denied by %1: the last term is the same, and last index %2 is higher than %3.")
        .arg(voters, votersLog.index, candidatesLog.index);
}

} // namespace raft::position
