// SPDX-License-Identifier: MIT
#include "ui/members/draft.h"

#include "raftcore/consensus/rulebook.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "ui/members/tr.h"

#include <algorithm>
#include <ranges>

namespace ui::members {

using raft::Configuration;
using raft::NodeId;
using raft::trace::ClusterState;

namespace {

void insert(std::vector<NodeId>& list, const NodeId& node)
{
    list.insert(std::upper_bound(list.begin(), list.end(), node), node);
}

// The leader takes one change at a time (dissertation §4.1).
std::optional<QString> changeUnderWay(const Draft& draft, const ClusterState& state)
{
    const raft::trace::NodeState* leader = state.leader();
    if (!leader || !leader->change || !leader->change->isUnderWay() || !state.rulesOf(leader->id).isOn(raft::Rule::OneChangeAtATime))
        return std::nullopt;
    const auto behind = leader->change->newcomers
        | std::views::filter([](const raft::trace::CatchUpView& newcomer) { return !newcomer.done; })
        | std::views::transform(&raft::trace::CatchUpView::peer) | std::ranges::to<std::vector>();
    if (isUnderWay(draft, state))
        return behind.empty() ? Tr::tr("This change is in progress.") : Tr::tr("In progress: waiting for %1 to catch up.").arg(text::nodes(behind));
    return behind.empty() ? Tr::tr("The previous change is still in progress.")
                          : Tr::tr("Another change is in progress: waiting for %1 to catch up.").arg(text::nodes(behind));
}

// The newcomers of a change that was given up receive the log all the same.
QString stillLearning(const raft::trace::ChangeView& change, const ClusterState& state)
{
    std::vector<NodeId> learners;
    for (const raft::trace::CatchUpView& newcomer : change.newcomers) {
        if (std::ranges::contains(state.members()->learners, newcomer.peer))
            learners.push_back(newcomer.peer);
    }
    return learners.empty() ? QString() : QLatin1Char('\n') + Tr::tr("Not promoted to voter: %1.").arg(text::nodes(learners));
}

} // namespace

QString groupName(Group group)
{
    switch (group) {
    case Group::Voters: return Tr::tr("Voters");
    case Group::Learners: return Tr::tr("Learners");
    case Group::Outside: return Tr::tr("Non-members");
    }
    return {};
}

Draft Draft::of(const Configuration& configuration)
{
    return {configuration.voters, configuration.learners};
}

Group Draft::groupOf(const NodeId& node) const
{
    return std::ranges::contains(voters, node) ? Group::Voters : std::ranges::contains(learners, node) ? Group::Learners : Group::Outside;
}

void Draft::move(const NodeId& node, Group group)
{
    std::erase(voters, node);
    std::erase(learners, node);
    if (group == Group::Voters)
        insert(voters, node);
    else if (group == Group::Learners)
        insert(learners, node);
}

void Draft::replace(const NodeId& node, const NodeId& with)
{
    const Group group = groupOf(node);
    move(node, Group::Outside);
    move(with, group);
}

raft::cluster::command::ChangeMembers Draft::command(bool joint) const
{
    return {voters, learners, joint};
}

std::size_t votersChanged(const Draft& draft, const Configuration& now)
{
    std::vector<NodeId> changed;
    std::set_symmetric_difference(draft.voters.begin(), draft.voters.end(), now.voters.begin(), now.voters.end(), std::back_inserter(changed));
    return changed.size();
}

QString describe(const Draft& draft, const Configuration& now)
{
    QStringList lines;
    lines << (draft.voters == now.voters ? Tr::tr("Voters: %1").arg(text::nodes(draft.voters))
                                         : Tr::tr("Voters: %1 (currently %2)").arg(text::nodes(draft.voters), text::nodes(now.voters)));
    if (now.isJoint())
        lines << Tr::tr("Old voters during joint consensus: %1").arg(text::nodes(now.outgoing));
    if (!draft.learners.empty() || !now.learners.empty()) {
        lines << (draft.learners == now.learners ? Tr::tr("Learners: %1").arg(text::nodes(draft.learners))
                                                 : Tr::tr("Learners: %1 (currently %2)").arg(text::nodes(draft.learners), text::nodes(now.learners)));
    }
    return lines.join(QLatin1Char('\n'));
}

std::optional<QString> obstacle(const Draft& draft, const ClusterState& state)
{
    const Configuration* now = state.members();
    if (!now)
        return Tr::tr("There is no cluster.");
    if (draft.voters.empty())
        return Tr::tr("A cluster needs at least one voter.");
    if (now->isJoint())
        return Tr::tr("The previous change is still in progress.");
    if (auto other = changeUnderWay(draft, state))
        return other;
    if (draft == Draft::of(*now))
        return Tr::tr("No changes yet. Drag a node to another group.");
    if (!state.leader())
        return Tr::tr("There is no leader to make the change.");
    return std::nullopt;
}

std::optional<QString> obstacleToSingle(const Draft& draft, const ClusterState& state)
{
    if (const auto no = obstacle(draft, state))
        return no;
    return votersChanged(draft, *state.members()) > 1
               ? std::optional(Tr::tr("More than one voter changes, so the old and new majorities might not overlap. Use joint consensus."))
               : std::nullopt;
}

bool isUnderWay(const Draft& draft, const ClusterState& state)
{
    const raft::trace::NodeState* leader = state.leader();
    return leader && leader->change && leader->change->isUnderWay() && leader->change->target && Draft::of(*leader->change->target) == draft;
}

bool wasGivenUpByHand(const ClusterState& state)
{
    const raft::trace::NodeState* leader = state.leader();
    return leader && leader->change && leader->change->what == raft::MembersChanging::What::GivenUp
        && std::holds_alternative<raft::why::Aborted>(leader->change->why);
}

bool canBeGivenUp(const ClusterState& state)
{
    using What = raft::MembersChanging::What;
    const raft::trace::NodeState* leader = state.leader();
    if (!leader || !leader->change)
        return false;
    const What what = leader->change->what;
    return what == What::CatchingUp || what == What::Round || what == What::CaughtUp;
}

QString progress(const ClusterState& state)
{
    using What = raft::MembersChanging::What;
    const raft::trace::NodeState* leader = state.leader();
    if (!leader || !leader->change)
        return {};
    const raft::trace::ChangeView& change = *leader->change;
    switch (change.what) {
    case What::CatchingUp:
    case What::Round:
    case What::CaughtUp: return Tr::tr("New nodes catch up as learners before they become voters.");
    case What::Joint: return Tr::tr("Joint consensus: entry %1 needs separate majorities of the old and the new voters.").arg(text::of(change.entry));
    case What::Single: return Tr::tr("Entry %1 changes the configuration and needs a majority of the new voters.").arg(text::of(change.entry));
    case What::Final: return Tr::tr("Entry %1 ends joint consensus and needs a majority of the new voters.").arg(text::of(change.entry));
    case What::Done: return Tr::tr("The last change is complete: entry %1 is committed.").arg(text::of(change.entry));
    case What::GivenUp: return Tr::tr("The last change was canceled: %1.").arg(Narrator::why(change.why)) + stillLearning(change, state);
    case What::Refused: return Tr::tr("The last change was rejected: %1.").arg(Narrator::why(change.why));
    }
    return {};
}

} // namespace ui::members
