// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/tr.h"
#include "ui/actions/actionregistry.h"
#include "ui/members/draft.h"
#include "ui/narration/text.h"
#include "ui/session/session.h"

#include <QApplication>
#include <QMessageBox>
#include <QPushButton>

// Who is a member, who leads, and snapshots.
namespace app {

namespace command = raft::cluster::command;
using raft::NodeId;
using raft::trace::ClusterState;
using ui::ActionSpec;
using ui::members::Draft;
using ui::members::Group;

namespace {

using Obstacle = std::function<std::optional<QString>(const ClusterState& state, const raft::trace::NodeState* node)>;

std::optional<QString> noLeader(const ClusterState& state)
{
    return state.leader() ? std::nullopt : std::optional(Tr::tr("There is no leader right now."));
}

// The members as they are, with this node in another place.
Draft withOneIn(Group group, const NodeId& node, const raft::Configuration& now)
{
    Draft draft = Draft::of(now);
    draft.move(node, group);
    return draft;
}

void changeOne(ui::Session& session, const NodeId& node, Group group)
{
    if (const raft::Configuration* now = session.state().members())
        session.submit(withOneIn(group, node, *now).command(false));
}

std::optional<QString> cannotBe(Group group, const ClusterState& state, const raft::trace::NodeState* node)
{
    if (const auto no = noLeader(state))
        return no;
    const raft::Configuration* now = state.members();
    if (!node || !now)
        return Tr::tr("Select a node first.");
    const bool isVoter = now->isVoter(node->id), isMember = now->isMember(node->id);
    if (group == Group::Voters && isVoter)
        return Tr::tr("%1 is already a voter.").arg(ui::text::of(node->id));
    if (group == Group::Learners && isMember && !isVoter)
        return Tr::tr("%1 is already a learner.").arg(ui::text::of(node->id));
    if (group == Group::Outside && !isMember)
        return Tr::tr("%1 is not a member of the cluster.").arg(ui::text::of(node->id));
    return ui::members::obstacleToSingle(withOneIn(group, node->id, *now), state);
}

bool transferIsUnderWay(const ClusterState& state)
{
    const raft::trace::NodeState* leader = state.leader();
    return leader && leader->transfer && leader->transfer->isUnderWay();
}

bool confirmsForcedRecovery()
{
    QMessageBox box(QMessageBox::Warning, Tr::tr("Force recovery"), Tr::tr("Force recovery and accept the loss of data?"), QMessageBox::Cancel,
                    QApplication::activeWindow());
    box.setInformativeText(Tr::tr("The running node with the most up-to-date log becomes the leader. Committed entries that are missing from its log are lost permanently.")
                           + QStringLiteral("\n\n") + Tr::tr("Before you continue, restart and reconnect all nodes, including the wiped ones."));
    const QPushButton* force = box.addButton(Tr::tr("Force recovery"), QMessageBox::DestructiveRole);
    box.setDefaultButton(QMessageBox::Cancel);
    box.exec();
    return box.clickedButton() == force;
}

class Declared {
public:
    Declared(ui::ActionRegistry& registry, ui::Session& session) : m_registry(registry), m_session(session) {}

