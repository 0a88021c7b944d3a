// SPDX-License-Identifier: MIT
#include "raftcore/platform/timers.h"

#include "raftcore/platform/windows/win32.h"

#include <mmsystem.h>

namespace raft::platform {

namespace {

// Windows 11 ignores timeBeginPeriod() while a program's window is minimized or covered, unless the program turns that
// policy off. Older versions refuse this call, and have no such policy.
void keepTimersFineWhileHidden()
{
    PROCESS_POWER_THROTTLING_STATE throttling{PROCESS_POWER_THROTTLING_CURRENT_VERSION,
                                              PROCESS_POWER_THROTTLING_IGNORE_TIMER_RESOLUTION, 0};
    SetProcessInformation(GetCurrentProcess(), ProcessPowerThrottling, &throttling, sizeof throttling);
}

} // namespace

FineTimers::FineTimers()
{
    keepTimersFineWhileHidden();
    constexpr UINT defaultMilliseconds = 16;
    for (UINT period = 1; period < defaultMilliseconds && m_milliseconds == 0; ++period) {
        if (timeBeginPeriod(period) == TIMERR_NOERROR)
            m_milliseconds = period;
    }
}

FineTimers::~FineTimers()
{
    if (m_milliseconds != 0)
        timeEndPeriod(m_milliseconds);
}

} // namespace raft::platform
