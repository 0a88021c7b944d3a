// SPDX-License-Identifier: MIT
#include "app/support/windowusage.h"

#include "app/support/datacenteroptions.h"

#include <QCoreApplication>

namespace app {

namespace {

struct WindowTr {
    Q_DECLARE_TR_FUNCTIONS(app::start)
};

} // namespace

std::function<void(Usage&)>& windowUsageExtension()
{
    static std::function<void(Usage&)> added;
    return added;
}

Usage windowUsage()
{
    OptionGroup cluster{
        WindowTr::tr("New cluster"),
        {{QStringLiteral("nodes"), QStringLiteral("N"), WindowTr::tr("Number of nodes, 1 to 50."),
          QStringLiteral("5")},
         {QStringLiteral("lab"),
          {},
          WindowTr::tr("Run in the Lab, in virtual time. The same seed gives the same run.")},
         {QStringLiteral("seed"), QStringLiteral("N"),
          WindowTr::tr("Random seed for timeouts and the network. The default is random, or 1 in the Lab.")},
         {QStringLiteral("rules"),
          QStringLiteral("SET"),
          WindowTr::tr(
              "Rule set: basic, figure-2 or production. The default is your last choice in the window "
              "(basic at first), or production with --seed. A saved cluster keeps its rules "
              "unless you give this option."),
          {},
          QStringLiteral("basic figure-2 production").split(u' ')},
         {QStringLiteral("rate"), QStringLiteral("R"),
          WindowTr::tr("Speed, 0.001 to 10 times real time. The Lab accepts up to 100000, or max."),
          QStringLiteral("0.04")},
         {QStringLiteral("data"), QStringLiteral("DIR"),
          WindowTr::tr(
              "Store the nodes' disks in this directory. If it contains a cluster, reopen that cluster.")}},
        {{QStringLiteral("paused"),
          {},
          WindowTr::tr("Start paused. Until you finish or close the tour, this is the default unless you "
                       "give --lab, --data, --rate, --seed or --listen.")},
         {QStringLiteral("listen"), QStringLiteral("ADDRESS"),
          WindowTr::tr("Bind to this address instead of loopback; needs --key-file.")},
         {QStringLiteral("key-file"), QStringLiteral("FILE"),
          WindowTr::tr("File with the key that authenticates every packet (at least 16 bytes).")}}};
    std::ranges::copy(dataCenterOptions(), std::back_inserter(cluster.more));
    const OptionGroup lessons{WindowTr::tr("Lessons"),
                              {{QStringLiteral("scenario"), QStringLiteral("FILE"),
                                WindowTr::tr("Play a scenario file, or a lesson by name or number.")}},
                              {{QStringLiteral("variant"), QStringLiteral("NAME"),
                                WindowTr::tr("The variant of the scenario, such as one with a rule off.")}}};
    const OptionGroup window{
        WindowTr::tr("Window"),
        {{QStringLiteral("theme"),
          QStringLiteral("NAME"),
          WindowTr::tr("Color theme: dark, light, high-contrast or system."),
          {},
          QStringLiteral("dark light high-contrast system").split(u' ')},
         {QStringLiteral("language"),
          QStringLiteral("CODE"),
          WindowTr::tr("Language: en, de or zh_CN."),
          {},
          QStringLiteral("en de zh_CN").split(u' ')}},
        {{QStringLiteral("font-scale"), QStringLiteral("FACTOR"), WindowTr::tr("Text size, 0.8 to 2.0.")},
         {QStringLiteral("size"), QStringLiteral("WxH"),
          WindowTr::tr("Size of the window, such as 1440x900.")},
         {QStringLiteral("version|v"), {}, WindowTr::tr("Show the version.")}}};
    Usage usage{
        QStringLiteral("raftarium"),
        QStringLiteral("[FILE...]"),
        WindowTr::tr("A real Raft cluster in a window: watch it, break it, understand it."),
        WindowTr::tr("A FILE is a recording, a log, a lesson, an exercise, a submission or a folder.\n"
                     "In the window, Space plays or pauses, and the Help menu lists the other "
                     "shortcuts.\n"
                     "The exit status is 0 when the window is closed, 1 if there is no display, and 2 "
                     "for invalid arguments."),
        {cluster, lessons, window},
        {QStringLiteral("raftarium --nodes 7 --rules production"),
         QStringLiteral("raftarium --scenario figure-8")}};
    if (windowUsageExtension())
        windowUsageExtension()(usage);
    return usage;
}

} // namespace app
