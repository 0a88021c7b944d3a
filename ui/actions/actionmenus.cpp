// SPDX-License-Identifier: MIT
// The parts of the registry that a person sees and touches: menus, buttons, keys.
#include "ui/actions/actionbutton.h"
#include "ui/actions/actionitem.h"
#include "ui/actions/actionregistry.h"
#include "ui/actions/commandpalette.h"
#include "ui/theme/icons.h"
#include "ui/theme/plaintext.h"
#include "ui/theme/thememanager.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QKeySequenceEdit>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>

#include <algorithm>
#include <array>

namespace ui {

void ActionRegistry::fillMenuBar(QMenuBar* menuBar)
{
    for (const QString& category : m_arrangements.value({}))
        menuBar->addMenu(createMenu(category, menuBar));
}

QMenu* ActionRegistry::createMenu(const QString& category, QWidget* parent)
{
    auto* menu = new QMenu(parent);
    menu->setObjectName(category);
    menu->menuAction()->setMenuRole(QAction::NoRole);
    menu->setToolTipsVisible(true);
    for (const QString& id : m_arrangements.value(category)) {
        if (const Item* item = find(id))
            menu->addAction(item->action);
        else if (findCategory(id))
            menu->addMenu(createMenu(id, menu));
        else
            menu->addSeparator();
    }
    m_menus.emplace_back(menu);
    // The state may have changed since the last refresh; what opens is what holds now.
    connect(menu, &QMenu::aboutToShow, this, &ActionRegistry::refresh);
    retitleMenus();
    return menu;
}

void ActionRegistry::retitleMenus()
{
    std::erase_if(m_menus, [](const QPointer<QMenu>& menu) { return menu.isNull(); });
    for (const auto& menu : m_menus) {
        if (const Category* category = findCategory(menu->objectName()))
            menu->setTitle(category->title());
    }
}

QMenu* ActionRegistry::createContextMenu(const QStringList& ids, const ActionTarget& target, QWidget* parent)
{
    auto* menu = new QMenu(parent);
    menu->setToolTipsVisible(true);
    for (const QString& id : ids) {
        if (id.isEmpty()) {
            menu->addSeparator();
            continue;
        }
        const Item* item = find(id);
        if (const Category* group = findCategory(id); !item && group) {
            QMenu* inner = createContextMenu(contentsOf(id), target, menu);
            inner->setTitle(group->title());
            menu->addMenu(inner);
            continue;
        }
        Q_ASSERT_X(item, "ActionRegistry::createContextMenu", qPrintable(id));
        if (reason(id, target.value))
            continue;
        const QString name = title(id, target);
        // What follows the tab stands in the column of shortcuts.
        auto* entry = menu->addAction(withoutMnemonic(name) + QLatin1Char('\t') + withoutMnemonic(shortcutText(id)));
        entry->setObjectName(id);
        entry->setIcon(item->action->icon());
        entry->setToolTip(description(id));
        entry->setStatusTip(description(id));
        if (item->spec.checked) {
            entry->setCheckable(true);
            entry->setIconVisibleInMenu(false);
            entry->setChecked(item->spec.checked());
        }
        connect(entry, &QAction::triggered, this, [this, id, value = target.value] { trigger(id, value); });
    }
    prune(menu);
    return menu;
}

void ActionRegistry::prune(QMenu* menu) const
{
    for (QAction* entry : menu->actions()) {
        const QMenu* inner = QMenu::menuInAction(entry);
        if (!entry->isEnabled() || (inner && std::ranges::all_of(inner->actions(), &QAction::isSeparator)))
            menu->removeAction(entry); // QMenu hides the separators that are left over.
    }
}

ActionButton* ActionRegistry::createButton(const QString& id, QWidget* parent)
{
    Q_ASSERT_X(find(id), "ActionRegistry::createButton", qPrintable(id));
    return new ActionButton(*this, id, parent);
}

namespace {

// What every line of text does with Ctrl. It would take more: Ctrl+E, for one, means the end of the line on X11.
bool isEditing(const QKeyEvent& key)
{
    constexpr std::array usual{QKeySequence::Copy, QKeySequence::Cut, QKeySequence::Paste, QKeySequence::Undo, QKeySequence::Redo, QKeySequence::SelectAll,
                               QKeySequence::MoveToNextWord, QKeySequence::MoveToPreviousWord, QKeySequence::SelectNextWord, QKeySequence::SelectPreviousWord,
                               QKeySequence::DeleteStartOfWord, QKeySequence::DeleteEndOfWord};
    return std::any_of(usual.begin(), usual.end(), [&key](QKeySequence::StandardKey each) { return key.matches(each); });
}

// Watches the line of text that has the focus: the program's own keys with Ctrl do not belong to it.
class LineKeys : public QObject {
public:
    explicit LineKeys(ActionRegistry& registry) : QObject(&registry), m_registry(registry)
    {
        connect(qApp, &QApplication::focusChanged, this, [this](QWidget* before, QWidget* now) {
            if (before)
                before->removeEventFilter(this);
            if (qobject_cast<QLineEdit*>(now) && !CommandPalette::owns(now))
                now->installEventFilter(this);
        });
    }

protected:
    bool eventFilter(QObject*, QEvent* event) override
    {
        if (event->type() != QEvent::ShortcutOverride)
            return false;
        const auto& key = *static_cast<QKeyEvent*>(event);
        const QStringList ids = m_registry.ids();
        const QKeySequence pressed(key.keyCombination());
        const bool isTaken = key.modifiers().testFlag(Qt::ControlModifier) && !isEditing(key)
                             && std::any_of(ids.begin(), ids.end(), [&](const QString& id) { return m_registry.shortcuts(id).contains(pressed); });
        if (isTaken)
            event->ignore();
        return isTaken;
    }

private:
    ActionRegistry& m_registry;
};

} // namespace

void ActionRegistry::attachTo(QWidget* window)
{
    if (m_windows.empty())
        new LineKeys(*this);
    for (const auto& item : m_items)
        window->addAction(item->action);
    window->installEventFilter(this);
    m_windows.emplace_back(window);
}

bool ActionRegistry::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    auto* window = qobject_cast<QWidget*>(watched);
    if (window && event->type() == QEvent::ShortcutOverride) {
        // Reaches the window when the widget with the focus has not claimed the key itself.
        const auto* key = static_cast<QKeyEvent*>(event);
        if (keepsKey(window->focusWidget(), key->key(), key->modifiers())) {
            event->accept();
            return true;
        }
        refresh(); // The key must find its action as it is now, also if nothing in the run has changed.
    }
    if (window && event->type() == QEvent::KeyPress) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (!key->isAutoRepeat())
            explainRefusedKey(key->key(), key->modifiers());
    }
    return QObject::eventFilter(watched, event);
}

