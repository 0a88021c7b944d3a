// SPDX-License-Identifier: MIT
#include "raftcore/scenario/soak/chaosplan.h"

#include "raftcore/network/coin.h"

#include <algorithm>
#include <array>

namespace raft::soak {

namespace command = cluster::command;
namespace fault = trace::fault;
using cluster::Command;
using namespace std::chrono_literals;

namespace {

// Draws one after the other from a stream of coins of its own.
class Dice {
public:
    Dice(std::uint64_t seed, std::uint64_t key) : m_seed(seed), m_key(key) {}
    std::uint64_t below(std::uint64_t limit) { return coinBelow(drawCoin(m_seed, CoinStream::Chaos, m_key, ++m_n), limit); }
    std::uint64_t between(std::uint64_t least, std::uint64_t most) { return least + below(most - least + 1); }
    bool oneIn(std::uint64_t n) { return below(n) == 0; }
    Duration time(Duration least, Duration most)
    {
        return least + Duration(static_cast<std::int64_t>(below(static_cast<std::uint64_t>((most - least).count()) + 1)));
    }

private:
    std::uint64_t m_seed, m_key, m_n = 0;
};

enum class Kind : std::uint8_t {
    KillLeader, KillNode, PauseNode, CutLink, HoldLink, Partition, Bridge, Deaf, Mute, Loss, Delay, Duplicate, SlowDisk,
    TimeOut, Transfer, Snapshot, Members, CrashAt, Burst, Reorder, Corrupt, StallDisk, LoseWrites, TearWrites, HoldTimer,
    SlowNode, Drift, Rate, FullDisk, BrokenDisk,
    LyingDisk, Wipe, RollBack, WildDrift // outside of the model
};
constexpr std::size_t kindsInModel = 30, kinds = 34;

class Planner {
public:
    explicit Planner(const ChaosOptions& options, std::uint64_t key = 1) : m_options(options), m_dice(options.seed, key)
    {
        for (std::size_t k = 1; k <= options.nodes; ++k)
            m_nodes.push_back(NodeId::numbered(k));
    }

