// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/commitwait.h"

#include "raftcore/analysis/index/judge.h"

#include <algorithm>

namespace raft::index {

using namespace trace;

namespace {

// A leader does not try to commit entries of earlier terms by themselves (§5.4.2), so those do not count as waiting.
std::optional<Index> firstUncommittedOwnEntry(const NodeState& leader)
{
    if (leader.log.lastIndex() <= leader.commitIndex || leader.log.lastTerm() != leader.currentTerm)
        return std::nullopt;
    Index first = std::max(leader.commitIndex.next(), leader.log.firstIndex());
    while (first < leader.log.lastIndex() && leader.log.termAt(first) != leader.currentTerm)
        first = first.next();
    return first;
}

} // namespace

CommitHistory commitHistoryOf(const RunIndex& run, const ClusterState& state)
{
    const auto& commits = run.timeline().commits();
    const auto later = std::partition_point(commits.begin(), commits.end(), [&state](const CommitMark& mark) {
        return mark.index <= state.highestCommit;
    });
    // A leader never truncates its log, so each of its latest appends made one of its last entries.
    const auto appendedAt = [&run, &state](const NodeState& leader, Index entry) {
        const auto row = run.timeline().find(leader.id);
        const EventSet appends(run.events(), [row](const EventClass& event) {
            return event.is<EntryAppended>() && row == event.row;
        });
        const std::uint64_t count = appends.countUpTo(std::min(state.n, run.size()));
        const std::uint64_t newer = leader.log.lastIndex().value() - entry.value();
        return newer < count ? run.events().timeOf(appends.at(count - 1 - newer)) : leader.roleSince;
    };
    return {later == commits.begin() ? Time() : std::prev(later)->at, appendedAt};
}

std::optional<CommitWait> overdueCommit(const ClusterState& state, const NodeState& leader,
                                        const CommitHistory& history)
{
    CommitWait wait;
    const std::optional<Index> entry = firstUncommittedOwnEntry(leader);
    if (entry)
        wait = {state.t - std::max(history.lastCommit, history.appendedAt(leader, *entry)), *entry,
                leader.id};
    // A write may also be stuck on its way to the leader. One at a node that is cut off says nothing about the leader.
    const Judge judge(state);
    for (const PendingRequest& pending : state.requests) {
        if (pending.request.op != ClientOp::Append || pending.askedAt < history.lastCommit
            || state.t - pending.askedAt <= wait.length || !judge.reaches(leader.id, pending.node))
            continue;
        wait.length = state.t - pending.askedAt;
        wait.node = entry ? leader.id : pending.node;
    }
    return wait.length > state.tuningOf(leader.id).electionTimeoutMax ? std::optional(wait) : std::nullopt;
}

} // namespace raft::index
