// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/winners.h"

#include "raftcore/analysis/position/report.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/estimate.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/prospects.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The faults that keep a candidate from getting the votes of these running nodes.
TextList faultsInTheWay(const ClusterState& state, const NodeId& candidate, const std::vector<NodeId>& voters)
{
    const raft::index::LinkFaults links(state, state.t);
    TextList faults;
    for (const Fault* fault : links.all()) {
        const auto isInTheWay = [&](const NodeId& voter) {
            const auto stops = [&](MessageKind request, MessageKind reply) {
                return links.effectOf({&fault, 1}, candidate, voter, request).stoppedBy != nullptr
                    || links.effectOf({&fault, 1}, voter, candidate, reply).stoppedBy != nullptr;
            };
            return stops(MessageKind::RequestVote, MessageKind::VoteAccepted)
                || (isOn(state, Rule::PreVote, candidate)
                    && stops(MessageKind::PreVote, MessageKind::PreVoteAccepted))
                || (targetOf(*fault) == voter && isOn(state, Rule::DurableVote, voter)
                    && (std::holds_alternative<fault::StallDisk>(*fault)
                        || std::holds_alternative<fault::FullDisk>(*fault)
                        || std::holds_alternative<fault::BrokenDisk>(*fault)));
        };
        if (std::ranges::any_of(voters, isInTheWay))
            faults.push_back(faultClause(*fault));
    }
    return faults;
}

Reason candidacyReason(const ClusterState& state, const NodeState& node, const Chance& chance)
{
    const Text who = text::of(node.id);
    Reason reason{{}, cite::paper("5.4.1"),
                  0,  NodeRef{node.id},
                  {}, chance.wins() ? Reason::Weight::Helps : Reason::Weight::Blocks};
    const std::vector<Half> halves = halvesOf(node.configuration, state, node.id);
    const bool lacksOwnVote = chance.voters.empty() && node.configuration.isVoter(node.id);
    if (lacksOwnVote)
        reason.sentence = Tr::tr("%1 cannot win, because it cannot store its own vote.").arg(who);
    else if (chance.voters.empty())
        reason.sentence = Tr::tr("%1 cannot win: it gets no vote, and its own does not count.").arg(who);
    else if (halves.size() > 1)
        reason.sentence =
            (chance.wins()
                 ? Tr::tr("%1 can win: its votes (%2) are a majority of the old and of the new voters.")
                 : Tr::tr("%1 cannot win: its votes (%2) are not a majority of both the old and the new "
                          "voters."))
                .arg(who, nodesInRows(chance.voters));
    else
        reason.sentence = position::votesWords(chance.wins())
                              .arg(who, chance.voters.size(), halves.front().voters.size(),
                                   nodesInRows(chance.voters), halves.front().needed);
    // A log comes first as the reason, because healing a fault would not bring that vote.
    std::map<position::EntryId, std::vector<NodeId>, std::greater<>> ahead;
    std::vector<NodeId> silent;
    for (const NodeState& voter : state.nodes) {
        if (!node.configuration.isVoter(voter.id) || !isRunning(&voter) || isAmong(chance.voters, voter.id))
            continue;
        if (deniesForLog(state, voter, node))
            ahead[position::decidingPart(lastEntryOf(voter.log), lastEntryOf(node.log))].push_back(voter.id);
        else if (!hasLostDisk(&voter))
            silent.push_back(voter.id);
    }
    for (const auto& [log, voters] : ahead)
        addSentence(reason.sentence, position::denialWords(nodesInRows(voters), log, lastEntryOf(node.log)));
    if (const TextList faults = faultsInTheWay(state, node.id, silent); !faults.empty() && !lacksOwnVote)
        addSentence(reason.sentence,
                    (faults.size() == 1
                         ? Tr::tr("It would get the vote of %1 too, but a fault is in the way: %2.")
                         : Tr::tr("It would get the vote of %1 too, but faults are in the way: %2."))
                        .arg(nodesInRows(silent), Text::join(faults, Tr::tr("; ", "between causes"))));
    return reason;
}

