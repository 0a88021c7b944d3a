// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/palette.h"
#include "app/window/actions/verbactions.h"
#include "app/window/common/tr.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/recovery.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "ui/actions/actionregistry.h"
#include "ui/members/draft.h"
#include "ui/session/session.h"

#include <QApplication>
#include <QMessageBox>
#include <QPushButton>

// Who is a member, who leads, and snapshots.
namespace app {

namespace command = raft::cluster::command;
using raft::NodeId;
using raft::trace::ClusterState;
using ui::members::Draft;

namespace {

std::optional<QString> noLeader(const ClusterState& state)
{
    const raft::trace::NodeState* leader = state.leader();
    if (!leader)
        return Tr::tr("There is no leader right now.");
    return leader->paused ? std::optional(Tr::tr("%1 is paused.").arg(ui::text::of(leader->id)))
                          : std::nullopt;
}

// The members as they are, with this node in another place.
Draft withOneIn(ui::members::Group group, const NodeId& node, const raft::Configuration& now)
{
    Draft draft = Draft::of(now);
    draft.move(node, group);
    return draft;
}

void changeOne(ui::Session& session, const NodeId& node, ui::members::Group group)
{
    if (const raft::Configuration* now = session.state().members())
        session.submit(withOneIn(group, node, *now).command(false));
}

std::optional<QString> cannotBe(ui::members::Group group, const ClusterState& state, const raft::trace::NodeState* node)
{
    if (const auto no = noLeader(state))
        return no;
    const raft::Configuration* now = state.members();
    if (!node || !now)
        return Tr::tr("Select a node first.");
    const bool isVoter = now->isVoter(node->id), isMember = now->isMember(node->id);
    if (group == ui::members::Group::Voters && isVoter)
        return Tr::tr("%1 is already a voter.").arg(ui::text::of(node->id));
    if (group == ui::members::Group::Learners && isMember && !isVoter)
        return Tr::tr("%1 is already a learner.").arg(ui::text::of(node->id));
    if (group == ui::members::Group::Outside && !isMember)
        return Tr::tr("%1 is not a member of the cluster.").arg(ui::text::of(node->id));
    return ui::members::obstacleToSingle(withOneIn(group, node->id, *now), state);
}

// The node must be running and pass the test. Otherwise, the reason is the cluster's own refusal.
auto needsAtNode(const ui::Session& session, raft::Error (*refusal)(const NodeId&),
                 bool (*test)(const raft::trace::NodeState&))
{
    return [&session, refusal, test](const QVariant& target) -> std::optional<QString> {
        if (auto reason = obstacleAtNode(session, target, Verb::Needs::Running))
            return reason;
        const raft::trace::NodeState* node = session.state().node(nodeOf(target)); // null for a data center
        return !node || test(*node) ? std::nullopt
                                    : std::optional(QString::fromStdString(refusal(node->id).message));
    };
}

bool transferIsUnderWay(const ClusterState& state)
{
    const raft::trace::NodeState* leader = state.leader();
    return leader && leader->transfer && leader->transfer->isUnderWay();
}

// The cluster makes the same two checks, but only after the user has accepted the loss of data.
std::optional<QString> cannotForceRecovery(const ui::Session& session)
{
    const ClusterState& state = session.state();
    const ui::why::Evidence evidence(state, session.playhead(), *session.trace(), session.index());
    const auto holdsForMajority = [&state](const std::function<bool(const raft::trace::NodeState&)>& test) {
        const auto holds = [&](const NodeId& id) {
            return state.node(id) != nullptr && test(*state.node(id));
        };
        return state.members() != nullptr && quorumState(*state.members(), holds) == raft::QuorumState::Won;
    };
    if (holdsForMajority([&evidence](const auto& node) { return !ui::why::isRecovering(evidence, node); }))
        return QCoreApplication::translate(
            "Cluster", "Force recovery is not needed: a majority of the voters still have their disks.");
    if (!holdsForMajority([](const auto& node) { return node.up && !node.paused; }))
        return QCoreApplication::translate(
            "Cluster", "Force recovery needs a majority of the voters running. Restart them first.");
    return std::nullopt;
}

bool confirmsForcedRecovery()
{
    QMessageBox box(QMessageBox::Warning, Tr::tr("Force recovery"), Tr::tr("Force recovery and accept the loss of data?"), QMessageBox::Cancel,
                    QApplication::activeWindow());
    box.setInformativeText(Tr::tr("The running node with the most up-to-date log becomes the leader. Committed entries that are missing from its log are lost permanently. Nodes that are down, or that hold such entries, lose their disks.")
                           + QStringLiteral("\n\n") + Tr::tr("Before you continue, restart and reconnect all nodes, including the wiped ones."));
    const QPushButton* force = box.addButton(Tr::tr("Force recovery"), QMessageBox::DestructiveRole);
    box.setDefaultButton(QMessageBox::Cancel);
    box.exec();
    return box.clickedButton() == force;
}

std::optional<QString> cannotLead(const ClusterState& state, const NodeId& node)
{
    if (auto no = noLeader(state))
        return no;
    if (state.leader()->id == node)
        return Tr::tr("%1 is already the leader.").arg(ui::text::of(node));
    const raft::Configuration* members = state.members();
    return !members || members->isVoter(node) ? std::nullopt : std::optional(Tr::tr("%1 is not a voter.").arg(ui::text::of(node)));
}

std::optional<QString> cannotCancelChange(const ClusterState& state)
{
    if (ui::members::canBeGivenUp(state))
        return std::nullopt;
    const raft::trace::NodeState* leader = state.leader();
    return leader && leader->change && leader->change->isUnderWay() ? Tr::tr("The leader has already appended the new configuration.")
                                                                    : Tr::tr("No membership change is in progress.");
}

// Of a data center, this is the leader if it is there, or else the first node that can take over.
raft::NodeId successorFor(const QVariant& target, const ui::Session& session)
{
    const raft::trace::ClusterState& state = session.state();
    return std::ranges::max(state.dataCenters.nodesOf(nodeOf(target)), {}, [&](const raft::NodeId& id) {
        return std::pair(state.leader() && state.leader()->id == id, !cannotLead(state, id));
    });
}

} // namespace

// A leader refuses a second change while the first is in progress, so "remove east" must be one change.
void joinMemberChanges(ui::PaletteCatalog& catalog, ui::Session& session)
{
    using enum ui::members::Group;
    for (const auto& each : {std::pair("node.makeVoter", Voters), {"node.makeLearner", Learners}, {"node.remove", Outside}}) {
        ui::PaletteCommand& entry = *catalog.find(QString::fromLatin1(each.first));
        entry.offer = [&session, group = each.second, singly = entry.offer](const ui::PaletteArguments& given) {
            ui::PaletteOffer offer = singly(given);
            if (!offer.reason.isEmpty() || given.nodes().size() < 2)
                return offer;
            const raft::Configuration& now = *session.state().members();
            Draft draft = Draft::of(now);
            for (const QString& node : given.nodes())
                draft.move(nodeOf(node), group);
            offer.reason = ui::members::obstacle(draft, session.state()).value_or(QString());
            offer.run = [&session, change = draft.command(ui::members::votersChanged(draft, now) > 1)] { session.submit(change); };
            return offer;
        };
    }
}

void declareMemberActions(ui::ActionRegistry& registry, ui::Session& session)
{
    const VerbMenu nodeMenu{registry, session, "node"}, clusterMenu{registry, session, "cluster"};
    nodeMenu.action("transfer")
        .unlessFor([&session](const QVariant& target) { return cannotLead(session.state(), successorFor(target, session)); })
        .doesTo([&session](const QVariant& target) { session.submit(command::Transfer{successorFor(target, session)}); });
    const auto addMove = [&](ui::members::Group group, const char* id, const char* icon, const char* title, const char* titleFor, const char* description) {
        ActionBuilder(registry, QStringLiteral("node"), id, icon)
            .words(title, description)
            .titleFor(titleFor)
            .unless(needsSupport(session, command::ChangeMembers{{}, {}, false}))
            .unlessFor([&session, group](const QVariant& target) { return cannotBe(group, session.state(), session.state().node(nodeOf(target))); })
            .doesTo([&session, group](const QVariant& target) { changeOne(session, nodeOf(target), group); });
    };
    addMove(ui::members::Group::Voters, "node.makeVoter", "users", QT_TRANSLATE_NOOP("app::actions", "Make voter"), QT_TRANSLATE_NOOP("app::actions", "Make %1 a voter"),
            QT_TRANSLATE_NOOP("app::actions", "Adds the node to the voters with a single-server change."));
    addMove(ui::members::Group::Learners, "node.makeLearner", "book", QT_TRANSLATE_NOOP("app::actions", "Make learner"), QT_TRANSLATE_NOOP("app::actions", "Make %1 a learner"),
            QT_TRANSLATE_NOOP("app::actions", "A learner receives the log but does not vote."));
    addMove(
        ui::members::Group::Outside, "node.remove", "door-exit",
        QT_TRANSLATE_NOOP("app::actions", "Remove from cluster"),
        QT_TRANSLATE_NOOP("app::actions", "Remove %1 from the cluster"),
        QT_TRANSLATE_NOOP(
            "app::actions",
            "Removes the node from the configuration with a single-server change. The node keeps running."));
    nodeMenu.action("snapshot")
        .unlessFor(needsAtNode(session, &raft::cluster::text::nothingToSnapshot,
                               [](const raft::trace::NodeState& node) {
                                   return node.lastApplied
                                       > (node.snapshot ? node.snapshot->index : raft::Index());
                               }))
        .doesTo(
            [&session](const QVariant& target) { session.submit(command::TakeSnapshot{nodeOf(target)}); });
    nodeMenu.action("forget-leader")
        .unlessFor(needsAtNode(
            session, &raft::cluster::text::noLeaderToForget,
            [](const raft::trace::NodeState& node) { return node.leader.value_or(node.id) != node.id; }))
        .doesTo(
            [&session](const QVariant& target) { session.submit(command::ForgetLeader{nodeOf(target)}); });
    clusterMenu.action("add").does([&session] { session.submit(command::AddNode{}); });
    clusterMenu.action("abort-change")
        .unless([&session] { return cannotCancelChange(session.state()); })
        .does([&session] { session.submit(command::AbortChange{}); });
    clusterMenu.action("abort-transfer")
        .unless([&session] { return transferIsUnderWay(session.state()) ? std::nullopt : std::optional(Tr::tr("No leadership transfer is in progress.")); })
        .does([&session] { session.submit(command::AbortTransfer{}); });
    clusterMenu.action("force-recovery")
        .words(QT_TRANSLATE_NOOP("app::actions", "Force recovery…"))
        .harmful()
        .unless([&session] { return cannotForceRecovery(session); })
        .does([&session] {
            if (confirmsForcedRecovery())
                session.submit(command::ForceRecovery{});
        });
}

} // namespace app