bool ActionRegistry::keepsKey(const QWidget* focus, int key, Qt::KeyboardModifiers modifiers) const
{
    constexpr auto strong = Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier;
    if (!focus || (modifiers & strong) != Qt::NoModifier)
        return false;
    const bool isFunctionKey = key >= Qt::Key_F1 && key <= Qt::Key_F35; // writes nothing
    if (isFunctionKey && !qobject_cast<const QKeySequenceEdit*>(focus))
        return false;
    const bool presses = key == Qt::Key_Space || key == Qt::Key_Return || key == Qt::Key_Enter;
    if (presses && qobject_cast<const QAbstractButton*>(focus))
        return true;
    if (qobject_cast<const QComboBox*>(focus)) // letters find a choice by its beginning
        return presses || key < Qt::Key_Escape;
    if (qobject_cast<const QKeySequenceEdit*>(focus) || qobject_cast<const QAbstractSpinBox*>(focus))
        return true;
    if (const auto* view = qobject_cast<const QAbstractItemView*>(focus)) {
        const bool hasBox = view->currentIndex().flags().testFlag(Qt::ItemIsUserCheckable);
        return (presses && view->selectionMode() == QAbstractItemView::MultiSelection) || (key == Qt::Key_Space && hasBox);
    }
    // Whoever takes text asks for the input method; so do web-like and custom text widgets.
    const auto* line = qobject_cast<const QLineEdit*>(focus);
    return line ? !line->isReadOnly() : focus->testAttribute(Qt::WA_InputMethodEnabled);
}

void ActionRegistry::explainRefusedKey(int key, Qt::KeyboardModifiers modifiers)
{
    // Qt lets a disabled action's key fall through without a word; a person should hear why.
    const QKeySequence pressed(QKeyCombination(modifiers & ~Qt::KeypadModifier, static_cast<Qt::Key>(key)));
    for (const auto& item : m_items) {
        if (item->reason && item->action->shortcuts().contains(pressed)) {
            Q_EMIT refused(item->spec.id, *item->reason);
            return;
        }
    }
}

} // namespace ui
