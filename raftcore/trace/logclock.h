// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/store.h"

// Where a log's clock cannot tell its lines apart, the import spreads them out, so that they can be watched in order.
// Those times are no measurements. The recording says so in its first note, whose words are part of its format.
namespace raft::trace {

enum class LogClock : std::uint8_t { Fine, WholeSeconds, None };

constexpr std::string_view noteOfWholeSeconds =
    "The log gives whole seconds. Within a second, only the order is known.";
constexpr std::string_view noteOfNoTimes = "The log has no times. Its lines are shown 1 ms apart.";

// Nothing if the event is no note.
inline std::optional<LogClock> logClockIn(const Event& event)
{
    const auto* note = std::get_if<Noted>(&event.body);
    if (note == nullptr)
        return std::nullopt;
    if (note->text == noteOfWholeSeconds)
        return LogClock::WholeSeconds;
    return note->text == noteOfNoTimes ? LogClock::None : LogClock::Fine;
}

inline LogClock logClockOf(const TraceStore& run)
{
    std::optional<LogClock> clock;
    if (run.header().isOfLog())
        run.forEach(1, run.size(), [&clock](const Event& event) {
            clock = logClockIn(event);
            return !clock;
        });
    return clock.value_or(LogClock::Fine);
}

} // namespace raft::trace
