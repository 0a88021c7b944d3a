// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/diagnosis/complaint.h"
#include "app/addons/outside/diagnosis/ledger.h"
#include "app/addons/outside/diagnosis/thresholds.h"
#include "raftcore/analysis/why/evidence.h"
#include "raftcore/trace/observe/witness.h"

#include <algorithm>

namespace addon::diagnosis {

namespace witness = raft::trace::witness;

class StateHistory;

// What every detector starts from: the tester's complaint, its last wait, and the nodes that it waited for.
class Inquiry {
public:
    Inquiry(const Evidence& given, const Ledger& read);

    using RpcTest = std::function<bool(const Rpc&)>;
    using SightingTest = std::function<bool(const Sighting&)>;
    // These search the whole run. The last two return the newest that fits, or null.
    Rpcs rpcsWhere(const RpcTest& fits) const;
    const Sightings& all(std::string_view what) const;
    const Rpc* lastRpc(const RpcTest& fits) const;
    const Sighting* latest(std::string_view what, const NodeId& node = {},
                           const SightingTest& fits = {}) const;
    const Violation* firstViolation(std::string_view code) const;

    bool hasFailed() const
    {
        return complaint.kind != Complaint::NoVerdict && complaint.kind != Complaint::Passed;
    }
    bool knowsLeaderCommit() const; // otherwise every request seems to have 0
    bool isAwaited(const NodeId& node) const { return std::ranges::contains(awaited, node); }
    bool isInGroup(const NodeId& node) const { return std::ranges::contains(group, node); }
    Duration since(Mark mark) const { return end.t - mark.t; }
    // Whether something that was last seen at this event still went on at the failure.
    bool lasts(Mark mark) const { return since(mark) < threshold::slowestRound; }
    Duration patience(Duration afterFailure) const; // it is longer if no test has failed
    bool isUnchanged(Mark from, Mark to) const;     // no link or node went up or down between them
    // Whether the machine, or a seed's delay before a Lock statement, held up a node in this time.
    bool wasStalled(raft::Time from, raft::Time to) const;

    // A node's earlier stacks are out of date: it has restarted, or it has recovered and the test has gone on.
    Mark stacksCountFrom(const NodeId& node) const;

    // A node as of an event.
    Mark startOf(const NodeId& node, Mark at) const;
    LogPosition logEndOf(const NodeId& node, Mark at) const;       // at the latest
    const Sighting* snapshotOf(const NodeId& node, Mark at) const; // the highest one that it took or applied
    Count votesOf(const NodeId& node, Term term) const;            // including its own
    const Rpcs& requestsOf(const NodeId& node, Term term) const;   // as that term's leader

    const Evidence& evidence;
    const Ledger& ledger;
    Complaint complaint;
    Mark end;      // the verdict, or else the playhead
    Mark calm;     // the last change of links or nodes
    Mark wait;     // the beginning of the tester's last wait; never before `calm`
    Nodes group;   // the most running nodes that reach each other
    Nodes awaited; // the group, or all running nodes if the tester may have waited for any
    std::size_t majority = 0;
    Rpcs recent;                       // sent by the group during the last wait
    const Rpc* leadership = nullptr;   // the first request of the group's present leader, if it has one
    const Sighting* command = nullptr; // the last Start() that took the command which the tester waited for
    bool isReadable = false; // all messages of the last wait were read, and paired with their replies
    mutable std::shared_ptr<const StateHistory> states; // see StateHistory::of

private:
    void readVerdict();
    Mark beginOfLastDump(Mark failure) const;
    void findGroup();
    void findWait();
    void findLeadership();
};

// The requests that pass a test, in their order.
Rpcs where(Rpcs rpcs, const Inquiry::RpcTest& fits);

} // namespace addon::diagnosis
