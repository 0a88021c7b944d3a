// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/splitvote.h"

#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/leader.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The time between the first and the last of these candidacies for the newest term.
Duration spreadOf(const Evidence& evidence, std::vector<NodeId> candidates)
{
    const auto& marks = evidence.run.timeline().elections();
    auto mark = std::ranges::upper_bound(marks, evidence.state.t, {}, &raft::index::ElectionMark::at);
    Time first{};
    Time last{};
    while (mark != marks.begin() && !candidates.empty()) {
        --mark;
        if (!mark->won && mark->term == evidence.state.highestTerm
            && std::erase(candidates, mark->node) > 0) {
            first = mark->at;
            last = std::max(last, mark->at);
        }
    }
    return last - first;
}

// Timers that make the candidates collide again and again.
void tellCollisions(const Evidence& evidence, const NodeId& candidate, Answer& answer)
{
    const RaftTuning& tuning = evidence.state.tuningOf(candidate);
    const Duration range = tuning.electionTimeoutMax - tuning.electionTimeoutMin;
    const Symptom symptom = lastingSymptom(evidence, Symptom::Kind::NoLeader);
    if (!isOn(evidence.state, Rule::RandomTimeouts, candidate)) {
        if (tellRulesOff(evidence, symptom, {Rule::RandomTimeouts}, settledBefore(evidence, symptom), answer))
            addSentence(
                answer.verdict,
                Tr::tr("Randomized timeouts are off, so the candidates time out together, every %1, and "
                       "split the vote.")
                    .arg(text::duration(tuning.electionTimeoutMin)));
    } else if (range <= evidence.store.header().delay) {
        addSentence(answer.verdict,
                    Tr::tr("The election timeouts differ by at most %1, so the candidates time out together "
                           "and split the vote.")
                        .arg(text::duration(range)));
        if (!tellTimerCauses(evidence, {narrowTimeouts(tuning)}, symptom, answer))
            addSentence(answer.help, Tr::tr("Widen the election timeout range in the Timers panel."));
    }
}

// What the voters decided about one candidate in one term.
struct Candidacy {
    std::uint64_t began = 0; // its own vote; 0 if it only asked for pre-votes
    std::set<NodeId> voters;
    std::set<NodeId> ahead;   // They denied it for its log …
    std::uint64_t denial = 0; // … first at this event.
    bool hasMetRival = false; // A voter had already voted for another candidate.
};
using Candidacies = std::map<NodeId, Candidacy>;

// The latest terms between the previous victory and this one.
std::map<Term, Candidacies> electionsBefore(const Evidence& evidence, std::uint64_t won)
{
    constexpr std::size_t maxVotes = 5'000; // A cluster may have been without a leader for hours.
    const std::uint64_t previous = lastElected(evidence, won - 1);
    const Term after = evidence.as<RoleChanged>(previous).value_or(RoleChanged()).term;
    const Term upTo = evidence.as<RoleChanged>(won).value_or(RoleChanged()).term;
    std::map<Term, Candidacies> terms;
    std::size_t read = 0;
    const auto note = [&](const trace::Event& event) {
        const auto& vote = std::get<VoteDecided>(event.body);
        if (vote.term > after && vote.term <= upTo) {
            Candidacy& candidacy = terms[vote.term][vote.candidate];
            if (vote.granted && !vote.pre) {
                candidacy.voters.insert(event.node);
                candidacy.began = event.n;
            } else if (!vote.granted && std::holds_alternative<raft::why::LogBehind>(vote.why)
                       && (!vote.pre || candidacy.began == 0)) {
                candidacy.ahead.insert(event.node);
                candidacy.denial = event.n;
            } else if (!vote.pre && std::holds_alternative<raft::why::AlreadyVoted>(vote.why)) {
                candidacy.hasMetRival = true;
            }
        }
        return event.n < previous || ++read == maxVotes;
    };
    evidence.last(evidence.all<VoteDecided>(), {}, note, won);
    return terms;
}

Text namesOf(const std::vector<NodeId>& candidates)
{
    constexpr std::size_t mostNamed = 7; // "Between S1–S4" would read like two nodes.
    return candidates.size() <= mostNamed ? text::nodes(candidates) : nodesInRows(candidates);
}

struct Failure {
    Text words;
    bool isSplit = false;
    std::vector<std::uint64_t> events; // the denial, or else the candidates' votes for themselves
};

std::optional<Failure> splitVoteOf(Term term, const Candidacies& candidacies)
{
    std::vector<NodeId> rivals;
    std::vector<std::uint64_t> events;
    for (const auto& [candidate, candidacy] : candidacies) {
        if (candidacy.began != 0 && (candidacy.hasMetRival || candidacy.voters.size() > 1)) {
            rivals.push_back(candidate);
            events.push_back(candidacy.began);
        }
    }
    if (rivals.size() < 2)
        return std::nullopt;
    return Failure{Tr::tr("In term %1, the vote was split between %2, and no candidate won.")
                       .arg(text::of(term), namesOf(rivals)),
                   true, events};
}

