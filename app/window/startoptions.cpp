// SPDX-License-Identifier: MIT
#include "app/window/startoptions.h"

#include "app/support/console.h"
#include "app/support/keyfile.h"
#include "app/window/languages.h"

#include <QCommandLineParser>
#include <QCoreApplication>

namespace app {

using raft::Error;
using raft::Result;

namespace {

struct StartTr {
    Q_DECLARE_TR_FUNCTIONS(app::start)
};

Error error(const QString& text)
{
    return Error{text.toStdString()};
}

std::optional<ui::ThemePreference> themeFrom(const QString& name)
{
    if (name == QLatin1String("dark"))
        return ui::ThemePreference::Dark;
    if (name == QLatin1String("light"))
        return ui::ThemePreference::Light;
    if (name == QLatin1String("high-contrast"))
        return ui::ThemePreference::HighContrast;
    if (name == QLatin1String("system"))
        return ui::ThemePreference::System;
    return std::nullopt;
}

} // namespace

void complain(const QString& text)
{
    console::printError(QStringLiteral("raftarium: ") + text + QLatin1Char('\n'));
}

Result<StartOptions> parseStartOptions(const QStringList& arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(StartTr::tr("A real Raft cluster in a window: watch it, break it, understand it."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(QStringLiteral("recording"), StartTr::tr("A .raftlog file to open instead of a live cluster."), QStringLiteral("[recording]"));
    parser.addOptions({
        {QStringLiteral("lab"), StartTr::tr("Run in the Lab, with virtual time and simulated disks. The same seed gives the same run.")},
        {QStringLiteral("nodes"), StartTr::tr("Number of nodes, 1 to 50."), QStringLiteral("n"), QStringLiteral("5")},
        {QStringLiteral("data"), StartTr::tr("Store the nodes' disks in this directory. If it contains a cluster, reopen that cluster."), QStringLiteral("dir")},
        {QStringLiteral("rate"), StartTr::tr("Speed relative to real time, 0.001 to 10. The Lab also accepts higher speeds, or max."), QStringLiteral("r"), QStringLiteral("0.04")},
        {QStringLiteral("seed"), StartTr::tr("Random seed for timeouts and the network. The default is random, or 1 in the Lab."), QStringLiteral("n"), QStringLiteral("0")},
        {QStringLiteral("rules"), StartTr::tr("Rule set: figure-2 or production. The default is your last choice in the window (figure-2 at first), or production with --seed."), QStringLiteral("set")},
        {QStringLiteral("paused"), StartTr::tr("Start paused.")},
        {QStringLiteral("listen"), StartTr::tr("Bind to this address instead of loopback; needs --key-file."), QStringLiteral("address")},
        {QStringLiteral("key-file"), StartTr::tr("File with the key that authenticates every packet (at least 16 bytes)."), QStringLiteral("file")},
        {QStringLiteral("scenario"), StartTr::tr("Play a scenario in the Lab: a file, or the name or number of a lesson."), QStringLiteral("file")},
        {QStringLiteral("variant"), StartTr::tr("The variant of the scenario, such as one with a rule off."), QStringLiteral("name")},
        {QStringLiteral("theme"), StartTr::tr("Color theme: dark, light, high-contrast or system."), QStringLiteral("name")},
        {QStringLiteral("font-scale"), StartTr::tr("Text size, 0.8 to 2.0."), QStringLiteral("factor")},
        {QStringLiteral("language"), StartTr::tr("Language: en, de or zh_CN."), QStringLiteral("code")},
        {QStringLiteral("size"), StartTr::tr("Size of the window, such as 1440x900."), QStringLiteral("WxH")},
    });
    if (!parser.parse(arguments))
        return error(parser.errorText()); // process() would end with 1, unlike all other wrong arguments
    parser.process(arguments);

    StartOptions options;
    bool ok = false;
    const int nodes = parser.value(QStringLiteral("nodes")).toInt(&ok);
    if (!ok || nodes < 1 || nodes > 50)
        return error(StartTr::tr("--nodes: expected a number from 1 to 50"));
    options.cluster.nodes = static_cast<std::size_t>(nodes);
    options.choosesNodes = parser.isSet(QStringLiteral("nodes"));
    options.isLab = parser.isSet(QStringLiteral("lab"));
    const bool isUnbounded = options.isLab && parser.value(QStringLiteral("rate")) == QLatin1String("max");
    const double fastest = options.isLab ? raft::cluster::LabCluster::fastest : 10;
    options.cluster.rate = isUnbounded ? fastest : parser.value(QStringLiteral("rate")).toDouble(&ok);
    if (!isUnbounded && (!ok || !(options.cluster.rate >= 0.001 && options.cluster.rate <= fastest)))
        return error(options.isLab ? StartTr::tr("--rate: expected a number from 0.001 to 100000, or max") : StartTr::tr("--rate: expected a number from 0.001 to 10"));
    options.cluster.seed = parser.value(QStringLiteral("seed")).toULongLong(&ok);
    if (!ok || options.cluster.seed >= raft::Term::limit) // recordings hold it, and integers in them are below 2^53
        return error(StartTr::tr("--seed: expected a whole number up to 9007199254740991"));
    options.choosesSeed = parser.isSet(QStringLiteral("seed"));
    options.mayWaitForUser = true;
    for (const char* name : {"seed", "rate", "paused", "data", "listen"})
        options.mayWaitForUser &= !parser.isSet(QString::fromLatin1(name));
    options.rules = raft::ruleSetFromString(parser.value(QStringLiteral("rules")).toStdString());
    if (parser.isSet(QStringLiteral("rules")) && !options.rules)
        return error(StartTr::tr("--rules: expected figure-2 or production"));
    options.lab.nodes = options.cluster.nodes;
    options.lab.seed = parser.isSet(QStringLiteral("seed")) ? options.cluster.seed : 1;
    options.cluster.startPaused = parser.isSet(QStringLiteral("paused"));
    options.cluster.directory = parser.value(QStringLiteral("data"));
    if (options.isLab && parser.isSet(QStringLiteral("data")))
        return error(StartTr::tr("--data: cannot be used with --lab, whose disks are simulated"));
    if (parser.isSet(QStringLiteral("listen"))) {
        options.cluster.listen = QHostAddress(parser.value(QStringLiteral("listen")));
        if (options.cluster.listen.isNull())
            return error(StartTr::tr("--listen: expected an IPv4 or IPv6 address"));
    }
    if (parser.isSet(QStringLiteral("key-file"))) {
        options.keyFile = raft::files::Reservation::forInput(parser.value(QStringLiteral("key-file")).toStdString());
        auto key = readKeyFile(parser.value(QStringLiteral("key-file")));
        if (!key)
            return error(QStringLiteral("--key-file: %1").arg(QString::fromStdString(key.error().message)));
        options.cluster.key = std::move(*key);
    }
    if (parser.isSet(QStringLiteral("theme"))) {
        options.theme = themeFrom(parser.value(QStringLiteral("theme")));
        if (!options.theme)
            return error(StartTr::tr("--theme: expected dark, light, high-contrast or system"));
    }
    if (parser.isSet(QStringLiteral("font-scale"))) {
        const double scale = parser.value(QStringLiteral("font-scale")).toDouble(&ok);
        if (!ok || scale < ui::ThemeManager::smallestFontScale || scale > ui::ThemeManager::largestFontScale)
            return error(StartTr::tr("--font-scale: expected a number from 0.8 to 2.0"));
        options.fontScale = scale;
    }
    if (parser.isSet(QStringLiteral("size"))) {
        const QStringList sides = parser.value(QStringLiteral("size")).split(QLatin1Char('x'));
        if (sides.size() == 2)
            options.size = QSize(sides[0].toInt(), sides[1].toInt());
        if (options.size.width() < 320 || options.size.height() < 240)
            return error(StartTr::tr("--size: expected something like 1440x900"));
    }
    if (parser.isSet(QStringLiteral("language"))) {
        options.language = parser.value(QStringLiteral("language"));
        QStringList codes;
        for (const auto& [code, name] : Languages::available()) {
            if (!code.isEmpty())
                codes << code;
        }
        if (!codes.contains(options.language))
            return error(StartTr::tr("--language: expected one of %1").arg(codes.join(QStringLiteral(", "))));
    }
    const QStringList files = parser.positionalArguments();
    const bool isStory = parser.isSet(QStringLiteral("scenario"));
    if (isStory && !files.isEmpty())
        return error(StartTr::tr("Open either a scenario or a recording, not both."));
    for (const char* name : {"lab", "nodes", "seed", "rules", "rate", "paused", "data", "listen"}) {
        if ((isStory || !files.isEmpty()) && parser.isSet(QString::fromLatin1(name)))
            return error(StartTr::tr("--%1: applies only to a new cluster, not to a scenario or a recording").arg(QString::fromLatin1(name)));
    }
    if (options.isLab && parser.isSet(QStringLiteral("listen")))
        return error(StartTr::tr("--listen: cannot be used with --lab, whose network is simulated"));
    if (files.size() > 1)
        return error(StartTr::tr("Only one recording can be opened at a time."));
    if (!files.isEmpty())
        options.recording = files.constFirst();
    options.scenario = parser.value(QStringLiteral("scenario"));
    options.variant = parser.value(QStringLiteral("variant"));
    if (parser.isSet(QStringLiteral("scenario")) && options.scenario.isEmpty())
        return error(StartTr::tr("--scenario: expected a file or the name of a lesson"));
    if (parser.isSet(QStringLiteral("variant")) && options.scenario.isEmpty())
        return error(StartTr::tr("--variant: needs --scenario"));
    return options;
}

} // namespace app
