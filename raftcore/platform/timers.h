// SPDX-License-Identifier: MIT
#pragma once

namespace raft::platform {

// While one of these exists, the sleeps and timed waits of this process end within about a millisecond of their time.
// Windows otherwise rounds them up to 15.6 ms, which is a large part of a heartbeat interval.
class FineTimers {
public:
    FineTimers();
    ~FineTimers(); // NOLINT(performance-trivially-destructible): it is not trivial on Windows
    FineTimers(const FineTimers&) = delete;
    FineTimers& operator=(const FineTimers&) = delete;

    [[nodiscard]] unsigned grantedMilliseconds() const { return m_milliseconds; } // 0 if nothing has changed

private:
    unsigned m_milliseconds = 0;
};

} // namespace raft::platform
