// SPDX-License-Identifier: MIT
#include "app/cli/limits.h"

#include "app/cli/values.h"
#include "app/support/commandline.h"
#include "app/support/units.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

namespace cli {

using raft::Duration;
using raft::Ok;
using raft::RaftTuning;
using raft::Result;

namespace {

struct LimitTr {
    Q_DECLARE_TR_FUNCTIONS(cli::limits)
};

constexpr std::uint64_t mostCounted = 1'000'000'000;

template <std::uint64_t RaftTuning::*member, std::uint64_t least>
Result<Ok> setCount(RaftTuning& tuning, const QString& text)
{
    const auto value = parseNumber(text, least, mostCounted);
    if (!value)
        return value.error();
    tuning.*member = *value;
    return Ok{};
}

template <std::uint64_t RaftTuning::*member, std::uint64_t least>
Result<Ok> setBytes(RaftTuning& tuning, const QString& text)
{
    const auto value = app::parseBytes(text);
    if (!value)
        return value.error();
    if (*value < least)
        return error(LimitTr::tr("“%1” is too small; the limit must be above zero").arg(text));
    tuning.*member = *value;
    return Ok{};
}

Result<Ok> setElection(RaftTuning& tuning, const QString& text)
{
    const auto range = app::parseDurationRange(text);
    if (!range)
        return range.error();
    tuning.electionTimeoutMin = range->first;
    tuning.electionTimeoutMax = range->second;
    return Ok{};
}

Result<Ok> setHeartbeat(RaftTuning& tuning, const QString& text)
{
    const auto interval = app::parseDuration(text);
    if (!interval)
        return interval.error();
    tuning.heartbeatInterval = *interval;
    return Ok{};
}

} // namespace

const std::vector<Limit>& limits()
{
    using T = RaftTuning;
    static const std::vector<Limit> all{
        {"election", "Range of the election timeout.", "min-max", "150ms-300ms", &setElection},
        {"heartbeat", "Heartbeat interval. It must be shorter than the election timeout.", "time", "50ms", &setHeartbeat},
        {"snapshot-entries", "Take a snapshot after this many entries; 0 = never.", "n", "10000", &setCount<&T::snapshotEntries, 0>},
        {"snapshot-bytes", "Take a snapshot after this many bytes of entries; 0 = never.", "bytes", "64MiB", &setBytes<&T::snapshotBytes, 0>},
        {"kept-entries", "Number of entries to keep in the log although a snapshot covers them.", "n", "64", &setCount<&T::keptEntries, 0>},
        {"max-inflight", "Maximum number of AppendEntries in flight to one follower.", "n", "8", &setCount<&T::maxInflightMessages, 1>},
        {"max-inflight-bytes", "Maximum size of the entries in flight to one follower.", "bytes", "256KiB", &setBytes<&T::maxInflightBytes, 1>},
        {"max-inflight-chunks", "Maximum number of snapshot chunks in flight to one follower.", "n", "24", &setCount<&T::maxInflightChunks, 1>},
        {"max-uncommitted", "A leader rejects requests when its uncommitted entries exceed this size.", "bytes", "16MiB", &setBytes<&T::maxUncommittedBytes, 1>},
        {"max-reads", "Maximum number of reads waiting for confirmation.", "n", "4096", &setCount<&T::maxPendingReads, 1>},
    };
    return all;
}

Result<RaftTuning> withSettings(RaftTuning tuning, const QString& settings)
{
    static const QRegularExpression parts(QStringLiteral("[\\s,]+"));
    bool any = false;
    for (const QString& setting : settings.split(parts, Qt::SkipEmptyParts)) {
        const QString name = setting.section(QLatin1Char('='), 0, 0);
        const Limit* found = nullptr;
        QStringList names;
        for (const Limit& limit : limits()) {
            names << QLatin1String(limit.name);
            if (name == QLatin1String(limit.name))
                found = &limit;
        }
        if (found == nullptr || !setting.contains(QLatin1Char('=')))
            return error(app::withSuggestion(LimitTr::tr("“%1” is not a timer or limit; expected name=value with one of these names: %2").arg(setting, names.join(QStringLiteral(", "))),
                                             found ? QString() : name, names));
        if (const auto set = found->set(tuning, setting.section(QLatin1Char('='), 1)); !set)
            return set.error();
        any = true;
    }
    if (!any)
        return error(LimitTr::tr("expected a setting such as heartbeat=30ms"));
    return tuning;
}

} // namespace cli
