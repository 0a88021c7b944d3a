// SPDX-License-Identifier: MIT
#include "raftcore/why/observed/inquiry.h"

#include <algorithm>
#include <set>

namespace ui::why {

Inquiry::Inquiry(const Evidence& given, const Ledger& read)
    : evidence(given)
    , ledger(read)
    , end(given.playhead)
    , calm(read.changes.empty() ? Mark() : read.changes.back())
    , majority(given.state.nodes.size() / 2 + 1)
{
    namespace witness = raft::trace::witness;
    for (const Sighting& seen : ledger.sightings) {
        const bool ends = seen.what == witness::failed || seen.what == witness::passed;
        if (ends && !hasFailed && !hasPassed)
            end = seen.at.t;
        hasFailed = hasFailed || seen.what == witness::failed;
        hasPassed = !hasFailed && (hasPassed || ends);
        if (seen.what == witness::failed && message.empty())
            message = seen.text;
    }
    const raft::trace::ClusterState& state = evidence.state;
    for (const raft::trace::NodeState& center : state.nodes) {
        std::vector<raft::NodeId> reached;
        for (const raft::trace::NodeState& other : state.nodes) {
            const bool isLinked = &other == &center
                || (blockOf(state, center.id, other.id) == nullptr
                    && blockOf(state, other.id, center.id) == nullptr);
            if (isRunning(&center) && isRunning(&other) && isLinked)
                reached.push_back(other.id);
        }
        if (reached.size() > group.size())
            group = reached;
    }
    // A leader counts until it restarts, or until a later election has reached it or was its own.
    for (const Rpc& rpc : ledger.rpcs) {
        if (!rpc.isBallot() && isInGroup(rpc.from) && rpc.sent > startOf(rpc.from)
            && (reign == nullptr || rpc.term > reign->term))
            reign = &rpc;
    }
    if (reign != nullptr && std::ranges::any_of(ledger.rpcs, [&](const Rpc& rpc) {
            return rpc.kind != Rpc::Kind::PreVote && rpc.term > reign->term
                && (rpc.from == reign->from || (rpc.to == reign->from && rpc.delivered));
        }))
        reign = nullptr;
}

Rpcs Inquiry::rpcsWhere(const std::function<bool(const Rpc&)>& fits) const
{
    Rpcs found;
    for (const Rpc& rpc : ledger.rpcs) {
        if (fits(rpc))
            found.push_back(&rpc);
    }
    return found;
}

const Sighting* Inquiry::latest(std::string_view what, const raft::NodeId& node,
                                const std::function<bool(const Sighting&)>& fits) const
{
    const auto found =
        std::find_if(ledger.sightings.rbegin(), ledger.sightings.rend(), [&](const Sighting& seen) {
            return seen.what == what && (node.isEmpty() || seen.node == node) && (!fits || fits(seen));
        });
    return found == ledger.sightings.rend() ? nullptr : &*found;
}

bool Inquiry::isUnchanged(Mark from, Mark to) const
{
    const auto next = std::ranges::upper_bound(ledger.changes, from);
    return next == ledger.changes.end() || *next > to;
}

bool Inquiry::wasStalled(raft::Time from, raft::Time to) const
{
    return latest(raft::trace::witness::stall, {},
                  [&](const Sighting& stall) {
                      return stall.at.t > from
                          && stall.at.t - raft::Duration(static_cast<std::int64_t>(stall.count)) < to;
                  })
        != nullptr;
}

Mark Inquiry::startOf(const raft::NodeId& node) const
{
    const auto found = ledger.starts.find(node);
    return found == ledger.starts.end() ? Mark() : found->second;
}

bool Inquiry::hasWon(const raft::NodeId& node, raft::Term term) const
{
    std::set<raft::NodeId> voters{node};
    for (const Rpc& rpc : ledger.rpcs) {
        if (rpc.kind == Rpc::Kind::Vote && rpc.from == node && rpc.term == term && rpc.isAccepted)
            voters.insert(rpc.to);
    }
    return voters.size() >= majority;
}

void Inquiry::miss(const Text& step)
{
    if (missing.isEmpty())
        missing = step;
}

void Inquiry::suspect(std::string_view code, const raft::NodeId& node, std::vector<std::uint64_t> events,
                      Text sign)
{
    if (std::ranges::find(suspects, code, &Finding::code) != suspects.end())
        return;
    std::erase(events, 0U);
    std::ranges::sort(events);
    events.erase(std::unique(events.begin(), events.end()), events.end());
    suspects.push_back({std::string(code), false, node, std::move(events), std::move(sign)});
}

} // namespace ui::why
