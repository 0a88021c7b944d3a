// SPDX-License-Identifier: MIT
// The judge rules on the user's run, in which a log may be behind by luck. So a node counts as unable to win only if
// it is so after the incident and after each later change, for reasons that no random number can take away.
#include "raftcore/scenario/odds/obstacles.h"

#include "raftcore/analysis/why/predictions.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/trace/faultof.h"

#include <algorithm>

namespace raft::odds {

namespace fault = trace::fault;
using trace::ClusterState, trace::NodeState;

namespace {

enum class Reason : std::uint8_t { None, Log, Own, Voters };

EndOfLog endOfLog(const NodeState* node)
{
    if (node == nullptr)
        return {};
    const Log& log = node->up ? node->log : node->disk.log;
    return {log.lastTerm(), log.lastIndex()};
}

// Its role is a matter of luck, a lost disk recovers, and some packet rules end by themselves.
bool mayBeReached(const index::NodeObstacle& voter)
{
    const auto* rule = std::get_if<fault::PacketRule>(voter.fault);
    return voter.obstacle <= index::Obstacle::LaterTerm || voter.obstacle == index::Obstacle::LostDisk
        || (rule != nullptr && (rule->count > 0 || rule->until != Time()));
}

// On such links, a new leader may bring a node up to date, and then lose its office before the outage ends.
bool hasErraticLinks(const ClusterState& state)
{
    return std::ranges::any_of(state.faults, [](const trace::ActiveFault& active) {
        const auto* delay = std::get_if<fault::Delay>(&active.fault);
        return index::dropsPackets(active.fault) || (delay != nullptr && delay->jitter > Duration());
    });
}

class ObstacleFinder {
public:
    ObstacleFinder(const Incident& incident, const Moments& moments)
        : m_moments(&moments)
        , m_changesMembers(std::ranges::any_of(incident.steps, [](const Step& step) {
            return std::holds_alternative<cluster::command::ChangeMembers>(step.command);
        }))
    { }

    // A paused node and a link that is held keep the leader's entries for later, so they do not count as cut off.
    void noteWhoGetsEntries(const ClusterState& state)
    {
        const NodeId& leader = m_moments->start.leader()->id;
        m_leaderHasCrashed = m_leaderHasCrashed || !state.node(leader)->up;
        for (const NodeState& node : state.nodes) {
            if (!m_leaderHasCrashed && node.up && !state.isCut(leader, node.id))
                m_mayCatchUp.insert(node.id);
        }
    }

    [[nodiscard]] Reason reasonOf(const NodeId& id, const ClusterState& state) const
    {
        const NodeState* node = state.node(id);
        if (node == nullptr || trace::faultOf<fault::HoldTimer>(state, id) != nullptr)
            return Reason::Own;
        const index::Judge judge(state);
        const index::Ruling ruling = judge.canWin(*node);
        const bool keepsItsLog = !m_mayCatchUp.contains(id) && !hasErraticLinks(state);
        if (ruling.own.obstacle == index::Obstacle::LostDisk)
            return keepsItsLog ? Reason::Log : Reason::None;
        if (!ruling.own.counts() && ruling.own.obstacle != index::Obstacle::NotMember)
            return Reason::Own;
        if (m_changesMembers) // It is a matter of luck who learns of the change in time.
            return Reason::None;
        if (!ruling.own.counts())
            return Reason::Own;

        const auto answers = [&](const NodeId& voter) {
            return mayBeReached(*std::ranges::find(ruling.voters, voter, &index::NodeObstacle::node));
        };
        if (!judge.count(id, node->configuration, answers).isEnough())
            return Reason::Voters;
        // Every repetition starts with these logs. A voter's log only grows, unless a fault takes entries from it.
        const auto grants = [&](const NodeId& voter) {
            const EndOfLog least =
                std::min(endOfLog(m_moments->start.node(voter)), endOfLog(state.node(voter)));
            return answers(voter)
                && (voter == id
                    || getsVote(endOfLog(m_moments->start.node(id)), least, state.rulesOf(voter)));
        };
        return keepsItsLog && !judge.count(id, node->configuration, grants).isEnough() ? Reason::Log
                                                                                       : Reason::None;
    }

