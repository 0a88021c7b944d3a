// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/predictions.h"
#include "raftcore/analysis/narration/rules.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::NodeObstacle, raft::index::Obstacle, raft::index::Ruling, raft::index::VoterCount;

namespace {

// Nodes, and the faults that hinder them.
struct Hindered {
    Nodes nodes;
    Faults faults;

    void addFaultOf(const NodeObstacle& one)
    {
        std::optional<Fault> what = one.fault != nullptr ? std::optional(*one.fault) : std::nullopt;
        if (one.obstacle == Obstacle::Down)
            what = fault::Down{one.node};
        else if (one.obstacle == Obstacle::Paused)
            what = fault::Pause{one.node};
        else if (one.obstacle == Obstacle::LostDisk)
            what = fault::Wipe{one.node};
        if (what && !std::ranges::contains(faults, *what))
            faults.push_back(*what);
    }
};

Nodes nodesThatWin(const Draft& draft, Ruling::Verdict verdict)
{
    Nodes found;
    for (const NodeState& node : draft.state.nodes) {
        if (draft.judge.canWin(node).verdict == verdict)
            found.push_back(node.id);
    }
    return found;
}

bool lacksOnlyItsLog(const Draft& draft, const Ruling& ruling)
{
    const auto wouldVote = [&](const NodeId& id) {
        return std::ranges::find(ruling.voters, id, &NodeObstacle::node)->obstacle <= Obstacle::BetterLog;
    };
    return draft.judge.count(ruling.own.node, draft.state.node(ruling.own.node)->configuration, wouldVote)
        .isEnough();
}

} // namespace

void tellFault(Draft& draft, const Fault& active)
{
    const auto found = std::ranges::find(draft.state.faults, active, &ActiveFault::fault);
    assert(found != draft.state.faults.end());
    draft.say(says::faultActs({found->event}, active), {active});
}

void tellObstacles(Draft& draft, const NodeId& leader, const std::vector<NodeObstacle>& nodes,
                   const Prediction<NodeId, Nodes, Faults>& stopped)
{
    std::map<Obstacle, Hindered, std::greater<>> groups;
    for (const NodeObstacle& each : nodes) {
        groups[each.obstacle].nodes.push_back(each.node);
        groups[each.obstacle].addFaultOf(each);
    }
    for (const auto& [obstacle, group] : groups) {
        const auto& [who, faults] = group;
        switch (obstacle) {
        case Obstacle::Down:
            draft.say(says::areDown(who), faults);
            break;
        case Obstacle::Paused:
            draft.say(says::arePaused(who), faults);
            break;
        case Obstacle::NotMember:
            draft.say(leader.isEmpty() ? says::notAVoter(who) : says::notAMember(who.front(), leader));
            break;
        case Obstacle::RequestsStopped:
            draft.say(stopped(leader, who, faults));
            break;
        case Obstacle::RepliesStopped:
            draft.say(says::repliesStopped(leader, who, faults));
            break;
        case Obstacle::LostDisk:
            draft.say(says::lostDisks(who));
            break;
        case Obstacle::StalledDisk:
            draft.say(says::stalledDisks(who), faults);
            break;
        case Obstacle::FailingDisk:
            draft.say(says::failingDisks(who), faults);
            break;
        case Obstacle::LaterTerm:
            draft.say(says::inLaterTerm(who, leader));
            break;
        case Obstacle::AlsoLeads:
            draft.say(says::alsoLeads(who, leader));
            break;
        case Obstacle::IgnoresTerms:
            draft.say(says::ignoresTerms(who));
            break;
        case Obstacle::KeepsCommits:
        case Obstacle::OtherCommits:
            draft.say(says::committedOthers(who, leader));
            break;
        case Obstacle::Lossy:
            tellFault(draft, faults.back());
            break;
        case Obstacle::BetterLog:
        case Obstacle::Slow:
        case Obstacle::None:
            break;
        }
    }
}

