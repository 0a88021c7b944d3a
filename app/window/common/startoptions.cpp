// SPDX-License-Identifier: MIT
#include "app/window/common/startoptions.h"

#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/datacenteroptions.h"
#include "app/support/keyfile.h"
#include "app/support/windowusage.h"
#include "app/window/common/extensions.h"
#include "app/window/common/languages.h"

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
    CommandLine parser(windowUsage());
    if (const auto read = parser.read(arguments); !read)
        return read.error();
    if (parser.isSet(QStringLiteral("version")))
        parser.showVersion();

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
    if ((!ok && parser.isSet(QStringLiteral("seed"))) || options.cluster.seed >= raft::Term::limit) // recordings hold it, and integers in them are below 2^53
        return error(StartTr::tr("--seed: expected a whole number up to 9007199254740991"));
    options.choosesSeed = parser.isSet(QStringLiteral("seed"));
    options.mayWaitForUser = true;
    for (const char* name : {"seed", "rate", "paused", "data", "listen"})
        options.mayWaitForUser &= !parser.isSet(QString::fromLatin1(name));
    options.rules = raft::ruleSetFromString(parser.value(QStringLiteral("rules")).toStdString());
    if (parser.isSet(QStringLiteral("rules")) && !options.rules)
        return error(StartTr::tr("--rules: expected basic, figure-2 or production"));
    options.lab.nodes = options.cluster.nodes;
    const auto centers = readDataCenters(parser, options.cluster.nodes);
    if (!centers)
        return centers.error();
    options.lab.dataCenters = options.cluster.dataCenters = *centers;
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
    if (const auto read = extensions().readOptions(parser, options); !read)
        return read.error();
    if (options.added.has_value())
        return options;
    const QStringList files = parser.positionalArguments();
    const bool isStory = parser.isSet(QStringLiteral("scenario"));
    if (isStory && !files.isEmpty())
        return error(StartTr::tr("Open either a scenario or a recording, not both."));
    for (const char* name : {"lab", "nodes", "seed", "rules", "rate", "paused", "data", "listen", "data-center"}) {
        if ((isStory || !files.isEmpty()) && parser.isSet(QString::fromLatin1(name)))
            return error(StartTr::tr("--%1: applies only to a new cluster, not to a scenario or a recording").arg(QString::fromLatin1(name)));
    }
    if (options.isLab && parser.isSet(QStringLiteral("listen")))
        return error(StartTr::tr("--listen: cannot be used with --lab, whose network is simulated"));
    options.recording = files.value(0);
    options.moreFiles = files.mid(1);
    options.scenario = parser.value(QStringLiteral("scenario"));
    options.variant = parser.value(QStringLiteral("variant"));
    if (parser.isSet(QStringLiteral("scenario")) && options.scenario.isEmpty())
        return error(StartTr::tr("--scenario: expected a file or the name of a lesson"));
    if (parser.isSet(QStringLiteral("variant")) && options.scenario.isEmpty())
        return error(StartTr::tr("--variant: needs --scenario"));
    return options;
}

} // namespace app
