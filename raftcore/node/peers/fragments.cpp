// SPDX-License-Identifier: MIT
#include "raftcore/node/peers/fragments.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

// How far a sender may run ahead of the first missing piece.
struct Ahead {
    std::size_t pieces = 0, bytes = 0;
};
constexpr Ahead maxAhead(bool isPacked)
{
    return isPacked ? Ahead{16'384, 16U << 20U} : Ahead{4'096, 2U << 20U};
}

constexpr Duration minFragmentTimeout{10'000}, maxFragmentTimeout{1'000'000};
constexpr Duration minReordering{1'000};
// A reply waits for more pieces, but not so long that the sender's timeout passes, and not when its smallest window is full.
constexpr Duration maxReplyDelay = minFragmentTimeout / 2;
constexpr std::size_t bytesPerReply = 1'500;
constexpr Duration slowPieceInterval{1'000};

} // namespace

bool isForStream(const Message& message)
{
    return std::visit(Overloaded{[](const AppendEntries& m) { return !m.entries.empty(); },
                                 [](const InstallSnapshot& m) { return m.data.length > 0; },
                                 [](const Forward&) { return true; },
                                 [](const ForwardResult&) { return true; },
                                 [](const auto&) { return false; }},
                      message);
}

// ---------------------------------------------------------------- messages

FragmentSender::FragmentSender(std::uint64_t stream, std::size_t pieceBytes, bool packs)
    : m_stream(stream)
    , m_pieceBytes(pieceBytes)
    , m_packs(packs)
    , m_window(pieceBytes, maxAhead(packs).bytes / 2)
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
    return m_held.contains(identityOf(message));
}

void FragmentSender::limitHeartbeat(AppendEntries& heartbeat) const
{
    const std::deque<Queued>& ofLog = m_lanes[0].messages;
    const auto ahead = std::ranges::find_if(ofLog, [&heartbeat](const Queued& queued) {
        const Identity& identity = queued.identity;
        return identity.kind == MessageKind::AppendEntries && identity.term == heartbeat.term
            && identity.place < heartbeat.prevLogIndex.value();
    });
    if (ahead == ofLog.end())
        return;
    heartbeat.prevLogIndex = Index(ahead->identity.place);
    heartbeat.prevLogTerm = ahead->prevLogTerm;
    heartbeat.leaderCommit = std::min(heartbeat.leaderCommit, heartbeat.prevLogIndex);
}

void FragmentSender::push(const Message& message, std::string encoded, Time now)
{
    if (m_queuedBytes + encoded.size() > maxQueuedBytes)
        return;
    if (m_queuedBytes == 0)
        m_progressAt = now;
    m_queuedBytes += encoded.size();
    Lane& lane = m_lanes[isFromLeader(message) ? 0 : 1];
    const auto* request = std::get_if<AppendEntries>(&message);
    lane.messages.push_back({*m_held.insert(identityOf(message)),
                             request != nullptr ? request->prevLogTerm : Term(), std::move(encoded)});
}

FragmentSender::Piece FragmentSender::cutPiece()
{
    Piece piece;
    while (isWaiting() && piece.data.size() < m_pieceBytes && !piece.done) {
        if (m_offset == 0)
            m_lane = !m_lanes[1].isWaiting() || (m_lanes[0].isWaiting() && m_logLead < 0) ? 0 : 1;
        Lane& lane = m_lanes[m_lane];
        Queued& queued = lane.messages[lane.cut];
        const std::size_t size = std::min(m_pieceBytes - piece.data.size(), queued.bytes.size() - m_offset);
        piece.data.append(queued.bytes, m_offset, size);
        m_offset += size;
        if (m_lanes[1 - m_lane].isWaiting())
            m_logLead += static_cast<std::int64_t>(size) * (m_lane == 0 ? 1 : -1);
        if (m_offset < queued.bytes.size())
            continue;
        m_offset = 0;
        std::string().swap(queued.bytes);
        queued.end = m_base + m_pieces.size() + 1;
        ++lane.cut;
        piece.done = !m_packs;
    }
    return piece;
}

// The next piece gets a new number, so that no late reply can acknowledge it.
void FragmentSender::dropAll()
{
    m_base += m_pieces.size() + 1;
    m_pieces.clear();
    m_order.clear();
    m_lanes = {};
    m_held.clear();
    m_offset = m_queuedBytes = m_inFlight = 0;
    m_probes = 0;
}

// ---------------------------------------------------------------- pieces

FragmentSender::Piece* FragmentSender::unacknowledged(std::uint64_t number)
{
    const bool isSent = number >= m_base && number - m_base < m_pieces.size();
    return isSent && m_pieces[number - m_base].round != 0 ? &m_pieces[number - m_base] : nullptr;
}

void FragmentSender::release(Piece& piece)
{
    const std::size_t bytes = std::exchange(piece, {}).data.size();
    m_inFlight -= bytes;
    m_queuedBytes -= bytes;
}

void FragmentSender::acknowledge(const wire::FragmentReceived& reply, Time now)
{
    if (reply.stream != m_stream || reply.round > m_round)
        return;
    m_quietSince = now;
    m_probes = 0;
    const std::size_t inFlight = m_inFlight;
    std::optional<Duration> roundTrip;
    if (const Piece* piece = unacknowledged(reply.number); piece != nullptr && piece->round == reply.round)
        roundTrip = std::max(now - piece->sentAt - reply.delay, Duration(1));
    if (reply.round > m_answeredRound) {
        m_answeredRound = reply.round;
        m_answeredAfter = roundTrip.value_or(m_answeredAfter);
    }
    for (std::uint64_t back = 0; back <= reply.before && unacknowledged(reply.number - back) != nullptr;
         ++back)
        release(*unacknowledged(reply.number - back));
    for (; !m_pieces.empty() && (m_base < reply.next || m_pieces.front().round == 0); ++m_base) {
        release(m_pieces.front());
        m_pieces.pop_front();
        m_progressAt = now;
    }
    if (roundTrip) {
        measure(*roundTrip);
        m_window.acknowledged(*roundTrip, reply.round, inFlight - m_inFlight, inFlight);
    }
    for (Lane& lane : m_lanes) {
        for (; lane.cut > 0 && lane.messages.front().end <= m_base; --lane.cut) {
            m_held.erase(m_held.find(lane.messages.front().identity));
            lane.messages.pop_front();
        }
    }
}

// As TCP does (RFC 6298).
void FragmentSender::measure(Duration roundTrip)
{
    const Duration before = m_roundTrip.value_or(roundTrip);
    m_deviation = m_roundTrip ? (3 * m_deviation + std::chrono::abs(before - roundTrip)) / 4 : roundTrip / 2;
    m_roundTrip = (7 * before + roundTrip) / 8;
    m_timeout = std::min(*m_roundTrip + 4 * m_deviation + minFragmentTimeout, maxFragmentTimeout);
}

// A piece counts as lost only if a later one has arrived, and it is clearly slower than that one (RFC 8985). Silence may just
// mean that one of the two nodes is busy, and repeating everything would make that worse. So then a single piece asks, at
// growing intervals.
Time FragmentSender::repeatAt(const Piece& piece) const
{
    if (piece.round < m_answeredRound)
        return piece.sentAt + std::max(m_answeredAfter, m_roundTrip.value_or(m_timeout))
            + std::max(4 * m_deviation, minReordering);
    return std::max(piece.sentAt, m_quietSince) + m_timeout * (1 + m_probes);
}

wire::Fragment FragmentSender::stamp(std::uint64_t number, Time now)
{
    Piece& piece = m_pieces[number - m_base];
    piece.sentAt = now;
    piece.round = ++m_round;
    m_order.push_back(number);
    return {m_stream, number, m_base, piece.done, piece.data, m_round, m_packs};
}

void FragmentSender::transmit(Time now, const std::function<void(wire::Fragment)>& send)
{
    if (m_queuedBytes > 0 && now - m_progressAt >= patience)
        dropAll();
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
            m_window.lost(piece->data.size(), piece->round, m_round);
        }
        send(stamp(m_order.front(), now));
    }
    if (!isWaiting())
        return;
    m_window.beforeSending(now, m_inFlight, m_round);
    const Ahead ahead = maxAhead(m_packs);
    while (isWaiting() && m_window.hasRoom(m_inFlight)
           && m_pieces.size() < std::min(ahead.pieces, ahead.bytes / m_pieceBytes)) {
        m_pieces.push_back(cutPiece());
        m_inFlight += m_pieces.back().data.size();
        send(stamp(m_base + m_pieces.size() - 1, now));
    }
}

