// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/peers/sendwindow.h"
#include "raftcore/wire/link.h"

#include <array>
#include <deque>
#include <functional>
#include <map>
#include <set>

namespace raft {

inline bool isFromLeader(const Message& message)
{
    return std::holds_alternative<AppendEntries>(message) || std::holds_alternative<InstallSnapshot>(message);
}

// Whether a message goes through the FragmentSender even if it fits a datagram. Votes, heartbeats and the replies to a
// leader do not, because they must never wait.
bool isForStream(const Message& message);

// Carries messages to one peer, in order, and as fast as the link allows. Each piece is acknowledged and repeated by
// itself, so a loss costs one piece, and not all that Raft has sent since. When the peer stops answering, the messages
// are dropped, like any lost datagram. It has no clock or socket of its own.
class FragmentSender {
public:
    static constexpr std::size_t maxQueuedBytes = 64U << 20U;
    static constexpr Duration patience{3'000'000}; // without progress

    FragmentSender(std::uint64_t stream, std::size_t pieceBytes, bool packs); // see wire::Fragment

    bool packs() const { return m_packs; }
    // True if a message like this one is still on its way, so that sending it again would be a waste.
    bool holds(const Message& message) const;
    // A heartbeat overtakes the entries that are on their way. It must ask only for the log before them, or the follower
    // would reject it.
    void limitHeartbeat(AppendEntries& heartbeat) const;
    void push(const Message& message, std::string encoded, Time now);

    void acknowledge(const wire::FragmentReceived& reply, Time now);
    void peerHeard() { m_probes = 0; }
    // Sends what is due. Call it after push() and acknowledge(), and at deadline().
    void transmit(Time now, const std::function<void(wire::Fragment)>& send);
    std::optional<Time> deadline() const;
    std::size_t queuedBytes() const { return m_queuedBytes; }
    std::size_t windowBytes() const { return m_window.bytes(); }

private:
    struct Identity {
        MessageKind kind{};
        Term term;
        std::uint64_t place = 0, extent = 0; // prevLogIndex and number of entries, or their like
        friend auto operator<=>(const Identity&, const Identity&) = default;
    };
    struct Queued {
        Identity identity;
        Term prevLogTerm;
        std::string bytes;     // until all are in pieces
        std::uint64_t end = 0; // then the number after its last piece
    };
    // The log has one lane, and clients' requests and results have the other. So a follower that is far behind gets its
    // results in time.
    struct Lane {
        std::deque<Queued> messages;
        std::size_t cut = 0; // how many of them, from the front, are in pieces
        bool isWaiting() const { return cut < messages.size(); }
    };
    struct Piece {
        std::string data;
        bool done = false;
        Time sentAt{};
        std::uint64_t round = 0; // 0 once it is acknowledged
    };

    static Identity identityOf(const Message& message);
    bool isWaiting() const { return m_lanes[0].isWaiting() || m_lanes[1].isWaiting(); }
    Piece cutPiece();
    Piece* unacknowledged(std::uint64_t number);
    void release(Piece& piece);
    wire::Fragment stamp(std::uint64_t number, Time now);
    Time repeatAt(const Piece& piece) const;
    void measure(Duration roundTrip);
    void dropAll();

    std::uint64_t m_stream;
    std::size_t m_pieceBytes;
    bool m_packs;
    std::array<Lane, 2> m_lanes;
    std::size_t m_lane = 0, m_offset = 0; // of the message that is being cut
    std::int64_t m_logLead = 0;           // how much more the first lane has sent while the other was waiting
    std::multiset<Identity> m_held;
    std::size_t m_queuedBytes = 0; // that are not acknowledged

    std::uint64_t m_base = 0;          // the receiver has all pieces before this one
    std::deque<Piece> m_pieces;        // that were sent, from m_base on
    std::deque<std::uint64_t> m_order; // in which they were sent last
    std::size_t m_inFlight = 0;        // bytes
    SendWindow m_window;
    std::optional<Duration> m_roundTrip;
    Duration m_deviation{}, m_timeout{100'000};
    std::uint64_t m_round = 0, m_answeredRound = 0;
    Duration m_answeredAfter{}; // the round trip of m_answeredRound
    Time m_progressAt{}, m_quietSince{};
    int m_probes = 0; // since the peer was last heard
};

// Joins one peer's fragments. It holds one unfinished message and a window of pieces that came early.
class FragmentReceiver {
public:
    // Appends the messages that are now complete. The reply must be sent at once, and may be to earlier pieces.
    std::optional<wire::FragmentReceived> take(wire::Fragment fragment, Time now,
                                               std::vector<std::string>& messages);
    // One reply serves the packed pieces that have come in a row. Call this when no more wait, and at deadline().
    std::optional<wire::FragmentReceived> dueReply(Time now);
    std::optional<Time> deadline() const;
    std::size_t heldBytes() const { return m_message.size() + m_earlyBytes; }

private:
    struct Owed {
        std::uint64_t round = 0; // of the last piece
        Time receivedAt{}, dueAt{};
        std::size_t bytes = 0;
    };

    void join(const wire::Fragment& piece, std::vector<std::string>& messages);
    std::optional<wire::FragmentReceived> takeReply(Time now);

    std::uint64_t m_stream = 0, m_next = 0;
    std::string m_message;
    bool m_isTooLarge = false;
    std::map<std::uint64_t, wire::Fragment> m_early;
    std::size_t m_earlyBytes = 0;
    std::uint64_t m_rowFirst = 0, m_rowEnd = 0; // the pieces that have last come in a row
    std::optional<Owed> m_owed;
    Time m_repliedAt{};
};

} // namespace raft
