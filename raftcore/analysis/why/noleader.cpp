// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/noleader.h"

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/byhand.h"
#include "raftcore/analysis/why/campaign.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/leader.h"
#include "raftcore/analysis/why/memberchange.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/analysis/why/splitvote.h"
#include "raftcore/analysis/why/unseating.h"
#include "raftcore/analysis/why/winners.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

// It can get enough votes from nodes that have not moved on to a later term.
bool mayWin(const ClusterState& state, const std::vector<Chance>& chances, const NodeState& node)
{
    const auto chance = std::ranges::find(chances, node.id, &Chance::candidate);
    return chance != chances.end() && chance->wins()
        && isQuorum(halvesOf(node.configuration, state, node.id), [&](const NodeId& id) {
               return isAmong(chance->voters, id) && state.node(id)->currentTerm <= node.currentTerm;
           });
}

// The election to describe if there are several: one that can be won, the highest term, a real one before a
// pre-vote, the newest.
const NodeState* frontRunner(const Evidence& evidence)
{
    const ClusterState& state = evidence.state;
    const std::vector<Chance> chances = chancesOf(evidence);
    const NodeState* found = nullptr;
    const auto rank = [&](const NodeState& node) {
        const bool isReal = node.role == Role::Candidate;
        return std::tuple(mayWin(state, chances, node), isReal ? node.currentTerm : node.currentTerm.next(),
                          isReal, node.roleSince);
    };
    for (const NodeState& node : state.nodes) {
        if (isCampaigning(node) && (!found || rank(node) > rank(*found)))
            found = &node;
    }
    return found;
}

bool tellTooFew(const Evidence& evidence, Answer& answer)
{
    const ClusterState& state = evidence.state;
    const auto runs = [&](const NodeId& id) { return isRunning(state.node(id)); };
    // A node that lacks the newest configuration goes by an older one, whose voters may be running.
    if (std::ranges::any_of(chancesOf(evidence), &Chance::wins))
        return false;
    for (const Half& half : halvesOf(*state.members(), state)) {
        if (countOf(half, runs) >= half.needed)
            continue;
        const Text words = half.which == Half::Which::Only
            ? Tr::tr("Too few voters are running: %1 of %2, and an election needs %3.")
            : half.which == Half::Which::Old ? Tr::tr("Too few voters of the old configuration are running: "
                                                      "%1 of %2, and joint consensus needs %3.")
                                             : Tr::tr("Too few voters of the new configuration are running: "
                                                      "%1 of %2, and joint consensus needs %3.");
        answer.verdict =
            words.arg(text::of(countOf(half, runs)), text::of(half.voters.size()), text::of(half.needed));
        std::vector<NodeId> stopped = half.voters;
        std::erase_if(stopped, [&](const NodeId& id) { return !state.node(id) || runs(id); });
        tellNotRunning(evidence, stopped, answer);
        for (const ActiveFault& active : state.faults) {
            if (active.repeat && isAmong(stopped, targetOf(active.fault).value_or(NodeId())))
                answer.reasons.push_back(faultReason(active));
        }
        answer.reasons.push_back(
            {Tr::tr("A candidate needs a majority of all voters, including those that are down."),
             cite::paper("5.2"),
             0,
             {},
             Rule::StrictMajority,
             Weight::Plain});
        Answer causes;
        tellDiagnosis(evidence, diagnose(evidence, electionGoal(evidence), {state.n, state.n}),
                      lastingSymptom(evidence, Symptom::Kind::NoLeader), causes);
        causes.help.clear();
        continueWith(answer, causes);
        return true;
    }
    return false;
}

