// SPDX-License-Identifier: MIT
#include "app/cli/experimentcommand.h"
#include "app/cli/labcommand.h"
#include "app/cli/livecommand.h"
#include "app/cli/scenariocommand.h"
#include "app/cli/soakcommand.h"
#include "app/cli/terminal.h"
#include "app/cli/tracecommand.h"
#include "app/support/console.h"

#include <QCoreApplication>
#include <QLocale>
#include <QTranslator>

#include <cstring>
#include <fcntl.h>
#include <unistd.h>

namespace {

QString usage()
{
    return QCoreApplication::translate("cli", "Usage: raftarium-cli COMMAND [options]\n"
                                              "\n"
                                              "  live           run a real Raft cluster over UDP and describe what happens\n"
                                              "  lab            run a cluster in virtual time: fast, and repeatable from a seed\n"
                                              "  soak           test many seeds with random faults and shrink the first failure\n"
                                              "  search GOAL    find a run that reaches a goal, such as \"two leaders at once\"\n"
                                              "  scenario       list, run or check lessons and other scenarios\n"
                                              "  experiment     measure many runs, as in the paper's Figure 16\n"
                                              "  trace check    check a recording for violations of Raft's properties\n"
                                              "  trace stats    print statistics about a recording\n"
                                              "  trace export   convert a recording for another tool: Wireshark, ShiViz, TLA+ …\n"
                                              "  trace import   convert another program's log to a recording\n"
                                              "  trace replay   replay a recording on fresh nodes and compare the results\n"
                                              "\n"
                                              "  --help         show this help; COMMAND --help describes a command\n"
                                              "  --version      show the version\n"
                                              "\n"
                                              "Examples:\n"
                                              "  raftarium-cli live --nodes 5 --for 10s --append 20/s --kill-leader-at 3s --trace run.raftlog\n"
                                              "  raftarium-cli trace check run.raftlog\n");
}

// A descriptor that whoever started us has closed would be given to the next file that is opened, and what is printed
// would stand in that file.
void openStandardStreams()
{
    for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; ++stream) {
        if (fcntl(stream, F_GETFD) == -1)
            (void)!open("/dev/null", O_RDWR); // takes the lowest number that is free: this one
    }
}

int run(const QStringList& arguments)
{
    const QString command = arguments.value(1);
    if (command == QLatin1String("live"))
        return cli::runLive(arguments.mid(1));
    if (command == QLatin1String("lab"))
        return cli::runLab(arguments.mid(1));
    if (command == QLatin1String("soak"))
        return cli::runSoak(arguments.mid(1));
    if (command == QLatin1String("search"))
        return cli::runSearch(arguments.mid(1));
    if (command == QLatin1String("scenario"))
        return cli::runScenario(arguments.mid(1));
    if (command == QLatin1String("experiment"))
        return cli::runExperiment(arguments.mid(1));
    if (command == QLatin1String("trace"))
        return cli::runTrace(arguments.mid(1));
    if (command == QLatin1String("--version") || command == QLatin1String("-v")) {
        cli::print(QStringLiteral("raftarium-cli %1\n").arg(QCoreApplication::applicationVersion()));
        return 0;
    }
    if (command == QLatin1String("help") && arguments.size() > 2)
        return run(arguments.mid(0, 1) + arguments.mid(2) + QStringList{QStringLiteral("--help")});
    if (command == QLatin1String("--help") || command == QLatin1String("-h") || command == QLatin1String("help")) {
        cli::print(usage());
        return 0;
    }
    if (command.isEmpty())
        app::console::printError(usage());
    else
        cli::Terminal::problem(QCoreApplication::translate("cli", "there is no command “%1”; raftarium-cli --help lists them").arg(command));
    return 2;
}

} // namespace

int main(int argc, char** argv)
{
    openStandardStreams();
    QCoreApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("raftarium-cli"));
    QCoreApplication::setApplicationVersion(QStringLiteral(RAFTARIUM_VERSION));
    // The terminal speaks English whatever the system does, in lists and numbers too: scripts read it. The file holds its plural forms.
    QLocale::setDefault(QLocale(QLocale::English));
    QTranslator plurals;
    if (plurals.load(QStringLiteral(":/i18n/raftarium_en.qm")))
        QCoreApplication::installTranslator(&plurals);
    const int code = run(QCoreApplication::arguments());
    if (const int lost = cli::outputError(); lost != 0) {
        cli::Terminal::problem(QCoreApplication::translate("cli", "standard output cannot be written: %1").arg(QString::fromLocal8Bit(std::strerror(lost))));
        return 3;
    }
    return code;
}
