// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/outcome.h"

#include "raftcore/analysis/index/runindex.h"
#include "raftcore/files/errortext.h"

namespace raft::index {

using files::ErrorText;
using trace::Known;

namespace {

std::string durationText(Duration duration)
{
    const std::int64_t us = duration.count();
    if (us < 999'995) {
        const std::int64_t hundredths = (us + 5) / 10;
        //: A decimal number of milliseconds. Use your language's decimal separator.
        return ErrorText::tr("%1.%2 ms")
            .arg(hundredths / 100, std::to_string(100 + hundredths % 100).substr(1));
    }
    const std::int64_t ms = (us / 500 + 1) / 2;
    //: A decimal number of seconds. Use your language's decimal separator.
    return ErrorText::tr("%1.%2 s").arg(ms / 1'000, std::to_string(1'000 + ms % 1'000).substr(1));
}

std::string safetyText(const SafetyResult& safety)
{
    if (safety.violations > safety.excused)
        return ErrorText::tr("violated");
    if (safety.violations > 0)
        return ErrorText::tr("assumption broken");
    if (safety.scope == SafetyResult::Scope::Pending)
        return ErrorText::tr("checking…");
    return safety.scope == SafetyResult::Scope::Whole ? ErrorText::tr("holds")
                                                      : ErrorText::tr("partly checked");
}

} // namespace

std::vector<OutcomeRow> outcomeOf(const RunIndex& run, const SafetyResult& safety, Time until)
{
    const Statistics all = run.statistics(until);
    const std::string unknown = ErrorText::tr("unknown");
    std::vector<OutcomeRow> rows{{"safety", ErrorText::tr("Safety"), safetyText(safety)}};
    const auto count = [&](const char* key, const std::string& label, bool isKnown, std::uint64_t number) {
        rows.push_back(
            isKnown ? OutcomeRow{key, label, std::to_string(number), static_cast<std::int64_t>(number)}
                    : OutcomeRow{key, label,
                                 number > 0 ? ErrorText::tr("at least %1").arg(number) : Text(unknown)});
    };
    const auto time = [&](const char* key, const std::string& label, bool isKnown, Duration duration) {
        rows.push_back(isKnown ? OutcomeRow{key, label, durationText(duration), duration.count()}
                               : OutcomeRow{key, label, unknown});
    };
    const auto latency = [&](const char* key, const std::string& label, bool isKnown, const Durations& of,
                             int percent) {
        if (isKnown && of.count() == 0)
            rows.push_back({key, label, "–"});
        else
            time(key, label, isKnown, of.percentile(percent));
    };
    const bool roles = run.knows(Known::Roles), clients = run.knows(Known::Clients);
    const bool commits = run.knows(Known::Commits), appends = commits && run.knows(Known::Logs);
    count("violations", ErrorText::tr("Violations"), safety.scope != SafetyResult::Scope::Pending,
          safety.violations);
    time("spanUs", ErrorText::tr("Duration"), true, all.span());
    count("committed", ErrorText::tr("Entries committed"), commits, all.committed);
    const Outages& outages = run.timeline().outages();
    const Outage* longest = longestOutage(outages, all.first, all.last);
    count("outageCount", ErrorText::tr("Outages"), run.knowsOutages(), outages.size());
    time("outageUs", ErrorText::tr("Time in outages"), run.knowsOutages(),
         timeInOutages(outages, all.first, all.last));
    time("longestOutageUs", ErrorText::tr("Longest outage"), run.knowsOutages(),
         longest != nullptr ? longest->length(all.last) : Duration());
    count("campaigns", ErrorText::tr("Candidacies"), roles, all.elections.campaigns);
    count("electionsWon", ErrorText::tr("Elections won"), roles, all.elections.won);
    time("leaderlessUs",
         run.knows(Known::Messages) ? ErrorText::tr("Time without a leader")
                                    : ErrorText::tr("Time without a known leader"),
         roles, all.leaderless);
    time("unavailableUs", ErrorText::tr("No leader with quorum"), all.unavailable.has_value(),
         all.unavailable.value_or(Downtime()).total);
    count("ok", ErrorText::tr("Requests accepted"), clients, all.ok);
    count("refused", ErrorText::tr("Requests rejected"), clients, all.refused);
    count("unknown", ErrorText::tr("Outcome unknown"), clients, all.unknown);
    count("unanswered", ErrorText::tr("No reply yet"), clients, clients ? all.unanswered : 0);
    latency("commitLatencyP50Us", ErrorText::tr("Commit latency, p50"), appends, all.commitLatency, 50);
    latency("commitLatencyP99Us", ErrorText::tr("Commit latency, p99"), appends, all.commitLatency, 99);
    latency("requestLatencyP50Us", ErrorText::tr("Request latency, p50"), clients, all.requestLatency, 50);
    latency("requestLatencyP99Us", ErrorText::tr("Request latency, p99"), clients, all.requestLatency, 99);
    return rows;
}

} // namespace raft::index
