// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/common/actionbuilder.h"
#include "app/window/common/tr.h"
#include "app/window/document/comparison.h"
#include "app/window/document/undo.h"
#include "app/window/runs/bookmarkcontroller.h"
#include "app/window/runs/branchcontroller.h"
#include "raftcore/analysis/index/runindex.h"
#include "ui/session/outagetravel.h"
#include "ui/session/session.h"
#include "ui/theme/plaintext.h"

namespace app {

namespace {

Forbidden needs(std::function<bool()> condition, const char* reason)
{
    return [condition = std::move(condition), reason]() -> std::optional<QString> {
        return condition() ? std::nullopt : std::optional(Tr::tr(reason));
    };
}

void declareBranches(const ActionMenu& menu, const WindowContext& context, BranchController& branches)
{
    const ui::branches::BranchTree& tree = context.keeper.branches();
    Comparison& comparison = branches.comparison();
    const Forbidden alone = needs([&] { return tree.size() > 1; }, QT_TRANSLATE_NOOP("app::actions", "There is only one branch. Fork the run first."));
    menu.action("time.compare", "arrows-split")
        .words(QT_TRANSLATE_NOOP("app::actions", "Compare branches side by side"), QT_TRANSLATE_NOOP("app::actions", "Shows two branches at the same point in time and finds where they diverge."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_D)})
        .checkedIf([&] { return comparison.isOn(); })
        .unless(alone)
        .does([&] { branches.toggleComparison(); });
    menu.action("time.compareRecording", "folder-open")
        .words(QT_TRANSLATE_NOOP("app::actions", "Compare with a recording…"), QT_TRANSLATE_NOOP("app::actions", "Shows a recording next to this run and finds the first decision that differs."))
        .unless(needs([&] { return context.session.isOpen(); }, QT_TRANSLATE_NOOP("app::actions", "There is no run yet.")))
        .does([&] { branches.compareWithRecording(); });
    menu.action("time.difference", "focus-centered")
        .words(QT_TRANSLATE_NOOP("app::actions", "Go to first difference"), QT_TRANSLATE_NOOP("app::actions", "Moves the playhead to the point where the two branches diverge."))
        .unless([&]() -> std::optional<QString> {
            if (comparison.hasDifference())
                return std::nullopt;
            return comparison.isOn() ? Tr::tr("No difference so far.") : Tr::tr("Compare two branches first.");
        })
        .does([&] { comparison.goToDifference(); });
    menu.action("time.previousBranch", "arrow-up")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous branch"))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Up)})
        .unless(alone)
        .does([&] { branches.stepBranch(-1); });
    menu.action("time.nextBranch", "arrow-down")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next branch"))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Down)})
        .unless(alone)
        .does([&] { branches.stepBranch(1); });
    menu.action("time.renameBranch", "typography")
        .words(QT_TRANSLATE_NOOP("app::actions", "Rename branch…"))
        .unless(alone)
        .does([&] { branches.renameBranch(tree.current()); });
    menu.action("time.removeBranch", "trash")
        .words(QT_TRANSLATE_NOOP("app::actions", "Delete branch…"))
        .unless([&] { return branches.noRemoval(tree.current()); })
        .does([&] { branches.removeBranch(tree.current()); });
}

void declareBookmarks(const ActionMenu& menu, ui::Session& session, BookmarkController& bookmarks)
{
    const Forbidden none = needs([&session] { return !session.bookmarks().list().empty(); }, QT_TRANSLATE_NOOP("app::actions", "There are no bookmarks yet."));
    menu.action("time.bookmark", "pin")
        .words(QT_TRANSLATE_NOOP("app::actions", "Add bookmark"), QT_TRANSLATE_NOOP("app::actions", "Marks the position of the playhead so that you can return to it."))
        .keys({QKeySequence(Qt::Key_B)})
        .unless(needs([&session] { return session.isOpen(); }, QT_TRANSLATE_NOOP("app::actions", "There is no run yet.")))
        .does([&] { bookmarks.add(); });
    menu.action("time.previousBookmark", "chevron-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous bookmark"))
        .keys({QKeySequence(Qt::Key_BracketLeft)})
        .unless(none)
        .does([&] { bookmarks.step(false); });
    menu.action("time.nextBookmark", "chevron-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next bookmark"))
        .keys({QKeySequence(Qt::Key_BracketRight)})
        .unless(none)
        .does([&] { bookmarks.step(true); });
    menu.action("time.bookmarks", "list").words(QT_TRANSLATE_NOOP("app::actions", "Bookmarks…")).unless(none).does([&] { bookmarks.showList(); });
}

