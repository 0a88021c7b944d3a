// SPDX-License-Identifier: MIT
#include "app/support/commandline.h"

#include "app/support/console.h"
#include "app/support/tr.h"
#include "raftcore/cluster/commands/nearestname.h"

#include <cstdlib>

namespace app {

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
    return positionalArguments().mid(m_usage.name.count(u' ') > 1 ? 1 : 0);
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
