// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/verbactions.h"
#include "app/window/bars/modebar.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/document/clusterkeeper.h"
#include "app/window/runs/runcontroller.h"
#include "raftcore/analysis/narration/scene.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "ui/cluster/clusterview.h"
#include "ui/dialogs/datacentersdialog.h"
#include "ui/dialogs/partitiondialog.h"
#include "ui/dialogs/streamdialog.h"
#include "ui/rules/rulesets.h"
#include "ui/session/session.h"
#include "ui/theme/amountbox.h"
#include "ui/theme/plaintext.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QMainWindow>

#include <algorithm>

namespace app {

namespace command = raft::cluster::command;

namespace {

void declareRuleSets(const WindowContext& context, RunController& runs)
{
    const ActionMenu menu(context.actions, "cluster/rules", QT_TRANSLATE_NOOP("app::actions", "Rule set"));
    for (const raft::RuleSet set : raft::allRuleSets) {
        menu.action(ModeBar::actionFor(set))
            .title([set] { return Tr::tr("Use %1 rules", "a rule set").arg(ui::scene::titleOf(set)); })
            .description([set] { return ui::rulesets::description(set); })
            .checkedIf([&context, set] { return context.session.header().knows(raft::trace::Known::Rules) && ui::rulesets::inUse(context.session.state()) == set; })
            .unless(needsSupport(context.session, command::SetRule{}))
            .does([&runs, set] { runs.chooseRuleSet(set); });
    }
}

void chooseStream(const WindowContext& context)
{
    ui::StreamDialog dialog(context.session.state(), context.themes, &context.window);
    if (dialog.exec() == QDialog::Accepted)
        context.session.submit(dialog.stream());
}

void chooseDataCenters(const WindowContext& context)
{
    ui::Session& session = context.session;
    const std::vector<raft::NodeId> nodes = session.state().nodeIds();
    ui::DataCentersDialog dialog(nodes, session.state().dataCenters, session.header().delay, context.themes, &context.window);
    const raft::trace::DataCenters shown = session.state().dataCenters.isEmpty() ? raft::trace::DataCenters() : dialog.dataCenters();
    if (dialog.exec() != QDialog::Accepted || dialog.dataCenters() == shown)
        return;
    context.picture.knownPlaces().forgetGroups(session.header().nodes);
    session.submit(command::SetDataCenters{dialog.dataCenters()});
}

} // namespace

void choosePartition(const WindowContext& context)
{
    ui::PartitionDialog dialog(context.session.state(), context.themes, &context.window);
    if (dialog.exec() == QDialog::Accepted)
        context.session.submitAll(dialog.commandsFor(context.session.state()));
}

// The timer that runs goes on; the one that it sets next is the pinned one.
void choosePin(const WindowContext& context, const raft::NodeId& node)
{
    constexpr int longestMs = 600'000;
    QDialog dialog(&context.window);
    dialog.setWindowTitle(Tr::tr("Next election timeout"));
    auto* box = new ui::AmountBox(ui::AmountBox::Unit::Milliseconds, 1, longestMs);
    box->setTime(context.session.state().tuning.electionTimeoutMin);
    box->setSingleStep(10);
    box->selectAll();
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    QObject::connect(buttons, &QDialogButtonBox::accepted, &dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, &dialog, &QDialog::reject);
    auto* form = new QFormLayout(&dialog);
    form->addRow(ui::withoutMnemonic(Tr::tr("Next election timeout of %1").arg(ui::text::of(node))), box);
    form->addRow(buttons);
    if (dialog.exec() == QDialog::Accepted)
        context.session.submit(command::PinTimeout{node, box->time(), true});
}

void declareClusterActions(const WindowContext& context, RunController& runs, const WindowDeeds& deeds)
{
    ui::Session& session = context.session;
    const ActionMenu menu(context.actions, "cluster", QT_TRANSLATE_NOOP("app::actions", "&Cluster"));
    menu.action("cluster.new", "file-plus")
        .words(QT_TRANSLATE_NOOP("app::actions", "New cluster…"), QT_TRANSLATE_NOOP("app::actions", "Starts a cluster with the size and timing that you choose."))
        .keys({QKeySequence::New})
        .does([&] { runs.newCluster(); });
    menu.action("cluster.dataCenters", "world")
        .words(QT_TRANSLATE_NOOP("app::actions", "Data centers…"), QT_TRANSLATE_NOOP("app::actions", "Puts the nodes into data centers, and sets the delays between them."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_3)})
        .unless(needsSupport(session, command::SetDataCenters{}))
        .does([&context] { chooseDataCenters(context); });
    menu.action("cluster.open", "folder-open")
        .words(QT_TRANSLATE_NOOP("app::actions", "Open…"), QT_TRANSLATE_NOOP("app::actions", "Opens a saved run, recordings, other programs' logs, a lesson, an exercise or a submission."))
        .keys({QKeySequence::Open})
        .does(deeds.open);
    menu.action("cluster.openLink", "external-link")
        .words(QT_TRANSLATE_NOOP("app::actions", "Open copied link"), QT_TRANSLATE_NOOP("app::actions", "Opens the run whose link is on the clipboard, for example from a web page of Raftarium."))
        .does(deeds.openLink);
    menu.action("cluster.copyLink", "copy")
        .words(QT_TRANSLATE_NOOP("app::actions", "Copy link to this run"), QT_TRANSLATE_NOOP("app::actions", "Copies the seed and the commands up to the playhead, for a web page or another Raftarium."))
        .unless([&context]() -> std::optional<QString> {
            if (context.keeper.isProgramInLab())
                return Tr::tr("A link cannot hold your program. Record the run instead.");
            return context.keeper.isLab() ? std::nullopt : std::optional(Tr::tr("Only a run in the Lab can be repeated from a link."));
        })
        .does(deeds.copyLink);
    menu.action("cluster.save", "database")
        .words(QT_TRANSLATE_NOOP("app::actions", "Save cluster…"), QT_TRANSLATE_NOOP("app::actions", "Copies the disks of all nodes to a directory that you can open later."))
        .unless([&session, &runs, recording = needsCluster(session)]() -> std::optional<QString> {
            if (runs.isSaving())
                return Tr::tr("The cluster is already being saved.");
            if (session.isLab())
                return Tr::tr("The Lab's disks are simulated and cannot be saved. Save the run instead.");
            if (session.hasCluster() && !session.header().knows(raft::trace::Known::Disks))
                return Tr::tr("Another program's disks cannot be saved. Save the run instead.");
            return recording();
        })
        .does([&] { runs.saveCluster(); });
    menu.action("cluster.record", "player-record")
        .words(QT_TRANSLATE_NOOP("app::actions", "Record to file…"), QT_TRANSLATE_NOOP("app::actions", "Writes every event since the start to a .raftlog file."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_R)})
        .checkedIf([&] { return context.keeper.isRecording(); })
        .unless([&session, cluster = needsCluster(session)]() -> std::optional<QString> {
            if (session.isReading() && !session.hasCluster())
                return Tr::tr("Wait until the recording has been read.");
            return session.isOpen() ? std::nullopt : cluster();
        })
        .does([&] { runs.toggleRecording(); });
    declareRuleSets(context, runs);
    declareReadActions(context.actions, session);
    menu.action("cluster.append", "plus")
        .words(QT_TRANSLATE_NOOP("app::actions", "Append"), QT_TRANSLATE_NOOP("app::actions", "Sends the command in the toolbar's text field to the cluster."))
        .keys({QKeySequence(Qt::Key_A)})
        .unless(needsSupport(session, command::AppendCommand{}))
        .unless([&session]() -> std::optional<QString> {
            const auto hasStopped = [](const raft::trace::NodeState& node) {
                return !node.up && node.stopped;
            };
            const bool areAllDown =
                !session.state().nodes.empty() && std::ranges::all_of(session.state().nodes, hasStopped);
            return areAllDown
                ? std::optional(QString::fromStdString(raft::cluster::text::noNodeIsUp().message))
                : std::nullopt;
        })
        .does(deeds.append);
    menu.action("cluster.appendStream", "activity")
        .words(QT_TRANSLATE_NOOP("app::actions", "Append a stream…"), QT_TRANSLATE_NOOP("app::actions", "Sends requests at a steady rate until you stop the stream."))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_A)})
        .unless(needsSupport(session, command::AppendStream{}))
        .does([&] { chooseStream(context); });
    menu.action("cluster.killLeader", "skull")
        .words(QT_TRANSLATE_NOOP("app::actions", "Kill leader"), QT_TRANSLATE_NOOP("app::actions", "Crashes the leader. It loses its volatile state and keeps its disk."))
        .keys({QKeySequence(Qt::Key_L)})
        .harmful()
        .unless([&session, recording = needsSupport(session, command::KillLeader{})]() -> std::optional<QString> {
            if (auto no = recording())
                return no;
            // Seen as a node, a gray button would give the crash away.
            return session.state().leader() || session.hasChosenViewpoint() ? std::nullopt : std::optional(Tr::tr("There is no leader right now."));
        })
        .does([&session] { session.submit(command::KillLeader{}); });
    VerbMenu{context.actions, session, "cluster"}.action("elections-by-hand")
        .checkedIf([&session] { return session.state().electionsByHand; })
        .does([&session] { session.submit(command::ElectionsByHand{!session.state().electionsByHand}); });
}

} // namespace app
