// SPDX-License-Identifier: MIT
#include "app/cli/nodefaultoptions.h"

#include "app/cli/scheduleparts.h"
#include "app/cli/values.h"
#include "app/support/units.h"

#include <QStringList>

#include <cmath>

namespace cli {

namespace command = raft::cluster::command;
namespace fault = raft::trace::fault;
using raft::NodeId;
using raft::Result;
using raft::cluster::Command;

namespace {

// "S2@3s"
template <class Given>
Result<Timed> faultOf(const QString& text)
{
    const auto moment = parseMoment(text, QStringLiteral("S2@3s"));
    if (!moment)
        return moment.error();
    const auto node = parseNode(moment->what);
    if (!node)
        return node.error();
    Given given;
    given.node = *node;
    return timed(moment->at, command::Inflict{std::move(given)});
}

struct NodeValue {
    raft::Time at{};
    NodeId node;
    QString value;
};

// "S2=150%@1s": a node, and what about it; `sign` stands between them
Result<NodeValue> nodeValue(const QString& text, QLatin1Char sign, const QString& example)
{
    const auto moment = parseMoment(text, example);
    if (!moment)
        return moment.error();
    const qsizetype place = moment->what.indexOf(sign);
    if (place < 0)
        return error(ScheduleText::tr("“%1”: expected something like %2").arg(text, example));
    const auto node = parseNode(moment->what.left(place));
    if (!node)
        return node.error();
    return NodeValue{moment->at, *node, moment->what.mid(place + 1)};
}

// "S2:after-vote-durable@3s"
Result<Timed> crashAt(const QString& text)
{
    const auto given = nodeValue(text, QLatin1Char(':'), QStringLiteral("S2:after-vote-durable@3s"));
    if (!given)
        return given.error();
    const auto point = raft::trace::crashPointFromString(given->value.toStdString());
    if (!point) {
        QStringList names;
        for (int k = 0; k <= static_cast<int>(raft::trace::CrashPoint::SnapshotInstalled); ++k)
            names += QString::fromStdString(std::string(toString(static_cast<raft::trace::CrashPoint>(k))));
        return error(ScheduleText::tr("“%1” is not a crash point: expected one of %2")
                         .arg(given->value, names.join(QStringLiteral(", "))));
    }
    return timed(given->at, command::Inflict{fault::CrashAt{given->node, *point}});
}

// "S2=20ms@1s"
template <class Given>
Result<Timed> ofDuration(const QString& text)
{
    const auto given = nodeValue(text, QLatin1Char('='), QStringLiteral("S2=20ms@1s"));
    if (!given)
        return given.error();
    const auto duration = app::parseDuration(given->value);
    if (!duration)
        return duration.error();
    if constexpr (std::is_same_v<Given, command::PinTimeout>)
        return timed(given->at, Given{given->node, *duration});
    else
        return timed(given->at, command::Inflict{Given{given->node, *duration}});
}

// "S2=150%@1s"
Result<Timed> drift(const QString& text)
{
    const auto given = nodeValue(text, QLatin1Char('='), QStringLiteral("S2=150%@1s"));
    if (!given)
        return given.error();
    bool isNumber = false;
    const double percent = given->value.chopped(given->value.endsWith(QLatin1Char('%')) ? 1 : 0).toDouble(&isNumber);
    if (!isNumber || percent < 50 || percent > 200)
        return error(ScheduleText::tr("“%1” is not a clock rate: expected 50% to 200%").arg(given->value));
    return timed(given->at, command::Inflict{fault::Drift{given->node, static_cast<std::uint64_t>(std::llround(percent * 10'000))}});
}

// "S2=+1h@1s", "S2=-30s@1s"
Result<Timed> skew(const QString& text)
{
    const auto given = nodeValue(text, QLatin1Char('='), QStringLiteral("S2=-30s@1s"));
    if (!given)
        return given.error();
    const bool isBehind = given->value.startsWith(QLatin1Char('-'));
    const bool isSigned = isBehind || given->value.startsWith(QLatin1Char('+'));
    const auto offset = app::parseDuration(given->value.mid(isSigned ? 1 : 0));
    if (!offset)
        return offset.error();
    return timed(given->at, command::Inflict{fault::Skew{given->node, *offset, isBehind}});
}

// "S2=3@4s", or "S2@4s" for the last write
Result<Timed> rollBack(const QString& text)
{
    if (!text.contains(QLatin1Char('=')))
        return faultOf<fault::RollBack>(text);
    const auto given = nodeValue(text, QLatin1Char('='), QStringLiteral("S2=3@4s"));
    if (!given)
        return given.error();
    const auto writes = parseNumber(given->value, 1, 1'000'000);
    if (!writes)
        return writes.error();
    return timed(given->at, command::Inflict{fault::RollBack{given->node, *writes}});
}

} // namespace

const std::vector<ScheduledOption>& nodeFaultOptions()
{
    static const std::vector<ScheduledOption> all{
        {"pin-timeout", "Set a node's next election timeout: S2=150ms@1s.", "node=duration@time", &ofDuration<command::PinTimeout>},
        {"hold-timer", "Keep a node's election timer from expiring.", "node@time", &faultOf<fault::HoldTimer>},
        {"crash-at", "Crash a node when it reaches this point: S2:after-vote-durable@3s.", "node:point@time", &crashAt},
        {"slow-node", "Make a node take this long to handle each input: S2=20ms@1s.", "node=duration@time", &ofDuration<fault::SlowNode>},
        {"drift", "Run a node's clock at this rate: S2=150%@1s.", "node=rate@time", &drift},
        {"skew", "Offset a node's wall clock, which Raft does not use: S2=-30s@1s.", "node=duration@time", &skew},
        {"disk-slow", "Make each disk write of a node take this long: S2=40ms@1s.", "node=duration@time", &ofDuration<fault::SlowDisk>},
        {"disk-stall", "Stall a node's disk, so that no write becomes durable: S2@3s.", "node@time", &faultOf<fault::StallDisk>},
        {"disk-lose", "When the node crashes, lose the writes that are not durable yet.", "node@time", &faultOf<fault::LoseWrites>},
        {"disk-tear", "When the node crashes, keep only part of the write in progress. Lab only.", "node@time", &faultOf<fault::TearWrites>},
        {"disk-full", "Fill a node's disk, so that its next write fails.", "node@time", &faultOf<fault::FullDisk>},
        {"disk-broken", "Make a node's next write fail with an I/O error.", "node@time", &faultOf<fault::BrokenDisk>},
        {"disk-lie", "Make a disk report writes as durable this much too early, and lose them in a crash: S2=1s@2s. Lab only.", "node=duration@time", &ofDuration<fault::LyingDisk>},
        {"disk-rot", "Corrupt a node's disk. The node detects this when it next starts. Lab only.", "node@time", &faultOf<fault::Rot>},
        {"wipe", "Kill a node and wipe its disk: S2@3s. With for=1s it restarts a second later.", "node@time", &faultOf<fault::Wipe>},
        {"roll-back", "Kill a node and undo its last disk writes: S2=3@4s. Lab only.", "node[=writes]@time", &rollBack},
    };
    return all;
}

} // namespace cli
