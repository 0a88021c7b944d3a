// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"
#include "raftcore/consensus/result.h"

#include <QCommandLineParser>

namespace app {

// A QCommandLineParser that knows the options of a Usage.
class CommandLine : public QCommandLineParser {
public:
    explicit CommandLine(Usage usage);

    // `arguments` begin with the command: {"trace", "stats", "run.raftlog"}. Prints the help and ends the program if
    // they ask for it. The error for an unknown option suggests the nearest one. An option is never the value of
    // another, and a FILE or DIR is never empty.
    raft::Result<raft::Ok> read(const QStringList& arguments);

    QStringList words() const; // the arguments that are neither options nor part of the command's name

    // The value of an option as its choices spell it, or an error that lists them and suggests the nearest.
    raft::Result<QString> choice(const QString& name) const;

private:
    Usage m_usage;
};

// Adds "Did you mean …?" to the message if one of the names is close to what was typed.
QString withSuggestion(const QString& message, const QString& typed, const QStringList& names);

} // namespace app
