// SPDX-License-Identifier: MIT
#include "app/window/tour/tour.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/rules/rulesets.h"

#include <algorithm>

namespace app {

using namespace raft::trace;
using ui::text::of;

namespace {

constexpr QLatin1String healAction("faults.healAll");
constexpr std::string_view userClient = "you";

bool areConnected(const ClusterState& state, const NodeState& one, const NodeState& other)
{
    return one.up && !one.paused && raft::index::Judge(state).reaches(one.id, other.id);
}

template <class Predicate>
const NodeState* findNode(const ClusterState& state, Predicate predicate)
{
    const auto found = std::find_if(state.nodes.begin(), state.nodes.end(), predicate);
    return found == state.nodes.end() ? nullptr : &*found;
}

const NodeState* downMember(const ClusterState& state)
{
    return findNode(state,
                    [&](const NodeState& node) { return !node.up && state.members()->isMember(node.id); });
}

// A leader that has been replaced and cannot find out.
const NodeState* staleLeader(const ClusterState& state)
{
    const NodeState* newest = state.leader();
    return findNode(state, [&](const NodeState& node) {
        return newest && node.up && !node.paused && node.role == raft::Role::Leader
            && node.currentTerm < newest->currentTerm && !areConnected(state, node, *newest);
    });
}

bool endsWithOwnCommand(const NodeState& leader)
{
    const raft::Index last = leader.log.lastIndex();
    return leader.log.contains(last) && leader.log.at(last)->type == raft::EntryType::Command
        && leader.log.at(last)->term == leader.currentTerm;
}

bool hasEntry(const NodeState& node, raft::Index index, raft::Term term)
{
    return node.log.contains(index) && node.log.at(index)->term == term;
}

bool isCommittedAppend(const ClientRequestView& each)
{
    return each.request.op == ClientOp::Append && each.response && each.response->outcome == Outcome::Ok;
}

bool awaitsReply(const ClusterState& state)
{
    return std::any_of(state.requests.begin(), state.requests.end(), [&](const PendingRequest& pending) {
        // An old request was lost, unless a fault is still holding it up.
        const bool isLost =
            state.faults.empty() && state.t - pending.askedAt > state.tuning.electionTimeoutMax;
        return pending.request.client == userClient && !isLost;
    });
}

} // namespace

void Tour::observe(const ClusterState& state)
{
    if (state.nodes.empty())
        return;
    const Step before = m_step;
    advance(state);
    m_advice = adviceFor(state);
    if (m_step != before || !m_advice.action.isEmpty() || state.faults.empty())
        m_waitingSince = state.t;
    constexpr int patience = 5; // election timeouts, which allows for a few split votes
    if (state.t - m_waitingSince > patience * state.tuning.electionTimeoutMax)
        m_advice = {tr("An active fault is holding up this step. Heal all faults to continue."), healAction};
}

void Tour::advance(const ClusterState& state)
{
    const NodeState* leader = state.leader();
    if (const NodeState* last = state.node(m_lastLeader); last && !last->up)
        m_leaderWasKilled = true;
    if (leader)
        m_lastLeader = leader->id;
    const ClientView* user = state.client(userClient);
    if (m_step == Step::Elect && leader)
        m_step = Step::Append;
    if (m_step == Step::Append && user && std::ranges::any_of(user->history, isCommittedAppend))
        m_step = Step::Kill;
    if (m_step == Step::Kill && m_leaderWasKilled && leader)
        m_step = Step::Restart;
    if (m_step == Step::Restart && !downMember(state))
        m_step = Step::Partition;
    if (m_step != Step::Pause && (m_step >= Step::Partition || staleLeader(state)))
        followPartition(state);
}

// These steps also go backward: if the user heals too early, the experiment starts over.
void Tour::followPartition(const ClusterState& state)
{
    if (m_step != Step::Heal) {
        const NodeState* stale = staleLeader(state);
        m_step = stale ? Step::AppendTwice : Step::Partition;
        if (!stale || !endsWithOwnCommand(*stale))
            return;
        const raft::Index last = stale->log.lastIndex();
        if (last > stale->commitIndex && !hasEntry(*state.leader(), last, stale->currentTerm)) {
            m_stranded = {stale->id, last, *stale->log.at(last)};
            m_step = Step::Heal;
        }
        return;
    }
    const NodeState* node = state.node(m_stranded.node);
    if (node && (!node->up || node->commitIndex < m_stranded.index))
        return;
    m_step =
        !node || hasEntry(*node, m_stranded.index, m_stranded.entry.term) ? Step::Partition : Step::Pause;
}

Tour::Advice Tour::adviceFor(const ClusterState& state) const
{
    const NodeState* leader = state.leader();
    if (m_step >= Step::Heal)
        return healAdvice(state);
    if (m_step >= Step::Kill && state.members()->voters.size() < 3)
        return {tr("The rest of the tour needs a cluster of at least three nodes."),
                QStringLiteral("cluster.new")};
    const raft::index::Judge judge(state);
    const auto isViable = [&judge](const NodeState& node) { return judge.reachesMajority(node); };
    if (!state.faults.empty() && !findNode(state, isViable))
        return {tr("No node can reach a majority, so the cluster is stuck. Heal all faults to continue."),
                healAction};
    if (!leader)
        return electionAdvice(state);
    if (m_step == Step::Append && awaitsReply(state))
        return {tr("The leader replicates the entry and commits it once a majority has it on disk.")};
    if (m_step == Step::Append) {
        return {tr("%1 is the leader. Append an entry and watch it reach every log.").arg(of(leader->id)),
                QStringLiteral("cluster.append")};
    }
    // Under the Basic rules, a new leader would leave the entry dashed until its own first commit.
    const auto isUninformed = [leader](const NodeState& node) {
        return node.up && node.commitIndex < leader->commitIndex;
    };
    if (m_step == Step::Kill && state.faults.empty() && findNode(state, isUninformed))
        return {tr("The leader has committed your entry. Its next message tells the followers.")};
    if (m_step == Step::Kill) {
        return {tr("Your entry is committed, so Raft must never lose it. Now kill the leader, %1.")
                    .arg(of(leader->id)),
                QStringLiteral("cluster.killLeader")};
    }
    if (const NodeState* down = downMember(state); down && m_step == Step::Restart) {
        return {tr("%1 is the new leader. Heal the cluster to restart %2, which then catches up.")
                    .arg(of(leader->id), of(down->id)),
                healAction};
    }
    return m_step == Step::AppendTwice ? appendTwiceAdvice(state) : partitionAdvice(state);
}

Tour::Advice Tour::electionAdvice(const ClusterState& state)
{
    if (findNode(state, [](const NodeState& node) { return node.up && node.role == raft::Role::Candidate; }))
        return {tr("An election starts a new term, a numbered period with at most one leader. "
                   "A candidate needs votes from a majority.")};
    return {
        tr("There is no leader. Watch the rings: the first node whose timer runs out starts an election.")};
}

Tour::Advice Tour::partitionAdvice(const ClusterState& state)
{
    const NodeState& leader = *state.leader();
    const QString basic = QStringLiteral("cluster.rules.basic");
    if (state.rulesOf(leader.id).isOn(raft::Rule::CheckQuorum))
        return {tr("With CheckQuorum, a leader that is cut off steps down. Switch to the Basic rules to see "
                   "two leaders."),
                basic};
    if (!ui::rulesets::neededRulesOff(state).empty())
        return {tr("A rule that Raft needs is off. Switch to the Basic rules to continue."), basic};
    if (!raft::index::Judge(state).reachesMajority(leader))
        return {tr("%1 cannot reach a majority. Wait for the other side to elect its own leader.")
                    .arg(of(leader.id))};
    if (const NodeState* down = downMember(state))
        return {tr("%1 is down. Heal the cluster before you partition it.").arg(of(down->id)), healAction};
    if (findNode(state, [&](const NodeState& node) { return state.isCut(leader.id, node.id); })) {
        return {tr("%1 still reaches a majority. Heal, then draw a line that leaves the leader on the "
                   "smaller side.")
                    .arg(of(leader.id)),
                healAction};
    }
    return {tr("Drag a line across the picture that leaves the leader, %1, on the smaller side.")
                .arg(of(leader.id)),
            QStringLiteral("faults.partition")};
}

Tour::Advice Tour::appendTwiceAdvice(const ClusterState& state)
{
    const NodeState& leader = *state.leader();
    const NodeState& stale = *staleLeader(state);
    const QString append = QStringLiteral("node.append");
    if (endsWithOwnCommand(leader))
        return {tr("Now right-click the old leader, %1, and append an entry there too.").arg(of(stale.id)),
                append, stale.id};
    return {tr("There are two leaders, in terms %1 and %2. Right-click the new one, %3, and append an entry.")
                .arg(of(stale.currentTerm), of(leader.currentTerm), of(leader.id)),
            append, leader.id};
}

Tour::Advice Tour::healAdvice(const ClusterState& state) const
{
    const QString name = of(m_stranded.node);
    const QString index = of(m_stranded.index);
    if (m_step == Step::Pause) {
        const bool wasRejected =
            std::any_of(state.answers.begin(), state.answers.end(), [this](const Answer& answer) {
                return answer.response.client == m_stranded.entry.client
                    && answer.response.serial == m_stranded.entry.serial
                    && answer.response.outcome == Outcome::Refused;
            });
        const QString text = wasRejected
            ? tr("Entry %2 on %1 was overwritten and its request rejected. Pause the cluster to review the "
                 "run.")
            : tr("Entry %2 on %1 was overwritten and never took effect. Pause the cluster to review the "
                 "run.");
        return {text.arg(name, index), QStringLiteral("run.togglePlay")};
    }
    const NodeState* leader = state.leader();
    if (!state.faults.empty() && (!leader || !areConnected(state, *leader, *state.node(m_stranded.node)))) {
        return {tr("%1 cannot commit entry %2 without a majority. Heal the partition and watch its log.")
                    .arg(name, index),
                healAction};
    }
    if (!leader)
        return electionAdvice(state);
    if (leader->log.lastIndex() < m_stranded.index) {
        return {tr("The new leader has no entry %1 yet. Append an entry to fill that index.").arg(index),
                QStringLiteral("node.append"), leader->id};
    }
    return {tr("%1 sees the higher term and steps down. Watch entry %2 in its log.").arg(name, index)};
}

} // namespace app
