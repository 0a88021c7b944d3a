// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace ui {

// Text from users and files is never markup. Labels, tool tips and message boxes need no escaping, because ThemeManager
// turns off Qt's guessing: only a label that is set to Qt::RichText renders HTML.

// For buttons, menus, tabs, group boxes and labels with a buddy, where "&" would mark a mnemonic and a tab would start
// the shortcut column.
inline QString withoutMnemonic(QString text)
{
    return text.replace(QLatin1Char('&'), QLatin1String("&&")).replace(QLatin1Char('\t'), QLatin1Char(' '));
}

// For window titles, where "[*]" would be the placeholder for unsaved changes.
inline QString plainWindowTitle(QString text)
{
    return text.replace(QLatin1String("[*]"), QLatin1String("[*][*]"));
}

} // namespace ui
