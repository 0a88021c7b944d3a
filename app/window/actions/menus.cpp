// SPDX-License-Identifier: MIT
// The menu bar has what a newcomer looks for. Every other action has only the palette, its key and its context menus.
#include "app/window/actions/actions.h"
#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/document/document.h"
#include "app/window/document/recentfiles.h"
#include "app/window/runs/fileopener.h"
#include "ui/actions/actionregistry.h"
#include "ui/session/session.h"

#include <QMainWindow>
#include <QMenuBar>

#include <array>

namespace app {

namespace {

struct MenuLayout {
    const char* id;      // of a category
    const char* entries; // as for ActionRegistry::arrange(), with "|" for a separator
};

constexpr std::array<MenuLayout, 14> menuLayouts{{
    {"", "file edit view run cluster help"},

    {"file",
     "cluster.new cluster.fromLogs cluster.open file/recent | lessons | file.save file.saveAs "
     "cluster/exports | cluster.quit"},
    {"file/recent", "file.clearRecent"},
    {"lessons",
     "cluster.scenarios lessons.last scenario.end | lessons.handIn lessons.solution | lessons.new "
     "cluster.saveScenario lessons.edit"},
    {"cluster/exports",
     "cluster.exportPicture cluster.copyPicture cluster.exportHandout cluster.exportFilm | "
     "cluster.exportPage lessons.exportLesson lessons.exportCourse | cluster.record cluster.save"},

    {"edit",
     "edit.undo edit.redo | cluster.copyLink cluster.openLink | view.palette view.searchEvents "
     "time.bookmark | view.preferences"},

    {"view",
     "view.why view.askMe view.markFates | view/workspace view/docks view.resetLayout | view.zoomIn "
     "view.zoomOut "
     "view.fit | view.presenter view.fullScreen"},
    {"view/workspace", "view.workspace.learn view.workspace.faults view.workspace.analyze"},
    {"view/docks",
     "view.dock.logs view.dock.votes view.dock.time view.dock.legend view.dock.page | view.dock.faults "
     "view.dock.members view.dock.rules view.dock.tuning view.dock.packets | view.dock.events view.dock.why "
     "view.dock.costs view.dock.outcomes view.dock.clients view.dock.state view.dock.inspector"},

    {"run",
     "run.togglePlay run.step run.stepBack run.slower run.faster | run.toStart run.toEnd "
     "time.longestOutage | time.fork time.whatIf time.compare cluster.experiments"},

    {"cluster",
     "cluster.append cluster.appendStream cluster/read | cluster.killLeader faults.partition "
     "faults.healAll node | members.addNode cluster.dataCenters | cluster.electionsByHand "
     "cluster.changeLine cluster.findHarm"},
    {"cluster/read", "read.log read.readIndex read.lease read.local"},
    {"node",
     "node.kill node.start node.pause node.timeOut node.isolate node.slowDisk | node.seeAs node.inspect"},

    {"help", "lessons.continue | help.manual help.shortcuts help.tour | help.about"},
}};

void declareFileActions(const WindowContext& context)
{
    const ActionMenu menu(context.actions, "file", QT_TRANSLATE_NOOP("app::actions", "&File"));
    const Forbidden needsRun = [&context] {
        return context.session.isOpen() ? std::nullopt : std::optional(Tr::tr("There is no run yet."));
    };
    menu.action("file.save", "device-floppy")
        .words(QT_TRANSLATE_NOOP("app::actions", "Save"),
               QT_TRANSLATE_NOOP(
                   "app::actions",
                   "Saves the run with its branches and bookmarks. In the editor, it saves the lesson."))
        .keys({QKeySequence::Save})
        .unless(needsRun)
        .does([&context] { context.document.save(); });
    menu.action("file.saveAs")
        .words(QT_TRANSLATE_NOOP("app::actions", "Save as…"),
               QT_TRANSLATE_NOOP("app::actions", "Saves the run under a new name."))
        .unless(needsRun)
        .does([&context] { context.document.saveRunAs(); });
    menu.action("cluster.quit", "door-exit")
        .words(QT_TRANSLATE_NOOP("app::actions", "Quit"))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Q)}) // QKeySequence::Quit is empty on Windows.
        .does([&context] { context.window.close(); });
    ActionMenu(context.actions, "file/recent", QT_TRANSLATE_NOOP("app::actions", "Open recent"))
        .action("file.clearRecent")
        .words(QT_TRANSLATE_NOOP("app::actions", "Clear recent files"))
        .does(&recentfiles::clear);
}

} // namespace

void makeMenus(const WindowContext& context, FileOpener& opener)
{
    declareFileActions(context);
    for (const MenuLayout& menu : menuLayouts) {
        context.actions.arrange(QString::fromLatin1(menu.id),
                                QString::fromLatin1(menu.entries).remove(u'|').split(u' '));
    }
    // macOS has these three in the application's own menu.
    context.actions.action(QStringLiteral("help.about"))->setMenuRole(QAction::AboutRole);
    context.actions.action(QStringLiteral("view.preferences"))->setMenuRole(QAction::PreferencesRole);
    context.actions.action(QStringLiteral("cluster.quit"))->setMenuRole(QAction::QuitRole);
    context.actions.fillMenuBar(context.window.menuBar());
    recentfiles::showIn(*context.window.menuBar()->findChild<QMenu*>(QStringLiteral("file/recent")),
                        [&opener](const QString& path) { opener.open({path}); });
}

} // namespace app
