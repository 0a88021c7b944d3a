// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/fields.h"
#include "raftcore/consensus/types.h"

#include <string>

// Members and the transfer of leadership (dissertation §3.10, §4).
namespace raft::why {

struct TransferAsked { // dissertation §3.10: the leader asked this node to take over
    static constexpr std::string_view code = "transfer-asked";
    NodeId leader;
    Term term;
    template <class T = TransferAsked>
    static constexpr auto fields()
    {
        return std::tuple{Field{"leader", &T::leader},
                          Field{"term", &T::term}};
    }
    friend bool operator==(const TransferAsked&, const TransferAsked&) = default;
};

struct Transferring { // no new entries while leadership is handed over
    static constexpr std::string_view code = "transferring";
    NodeId to;
    template <class T = Transferring>
    static constexpr auto fields() { return std::tuple{Field{"to", &T::to}}; }
    friend bool operator==(const Transferring&, const Transferring&) = default;
};

struct NotCaughtUp { // it does not hold the whole log
    static constexpr std::string_view code = "not-caught-up";
    NodeId peer;
    Index match;
    Index last;
    template <class T = NotCaughtUp>
    static constexpr auto fields()
    {
        return std::tuple{Field{"peer", &T::peer},
                          Field{"match", &T::match},
                          Field{"last", &T::last}};
    }
    friend bool operator==(const NotCaughtUp&, const NotCaughtUp&) = default;
};

struct LeaderUnknown { // dissertation §3.10: a follower obeys TimeoutNow only from the leader that it knows
    static constexpr std::string_view code = "leader-unknown";
    NodeId from;
    template <class T = LeaderUnknown>
    static constexpr auto fields() { return std::tuple{Field{"from", &T::from}}; }
    friend bool operator==(const LeaderUnknown&, const LeaderUnknown&) = default;
};

struct RestOnItsWay { // dissertation §3.10: the target of a transfer lacks entries, and all of them have been sent
    static constexpr std::string_view code = "rest-on-its-way";
    NodeId peer;
    Index match;
    Index last;
    template <class T = RestOnItsWay>
    static constexpr auto fields()
    {
        return std::tuple{Field{"peer", &T::peer},
                          Field{"match", &T::match},
                          Field{"last", &T::last}};
    }
    friend bool operator==(const RestOnItsWay&, const RestOnItsWay&) = default;
};

struct TransferEnded { // another leader took over
    static constexpr std::string_view code = "transfer-ended";
    NodeId leader;
    Term term;
    template <class T = TransferEnded>
    static constexpr auto fields()
    {
        return std::tuple{Field{"leader", &T::leader},
                          Field{"term", &T::term}};
    }
    friend bool operator==(const TransferEnded&, const TransferEnded&) = default;
};

struct Aborted { // a person or script took it back
    static constexpr std::string_view code = "aborted";
    std::string exception{}; // what the subscriber has thrown, if that has ended its subscription
    static constexpr auto fields() { return std::tuple<>{}; }
    friend bool operator==(const Aborted&, const Aborted&) = default;
};

struct ChangePending { // one change of members at a time: the one before is not committed yet
    static constexpr std::string_view code = "change-pending";
    Index index;
    Index commitIndex;
    template <class T = ChangePending>
    static constexpr auto fields()
    {
        return std::tuple{Field{"index", &T::index},
                          Field{"commitIndex", &T::commitIndex}};
    }
    friend bool operator==(const ChangePending&, const ChangePending&) = default;
};

struct NoCommitInTerm { // no entry of the own term is committed yet
    static constexpr std::string_view code = "no-commit-in-term";
    Term term;
    Index commitIndex;
    template <class T = NoCommitInTerm>
    static constexpr auto fields()
    {
        return std::tuple{Field{"term", &T::term},
                          Field{"commitIndex", &T::commitIndex}};
    }
    friend bool operator==(const NoCommitInTerm&, const NoCommitInTerm&) = default;
};

struct BadMembers { // this set of members cannot be
    static constexpr std::string_view code = "bad-members";
    std::string detail;
    template <class T = BadMembers>
    static constexpr auto fields() { return std::tuple{Field{"detail", &T::detail}}; }
    friend bool operator==(const BadMembers&, const BadMembers&) = default;
};

struct CatchUpFailed { // dissertation §4.2.1: a new member did not catch up in time
    static constexpr std::string_view code = "catch-up-failed";
    NodeId peer;
    std::uint64_t rounds{};
    Duration took{};
    template <class T = CatchUpFailed>
    static constexpr auto fields()
    {
        return std::tuple{Field{"peer", &T::peer},
                          Field{"rounds", &T::rounds},
                          Field{"tookUs", &T::took}};
    }
    friend bool operator==(const CatchUpFailed&, const CatchUpFailed&) = default;
};

struct CaughtUp { // dissertation §4.2.1: the last round took less than an election timeout
    static constexpr std::string_view code = "caught-up";
    NodeId peer;
    std::uint64_t rounds{};
    Duration took{};
    template <class T = CaughtUp>
    static constexpr auto fields()
    {
        return std::tuple{Field{"peer", &T::peer},
                          Field{"rounds", &T::rounds},
                          Field{"tookUs", &T::took}};
    }
    friend bool operator==(const CaughtUp&, const CaughtUp&) = default;
};

struct ConfigurationChanged { // the configuration at this index says so
    static constexpr std::string_view code = "configuration-changed";
    Index index;
    template <class T = ConfigurationChanged>
    static constexpr auto fields() { return std::tuple{Field{"index", &T::index}}; }
    friend bool operator==(const ConfigurationChanged&, const ConfigurationChanged&) = default;
};

struct NotMember { // dissertation §4.2.2: the committed configuration does not hold this leader
    static constexpr std::string_view code = "not-member";
    Index index;
    template <class T = NotMember>
    static constexpr auto fields() { return std::tuple{Field{"index", &T::index}}; }
    friend bool operator==(const NotMember&, const NotMember&) = default;
};

struct Asked { // a person or script asked for it
    static constexpr std::string_view code = "asked";
    static constexpr auto fields() { return std::tuple<>{}; }
    friend bool operator==(const Asked&, const Asked&) = default;
};

} // namespace raft::why
