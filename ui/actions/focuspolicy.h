// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QPointer>

class QKeyEvent;
class QMouseEvent;
class QWidget;

namespace ui {

// Decides where keys go in a window and its floating panels. Dialogs and menus keep Qt's behavior.
//
// - A control that was clicked leaves Space and the letters to the window's shortcuts, unless the user is typing in it.
// - A control that was reached with the keyboard keeps its keys, and Return presses a button.
// - Escape cancels what the control was doing and moves the focus home.
// - Return in a text field, or a click outside it, also moves the focus home.
class FocusPolicy : public QObject {
public:
    FocusPolicy(QWidget& window, QWidget& home); // owned by the window

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool governs(const QWidget* widget) const;
    bool leavesToShortcuts(const QWidget& focus, const QKeyEvent& key) const;
    bool filterKey(QWidget& receiver, QKeyEvent& key);
    void noteClick(const QWidget& receiver, const QMouseEvent& click);
    void noteFocus(QWidget& focus, Qt::FocusReason reason);
    void deliver(QWidget& receiver, QKeyEvent& key);
    void goHome();

    QPointer<QWidget> m_home;
    bool m_focusedByMouse = false;
    bool m_isInNumber = false; // The text of a spin box was clicked or typed into, and not only its arrows.
    bool m_lastInputWasKey = false;
    const QKeyEvent* m_delivering = nullptr;
};

} // namespace ui