// What can make the next election end otherwise.
Text limitOfWinners(const Evidence& evidence)
{
    const ClusterState& state = evidence.state;
    if (!evidence.run.knows(Known::Rules))
        return Tr::tr("This assumes that the nodes vote as in Figure 2, and that their logs are as far as "
                      "this run shows them.");
    Text limit;
    const NodeState* leader = state.leader();
    if (leader != nullptr && isOn(state, Rule::LeaderStickiness, {}))
        limit = Tr::tr("This holds once the nodes no longer hear from %1. Until then, leader stickiness "
                       "makes them deny their votes.")
                    .arg(text::of(leader->id));
    const auto hasEntries = [](const auto& each) {
        const auto* append = std::get_if<AppendEntries>(each.second.msg.get());
        return append != nullptr && !append->entries.empty();
    };
    const auto isWriting = [](const NodeState& node) {
        return node.up && node.durableIndex < node.log.lastIndex();
    };
    if (std::ranges::any_of(state.inFlight, hasEntries) || std::ranges::any_of(state.nodes, isWriting))
        addSentence(limit,
                    Tr::tr("Entries are in flight or not yet on disk, so the logs can still change before an "
                           "election."));
    return limit;
}

} // namespace

Text nodesInOrder(const ClusterState& state, const std::vector<NodeId>& nodes)
{
    std::vector<NodeId> ordered;
    for (const NodeState& node : state.nodes) {
        if (isAmong(nodes, node.id))
            ordered.push_back(node.id);
    }
    return nodesInRows(ordered);
}

void answerWinners(const Evidence& evidence, Answer& answer)
{
    const ClusterState& state = evidence.state;
    std::vector<const NodeState*> ranked;
    ranked.reserve(state.nodes.size());
    for (const NodeState& node : state.nodes)
        ranked.push_back(&node);
    std::ranges::stable_sort(ranked, std::greater(),
                             [](const NodeState* node) { return lastEntryOf(node->log); });
    const std::vector<Chance> chances = chancesOf(evidence);
    std::vector<NodeId> winners;
    std::vector<NodeId> tooSlow;
    for (const NodeState* node : ranked) {
        const auto chance = std::ranges::find(chances, node->id, &Chance::candidate);
        if (!isRunning(node)) {
            answer.reasons.push_back(notRunning(evidence, *node));
        } else if (hasLostDisk(node)) {
            answer.reasons.push_back(lostDisk(node->id));
        } else if (chance == chances.end()) {
            answer.reasons.push_back(
                {Tr::tr("%1 is not a voter, so it starts no election.").arg(text::of(node->id)),
                 cite::paper("6"),
                 0,
                 NodeRef{node->id},
                 {},
                 Reason::Weight::Blocks});
        } else {
            answer.reasons.push_back(candidacyReason(state, *node, *chance));
            const bool isTooSlow = chance->wins() && !state.electionsByHand
                && chance->takes > state.tuningOf(node->id).electionTimeoutMax;
            if (isTooSlow)
                addSentence(answer.reasons.back().sentence,
                            Tr::tr("But that takes an estimated %1, and its election timer expires first.")
                                .arg(waitWords(chance->takes)));
            if (chance->wins())
                (isTooSlow ? tooSlow : winners).push_back(node->id);
        }
    }
    beginWith(
        answer,
        winners.empty()
            ? Tr::tr("No node can win an election now.")
            : Tr::tr("These nodes can win an election in a new term: %1.").arg(nodesInOrder(state, winners)));
    if (!tooSlow.empty())
        addSentence(answer.verdict,
                    Tr::tr("%1 could get enough votes, but those would arrive after the election timeout.")
                        .arg(nodesInOrder(state, tooSlow)));
    addSentence(answer.verdict,
                Tr::tr("The nodes follow in order, from the most up-to-date log to the least."));
    if (!isOn(state, Rule::ElectionRestriction, {}))
        answer.reasons.push_back(ruleOff(state, Rule::ElectionRestriction, {}));
    answer.limit = limitOfWinners(evidence);
}

} // namespace ui::why
