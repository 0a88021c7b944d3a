// SPDX-License-Identifier: MIT
#include "ui/actions/focuspolicy.h"

#include "ui/actions/commandpalette.h"

#include <QAbstractButton>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QDockWidget>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMouseEvent>
#include <QScopedValueRollback>
#include <QTimer>

namespace ui {

namespace {

// The line in which the user types while this control has the focus, if there is one.
const QLineEdit* editorOf(const QWidget& control)
{
    if (qobject_cast<const QAbstractSpinBox*>(&control) || qobject_cast<const QComboBox*>(&control))
        return control.findChild<QLineEdit*>();
    const auto* line = qobject_cast<const QLineEdit*>(&control);
    return line && !line->isReadOnly() ? line : nullptr;
}

// A spin box ignores a digit that is typed into a word such as "No budget", so the digit replaces that word.
void prepareForDigit(QWidget& control, const QKeyEvent& key)
{
    auto* spin = qobject_cast<QAbstractSpinBox*>(&control);
    if (spin && key.text().size() == 1 && key.text().front().isDigit()
        && spin->text() == spin->specialValueText())
        spin->selectAll();
}

} // namespace

FocusPolicy::FocusPolicy(QWidget& window, QWidget& home) : QObject(&window), m_home(&home)
{
    qApp->installEventFilter(this);
}

bool FocusPolicy::governs(const QWidget* widget) const
{
    if (!widget || !m_home)
        return false;
    const QWidget* top = widget->window();
    return top == parent() || (qobject_cast<const QDockWidget*>(top) && top->parent() == parent());
}

bool FocusPolicy::eventFilter(QObject* watched, QEvent* event)
{
    if (!watched->isWidgetType() || event == m_delivering)
        return false;
    auto& widget = *static_cast<QWidget*>(watched);
    const QEvent::Type type = event->type();
    if (type == QEvent::ShortcutOverride || type == QEvent::KeyPress) {
        m_lastInputWasKey = true;
        prepareForDigit(widget, *static_cast<QKeyEvent*>(event));
        return governs(&widget) && filterKey(widget, *static_cast<QKeyEvent*>(event));
    }
    if (type == QEvent::MouseButtonPress)
        noteClick(widget, *static_cast<QMouseEvent*>(event));
    else if (type == QEvent::FocusIn && governs(&widget))
        noteFocus(widget, static_cast<QFocusEvent*>(event)->reason());
    return false;
}

void FocusPolicy::noteClick(const QWidget& receiver, const QMouseEvent& click)
{
    m_lastInputWasKey = false;
    const QWidget* focus = QApplication::focusWidget();
    if (!governs(&receiver))
        return;
    m_focusedByMouse = true;
    const auto* number = qobject_cast<const QAbstractSpinBox*>(focus);
    const QLineEdit* editor = number != nullptr ? editorOf(*number) : nullptr;
    m_isInNumber = editor != nullptr
        && (number->buttonSymbols() == QAbstractSpinBox::NoButtons
            || editor->mapFromGlobal(click.globalPosition()).x() < editor->width());
    // Labels and most buttons take no focus, so a text field would keep it.
    if (governs(focus) && editorOf(*focus) && !CommandPalette::owns(focus)
        && focus->window() == receiver.window()
        && !focus->rect().contains(focus->mapFromGlobal(click.globalPosition().toPoint())))
        goHome();
}

void FocusPolicy::noteFocus(QWidget& focus, Qt::FocusReason reason)
{
    if (reason == Qt::ShortcutFocusReason && m_lastInputWasKey)
        m_focusedByMouse = false;
    // When a clicked control is hidden or disabled, Qt passes the focus on as if Tab had been pressed.
    if (reason == Qt::TabFocusReason && m_focusedByMouse && editorOf(focus)) {
        QTimer::singleShot(0, this, [this, field = QPointer<QWidget>(&focus)] {
            if (field && field->hasFocus() && m_focusedByMouse)
                goHome();
        });
    }
}

bool FocusPolicy::leavesToShortcuts(const QWidget& focus, const QKeyEvent& key) const
{
    if (!m_focusedByMouse || CommandPalette::owns(&focus))
        return false;
    const bool isSpace = key.key() == Qt::Key_Space;
    const QLineEdit* editor = editorOf(focus);
    if (qobject_cast<const QAbstractSpinBox*>(&focus))
        return !m_isInNumber && (isSpace || (key.key() >= Qt::Key_A && key.key() <= Qt::Key_Z));
    if (editor)
        return isSpace && editor->text().isEmpty();
    const bool isPrintable = key.key() < Qt::Key_Escape;
    return isSpace || (isPrintable && qobject_cast<const QComboBox*>(&focus));
}

// Qt offers a key to the widget with the focus and then to each of its parents. All of these calls come here.
bool FocusPolicy::filterKey(QWidget& receiver, QKeyEvent& key)
{
    const QPointer<QWidget> focus = receiver.window()->focusWidget();
    if (!focus || key.modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier))
        return false;
    if (key.key() == Qt::Key_Tab || key.key() == Qt::Key_Backtab)
        m_focusedByMouse = false;
    const bool isPress = key.type() == QEvent::KeyPress;
    if (leavesToShortcuts(*focus, key) && (!isPress || &receiver == focus)) {
        key.ignore();
        return true;
    }
    if (!isPress || focus == m_home)
        return false;

    auto* number = qobject_cast<QAbstractSpinBox*>(focus);
    const bool isNumber = number != nullptr;
    m_isInNumber = isNumber;
    if (isNumber && number->text() == number->specialValueText())
        number->selectAll(); // Digits cannot be typed into a word such as "never".
    if (key.key() == Qt::Key_Escape) {
        if (isNumber) // Losing the focus would apply a half-typed number.
            focus->setProperty("value", focus->property("value"));
        deliver(receiver, key);
        goHome();
        return true;
    }
    if ((key.key() != Qt::Key_Return && key.key() != Qt::Key_Enter) || CommandPalette::owns(focus))
        return false;
    // A user who tabs through a form of numbers stays in it.
    if (editorOf(*focus) && (m_focusedByMouse || !isNumber)) {
        deliver(receiver, key);
        if (focus && focus->window()->focusWidget() == focus)
            goHome();
        return true;
    }
    if (auto* button = qobject_cast<QAbstractButton*>(focus);
        button && receiver.isWindow() && !key.isAutoRepeat()) {
        button->click();
        return true;
    }
    return false;
}

void FocusPolicy::deliver(QWidget& receiver, QKeyEvent& key)
{
    const QScopedValueRollback<const QKeyEvent*> delivering(m_delivering, &key);
    QCoreApplication::sendEvent(&receiver, &key);
    key.accept();
}

void FocusPolicy::goHome()
{
    if (!m_home)
        return;
    if (qobject_cast<QDockWidget*>(QApplication::activeWindow()))
        m_home->activateWindow();
    m_home->setFocus(Qt::OtherFocusReason);
}

} // namespace ui
