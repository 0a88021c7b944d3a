// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/replication.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/scene.h"

#include <algorithm>
#include <set>

namespace ui::scene {

using raft::Index;
using raft::trace::ClusterState;
using raft::trace::EndedPacket;
using raft::trace::NodeState;

namespace {

struct ReplicationTr {
    RAFT_TR_CONTEXT(ui::LogsView)
};

constexpr std::size_t maxOverlaidEntries = 64; // more than any panel has columns with terms

const raft::AppendEntries* requestIn(const raft::trace::PacketState& packet)
{
    const auto* request = std::get_if<raft::AppendEntries>(packet.msg.get());
    const bool hasCells =
        request != nullptr && (!request->prevLogIndex.isZero() || !request->entries.empty());
    return hasCells ? request : nullptr;
}

bool mayChangeLog(const EndedPacket& ended)
{
    const auto kind =
        ended.packet.msg && !ended.lost ? raft::kindOf(*ended.packet.msg) : raft::MessageKind::Heartbeat;
    return kind == raft::MessageKind::AppendEntries || kind == raft::MessageKind::InstallSnapshot;
}

Index matchIndexOf(const NodeState& leader, const raft::NodeId& follower)
{
    const auto progress = std::ranges::find(leader.progress, follower, &raft::trace::ProgressView::peer);
    return progress != leader.progress.end() ? progress->match : Index();
}

// A request never changes the entry at its own prevLogIndex, so the log after it still shows how the check ended.
// Another program's log is known only in part, so its checks are not judged.
Overlay::Verdict verdictOn(const EndedPacket& handled, const ClusterState& state,
                           const raft::trace::Header& header)
{
    using enum Overlay::Verdict;
    const auto& request = std::get<raft::AppendEntries>(*handled.packet.msg);
    const NodeState* node = state.node(handled.packet.to);
    if (node == nullptr || !node->up || node->roleSince > handled.endedAt
        || !header.knows(raft::trace::Known::Reasons))
        return Open;
    if (request.term < node->currentTerm) // A later message may have raised the term.
        return &handled == &state.ended.back() ? OldTerm : Open;
    if (request.term > node->currentTerm
        || node->role == raft::Role::Leader) // A rule is off, and it did not check.
        return Open;
    const bool isCompacted = request.prevLogIndex < node->log.baseIndex();
    return isCompacted || node->log.termAt(request.prevLogIndex) == request.prevLogTerm ? Match : Mismatch;
}

Overlay overlayInFlight(const raft::trace::PacketState& packet, const raft::AppendEntries& request)
{
    const auto shown = static_cast<std::ptrdiff_t>(std::min(request.entries.size(), maxOverlaidEntries));
    return {packet.id,           packet.from,
            packet.to,           request.prevLogIndex,
            request.prevLogTerm, {request.entries.begin(), request.entries.begin() + shown}};
}

Overlay overlayOfHandled(const EndedPacket& handled, const ClusterState& state,
                         const raft::trace::Header& header)
{
    Overlay overlay = overlayInFlight(handled.packet, *requestIn(handled.packet));
    overlay.handledAt = handled.endedAt;
    overlay.verdict = verdictOn(handled, state, header);
    if (overlay.verdict == Overlay::Verdict::Mismatch)
        overlay.found = state.node(overlay.to)->log.termAt(overlay.prevLogIndex);
    return overlay;
}

// It has no words if the copies would suffice. The leader has then not yet heard that a node has recovered its lost disk.
CommitCount countOf(Index index, const NodeState& leader, const ClusterState& state)
{
    const raft::index::Judge judge(state);
    CommitCount count{index};
    for (const raft::NodeId& voter : leader.configuration.voters) {
        if (judge.hasAcknowledged(voter, leader, index))
            count.holders.push_back(voter);
    }
    const auto [copies, all, needed, half] =
        judge.count(leader.id, leader.configuration,
                    [&](const raft::NodeId& voter) { return std::ranges::contains(count.holders, voter); });
    const Text counted =
        ReplicationTr::tr("%1 counts %n copies of entry %2", nullptr, static_cast<int>(copies))
            .arg(text::of(leader.id), text::of(index));
    const raft::RuleBook rules = state.rulesOf(leader.id);
    const bool isOld = leader.log.termAt(index) != leader.currentTerm;
    count.isBlocked = isOld && rules.isOn(raft::Rule::CommitOwnTermOnly);
    if (count.isBlocked && rules.isOn(raft::Rule::CommitOldIfOnAll))
        count.words =
            ReplicationTr::tr("%1, but an old term needs all nodes", "S1 counts 3 copies of entry 2")
                .arg(counted);
    else if (count.isBlocked && copies >= needed)
        count.words =
            ReplicationTr::tr("%1, but its term is old", "S1 counts 3 copies of entry 2").arg(counted);
    else if (count.isBlocked)
        count.words =
            ReplicationTr::tr("%1, and its term is old", "S1 counts 1 copy of entry 2").arg(counted);
    else if (isOld || copies < needed)
        count.words = withMajority(counted, needed, all);
    return count;
}

} // namespace

Overlays recentOverlays(const ClusterState& state, const raft::trace::Header& header, raft::Time playhead)
{
    // It outlasts a round trip, so that a rejected request is still there when the retry takes its place.
    const raft::Duration stay = std::max(commitStays, 4 * header.delay);
    Overlays overlays;
    std::set<raft::NodeId> changed; // by later packets
    for (auto ended = state.ended.rbegin(); ended != state.ended.rend() && ended->endedAt + stay > playhead;
         ++ended) {
        const raft::NodeId& to = ended->packet.to;
        if (ended->lost || overlays.contains(to) || changed.contains(to))
            continue;
        if (mayChangeLog(*ended))
            changed.insert(to);
        const raft::AppendEntries* request = requestIn(ended->packet);
        const NodeState* sender = state.node(ended->packet.from);
        if (request == nullptr || sender == nullptr)
            continue;
        Overlay overlay = overlayOfHandled(*ended, state, header);
        const bool isNews = state.isHearsay(sender->id) ? !request->entries.empty()
                                                        : !sender->progress.empty()
                && matchIndexOf(*sender, to) < request->prevLogIndex + request->entries.size();
        if (overlay.verdict == Overlay::Verdict::Mismatch
            || (overlay.verdict == Overlay::Verdict::Match && isNews))
            overlays[to] = std::move(overlay);
    }
    return overlays;
}

std::optional<Overlay> overlayOf(raft::PacketId packet, const ClusterState& state,
                                 const raft::trace::Header& header)
{
    if (const auto flying = state.inFlight.find(packet); flying != state.inFlight.end()) {
        const raft::AppendEntries* request = requestIn(flying->second);
        return request != nullptr ? std::optional(overlayInFlight(flying->second, *request)) : std::nullopt;
    }
    const auto ended = std::find_if(state.ended.rbegin(), state.ended.rend(),
                                    [packet](const EndedPacket& each) { return each.packet.id == packet; });
    if (ended == state.ended.rend() || ended->lost || requestIn(ended->packet) == nullptr)
        return std::nullopt;
    const auto isSuccessor = [&](const EndedPacket& later) {
        return later.packet.to == ended->packet.to && mayChangeLog(later);
    };
    if (std::any_of(state.ended.rbegin(), ended, isSuccessor))
        return std::nullopt;
    return overlayOfHandled(*ended, state, header);
}

Overlay withConflict(Overlay overlay, const LogNews& news)
{
    const auto found = news.overwrites.find(overlay.to);
    if (found == news.overwrites.end() || found->second.time != overlay.handledAt
        || found->second.entries.empty())
        return overlay;
    const auto& [index, entry] = found->second.entries.front();
    if (index <= overlay.prevLogIndex || index > overlay.prevLogIndex + overlay.entries.size())
        return overlay;
    if (overlay.entries[distance(overlay.prevLogIndex, index) - 1]->term != entry->term)
        overlay.replaced = {index, entry->term};
    return overlay;
}

Text titleOf(const Overlay& overlay)
{
    const auto kind =
        overlay.entries.empty() ? raft::MessageKind::Heartbeat : raft::MessageKind::AppendEntries;
    return ReplicationTr::tr("%1 from %2 to %3", "a message, two nodes")
        .arg(Narrator::messageName(kind), text::of(overlay.from), text::of(overlay.to))
        .capitalized();
}

Text checkWords(const Overlay& overlay)
{
    using enum Overlay::Verdict;
    if (overlay.verdict == OldTerm)
        return ReplicationTr::tr("rejected: %1's term is old").arg(text::of(overlay.from));
    if (overlay.prevLogIndex.isZero())
        return {};
    if (overlay.verdict == Mismatch)
        return overlay.found ? ReplicationTr::tr("rejected: %1 has term %2 here")
                                   .arg(text::of(overlay.to), text::of(*overlay.found))
                             : ReplicationTr::tr("rejected: %1 has no entry here").arg(text::of(overlay.to));
    return overlay.verdict == Match ? ReplicationTr::tr("prevLogTerm matches") : Text("prevLogTerm");
}

Text conflictWords(const Overlay& overlay)
{
    return overlay.replaced
        ? ReplicationTr::tr("replaces term %1", "an entry").arg(text::of(overlay.replaced->second))
        : Text();
}

std::vector<CommitCount> commitCountsOf(const NodeState& leader, const ClusterState& state, Index wanted)
{
    const Index next = wanted.isZero() ? leader.commitIndex.next() : wanted;
    if (!leader.up || leader.role != raft::Role::Leader || next <= leader.commitIndex
        || !leader.log.contains(next) || leader.configuration.isJoint())
        return {};
    std::vector counts{countOf(next, leader, state)};
    if (counts.front().isBlocked && wanted.isZero()) {
        Index old = leader.log.lastIndex();
        while (leader.log.termAt(old) == leader.currentTerm)
            old = old.previous();
        counts.front() = countOf(old, leader, state);
        if (old < leader.log.lastIndex())
            counts.push_back(countOf(old.next(), leader, state));
    }
    std::erase_if(counts, [](const CommitCount& count) { return count.words.isEmpty(); });
    return counts;
}

Text progressWords(const raft::NodeId& leader, const raft::NodeId& follower, Index match, Index next)
{
    return ReplicationTr::tr("%1 keeps for %2: ● matchIndex %3, ▲ nextIndex %4")
        .arg(text::of(leader), text::of(follower), text::of(match), text::of(next));
}

Text progressWords(const raft::NodeId& leader)
{
    return ReplicationTr::tr("%1 keeps for its followers: ● matchIndex, ▲ nextIndex").arg(text::of(leader));
}

Text aboutMatchIndex()
{
    return ReplicationTr::tr("matchIndex: the leader knows that this log matches its own up to here");
}

} // namespace ui::scene
