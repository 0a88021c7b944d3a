// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/vocabulary.h"
#include "raftcore/consensus/types.h"

// The thresholds that several causes share. They follow from the course's rules: a leader sends about ten heartbeats a
// second, election timeouts are some hundred milliseconds, and a tester waits for 2 to 10 s.
namespace addon::diagnosis::threshold {

using std::chrono::milliseconds;

// No tester waits longer for one thing.
constexpr milliseconds longestWait{10'000};
// A goroutine may be this late between taking a decision and sending its message, even without a recorded stall.
constexpr milliseconds scheduling{50};
// A request that arrives this shortly before an election may have crossed the timeout.
constexpr milliseconds crossing{15};
// The paper's shortest election timeout. An election that begins sooner after a request shows that it reset no timer.
constexpr milliseconds shortestTimeout{150};
// A leader gets at least two turns to send in this time, so a step that it has not taken by then is not merely late.
constexpr milliseconds fewHeartbeats{300};
// An election timeout passes in this time.
constexpr milliseconds electionRound{1'000};
// Even slow timers fire in this time, and the slowest replies of the course's network (2.2 s) arrive.
constexpr milliseconds slowestRound{2'500};
// Without a failed test, nothing says that the cluster is late, so each wait must be this many times longer.
constexpr int withoutFailure = 4;
// Lost and reordered messages can make a correct node repeat itself, but seldom this often.
constexpr std::size_t repeats = 5;

} // namespace addon::diagnosis::threshold
