// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/raft.h"
#include "raftcore/node/replica/committedlog.h"

namespace raft {

struct ReplicaOptions {
    RaftOptions raft;
    Duration requestTimeout{3'000'000}; // after it a request is answered with what is known
    std::size_t maxRequests = 4'096;    // of one node's clients; more are refused
    std::size_t maxResultBytes = 7'000; // of encoded entries and results in one ForwardResult
    std::uint64_t maxSessions =
        1'000; // of the whole cluster; what a RegisterRequest without a limit asks for
    // Of the data in a batch or query, for a host that splits messages; see RaftOptions::maxBulkBytes. 0 = one datagram.
    std::size_t maxBatchBytes = 0;
    // No client uses a serial twice outside a session. A read that goes through the log is then answered from this
    // node's own log if the leader's reply is lost, as an append always is.
    bool hasUniqueSerials = false;
    // A leader appends no client's entry before it knows of a commit. It needs Rule::NoOpAtTermStart.
    bool waitsForFirstCommit = false;
    // A leader lets batches wait while this much of them is uncommitted. Without it, Raft refuses them as overloaded.
    std::size_t maxProposedBytes = SIZE_MAX;
    // Forwards wait for Replica::proposeForwards(), so that those which arrive together share a write and a message.
    bool gathersForwards = false;
    std::size_t recentBatches = 256;                      // of each client, for RecentBatches
    CommittedLog::Mode logMode = CommittedLog::Mode::Lab; // until an entry or a snapshot makes it a plain log
    std::uint64_t maxLogBytes = UINT64_MAX;
    std::string logNote{}; // CommittedLog::note(), from the disk
};

} // namespace raft