// Candidates that can get the same votes share a line.
void tellChances(const std::vector<Chance>& chances, std::vector<Reason>& reasons)
{
    std::map<std::vector<NodeId>, std::vector<NodeId>> alike;
    std::vector<NodeId> alone;
    for (const Chance& chance : chances) {
        if (!chance.voters.empty())
            (chance.voters == std::vector{chance.candidate} ? alone : alike[chance.voters])
                .push_back(chance.candidate);
    }
    for (const auto& [voters, candidates] : alike) {
        const Text words = voters == candidates
            ? Tr::tr("%1 can get votes only from each other.").arg(nodesInRows(voters))
            : Tr::tr("%1 can get votes only from %2.").arg(nodesInRows(candidates), nodesInRows(voters));
        reasons.push_back({words, {}, 0, NodeRef{candidates.front()}, {}, Weight::Plain});
    }
    if (!alone.empty())
        reasons.push_back({Tr::tr("%1 cannot get a vote from any other node.").arg(nodesInRows(alone)),
                           {},
                           0,
                           NodeRef{alone.front()},
                           {},
                           Weight::Plain});
}

void tellStaleLog(const Evidence& evidence, const Chance& chance, std::vector<Reason>& reasons)
{
    const NodeState& node = *evidence.state.node(chance.candidate);
    const NodeState& voter = *evidence.state.node(chance.ahead.front());
    const Text words =
        Tr::tr("%1 will not vote for %2: the candidate's log ends at %3, while %4's log ends at %5.")
            .arg(nodesInRows(chance.ahead), text::of(node.id),
                 place(node.log.lastIndex(), node.log.lastTerm()), text::of(voter.id),
                 place(voter.log.lastIndex(), voter.log.lastTerm()));
    reasons.push_back(
        {words, cite::paper("5.4.1"), 0, NodeRef{node.id}, Rule::ElectionRestriction, Weight::Blocks});
    tellLostWrites(evidence, node, reasons);
}

// Enough voters are running, but none of them can win.
void tellImpossible(const Evidence& evidence, Answer& answer)
{
    const std::vector<Chance> chances = chancesOf(evidence);
    const std::vector<Half> halves = halvesOf(*evidence.state.members(), evidence.state);
    std::vector<NodeId> stale;
    for (const Chance& chance : chances) {
        if (chance.reachesMajority && !chance.wins()) {
            stale.push_back(chance.candidate);
            tellStaleLog(evidence, chance, answer.reasons);
        }
    }
    if (std::any_of(chances.begin(), chances.end(), std::mem_fn(&Chance::wins))) {
        answer.verdict = Tr::tr("The nodes that could win an election never start one.");
        return;
    }
    const auto hasOtherVoters = [&state = evidence.state](const Chance& chance) {
        const Configuration& own = state.node(chance.candidate)->configuration;
        return !chance.voters.empty()
            && (own.voters != state.members()->voters || own.outgoing != state.members()->outgoing);
    };
    if (stale.size() == 1)
        answer.verdict =
            Tr::tr("Only %1 can reach a majority, and its log is stale.").arg(nodesInRows(stale));
    else if (!stale.empty())
        answer.verdict =
            Tr::tr("Only %1 can reach a majority, and their logs are stale.").arg(nodesInRows(stale));
    else if (std::ranges::any_of(chances, hasOtherVoters))
        answer.verdict = Tr::tr("No node can win a majority of the voters in its own configuration.");
    else if (halves.size() > 1)
        answer.verdict = Tr::tr("No node can win a majority in both the old and the new configuration.");
    else
        answer.verdict =
            Tr::tr(
                "No node can win an election: it takes %1 of %2 votes, and the most any node can get is %3.")
                .arg(text::of(halves.front().needed), text::of(halves.front().voters.size()),
                     text::of(chances.empty() ? 0 : chances.front().voters.size()));
    tellChances(chances, answer.reasons);
}

