// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/types.h"

#include <optional>

namespace raft {

// How much a FragmentSender may have on its way. It has no clock or socket of its own.
//
// Heartbeats share the link with the pieces, and wait in the same queues. A window that grew until packets were lost
// would fill those queues, and could cost the leader its term. So the window grows only while the round trip stays
// close to that of the empty link, and shrinks when it does not, as in LEDBAT (RFC 6817). It also shrinks when more is
// lost than a noisy link explains.
//
// A `round` is the number of one transmission of a piece, and `newestRound` is that of the latest.
class SendWindow {
public:
    SendWindow(std::size_t pieceBytes, std::size_t maxBytes);

    [[nodiscard]] std::size_t bytes() const { return m_bytes; }
    [[nodiscard]] bool hasRoom(std::size_t bytesInFlight) const;
    void beforeSending(Time now, std::size_t bytesInFlight, std::uint64_t newestRound);
    void acknowledged(Duration roundTrip, std::uint64_t round, std::size_t bytes,
                      std::size_t bytesInFlight); // with `bytes`
    void lost(std::size_t bytes, std::uint64_t round, std::uint64_t newestRound);

private:
    [[nodiscard]] bool showsQueue(Duration roundTrip, Duration longerThan) const;
    void countLoss(std::size_t bytes, bool areLost);
    void shrink(std::size_t bytes, std::size_t floor);

    std::size_t m_pieceBytes, m_maxBytes;
    std::size_t m_minBytes, m_bytes; // m_bytes is never below m_minBytes
    bool m_isStarting = true;        // It doubles with each round trip, until the link is full.
    std::uint64_t m_halvedIn = 0;    // the newest round at the last halving
    Duration m_queueLimit;           // It falls when a queue overflows, and then rises slowly.
    double m_lossRate = 0;           // of about the last window

    // Round trips. All are zero before the first answer.
    Duration m_empty{}; // the shortest since the link was last measured
    Duration m_mean{};
    Duration m_last{}; // of m_answeredRound, the newest that was answered
    std::uint64_t m_answeredRound = 0;
    Duration m_jitter{}; // about how much each differs from m_last

    std::optional<std::int64_t> m_measuredIn;     // the period in which the link was last measured
    std::optional<std::uint64_t> m_measuresAfter; // The next answer to a later round measures it.
    std::size_t m_drainedBytes = 0;               // the window until then
};

} // namespace raft
