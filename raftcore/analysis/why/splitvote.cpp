// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/splitvote.h"

#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/leader.h"

#include <algorithm>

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

} // namespace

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
    std::erase_if(chances,
                  [&](const Chance& each) { return !each.wins || voteOf(each.candidate) != each.candidate; });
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
    constexpr std::size_t mostNamed = 7; // "Between S1–S4" would read like two nodes.
    const Text names = candidates.size() <= mostNamed ? text::nodes(candidates) : nodesInRows(candidates);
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
