// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/fields.h"
#include "raftcore/consensus/types.h"

#include <string>

// Requests of clients: why one was refused, or its outcome is not known.
namespace raft::why {

struct NoLeader { // no leader was found in time
    static constexpr std::string_view code = "no-leader";
    Duration waited{};
    template <class T = NoLeader>
    static constexpr auto fields() { return std::tuple{Field{"waitedUs", &T::waited}}; }
    friend bool operator==(const NoLeader&, const NoLeader&) = default;
};

struct NotLeader { // the asked node does not lead (any more)
    static constexpr std::string_view code = "not-leader";
    NodeId leader;
    template <class T = NotLeader>
    static constexpr auto fields() { return std::tuple{Field{"leader", &T::leader}}; }
    friend bool operator==(const NotLeader&, const NotLeader&) = default;
};

struct LogMoved { // the log does not end where the client expected
    static constexpr std::string_view code = "log-moved";
    Index expectedIndex;
    Term expectedTerm;
    Index lastIndex;
    Term lastTerm;
    template <class T = LogMoved>
    static constexpr auto fields()
    {
        return std::tuple{Field{"expectedIndex", &T::expectedIndex},
                          Field{"expectedTerm", &T::expectedTerm},
                          Field{"lastIndex", &T::lastIndex},
                          Field{"lastTerm", &T::lastTerm}};
    }
    friend bool operator==(const LogMoved&, const LogMoved&) = default;
};

struct TooLarge { // the batch does not fit a datagram
    static constexpr std::string_view code = "too-large";
    std::uint64_t bytes{};
    std::uint64_t limit{};
    template <class T = TooLarge>
    static constexpr auto fields()
    {
        return std::tuple{Field{"bytes", &T::bytes},
                          Field{"limit", &T::limit}};
    }
    friend bool operator==(const TooLarge&, const TooLarge&) = default;
};

struct Overloaded { // too much is waiting to be committed
    static constexpr std::string_view code = "overloaded";
    std::uint64_t waitingBytes{};
    std::uint64_t limit{};
    std::uint64_t bytes{}; // of the request
    template <class T = Overloaded>
    static constexpr auto fields()
    {
        return std::tuple{Field{"waitingBytes", &T::waitingBytes},
                          Field{"limit", &T::limit},
                          Field{"bytes", &T::bytes}};
    }
    friend bool operator==(const Overloaded&, const Overloaded&) = default;
};

struct TimedOut { // no answer in time; it may still happen
    static constexpr std::string_view code = "timed-out";
    Duration waited{};
    template <class T = TimedOut>
    static constexpr auto fields() { return std::tuple{Field{"waitedUs", &T::waited}}; }
    friend bool operator==(const TimedOut&, const TimedOut&) = default;
};

struct OutOfOrder { // a later append at the same node has taken effect, so this one must not
    static constexpr std::string_view code = "out-of-order";
    static constexpr auto fields() { return std::tuple{}; }
    friend bool operator==(const OutOfOrder&, const OutOfOrder&) = default;
};

struct Overwritten { // another leader's entry was committed in its place
    static constexpr std::string_view code = "overwritten";
    Index index;
    Term term;
    template <class T = Overwritten>
    static constexpr auto fields()
    {
        return std::tuple{Field{"index", &T::index},
                          Field{"term", &T::term}};
    }
    friend bool operator==(const Overwritten&, const Overwritten&) = default;
};

struct NodeDown { // the asked node is not running
    static constexpr std::string_view code = "node-down";
    static constexpr auto fields() { return std::tuple<>{}; }
    friend bool operator==(const NodeDown&, const NodeDown&) = default;
};

struct NodeStopped { // the asked node stopped before it could answer
    static constexpr std::string_view code = "node-stopped";
    static constexpr auto fields() { return std::tuple<>{}; }
    friend bool operator==(const NodeStopped&, const NodeStopped&) = default;
};

struct NotCommitted { // the range reaches beyond what is known to be committed
    static constexpr std::string_view code = "not-committed";
    Index to;
    Index commitIndex;
    template <class T = NotCommitted>
    static constexpr auto fields()
    {
        return std::tuple{Field{"to", &T::to},
                          Field{"commitIndex", &T::commitIndex}};
    }
    friend bool operator==(const NotCommitted&, const NotCommitted&) = default;
};

struct BadRequest { // the request cannot be served as it is
    static constexpr std::string_view code = "bad-request";
    enum class Cause : std::uint8_t {
        Invalid, // The request itself is wrong.
        LogFull, // It can succeed after a trim.
        Trimmed, // A trim, a snapshot or a restore has removed an entry that it needs.
    };
    std::string detail;
    Cause cause = Cause::Invalid; // Recordings leave it out.
    template <class T = BadRequest>
    static constexpr auto fields() { return std::tuple{Field{"detail", &T::detail}}; }
    friend bool operator==(const BadRequest&, const BadRequest&) = default;
};

struct SessionUnknown { // dissertation §6.3: the session has expired or was never opened: not executed
    static constexpr std::string_view code = "session-unknown";
    Index session;
    // An embedded cluster was restored after the session began, so batches that were accepted in it may be gone.
    bool endedByRestore = false;
    template <class T = SessionUnknown>
    static constexpr auto fields() { return std::tuple{Field{"session", &T::session}}; }
    friend bool operator==(const SessionUnknown&, const SessionUnknown&) = default;
};

struct LeaseExpired { // the leader is not sure enough of its majority
    static constexpr std::string_view code = "lease-expired";
    Duration since{};
    template <class T = LeaseExpired>
    static constexpr auto fields() { return std::tuple{Field{"sinceUs", &T::since}}; }
    friend bool operator==(const LeaseExpired&, const LeaseExpired&) = default;
};

struct LeaderChanged { // leadership changed before the read was confirmed
    static constexpr std::string_view code = "leader-changed";
    Term term;
    template <class T = LeaderChanged>
    static constexpr auto fields() { return std::tuple{Field{"term", &T::term}}; }
    friend bool operator==(const LeaderChanged&, const LeaderChanged&) = default;
};

struct TooManyWaiting { // so many requests, or reads, wait for their answers already
    static constexpr std::string_view code = "too-many-waiting";
    std::uint64_t waiting{};
    std::uint64_t limit{};
    template <class T = TooManyWaiting>
    static constexpr auto fields()
    {
        return std::tuple{Field{"waiting", &T::waiting},
                          Field{"limit", &T::limit}};
    }
    friend bool operator==(const TooManyWaiting&, const TooManyWaiting&) = default;
};

struct Retried { // the outcome was unknown: the client asks again, with the same serial
    static constexpr std::string_view code = "retried";
    std::uint64_t attempt{};
    template <class T = Retried>
    static constexpr auto fields() { return std::tuple{Field{"attempt", &T::attempt}}; }
    friend bool operator==(const Retried&, const Retried&) = default;
};

} // namespace raft::why