    // Removes the nodes that may win in this state, and notes what the obstacles of the others depend on.
    void narrow(std::map<NodeId, Obstacle>& obstacles, ClusterState state) const
    {
        std::erase_if(obstacles,
                      [&](const auto& each) { return reasonOf(each.first, state) == Reason::None; });
        for (auto& [id, obstacle] : obstacles)
            obstacle.needsOldLog = obstacle.needsOldLog || reasonOf(id, state) == Reason::Log;
        const std::vector<NodeState> recorded = state.nodes;
        for (const RuleInfo& info : allRules()) {
            for (const bool isOn : {false, true}) {
                for (std::size_t i = 0; i < recorded.size(); ++i) {
                    state.nodes[i].ownRules = recorded[i].ownRules;
                    state.nodes[i].ownRules[info.rule] = isOn;
                }
                for (auto& [id, obstacle] : obstacles) {
                    if (reasonOf(id, state) == Reason::None)
                        obstacle.liftedBy.emplace(info.rule, isOn);
                }
            }
        }
    }

    // A timed fault may end after the user's outage, but within a longer repetition.
    [[nodiscard]] Time certainUntil(const NodeId& id) const
    {
        const bool isOwn = reasonOf(id, m_moments->end) == Reason::Own;
        Time until = Time::max();
        for (const trace::ActiveFault& active : m_moments->end.faults) {
            if (active.until && (!isOwn || targetOf(active.fault) == id))
                until = std::min(until, *active.until);
        }
        return until;
    }

private:
    const Moments* m_moments;
    bool m_changesMembers;
    bool m_leaderHasCrashed = false;
    std::set<NodeId> m_mayCatchUp;
};

// The instants from the lead-in to the end of the outage at which a fault or a command may have changed who can win.
std::set<Time> timesOfChanges(const Incident& incident, const Moments& moments,
                              const index::Timeline& timeline)
{
    std::set<Time> times{incident.at};
    for (const Step& step : incident.steps) {
        if (step.at && std::holds_alternative<cluster::command::SetRule>(step.command))
            times.insert(incident.at + *step.at);
    }
    for (const index::FaultSpan& span : timeline.faults()) {
        if (span.began > moments.start.n && span.began <= moments.end.n)
            times.insert(span.from);
        if (span.to && span.healed > moments.start.n && span.healed <= moments.end.n)
            times.insert(*span.to);
    }
    return times;
}

Text obstacleWords(const NodeId& id, const ui::why::Evidence& evidence, const ClusterState& state)
{
    ui::why::Draft draft(evidence);
    const trace::ActiveFault* held = trace::faultOf<fault::HoldTimer>(state, id);
    if (held != nullptr && ui::why::isRunning(state.node(id)))
        tellFault(draft, held->fault);
    else
        tellLosers(draft, {id});
    const std::optional<ui::why::Claim> verdict = draft.finish().verdict;
    return verdict ? inWords(*verdict, evidence).toText() : Text();
}

} // namespace

std::map<NodeId, Obstacle> findObstacles(const Incident& incident, const Moments& moments,
                                         trace::History& history, const index::RunIndex& run)
{
    std::map<NodeId, Obstacle> obstacles;
    for (const NodeState& node : moments.end.nodes)
        obstacles.try_emplace(node.id);
    ObstacleFinder finder(incident, moments);
    finder.noteWhoGetsEntries(moments.start);
    for (const Time time : timesOfChanges(incident, moments, run.timeline())) {
        const ClusterState& state = history.stateAt(time);
        finder.noteWhoGetsEntries(state);
        if (time >= incident.at && !obstacles.empty())
            finder.narrow(obstacles, state);
    }

    // The words describe the moment just before the user's own election was won, when all repairs had been made.
    const ClusterState& state =
        incident.outage.won ? history.stateAfter(incident.outage.won->event - 1) : moments.end;
    const ui::why::Evidence evidence(state, state.t, history.store(), run);
    for (auto& [id, obstacle] : obstacles) {
        obstacle.words = obstacleWords(id, evidence, state);
        obstacle.lasts = finder.certainUntil(id) - incident.at;
    }
    for (const NodeState& node : moments.end.nodes)
        obstacles.try_emplace(node.id);
    return obstacles;
}

} // namespace raft::odds
