// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/committedlog.h"

#include <functional>
#include <map>

namespace raft {

// Hands committed entries to subscribers, in order and once each. Every subscription ends with one rejection.
class Subscriptions {
public:
    using Receiver = std::function<void(const Answer&)>;

    void add(std::uint64_t id, Index from, Receiver receiver);
    void end(std::uint64_t id, const Why& reason);
    void endAll(const Why& reason);
    // Delivers one batch to each subscriber. True if one of them is still behind.
    // `restoredAs` is the identity of a cluster that a restore has made, and otherwise empty.
    bool deliver(const CommittedLog& committed, const Log& log, Index applied, std::string_view restoredAs);

private:
    struct Subscriber {
        Index next;
        Receiver receiver;
        std::optional<Index> compactedBefore{}; // It has asked for all that was left up to here.
    };
    std::map<std::uint64_t, Subscriber> m_subscribers;
};

} // namespace raft
