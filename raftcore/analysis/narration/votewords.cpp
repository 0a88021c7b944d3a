// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/votewords.h"

#include "raftcore/analysis/narration/scene.h"

#include <algorithm>

namespace ui::scene {

using raft::NodeId;
using raft::trace::Denial;

namespace {

struct VotesTr {
    RAFT_TR_CONTEXT(ui::Votes)
};

bool isFolded(const VoteColumn& column)
{
    return column.first != column.last;
}

Text placeOf(const VoteColumn& column)
{
    if (column.isPre)
        return VotesTr::tr("Pre-vote for term %1").arg(text::of(column.first));
    return isFolded(column)
        ? VotesTr::tr("Each of the terms %1 to %2").arg(text::of(column.first), text::of(column.last))
        : VotesTr::tr("Term %1").arg(text::of(column.first));
}

Text inPlace(const VoteColumn& column, const TextList& sentences)
{
    Text all;
    for (const Text& sentence : sentences)
        all = text::twoSentences(all, sentence);
    return VotesTr::tr("%1: %2", "a term, and what happened in it").arg(placeOf(column), all);
}

// A cell has room for two names.
Text fewNames(const std::vector<NodeId>& nodes, const Text& separator)
{
    if (nodes.size() > 2)
        return text::of(nodes.front()) + " +" + Text::number(nodes.size() - 1);
    return nodes.size() == 2 ? text::of(nodes.front()) + separator + text::of(nodes.back())
                             : text::of(nodes.front());
}

Text wordsOf(const VoteCell& cell, const NodeId& voter, const VoterRecord& record, const VoteColumn& column)
{
    using enum VoteCell::Kind;
    const Text separator = isFolded(column) ? "/" : ", ";
    switch (cell.kind) {
    case Unknown:
        return "?";
    case NotAsked:
        return column.outcome.kind == VoteOutcome::Kind::Open && !record.hasMissedRequest
            ? VotesTr::tr("not asked yet")
            : VotesTr::tr("not asked");
    case Asked:
        return VotesTr::tr("no answer");
    case Paused:
        return VotesTr::tr("paused");
    case Down:
        return record.hasForgotten && !isFolded(column) ? VotesTr::tr("vote undone") : VotesTr::tr("down");
    case Denied:
        return VotesTr::tr("denied %1", "a candidate").arg(fewNames(cell.candidates, separator));
    case Twice:
        return VotesTr::tr("for %1", "a candidate").arg(fewNames(cell.candidates, " + "));
    case Voted:
        return VotesTr::tr("for %1", "a candidate").arg(fewNames(cell.candidates, separator));
    case Itself:
        break;
    }
    std::vector<NodeId> others = cell.candidates;
    std::erase(others, voter);
    return others.empty() || column.isPre ? VotesTr::tr("itself")
                                          : VotesTr::tr("itself or %1").arg(fewNames(others, separator));
}

Text sentenceOf(const NodeId& voter, const VoteAnswer& answer, bool isPre)
{
    if (!answer.isGranted)
        return denialSentence(voter, answer.candidate, answer.denial, isPre);
    if (answer.candidate == voter)
        return (isPre ? VotesTr::tr("%1 asked for pre-votes.") : VotesTr::tr("%1 voted for itself."))
            .arg(text::of(voter));
    const Text vote = voteSentence(voter, answer.candidate, isPre);
    return answer.fate == VoteAnswer::Fate::Lost
        ? text::twoSentences(vote, VotesTr::tr("Its reply was lost."))
        : vote;
}

Text sentenceOfSilence(const VoteCell& cell, const VoterRecord& record)
{
    if (cell.kind == VoteCell::Kind::NotAsked)
        return record.hasMissedRequest ? VotesTr::tr("The request to %1 was lost.")
                                       : VotesTr::tr("No request has reached %1.");
    if (cell.kind == VoteCell::Kind::Asked)
        return VotesTr::tr("%1 was asked, and has not answered.");
    if (cell.kind == VoteCell::Kind::Paused)
        return VotesTr::tr("%1 was paused.");
    return cell.kind == VoteCell::Kind::Down ? VotesTr::tr("%1 was down.")
                                             : VotesTr::tr("What %1 did is not known.");
}

Text countsOf(const VoteTally& tally)
{
    constexpr std::size_t maxCounts = 3;
    TextList counts;
    for (const NodeId& candidate : tally.candidates())
        counts.push_back(Text::number(tally.votersFor(candidate).size()));
    if (counts.size() > maxCounts) {
        counts.resize(maxCounts);
        counts.back() += " …";
    }
    return Text::join(counts, "\u00a0:\u00a0");
}

std::size_t mostReceived(const VoteTally& tally)
{
    std::size_t most = 0;
    for (const NodeId& candidate : tally.candidates())
        most = std::max(most, tally.countFor(candidate, VoteAnswer::Fate::Received));
    return std::min(most, tally.needed);
}

// The words below the column, and a sentence.
std::pair<Text, Text> wordsOf(const VoteOutcome& outcome, const VoteTally& tally, const VoteColumn& column)
{
    using enum VoteOutcome::Kind;
    switch (outcome.kind) {
    case Unknown:
        return {VotesTr::tr("no known winner"), VotesTr::tr("No winner is known.")};
    case Open:
        return {VotesTr::tr("%1 of %2 votes").arg(mostReceived(tally), tally.needed),
                VotesTr::tr("No candidate has enough votes yet.")};
    case Won:
        return {VotesTr::tr("%1 won").arg(namesOf(outcome.winners)),
                VotesTr::tr("%1 became leader.").arg(namesOf(outcome.winners))};
    case TwoLeaders:
        return {VotesTr::tr("leaders: %1").arg(fewNames(outcome.winners, " + ")),
                VotesTr::tr("Several nodes became leader (%1), but Raft allows only one in a term.")
                    .arg(namesOf(outcome.winners))};
    case Split:
        return {isFolded(column) ? VotesTr::tr("split")
                                 : VotesTr::tr("split, %1", "2 : 2").arg(countsOf(tally)),
                VotesTr::tr("The votes went to several candidates, and none has enough.")};
    case LogBehind:
        return {VotesTr::tr("log is behind"),
                VotesTr::tr("Too many voters have a log that is more up to date than the candidate's.")};
    case CandidateDown:
        return {VotesTr::tr("candidate crashed"),
                VotesTr::tr("The best candidate went down while it could still win.")};
    case VotesLost:
        return {VotesTr::tr("votes lost"),
                VotesTr::tr("Enough nodes voted for one candidate, but their replies were lost.")};
    case VotesLate:
        return {
            VotesTr::tr("votes too late"),
            VotesTr::tr("Enough nodes voted for one candidate, but it did not get their replies in time.")};
    case RequestsLost:
        return {VotesTr::tr("requests lost"), VotesTr::tr("The requests did not reach enough voters.")};
    case LeaderAlive:
        return {VotesTr::tr("there is a leader"), VotesTr::tr("Too many voters knew of an active leader.")};
    case OldTerm:
        return {VotesTr::tr("term is old"),
                VotesTr::tr("Too many voters had already left this term behind.")};
    case TooFewVotes:
        break;
    }
    return {VotesTr::tr("too few votes"), VotesTr::tr("Too few nodes gave their vote.")};
}

} // namespace

Text voteSentence(const NodeId& voter, const NodeId& candidate, bool isPre)
{
    return (isPre ? VotesTr::tr("%1 would vote for %2.") : VotesTr::tr("%1 voted for %2."))
        .arg(text::of(voter), text::of(candidate));
}

Text denialSentence(const NodeId& voter, const NodeId& candidate, Denial denial, bool isPre)
{
    const Text denied =
        isPre ? VotesTr::tr("%1 denied %2 its pre-vote.") : VotesTr::tr("%1 denied %2 its vote.");
    Text reason;
    switch (denial) {
    case Denial::AlreadyVoted:
        reason = VotesTr::tr("It had already voted in this term.");
        break;
    case Denial::LogBehind:
        reason = VotesTr::tr("Its own log is more up to date.");
        break;
    case Denial::OldTerm:
        reason = VotesTr::tr("The candidate's term was too low.");
        break;
    case Denial::LeaderAlive:
        reason = VotesTr::tr("It knew of an active leader.");
        break;
    case Denial::Unknown:
        break;
    }
    return text::twoSentences(denied.arg(text::of(voter), text::of(candidate)), reason);
}

Text VoteTable::cornerWord()
{
    return VotesTr::tr("term");
}

void addHeading(VoteColumn& column)
{
    const int count = static_cast<int>(column.count);
    if (column.isPre) {
        column.title = VotesTr::tr("pre-vote");
        column.remark = count > 1 ? VotesTr::tr("%n rounds", nullptr, count) : Text();
    } else if (isFolded(column)) {
        column.title = text::of(column.first) + "–" + text::of(column.last);
        column.remark = VotesTr::tr("%n terms", nullptr, count);
    } else {
        column.title = text::of(column.first);
    }
}

void addWords(VoteCell& cell, const NodeId& voter, const VoterRecord& record, const VoteColumn& column)
{
    constexpr std::size_t maxDenialsTold = 3;
    cell.words = wordsOf(cell, voter, record, column);
    TextList sentences;
    if (isFolded(column) && cell.candidates.size() > 1) {
        sentences.push_back((cell.kind == VoteCell::Kind::Denied ? VotesTr::tr("%1 denied one or more of %2.")
                                                                 : VotesTr::tr("%1 voted for one of %2."))
                                .arg(text::of(voter), namesOf(cell.candidates)));
    } else if (record.answers.empty()) {
        sentences.push_back(
            sentenceOfSilence(cell, isFolded(column) ? VoterRecord() : record).arg(text::of(voter)));
    } else if (isFolded(column)) { // The terms may differ in everything else.
        sentences.push_back(
            sentenceOf(voter, {cell.candidates.front(), cell.kind != VoteCell::Kind::Denied}, false));
    } else {
        std::size_t denials = 0;
        for (const VoteAnswer& answer : record.answers) {
            if (answer.isGranted || ++denials <= maxDenialsTold)
                sentences.push_back(sentenceOf(voter, answer, column.isPre));
        }
    }
    if (record.hasForgotten && !isFolded(column))
        sentences.push_back(VotesTr::tr("A crash undid a vote that it had neither stored nor sent."));
    if (cell.kind == VoteCell::Kind::Twice)
        sentences.push_back(VotesTr::tr("Raft allows only one vote in a term."));
    cell.about = inPlace(column, sentences);
}

void addWords(VoteOutcome& outcome, const VoteTally& tally, const VoteColumn& column)
{
    constexpr std::size_t maxCandidatesTold = 4;
    const auto [words, sentence] = wordsOf(outcome, tally, column);
    outcome.words = words;
    TextList sentences{sentence};
    for (const NodeId& candidate : isFolded(column) ? std::vector<NodeId>() : tally.candidates()) {
        const std::vector<NodeId> voters = tally.votersFor(candidate);
        if (!voters.empty() && sentences.size() <= maxCandidatesTold)
            sentences.push_back(VotesTr::tr("Votes for %1: %2.", "a candidate, its voters")
                                    .arg(text::of(candidate), namesOf(voters)));
    }
    if (tally.needed > 0 && !isFolded(column))
        sentences.push_back(
            VotesTr::tr("It takes %n votes to win.", nullptr, static_cast<int>(tally.needed)));
    outcome.about = inPlace(column, sentences);
}

} // namespace ui::scene