// The estimate is a mean, so an election may succeed all the same. Returns false if this run shows that they do.
bool tellTooSlow(const Evidence& evidence, const Diagnosis& diagnosis, Answer& answer)
{
    using raft::index::Milestone;
    const Estimate& estimate = diagnosis.estimate;
    const RaftTuning& tuning = evidence.state.tuningOf(estimate.node->id);
    const bool mayBeEnough = estimate.strain() < Wait(tuning.electionTimeoutMax) / tuning.electionTimeoutMin;
    const bool isLossy = std::ranges::any_of(diagnosis.causes, raft::index::dropsPackets, &Suspect::fault);
    std::uint64_t since = evidence.last(evidence.all<AdminGiven>(), "timers", [](const trace::Event& event) {
        return std::get<AdminGiven>(event.body).tuning.has_value();
    });
    for (const Suspect& cause : diagnosis.causes)
        since = std::max(since, cause.repeat ? 0 : cause.event);
    const std::uint64_t elected = lastElected(evidence);
    const Evidence::Events terms = evidence.all(Milestone::Term);
    const std::uint64_t from = std::max(since, elected);
    const std::uint64_t begun = terms.countUpTo(evidence.state.n) - terms.countUpTo(from);
    constexpr std::uint64_t badLuck = 2; // terms in a row, of which the last one may still find a leader
    if (begun <= badLuck
        && (evidence.all(Milestone::Election).before(elected) > since || (isLossy && mayBeEnough)))
        return false;
    if (begun > 1)
        answer.reasons.push_back({Tr::tr("%n terms have begun since %1, and none has had a leader.", nullptr,
                                         static_cast<int>(begun))
                                      .arg(text::clock(evidence.timeOf(terms.after(from)))),
                                  {},
                                  terms.after(from),
                                  {},
                                  {},
                                  Weight::Blocks});
    if (isLossy) {
        beginWith(answer, Tr::tr("Too many messages get lost for an election to finish in time."));
        return true;
    }
    beginWith(answer,
              mayBeEnough ? Tr::tr("Elections are so slow that timers can expire first.")
                          : Tr::tr("Elections take longer than the election timeout."));
    addSentence(answer.verdict,
                Tr::tr("A candidate needs an estimated %1 to collect a majority of votes, and its election "
                       "timeout is %2.")
                    .arg(waitWords(estimate.takes), timeoutWords(evidence.state, estimate)));
    const Header& header = evidence.store.header();
    if (diagnosis.isMistuned)
        addSentence(answer.verdict,
                    Tr::tr("Even without faults, a message takes %1 and a disk write takes %2.")
                        .arg(text::duration(header.delay), text::duration(header.diskLatency)));
    answer.reasons.push_back({Tr::tr("Raft needs a round of messages, including its disk writes, to take "
                                     "much less time than the election timeout."),
                              cite::paper("5.6"),
                              0,
                              {},
                              {},
                              Weight::Plain});
    return true;
}

bool tellElectionRule(const Evidence& evidence, Rule rule, Answer& answer)
{
    const Symptom symptom = lastingSymptom(evidence, Symptom::Kind::NoLeader);
    return tellRulesOff(evidence, symptom, {rule}, settledBefore(evidence, symptom), answer);
}

