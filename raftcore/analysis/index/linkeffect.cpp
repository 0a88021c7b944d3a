// SPDX-License-Identifier: MIT
#include "raftcore/analysis/index/linkeffect.h"

#include "raftcore/cluster/faultlist.h"
#include "raftcore/cluster/packets/packetrules.h"

#include <algorithm>
#include <ranges>

namespace raft::index {

using namespace trace;

namespace {

double shareOfPpm(std::uint64_t ppm)
{
    return std::min(1.0, static_cast<double>(ppm) / 1e6);
}

struct SentMessage {
    NodeId from, to;
    MessageKind kind;
    Time at;
};

bool selectsMessage(const Fault& what, const SentMessage& message, const Parties& parties)
{
    if (const auto* rule = std::get_if<fault::PacketRule>(&what))
        return message.from != message.to
            && fits(cluster::toNetwork(0, *rule), message.at, message.from, message.to, message.kind,
                    parties);
    return cluster::actsOn(what, message.from, message.to);
}

bool singlesOutLinks(const Fault& what)
{
    if (const auto* rule = std::get_if<fault::PacketRule>(&what);
        rule != nullptr && (rule->fromParty != Party::Listed || rule->toParty != Party::Listed))
        return true;
    return visitSealed(
        [](const auto& kind) {
            if constexpr (requires { kind.from.empty() && kind.to.empty(); })
                return !kind.from.empty() || !kind.to.empty();
            else
                return false;
        },
        what);
}

// Adds up the faults that select a message, oldest first. Each overload returns whether the fault does anything.
class EffectSum {
public:
    void add(const Fault& what)
    {
        if (!visitSealed([this](const auto& kind) { return this->take(kind); }, what))
            return;
        m_effect.causes.push_back(&what);
        m_effect.isTargeted = m_effect.isTargeted || singlesOutLinks(what);
        const LinkState state = notLost() <= 0 ? LinkState::Blocked
            : arriving() <= 0                  ? LinkState::Held
                                               : LinkState::Degraded;
        if (state > m_effect.state && state != LinkState::Degraded)
            m_effect.stoppedBy = &what;
        m_effect.state = state;
        m_effect.arriving = arriving();
    }

    LinkEffect result() { return std::move(m_effect); }

private:
    [[nodiscard]] double notLost() const
    {
        return m_surviving * (m_unclaimed + m_passedByRules + m_heldByRules);
    }
    [[nodiscard]] double arriving() const
    {
        return m_isHeld ? 0 : m_surviving * (m_unclaimed + m_passedByRules);
    }

    bool lose(double share)
    {
        m_surviving *= 1 - share;
        return share > 0;
    }

    bool take(const fault::Cut& /*cut*/) { return lose(1); }
    bool take(const fault::Partition& /*partition*/) { return lose(1); }
    bool take(const fault::Hold& /*hold*/) { return m_isHeld = true; }
    bool take(const fault::Loss& loss) { return lose(shareOfPpm(loss.ppm)); }
    bool take(const fault::Corrupt& corrupt) { return lose(shareOfPpm(corrupt.ppm)); }
    bool take(const fault::Burst& burst)
    {
        const double enter = shareOfPpm(burst.enterPpm);
        return enter > 0 && lose(shareOfPpm(burst.ppm) * enter / (enter + shareOfPpm(burst.leavePpm)));
    }
    static bool take(const fault::Duplicate& duplicate) { return duplicate.ppm > 0; }
    bool take(const fault::Delay& delay)
    {
        m_effect.delay = &delay;
        return true;
    }
    bool take(const fault::Offset& offset)
    {
        m_effect.offset = &offset;
        return offset.delay > Duration::zero();
    }
    bool take(const fault::Reorder& reorder)
    {
        m_effect.reorder = &reorder;
        return reorder.ppm > 0;
    }
    bool take(const fault::Rate& rate)
    {
        m_effect.rate = rate.perSecond > 0 ? &rate : nullptr;
        return rate.perSecond > 0;
    }

    bool take(const fault::PacketRule& rule)
    {
        const bool drops = rule.deed == PacketDeed::Drop || rule.deed == PacketDeed::Corrupt;
        const bool waits = rule.deed == PacketDeed::Hold;
        double chance = shareOfPpm(rule.ppm) / std::max(1.0, static_cast<double>(rule.nth));
        // A rule with a count stops at most that many attempts in a row.
        if (const auto count = static_cast<double>(rule.count); (drops || waits) && rule.count > 0)
            chance = std::min(chance, count / (count + 1));
        const double share = m_unclaimed * chance;
        m_unclaimed *= 1 - chance;
        if (!drops)
            (waits ? m_heldByRules : m_passedByRules) += share;
        if (rule.deed == PacketDeed::Delay || rule.deed == PacketDeed::Reorder)
            m_effect.slowingRules.push_back({&rule, share});
        return share > 0;
    }

    template <class NodeFault>
    static bool take(const NodeFault& /*other*/)
    {
        return false;
    }

