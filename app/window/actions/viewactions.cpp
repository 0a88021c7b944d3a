// SPDX-License-Identifier: MIT
#include "app/window/actions/actions.h"

#include "app/window/actions/actionbuilder.h"

#include <QCoreApplication>

namespace app {

// Docks and message filters add themselves to these menus where they are made.
void declareViewActions(ui::ActionRegistry& registry, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "view", QT_TRANSLATE_NOOP("app::actions", "&View"));
    menu.action("view.palette", "search")
        .words(QT_TRANSLATE_NOOP("app::actions", "Find action…"), QT_TRANSLATE_NOOP("app::actions", "Searches all actions, faults, rules, settings and lessons."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_K)})
        .hiddenInPalette()
        .does(deeds.palette);
    menu.action("view.searchEvents", "list")
        .words(QT_TRANSLATE_NOOP("app::actions", "Search events"), QT_TRANSLATE_NOOP("app::actions", "Filters the event list by text."))
        .keys({QKeySequence::Find})
        .does(deeds.searchEvents);
    menu.action("view.goToIndex", "list")
        .words(QT_TRANSLATE_NOOP("app::actions", "Go to index…"), QT_TRANSLATE_NOOP("app::actions", "Scrolls the logs to an index."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_G)})
        .does(deeds.goToIndex);
    menu.action("view.why", "help")
        .words(QT_TRANSLATE_NOOP("app::actions", "Ask why"), QT_TRANSLATE_NOOP("app::actions", "Explains the selected item, or what is blocking the cluster."))
        .keys({QKeySequence(Qt::Key_W)})
        .does(deeds.why);
    menu.action("view.nextPanel", "arrow-right")
        .words(QT_TRANSLATE_NOOP("app::actions", "Next panel"), QT_TRANSLATE_NOOP("app::actions", "Moves the keyboard focus to the next panel."))
        .keys({QKeySequence(Qt::Key_F6)})
        .does([deeds] { deeds.goToPanel(1); });
    menu.action("view.previousPanel", "arrow-left")
        .words(QT_TRANSLATE_NOOP("app::actions", "Previous panel"), QT_TRANSLATE_NOOP("app::actions", "Moves the keyboard focus to the previous panel."))
        .keys({QKeySequence(Qt::SHIFT | Qt::Key_F6)})
        .does([deeds] { deeds.goToPanel(-1); });
    menu.action("view.fullScreen", "maximize")
        .words(QT_TRANSLATE_NOOP("app::actions", "Full screen"), QT_TRANSLATE_NOOP("app::actions", "Enters or leaves full-screen mode."))
        .keys({QKeySequence(Qt::Key_F11)})
        .checkedIf(deeds.isFullScreen)
        .does(deeds.fullScreen);
    menu.action("view.resetLayout", "layout")
        .words(QT_TRANSLATE_NOOP("app::actions", "Reset layout"), QT_TRANSLATE_NOOP("app::actions", "Moves all panels back to their default positions."))
        .does(deeds.resetLayout);
    menu.action("view.preferences", "settings")
        .words(QT_TRANSLATE_NOOP("app::actions", "Preferences…"), QT_TRANSLATE_NOOP("app::actions", "Changes the theme, text size, animations and language."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_Comma)})
        .does(deeds.preferences);
}

void declareHelpActions(ui::ActionRegistry& registry, const WindowDeeds& deeds)
{
    const ActionMenu menu(registry, "help", QT_TRANSLATE_NOOP("app::actions", "&Help"));
    menu.action("help.whatIsThis", "help")
        .words(QT_TRANSLATE_NOOP("app::actions", "What is this?"), QT_TRANSLATE_NOOP("app::actions", "Explains what is under the pointer."))
        .keys({QKeySequence(Qt::Key_F1)})
        .does(deeds.whatIsThis);
    menu.action("help.shortcuts", "keyboard")
        .words(QT_TRANSLATE_NOOP("app::actions", "Keyboard shortcuts…"), QT_TRANSLATE_NOOP("app::actions", "Lists all keyboard shortcuts and lets you change them."))
        .keys({QKeySequence(Qt::CTRL | Qt::Key_F1)})
        .does(deeds.shortcuts);
    menu.action("help.about", "info-circle")
        .words(QT_TRANSLATE_NOOP("app::actions", "About Raftarium…"), QT_TRANSLATE_NOOP("app::actions", "Shows the version and licenses."))
        .does(deeds.about);
}

} // namespace app