void tellWhetherItCommits(Draft& draft, const NodeState& leader)
{
    const Ruling ruling = draft.judge.canCommit(leader);
    if (!ruling.own.counts())
        draft.say((leader.paused ? says::pausedLeader : says::failingLeader)(leader.id));
    else if (const Nodes keeping = ruling.votersWith(Obstacle::KeepsCommits); !keeping.empty())
        draft.say(says::committedOthers(keeping, leader.id));
    else if (ruling.verdict == Ruling::ByChance)
        draft.say(says::commitsByChance(leader.id));
    else if (ruling.verdict == Ruling::NotJudged && ruling.votersWith(Obstacle::LostDisk).empty())
        draft.say(says::committedOthers(ruling.votersWith(Obstacle::OtherCommits), leader.id));
    else if (ruling.verdict == Ruling::NotJudged)
        draft.say(says::lostDisks(ruling.votersWith(Obstacle::LostDisk)));
    else
        draft.say((ruling.isPossible() ? says::canCommit : says::cannotCommit)(leader.id, ruling.count,
                                                                               ruling.count.needed));
    if (draft.state.rulesOf(leader.id).copiesToCommit() != 0) {
        const Rule copies = draft.state.rulesOf(leader.id).changes().back();
        draft.say(says::lineIsChanged(copies, rules::instead(copies)));
    } else if (ruling.isPossible() && ruling.count.needed < majorityOf(ruling.count.voters)) {
        draft.say(says::ruleWasOff(Rule::StrictMajority,
                                   {draft.evidence.last(draft.evidence.all<RuleSwitched>())}));
    }
}

void tellWhoHears(Draft& draft, const NodeState& leader)
{
    std::vector<NodeObstacle> deaf;
    Nodes hearing;
    for (const NodeId& id : votersOf(leader.configuration)) {
        const NodeObstacle voter = draft.judge.hears(id, leader);
        if (voter.obstacle == Obstacle::RequestsStopped)
            deaf.push_back(voter);
        else if (voter.obstacle == Obstacle::None && id != leader.id)
            hearing.push_back(id);
    }
    tellObstacles(draft, leader.id, deaf, says::heartbeatsStopped);
    if (deaf.empty() && !hearing.empty())
        draft.say(says::heartbeatsArrive(leader.id, hearing));
}

void tellLink(Draft& draft, const LinkRef& link)
{
    const raft::index::LinkEffect effect = draft.judge.links().effectOn(link.from, link.to);
    Faults causes;
    for (const Fault* cause : effect.causes)
        causes.push_back(*cause);
    if (effect.stoppedBy != nullptr)
        draft.say(says::linkStopped(link.from, link.to, {*effect.stoppedBy}));
    else
        draft.say(causes.empty() ? says::linkWorks(link.from, link.to)
                                 : says::linkDisturbed(link.from, link.to, causes));
}

Nodes possibleWinners(const Draft& draft)
{
    Nodes found = nodesThatWin(draft, Ruling::Yes);
    std::ranges::copy(nodesThatWin(draft, Ruling::ByChance), std::back_inserter(found));
    return found;
}

bool tellIfNoneCanWin(Draft& draft)
{
    const ClusterState& state = draft.state;
    const NodeState* bestNode = nullptr;
    VoterCount best =
        draft.judge.count(state.nodes.front().id, *state.members(), [](const NodeId&) { return false; });
    for (const NodeState& node : state.nodes) {
        const Ruling ruling = draft.judge.canWin(node);
        if (ruling.verdict != Ruling::No)
            return false;
        if (ruling.own.counts() && (bestNode == nullptr || ruling.count.surplus() > best.surplus()))
            std::tie(bestNode, best) = std::pair(&node, ruling.count);
    }
    const VoterCount running =
        draft.judge.count(bestNode != nullptr ? bestNode->id : state.nodes.front().id,
                          bestNode != nullptr ? bestNode->configuration : *state.members(),
                          [&](const NodeId& id) { return isRunning(state.node(id)); });
    draft.say(running.isEnough() ? says::noneCanWin(best, best.needed)
                                 : says::tooFewRunning(running, running.needed));
    return true;
}

void tellWinners(Draft& draft)
{
    if (tellIfNoneCanWin(draft))
        return;
    if (const Nodes sure = nodesThatWin(draft, Ruling::Yes); !sure.empty())
        draft.say(says::canWin(sure));
    if (const Nodes lucky = nodesThatWin(draft, Ruling::ByChance); !lucky.empty())
        draft.say(says::winsByChance(lucky));
    if (const Nodes unjudged = nodesThatWin(draft, Ruling::NotJudged); !unjudged.empty())
        draft.limit(
            Tr::tr(
                "It is not judged whether %1 can win, because that depends on voters that lost their disks.")
                .arg(nodesInRows(unjudged)));
}

