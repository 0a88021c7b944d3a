// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/replica/committedlog.h"

#include <functional>
#include <map>

namespace raft {

// Hands committed entries to subscribers, in order and once each. Every subscription ends with one rejection.
class Subscriptions {
public:
    using Receiver = std::function<void(const Answer&)>;
    // The bytesOf() of the batches that a subscriber has not begun to work on. Call deliver() when it has fallen.
    using Backlog = std::function<std::size_t()>;

    static constexpr std::size_t batchBytes = 256U << 10U; // of its values, so that no callback takes long
    static constexpr std::size_t farBehindBytes = 1U << 20U;
    static std::size_t bytesOf(const RequestAccepted& batch); // about what it takes in memory

    void add(std::uint64_t id, Index from, Receiver receiver, Backlog backlog);
    void end(std::uint64_t id, const Why& reason);
    void endAll(const Why& reason);
    // Delivers a few batches to each subscriber. True if one of them can take more.
    // `restoredAs` is the identity of a cluster that a restore has made, and otherwise empty.
    bool deliver(const CommittedLog& committed, const Log& log, Index applied, std::string_view restoredAs);

private:
    struct Subscriber {
        Index next;
        Receiver receiver;
        Backlog backlog;                        // null: it never has one
        std::optional<Index> compactedBefore{}; // It has asked for all that was left up to here.
    };

    static bool hasRoom(const Subscriber& subscriber, const Log& log);
    static std::optional<RequestAccepted> nextBatch(Subscriber& subscriber, const CommittedLog& committed,
                                                    const Log& log, Index applied);

    std::map<std::uint64_t, Subscriber> m_subscribers;
};

} // namespace raft
