// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include <vector>

// A command describes itself once. Its parser, help, man page and shell completion all come from the description.
namespace app {

struct Option {
    QString name;          // "nodes"; other spellings follow after "|": "out|o"
    QString value;         // empty for a switch; FILE and DIR complete as paths
    QString help;          // --help shows the first sentence; --help-all and the man page show everything
    QString byDefault{};   // shown, and returned by CommandLine::value() when the option is absent
    QStringList choices{}; // for completion and CommandLine::choice()
};

struct OptionGroup {
    QString title;
    std::vector<Option> common; // shown by --help, which must fit on one screen
    std::vector<Option> more{};
    QString topic{}; // the help topic that lists this group, if several commands share it
};

struct Usage {
    QString name;      // with the program: "raftarium-cli trace stats"
    QString arguments; // "FILE...", "[-- PROGRAM...]"; empty if it takes none
    QString summary;   // one short sentence, for the list of commands
    QString details{}; // paragraphs, separated by line breaks; --help shows the first
    std::vector<OptionGroup> groups{};
    QStringList examples{}; // three complete command lines
    QStringList choices{};  // completions for the arguments
};

enum class HelpLength : std::uint8_t { OneScreen, Full };
QString helpText(const Usage& usage, HelpLength length);
QString helpText(const OptionGroup& group, HelpLength length);

// Wraps at 80 columns. The first line begins with `label`, and all text starts at column `indent`.
QString wrapped(const QString& text, const QString& label = {}, qsizetype indent = 0);

std::vector<Option> optionsOf(const Usage& usage);
QStringList spellingsOf(const Option& option); // "--out", "-o"
QString firstSentence(const QString& text);

} // namespace app
