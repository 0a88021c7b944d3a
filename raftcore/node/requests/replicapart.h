// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/node/replica/replicaoptions.h"
#include "raftcore/node/replica/sessiontable.h"
#include "raftcore/node/replicahost.h"

namespace raft {

class ForwardedRequests;
class OwnRequests;
class Replica;
class Requests;

// All that the three parts which serve requests may use of their replica. A replica is copied with its parts, so it
// attaches them anew for each input, and these functions work only during one.
class ReplicaPart {
public:
    void attach(Replica& replica) { m_replica = &replica; }

protected:
    Time now() const;
    ReplicaHost& host() const;
    Requests& requests() const;
    OwnRequests& ownRequests() const;
    ForwardedRequests& forwardedRequests() const;

    const ReplicaOptions& options() const;
    const Raft& raft() const;
    const StateMachine& machine() const;
    const SessionTable& sessions() const;
    const CommittedLog& committed() const;
    Index appliedIndex() const;
    Term appliedTerm() const;

    // These call back into the parts, with the effects of Raft's step.
    void run(const Input& input) const;
    void appendNoOp() const;

    bool isOld(OldBehavior behavior) const { return raft().options().has(behavior); }
    // The Lab's runs must repeat event by event, so what only programs need is left out there.
    bool isEmbedded() const { return options().logMode != CommittedLog::Mode::Lab; }
    bool leads() const { return raft().role() == Role::Leader; }
    Index readableIndex() const
    {
        return std::clamp(appliedIndex(), raft().log().baseIndex(), raft().log().lastIndex());
    }
    // A reminder must not overtake the batch that it names, or the leader would ask for a batch that is merely late.
    Duration remindAfter() const
    {
        constexpr Duration usualJitter{10'000};
        return std::max(raft().options().heartbeatInterval / 2, usualJitter);
    }
    // In a reminder, this number asks the leader for an entry of its own term. No request has it.
    static constexpr RequestId asksForNoOp = 0;
    // As the end of an inquiry, this index stands for the last entry before the term of the question. No log reaches it.
    static constexpr Index endOfEarlierTerms{Index::limit - 1};

private:
    Replica* m_replica = nullptr;
};

} // namespace raft
