// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/inquiry.h"

#include "raftcore/trace/observe/probed.h"
#include "raftcore/trace/observe/virtualtime.h"

#include <algorithm>
#include <set>

namespace addon::diagnosis {

Inquiry::Inquiry(const Evidence& given, const Ledger& read)
    : evidence(given)
    , ledger(read)
    , end{read.newest.n, given.playhead}
    , majority(given.state.nodes.size() / 2 + 1)
{
    readVerdict();
    findGroup();
    findWait();
    findLeadership();
}

void Inquiry::readVerdict()
{
    const Sightings &failures = all(witness::failed), &passes = all(witness::passed);
    const Sighting* panic = latest(witness::panic);
    if (failures.empty() && panic == nullptr) {
        complaint.kind = passes.empty() ? Complaint::NoVerdict : Complaint::Passed;
        end = passes.empty() ? end : passes.front()->at;
        return;
    }
    end = failures.empty() ? panic->at : beginOfLastDump(failures.front()->at);
    const auto told =
        std::ranges::find_if(failures, [](const Sighting* seen) { return !seen->text.empty(); });
    const std::string message = told == failures.end() ? std::string() : (*told)->text;
    // An exam's own sentences are made for people, so they are not parsed. Only a node's id is taken from them.
    complaint =
        all(witness::item).empty() ? parseComplaint(message) : Complaint{Complaint::Expectation, message};
    const bool isVague = complaint.kind == Complaint::Unknown || complaint.kind == Complaint::Expectation;
    if (isVague || complaint.kind == Complaint::TimedOut) // "a call into S1 has not returned"
        complaint.node = onlyNodeIn(message, evidence.store.header().nodes);
    if (isVague && panic != nullptr)
        complaint.kind = Complaint::Crash;
    else if (message.empty() && latest(witness::race) != nullptr)
        complaint.kind = Complaint::Race;
    else if (message.empty() && !ledger.violations.empty())
        complaint.kind = Complaint::Violation;
    else if (message.empty()
             && complaint.kind == Complaint::Unknown) // Older recordings do not have an exit's message.
        complaint.kind = Complaint::Crash;
}

// Before it reports a failure, the shim dumps each node's stacks. The nodes stand still meanwhile, which takes seconds
// on a busy machine, and is no part of the tester's wait.
Mark Inquiry::beginOfLastDump(Mark failure) const
{
    Mark begin = failure;
    Nodes dumped;
    for (std::size_t k = ledger.sightings.size(); k > 0; --k) {
        const Sighting* seen = &ledger.sightings[k - 1];
        if (seen->at >= failure)
            continue;
        const bool isStack = seen->what == witness::holds || seen->what == witness::waits
            || seen->what == witness::leaks || seen->what == witness::ran;
        const bool isSameDump = !dumped.empty() && seen->node == dumped.back();
        if (!isStack || seen->at.n + 1 != begin.n || begin.t - seen->at.t > threshold::electionRound
            || (!isSameDump && std::ranges::contains(dumped, seen->node)))
            break;
        dumped.push_back(seen->node);
        begin = seen->at;
    }
    return failure.t - begin.t > threshold::scheduling ? begin : failure;
}

void Inquiry::findGroup()
{
    const raft::trace::ClusterState& state = evidence.state;
    for (const raft::trace::NodeState& center : state.nodes) {
        if (!isRunning(&center))
            continue;
        awaited.push_back(center.id);
        Nodes reached;
        for (const raft::trace::NodeState& other : state.nodes) {
            const bool isLinked = &other == &center
                || (blockOf(state, center.id, other.id) == nullptr
                    && blockOf(state, other.id, center.id) == nullptr);
            if (isRunning(&other) && isLinked)
                reached.push_back(other.id);
        }
        if (reached.size() > group.size())
            group = reached;
    }
    // These waits ask only the connected nodes. Any other may have hung in a call into a node that is cut off.
    if (Complaints{Complaint::NoLeader, Complaint::NoAgreement, Complaint::UnstableTerm}.has(complaint.kind))
        awaited = group;
}

void Inquiry::findWait()
{
    const auto change = std::ranges::upper_bound(ledger.changes, end);
    calm = change == ledger.changes.begin() ? Mark() : *std::prev(change);
    // The shim shortens a long command in the tester's message at another place than in Start().
    constexpr std::size_t comparedBytes = 100;
    const auto isAwaitedCommand = [&](const Sighting& seen) {
        return complaint.command.empty()
            ? seen.at > calm
            : seen.text.compare(0, comparedBytes, complaint.command, 0, comparedBytes) == 0;
    };
    // A command that was taken just before the end has had no time, so an earlier attempt tells more.
    command = latest(witness::start, {}, [&](const Sighting& seen) {
        return isAwaitedCommand(seen) && since(seen.at) >= patience(threshold::fewHeartbeats);
    });
    if (command == nullptr && !complaint.command.empty())
        command = latest(witness::start, {}, isAwaitedCommand);
    // The tester offers its command again and again, and no other in between.
    Mark offered;
    for (auto seen = ledger.sightings.rbegin(); seen != ledger.sightings.rend() && !complaint.command.empty();
         ++seen) {
        if (seen->what != witness::start && seen->what != witness::refusal)
            continue;
        if (!isAwaitedCommand(*seen))
            break;
        offered = seen->at;
    }
    wait = std::max(calm, offered);
    if (!offered && since(wait) > threshold::longestWait) {
        const std::uint64_t first =
            std::min(evidence.store.firstAtOrAfter(end.t - threshold::longestWait), end.n);
        const raft::Time at = evidence.timeOf(first);
        // A cluster that has fallen silent keeps the whole silence in view.
        const Rpc* last = ledger.rpcs.empty() ? nullptr : &ledger.rpcs.back();
        wait = std::max(calm, std::min(Mark{first, at}, last != nullptr ? last->sent : Mark()));
    }
    recent =
        rpcsWhere([&](const Rpc& rpc) { return rpc.sent >= wait && rpc.sent <= end && isInGroup(rpc.from); });
    isReadable = ledger.lastUnreadable < std::max(wait, Mark{1, {}})
        && evidence.run.knows(raft::trace::Known::Replies);
}

// A leader counts until it restarts, or until a later election has reached it or was its own.
void Inquiry::findLeadership()
{
    for (const auto& [term, leaders] : ledger.leaderships) {
        for (const auto& [node, requests] : leaders) {
            if (isInGroup(node) && requests.front()->sent > startOf(node, end))
                leadership = requests.front();
        }
    }
    if (leadership != nullptr
        && lastRpc([&](const Rpc& rpc) {
               return rpc.kind != Rpc::Kind::PreVote && rpc.term > leadership->term
                   && (rpc.from == leadership->from || (rpc.to == leadership->from && rpc.delivered));
           })
            != nullptr)
        leadership = nullptr;
}

Rpcs Inquiry::rpcsWhere(const RpcTest& fits) const
{
    Rpcs found;
    for (const Rpc& rpc : ledger.rpcs) {
        if (fits(rpc))
            found.push_back(&rpc);
    }
    return found;
}

Rpcs where(Rpcs rpcs, const Inquiry::RpcTest& fits)
{
    std::erase_if(rpcs, [&](const Rpc* rpc) { return !fits(*rpc); });
    return rpcs;
}

const Sightings& Inquiry::all(std::string_view what) const
{
    static const Sightings none;
    const auto found = ledger.sightingsByKind.find(what);
    return found == ledger.sightingsByKind.end() ? none : found->second;
}

const Rpc* Inquiry::lastRpc(const RpcTest& fits) const
{
    const auto found = std::find_if(ledger.rpcs.rbegin(), ledger.rpcs.rend(), fits);
    return found == ledger.rpcs.rend() ? nullptr : &*found;
}

const Sighting* Inquiry::latest(std::string_view what, const NodeId& node, const SightingTest& fits) const
{
    const Sightings& sightings = all(what);
    const auto found = std::find_if(sightings.rbegin(), sightings.rend(), [&](const Sighting* seen) {
        return (node.isEmpty() || seen->node == node) && (!fits || fits(*seen));
    });
    return found == sightings.rend() ? nullptr : *found;
}

const Violation* Inquiry::firstViolation(std::string_view code) const
{
    const auto found =
        std::ranges::find_if(ledger.violations, [&](const Violation& each) { return each.why.code == code; });
    return found == ledger.violations.end() ? nullptr : &*found;
}

bool Inquiry::knowsLeaderCommit() const
{
    return all(witness::unknownCommit).empty();
}

Duration Inquiry::patience(Duration afterFailure) const
{
    return hasFailed() ? afterFailure : afterFailure * threshold::withoutFailure;
}

bool Inquiry::isUnchanged(Mark from, Mark to) const
{
    const auto next = std::ranges::upper_bound(ledger.changes, from);
    return next == ledger.changes.end() || *next > to;
}

bool Inquiry::wasStalled(raft::Time from, raft::Time to) const
{
    // A stall is recorded at its end. A delay counts on both sides of its event.
    const auto overlaps = [&](const Sighting& seen) {
        const Duration length(static_cast<std::int64_t>(seen.count));
        return seen.at.t - length < to
            && seen.at.t + (seen.what == witness::stall ? Duration() : length) > from;
    };
    return latest(witness::stall, {}, overlaps) != nullptr || latest(witness::delay, {}, overlaps) != nullptr;
}

Mark Inquiry::stacksCountFrom(const NodeId& node) const
{
    const auto spoke = ledger.lastMessages.find(node);
    return std::max(startOf(node, end),
                    std::min(spoke == ledger.lastMessages.end() ? Mark() : spoke->second, calm));
}

Mark Inquiry::startOf(const NodeId& node, Mark at) const
{
    const auto found = ledger.starts.find(node);
    if (found == ledger.starts.end())
        return {};
    const auto next = std::ranges::upper_bound(found->second, at);
    return next == found->second.begin() ? Mark() : *std::prev(next);
}

// A node's own RequestVote may be wrong, so it can only raise the bound.
LogPosition Inquiry::logEndOf(const NodeId& node, Mark at) const
{
    LogPosition last;
    for (const Rpc& rpc : ledger.rpcs) {
        const bool mayHaveStored = rpc.to == node && !rpc.isBallot() && !rpc.isRejected();
        const Mark had = rpc.from == node ? rpc.sent : mayHaveStored ? rpc.delivered : Mark();
        if (had && had < at)
            last = std::max(last, rpc.last);
    }
    const Sighting* start = latest(witness::start, node, [&](const Sighting& seen) { return seen.at < at; });
    return start != nullptr ? std::max(last, LogPosition{start->term, start->index}) : last;
}

const Sighting* Inquiry::snapshotOf(const NodeId& node, Mark at) const
{
    const Sighting* highest = nullptr;
    for (const std::string_view what : {witness::snapshot, witness::applySnapshot}) {
        for (const Sighting* seen : all(what)) {
            if (seen->node == node && seen->at < at && (highest == nullptr || seen->index > highest->index))
                highest = seen;
        }
    }
    return highest;
}

Count Inquiry::votesOf(const NodeId& node, Term term) const
{
    std::set<NodeId> voters{node};
    for (const Rpc& rpc : ledger.rpcs) {
        if (rpc.kind == Rpc::Kind::Vote && rpc.from == node && rpc.term == term && rpc.isAccepted)
            voters.insert(rpc.to);
    }
    return voters.size();
}

const Rpcs& Inquiry::requestsOf(const NodeId& node, Term term) const
{
    static const Rpcs none;
    const auto leaders = ledger.leaderships.find(term);
    return leaders != ledger.leaderships.end() && leaders->second.contains(node) ? leaders->second.at(node)
                                                                                 : none;
}

} // namespace addon::diagnosis
