// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/tr.h"
#include "ui/session/session.h"

namespace app {

namespace command = raft::cluster::command;

namespace {

void declareScenarios(const ActionMenu& menu, const WindowDeeds& deeds)
{
    const Forbidden none = [hasScenario = deeds.hasScenario]() -> std::optional<QString> {
        return hasScenario() ? std::nullopt : std::optional(Tr::tr("No lesson is open."));
    };
    menu.action("cluster.scenarios", "book")
        .words(QT_TRANSLATE_NOOP("app::actions", "Lessons…"), QT_TRANSLATE_NOOP("app::actions", "Opens the guided lessons on elections, the paper's figures, and the purpose of each rule."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_E)})
        .does(deeds.scenarios);
    menu.action("scenario.next", "player-skip-forward")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next caption"), QT_TRANSLATE_NOOP("app::actions", "Skips to the next caption of the lesson."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Right)})
        .unless(none)
        .hiddenInMenus()
        .does(deeds.nextCaption);
    menu.action("scenario.previous", "player-skip-back")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous caption"), QT_TRANSLATE_NOOP("app::actions", "Returns to the previous caption of the lesson."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Left)})
        .unless(none)
        .hiddenInMenus()
        .does(deeds.previousCaption);
    menu.action("scenario.end", "x")
        .words(QT_TRANSLATE_NOOP("app::actions", "End lesson"), QT_TRANSLATE_NOOP("app::actions", "Closes the captions and keeps the cluster."))
        .unless(none)
        .hiddenInMenus()
        .does(deeds.endScenario);
}

} // namespace

void declareClusterActions(ui::ActionRegistry& registry, ui::Session& session, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "cluster", QT_TRANSLATE_NOOP("app::actions", "&Cluster"));
    menu.action("cluster.new", "file-plus")
        .words(QT_TRANSLATE_NOOP("app::actions", "New cluster…"), QT_TRANSLATE_NOOP("app::actions", "Starts a cluster with the size and timing that you choose."))
        .keys({QKeySequence::New})
        .does(deeds.newCluster);
    declareScenarios(menu, deeds);
    menu.action("cluster.experiments", "chart-line")
        .words(QT_TRANSLATE_NOOP("app::actions", "Experiments…"), QT_TRANSLATE_NOOP("app::actions", "Varies one setting over many Lab runs and plots the results, as in the paper's Figure 16."))
        .keys({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_E)})
        .does(deeds.experiments);
    menu.action("cluster.open", "folder-open")
        .words(QT_TRANSLATE_NOOP("app::actions", "Open recording…"), QT_TRANSLATE_NOOP("app::actions", "Opens a recorded run from a .raftlog file."))
        .keys({QKeySequence::Open})
        .does(deeds.openRecording);
    menu.action("cluster.save", "device-floppy")
        .words(QT_TRANSLATE_NOOP("app::actions", "Save cluster…"), QT_TRANSLATE_NOOP("app::actions", "Copies the disks of all nodes to a directory that you can open later."))
        .keys({QKeySequence::Save})
        .unless([&session, recording = needsCluster(session)]() -> std::optional<QString> {
            if (session.isLab())
                return Tr::tr("The Lab's disks are simulated and cannot be saved. Record the run instead.");
            return recording();
        })
        .does(deeds.saveCluster);
    menu.action("cluster.record", "player-record")
        .words(QT_TRANSLATE_NOOP("app::actions", "Record to file…"), QT_TRANSLATE_NOOP("app::actions", "Writes every event since the start to a .raftlog file."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_R)})
        .checkedIf(deeds.isRecording)
        .unless([&session, cluster = needsCluster(session)] { return session.isOpen() ? std::nullopt : cluster(); })
        .separated()
        .does(deeds.toggleRecording);
    declareExportActions(registry, session, deeds);
    menu.action("cluster.append", "plus")
        .words(QT_TRANSLATE_NOOP("app::actions", "Append"), QT_TRANSLATE_NOOP("app::actions", "Sends the command in the toolbar's text field to the cluster."))
        .keys({QKeySequence(Qt::Key_A)})
        .unless(needsCluster(session))
        .separated()
        .does(deeds.append);
    menu.action("cluster.appendStream", "activity")
        .words(QT_TRANSLATE_NOOP("app::actions", "Append a stream…"), QT_TRANSLATE_NOOP("app::actions", "Sends requests at a steady rate until you stop the stream."))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_A)})
        .unless(needsCluster(session))
        .does(deeds.appendStream);
    menu.action("cluster.killLeader", "skull")
        .words(QT_TRANSLATE_NOOP("app::actions", "Kill leader"), QT_TRANSLATE_NOOP("app::actions", "Crashes the leader. It loses its volatile state and keeps its disk."))
        .keys({QKeySequence(Qt::Key_L)})
        .harmful()
        .unless([&session, recording = needsCluster(session)]() -> std::optional<QString> {
            if (auto no = recording())
                return no;
            return session.state().leader() ? std::nullopt : std::optional(Tr::tr("There is no leader right now."));
        })
        .does([&session] { session.submit(command::KillLeader{}); });
}

// The last one of its menu, behind what others declare there.
void declareQuitAction(ui::ActionRegistry& registry, const WindowDeeds& deeds)
{
    ActionBuilder(registry, QStringLiteral("cluster"), "cluster.quit", "door-exit")
        .words(QT_TRANSLATE_NOOP("app::actions", "Quit"))
        .keys({QKeySequence::Quit})
        .separated()
        .does(deeds.quit);
}

} // namespace app
