// SPDX-License-Identifier: MIT
#include "tests/raftcore/consensus/rules/trouble.h"

#include "tests/raftcore/consensus/rules/play.h"
#include "tests/support/consensus/prng.h"

namespace raft::test {

namespace {

constexpr std::uint64_t sliceMs = 10;
constexpr std::size_t mostMembers = 7;

ClusterSetup setUp(std::uint64_t seed)
{
    ClusterSetup setup = ClusterSetup::ofSize(seed % 2 == 0 ? 3 : 5);
    setup.adjust = [](RaftOptions& options) { // to catch up takes a while
        options.maxAppendBytes = 300;
        options.maxInflightMessages = 1;
    };
    setup.draw = [seed](const NodeId& id, std::uint64_t n, Duration min, Duration max) {
        Prng keyed(seed * 1'000'003 + std::hash<NodeId>{}(id) + n * 7919);
        return min + Duration(static_cast<std::int64_t>(keyed.below(static_cast<std::uint64_t>((max - min).count()) + 1)));
    };
    return setup;
}

class Troubled : StepWatcher {
public:
    Troubled(std::uint64_t seed, const RuleBook& rules) : m_prng(seed), m_play(setUp(seed), rules) { m_play.cluster.watch(this); }

    Trouble run()
    {
        live(500, true);
        for (int i = 0; i < 50 && !m_play.leader().isEmpty(); ++i) // something to catch up with
            m_play.cluster.propose(m_play.leader(), {"a", "b", "c", "d"});
        live(1'000, true);
        for (int turn = 0; turn < 15; ++turn) {
            makeWhole();
            if (m_prng.chance(25)) {
                handOver();
            } else {
                disturb();
                changeMembers();
            }
            live(m_prng.chance(40) ? 80 + m_prng.below(100) : 400 + m_prng.below(1'000), true);
        }
        makeWhole();
        live(300, true);
        if (const NodeId last = m_play.leader(); !last.isEmpty())
            takeDown(last);
        live(1'000, false);
        makeWhole();
        live(1'000, false);
        if (const auto& leader = m_play.cluster.raftOf(m_play.leader().isEmpty() ? S(1) : m_play.leader()))
            m_trouble.left = leader->log().lastIndex().value() - leader->commitIndex().value();
        m_trouble.leaders = m_play.invariants.elections();
        for (const Member& member : m_play.cluster.members()) {
            m_trouble.terms = std::max(m_trouble.terms, member.raft->currentTerm().value());
            m_trouble.rejections += m_play.delivered(member.id, "EntriesRejected");
        }
        return m_trouble;
    }

private:
    void beforeEffects(const Member&, const Input*, const Effects& effects) override
    {
        for (const auto& [to, request] : sent<AppendEntries>(effects))
            m_trouble.sent += request.entries.size();
    }
    void afterEffects(const Member&) override {}

    NodeId anyNode() { return m_play.cluster.members()[m_prng.below(m_play.cluster.members().size())].id; }

    void takeDown(const NodeId& id)
    {
        m_play.cluster.crash(id);
        m_down = id;
    }
    void makeWhole()
    {
        m_play.join();
        if (m_down.isEmpty())
            return;
        m_play.cluster.restart(m_down);
        const Raft& raft = *m_play.cluster.raftOf(m_down);
        const Index known = std::min(raft.log().lastIndex(), m_play.invariants.chosenUpTo());
        m_trouble.unusable += known.value() - std::min(known, raft.lastApplied()).value();
        m_down = NodeId();
    }
    // Half of all trouble meets the leader.
    void disturb()
    {
        const NodeId random = anyNode(), other = anyNode();
        const bool meetsLeader = m_prng.chance(50);
        const std::uint64_t kind = m_prng.below(6);
        const NodeId id = meetsLeader && !m_play.leader().isEmpty() ? m_play.leader() : random;
        m_victim = id;
        switch (kind) {
        case 0: m_play.isLost = [id](const Packet& packet) { return packet.from == id || packet.to == id; }; break;
        case 1: m_play.isLost = [id](const Packet& packet) { return packet.to == id; }; break;
        case 2: m_play.isLost = [id](const Packet& packet) { return packet.from == id; }; break;
        case 3:
            m_play.isLost = [id, other](const Packet& packet) {
                return (packet.from == id && packet.to == other) || (packet.from == other && packet.to == id);
            };
            break;
        case 4: takeDown(id); break;
        default: break;
        }
    }
    // In peace, and mostly to whoever was in trouble until now.
    void handOver()
    {
        const NodeId random = anyNode(), leader = m_play.leader();
        const NodeId heir = m_prng.chance(30) ? random : m_victim;
        if (leader.isEmpty() || leader == heir)
            return;
        m_play.cluster.step(leader, TransferLeadership{heir});
        m_handedOver = m_play.cluster.now();
    }
    // One voter more or less: an empty one, or without the leader, or without whoever is in trouble and does not hear of it.
    void changeMembers()
    {
        const std::uint64_t kind = m_prng.below(3);
        const bool meetsLeader = m_prng.chance(30);
        const NodeId leader = m_play.leader();
        if (leader.isEmpty())
            return;
        ChangeMembers change{m_play.cluster.raftOf(leader)->configuration(), false};
        change.target.outgoing.clear();
        change.target.learners.clear();
        std::vector<NodeId>& voters = change.target.voters;
        if (kind == 0 && voters.size() > 3)
            std::erase(voters, meetsLeader ? leader : m_victim);
        else if (kind == 1 && m_play.cluster.members().size() < mostMembers)
            voters.push_back(m_play.cluster.add(NodeId::numbered(m_play.cluster.members().size() + 1)).id);
        else
            return;
        m_play.cluster.step(leader, change);
    }

    void live(std::uint64_t ms, bool isBusy)
    {
        for (std::uint64_t at = 0; at < ms; at += sliceMs) {
            if (isBusy && at % 50 == 0)
                ask();
            m_play.run(Duration(std::int64_t{sliceMs} * 1'000));
            look(isBusy);
        }
    }
    // Clients ask everybody who says that he leads, leaders of the past too.
    void ask()
    {
        for (std::size_t i = 0; i < m_play.cluster.members().size(); ++i) {
            const Member& member = m_play.cluster.members()[i];
            if (member.raft && member.raft->role() == Role::Leader)
                m_play.cluster.propose(member.id, {"command " + std::to_string(++m_commands), "b", "c"});
        }
    }
    void look(bool isBusy)
    {
        const Time now = m_play.cluster.now();
        if (m_play.invariants.chosenUpTo() > m_chosen || !isBusy) {
            m_chosen = m_play.invariants.chosenUpTo();
            m_chosenAt = now;
        }
        m_trouble.stalled += now - m_chosenAt > Duration(400'000) ? sliceMs : 0;
        const NodeId leader = m_play.leader();
        if (leader.isEmpty()) {
            m_trouble.orphaned += m_handedOver && now - *m_handedOver < Duration(400'000) ? sliceMs : 0;
            return;
        }
        const Raft& raft = *m_play.cluster.raftOf(leader);
        m_trouble.foreign += !raft.configuration().isVoter(leader) && raft.configurationIndex() <= raft.commitIndex() ? sliceMs : 0;
    }

    Prng m_prng;
    Play m_play;
    Trouble m_trouble;
    NodeId m_down, m_victim; // the one in trouble, or the last one that was
    std::optional<Time> m_handedOver;
    Index m_chosen;
    Time m_chosenAt{};
    std::uint64_t m_commands = 0;
};

} // namespace

Trouble& Trouble::operator+=(const Trouble& other)
{
    for (const auto member : {&Trouble::terms, &Trouble::leaders, &Trouble::orphaned, &Trouble::stalled, &Trouble::rejections, &Trouble::left,
                              &Trouble::unusable, &Trouble::foreign, &Trouble::sent})
        this->*member += other.*member;
    return *this;
}

Trouble troubleOf(std::uint64_t seed, const RuleBook& rules)
{
    return Troubled(seed, rules).run();
}

} // namespace raft::test
