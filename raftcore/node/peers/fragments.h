// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/peers/sendwindow.h"
#include "raftcore/wire/link.h"

#include <deque>
#include <functional>
#include <map>

namespace raft {

// Carries messages that exceed a datagram to one peer, in order. Raft's own retries would hardly ever get a thousand
// pieces through together, so each piece is acknowledged and repeated by itself. When the peer stops answering, the
// messages are dropped, like any lost datagram. It has no clock or socket of its own.
class FragmentSender {
public:
    static constexpr std::size_t maxQueuedBytes = 64U << 20U;
    static constexpr Duration patience{3'000'000}; // without progress

    FragmentSender(std::uint64_t stream, std::size_t pieceBytes);

    // True if a message like this one is still on its way, so that sending it again would be a waste.
    bool holds(const Message& message) const;
    // Entries must not overtake earlier ones that wait here, or the follower would reject them; true says to push()
    // them. A heartbeat must not wait, so it is changed to ask only for the log before the waiting entries.
    bool keepOrder(Message& message) const;
    void push(const Message& message, std::string encoded, Time now);

    void acknowledge(const wire::FragmentReceived& reply, Time now);
    void startOver(Time now); // the peer has restarted, and has lost the pieces that it acknowledged
    // Sends what is due. Call it after push() and acknowledge(), and at deadline().
    void transmit(Time now, const std::function<void(const wire::Fragment&)>& send);
    std::optional<Time> deadline() const;
    std::size_t queuedBytes() const { return m_queuedBytes; }

private:
    struct Identity {
        MessageKind kind{};
        Term term;
        std::uint64_t place = 0, extent = 0; // prevLogIndex and number of entries, or their like
        friend bool operator==(const Identity&, const Identity&) = default;
    };
    struct Queued {
        Identity identity;
        Term prevLogTerm;
        std::string bytes;
        std::uint64_t first = 0, end = 0; // the numbers of its pieces
    };
    struct Piece {
        Time sentAt{};
        std::uint64_t round = 0;
        bool isAcknowledged = false;
    };

    static Identity identityOf(const Message& message);
    Piece* unacknowledged(std::uint64_t number);
    wire::Fragment stamp(std::uint64_t number, Time now);
    Time repeatAt(const Piece& piece) const;
    void measure(Duration roundTrip);
    void forgetPieces();

    std::uint64_t m_stream;
    std::size_t m_pieceBytes;
    std::deque<Queued> m_queue;
    std::size_t m_queuedBytes = 0;
    std::uint64_t m_base = 0;          // the receiver has all pieces before this one
    std::deque<Piece> m_pieces;        // that were sent, from m_base on
    std::deque<std::uint64_t> m_order; // in which they were sent last
    std::size_t m_inFlight = 0;        // pieces
    SendWindow m_window;
    std::optional<Duration> m_roundTrip;
    Duration m_deviation{}, m_timeout{100'000};
    std::uint64_t m_round = 0, m_answeredRound = 0;
    Time m_progressAt{}, m_quietSince{};
    int m_probes = 0; // since the last reply
};

// Joins one peer's fragments. It holds one unfinished message and a window of pieces that came early.
class FragmentReceiver {
public:
    // Appends the messages that are now complete. No reply: the piece was not kept.
    std::optional<wire::FragmentReceived> take(wire::Fragment fragment, std::vector<std::string>& messages);
    std::size_t heldBytes() const { return m_message.size() + m_earlyBytes; }

private:
    std::uint64_t m_stream = 0, m_next = 0;
    std::string m_message;
    bool m_isTooLarge = false;
    std::map<std::uint64_t, wire::Fragment> m_early;
    std::size_t m_earlyBytes = 0;
};

} // namespace raft
