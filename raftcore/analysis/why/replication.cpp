// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/replication.h"

#include "raftcore/analysis/index/commitcheck.h"
#include "raftcore/analysis/why/conditions.h"
#include "raftcore/analysis/narration/text.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

using Weight = Reason::Weight;

bool carries(const Message& message, Term term, Index index)
{
    const auto* request = std::get_if<AppendEntries>(&message);
    return request && request->term == term && request->prevLogIndex < index && index <= request->prevLogIndex + request->entries.size();
}

bool acknowledges(const Message& message, Term term, Index index)
{
    const auto* reply = std::get_if<EntriesAccepted>(&message);
    return reply && reply->term == term && reply->matchIndex >= index;
}

Reason diskWaits(const Evidence& evidence, const NodeState& node, Index index)
{
    const Text who = text::of(node.id), entry = text::of(index), durable = text::of(node.durableIndex);
    if (const ActiveFault* slow = faultOf<fault::StallDisk>(evidence.state, node.id))
        return {Tr::tr("%1 has appended entry %2, but its disk has been stalled since %3. Its log is durable up to index %4.").arg(who, entry, text::clock(slow->since), durable), cite::dissertation("3.8"),
                slow->event, NodeRef{node.id}, Rule::DurableEntries, Weight::Blocks};
    if (const ActiveFault* slow = faultOf<fault::SlowDisk>(evidence.state, node.id))
        return {Tr::tr("%1 has appended entry %2, but each disk write takes %3. Its log is durable up to index %4.").arg(who, entry, text::duration(std::get<fault::SlowDisk>(slow->fault).latency), durable), cite::dissertation("3.8"), slow->event,
                NodeRef{node.id}, Rule::DurableEntries, Weight::Blocks};
    if (!isRunning(&node))
        return notRunning(evidence, node);
    if (const ActiveFault* slow = faultOf<fault::SlowNode>(evidence.state, node.id))
        return {Tr::tr("%1 has appended entry %2, but it takes %3 to handle each input, including the end of a disk write. It knows its log to be durable up to index %4.")
                    .arg(who, entry, text::duration(std::get<fault::SlowNode>(slow->fault).latency), durable),
                cite::dissertation("3.8"), slow->event, NodeRef{node.id}, Rule::DurableEntries, Weight::Blocks};
    return {Tr::tr("%1 has appended entry %2 and is waiting for its disk. Its log is durable up to index %3.").arg(who, entry, durable), cite::dissertation("3.8"), 0, NodeRef{node.id},
            Rule::DurableEntries, Weight::Blocks};
}

// Why a packet under way does not get on; empty for one that does.
Text halt(const ClusterState& state, PacketId id)
{
    const auto found = state.inFlight.find(id);
    if (found == state.inFlight.end())
        return {};
    const PacketState& packet = found->second;
    const NodeState* to = state.node(packet.to);
    if (packet.where == PacketPlace::Inbox)
        return to && to->paused ? Tr::tr("the message is queued at %1, which is paused").arg(text::of(packet.to))
                                : Tr::tr("the message is queued at %1, which is still busy with earlier work").arg(text::of(packet.to));
    if (const ActiveFault* block = blockOf(state, packet.from, packet.to); block && std::holds_alternative<fault::Hold>(block->fault))
        return blockWords(*block, packet.from, packet.to);
    return packet.where == PacketPlace::Gate ? Tr::tr("the message is being held on the link") : Text();
}

// It holds the entry, durably; its word of it has not come.
Reason answerWaits(const Evidence& evidence, const NodeState& leader, const NodeState& peer, Index index, const Talk& talk)
{
    const Text who = text::of(peer.id), entry = text::of(index), to = text::of(leader.id);
    const Trip& reply = talk.reply;
    if (reply.fate == Trip::Fate::Lost)
        return {Tr::tr("%1 has entry %2, but its reply was lost on %1 → %3 at %4: %5.").arg(who, entry, to, text::clock(reply.endedAt), Narrator::cause(reply.cause)), cite::paper("5.3"), reply.ended,
                LinkRef{peer.id, leader.id}, {}, Weight::Blocks};
    if (const Text stands = halt(evidence.state, reply.packet); !stands.isEmpty())
        return {Tr::tr("%1 has entry %2, but its reply cannot get through: %3.").arg(who, entry, stands), cite::paper("5.3"), reply.sent, PacketRef{reply.packet}, {}, Weight::Blocks};
    if (reply.fate == Trip::Fate::Flying)
        return {Tr::tr("%1 has entry %2, and its reply is in flight to %3.").arg(who, entry, to), cite::paper("5.3"), reply.sent, PacketRef{reply.packet}, {}, Weight::Plain};
    if (const ActiveFault* block = blockOf(evidence.state, peer.id, leader.id))
        return {Tr::tr("%1 has entry %2, but its reply cannot get through: %3.").arg(who, entry, blockWords(*block, peer.id, leader.id)), cite::paper("5.3"), block->event, LinkRef{peer.id, leader.id}, {}, Weight::Blocks};
    return {Tr::tr("%1 has entry %2, but %3 does not know that yet.").arg(who, entry, to), cite::paper("5.3"), 0, NodeRef{peer.id}, {}, Weight::Plain};
}

