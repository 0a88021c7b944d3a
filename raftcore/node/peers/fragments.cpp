// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/fragments.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

// How far a sender may run ahead of the first missing piece.
constexpr std::size_t maxAheadPieces = 4'096, maxAheadBytes = 2U << 20U;
constexpr Duration minFragmentTimeout{10'000}, maxFragmentTimeout{1'000'000};

} // namespace

FragmentSender::FragmentSender(std::uint64_t stream, std::size_t pieceBytes)
    : m_stream(stream)
    , m_pieceBytes(pieceBytes)
    , m_window(pieceBytes)
{ }

FragmentSender::Identity FragmentSender::identityOf(const Message& message)
{
    Identity identity{kindOf(message), termOf(message)};
    std::tie(identity.place, identity.extent) = std::visit<std::pair<std::uint64_t, std::uint64_t>>(
        Overloaded{[](const AppendEntries& m) { return std::pair(m.prevLogIndex.value(), m.entries.size()); },
                   [](const InstallSnapshot& m) {
                       return std::pair(m.lastIncludedIndex.value(), m.data.length == 0 ? 0 : m.offset + 1);
                   },
                   [](const Forward& m) { return std::pair(m.request, m.from.value()); },
                   [](const ForwardResult& m) { return std::pair(m.request, m.lastIndex.value()); },
                   [](const auto&) { return std::pair(0U, 0U); }},
        message);
    return identity;
}

bool FragmentSender::holds(const Message& message) const
{
    return !m_queue.empty() && std::ranges::count(m_queue, identityOf(message), &Queued::identity) > 0;
}

bool FragmentSender::keepOrder(Message& message) const
{
    auto* request = std::get_if<AppendEntries>(&message);
    if (request == nullptr)
        return false;
    const auto ahead = std::ranges::find_if(m_queue, [request](const Queued& queued) {
        const Identity& identity = queued.identity;
        return identity.kind == MessageKind::AppendEntries && identity.term == request->term
            && identity.place < request->prevLogIndex.value();
    });
    if (ahead == m_queue.end())
        return false;
    if (!request->entries.empty())
        return true;
    request->prevLogIndex = Index(ahead->identity.place);
    request->prevLogTerm = ahead->prevLogTerm;
    request->leaderCommit = std::min(request->leaderCommit, request->prevLogIndex);
    return false;
}

void FragmentSender::push(const Message& message, std::string encoded, Time now)
{
    if (m_queuedBytes + encoded.size() > maxQueuedBytes)
        return;
    if (m_queue.empty())
        m_progressAt = now;
    const std::uint64_t first = m_queue.empty() ? m_base : m_queue.back().end;
    const std::uint64_t end = first + (encoded.size() + m_pieceBytes - 1) / m_pieceBytes;
    const auto* request = std::get_if<AppendEntries>(&message);
    m_queuedBytes += encoded.size();
    m_queue.push_back({identityOf(message), request != nullptr ? request->prevLogTerm : Term(),
                       std::move(encoded), first, end});
}

FragmentSender::Piece* FragmentSender::unacknowledged(std::uint64_t number)
{
    const bool isSent = number >= m_base && number - m_base < m_pieces.size();
    return isSent && !m_pieces[number - m_base].isAcknowledged ? &m_pieces[number - m_base] : nullptr;
}

void FragmentSender::acknowledge(const wire::FragmentReceived& reply, Time now)
{
    if (reply.stream != m_stream)
        return;
    m_quietSince = now;
    m_probes = 0;
    m_answeredRound = std::clamp(reply.round, m_answeredRound, m_round);
    if (Piece* piece = unacknowledged(reply.number)) {
        piece->isAcknowledged = true;
        --m_inFlight;
        if (piece->round == reply.round) {
            measure(now - piece->sentAt);
            m_window.acknowledged(now - piece->sentAt, reply.round, m_inFlight);
        }
    }
    for (; m_base < reply.next && !m_pieces.empty(); ++m_base) {
        m_inFlight -= m_pieces.front().isAcknowledged ? 0U : 1U;
        m_pieces.pop_front();
        m_progressAt = now;
    }
    for (; !m_queue.empty() && m_queue.front().end <= m_base; m_queue.pop_front())
        m_queuedBytes -= m_queue.front().bytes.size();
}

// As TCP does (RFC 6298).
void FragmentSender::measure(Duration roundTrip)
{
    const Duration before = m_roundTrip.value_or(roundTrip);
    m_deviation = m_roundTrip ? (3 * m_deviation + std::chrono::abs(before - roundTrip)) / 4 : roundTrip / 2;
    m_roundTrip = (7 * before + roundTrip) / 8;
    m_timeout = std::min(*m_roundTrip + 4 * m_deviation + minFragmentTimeout, maxFragmentTimeout);
}