Failure staleLogOf(Term term, const NodeId& candidate, const Candidacy& candidacy)
{
    const Text words = candidacy.began != 0
        ? Tr::tr("%1 did not win term %2. %3 denied it a vote, because %1's log was less up-to-date.")
        : Tr::tr("%1 did not become a candidate for term %2. %3 denied it a pre-vote, because %1's log was "
                 "less up-to-date.");
    return {words.arg(text::of(candidate), text::of(term),
                      nodesInRows({candidacy.ahead.begin(), candidacy.ahead.end()})),
            false,
            {candidacy.denial}};
}

void tellFailure(const Evidence& evidence, const Failure& failure, Answer& answer)
{
    constexpr std::size_t maxTold = 4; // candidates
    addSentence(answer.verdict, failure.words);
    for (const std::uint64_t n : failure.events | std::views::take(maxTold)) {
        if (const auto campaign = failure.isSplit ? lastCampaign(evidence, std::nullopt, n) : std::nullopt)
            answer.reasons.push_back(campaignReason(evidence, *campaign));
        else if (const auto denial = evidence.event(n))
            answer.reasons.push_back(eventReason(evidence, *denial));
    }
}

} // namespace

void tellFailedElections(const Evidence& evidence, std::uint64_t won, Answer& answer)
{
    const auto victory = won > 1 ? evidence.event(won) : std::nullopt;
    if (!victory)
        return;
    const Term wonTerm = std::get<RoleChanged>(victory->body).term;
    std::vector<Failure> latest; // one of each kind, in the order of their terms
    const auto add = [&latest](Failure failure) {
        std::erase_if(latest, [&](const Failure& each) { return each.isSplit == failure.isSplit; });
        latest.push_back(std::move(failure));
    };
    for (const auto& [term, candidacies] : electionsBefore(evidence, won)) {
        for (const auto& [candidate, candidacy] : candidacies) {
            if (!candidacy.ahead.empty() && (term != wonTerm || candidate != victory->node))
                add(staleLogOf(term, candidate, candidacy));
        }
        if (auto split = term < wonTerm ? splitVoteOf(term, candidacies) : std::nullopt)
            add(std::move(*split));
    }
    for (const Failure& failure : latest)
        tellFailure(evidence, failure, answer);
}

bool tellRivals(const Evidence& evidence, Answer& answer)
{
    const ClusterState& state = evidence.state;
    const Term term = state.highestTerm;
    if (const auto elected = evidence.as<RoleChanged>(lastElected(evidence));
        elected && elected->term >= term)
        return false;
    const auto voteOf = [&](const NodeId& id) {
        const NodeState* voter = state.node(id);
        return voter != nullptr && voter->currentTerm == term ? voter->votedFor.value_or(NodeId()) : NodeId();
    };
    std::vector<Chance> chances = chancesOf(evidence);
    std::erase_if(chances, [&](const Chance& each) {
        return !each.wins() || voteOf(each.candidate) != each.candidate;
    });
    if (chances.size() < 2)
        return false;
    std::ranges::sort(chances, {}, &Chance::candidate);
    std::vector<NodeId> candidates;
    bool isOpen = false;
    for (const Chance& chance : chances) {
        const NodeState& node = *state.node(chance.candidate);
        const auto mayVoteForIt = [&](const NodeId& id) {
            return voteOf(id) == node.id || (voteOf(id).isEmpty() && isAmong(chance.voters, id));
        };
        candidates.push_back(node.id);
        isOpen = isOpen
            || (node.role == Role::Candidate
                && isQuorum(halvesOf(node.configuration, state, node.id), mayVoteForIt));
        std::vector<NodeId> voters = votersOf(node.configuration);
        std::erase_if(voters, [&](const NodeId& id) { return voteOf(id) != node.id; });
        if (voters.size() > 1)
            answer.reasons.push_back({Tr::tr("%1 voted for %2.").arg(nodesInRows(voters), text::of(node.id)),
                                      {},
                                      0,
                                      NodeRef{node.id},
                                      {},
                                      Reason::Weight::Plain});
    }
    const Text names = namesOf(candidates);
    const Duration spread = spreadOf(evidence, candidates);
    beginWith(answer,
              isOpen ? Tr::tr("%1 compete for the same votes.").arg(names)
                     : Tr::tr("The vote is split between %1.").arg(names));
    addSentence(answer.verdict,
                spread == Duration::zero()
                    ? Tr::tr("They became candidates for term %1 at the same moment.").arg(text::of(term))
                    : Tr::tr("They became candidates for term %1 within %2 of each other.")
                          .arg(text::of(term), text::duration(spread)));
    answer.reasons.push_back(
        {isOpen ? Tr::tr("Each voter has only one vote per term.")
                : Tr::tr("Each voter has only one vote per term, and too few are left for "
                         "any candidate to win. A new election must decide."),
         cite::paper("5.2"), 0, NodeRef{candidates.front()}, Rule::OneVoteATerm, Reason::Weight::Blocks});
    if (!state.electionsByHand)
        tellCollisions(evidence, candidates.front(), answer);
    return true;
}

} // namespace ui::why