void tellLosers(Draft& draft, const Nodes& nodes)
{
    Nodes stale;
    Hindered cutOff;
    std::vector<NodeObstacle> unable;
    for (const NodeId& id : nodes) {
        const NodeState* node = draft.state.node(id);
        const Ruling ruling =
            node != nullptr ? draft.judge.canWin(*node) : Ruling{Ruling::No, {id, Obstacle::Down}};
        if (!ruling.own.counts()) {
            unable.push_back(ruling.own);
        } else if (ruling.verdict == Ruling::No && lacksOnlyItsLog(draft, ruling)) {
            stale.push_back(id);
        } else if (ruling.verdict == Ruling::No) {
            cutOff.nodes.push_back(id);
            for (const NodeObstacle& voter : ruling.voters)
                cutOff.addFaultOf(voter.counts() ? NodeObstacle() : voter);
        }
    }
    if (!stale.empty())
        draft.say(says::staleLogs(stale));
    tellObstacles(draft, {}, unable);
    if (!cutOff.faults.empty() && !possibleWinners(draft).empty())
        return draft.say(says::lacksVotes(cutOff.nodes, cutOff.faults));
    // The verdict has said that no node can win, so only the links are news.
    for (const Fault& what : cutOff.faults) {
        if (!targetOf(what))
            tellFault(draft, what);
    }
}

void tellSuccession(Draft& draft, const NodeState& leader)
{
    const auto commits = [&](const NodeState& node) {
        return draft.judge.canCommit(node).verdict != Ruling::No;
    };
    Nodes running = votersOf(leader.configuration);
    std::erase_if(running, [&](const NodeId& id) { return !isRunning(draft.state.node(id)); });
    // A leader that reaches a majority is not replaced. And that too few voters run for an election either would
    // only repeat why it cannot commit.
    const auto isMajority = [&](const raft::index::Judge::Counts& counts) {
        return draft.judge.count(leader.id, leader.configuration, counts).isEnough();
    };
    const bool isNews = leader.paused
        || (!draft.judge.reachesMajority(leader)
            && isMajority([&](const NodeId& id) { return std::ranges::contains(running, id); }));
    const bool isNeeded = isNews && std::ranges::none_of(draft.state.nodes, commits);
    if (isNeeded && tellIfNoneCanWin(draft) && leader.paused)
        tellLosers(draft, running);
    const auto end = draft.judge.stepsDownBy(leader, draft.state);
    if (end)
        draft.say(says::stepsDown(leader.id, {*end}));
    // A node that keeps hearing the leader never tries.
    Nodes successors = isNeeded ? nodesThatWin(draft, Ruling::Yes) : Nodes();
    std::erase_if(successors, [&](const NodeId& id) {
        return id == leader.id || (!end && draft.judge.hears(id, leader).counts());
    });
    if (!successors.empty())
        draft.say(draft.state.electionsByHand ? says::electionsByHand() : says::canWin(successors));
}

void answerWinners(Draft& draft)
{
    const ClusterState& state = draft.state;
    tellWinners(draft);
    Nodes all;
    std::ranges::transform(state.nodes, std::back_inserter(all), &NodeState::id);
    tellLosers(draft, all);
    const Nodes winners = possibleWinners(draft);
    for (const NodeId& id : winners) { // That such a node can win surprises most learners.
        if (const Nodes ahead = draft.judge.canWin(*state.node(id)).votersWith(Obstacle::BetterLog);
            !ahead.empty()) {
            draft.say(says::betterLogs(ahead, id));
            break;
        }
    }
    const auto hasEntries = [](const auto& each) {
        const auto* append = std::get_if<AppendEntries>(each.second.msg.get());
        return append != nullptr && !append->entries.empty();
    };
    if (!draft.evidence.run.knows(Known::Rules))
        draft.limit(Tr::tr("This assumes that the nodes vote as in Figure 2, and that their logs are as far "
                           "as this run shows them."));
    else if (state.leader() != nullptr && !winners.empty()
             && (isOn(state, Rule::LeaderStickiness, {}) || isOn(state, Rule::PreVote, {})))
        draft.limit(
            Tr::tr("This holds once the voters no longer hear from %1.").arg(text::of(state.leader()->id)));
    if (std::ranges::any_of(state.inFlight, hasEntries))
        draft.limit(Tr::tr("Entries that are in flight can still change it."));
}

} // namespace ui::why
