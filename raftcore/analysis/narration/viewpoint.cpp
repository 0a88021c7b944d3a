// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/viewpoint.h"

#include "raftcore/analysis/index/judge.h"
#include "raftcore/analysis/narration/narrator.h"

#include <algorithm>

namespace ui::scene {

using raft::Index;
using raft::trace::ClusterState;
using raft::trace::NodeState;
using raft::trace::Observed;
using raft::trace::PacketState;
using raft::trace::VoteStanding;

namespace {

struct ViewpointTr {
    RAFT_TR_CONTEXT(ui::Viewpoint)
};

NodeState blankNode(const raft::NodeId& id)
{
    static const auto noValues = std::make_shared<const raft::trace::KeyValues>();
    NodeState node;
    node.id = id;
    node.keyValues = noValues;
    return node;
}

// The fold notes at a candidate how each voter has decided, even before the answer is sent.
NodeState withArrivedVotes(NodeState own)
{
    for (raft::trace::VoteView& vote : own.votes) {
        const Observed::Peer* peer = own.observed.peer(vote.voter);
        vote = {vote.voter};
        if (peer != nullptr && peer->vote)
            vote.standing = *peer->vote ? VoteStanding::Granted : VoteStanding::Refused;
    }
    return own;
}

bool knowsOf(const NodeState& own, const raft::NodeId& other)
{
    return own.configuration.isMember(other) || own.observed.peer(other) != nullptr
        || std::ranges::contains(own.progress, other, &raft::trace::ProgressView::peer);
}

NodeState hearsayOf(const raft::NodeId& id, const NodeState& own)
{
    NodeState other = blankNode(id);
    other.up = true;
    other.configuration = own.configuration;
    other.configurationIndex = own.configurationIndex;
    if (const Observed::Peer* peer = own.observed.peer(id))
        other.currentTerm = peer->term;
    const Index match = std::min(raft::index::confirmedIndexOf(id, own, {}), own.log.lastIndex());
    if (match > own.log.baseIndex()) {
        other.log = own.log;
        other.log.truncateFrom(match.next());
    } else {
        other.log = raft::Log(match, raft::Term());
    }
    other.durableIndex = match;
    return other;
}

void addPackets(ClusterState& known, const NodeState& own, raft::Duration flight, raft::Duration stay)
{
    const auto inSight = std::chrono::duration_cast<raft::Duration>(flight * sight);
    for (PacketState packet : own.observed.packets) {
        const raft::Time seenAt = packet.sentAt;
        if (packet.from != own.id) {
            packet.sentAt = seenAt - flight;
            packet.due = seenAt;
            known.ended.push_back({packet, std::nullopt, seenAt});
        } else if (known.t < seenAt + std::max(inSight, stay)) {
            packet.due = seenAt + flight;
            known.inFlight.emplace(packet.id, packet);
        }
    }
}

} // namespace

raft::Duration usualFlightOf(const raft::trace::Header& header)
{
    return std::max(header.dataCenters.longestDelay(header.delay), raft::Duration(1'000));
}

Text obstacleToViewpoints(const raft::trace::Header& header)
{
    using raft::trace::Known;
    if (!header.knows(Known::Reasons) || !header.knows(Known::Progress))
        return ViewpointTr::tr("This run does not record what its nodes knew.");
    return header.knows(Known::Messages)
        ? Text()
        : ViewpointTr::tr(
              "This recording lacks messages that its nodes received. Merge the recordings of all nodes.");
}

ClusterState stateKnownFrom(const Viewpoint& viewpoint, const ClusterState& truth,
                            const raft::trace::Header& header, raft::Time playhead, raft::Duration stay)
{
    const NodeState* found = truth.node(viewpoint.node);
    const NodeState own = found != nullptr ? withArrivedVotes(*found) : blankNode(viewpoint.node);
    ClusterState known;
    known.viewpoint = own.id;
    known.n = truth.n;
    known.t = playhead;
    known.rulesOff = truth.rulesOff;
    known.rulesOn = truth.rulesOn;
    known.tuning = truth.tuning;
    known.electionsByHand = truth.electionsByHand;
    known.highestTerm = own.currentTerm;
    known.highestCommit = own.commitIndex;

    const auto arriving = truth.inFlight.find(viewpoint.arriving);
    const raft::NodeId sender = arriving != truth.inFlight.end() ? arriving->second.from : raft::NodeId();
    for (const NodeState& node : truth.nodes) {
        if (node.id == own.id)
            known.nodes.push_back(own);
        else if (knowsOf(own, node.id) || node.id == sender)
            known.nodes.push_back(hearsayOf(node.id, own));
    }
    if (found == nullptr) // It is added later.
        known.nodes.push_back(own);

    const raft::Duration flight = usualFlightOf(header);
    addPackets(known, own, flight, stay);
    if (!sender.isEmpty())
        known.inFlight.emplace(
            arriving->first,
            PacketState{arriving->first, sender, own.id, arriving->second.msg, playhead - flight, playhead});
    for (const raft::trace::ClientRequestView& asked : own.observed.requests) {
        raft::trace::ClientView& client = known.clients.emplace_back();
        client.id = asked.request.client;
        client.history = {asked};
    }
    return known;
}

Text aboutCover(const raft::NodeId& viewpoint)
{
    return ViewpointTr::tr("Hidden while you see as %1.").arg(text::of(viewpoint));
}

bool isTakenForLeader(const NodeState& node, const ClusterState& state)
{
    return state.isHearsay(node.id) && state.node(state.viewpoint)->leader == node.id;
}

Text viewpointNotice(const ClusterState& state, const Text& wayBack)
{
    if (state.viewpoint.isEmpty())
        return {};
    const Text title = ViewpointTr::tr("What %1 knows").arg(text::of(state.viewpoint));
    return wayBack.isEmpty() ? title : title + "\n" + wayBack;
}

Text termNews(const NodeState& own)
{
    return ViewpointTr::tr("learned term %1 from %2")
        .arg(text::of(own.currentTerm), text::of(own.observed.termFrom));
}

Text aboutHearsay(const NodeState& node, const ClusterState& state)
{
    const NodeState& own = *state.node(state.viewpoint);
    const Text self = text::of(own.id);
    const Text other = text::of(node.id);
    if (!own.up)
        return ViewpointTr::tr("%1 is down, and its disk does not say what %2 does.").arg(self, other);
    const Observed::Peer* heard = own.observed.peer(node.id);
    if (heard == nullptr)
        return ViewpointTr::tr("%1 has heard nothing from %2 since it started.").arg(self, other);
    TextList lines{ViewpointTr::tr("%1 last heard from %2 %3 ago:", "two nodes, a duration")
                       .arg(self, other, text::duration(state.t - heard->at)),
                   Narrator::message(*heard->msg)};
    if (isTakenForLeader(node, state))
        lines.push_back(ViewpointTr::tr("%1 takes %2 for the leader.").arg(self, other));
    return Text::join(lines, "\n");
}

Text aboutKnownLog(const NodeState& node, const ClusterState& state)
{
    const Text self = text::of(state.viewpoint);
    if (node.log.lastIndex().isZero())
        return ViewpointTr::tr("%1 keeps no record of what the log of %2 holds.")
            .arg(self, text::of(node.id));
    return ViewpointTr::tr(
               "%2 has confirmed to %1 that their logs match up to index %3. The rest is unknown.")
        .arg(self, text::of(node.id), text::of(node.log.lastIndex()));
}

} // namespace ui::scene
