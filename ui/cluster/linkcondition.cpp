// SPDX-License-Identifier: MIT
#include "ui/cluster/linkcondition.h"

#include <algorithm>

namespace ui::picture {

using raft::NodeId;
using namespace raft::trace;

namespace {

constexpr std::uint64_t certainPpm = 1'000'000;

bool lists(const std::vector<NodeId>& nodes, const NodeId& node)
{
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

// Visits the active faults, oldest first. The newest probability of each kind and the oldest packet rule decide.
class ConditionReader {
public:
    ConditionReader(const ClusterState& state, const NodeId& from, const NodeId& to, raft::Time now)
        : m_state(state)
        , m_from(from)
        , m_to(to)
        , m_now(now)
    { }

    LinkCondition read()
    {
        for (const ActiveFault& active : m_state.faults) {
            const bool isCut = cuts(active.fault, m_from, m_to);
            m_condition.cut |= isCut;
            m_condition.held |= holds(active.fault, m_from, m_to);
            if (visitSealed([this](const auto& kind) { return this->take(kind); }, active.fault) || isCut)
                m_condition.causes.push_back(&active.fault);
        }
        m_condition.cut |= m_losesAll || m_corruptsAll || m_burstsForever;
        return m_condition;
    }

private:
    // Returns whether the fault acts on this link.
    template <class FaultKind>
    bool take([[maybe_unused]] const FaultKind& kind)
    {
        if constexpr (requires { lists(kind.from, m_from); }) {
            if (!isIn(Party::Listed, kind.from, m_from) || !isIn(Party::Listed, kind.to, m_to))
                return false;
            m_condition.isTargeted |= !kind.from.empty() || !kind.to.empty();
            if constexpr (std::is_same_v<FaultKind, fault::Loss>)
                m_losesAll = kind.ppm >= certainPpm;
            if constexpr (std::is_same_v<FaultKind, fault::Corrupt>)
                m_corruptsAll = kind.ppm >= certainPpm;
            if constexpr (std::is_same_v<FaultKind, fault::Burst>)
                m_burstsForever = kind.ppm >= certainPpm && kind.enterPpm >= certainPpm && kind.leavePpm == 0;
            return true;
        } else {
            return false;
        }
    }

    bool take(const fault::PacketRule& rule)
    {
        const bool isDue = m_now >= rule.since && (rule.until == raft::Time{} || m_now < rule.until);
        if (!isDue || !isIn(rule.fromParty, rule.from, m_from) || !isIn(rule.toParty, rule.to, m_to))
            return false;
        m_condition.isTargeted |= !rule.from.empty() || !rule.to.empty() || rule.fromParty != Party::Listed
            || rule.toParty != Party::Listed;
        const bool drops = rule.deed == PacketDeed::Drop || rule.deed == PacketDeed::Corrupt;
        const bool waits = rule.deed == PacketDeed::Hold;
        m_ruleLetsPass |= !drops && !waits;
        if (!m_ruleLetsPass && rule.types.empty() && rule.nth <= 1 && rule.count == 0
            && rule.ppm >= certainPpm)
            (drops ? m_condition.cut : m_condition.held) = true;
        return true;
    }

    [[nodiscard]] bool isIn(Party party, const std::vector<NodeId>& listed, const NodeId& node) const
    {
        if (party == Party::Listed)
            return listed.empty() || lists(listed, node);
        if (party == Party::Leader || party == Party::Followers) {
            const NodeState* leader = m_state.leader();
            return (leader && leader->id == node) == (party == Party::Leader);
        }
        const auto isItsMajority = [&](const std::vector<NodeId>& group) {
            return group.size() * 2 > m_state.nodes.size() && lists(group, node);
        };
        bool found = false;
        for (const ActiveFault& active : m_state.faults) {
            if (const auto* partition = std::get_if<fault::Partition>(&active.fault)) {
                const auto& groups = partition->groups;
                found =
                    std::any_of(groups.begin(), groups.end(), isItsMajority) == (party == Party::Majority);
            }
        }
        return found;
    }

    const ClusterState& m_state;
    NodeId m_from;
    NodeId m_to;
    raft::Time m_now;
    LinkCondition m_condition;
    bool m_losesAll = false;
    bool m_corruptsAll = false;
    bool m_burstsForever = false;
    bool m_ruleLetsPass = false;
};

} // namespace

LinkCondition conditionOf(const ClusterState& state, const NodeId& from, const NodeId& to, raft::Time now)
{
    return ConditionReader(state, from, to, now).read();
}

} // namespace ui::picture