    std::vector<Operation> plan()
    {
        drawKinds();
        const Duration pause = std::max(m_options.meanPause, Duration(1'000));
        // Some runs are wild and some are nearly calm: other things go wrong in each.
        const Duration mean = pause * static_cast<std::int64_t>(m_dice.between(1, 8)) / 2;
        for (Time now = m_dice.time(Duration{}, mean * 2); now < m_options.length; now += m_dice.time(Duration{}, mean * 2))
            add(now);
        return std::move(m_plan);
    }

    std::vector<Operation> planLostDisks(std::size_t founders)
    {
        for (std::size_t k = founders; k < m_nodes.size(); ++k)
            once(Time{}, command::AddNode{m_nodes[k]});
        m_on = {Kind::KillLeader, Kind::KillNode, Kind::Partition, Kind::Partition, Kind::HoldLink, Kind::Delay,
                Kind::Duplicate, Kind::PauseNode, Kind::SlowDisk, Kind::TimeOut, Kind::Snapshot};
        const bool hasSingleChanges = m_dice.oneIn(2);
        const std::uint64_t wipeOneIn = m_dice.between(3, 10);
        std::vector<NodeId> voters(m_nodes.begin(), m_nodes.begin() + static_cast<std::ptrdiff_t>(founders));
        for (Time now(400'000); now < m_options.length; now += m_dice.time(Duration{}, m_dice.oneIn(3) ? Duration(15'000) : m_options.meanPause * 2)) {
            if (m_dice.oneIn(wipeOneIn)) {
                const NodeId id = node();
                until(now, command::Inflict{fault::Wipe{id}}, command::StartNode{id});
                if (m_options.latePackets)
                    delayAcrossWipe(now, id);
            } else if (m_dice.oneIn(30)) {
                for (const NodeId& id : m_nodes)
                    until(now, command::KillNode{id}, command::StartNode{id});
            } else if (m_dice.oneIn(2)) {
                add(now);
            } else if (m_options.members) {
                const bool isSingle = hasSingleChanges && !m_dice.oneIn(3);
                if (!isSingle)
                    voters = some(static_cast<std::size_t>(m_dice.between(2, std::max<std::size_t>(2, m_nodes.size()))));
                else if (const NodeId id = node(); std::erase(voters, id) == 0)
                    voters.push_back(id);
                once(now, command::ChangeMembers{voters, {}, !isSingle});
            }
        }
        return std::move(m_plan);
    }

    std::vector<Operation> planLateTerms()
    {
        if (m_nodes.size() < 2 || !m_dice.oneIn(4))
            return {};
        for (Time now = m_dice.time(100ms, 1s); now < m_options.length; now += m_dice.time(100ms, 1s))
            now = holdAcrossTerms(now, node());
        std::erase_if(m_plan, [this](const Operation& each) { return each.begin >= m_options.length; });
        return std::move(m_plan);
    }

private:
    // Some of a leader's heartbeats are held while the leadership goes to others and returns. Then they arrive, and the
    // replies are late too. Meanwhile the leader is cut off, so it has nothing else to go by when clients read from it.
    // Returns the time at which all this ends.
    Time holdAcrossTerms(Time now, const NodeId& id)
    {
        const auto during = [this](Time begin, Time end, const trace::Fault& of) {
            m_plan.push_back(Operation{begin, end, command::Inflict{of}, command::HealSame{of}});
        };
        const auto transfer = [&](const NodeId& to) {
            once(now, command::Transfer{to});
            now += m_dice.time(60ms, 200ms); // enough for the election, unless other faults hinder it
        };
        transfer(id);
        const Time heldFrom = now;
        now += m_dice.time(700ms, 1500ms);
        const std::vector<NodeId> rest = others({id});
        const fault::PacketRule hold{.from = {id}, .to = {}, .types = {"heartbeat"}, .count = rest.size() * m_dice.between(5, 12),
                                     .ppm = m_dice.between(400'000, 700'000), .deed = trace::PacketDeed::Hold};
        for (std::uint64_t terms = m_dice.between(1, 3); terms > 0; --terms)
            transfer(rest[static_cast<std::size_t>(m_dice.below(rest.size()))]);
        transfer(id);

        const Time cut = now + m_dice.time(5ms, 50ms);
        const Time end = cut + m_dice.time(500ms, 1500ms);
        const Duration delay = m_dice.time(150ms, 500ms);
        during(now, cut, fault::Delay{{}, {id}, delay, delay, {}});
        during(heldFrom, now, hold);
        during(cut, end, fault::Cut{{id}, {}});
        during(cut, end, fault::PacketRule{.from = {}, .to = {id}, .types = {}}); // A cut would drop the replies in flight too.
        for (now = cut; now < end; now += m_dice.time(20ms, 100ms))
            once(now, command::ReadState{id, "late", "get x0", m_dice.oneIn(2) ? ReadMode::Lease : ReadMode::ReadIndex});
        return end;
    }

    void drawKinds()
    {
        for (std::size_t k = 0; k < (m_options.beyondModel ? kinds : kindsInModel); ++k) {
            const bool isOfMembers = k == static_cast<std::size_t>(Kind::Members);
            if (m_dice.oneIn(2) && (!isOfMembers || m_options.members))
                m_on.push_back(static_cast<Kind>(k));
        }
        if (m_on.empty())
            m_on.push_back(Kind::KillLeader);
    }

    NodeId node() { return m_nodes[static_cast<std::size_t>(m_dice.below(m_nodes.size()))]; }
    std::vector<NodeId> all() const { return m_nodes; }
    std::vector<NodeId> some(std::size_t count) // drawn without putting back, then in order
    {
        std::vector<NodeId> rest = m_nodes, out;
        for (; count > 0 && !rest.empty(); --count) {
            const auto at = static_cast<std::ptrdiff_t>(m_dice.below(rest.size()));
            out.push_back(rest[static_cast<std::size_t>(at)]);
            rest.erase(rest.begin() + at);
        }
        std::sort(out.begin(), out.end());
        return out;
    }
    std::vector<NodeId> others(const std::vector<NodeId>& than) const
    {
        std::vector<NodeId> out;
        std::copy_if(m_nodes.begin(), m_nodes.end(), std::back_inserter(out),
                     [&](const NodeId& id) { return !std::ranges::contains(than, id); });
        return out;
    }
    // All links, one node's, or one.
    std::pair<std::vector<NodeId>, std::vector<NodeId>> links()
    {
        switch (m_dice.below(3)) {
        case 0: return {};
        case 1: return {{node()}, {}};
        default: return {{}, {node()}};
        }
    }

    void lasting(Time now, trace::Fault of)
    {
        const Time end = now + m_dice.time(m_options.least, m_options.most);
        Command undo = command::HealSame{of};
        m_plan.push_back(Operation{now, end, command::Inflict{std::move(of)}, std::move(undo)});
    }
    void until(Time now, Command deed, Command undo)
    {
        const Time end = now + m_dice.time(m_options.least, m_options.most);
        m_plan.push_back(Operation{now, end, std::move(deed), std::move(undo)});
    }
    void once(Time now, Command deed) { m_plan.push_back(Operation{now, Time{}, std::move(deed), {}}); }

    void add(Time now)
    {
        switch (m_on[static_cast<std::size_t>(m_dice.below(m_on.size()))]) {
        case Kind::KillLeader: return until(now, command::KillLeader{}, command::StartAll{});
        case Kind::KillNode: return killNode(now);
        case Kind::PauseNode: {
            const NodeId id = node();
            return until(now, command::PauseNode{id}, command::ResumeNode{id});
        }
        case Kind::CutLink: return cutLink(now);
        case Kind::HoldLink: return lasting(now, fault::Hold{{node()}, {}});
        case Kind::Partition: return partition(now);
        case Kind::Bridge: return bridge(now);
        case Kind::Deaf: return lasting(now, fault::Cut{{}, {node()}});
        case Kind::Mute: return lasting(now, fault::Cut{{node()}, {}});
        case Kind::Loss: {
            auto [from, to] = links();
            return lasting(now, fault::Loss{std::move(from), std::move(to), m_dice.between(10'000, 400'000)});
        }
        case Kind::Delay: return delay(now);
        case Kind::Duplicate: return lasting(now, fault::Duplicate{{}, {}, m_dice.between(10'000, 400'000)});
        case Kind::SlowDisk: return lasting(now, fault::SlowDisk{node(), m_dice.time(Duration(1'000), Duration(200'000))});
        case Kind::TimeOut: return once(now, command::TimeOutNode{node()});
        case Kind::Transfer: return once(now, command::Transfer{m_dice.oneIn(3) ? NodeId() : node()});
        case Kind::Snapshot: return once(now, command::TakeSnapshot{node()});
        case Kind::Members: return members(now);
        case Kind::CrashAt: return crashAt(now, static_cast<trace::CrashPoint>(m_dice.below(8)));
        case Kind::Burst:
            return lasting(now, fault::Burst{{}, {}, m_dice.between(1'000, 50'000), m_dice.between(20'000, 300'000), 1'000'000});
        case Kind::Reorder:
            return lasting(now, fault::Reorder{{}, {}, m_dice.between(10'000, 300'000), m_dice.between(1, 6), Duration(300'000)});
        case Kind::Corrupt: return lasting(now, fault::Corrupt{{}, {}, m_dice.between(5'000, 100'000)});
        case Kind::StallDisk: return lasting(now, fault::StallDisk{node()});
        case Kind::LoseWrites: return lasting(now, fault::LoseWrites{node()});
        case Kind::TearWrites: return lasting(now, fault::TearWrites{node()});
        case Kind::HoldTimer: return lasting(now, fault::HoldTimer{node()});
        case Kind::SlowNode: return lasting(now, fault::SlowNode{node(), m_dice.time(Duration(500), Duration(20'000))});
        case Kind::Drift: return lasting(now, fault::Drift{node(), m_dice.between(950'000, 1'050'000)}); // leases bear 10 : 9
        case Kind::Rate: {
            auto [from, to] = links();
            return lasting(now, fault::Rate{std::move(from), std::move(to), m_dice.between(50, 1'000), m_dice.between(1, 10), m_dice.between(4, 64)});
        }
        case Kind::FullDisk: return failWrites(now, fault::FullDisk{node()});
        case Kind::BrokenDisk: return failWrites(now, fault::BrokenDisk{node()});
        case Kind::LyingDisk: return lasting(now, fault::LyingDisk{node(), m_dice.time(Duration(1'000), Duration(500'000))});
        case Kind::Wipe: return once(now, command::Inflict{fault::Wipe{node()}});
        case Kind::RollBack: return once(now, command::Inflict{fault::RollBack{node(), m_dice.between(1, 20)}});
        case Kind::WildDrift: return lasting(now, fault::Drift{node(), m_dice.between(500'000, 2'000'000)});
        }
    }

    // Ten times as often while a write is pending: that is when a crash can do harm.
    void killNode(Time now)
    {
        using trace::CrashPoint;
        constexpr std::array pending{CrashPoint::BeforeVoteDurable, CrashPoint::BeforeAppendDurable, CrashPoint::MidAppend,
                                     CrashPoint::BeforeSnapshotDurable};
        if (!m_dice.oneIn(11))
            return crashAt(now, pending[static_cast<std::size_t>(m_dice.below(pending.size()))]);
        const NodeId id = node();
        until(now, command::KillNode{id}, command::StartNode{id});
    }
    void cutLink(Time now)
    {
        const NodeId from = node(), to = node();
        if (from != to)
            lasting(now, fault::Cut{{from}, {to}});
    }
    void partition(Time now)
    {
        const std::vector<NodeId> side = some(static_cast<std::size_t>(m_dice.between(1, std::max<std::size_t>(1, m_nodes.size() - 1))));
        lasting(now, fault::Partition{"free", {side, others(side)}});
    }
    void bridge(Time now) // one node reaches both sides
    {
        if (m_nodes.size() < 3)
            return;
        const NodeId middle = node();
        std::vector<NodeId> left{middle}, right{middle};
        for (const NodeId& id : others({middle}))
            (m_dice.oneIn(2) ? left : right).push_back(id);
        std::sort(left.begin(), left.end());
        std::sort(right.begin(), right.end());
        lasting(now, fault::Partition{"bridge", {left, right}});
    }
    void delay(Time now)
    {
        auto [from, to] = links();
        const Duration delay = m_dice.time(Duration(1'000), Duration(120'000));
        lasting(now, fault::Delay{std::move(from), std::move(to), delay, delay * static_cast<std::int64_t>(m_dice.below(101)) / 100, {}});
    }
    // Shortly before the wipe, the node's packets start to take up to two seconds. Those sent afterwards overtake them, so
    // they arrive during the recovery and after it. An election puts votes among them, and copies arrive at other times.
    void delayAcrossWipe(Time wipe, const NodeId& id)
    {
        const Time begin = wipe - m_dice.time(Duration(5'000), Duration(200'000));
        const auto untilWipe = [&](const trace::Fault& of) {
            m_plan.push_back(Operation{begin, wipe, command::Inflict{of}, command::HealSame{of}});
        };
        const Duration delay = m_dice.time(Duration(20'000), Duration(1'000'000));
        const std::uint64_t directions = m_dice.between(1, 3);
        if (directions != 1)
            untilWipe(fault::Delay{{id}, {}, delay, delay, {}});
        if (directions != 2)
            untilWipe(fault::Delay{{}, {id}, delay, delay, {}});
        if (m_dice.oneIn(2))
            untilWipe(fault::Duplicate{{}, {}, 500'000});
        if (m_dice.oneIn(2)) {
            const NodeId to = node();
            if (m_dice.oneIn(2))
                once(begin, command::Transfer{to});
            else
                once(begin, command::TimeOutNode{to});
        }
    }
    void members(Time now)
    {
        std::vector<NodeId> voters = some(static_cast<std::size_t>(m_dice.between((m_nodes.size() + 2) / 2, m_nodes.size())));
        std::vector<NodeId> learners;
        for (const NodeId& id : others(voters)) {
            if (m_dice.oneIn(2))
                learners.push_back(id);
        }
        once(now, command::ChangeMembers{std::move(voters), std::move(learners), !m_dice.oneIn(4)});
    }
    // It crashes at that point, now or later, and comes back.
    void crashAt(Time now, trace::CrashPoint point)
    {
        const NodeId id = node();
        until(now, command::Inflict{fault::CrashAt{id, point}}, command::StartNode{id});
        const Operation& last = m_plan.back();
        once(last.end, command::HealSame{fault::CrashAt{id, point}});
    }
    // Its next write fails, and so it stops; it comes back when the disk is well.
    void failWrites(Time now, trace::Fault of)
    {
        const NodeId id = *trace::targetOf(of);
        lasting(now, std::move(of));
        const Operation& last = m_plan.back();
        once(last.end, command::StartNode{id});
    }

    ChaosOptions m_options;
    Dice m_dice;
    std::vector<NodeId> m_nodes;
    std::vector<Kind> m_on;
    std::vector<Operation> m_plan;
};

} // namespace

std::vector<Operation> planChaos(const ChaosOptions& options)
{
    return Planner(options).plan();
}

std::vector<Operation> planLostDisks(const ChaosOptions& options, std::size_t founders)
{
    return Planner(options).planLostDisks(founders);
}

std::vector<Operation> planLateTerms(const ChaosOptions& options)
{
    return Planner(options, 4).planLateTerms();
}

std::vector<Operation> planClients(const ChaosOptions& options)
{
    Dice dice(options.seed, 2);
    std::vector<Operation> plan;
    const auto once = [&plan](Time at, Command deed) { plan.push_back(Operation{at, Time{}, std::move(deed), {}}); };
    command::AppendStream stream;
    stream.perSecond = static_cast<double>(dice.between(5, 60));
    once(Time{}, stream);
    once(Time(1'000), command::ConfigureClient{"sure", {}, true, 4}); // a session needs a node that is up
    constexpr std::array modes{ReadMode::Log, ReadMode::ReadIndex, ReadMode::Lease, ReadMode::ReadIndex};
    std::uint64_t written = 0;
    for (Time now = dice.time(Duration{}, Duration(400'000)); now < options.length; now += dice.time(Duration(1'000), Duration(400'000))) {
        const std::string key = "x" + std::to_string(dice.below(3));
        switch (dice.below(4)) {
        case 0: once(now, command::AppendCommand{{}, "sure", {"set " + key + " " + std::to_string(++written)}, {}, {}}); break;
        case 1: once(now, command::AppendCommand{{}, "bold", {"cas " + key + " " + std::to_string(written) + " " + std::to_string(written + 1)}, {}, {}}); break;
        default:
            once(now, command::ReadState{NodeId::numbered(dice.between(1, options.nodes)), "reader", "get " + key,
                                         modes[static_cast<std::size_t>(dice.below(modes.size()))]});
        }
    }
    return plan;
}

std::vector<cluster::Planned> scheduleOf(const std::vector<Operation>& operations)
{
    std::vector<cluster::Planned> schedule;
    for (const Operation& operation : operations) {
        schedule.push_back(cluster::Planned{operation.begin, operation.deed, {}, false});
        if (operation.undo)
            schedule.push_back(cluster::Planned{operation.end, *operation.undo, {}, false});
    }
    std::stable_sort(schedule.begin(), schedule.end(), [](const auto& a, const auto& b) { return a.at < b.at; });
    return schedule;
}

} // namespace raft::soak
