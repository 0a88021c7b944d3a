// SPDX-License-Identifier: MIT
// The moves of Break it, as a cluster makes them. raftcore/scenario/harm/model.cpp has the same moves for the search.
#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/commands/commandtexts.h"

#include <algorithm>

namespace raft::cluster {

namespace {

using Kind = command::Move::Kind;

// A node stays down for long enough that a person sees the crash.
constexpr Duration downTime{30'000};

// Nothing, if the side has all nodes.
std::optional<trace::Fault> partitionAround(const std::vector<NodeId>& side, const std::vector<NodeId>& nodes)
{
    std::vector<NodeId> inside;
    std::vector<NodeId> outside;
    for (const NodeId& id : nodes)
        (std::ranges::contains(side, id) ? inside : outside).push_back(id);
    if (outside.empty())
        return std::nullopt;
    return trace::fault::Partition{"free", {inside, outside}};
}

} // namespace

bool ClusterCore::isAtRest() const
{
    const auto isBusy = [this](const auto& each) {
        const auto& [id, node] = each;
        const bool isWriting =
            !node->writes.empty() && m_faults.onNode<trace::fault::StallDisk>(id) == nullptr;
        return node->isRunning() && (isWriting || !node->requests.empty());
    };
    return m_network.totals().sent >= m_packets && m_network.inFlight().empty()
        && std::ranges::none_of(m_nodes, isBusy);
}

void ClusterCore::endMoveAtRest()
{
    if (!m_moveReaches.empty() && isAtRest())
        m_moveReaches.clear();
}

// A refused command is not recorded, so all that can refuse a move is checked before the move has any effect.
Result<Ok> ClusterCore::checkMove(const command::Move& move)
{
    for (const NodeId& id : move.reaches) {
        if (const Result<ServerNode*> other = find(id); !other)
            return other.error();
    }
    const Result<ServerNode*> found = findRunning(move.node);
    if (!found)
        return found.error();
    if (!found.value()->replica)
        return text::moveNeedsOwnNodes();
    if (!isAtRest() || nextTime() == now()
        || !std::ranges::all_of(m_nodes, [](const auto& each) { return each.second->isUp(); }))
        return text::moveIsPlaying();
    const bool leads = found.value()->role() == Role::Leader;
    if (move.kind == Kind::Election && leads)
        return text::leaderCannotStand(move.node);
    if ((move.kind == Kind::Write || move.kind == Kind::Heartbeat) && !leads)
        return text::nodeDoesNotLead(move.node);
    if (move.kind == Kind::StallDisk && m_faults.onNode<trace::fault::StallDisk>(move.node) != nullptr)
        return text::diskIsStalled(move.node);
    if (move.kind == Kind::LateMessage) {
        const std::optional<World::Recalled> old = m_world.recall(PacketId{move.packet, 0});
        if (!old || old->to != move.node)
            return text::noSuchOldPacket(move.node, move.packet);
    }
    return Ok{};
}

Result<Ok> ClusterCore::makeMove(const command::Move& move)
{
    if (Result<Ok> possible = checkMove(move); !possible)
        return possible;
    ServerNode& node = at(move.node);
    std::vector<NodeId> side = move.reaches;
    if (move.kind == Kind::LateMessage)
        side = {m_world.recall(PacketId{move.packet, 0}).value_or(World::Recalled()).from};
    else if (move.kind == Kind::Restart || move.kind == Kind::StallDisk)
        side = nodeIds(); // They send nothing.
    side.push_back(move.node);
    // The runs of release 0.7.0 have a partition for each move, and all their writes set x.
    const bool isOldRun = has(OldBehavior::UnconfirmedRefusals);
    partitionFor(isOldRun ? partitionAround(side, nodeIds()) : std::nullopt);
    if (!isOldRun)
        m_moveReaches = std::move(side);

    const std::array<trace::Fault, 2> stall{trace::fault::StallDisk{move.node},
                                            trace::fault::LoseWrites{move.node}};
    switch (move.kind) {
    case Kind::Election:
        return timeOutNode(move.node);
    case Kind::Write: {
        const std::uint64_t serial = client("you").nextSerial;
        const std::string key = move.key.empty() ? keyOfWrite(isOldRun ? 1 : serial) : move.key;
        return append({move.node, "you", {"set " + key + " " + std::to_string(serial)}, {}, {}});
    }
    case Kind::Read:
        return readState({.node = move.node,
                          .query = "get " + move.key,
                          .mode = node.role() == Role::Leader ? ReadMode::ReadIndex : ReadMode::Local});
    case Kind::Heartbeat:
        if (auto& slot = node.timers.at(static_cast<std::size_t>(Timer::Heartbeat)))
            m_queue.cancel(*slot);
        handle(item::TimerDue{move.node, Timer::Heartbeat});
        break;
    case Kind::StallDisk:
        for (const trace::Fault& fault : stall)
            (void)inflict({fault});
        break;
    case Kind::Restart:
        (void)inflict({trace::fault::Down{move.node}, downTime});
        for (const trace::Fault& fault : stall)
            (void)healSame(fault);
        break;
    case Kind::LateMessage:
        return replayPacket(PacketId{move.packet, 0});
    }
    return Ok{};
}

// Ends every other partition.
void ClusterCore::partitionFor(const std::optional<trace::Fault>& wanted)
{
    bool isThere = false;
    for (const auto& [id, fault] : FaultList::Map(m_faults.all())) {
        if (fault == wanted)
            isThere = true;
        else if (std::holds_alternative<trace::fault::Partition>(fault))
            (void)heal(id);
    }
    if (wanted && !isThere)
        (void)inflictOnLinks(*wanted);
}

} // namespace raft::cluster