    LinkEffect m_effect;
    double m_surviving = 1; // the share that the faults other than rules do not lose
    double m_unclaimed = 1; // the share on which no rule has acted yet
    double m_passedByRules = 0;
    double m_heldByRules = 0;
    bool m_isHeld = false;
};

LinkEffect sumOfFaults(std::span<const Fault* const> faults, const SentMessage& message,
                       const Parties& parties)
{
    EffectSum sum;
    for (auto each = faults.begin(); each != faults.end(); ++each) {
        const Fault& what = **each;
        const bool addsUp = holdsAny<fault::Cut, fault::Partition, fault::Hold, fault::PacketRule>(what);
        const auto replacesIt = [&](const Fault* newer) {
            return newer->index() == what.index() && selectsMessage(*newer, message, parties);
        };
        if (selectsMessage(what, message, parties)
            && (addsUp || std::none_of(each + 1, faults.end(), replacesIt)))
            sum.add(what);
    }
    return sum.result();
}

std::vector<const Fault*> activeFaultsIn(const ClusterState& state)
{
    return state.faults | std::views::transform([](const ActiveFault& active) { return &active.fault; })
        | std::ranges::to<std::vector<const Fault*>>();
}

bool isPacketRule(const Fault* what)
{
    return std::holds_alternative<fault::PacketRule>(*what);
}

} // namespace

LinkFaults::LinkFaults(std::vector<const Fault*> faults, const std::vector<NodeId>& nodes,
                       std::optional<NodeId> leader, Time now)
    : m_faults(std::move(faults))
    , m_parties{leader, {}, {}}
    , m_now(now)
{
    for (const Fault* what : m_faults) {
        if (const auto* partition = std::get_if<fault::Partition>(what))
            cluster::setSides(m_parties, *partition, nodes);
    }
}

LinkFaults::LinkFaults(const ClusterState& state, Time now)
    : LinkFaults(activeFaultsIn(state), state.nodeIds(),
                 state.leader() != nullptr ? std::optional(state.leader()->id) : std::nullopt, now)
{ }

LinkEffect LinkFaults::effectOn(const NodeId& from, const NodeId& to) const
{
    if (std::ranges::none_of(m_faults, isPacketRule)) // Only rules tell the kinds of messages apart.
        return sumOfFaults(m_faults, {from, to, MessageKind::Heartbeat, m_now}, m_parties);
    std::optional<LinkEffect> best;
    std::vector<const Fault*> causes;
    bool isTargeted = false;
    for (int kind = 0; kind <= static_cast<int>(MessageKind::PreVoteRejected); ++kind) {
        LinkEffect effect =
            sumOfFaults(m_faults, {from, to, static_cast<MessageKind>(kind), m_now}, m_parties);
        causes.append_range(effect.causes);
        isTargeted = isTargeted || effect.isTargeted;
        if (!best || std::pair(effect.state, -effect.arriving) < std::pair(best->state, -best->arriving))
            best = std::move(effect);
    }
    best->causes = m_faults;
    std::erase_if(best->causes,
                  [&causes](const Fault* what) { return !std::ranges::contains(causes, what); });
    best->isTargeted = isTargeted;
    if (!causes.empty())
        best->state = std::max(best->state, LinkState::Degraded);
    return std::move(*best);
}

LinkEffect LinkFaults::effectOn(const NodeId& from, const NodeId& to, MessageKind kind) const
{
    return effectOf(m_faults, from, to, kind);
}

LinkEffect LinkFaults::effectOf(std::span<const Fault* const> faults, const NodeId& from, const NodeId& to,
                                MessageKind kind) const
{
    if (std::ranges::none_of(faults, isPacketRule))
        return sumOfFaults(faults, {from, to, kind, m_now}, m_parties);
    Parties parties = m_parties;
    if (kind == MessageKind::AppendEntries || kind == MessageKind::Heartbeat)
        parties.leader = from;
    else if (kind == MessageKind::EntriesAccepted)
        parties.leader = to;
    return sumOfFaults(faults, {from, to, kind, m_now}, parties);
}

bool LinkFaults::selects(const Fault& fault, const NodeId& from, const NodeId& to, MessageKind kind) const
{
    return selectsMessage(fault, {from, to, kind, m_now}, m_parties);
}

bool losesPackets(const Fault& fault, LossCause cause)
{
    if (std::holds_alternative<fault::Cut>(fault) || std::holds_alternative<fault::Partition>(fault))
        return cause == LossCause::Cut || cause == LossCause::CutInFlight;
    if (std::holds_alternative<fault::Loss>(fault) || std::holds_alternative<fault::Burst>(fault))
        return cause == LossCause::Loss;
    if (std::holds_alternative<fault::Corrupt>(fault))
        return cause == LossCause::Corrupt;
    if (std::holds_alternative<fault::Rate>(fault))
        return cause == LossCause::QueueFull;
    if (const auto* rule = std::get_if<fault::PacketRule>(&fault))
        return (rule->deed == PacketDeed::Drop && cause == LossCause::Rule)
            || (rule->deed == PacketDeed::Corrupt && cause == LossCause::Corrupt);
    if (std::holds_alternative<fault::Down>(fault))
        return cause == LossCause::ReceiverDown;
    return std::holds_alternative<fault::Pause>(fault) && cause == LossCause::InboxFull;
}

bool dropsPackets(const Fault& fault)
{
    return losesPackets(fault, LossCause::Loss) || losesPackets(fault, LossCause::Corrupt)
        || losesPackets(fault, LossCause::Rule);
}

} // namespace raft::index
