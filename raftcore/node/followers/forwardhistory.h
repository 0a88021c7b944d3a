// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/message.h"

#include <deque>
#include <map>
#include <optional>
#include <string>

namespace raft {

// What a node did with the appends that other nodes passed on to it, so that a doubled or late datagram is
// recognised and never appended twice. It keeps the answers to the newest `capacity` of a sender. Of older ones, it keeps
// only what the sender cannot learn from its own log: which never arrived, and which were refused. Each disk of a sender
// has a history of its own: a new one may number as the old one did.
class ForwardHistory {
public:
    static constexpr std::size_t capacity = 1024;
    static constexpr std::size_t olderCapacity = 32'768; // of gaps, and of refusals; it covers a second at full load

    enum class Standing {
        New,      // it is now known, and pending
        Pending,  // known, and not answered yet
        Answered, // answer() has what was said
        Outdated, // of an earlier incarnation of the sender, or forgotten
    };
    static constexpr std::size_t disks = 8; // of one sender that are remembered

    // Whose forward it is. `disk` may stay empty where incarnations count on over all disks of a node.
    struct Sender {
        NodeId node;
        std::string disk;
        friend auto operator<=>(const Sender&, const Sender&) = default;
    };
    // Releases up to 0.8.0 did not keep the older ones.
    Standing meet(const Sender& sender, Incarnation incarnation, std::uint64_t request, bool keepsOlder = true);
    bool isNew(const Sender& sender, Incarnation incarnation, std::uint64_t request) const; // as meet() would say
    void setAnswer(const Sender& sender, Incarnation incarnation, ForwardResult answer, std::uint64_t round = 0);
    const ForwardResult* answer(const Sender& sender, std::uint64_t request) const;
    // The answer that the sender still lacked in the leader's round `lackedIn`, unless it may have been on its way then.
    // It counts as sent again in `round`.
    const ForwardResult* lostAnswer(const Sender& sender, Incarnation incarnation, std::uint64_t request,
                                    std::uint64_t lackedIn, std::uint64_t round);

private:
    struct Known {
        std::optional<ForwardResult> answer;
        std::uint64_t sentIn = 0; // the leader's round
    };
    struct Run {
        Incarnation incarnation;
        std::uint64_t forgotten = 0; // all requests up to this one, but those in the gaps
        std::map<std::uint64_t, Known> known{};
        std::uint64_t since = 0; // the disks were met in this order
        std::map<std::uint64_t, std::uint64_t> gaps{}; // the first request of each, by its last
        std::map<std::uint64_t, Known> refusals{};     // among the forgotten
        bool keepsOlder = true;

        bool isInGap(std::uint64_t request) const;
        void fillGap(std::uint64_t request);
        void forgetOldest();
        void keepIfRefused(std::uint64_t request, Known what);
    };
    Run& runOf(const Sender& sender);

    std::map<Sender, Run> m_senders;
    std::uint64_t m_met = 0;
};

} // namespace raft
