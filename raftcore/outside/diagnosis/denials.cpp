// SPDX-License-Identifier: MIT
#include "raftcore/outside/diagnosis/denials.h"

#include "raftcore/outside/diagnosis/claimkinds.h"

#include <algorithm>

namespace ui::why::observed {

Detected detectIdleDenier(const Inquiry& inquiry)
{
    for (const NodeId& node : inquiry.isReadable ? inquiry.awaited : Nodes()) {
        Mark reset = std::max(inquiry.calm, inquiry.startOf(node, inquiry.end));
        for (const Rpc& rpc : inquiry.ledger.rpcs) {
            if (rpc.from == node)
                reset = std::max(reset, rpc.sent);
            else if (rpc.to == node && (!rpc.isBallot() || rpc.isAccepted))
                reset = std::max(reset, rpc.delivered);
        }
        // A longer pause between two denials would have let the timer fire.
        Events denials;
        raft::Time last = reset.t;
        for (const Rpc& rpc : inquiry.ledger.rpcs) {
            if (rpc.to == node && rpc.isRejected() && rpc.answered > reset
                && rpc.answered.t - last < threshold::electionRound) {
                denials.push_back(rpc.answered.n);
                last = rpc.answered.t;
            }
        }
        const Duration idle = inquiry.since(reset);
        if (idle >= inquiry.patience(threshold::slowestRound) && denials.size() >= threshold::repeats
            && inquiry.end.t - last < threshold::electionRound && !inquiry.wasStalled(reset.t, inquiry.end.t))
            return {{node,
                     {says::noElection({reset.n, inquiry.end.n}, {node}, idle),
                      says::deniedVotes(denials, node, denials.size())}}};
    }
    return std::nullopt;
}

} // namespace ui::why::observed