// It holds an entry there that is not the leader's.
Reason holdsAnother(const Evidence& evidence, const NodeState& leader, const NodeState& peer, Index index)
{
    const Text who = text::of(peer.id), entry = text::of(index), term = text::of(*peer.log.termAt(index)), from = text::of(leader.id);
    const ActiveFault* there = blockOf(evidence.state, leader.id, peer.id);
    const ActiveFault* block = there ? there : blockOf(evidence.state, peer.id, leader.id);
    if (block) {
        const LinkRef link = there ? LinkRef{leader.id, peer.id} : LinkRef{peer.id, leader.id};
        return {Tr::tr("%1 has a conflicting entry %2 from term %3, and %4 cannot overwrite it: %5.").arg(who, entry, term, from, blockWords(*block, link.from, link.to)), cite::paper("5.3"), block->event, link, {},
                Weight::Blocks};
    }
    if (peer.currentTerm > leader.currentTerm)
        return {Tr::tr("%1 is the leader of term %2, but %3 is already in term %4 and rejects messages from earlier terms.").arg(from, text::of(leader.currentTerm), who, text::of(peer.currentTerm)), cite::paper("5.1"), 0,
                NodeRef{peer.id}, {}, Weight::Blocks};
    return {Tr::tr("%1 has a conflicting entry %2 from term %3, which %4 will overwrite.").arg(who, entry, term, from), cite::paper("5.3"), 0, EntryRef{peer.id, index}, {}, Weight::Plain};
}

} // namespace

const ProgressView* progressOf(const NodeState& leader, const NodeId& peer)
{
    const auto found = std::find_if(leader.progress.begin(), leader.progress.end(), [&](const ProgressView& p) { return p.peer == peer; });
    return found == leader.progress.end() ? nullptr : &*found;
}

Reason entryWaits(const Evidence& evidence, const NodeState& leader, const NodeState& peer, Index index, const Talk& talk)
{
    const Text who = text::of(peer.id), entry = text::of(index), from = text::of(leader.id);
    if (peer.log.contains(index))
        return holdsAnother(evidence, leader, peer, index);
    if (const ActiveFault* block = blockOf(evidence.state, leader.id, peer.id))
        return {Tr::tr("%1 does not have entry %2: %3.").arg(who, entry, blockWords(*block, leader.id, peer.id)), cite::paper("5.3"), block->event, LinkRef{leader.id, peer.id}, {}, Weight::Blocks};
    const Trip& request = talk.request;
    if (request.fate == Trip::Fate::Lost)
        return {Tr::tr("The message carrying entry %2 was lost on %3 → %1 at %4: %5.").arg(who, entry, from, text::clock(request.endedAt), Narrator::cause(request.cause)), cite::paper("5.3"),
                request.ended, LinkRef{leader.id, peer.id}, {}, Weight::Blocks};
    if (const Text stands = halt(evidence.state, request.packet); !stands.isEmpty())
        return {Tr::tr("%1 does not have entry %2: %3.").arg(who, entry, stands), cite::paper("5.3"), request.sent, PacketRef{request.packet}, {}, Weight::Blocks};
    if (request.fate == Trip::Fate::Flying)
        return {Tr::tr("Entry %1 is in flight to %2.").arg(entry, who), cite::paper("5.3"), request.sent, PacketRef{request.packet}, {}, Weight::Plain};
    const ProgressView* progress = progressOf(leader, peer.id);
    if (progress && progress->state == ProgressState::Snapshot)
        return {progress->chunks ? Tr::tr("%1 needs a snapshot first and has received %2 of %3.").arg(who, text::bytes(progress->chunks->offset), text::bytes(progress->chunks->total))
                                 : Tr::tr("%1 needs a snapshot first.").arg(who),
                cite::paper("7"), 0, NodeRef{peer.id}, {}, Weight::Blocks};
    if (const ActiveFault* block = blockOf(evidence.state, peer.id, leader.id))
        return {Tr::tr("%1 does not have entry %2, and its replies cannot get through: %3.").arg(who, entry, blockWords(*block, peer.id, leader.id)), cite::paper("5.3"), block->event, LinkRef{peer.id, leader.id}, {},
                Weight::Blocks};
    if (progress && progress->next < index)
        return {Tr::tr("%1's log ends at index %2. %3 will send it entry %4 next.").arg(who, text::of(peer.log.lastIndex()), from, text::of(progress->next)), cite::paper("5.3"), 0, NodeRef{peer.id}, {}, Weight::Plain};
    return {Tr::tr("%1 does not have entry %2 yet: its log ends at %3.").arg(who, entry, place(peer.log.lastIndex(), peer.log.lastTerm())), cite::paper("5.3"), 0, NodeRef{peer.id}, {}, Weight::Plain};
}