// The next timer to expire among the nodes that can win, and anything that slows it down.
void tellTimers(const Evidence& evidence, Answer& answer)
{
    std::vector<Reason>& reasons = answer.reasons;
    const NodeState* next = nullptr;
    std::vector<Reason> held;
    std::vector<NodeId> winners;
    for (const Chance& chance : chancesOf(evidence)) {
        const NodeState& node = *evidence.state.node(chance.candidate);
        if (chance.wins())
            winners.push_back(node.id);
        if (const ActiveFault* hold = faultOf<fault::HoldTimer>(evidence.state, node.id))
            held.push_back(faultReason(*hold));
        else if (chance.wins() && node.electionTimer
                 && (!next || node.electionTimer->deadline < next->electionTimer->deadline))
            next = &node;
    }
    if (!next) {
        reasons.insert(reasons.end(), held.begin(), held.end());
        return;
    }
    if (!isOn(evidence.state, Rule::TimerOnlyForGoodReason,
              next->id)) { // Any message may reset its timer again.
        tellElectionRule(evidence, Rule::TimerOnlyForGoodReason, answer);
        return;
    }
    const Duration left = std::max(Duration::zero(), next->electionTimer->deadline - evidence.playhead);
    reasons.push_back(
        {Tr::tr("Of the nodes that can win (%3), %1 times out next, in %2.")
             .arg(text::of(next->id), text::duration(left), nodesInOrder(evidence.state, winners)),
         cite::paper("5.2"), 0, NodeRef{next->id}, Rule::RandomTimeouts, Weight::Helps});
    if (evidence.all<TimerFired>().countUpTo(evidence.state.n) == 0
        && next->electionTimer->deadline - next->electionTimer->setAt
            == evidence.store.header().firstElectionAfter)
        addSentence(reasons.back().sentence,
                    Tr::tr("This first election timeout was shortened to get the run going."));
    tellOwnTimers(*next, reasons);
    const ActiveFault* drift = faultOf<fault::Drift>(evidence.state, next->id);
    if (drift
        && next->electionTimer->deadline - next->electionTimer->setAt
            > evidence.state.tuningOf(next->id).electionTimeoutMax)
        reasons.push_back(faultReason(*drift));
}

// A candidate that reaches no majority may still hold up the nodes that do.
void tellHopeless(const ClusterState& state, const NodeId& candidate, Answer& answer)
{
    const auto votedInVain = [&](const NodeState& voter) {
        return voter.id != candidate && voter.votedFor == candidate && isRunning(&voter)
            && blockOf(state, voter.id, candidate) != nullptr
            && blockOf(state, candidate, voter.id) == nullptr;
    };
    if (state.electionsByHand || std::ranges::none_of(state.nodes, votedInVain)) {
        beginWith(answer,
                  Tr::tr("%1 cannot win, because it does not reach a majority.").arg(text::of(candidate)));
        return;
    }
    beginWith(answer, Tr::tr("%1 keeps getting votes that never reach it.").arg(text::of(candidate)));
    addSentence(answer.verdict,
                Tr::tr("Each vote resets the voter's election timer, which keeps the others from "
                       "starting an election of their own."));
}

// Nothing prevents an election: describes the one in progress, or else the last one that failed. Returns
// whether one is in progress.
bool tellElection(const Evidence& evidence, Answer& answer)
{
    const NodeState* candidate = frontRunner(evidence);
    const auto campaign = lastCampaign(evidence, candidate ? std::optional(candidate->id) : std::nullopt);
    const bool isOpen = candidate && campaign && campaign->ended == 0;
    const bool hasRivals = tellRivals(evidence, answer);
    if (!hasRivals && campaign && isOpen)
        answer.verdict = campaignWords(evidence, *campaign);
    else if (!hasRivals && !evidence.state.electionsByHand)
        answer.verdict =
            Tr::tr("No election is in progress: the nodes are waiting for an election timer to expire.");
    if (!campaign || (!isOpen && campaign->began < lastElected(evidence)))
        return isOpen;
    if (!isOpen || hasRivals)
        answer.reasons.push_back(campaignReason(evidence, *campaign));
    tellBallots(evidence, *campaign, answer.reasons);
    if (const auto end = endOf(evidence, *campaign))
        answer.reasons.push_back(*end);
    const std::vector<Chance> chances = chancesOf(evidence);
    std::vector<NodeId> hopeless;
    for (const Chance& chance : chances) {
        if (!chance.reachesMajority && isCampaigning(*evidence.state.node(chance.candidate))
            && isRunning(evidence.state.node(chance.candidate)))
            hopeless.push_back(chance.candidate);
    }
    if (isOpen && !hasRivals && !hopeless.empty() && mayWin(evidence.state, chances, *candidate)) {
        std::ranges::sort(hopeless);
        beginWith(answer, Tr::tr("%1 is campaigning and reaches a majority.").arg(text::of(candidate->id)));
        addSentence(answer.verdict,
                    Tr::tr("%1 cannot win without reaching a majority.", "one or more candidates")
                        .arg(nodesInRows(hopeless)));
    }
    for (const Chance& chance : chances) {
        if (chance.candidate == campaign->candidate && !chance.reachesMajority && isOpen)
            tellHopeless(evidence.state, chance.candidate, answer);
        if (chance.candidate == campaign->candidate && chance.reachesMajority && !chance.wins()) {
            const Text stale =
                Tr::tr("%1 cannot win, because its log is stale.").arg(text::of(chance.candidate));
            if (isOpen)
                beginWith(answer, stale);
            addSentence(answer.verdict, stale);
            tellStaleLog(evidence, chance, answer.reasons);
        }
    }
    return isOpen;
}

} // namespace