    void add(const char* id, const char* category, const char* icon, const char* title, const char* titleFor, const char* description,
             Obstacle obstacle, std::function<void(const NodeId&)> run, bool separator = false, const QKeySequence& key = {})
    {
        ActionSpec spec;
        spec.id = QString::fromLatin1(id);
        spec.category = QString::fromLatin1(category);
        spec.icon = QString::fromLatin1(icon);
        spec.title = [title] { return Tr::tr(title); };
        spec.englishTitle = QString::fromUtf8(title);
        spec.description = [description] { return Tr::tr(description); };
        spec.separatorBefore = separator;
        if (!key.isEmpty())
            spec.shortcuts = {key};
        spec.needsTarget = titleFor != nullptr;
        if (titleFor)
            spec.titleFor = [titleFor](const QString& label) { return Tr::tr(titleFor).arg(label); };
        spec.forbidden = [this_ = &m_session, obstacle = std::move(obstacle)](const QVariant& target) -> std::optional<QString> {
            if (auto no = needsCluster(*this_)())
                return no;
            return obstacle(this_->state(), this_->state().node(nodeOf(target)));
        };
        spec.run = [run = std::move(run)](const QVariant& target) { run(nodeOf(target)); };
        m_registry.add(std::move(spec));
    }

private:
    ui::ActionRegistry& m_registry;
    ui::Session& m_session;
};

} // namespace

void declareMemberActions(ui::ActionRegistry& registry, ui::Session& session)
{
    Declared declared(registry, session);
    const auto whenUp = [](const ClusterState&, const raft::trace::NodeState* node) -> std::optional<QString> {
        if (!node)
            return Tr::tr("Select a node first.");
        return node->up ? std::nullopt : std::optional(Tr::tr("%1 is down.").arg(ui::text::of(node->id)));
    };
    declared.add("node.transfer", "node", "crown", QT_TRANSLATE_NOOP("app::actions", "Transfer leadership"), QT_TRANSLATE_NOOP("app::actions", "Transfer leadership to %1"),
                 QT_TRANSLATE_NOOP("app::actions", "The leader brings the node up to date, then tells it to start an election."),
                 [whenUp](const ClusterState& state, const raft::trace::NodeState* node) -> std::optional<QString> {
                     if (const auto no = whenUp(state, node))
                         return no;
                     if (const auto no = noLeader(state))
                         return no;
                     if (state.leader()->id == node->id)
                         return Tr::tr("%1 is already the leader.").arg(ui::text::of(node->id));
                     return state.members()->isVoter(node->id) ? std::nullopt : std::optional(Tr::tr("%1 is not a voter.").arg(ui::text::of(node->id)));
                 },
                 [&session](const NodeId& node) { session.submit(command::Transfer{node}); }, true, QKeySequence(Qt::CTRL | Qt::Key_L));
    declared.add("node.makeVoter", "node", "users", QT_TRANSLATE_NOOP("app::actions", "Make voter"), QT_TRANSLATE_NOOP("app::actions", "Make %1 a voter"),
                 QT_TRANSLATE_NOOP("app::actions", "Adds the node to the voters with a single-server change."),
                 [](const ClusterState& state, const raft::trace::NodeState* node) { return cannotBe(Group::Voters, state, node); },
                 [&session](const NodeId& node) { changeOne(session, node, Group::Voters); });
    declared.add("node.makeLearner", "node", "book", QT_TRANSLATE_NOOP("app::actions", "Make learner"), QT_TRANSLATE_NOOP("app::actions", "Make %1 a learner"),
                 QT_TRANSLATE_NOOP("app::actions", "A learner receives the log but does not vote."),
                 [](const ClusterState& state, const raft::trace::NodeState* node) { return cannotBe(Group::Learners, state, node); },
                 [&session](const NodeId& node) { changeOne(session, node, Group::Learners); });
    declared.add("node.remove", "node", "door-exit", QT_TRANSLATE_NOOP("app::actions", "Remove from cluster"), QT_TRANSLATE_NOOP("app::actions", "Remove %1 from the cluster"),
                 QT_TRANSLATE_NOOP("app::actions", "Removes the node from the configuration with a single-server change. The node keeps running."),
                 [](const ClusterState& state, const raft::trace::NodeState* node) { return cannotBe(Group::Outside, state, node); },
                 [&session](const NodeId& node) { changeOne(session, node, Group::Outside); });
    declared.add("node.snapshot", "node", "camera", QT_TRANSLATE_NOOP("app::actions", "Take a snapshot"), QT_TRANSLATE_NOOP("app::actions", "Take a snapshot on %1"),
                 QT_TRANSLATE_NOOP("app::actions", "Saves the node's state machine and compacts its log."), whenUp,
                 [&session](const NodeId& node) { session.submit(command::TakeSnapshot{node}); }, true);
    declared.add("node.forgetLeader", "node", "ghost", QT_TRANSLATE_NOOP("app::actions", "Forget the leader"), QT_TRANSLATE_NOOP("app::actions", "Make %1 forget the leader"),
                 QT_TRANSLATE_NOOP("app::actions", "The node can then vote for a candidate without waiting for an election timeout."), whenUp,
                 [&session](const NodeId& node) { session.submit(command::ForgetLeader{node}); });
    const auto always = [](const ClusterState&, const raft::trace::NodeState*) -> std::optional<QString> { return std::nullopt; };
    declared.add("members.addNode", "cluster", "plus", QT_TRANSLATE_NOOP("app::actions", "Add node"), nullptr,
                 QT_TRANSLATE_NOOP("app::actions", "Starts a new node with an empty log. Make it a voter or learner to add it to the configuration."), always,
                 [&session](const NodeId&) { session.submit(command::AddNode{}); }, true);
    declared.add("members.abortChange", "cluster", "x", QT_TRANSLATE_NOOP("app::actions", "Cancel membership change"), nullptr,
                 QT_TRANSLATE_NOOP("app::actions", "You can cancel a change until the leader appends the new configuration."),
                 [](const ClusterState& state, const raft::trace::NodeState*) -> std::optional<QString> {
                     if (ui::members::canBeGivenUp(state))
                         return std::nullopt;
                     const raft::trace::NodeState* leader = state.leader();
                     return leader && leader->change && leader->change->isUnderWay() ? Tr::tr("The leader has already appended the new configuration.")
                                                                                     : Tr::tr("No membership change is in progress.");
                 },
                 [&session](const NodeId&) { session.submit(command::AbortChange{}); });
    declared.add("members.abortTransfer", "cluster", "x", QT_TRANSLATE_NOOP("app::actions", "Cancel leadership transfer"), nullptr,
                 QT_TRANSLATE_NOOP("app::actions", "The current leader remains the leader."),
                 [](const ClusterState& state, const raft::trace::NodeState*) -> std::optional<QString> {
                     return transferIsUnderWay(state) ? std::nullopt : std::optional(Tr::tr("No leadership transfer is in progress."));
                 },
                 [&session](const NodeId&) { session.submit(command::AbortTransfer{}); });
    ActionBuilder(registry, QStringLiteral("cluster"), "cluster.forceRecovery", "alert-triangle")
        .words(QT_TRANSLATE_NOOP("app::actions", "Force recovery…"), QT_TRANSLATE_NOOP("app::actions", "Elects a leader after too many disks were lost. Committed entries may be lost."))
        .harmful()
        .unless(needsCluster(session))
        .does([&session] {
            if (confirmsForcedRecovery())
                session.submit(command::ForceRecovery{});
        });
}

} // namespace app
