// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/replication.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/lognews.h"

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

// It has no words if the copies would suffice. The leader has then not yet heard that a node has recovered its lost disk.
CommitCount countOf(Index index, const NodeState& leader, const ClusterState& state)
{
    const raft::RuleBook rules = state.rulesOf(leader.id);
    const raft::index::Judge judge(state);
    bool suffices = true;
    const auto among = [&](const std::vector<raft::NodeId>& voters) {
        const auto [copies, all, needed, half] =
            judge.count(leader.id, {voters, {}, {}}, [&](const raft::NodeId& voter) {
                return judge.hasAcknowledged(voter, leader, index);
            });
        suffices = suffices && copies >= needed;
        return (copies <= needed ? ReplicationTr::tr("%1 of %2 needed")
                                 : ReplicationTr::tr("%1 copies, %2 needed"))
            .arg(copies, needed);
    };
    const raft::Configuration& members = leader.configuration;
    const Text copies = members.isJoint()
        ? ReplicationTr::tr("old: %1, new: %2", "voters").arg(among(members.outgoing), among(members.voters))
        : among(members.voters);
    if (leader.log.termAt(index) == leader.currentTerm)
        return {index, suffices ? Text() : ReplicationTr::tr("%1 · ✓ current term").arg(copies)};
    if (rules.isOn(raft::Rule::CommitOwnTermOnly) && rules.isOn(raft::Rule::CommitOldIfOnAll))
        return {index, ReplicationTr::tr("old term: needs all nodes"), true};
    if (rules.isOn(raft::Rule::CommitOwnTermOnly))
        return {index, ReplicationTr::tr("%1 · ✗ old term").arg(copies), true};
    return {index, ReplicationTr::tr("%1 · term not checked").arg(copies)};
}

} // namespace

Overlay overlayOf(const raft::AppendEntries& request)
{
    Overlay overlay{.prevLogIndex = request.prevLogIndex, .prevLogTerm = request.prevLogTerm};
    for (std::size_t i = 0; i < std::min(request.entries.size(), maxOverlaidEntries); ++i)
        overlay.terms.push_back(request.entries[i]->term);
    return overlay;
}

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
        const Overlay::Verdict verdict = verdictOn(*ended, state, header);
        const bool isNews = !sender->progress.empty()
            && matchIndexOf(*sender, to) < request->prevLogIndex + request->entries.size();
        if (verdict == Overlay::Verdict::Mismatch || (verdict == Overlay::Verdict::Match && isNews)) {
            Overlay& overlay = overlays[to] = overlayOf(*request);
            overlay.verdict = verdict;
            overlay.until = ended->endedAt + stay;
        }
    }
    return overlays;
}

void addOverlay(Overlays& overlays, raft::PacketId chosen, const ClusterState& state,
                const raft::trace::Header& header)
{
    if (const auto flying = state.inFlight.find(chosen); flying != state.inFlight.end()) {
        if (const raft::AppendEntries* request = requestIn(flying->second))
            overlays[flying->second.to] = overlayOf(*request);
        return;
    }
    const auto ended = std::find_if(state.ended.rbegin(), state.ended.rend(),
                                    [chosen](const EndedPacket& each) { return each.packet.id == chosen; });
    const raft::AppendEntries* request =
        ended != state.ended.rend() && !ended->lost ? requestIn(ended->packet) : nullptr;
    const auto isSuccessor = [&](const EndedPacket& later) {
        return later.packet.to == ended->packet.to && mayChangeLog(later);
    };
    if (request != nullptr && std::none_of(state.ended.rbegin(), ended, isSuccessor))
        (overlays[ended->packet.to] = overlayOf(*request)).verdict = verdictOn(*ended, state, header);
}

Text wordsOf(const Overlay& overlay)
{
    return overlay.verdict == Overlay::Verdict::OldTerm ? ReplicationTr::tr("rejected: old term")
        : overlay.prevLogIndex.isZero()
        ? Text("AppendEntries")
        : ReplicationTr::tr("prevLogTerm at %1", "an index").arg(text::of(overlay.prevLogIndex));
}

std::vector<CommitCount> commitCountsOf(const NodeState& leader, const ClusterState& state)
{
    const Index next = leader.commitIndex.next();
    if (!leader.up || leader.role != raft::Role::Leader || !leader.log.contains(next))
        return {};
    std::vector counts{countOf(next, leader, state)};
    if (counts.front().isBlocked) {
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

Text aboutMatchIndex()
{
    return ReplicationTr::tr("matchIndex: the leader knows that this log matches its own up to here");
}

} // namespace ui::scene
