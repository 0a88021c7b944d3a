// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/sendwindow.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

using namespace std::chrono_literals;

constexpr Duration maxQueueDelay = 10ms; // a fifth of the default heartbeat interval
constexpr int jitterAllowance = 3;       // Jitter alone rarely adds more than this multiple of its mean.
constexpr Duration minQueueDelay = 1ms;  // A shorter one is noise.
constexpr Duration measuringPeriod = 2s;

constexpr std::size_t minPieces = 2;
constexpr std::size_t firstPieces = 10; // as in TCP (RFC 6928)
// A link may lose this share whatever is sent. A window that shrank for it could never fill a long link.
constexpr double maxNoise = 0.05;
constexpr std::size_t minCountedPieces = 64; // Among fewer, two losses would exceed that share.
// A higher loss without a queue may still be random, and must not slow the link to a crawl. So it halves the window only down to
// a size that fits the smallest usual socket buffer. Below that, it costs one piece, so the window falls only if more than
// a fifth is lost.
constexpr std::size_t minHalvedBytes = 48U << 10U;
constexpr std::size_t minLossyBytes = 16U << 10U, minLossyPieces = 8;

} // namespace

SendWindow::SendWindow(std::size_t pieceBytes, std::size_t maxBytes)
    : m_pieceBytes(pieceBytes)
    , m_maxBytes(maxBytes)
    , m_minBytes(minPieces * pieceBytes)
    , m_bytes(std::max(m_minBytes, std::min(firstPieces * pieceBytes, minHalvedBytes)))
    , m_queueLimit(maxQueueDelay)
{ }

bool SendWindow::hasRoom(std::size_t bytesInFlight) const
{
    return bytesInFlight < (m_measuresAfter ? std::min(m_drainedBytes, m_bytes) : m_bytes);
}

// A route can become longer, so the link is measured again and again. For that, the window falls to three quarters of
// what the link holds without a queue. The windows for all peers do so at the same time, because they may share one queue.
void SendWindow::beforeSending(Time now, std::size_t bytesInFlight, std::uint64_t newestRound)
{
    const std::int64_t period = now / measuringPeriod;
    if (std::exchange(m_measuredIn, period) == period)
        return;
    m_queueLimit = std::min(m_queueLimit + minQueueDelay / 2, maxQueueDelay);
    m_measuresAfter = newestRound;
    m_drainedBytes = m_bytes;
    if (bytesInFlight > 0 && m_mean > Duration::zero()) {
        const double share = 0.75 * m_empty / m_mean;
        m_drainedBytes = std::max(m_minBytes, static_cast<std::size_t>(share * static_cast<double>(m_bytes)));
    }
}

bool SendWindow::showsQueue(Duration roundTrip, Duration longerThan) const
{
    return roundTrip > m_empty + longerThan + jitterAllowance * m_jitter;
}

void SendWindow::acknowledged(Duration roundTrip, std::uint64_t round, std::size_t bytes,
                              std::size_t bytesInFlight)
{
    countLoss(bytes, false);
    if (m_answeredRound == 0)
        m_empty = m_last = m_mean = roundTrip;
    const Duration difference = std::chrono::abs(roundTrip - m_last);
    m_jitter = std::max((15 * m_jitter + difference) / 16, difference / 2);
    m_mean = (7 * m_mean + roundTrip) / 8;
    if (round > m_answeredRound) {
        m_answeredRound = round;
        m_last = roundTrip;
    }
    if (m_measuresAfter && round > *m_measuresAfter) {
        // If the route has become longer, the window has shrunk for a queue that was not there.
        m_isStarting = m_isStarting || showsQueue(roundTrip, maxQueueDelay);
        m_empty = roundTrip;
        m_measuresAfter.reset();
    }
    m_empty = std::min(m_empty, roundTrip);

    const bool isUsed = 2 * bytesInFlight >= m_bytes; // Otherwise this says nothing about it.
    const bool isFull = showsQueue(roundTrip, m_queueLimit);
    // Each step shows only a round trip later, so a short queue needs small ones.
    const bool isNearOverflow = m_queueLimit < maxQueueDelay && showsQueue(m_mean, Duration::zero());
    const std::size_t step = bytes / (isNearOverflow ? 16 : 4);
    if (isFull) {
        m_isStarting = false;
        shrink(step, m_minBytes);
    } else if (isUsed) {
        m_bytes = std::min(m_bytes + (m_isStarting ? bytes : step), m_maxBytes);
    }
}

void SendWindow::countLoss(std::size_t bytes, bool areLost)
{
    const auto span = static_cast<double>(std::max(m_bytes, minCountedPieces * m_pieceBytes));
    m_lossRate += ((areLost ? 1 : 0) - m_lossRate) * std::min(static_cast<double>(bytes) / span, 1.0);
}

void SendWindow::lost(std::size_t bytes, std::uint64_t round, std::uint64_t newestRound)
{
    countLoss(bytes, true);
    if (m_lossRate < maxNoise)
        return;
    const bool isQueueFull = showsQueue(m_mean, minQueueDelay);
    if (!isQueueFull && m_bytes <= minHalvedBytes) {
        shrink(m_pieceBytes, std::max(minLossyBytes, minLossyPieces * m_pieceBytes));
    } else if (round > m_halvedIn) { // All losses of one flight count as one.
        m_halvedIn = newestRound;
        m_isStarting = false;
        if (isQueueFull)
            m_queueLimit = std::min(m_queueLimit, (m_mean - m_empty) / 2);
        shrink(m_bytes / 2, isQueueFull ? m_minBytes : minHalvedBytes);
    }
}

void SendWindow::shrink(std::size_t bytes, std::size_t floor)
{
    const std::size_t smallest = std::max(floor, m_minBytes);
    if (m_bytes > smallest)
        m_bytes -= std::min(bytes, m_bytes - smallest);
}

} // namespace raft