Reason missing(const Evidence& evidence, const NodeState& leader, const NodeId& voter, Index index, const Talk& talk)
{
    const NodeState* peer = evidence.state.node(voter);
    if (voter == leader.id)
        return diskWaits(evidence, leader, index);
    if (!peer)
        return {Tr::tr("%1 has never been started.").arg(text::of(voter)), {}, 0, {}, {}, Weight::Blocks};
    if (!isRunning(peer))
        return notRunning(evidence, *peer);
    if (hasLostDisk(peer))
        return lostDisk(voter);
    const auto term = peer->log.termAt(index);
    if (!term || term != leader.log.termAt(index))
        return entryWaits(evidence, leader, *peer, index, talk);
    if (isOn(evidence.state, Rule::DurableEntries, voter) && peer->durableIndex < index)
        return diskWaits(evidence, *peer, index);
    return answerWaits(evidence, leader, *peer, index, talk);
}

std::uint64_t replicatingSince(const Evidence& evidence, const NodeState& leader, Index index)
{
    const NodeId id = leader.id;
    const std::uint64_t appended = evidence.last(evidence.all<EntryAppended>(id), "append " + id.toString() + ' ' + std::to_string(index.value()), [&](const trace::Event& event) {
        const auto* entry = std::get_if<EntryAppended>(&event.body);
        return event.node == id && entry && entry->index == index;
    });
    return std::max(appended, evidence.firstAt(leader.roleSince));
}

std::map<NodeId, Talk> talksAbout(const Evidence& evidence, const NodeState& leader, Index index)
{
    return evidence.talks(
        Category::Replication, leader.id, replicatingSince(evidence, leader, index), evidence.state.n, [&](const Message& m) { return carries(m, leader.currentTerm, index); }, [&](const Message& m) { return acknowledges(m, leader.currentTerm, index); });
}

std::optional<std::vector<NodeId>> hearsOnly(const ClusterState& state, const NodeState& leader)
{
    const std::vector<Half> halves = halvesOf(leader.configuration, state, leader.id);
    const auto runs = [&](const NodeId& id) { return isRunning(state.node(id)); };
    const auto isTold = [&](const NodeId& id) { return id == leader.id || (runs(id) && !isStopped(state, {leader.id, id}, MessageKind::AppendEntries)); };
    const auto isHeard = [&](const NodeId& id) { return id == leader.id || (runs(id) && !isStopped(state, {id, leader.id}, MessageKind::EntriesAccepted)); };
    if (!isQuorum(halves, isTold) || isQuorum(halves, isHeard))
        return std::nullopt;
    std::vector<NodeId> heard = votersOf(leader.configuration);
    std::erase_if(heard, [&](const NodeId& id) { return !isHeard(id); });
    return heard;
}

bool reachesInVain(const ClusterState& state, const NodeState& leader)
{
    const raft::index::CommitCheck check(state);
    return std::ranges::any_of(votersOf(leader.configuration), [&](const NodeId& id) {
        return isRunning(state.node(id)) && !check.reaches(leader.id, id) && !isStopped(state, {leader.id, id}, MessageKind::AppendEntries);
    });
}

Index matchOf(const ClusterState& state, const NodeState& leader, const NodeId& voter)
{
    if (voter == leader.id)
        return isOn(state, Rule::OwnDiskCounts, leader.id) ? leader.durableIndex : leader.log.lastIndex();
    const ProgressView* progress = hasLostDisk(state.node(voter)) ? nullptr : progressOf(leader, voter);
    return progress ? progress->match : Index();
}

Duration usualReplicationTime(const Evidence& evidence)
{
    const Header& header = evidence.store.header();
    return 3 * (header.delay + header.jitter + header.diskLatency) + evidence.state.tuning.heartbeatInterval / 2;
}

} // namespace ui::why
