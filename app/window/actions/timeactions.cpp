// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/actionbuilder.h"
#include "app/window/mainwindow.h"
#include "app/window/runs/comparison.h"
#include "app/window/tr.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"

namespace app {

namespace {

Forbidden needs(std::function<bool()> condition, const char* reason)
{
    return [condition = std::move(condition), reason]() -> std::optional<QString> {
        return condition() ? std::nullopt : std::optional(Tr::tr(reason));
    };
}

void declareBranches(const ActionMenu& menu, const TimeDeeds& deeds)
{
    const Forbidden alone = needs(deeds.hasBranches, QT_TRANSLATE_NOOP("app::actions", "There is only one branch. Fork the run first."));
    menu.action("time.compare", "arrows-split")
        .words(QT_TRANSLATE_NOOP("app::actions", "Compare branches side by side"), QT_TRANSLATE_NOOP("app::actions", "Shows two branches at the same point in time and finds where they diverge."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_D)})
        .checkedIf(deeds.isComparing)
        .unless(alone)
        .separated()
        .does(deeds.compare);
    menu.action("time.compareRecording", "folder-open")
        .words(QT_TRANSLATE_NOOP("app::actions", "Compare with a recording…"), QT_TRANSLATE_NOOP("app::actions", "Shows a recording next to this run and finds the first decision that differs."))
        .unless(deeds.noFork)
        .does(deeds.compareRecording);
    menu.action("time.difference", "focus-centered")
        .words(QT_TRANSLATE_NOOP("app::actions", "Go to first difference"), QT_TRANSLATE_NOOP("app::actions", "Moves the playhead to the point where the two branches diverge."))
        .unless([deeds]() -> std::optional<QString> {
            if (deeds.hasDifference())
                return std::nullopt;
            return deeds.isComparing() ? Tr::tr("No difference so far.") : Tr::tr("Compare two branches first.");
        })
        .does(deeds.goToDifference);
    menu.action("time.previousBranch", "arrow-up")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous branch"))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Up)})
        .unless(alone)
        .does(deeds.previousBranch);
    menu.action("time.nextBranch", "arrow-down")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next branch"))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Down)})
        .unless(alone)
        .does(deeds.nextBranch);
    menu.action("time.renameBranch", "typography").words(QT_TRANSLATE_NOOP("app::actions", "Rename branch…")).unless(alone).does(deeds.renameBranch);
    menu.action("time.removeBranch", "trash").words(QT_TRANSLATE_NOOP("app::actions", "Delete branch…")).unless(alone).does(deeds.removeBranch);
}

void declareBookmarks(const ActionMenu& menu, ui::Session& session, const TimeDeeds& deeds)
{
    const Forbidden none = needs([&session] { return !session.bookmarks().list().empty(); }, QT_TRANSLATE_NOOP("app::actions", "There are no bookmarks yet."));
    menu.action("time.bookmark", "pin")
        .words(QT_TRANSLATE_NOOP("app::actions", "Add bookmark"), QT_TRANSLATE_NOOP("app::actions", "Marks the position of the playhead so that you can return to it."))
        .keys({QKeySequence(Qt::Key_B)})
        .unless(needs([&session] { return session.isOpen(); }, QT_TRANSLATE_NOOP("app::actions", "There is no run yet.")))
        .separated()
        .does(deeds.bookmark);
    menu.action("time.previousBookmark", "chevron-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous bookmark"))
        .keys({QKeySequence(Qt::Key_BracketLeft)})
        .unless(none)
        .does(deeds.previousBookmark);
    menu.action("time.nextBookmark", "chevron-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next bookmark"))
        .keys({QKeySequence(Qt::Key_BracketRight)})
        .unless(none)
        .does(deeds.nextBookmark);
    menu.action("time.bookmarks", "list").words(QT_TRANSLATE_NOOP("app::actions", "Bookmarks…")).unless(none).does(deeds.bookmarks);
}

} // namespace

void declareEditActions(ui::ActionRegistry& registry, const TimeDeeds& deeds)
{
    const ActionMenu menu(registry, "edit", QT_TRANSLATE_NOOP("app::actions", "&Edit"));
    const Forbidden nothing = needs(deeds.canUndo, QT_TRANSLATE_NOOP("app::actions", "Commands can only be undone in the Lab."));
    menu.action("edit.undo", "arrow-back-up")
        .words(QT_TRANSLATE_NOOP("app::actions", "Undo"), QT_TRANSLATE_NOOP("app::actions", "Undoes your last command by forking the run, or moves a dragged node back."))
        .keys({QKeySequence::Undo})
        .unless(nothing)
        .does(deeds.undo);
    menu.action("edit.redo", "refresh")
        .words(QT_TRANSLATE_NOOP("app::actions", "Redo"), QT_TRANSLATE_NOOP("app::actions", "Restores what you last undid."))
        .keys({QKeySequence::Redo})
        .unless(needs(deeds.canRedo, QT_TRANSLATE_NOOP("app::actions", "There is nothing to redo.")))
        .does(deeds.redo);
}

void declareTimeActions(ui::ActionRegistry& registry, ui::Session& session, const TimeDeeds& deeds)
{
    const ActionMenu menu(registry, "time", QT_TRANSLATE_NOOP("app::actions", "&Time"));
    menu.action("time.fork", "git-fork")
        .words(QT_TRANSLATE_NOOP("app::actions", "Fork here"), QT_TRANSLATE_NOOP("app::actions", "Starts a new branch at the playhead and keeps the current one."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_B)})
        .unless(deeds.noFork)
        .does(deeds.fork);
    menu.action("time.whatIf", "help")
        .words(QT_TRANSLATE_NOOP("app::actions", "What if…"), QT_TRANSLATE_NOOP("app::actions", "Repeats the run with a different rule, timer or delay, and compares the two runs."))
        .keys({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_D)})
        .unless(deeds.noFork)
        .does(deeds.whatIf);
    declareBranches(menu, deeds);
    declareBookmarks(menu, session, deeds);
}

TimeDeeds MainWindow::timeDeeds()
{
    TimeDeeds deeds;
    deeds.fork = [this] { forkHere(); };
    deeds.undo = [this] { undo(); };
    deeds.redo = [this] { redo(); };
    deeds.whatIf = [this] { askWhatIf(); };
    deeds.compareRecording = [this] { compareWithRecording(); };
    deeds.compare = [this] { toggleComparison(); };
    deeds.goToDifference = [this] { m_comparison->goToDifference(); };
    deeds.previousBranch = [this] { stepBranch(-1); };
    deeds.nextBranch = [this] { stepBranch(1); };
    deeds.renameBranch = [this] { renameBranch(m_keeper.branches().current()); };
    deeds.removeBranch = [this] { removeBranch(m_keeper.branches().current()); };
    deeds.bookmark = [this] { addBookmark(); };
    deeds.previousBookmark = [this] { goToBookmark(false); };
    deeds.nextBookmark = [this] { goToBookmark(true); };
    deeds.bookmarks = [this] { showBookmarks(); };
    deeds.noFork = [this] { return noFork(); };
    deeds.canUndo = [this] { return m_keeper.isLab() || (m_picture && m_picture->movedAt() > 0); };
    deeds.canRedo = [this] { return m_keeper.canRedo() || (m_picture && m_picture->canMoveAgain()); };
    deeds.hasBranches = [this] { return m_keeper.branches().size() > 1; };
    deeds.isComparing = [this] { return m_comparison && m_comparison->isOn(); };
    deeds.hasDifference = [this] { return m_comparison && m_comparison->hasDifference(); };
    return deeds;
}

} // namespace app
