// SPDX-License-Identifier: MIT
#include "app/cli/subcommands.h"
#include "app/cli/terminal.h"

#include <QCoreApplication>
#include <QLocale>
#include <QTranslator>

#include <cstring>
#include <fcntl.h>
#include <unistd.h>

namespace {

// A descriptor that whoever started us has closed would be given to the next file that is opened, and what is printed
// would stand in that file.
void openStandardStreams()
{
    for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; ++stream) {
        if (fcntl(stream, F_GETFD) == -1)
            (void)!open("/dev/null", O_RDWR); // takes the lowest number that is free: this one
    }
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
    const int code = cli::runCommand(QCoreApplication::arguments().mid(1));
    if (const int lost = cli::outputError(); lost != 0) {
        cli::Terminal::problem(QCoreApplication::translate("cli", "standard output cannot be written: %1").arg(QString::fromLocal8Bit(std::strerror(lost))));
        return 3;
    }
    return code;
}
