// SPDX-License-Identifier: MIT
#pragma once

#include <QRegularExpression>

namespace raft {

// Quotes a word for a command that the user copies into a shell. Zsh expands a leading "=".
inline QString shellWord(QString word)
{
    static const QRegularExpression plain(QStringLiteral(R"(\A(?!=)[\w./=:,+-]+\z)"));
    return word.contains(plain) ? word : u'\'' + word.replace(u'\'', QStringLiteral(R"('\'')")) + u'\'';
}

} // namespace raft
