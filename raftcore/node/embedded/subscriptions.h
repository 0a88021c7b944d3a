// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/embedded/feed.h"
#include "raftcore/node/operations/operatorlog.h"
#include "raftcore/node/replica/committedlog.h"

#include <map>

namespace raft {

// Puts committed entries into the subscribers' feeds, in order and once each.
class Subscriptions {
public:
    explicit Subscriptions(OperatorLog& log) : m_log(log) { }

    void add(std::uint64_t id, Index from, std::shared_ptr<Feed> feed);
    void end(std::uint64_t id, const Why& reason);
    // Ends those that have got the entries up to `last`, or all.
    void endAll(const Why& reason, Index last = {});
    // Delivers a few batches to each subscriber. True if one of them can take more.
    // `restoredAs` is the identity of a cluster that a restore has made, and otherwise empty.
    bool deliver(const CommittedLog& committed, const Log& log, Index applied, std::string_view restoredAs);

private:
    struct Subscriber {
        Index next;
        std::shared_ptr<Feed> feed;
        std::optional<Index> compactedBefore{}; // It has asked for all that was left up to here.
    };

    static bool hasRoom(const Subscriber& subscriber, const Log& log);
    static std::optional<RequestAccepted> nextBatch(Subscriber& subscriber, const CommittedLog& committed,
                                                    const Log& log, Index applied);

    OperatorLog& m_log;
    std::map<std::uint64_t, Subscriber> m_subscribers;
};

} // namespace raft
