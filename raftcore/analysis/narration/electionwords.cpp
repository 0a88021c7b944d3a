// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/electionwords.h"

#include <algorithm>

namespace ui {

namespace {

struct ElectionTr {
    RAFT_TR_CONTEXT(ui::elections)
};

using TermResult = raft::index::Election::Result;

// The reason by itself, and with the number of terms that failed for it.
std::pair<Text, Text> wordsOfFailure(TermResult result, int terms)
{
    switch (result) {
    case TermResult::Won:
        return {ElectionTr::tr("its leader did not last"),
                ElectionTr::tr("%n leaders that did not last", nullptr, terms)};
    case TermResult::VotesMissed:
        return {ElectionTr::tr("votes late or lost"),
                ElectionTr::tr("%n terms with late or lost votes", nullptr, terms)};
    case TermResult::Split:
        return {ElectionTr::tr("split vote"), ElectionTr::tr("%n split votes", nullptr, terms)};
    case TermResult::LogBehind:
        return {ElectionTr::tr("outdated log"),
                ElectionTr::tr("%n terms lost for an outdated log", nullptr, terms)};
    case TermResult::TooFewVotes:
        break;
    }
    return {ElectionTr::tr("too few votes"), ElectionTr::tr("%n terms with too few votes", nullptr, terms)};
}

} // namespace

std::vector<ElectionRun> electionsUpTo(const raft::index::Leadership& leadership, std::uint64_t n)
{
    std::map<raft::Term, std::vector<const raft::index::Reign*>> winners; // A broken Raft can have two.
    for (const raft::index::Reign& each : leadership.reigns()) {
        if (each.elected <= n)
            winners[each.term].push_back(&each);
    }
    std::vector<ElectionRun> all;
    ElectionRun open;
    for (const auto& [term, election] : leadership.elections()) {
        if (election.event > n)
            continue;
        open.terms.push_back(term);
        open.event = election.event;
        if (const auto won = winners.find(term); won != winners.end()) {
            for (const raft::index::Reign* winner : won->second)
                all.push_back({open.terms, winner, winner->elected});
            open.terms.clear();
        }
    }
    if (!open.terms.empty())
        all.push_back(std::move(open));
    return all;
}

TextList failureWords(const raft::index::Leadership& leadership, std::span<const raft::Term> terms)
{
    std::map<TermResult, int> counts;
    for (const raft::Term term : terms)
        ++counts[leadership.elections().at(term).result()];
    TextList words;
    for (const auto& [result, count] : counts)
        words.push_back(wordsOfFailure(result, count).second);
    return words;
}

Text electionWords(const raft::index::Leadership& leadership, const ElectionRun& election)
{
    const Text form = election.winner != nullptr ? ElectionTr::tr("wins the election for term %1")
                                                 : ElectionTr::tr("starts an election for term %1");
    const Text words = form.arg(text::of(election.terms.back()));
    return election.failed().empty()
        ? words
        : ElectionTr::tr("%1, after %2", "wins the election; 2 split votes")
              .arg(words, Text::list(failureWords(leadership, election.failed())));
}

Text ballotWords(const raft::index::Leadership& leadership, raft::Term term, std::uint64_t n, bool hasFailed)
{
    const raft::index::Election& election = leadership.elections().at(term);
    std::map<std::pair<bool, raft::NodeId>, std::vector<raft::NodeId>> voters; // the denials come last
    for (const raft::index::Ballot& ballot : election.ballots) {
        if (ballot.event <= n)
            voters[{!ballot.isGranted, ballot.candidate}].push_back(ballot.voter);
    }
    TextList parts;
    for (auto& [choice, nodes] : voters) {
        std::ranges::sort(nodes);
        const auto& [isDenied, candidate] = choice;
        const Text form = isDenied
            ? ElectionTr::tr("%1 against %2, whose log is behind", "voters, a candidate")
            : ElectionTr::tr("%1 for %2", "voters, a candidate");
        parts.push_back(form.arg(text::nodes(nodes), text::of(candidate)));
    }
    const Text votes = parts.empty() ? ElectionTr::tr("no votes are recorded") : Text::join(parts, " · ");
    return hasFailed ? ElectionTr::tr("Term %1, %2: %3")
                           .arg(text::of(term), wordsOfFailure(election.result(), 1).first, votes)
                     : ElectionTr::tr("Term %1: %2").arg(text::of(term), votes);
}

} // namespace ui