std::optional<Time> FragmentSender::deadline() const
{
    if (m_queuedBytes == 0)
        return std::nullopt;
    const Time givesUp = m_progressAt + patience;
    return m_order.empty() ? givesUp : std::min(givesUp, repeatAt(m_pieces[m_order.front() - m_base]));
}

// ---------------------------------------------------------------- the receiver

std::optional<wire::FragmentReceived> FragmentReceiver::take(wire::Fragment fragment, Time now,
                                                             std::vector<std::string>& messages)
{
    // The sender has given up, or one of the two has restarted. If that was within a message, its rest does not decode.
    if (fragment.stream != m_stream || fragment.first > m_next) {
        *this = {};
        m_stream = fragment.stream;
        m_next = fragment.first;
    }
    const std::uint64_t number = fragment.number, round = fragment.round;
    const std::size_t bytes = fragment.data.size();
    const bool isPacked = fragment.isPacked, isInOrder = number == m_next && m_early.empty();
    const std::optional<wire::FragmentReceived> ofFormerRow =
        number != m_rowEnd ? takeReply(now) : std::nullopt;
    if (number == m_next) {
        join(fragment, messages);
    } else if (number > m_next && !m_early.contains(number)) {
        if (number - m_next >= maxAhead(isPacked).pieces || m_earlyBytes + bytes > maxAhead(isPacked).bytes)
            return ofFormerRow;
        m_earlyBytes += bytes;
        m_early.emplace(number, std::move(fragment));
    }
    for (; !m_early.empty() && m_early.begin()->first == m_next; m_early.erase(m_early.begin())) {
        m_earlyBytes -= m_early.begin()->second.data.size();
        join(m_early.begin()->second, messages);
    }
    if (!isPacked)
        return wire::FragmentReceived{m_stream, number, m_next, round};
    if (std::exchange(m_rowEnd, number + 1) != number)
        m_rowFirst = number;
    const Owed before = m_owed.value_or(Owed{.dueAt = now + maxReplyDelay});
    // On a slow link, each full piece gets its reply, so that the sender sees a queue of even one piece.
    const std::size_t enough = now - m_repliedAt >= slowPieceInterval ? bytesPerReply / 2 : bytesPerReply;
    const bool mayWait = isInOrder && before.bytes + bytes < enough;
    m_owed = {round, now, mayWait ? before.dueAt : now, before.bytes + bytes};
    return ofFormerRow;
}

