// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/sides.h"

#include "raftcore/analysis/index/judge.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>

namespace ui {

using namespace raft;
using namespace raft::trace;

namespace {

struct SidesTr {
    RAFT_TR_CONTEXT(ui::ClusterPainter)
};

bool isOn(const Side& side, std::size_t node)
{
    return std::ranges::binary_search(side, node);
}

// A node that is in no group is alone.
std::vector<Side> splitBy(const std::vector<Side>& sides, const fault::Partition& partition,
                          const ClusterState& state)
{
    std::vector<Side> parts;
    for (const Side& side : sides) {
        for (const std::vector<NodeId>& group : partition.groups)
            std::ranges::copy_if(side, std::back_inserter(parts.emplace_back()), [&](std::size_t i) {
                return std::ranges::contains(group, state.nodes[i].id);
            });
        for (const std::size_t i : side)
            parts.push_back({i});
    }
    return parts;
}

// Nodes stay together as long as any message passes between them, in either direction.
std::vector<Side> splitByCuts(const std::vector<Side>& sides, const ClusterState& state)
{
    std::vector<Side> parts;
    for (Side rest : sides) {
        while (!rest.empty()) {
            Side part{rest.back()};
            rest.pop_back();
            for (std::size_t k = 0; k < part.size(); ++k) {
                const NodeId& id = state.nodes[part[k]].id;
                const auto linked = std::ranges::partition(rest, [&](std::size_t i) {
                    return state.isCut(id, state.nodes[i].id) && state.isCut(state.nodes[i].id, id);
                });
                for (const std::size_t each : linked)
                    part.push_back(each);
                rest.erase(linked.begin(), linked.end());
            }
            std::ranges::sort(part);
            parts.push_back(std::move(part));
        }
    }
    return parts;
}

std::vector<Side> largestOnly(std::vector<Side> parts)
{
    std::ranges::stable_sort(parts, std::greater(), &Side::size);
    std::vector<Side> kept;
    for (Side& part : parts) {
        if (!part.empty() && std::ranges::none_of(kept, [&](const Side& side) {
                return std::ranges::includes(side, part);
            }))
            kept.push_back(std::move(part));
    }
    std::ranges::sort(kept);
    return kept;
}

bool isUnbroken(const Side& side, std::size_t nodes, bool isRing)
{
    return std::ranges::count_if(side,
                                 [&](std::size_t i) { return !isOn(side, isRing ? (i + 1) % nodes : i + 1); })
        <= 1;
}

// The sides that overlap at a node become one if they would hide each other, or hide the node's majority.
std::vector<Side> untangled(std::vector<Side> sides, std::size_t nodes)
{
    const std::vector<Side> groups = sides;
    for (std::size_t i = 0; i < nodes; ++i) {
        const auto isAt = [i](const Side& side) { return isOn(side, i); };
        const auto unite = [&isAt](const std::vector<Side>& all) {
            std::set<std::size_t> united;
            for (const Side& side : all) {
                if (isAt(side))
                    united.insert_range(side);
            }
            return Side(united.begin(), united.end());
        };
        const auto isMajority = [&](const Side& side) { return isAt(side) && 2 * side.size() > nodes; };
        if (std::ranges::count_if(groups, isAt) > 2
            || (isMajority(unite(groups)) && std::ranges::none_of(groups, isMajority))) {
            sides.push_back(unite(sides));
            sides = largestOnly(std::move(sides));
        }
    }
    return sides;
}

bool canVote(const NodeState& node)
{
    return node.up && !node.paused && !node.hasLostDisk();
}

// The node by whose configuration a side goes: one that can lead it, and of several the leader, or else the one with
// the most up-to-date log.
struct Head {
    Configuration members;
    bool canLead = false; // A majority on this side follows it already, or would vote for it.
};

Head headOf(Side side, const ClusterState& state, const raft::index::Judge& ofAll)
{
    std::ranges::stable_sort(side, std::greater(), [&](std::size_t i) {
        const NodeState& node = state.nodes[i];
        return std::tuple(canVote(node), node.up && node.role == Role::Leader ? node.currentTerm : Term(),
                          node.log.lastTerm(), node.log.lastIndex());
    });
    std::vector<NodeId> ids;
    for (const std::size_t i : side)
        ids.push_back(state.nodes[i].id);
    const raft::index::Judge judge = ofAll.among(ids);
    const auto isHere = [&ids](const NodeId& id) { return std::ranges::contains(ids, id); };
    for (const std::size_t i : side) {
        const NodeState& node = state.nodes[i];
        const Configuration& members = node.configurationOr(*state.members());
        if (judge.canCommit(node).isPossible())
            return {members.isJoint() ? judge.configurationNeeded(node) : members, true};
        // Counting first spares each frame the election of every node of a minority.
        if (judge.count(node.id, members, isHere).isEnough() && judge.canWin(node).isPossible())
            return {members, true};
    }
    return {state.nodes[side.front()].configurationOr(*state.members())};
}

} // namespace

std::vector<Side> sidesOf(const ClusterState& state)
{
    if (state.faults.empty())
        return {};
    std::vector<Side> sides{Side(state.nodes.size())};
    std::iota(sides.front().begin(), sides.front().end(), 0);
    bool hasCuts = false;
    for (const ActiveFault& active : state.faults) {
        if (const auto* partition = std::get_if<fault::Partition>(&active.fault))
            sides = largestOnly(splitBy(sides, *partition, state));
        hasCuts = hasCuts || std::holds_alternative<fault::Cut>(active.fault);
    }
    if (hasCuts)
        sides = largestOnly(splitByCuts(sides, state));
    return sides.size() > 1 ? untangled(sides, state.nodes.size()) : std::vector<Side>();
}

std::vector<std::size_t> placesFor(const std::vector<Side>& sides, std::size_t nodes, bool isRing)
{
    std::vector<std::size_t> best(nodes);
    std::iota(best.begin(), best.end(), 0);
    if (nodes == 0
        || std::ranges::all_of(sides, [=](const Side& side) { return isUnbroken(side, nodes, isRing); }))
        return best;
    // The mean number of its sides puts a bridge between them.
    std::map<double, Side> blocks;
    for (std::size_t i = 0; i < nodes; ++i) {
        double sum = 0;
        double count = 0;
        for (std::size_t k = 0; k < sides.size(); ++k) {
            sum += isOn(sides[k], i) ? static_cast<double>(k) : 0;
            count += isOn(sides[k], i) ? 1 : 0;
        }
        blocks[sum / count].push_back(i);
    }
    std::size_t mostStaying = 0;
    for (std::size_t turn = 0; turn < (isRing ? nodes : 1); ++turn) {
        std::vector<std::size_t> places(nodes);
        std::size_t staying = 0;
        std::size_t next = turn;
        for (const auto& [key, block] : blocks) {
            Side free;
            for (std::size_t k = 0; k < block.size(); ++k)
                free.push_back(next++ % nodes);
            Side moving;
            for (const std::size_t i : block) {
                places[i] = i;
                if (std::erase(free, i) == 0)
                    moving.push_back(i);
            }
            staying += block.size() - moving.size();
            for (std::size_t k = 0; k < moving.size(); ++k)
                places[moving[k]] = free[k];
        }
        if (turn == 0 || staying > mostStaying) {
            mostStaying = staying;
            best = places;
        }
    }
    return best;
}

SideStanding standingOf(const Side& side, const ClusterState& state)
{
    const raft::index::Judge judge(state);
    const Head head = headOf(side, state, judge);
    const Configuration& members = head.members;
    const auto isHere = [&](const NodeId& id) {
        return std::ranges::any_of(side, [&](std::size_t i) { return state.nodes[i].id == id; });
    };
    const auto isRunning = [&](const NodeId& id) { return isHere(id) && canVote(*state.node(id)); };
    const auto share = [&](const std::vector<NodeId>& voters) {
        return SidesTr::tr("%1 of %2", "voters").arg(std::ranges::count_if(voters, isRunning), voters.size());
    };
    Text count = members.isJoint() ? SidesTr::tr("%1 old and %2 new", "shares of voters")
                                         .arg(share(members.outgoing), share(members.voters))
                                   : share(members.voters);
    if (std::ranges::any_of(side, [&](std::size_t i) {
            return members.isVoter(state.nodes[i].id) && !canVote(state.nodes[i]);
        }))
        count = SidesTr::tr("%1 can vote", "3 of 5").arg(count);
    if (const raft::RuleBook rules = state.rules(); rules.votesToWin() != 0 || rules.copiesToCommit() != 0)
        return {count, head.canLead}; // A majority decides nothing here.
    if (quorumState(members, isRunning) != QuorumState::Won) {
        const bool isMinority = !members.isJoint()
            && 2 * std::ranges::count_if(members.voters, isHere) < std::ssize(members.voters);
        return {(isMinority ? SidesTr::tr("minority, %1") : SidesTr::tr("no majority, %1")).arg(count),
                head.canLead};
    }

    TextList hubs;    // the nodes that reach a majority
    TextList bridges; // These reach all nodes in spite of the partition.
    std::size_t fewestReached = state.nodes.size();
    std::size_t mostReached = 0;
    bool hasOthers = false;
    for (const std::size_t i : side) {
        const NodeId& own = state.nodes[i].id;
        if (!isRunning(own) || state.nodes[i].role == Role::Learner)
            continue;
        const auto isLinked = [&](const NodeId& id) {
            return own == id || (!state.isCut(own, id) && !state.isCut(id, own));
        };
        const auto isReached = [&](const NodeId& id) { return isHere(id) && judge.reaches(own, id); };
        if (quorumState(members, isReached) == QuorumState::Won)
            hubs.push_back(text::of(own));
        else
            hasOthers = true;
        const auto reached =
            static_cast<std::size_t>(std::ranges::count_if(members.voters, [&](const NodeId& id) {
                return state.node(id) != nullptr && canVote(*state.node(id)) && isLinked(id);
            }));
        fewestReached = std::min(fewestReached, reached);
        mostReached = std::max(mostReached, reached);
        if (std::ranges::all_of(state.nodes, isLinked, &NodeState::id))
            bridges.push_back(text::of(own));
    }
    if (hubs.empty())
        return {SidesTr::tr("no node reaches a majority")};
    if (!head.canLead)
        return {SidesTr::tr("no node can win an election")};
    const bool hasBridge = bridges.size() == 1;
    if (hasOthers)
        return {(hasBridge && hubs == bridges ? SidesTr::tr("majority only for bridge %1", "a node")
                                              : SidesTr::tr("majority only for %1", "nodes"))
                    .arg(Text::list(hubs)),
                true};
    if (!members.isJoint() && std::cmp_less(fewestReached, std::ranges::count_if(members.voters, isRunning)))
        return {(fewestReached == mostReached ? SidesTr::tr("each node reaches %1 of %2")
                                              : SidesTr::tr("each node reaches at least %1 of %2"))
                    .arg(fewestReached, members.voters.size()),
                true};
    return {hasBridge ? SidesTr::tr("majority, %1, bridge %2", "3 of 5, a node").arg(count, bridges.front())
                      : SidesTr::tr("majority, %1").arg(count),
            true};
}

} // namespace ui
