// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/votetally.h"

#include <algorithm>
#include <ranges>

namespace ui::scene {

using raft::NodeId;
using raft::index::Election;
using raft::index::VoteFact;
using raft::trace::Denial;

namespace {

const VoteAnswer* answerTo(const NodeId& candidate, const VoterRecord& record)
{
    const auto found = std::ranges::find(record.answers, candidate, &VoteAnswer::candidate);
    return found != record.answers.end() ? &*found : nullptr;
}

bool hasVoted(const VoterRecord& record)
{
    return std::ranges::any_of(record.answers, &VoteAnswer::isGranted);
}

} // namespace

bool isSeenFrom(const NodeId& viewpoint, const VoteFact& fact)
{
    using enum VoteFact::Kind;
    switch (fact.kind) {
    case Began:
    case Asked:
    case Granted:
    case Denied:
    case Forgotten:
    case Won:
    case Followed:
        return fact.voter == viewpoint;
    case GrantReceived:
    case DenialReceived:
        return fact.candidate == viewpoint;
    case Down:
    case Paused:
    case RequestLost:
    case GrantLost:
    case Crashed:
    case Violated:
        break;
    }
    return false;
}

VoteAnswer& VoteTally::note(const NodeId& voter, const VoteAnswer& answer)
{
    std::vector<VoteAnswer>& answers = voters[voter].answers;
    auto known = std::ranges::find(answers, answer.candidate, &VoteAnswer::candidate);
    if (known != answers.end() && known->isGranted)
        return *known;
    return known != answers.end() ? *known = answer : answers.emplace_back(answer);
}

void VoteTally::add(const VoteFact& fact, const NodeId& viewpoint)
{
    using enum VoteFact::Kind;
    using Fate = VoteAnswer::Fate;
    if (fact.kind == Violated) {
        if (!fact.voter.isEmpty() || winners.size() > 1)
            (fact.voter.isEmpty() ? decidingEvent : voters[fact.voter].violation) = fact.event;
        return;
    }
    if (firstEvent == 0)
        firstEvent = fact.event;
    if (winners.empty())
        decidingEvent = fact.event;
    VoterRecord& record = voters[fact.voter];
    const auto noteSilence = [&](VoteCell::Kind kind) {
        record.silence = kind;
        record.event = fact.event;
    };
    const auto noteGrant = [&](const NodeId& voter) -> VoteAnswer& {
        return note(voter, {fact.candidate, true, Denial::Unknown, fact.event});
    };
    switch (fact.kind) {
    case Began:
        noteGrant(fact.voter).fate = Fate::Received;
        if (voterCount == 0) {
            needed = fact.needed;
            voterCount = fact.voters;
        }
        break;
    case Down:
        noteSilence(VoteCell::Kind::Down);
        break;
    case Paused:
        noteSilence(VoteCell::Kind::Paused);
        break;
    case RequestLost:
        record.hasMissedRequest = true;
        break;
    case Asked:
        noteSilence(VoteCell::Kind::Asked);
        if (!viewpoint.isEmpty()) // The request tells the node that its sender has voted for itself.
            noteGrant(fact.candidate).fate = Fate::Received;
        break;
    case Granted:
        noteGrant(fact.voter);
        break;
    case Denied:
        note(fact.voter, {fact.candidate, false, fact.denial, fact.event});
        break;
    case Forgotten:
        std::erase_if(record.answers,
                      [&](const VoteAnswer& each) { return each.candidate == fact.candidate; });
        record.hasForgotten = true;
        noteSilence(VoteCell::Kind::Down);
        break;
    case GrantLost:
    case GrantReceived:
        // A log may have the reply without the decision, and a viewpoint sees nothing else.
        if (VoteAnswer& grant = noteGrant(fact.voter); grant.fate != Fate::Received)
            grant.fate = fact.kind == GrantLost ? Fate::Lost : Fate::Received;
        break;
    case DenialReceived:
        if (!viewpoint.isEmpty())
            note(fact.voter, {fact.candidate, false, Denial::Unknown, fact.event});
        break;
    case Won:
    case Followed:
        if (!std::ranges::contains(winners, fact.candidate)) {
            winners.push_back(fact.candidate);
            decidingEvent = fact.event;
        }
        break;
    case Crashed:
        if (canStillWin(fact.candidate))
            crash = fact;
        break;
    case Violated:
        break;
    }
}

std::vector<NodeId> VoteTally::candidates() const
{
    std::map<NodeId, std::size_t> votes;
    for (const auto& [voter, record] : voters) {
        for (const VoteAnswer& answer : record.answers)
            votes[answer.candidate] += answer.isGranted ? 1U : 0U;
    }
    auto all = votes | std::views::keys | std::ranges::to<std::vector>();
    std::ranges::stable_sort(all, std::greater(), [&votes](const NodeId& id) { return votes.at(id); });
    return all;
}

std::vector<NodeId> VoteTally::votersFor(const NodeId& candidate) const
{
    std::vector<NodeId> found;
    for (const auto& [voter, record] : voters) {
        if (const VoteAnswer* answer = answerTo(candidate, record); answer != nullptr && answer->isGranted)
            found.push_back(voter);
    }
    return found;
}

std::size_t VoteTally::countFor(const NodeId& candidate, VoteAnswer::Fate fate) const
{
    return static_cast<std::size_t>(std::ranges::count_if(voters, [&](const auto& each) {
        const VoteAnswer* answer = answerTo(candidate, each.second);
        return answer != nullptr && answer->isGranted && answer->fate == fate;
    }));
}

std::vector<NodeId> VoteTally::deniers(Denial denial) const
{
    std::vector<NodeId> found;
    for (const auto& [voter, record] : voters) {
        const auto hasReason = [denial](const VoteAnswer& each) {
            return !each.isGranted && each.denial == denial;
        };
        if (std::ranges::any_of(record.answers, hasReason))
            found.push_back(voter);
    }
    return found;
}

std::uint64_t VoteTally::subject() const
{
    if (crash && outcome(false) == VoteOutcome::Kind::CandidateDown)
        return crash->event;
    for (const NodeId& candidate : winners.empty() ? candidates() : std::vector<NodeId>()) {
        const auto own = voters.find(candidate);
        if (const VoteAnswer* vote = own != voters.end() ? answerTo(candidate, own->second) : nullptr)
            return vote->event;
    }
    return decidingEvent;
}

// A voter is out of reach if it has voted for another, has denied this one, is down, or has missed a request.
bool VoteTally::canStillWin(const NodeId& candidate) const
{
    const auto isOutOfReach = [&candidate](const auto& each) {
        const VoterRecord& record = each.second;
        if (const VoteAnswer* answer = answerTo(candidate, record))
            return !answer->isGranted || answer->fate == VoteAnswer::Fate::Lost;
        return hasVoted(record) || (record.silence == VoteCell::Kind::Down && !record.hasForgotten)
            || (record.hasMissedRequest && record.silence != VoteCell::Kind::Asked);
    };
    return needed + static_cast<std::size_t>(std::ranges::count_if(voters, isOutOfReach)) <= voterCount;
}

// Why and the outages name a failed term by the same rule.
Election::Result VoteTally::result() const
{
    Election election{.candidates = candidates().size(), .needed = needed};
    for (const auto& [voter, record] : voters) {
        for (const VoteAnswer& answer : record.answers) {
            if (answer.isGranted || answer.denial == Denial::LogBehind)
                election.ballots.push_back({voter, answer.candidate, answer.isGranted, answer.event});
        }
    }
    return election.result();
}

VoteOutcome::Kind VoteTally::outcome(bool isOpen) const
{
    using enum VoteOutcome::Kind;
    if (!winners.empty())
        return winners.size() > 1 ? TwoLeaders : Won;
    const std::vector<NodeId> running = candidates();
    if (needed == 0 || running.empty())
        return Unknown;
    if (isOpen && std::ranges::any_of(running, [this](const NodeId& id) { return canStillWin(id); }))
        return Open;
    if (crash && crash->candidate == running.front())
        return CandidateDown;
    const std::size_t votes = votersFor(running.front()).size();
    switch (result()) {
    case Election::Result::VotesMissed:
        return votes - countFor(running.front(), VoteAnswer::Fate::Lost) < needed ? VotesLost : VotesLate;
    case Election::Result::Split:
        return Split;
    case Election::Result::LogBehind:
        return LogBehind;
    case Election::Result::Won:
    case Election::Result::TooFewVotes:
        break;
    }
    // A reason is named if the best candidate would have had enough votes without it.
    const auto missed = std::ranges::count_if(voters, [](const auto& each) {
        return each.second.hasMissedRequest && each.second.silence == VoteCell::Kind::Unknown
            && each.second.answers.empty();
    });
    if (votes + deniers(Denial::LeaderAlive).size() >= needed)
        return LeaderAlive;
    if (votes + deniers(Denial::OldTerm).size() >= needed)
        return OldTerm;
    return votes + static_cast<std::size_t>(missed) >= needed ? RequestsLost : TooFewVotes;
}

VoteCell cellOf(const NodeId& voter, const VoterRecord& record, bool isPre)
{
    using enum VoteCell::Kind;
    VoteCell cell{.kind = record.silence, .event = record.event};
    if (record.answers.empty())
        return cell;
    const bool voted = hasVoted(record);
    for (const VoteAnswer& answer : record.answers) {
        if (answer.isGranted != voted)
            continue;
        cell.candidates.push_back(answer.candidate);
        cell.event = answer.event;
        cell.isMissed = voted && answer.fate != VoteAnswer::Fate::Received;
    }
    if (!voted)
        cell.kind = Denied;
    else if (cell.candidates.size() > 1 && !isPre)
        cell.kind = Twice;
    else
        cell.kind = std::ranges::contains(cell.candidates, voter) ? Itself : Voted;
    if (cell.kind == Twice)
        cell.event = std::max(cell.event, record.violation);
    return cell;
}

} // namespace ui::scene