void FragmentReceiver::join(const wire::Fragment& piece, std::vector<std::string>& messages)
{
    ++m_next;
    std::string_view rest = piece.data;
    do {
        const std::size_t end = piece.isPacked ? rest.find('\n') : std::string_view::npos;
        const std::string_view part = rest.substr(0, end);
        m_isTooLarge = m_isTooLarge || m_message.size() + part.size() > wire::largestMessage;
        if (!m_isTooLarge)
            m_message += part;
        if (end == std::string_view::npos && !piece.done)
            return;
        std::string whole = std::exchange(m_message, {});
        if (!std::exchange(m_isTooLarge, false))
            messages.push_back(std::move(whole));
        rest.remove_prefix(std::min(part.size() + 1, rest.size()));
    } while (!rest.empty());
}

std::optional<wire::FragmentReceived> FragmentReceiver::takeReply(Time now)
{
    const std::optional<Owed> owed = std::exchange(m_owed, std::nullopt);
    if (!owed)
        return std::nullopt;
    m_repliedAt = now;
    return wire::FragmentReceived{
        m_stream, m_rowEnd - 1, m_next, owed->round, true, m_rowEnd - 1 - m_rowFirst, now - owed->receivedAt};
}

std::optional<wire::FragmentReceived> FragmentReceiver::dueReply(Time now)
{
    return m_owed && m_owed->dueAt <= now ? takeReply(now) : std::nullopt;
}

std::optional<Time> FragmentReceiver::deadline() const
{
    return m_owed ? std::optional(m_owed->dueAt) : std::nullopt;
}

} // namespace raft
