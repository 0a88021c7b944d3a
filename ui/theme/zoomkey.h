// SPDX-License-Identifier: MIT
#pragma once

#include <QKeyEvent>

namespace ui {

// Ctrl with plus, minus or 0 zooms the view that has the focus, and else the picture. On many keyboards, the plus
// needs Shift and shares its key with the equals sign.
inline bool isZoomKey(const QKeyEvent& event)
{
    const int key = event.key();
    return (key == Qt::Key_Plus || key == Qt::Key_Equal || key == Qt::Key_Minus || key == Qt::Key_0)
        && (event.modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) == Qt::ControlModifier;
}

// Keeps such a key from the picture's action. A view that zooms calls it from its event().
inline bool claimsZoomKey(QEvent& event)
{
    if (event.type() != QEvent::ShortcutOverride || !isZoomKey(dynamic_cast<QKeyEvent&>(event)))
        return false;
    event.accept();
    return true;
}

} // namespace ui
