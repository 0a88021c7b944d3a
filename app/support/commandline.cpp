// SPDX-License-Identifier: MIT
#include "app/support/commandline.h"

#include "app/support/console.h"
#include "app/support/tr.h"
#include "raftcore/cluster/commands/nearestname.h"
#include "raftcore/platform/paths.h"

#include <QDir>
#include <QHash>
#include <QRegularExpression>

#include <cstdlib>

namespace app {

namespace {

bool takesPath(const Option& option)
{
    return option.value == u"FILE" || option.value == u"DIR";
}

// Qt takes any word as a value, so "--trace --quiet" would write a file named "--quiet".
raft::Result<raft::Ok> checkValues(const std::vector<Option>& options, const QStringList& arguments)
{
    QHash<QString, Option> bySpelling{{QStringLiteral("-h"), {}}};
    for (const Option& option : options) {
        for (const QString& spelling : spellingsOf(option))
            bySpelling.insert(spelling, option);
    }
    // This matches "--" and a misspelled "--queit", but not the note "-- phase two@1s".
    static const QRegularExpression longOption(QStringLiteral(R"(\A--([a-z][a-z0-9-]*)?\z)"));
    for (qsizetype i = 0; i < arguments.size() && arguments[i] != u"--"; ++i) {
        const QString name = arguments[i].section(u'=', 0, 0);
        if (name.size() > 2 && bySpelling.contains(u'-' + name)) { // Qt reads "-out" as "-o ut".
            const QString message = Tr::tr("Unknown option '%1'.").arg(name.mid(1));
            return raft::Error{withSuggestion(message, name.mid(1), {u'-' + name}).toStdString()};
        }
        const Option option = bySpelling.value(name);
        if (option.value.isEmpty())
            continue;
        const bool isAttached = name != arguments[i];
        const QString value = isAttached ? arguments[i].section(u'=', 1) : arguments.value(++i);
        // A script whose variable is empty must not run without what it asked for.
        if (value.isEmpty() && takesPath(option))
            return raft::Error{
                Tr::tr("%1: a name was expected, but the value is empty").arg(name).toStdString()};
        const bool isOption = takesPath(option)
            ? value.size() > 1 && value.startsWith(u'-')
            : value.contains(longOption) || bySpelling.contains(value.section(u'=', 0, 0));
        if (isOption && !isAttached) {
            const QString message =
                Tr::tr("%1 needs a value, but “%2” looks like an option. If it is the value, "
                       "write %3=%2");
            return raft::Error{message.arg(name, value, spellingsOf(option).constFirst()).toStdString()};
        }
    }
    return raft::Ok{};
}

// As in a POSIX shell, a pattern that matches nothing stays as it is. Windows has no file with * or ? in its name.
QStringList expandWildcards(const QString& word)
{
    const qsizetype wildcard = word.indexOf(QRegularExpression(QStringLiteral("[*?]")));
    if (wildcard < 0)
        return {word};
    const QString folder = word.left(word.lastIndexOf(u'/', wildcard) + 1);
    const QString pattern = word.mid(folder.size()).section(u'/', 0, 0);
    const QString rest = word.mid(folder.size() + pattern.size());
    const QString filter =
        QString(pattern).replace(u'[', QStringLiteral("[[]")); // Brackets are no wildcards here.
    QStringList paths;
    for (const QString& name :
         QDir(folder).entryList({filter}, QDir::AllEntries | QDir::NoDotAndDotDot, QDir::Name)) {
        for (const QString& path : expandWildcards(folder + name + rest)) {
            if (QFileInfo::exists(path) && (!name.startsWith(u'.') || pattern.startsWith(u'.')))
                paths << path;
        }
    }
    return paths.isEmpty() ? QStringList{word} : paths;
}

} // namespace

CommandLine::CommandLine(Usage usage) : m_usage(std::move(usage))
{
    addOption(QCommandLineOption(QStringList{QStringLiteral("h"), QStringLiteral("help")}));
    addOption(QCommandLineOption(QStringLiteral("help-all")));
    for (const Option& option : optionsOf(m_usage))
        addOption(QCommandLineOption(option.name.split(u'|'), option.help, option.value, option.byDefault));
}

raft::Result<raft::Ok> CommandLine::read(const QStringList& arguments)
{
    if (!parse(arguments)) {
        if (unknownOptionNames().isEmpty())
            return raft::Error{errorText().toStdString()};
        QString typed = unknownOptionNames().constFirst();
        // Qt reads "-nodes" as five options of one letter each.
        for (const QString& argument : arguments) {
            if (typed.size() == 1 && argument.startsWith(u'-') && !argument.startsWith(u"--")
                && argument.contains(typed))
                typed = argument.mid(1).section(u'=', 0, 0);
        }
        QStringList names{QStringLiteral("--help"), QStringLiteral("--help-all")};
        for (const Option& option : optionsOf(m_usage))
            names << spellingsOf(option);
        return raft::Error{
            withSuggestion(Tr::tr("Unknown option '%1'.").arg(typed), typed, names).toStdString()};
    }
    if (auto checked = checkValues(optionsOf(m_usage), arguments); !checked)
        return checked;
    const bool wantsAll = isSet(QStringLiteral("help-all"));
    if (wantsAll || isSet(QStringLiteral("help"))) {
        console::print(app::helpText(m_usage, wantsAll ? HelpLength::Full : HelpLength::OneScreen));
        std::exit(EXIT_SUCCESS);
    }
    if (m_usage.arguments.isEmpty() && !words().isEmpty()) {
        const QString message = Tr::tr("unexpected argument “%1”; see %2 --help");
        return raft::Error{message.arg(words().constFirst(), m_usage.name).toStdString()};
    }
    return raft::Ok{};
}

QStringList CommandLine::words() const
{
    QStringList given = positionalArguments().mid(m_usage.name.count(u' ') > 1 ? 1 : 0);
    if (raft::platform::shellExpandsWildcards())
        return given;
    QStringList expanded;
    for (const QString& word : std::as_const(given))
        expanded << expandWildcards(QDir::fromNativeSeparators(word));
    return expanded;
}

raft::Result<QString> CommandLine::choice(const QString& name) const
{
    QStringList choices;
    for (const Option& option : optionsOf(m_usage)) {
        if (option.name.split(u'|').contains(name))
            choices = option.choices;
    }
    for (const QString& known : choices) {
        if (known.compare(value(name), Qt::CaseInsensitive) == 0)
            return known;
    }
    const QString message = Tr::tr("--%1: expected one of %2").arg(name, choices.join(u", "));
    return raft::Error{withSuggestion(message, value(name), choices).toStdString()};
}

QString withSuggestion(const QString& message, const QString& typed, const QStringList& names)
{
    std::vector<std::string> known;
    for (const QString& name : names)
        known.push_back(name.toStdString());
    return QString::fromStdString(raft::withSuggestion(message.toStdString(), typed.toStdString(), known));
}

} // namespace app