bool tellBlockedElection(const Evidence& evidence, Answer& answer)
{
    if (tellLostDisks(evidence, answer) || tellTooFew(evidence, answer))
        return true;
    const Diagnosis diagnosis =
        diagnose(evidence, electionGoal(evidence), {evidence.state.n, evidence.state.n});
    if (diagnosis.isEmpty())
        return false;
    if (diagnosis.estimate.takes == never)
        tellImpossible(evidence, answer);
    else if (!tellTooSlow(evidence, diagnosis, answer))
        return false;
    tellDiagnosis(evidence, diagnosis, lastingSymptom(evidence, Symptom::Kind::NoLeader), answer);
    return true;
}

void answerNoLeader(const Evidence& evidence, Answer& answer)
{
    const ClusterState& state = evidence.state;
    if (!state.members() || votersOf(*state.members()).empty()) {
        answer.verdict = Tr::tr("The cluster has no voters, so no leader can be elected.");
        return;
    }
    const std::uint64_t elected = lastElected(evidence);
    const std::uint64_t since = std::max(elected, tellLastLeader(evidence, answer.reasons));
    if (tellBlockedElection(evidence, answer)) {
        const NodeState* candidate = frontRunner(evidence);
        if (const auto campaign = candidate ? lastCampaign(evidence, candidate->id) : std::nullopt)
            answer.reasons.push_back(campaignReason(evidence, *campaign));
        beginWith(answer, blockedVotersWords(state));
        return;
    }
    const bool isElecting = tellElection(evidence, answer);
    if (state.electionsByHand) {
        beginWith(answer,
                  awaitsElectionByHand(state)
                      ? Tr::tr("Elections are by hand, and the cluster is waiting for you to start one.")
                      : Tr::tr("An election is under way."));
        tellElectionsByHand(evidence, answer);
        return;
    }
    // A healthy cluster rarely needs more than this, even with a split vote.
    const Time overdue = evidence.playhead - 3 * state.tuning.electionTimeoutMax;
    const bool hasFailed = !state.leader() && evidence.timeOf(since) < overdue;
    // No election is due during the first election timeout, so a fault that ended by then did no harm.
    const Time due = evidence.timeOf(since) + state.tuning.electionTimeoutMin;
    const Diagnosis delay = diagnose(evidence, electionGoal(evidence),
                                     {evidence.firstAt(std::max(due, overdue)), state.n, hasFailed});
    if (Answer causes; !delay.causes.empty()
        && tellDiagnosis(evidence, delay, lastingSymptom(evidence, Symptom::Kind::NoLeader), causes)) {
        beginWith(answer, Tr::tr("The election has been delayed."));
        continueWith(answer, causes);
    } else {
        leadWith(answer, tellLeaderLoss(evidence, elected, answer));
    }
    if (isElecting)
        beginWith(answer, Tr::tr("An election is under way."));
    tellTimers(evidence, answer);
}

void tellNoLeader(const Evidence& evidence, Answer& answer)
{
    Answer next;
    answerNoLeader(evidence, next);
    continueWith(answer, next);
}

} // namespace ui::why