// A piece counts as lost only if a later one has arrived. Silence may just mean that one of the two nodes is busy, and
// repeating everything would make that worse. So then a single piece asks, at growing intervals.
Time FragmentSender::repeatAt(const Piece& piece) const
{
    if (piece.round < m_answeredRound)
        return piece.sentAt + m_timeout;
    return std::max(piece.sentAt, m_quietSince) + m_timeout * (1 + m_probes);
}

wire::Fragment FragmentSender::stamp(std::uint64_t number, Time now)
{
    m_pieces[number - m_base] = {now, ++m_round};
    m_order.push_back(number);
    const Queued& queued = *std::ranges::upper_bound(m_queue, number, {}, &Queued::end);
    return {m_stream,
            number,
            m_queue.front().first,
            number + 1 == queued.end,
            queued.bytes.substr((number - queued.first) * m_pieceBytes, m_pieceBytes),
            m_round};
}

void FragmentSender::transmit(Time now, const std::function<void(const wire::Fragment&)>& send)
{
    if (!m_queue.empty() && now - m_progressAt >= patience) {
        forgetPieces();
        m_queue.clear();
        m_queuedBytes = 0;
    }
    for (; !m_order.empty(); m_order.pop_front()) {
        const Piece* piece = unacknowledged(m_order.front());
        if (piece == nullptr)
            continue;
        if (now < repeatAt(*piece))
            break;
        if (piece->round >= m_answeredRound) {
            m_quietSince = now;
            ++m_probes;
        } else {
            m_window.lost(piece->round, m_round);
        }
        send(stamp(m_order.front(), now));
    }
    if (!m_queue.empty())
        m_window.beforeSending(now, m_inFlight, m_round);
    while (!m_queue.empty() && m_base + m_pieces.size() < m_queue.back().end && m_window.hasRoom(m_inFlight)
           && m_pieces.size() < std::min(maxAheadPieces, maxAheadBytes / m_pieceBytes)) {
        m_pieces.emplace_back();
        ++m_inFlight;
        send(stamp(m_base + m_pieces.size() - 1, now));
    }
}

std::optional<Time> FragmentSender::deadline() const
{
    if (m_queue.empty())
        return std::nullopt;
    const Time givesUp = m_progressAt + patience;
    return m_order.empty() ? givesUp : std::min(givesUp, repeatAt(m_pieces[m_order.front() - m_base]));
}

// The pieces get new numbers, so that no late reply can acknowledge one of them.
void FragmentSender::startOver(Time now)
{
    if (m_queue.empty())
        return;
    forgetPieces();
    const std::uint64_t shift = m_base - m_queue.front().first;
    for (Queued& queued : m_queue) {
        queued.first += shift;
        queued.end += shift;
    }
    m_progressAt = now;
}

void FragmentSender::forgetPieces()
{
    m_base = m_queue.back().end;
    m_pieces.clear();
    m_order.clear();
    m_inFlight = 0;
    m_probes = 0;
}

std::optional<wire::FragmentReceived> FragmentReceiver::take(wire::Fragment fragment,
                                                             std::vector<std::string>& messages)
{
    if (fragment.stream != m_stream
        || fragment.first > m_next) { // the sender restarted or gave up, or we restarted
        *this = {};
        m_stream = fragment.stream;
        m_next = fragment.first;
    }
    const std::uint64_t number = fragment.number, round = fragment.round;
    if (number >= m_next && !m_early.contains(number)) {
        const bool fits =
            number - m_next < maxAheadPieces && m_earlyBytes + fragment.data.size() <= maxAheadBytes;
        if (!fits && number != m_next)
            return std::nullopt;
        m_earlyBytes += fragment.data.size();
        m_early.emplace(number, std::move(fragment));
    }
    for (; !m_early.empty() && m_early.begin()->first == m_next; ++m_next) {
        const wire::Fragment piece = std::move(m_early.extract(m_early.begin()).mapped());
        m_earlyBytes -= piece.data.size();
        m_isTooLarge = m_isTooLarge || m_message.size() + piece.data.size() > wire::largestMessage;
        if (!m_isTooLarge)
            m_message += piece.data;
        if (!piece.done)
            continue;
        std::string whole = std::exchange(m_message, {});
        if (!std::exchange(m_isTooLarge, false))
            messages.push_back(std::move(whole));
    }
    return wire::FragmentReceived{m_stream, number, m_next, round};
}

} // namespace raft
