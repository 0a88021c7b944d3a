// SPDX-License-Identifier: MIT
#include "app/cli/help/helpcommand.h"

#include "app/cli/help/completion.h"
#include "app/cli/help/manpage.h"
#include "app/cli/help/topics.h"
#include "app/cli/scenariocommand.h"
#include "app/cli/subcommands.h"
#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/support/commandline.h"
#include "app/support/windowusage.h"
#include "raftcore/files/output.h"

#include <QDir>

#include <ranges>

namespace cli {

using app::Usage;

namespace {

QStringList topicNames()
{
    return helpTopics() | std::views::transform(&Topic::name) | std::ranges::to<QStringList>();
}

QString topicText(const Topic& topic)
{
    QStringList paragraphs;
    for (const QString& paragraph : topic.text.split(u'\n'))
        paragraphs << app::wrapped(paragraph);
    QString text = paragraphs.join(u'\n');
    for (const app::OptionGroup& group : topic.groups)
        text += app::helpText(group, app::HelpLength::Full);
    qsizetype longest = 0;
    for (const auto& entry : topic.terms)
        longest = std::max(longest, entry.first.size());
    if (longest > 0)
        text += u'\n';
    for (const auto& [term, meaning] : topic.terms)
        text += app::wrapped(meaning, QStringLiteral("  ") + term, longest + 4);
    return text;
}

Usage windowUsageWithLessons()
{
    app::Usage usage = app::windowUsage();
    for (app::OptionGroup& group : usage.groups) {
        for (app::Option& option : group.common) {
            if (option.name != u"scenario")
                continue;
            option.choices = scenarioRunUsage().choices;
            option.choices.removeAll(u"all");
        }
    }
    return usage;
}

int generateFiles(const QDir& folder)
{
    const std::vector<app::Usage> commands = allUsages();
    const std::vector<app::Usage> window{windowUsageWithLessons()};
    const std::pair<const char*, QString> files[] = {
        {"man/raftarium-cli.1", cliManPage()},
        {"man/raftarium.1", windowManPage()},
        {"completion/raftarium-cli.bash", bashCompletion(commands)},
        {"completion/raftarium.bash", bashCompletion(window)},
        {"completion/_raftarium-cli", zshCompletion(commands)},
        {"completion/_raftarium", zshCompletion(window)}};
    for (const auto& [name, text] : files) {
        const QString path = QString::fromLatin1(name);
        auto written = raft::files::makeFolder(folder.filePath(path.section(u'/', 0, 0)).toStdString());
        if (written)
            written = raft::files::writeFile(folder.filePath(path).toStdString(), text.toStdString());
        if (!written) {
            Terminal::problem(QString::fromStdString(written.error().message));
            return 3;
        }
    }
    return 0;
}

} // namespace

QString overview(const QString& family)
{
    constexpr qsizetype summaryColumn = 20;
    QString text =
        Tr::tr("Usage: raftarium-cli %1 COMMAND [options]").arg(family).simplified() + QStringLiteral("\n\n");
    QStringList examples;
    for (const app::Usage& usage : allUsages()) {
        const QString name = commandOf(usage);
        if (!name.startsWith(family))
            continue;
        text += app::wrapped(usage.summary, QStringLiteral("  ") + name, summaryColumn);
        if (!family.isEmpty() || name == u"live" || name == u"trace check" || name == u"scenario run")
            examples << usage.examples.value(0);
    }
    text += QStringLiteral("\n%1\n  %2\n\n").arg(Tr::tr("Examples:"), examples.mid(0, 3).join(u"\n  "));
    return text + app::wrapped(Tr::tr("COMMAND --help describes a command, and --version shows the version."))
        + app::wrapped(Tr::tr("Topics for “help”: %1.").arg(topicNames().join(u", ")));
}

Usage helpUsage()
{
    const app::Option generate{
        QStringLiteral("generate"), QStringLiteral("DIR"),
        Tr::tr("Write the man pages and shell completion of both programs to DIR/man and DIR/completion.")};
    return {QStringLiteral("raftarium-cli help"),
            QStringLiteral("[TOPIC | COMMAND]"),
            Tr::tr("Explain a topic or a command."),
            Tr::tr("The topics are %1.").arg(topicNames().join(u", ")),
            {{Tr::tr("Options"), {generate}}},
            {QStringLiteral("raftarium-cli help faults"), QStringLiteral("raftarium-cli help rules"),
             QStringLiteral("raftarium-cli help trace export")},
            topicNames() + subcommandsOf({})};
}

int runHelp(const QStringList& arguments)
{
    const QString subject = arguments.value(1);
    if (subcommandsOf({}).contains(subject) && subject != u"help")
        return runCommand(QStringList{subject, QStringLiteral("--help")} + arguments.mid(2));
    app::CommandLine line(helpUsage());
    if (const auto read = line.read(arguments); !read) {
        Terminal::problem(QString::fromStdString(read.error().message));
        return 2;
    }
    if (line.isSet(QStringLiteral("generate")))
        return generateFiles(line.value(QStringLiteral("generate")));
    QString text = subject.isEmpty() || subject == u"help" || subject == u"commands" || subject == u"topics"
        ? overview({})
        : QString();
    for (const Topic& topic : helpTopics()) {
        if (topic.name.compare(subject, Qt::CaseInsensitive) == 0)
            text = topicText(topic);
    }
    if (text.isEmpty()) {
        const QString message = Tr::tr("there is no command or topic “%1”; the topics are %2")
                                    .arg(subject, topicNames().join(u", "));
        Terminal::problem(app::withSuggestion(message, subject, helpUsage().choices));
        return 2;
    }
    print(text);
    return 0;
}

} // namespace cli
