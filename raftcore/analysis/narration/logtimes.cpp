// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/logtimes.h"

#include "raftcore/analysis/narration/text.h"

namespace ui::text {

using raft::trace::LogClock;
using std::chrono::seconds;

Text clock(raft::Time time, LogClock of)
{
    return of == LogClock::WholeSeconds
        ? raft::translate("ui::text", "%1 s").arg(std::chrono::floor<seconds>(time).count())
        : clock(time);
}

Text duration(raft::Duration value, LogClock of)
{
    if (of == LogClock::Fine)
        return duration(value);
    if (of == LogClock::None)
        return raft::translate("ui::text", "unknown");
    const seconds whole = std::chrono::round<seconds>(value);
    return whole == seconds::zero() ? raft::translate("ui::text", "less than 1 s")
                                    : raft::translate("ui::text", "about %1").arg(duration(whole));
}

Text limitOf(LogClock clock)
{
    if (clock == LogClock::Fine)
        return {};
    return clock == LogClock::None
        ? raft::translate("ui::text", "The log has no times, so only the order of its lines is known.")
        : raft::translate("ui::text",
                          "The log gives whole seconds. Within a second, only the order is known.");
}

} // namespace ui::text