void declareOutages(const ActionMenu& menu, ui::Session& session)
{
    const Forbidden none = [&session]() -> std::optional<QString> {
        if (ui::longestOutageOf(session) != nullptr)
            return std::nullopt;
        return session.isOpen() && !session.index().knowsOutages() ? Tr::tr("The outages of this run are unknown.") : Tr::tr("There has been no outage.");
    };
    menu.action("time.longestOutage", "alert-triangle")
        .words(QT_TRANSLATE_NOOP("app::actions", "Go to longest outage"), QT_TRANSLATE_NOOP("app::actions", "Shows the worst time without commits, with its length and its cause."))
        .keys({QKeySequence(Qt::Key_Z)})
        .unless(none)
        .does([&session] { ui::goToOutage(session, *ui::longestOutageOf(session)); });
    menu.action("time.replayOutage", "history")
        .words(QT_TRANSLATE_NOOP("app::actions", "Replay outage"), QT_TRANSLATE_NOOP("app::actions", "Plays the outage at the playhead, or the one before it, in slow motion."))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_Z)})
        .unless(none)
        .does([&session] { ui::replayOutage(session, *ui::nearestOutage(session)); });
}

} // namespace

void declareEditActions(const WindowContext& context)
{
    const ActionMenu menu(context.actions, "edit", QT_TRANSLATE_NOOP("app::actions", "&Edit"));
    Undo& undo = context.undo;
    const auto named = [](const QString& title, const QString& words) {
        constexpr qsizetype longest = 60; // characters, so that the menu fits a small window
        const QString shown = words.size() > longest ? QString(words.left(longest - 1) + u'…') : words;
        return words.isEmpty() ? title : Tr::tr("%1 “%2”", "Undo or Redo, an action").arg(title, ui::withoutMnemonic(shown));
    };
    menu.action("edit.undo", "arrow-back-up")
        .words(QT_TRANSLATE_NOOP("app::actions", "Undo"), QT_TRANSLATE_NOOP("app::actions", "Takes back your last action, and returns to the moment before it."))
        .menuTitle([&undo, named] { return named(Tr::tr("Undo"), undo.nextUndo()); })
        .keys({QKeySequence::Undo})
        .unless([&]() -> std::optional<QString> {
            if (!undo.nextUndo().isEmpty())
                return std::nullopt;
            return context.keeper.hasOutside() && !context.keeper.isLab() ? Tr::tr("This run of another program cannot be taken back.") : Tr::tr("There is nothing to undo.");
        })
        .does([&] { undo.undo(); });
    menu.action("edit.redo", "refresh")
        .words(QT_TRANSLATE_NOOP("app::actions", "Redo"), QT_TRANSLATE_NOOP("app::actions", "Restores what you last undid."))
        .menuTitle([&undo, named] { return named(Tr::tr("Redo"), undo.nextRedo()); })
        .keys({QKeySequence::Redo})
        .unless(needs([&] { return undo.canRedo(); }, QT_TRANSLATE_NOOP("app::actions", "There is nothing to redo.")))
        .does([&] { undo.redo(); });
}

void declareTimeActions(const WindowContext& context, BranchController& branches, BookmarkController& bookmarks)
{
    const ActionMenu menu(context.actions, "run/branches", QT_TRANSLATE_NOOP("app::actions", "Branches"));
    menu.action("time.fork", "git-fork")
        .words(QT_TRANSLATE_NOOP("app::actions", "Fork here"), QT_TRANSLATE_NOOP("app::actions", "Starts a new branch at the playhead and keeps the current one."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_B)})
        .unless([&] { return branches.noFork(); })
        .does([&] { branches.forkHere(); });
    menu.action("time.whatIf", "help")
        .words(QT_TRANSLATE_NOOP("app::actions", "What if…"), QT_TRANSLATE_NOOP("app::actions", "Repeats the run with a different rule, timer or delay, and compares the two runs."))
        .keys({QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_D)})
        .unless([&] { return branches.noWhatIf(); })
        .does([&] { branches.askWhatIf(); });
    ActionBuilder(context.actions, QStringLiteral("cluster"), "cluster.trueRule", "arrows-left-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Compare with the true rule"), QT_TRANSLATE_NOOP("app::actions", "Shows the same moves of Break it under Raft as it is written, side by side."))
        .unless([&] { return branches.noTrueRule(); })
        .does([&] { branches.compareWithTrueRule(); });
    declareBranches(menu, context, branches);
    declareOutages({context.actions, "run"}, context.session);
    declareBookmarks({context.actions, "edit/bookmarks", QT_TRANSLATE_NOOP("app::actions", "Bookmarks")},
                     context.session, bookmarks);
}

} // namespace app
