// SPDX-License-Identifier: MIT
#pragma once

#include <QRandomGenerator>
#include <QStringList>

namespace randomuser {

using namespace Qt::StringLiterals;

// One line of a script: "do cluster.quit > Save > a". docs/contributing/developing.md lists the verbs.
struct Step {
    QString action;
    QStringList answers{}; // to the dialogs that it opens

    static Step fromLine(const QString& line)
    {
        const QStringList parts = line.split(u" > "_s);
        return {parts.first(), parts.mid(1)};
    }
    QString verb() const { return action.section(u' ', 0, 0); }
    QString argument() const { return action.section(u' ', 1); }
};

inline QString pick(QRandomGenerator& random, const QStringList& choices)
{
    return choices.isEmpty() ? QString() : choices[random.bounded(choices.size())];
}

} // namespace randomuser
