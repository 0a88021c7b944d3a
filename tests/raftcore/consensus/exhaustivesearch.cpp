// SPDX-License-Identifier: MIT
// A depth-first search over clusters of real Raft machines. The same node state occurs in many cluster states,
// so each is stored once under a number, and each of its steps is computed once.
#include "tests/raftcore/consensus/exhaustivesearch.h"

#include "tests/raftcore/consensus/statedigest.h"

#include <algorithm>
#include <array>
#include <bit>
#include <unordered_map>

namespace raft::test {

namespace {

using Number = std::uint32_t; // of a node state or a message
using Place = std::uint8_t;   // of a node: 0 is S1

NodeId idAt(std::size_t place)
{
    return NodeId::numbered(place + 1);
}

// What a node is given, and for a packet also between whom it travels.
struct NodeInput {
    Input input;
    std::string text;
    Place from = 0, to = 0;
};

struct Transition {
    Number next = 0;
    std::vector<Number> sent;
};

// The arrays are filled with zeros behind their last element, so equal states have equal bytes.
struct State {
    std::array<Number, 5> nodes{};
    std::array<Number, 24> queue{};
    std::array<Number, 3> late{};
    std::array<std::uint8_t, 3> hasCrossed{};              // of `late`
    std::array<std::uint8_t, 16> chosenTerm{}, chosenIn{}; // of each committed entry, and of its commit
    std::array<std::uint8_t, 12> leaderOf{};               // by term: the node's place + 1
    std::uint8_t queued = 0, lateCount = 0, chosen = 0;
    std::uint8_t wipes = 0, changes = 0, elections = 0, heartbeats = 0, writes = 0, delays = 0; // left
    std::uint8_t mayAbstain = 1;
    std::array<std::uint8_t, 7> padding{};
};
static_assert(std::has_unique_object_representations_v<State> && sizeof(State) % 8 == 0);

// A set of hashes with open addressing, which needs a fifth of the memory of std::unordered_set.
class SeenStates {
public:
    bool insert(const State& state)
    {
        StateDigest digest;
        for (const std::uint64_t word : std::bit_cast<std::array<std::uint64_t, sizeof(State) / 8>>(state))
            digest.add(word);
        if (4 * m_size > 3 * m_slots.size()) {
            for (const std::uint64_t hash : std::exchange(m_slots, Slots(2 * m_slots.size())))
                slotOf(hash) = hash;
        }
        const std::uint64_t hash = std::max<std::uint64_t>(digest.value, 1);
        const bool isNew = std::exchange(slotOf(hash), hash) == 0;
        m_size += isNew ? 1 : 0;
        return isNew;
    }
    std::size_t size() const { return m_size; }

private:
    using Slots = std::vector<std::uint64_t>;
    std::uint64_t& slotOf(std::uint64_t hash)
    {
        std::size_t at = hash & (m_slots.size() - 1);
        while (m_slots[at] != 0 && m_slots[at] != hash)
            at = (at + 1) & (m_slots.size() - 1);
        return m_slots[at];
    }

    Slots m_slots = Slots(1024);
    std::size_t m_size = 0;
};

class Search {
public:
    explicit Search(const SearchBounds& bounds) : m_bounds(bounds)
    {
        for (Place place = 0; place < bounds.voters; ++place)
            m_founders.voters.push_back(idAt(place));
    }

    SearchOutcome run()
    {
        State state;
        for (Place place = 0; place <= m_bounds.voters; ++place)
            state.nodes.at(place) = startedNode(place, 1, false, true);
        give(state, 0, m_election);
        while (state.queued > 0)
            deliver(state, takeOldest(state));
        m_path.clear();
        state.wipes = m_bounds.wipes;
        state.changes = m_bounds.changes;
        state.elections = m_bounds.elections;
        state.heartbeats = m_bounds.heartbeats;
        state.writes = m_bounds.writes;
        state.delays = m_bounds.latePackets;
        explore(state);
        m_outcome.states = m_seen.size();
        return m_outcome;
    }

private:
    struct PathStep {
        const char* what;
        Place place;
        std::optional<Number> message;
    };

    // ---------------------------------------------------------------- the choices

    void explore(const State& state)
    {
        if (!m_outcome.violation.empty() || !m_seen.insert(state))
            return;
        if (state.queued > 0) {
            branch(state, [&](State& next) { deliver(next, takeOldest(next)); });
            if (state.delays > 0)
                branch(state, [&](State& next) { delayOldest(next); });
        } else {
            for (Place place = 0; place <= m_bounds.voters; ++place)
                exploreEvents(state, place);
        }
        for (std::size_t k = 0; k < state.lateCount; ++k)
            branch(state, [&](State& next) { deliverLate(next, k); });
    }

    void exploreEvents(const State& state, Place place)
    {
        const Raft& raft = m_nodes[state.nodes[place]];
        const auto event = [&](std::uint8_t State::* left, const auto& happen) {
            if (state.*left == 0)
                return;
            branch(state, [&](State& next) {
                --(next.*left);
                happen(next);
            });
        };
        // A node that no log has named yet has nothing to lose, and cannot campaign.
        if (raft.configuration().voters.empty() && raft.currentTerm().isZero())
            return;
        event(&State::wipes, [&](State& next) { wipe(next, place); });
        if (raft.role() != Role::Leader) {
            if (!raft.hasForgotten())
                event(&State::elections, [&](State& next) { give(next, place, m_election); });
            return;
        }
        event(&State::writes, [&](State& next) { give(next, place, m_write); });
        event(&State::heartbeats, [&](State& next) {
            give(next, place, m_checkQuorum);
            give(next, place, m_heartbeat);
        });
        if (state.changes == 0)
            return;
        for (const Number change : changesOf(raft.configuration().voters))
            event(&State::changes, [&](State& next) { changeMembers(next, place, change); });
    }

    template <class Step>
    void branch(State state, const Step& step)
    {
        const std::size_t depth = m_path.size();
        step(state);
        explore(state);
        m_path.resize(depth);
    }

    const std::vector<Number>& changesOf(const std::vector<NodeId>& voters)
    {
        const auto [known, isNew] = m_changes.try_emplace(voters);
        if (!isNew)
            return known->second;
        const auto offer = [&](const NodeId& removed, bool adds, bool isJoint) {
            std::vector<NodeId> target = voters;
            std::erase(target, removed);
            if (adds)
                target.push_back(idAt(m_bounds.voters));
            const ChangeMembers change{Configuration::ofVoters(target), isJoint};
            const std::string how = isJoint ? "joint change to " : "direct change to ";
            m_changes[voters].push_back(addMessage({change, how + encodeConfiguration(change.target)}));
        };
        for (const bool isJoint : {true, false}) {
            offer(NodeId(), true, isJoint);
            for (const NodeId& voter : voters)
                offer(voter, false, isJoint);
        }
        for (const NodeId& voter : voters)
            offer(voter, true, true);
        return known->second;
    }

    // ---------------------------------------------------------------- the operator, as in ClusterCore

    void changeMembers(State& state, Place place, Number change)
    {
        const bool isEven = m_nodes[state.nodes[place]].configuration().voters.size() % 2 == 0;
        if (isEven && !std::get<ChangeMembers>(m_messages[change].input).joint)
            state.mayAbstain = 0;
        give(state, place, change);
    }

    void wipe(State& state, Place place)
    {
        m_path.push_back({"wipe", place, {}});
        const bool recovers = !m_bounds.usesOlderRule || othersSeemEnough(state, place);
        const std::uint64_t incarnation = 1U + m_bounds.wipes - state.wipes;
        state.nodes[place] = startedNode(place, incarnation, recovers, state.mayAbstain != 0);
        for (std::size_t k = 0; k < state.lateCount; ++k) {
            const NodeInput& packet = m_messages[state.late[k]];
            if (packet.from == place || packet.to == place)
                state.hasCrossed[k] = 1;
        }
    }

    bool othersSeemEnough(const State& state, Place wiped) const
    {
        const Raft* newest = &m_nodes[state.nodes[wiped == 0 ? 1 : 0]];
        std::vector<NodeId> intact;
        for (Place place = 0; place <= m_bounds.voters; ++place) {
            const Raft& other = m_nodes[state.nodes[place]];
            if (place != wiped && other.configurationIndex() > newest->configurationIndex())
                newest = &other;
            if (place != wiped && !other.hasForgotten())
                intact.push_back(other.id());
        }
        const auto isIntact = [&](const NodeId& id) { return std::ranges::count(intact, id) > 0; };
        return quorumState(newest->configuration(), isIntact) == QuorumState::Won;
    }

    // ---------------------------------------------------------------- packets

    static Number takeOldest(State& state)
    {
        const Number oldest = state.queue[0];
        std::shift_left(state.queue.begin(), state.queue.end(), 1);
        state.queue[--state.queued] = state.queue.back() = 0;
        return oldest;
    }

    void delayOldest(State& state)
    {
        const Number packet = takeOldest(state);
        m_path.push_back({"not yet", m_messages[packet].to, packet});
        state.late.at(state.lateCount++) = packet;
        --state.delays;
    }

    void deliverLate(State& state, std::size_t k)
    {
        const std::size_t last = --state.lateCount;
        std::swap(state.late[k], state.late[last]);
        std::swap(state.hasCrossed[k], state.hasCrossed[last]);
        m_outcome.packetsAcrossWipes += std::exchange(state.hasCrossed[last], 0);
        deliver(state, std::exchange(state.late[last], 0));
    }

    void deliver(State& state, Number packet) { give(state, m_messages[packet].to, packet); }

    // ---------------------------------------------------------------- a node's step

    void give(State& state, Place place, Number message)
    {
        m_path.push_back({"", place, message});
        const Number before = state.nodes[place];
        const Transition& transition = transitionOf(before, place, message);
        state.nodes[place] = transition.next;
        for (const Number packet : transition.sent)
            state.queue.at(state.queued++) = packet;
        if (transition.next != before)
            check(state, place, m_nodes[before], m_nodes[transition.next]);
    }

    const Transition& transitionOf(Number node, Place place, Number message)
    {
        const auto [known, isNew] = m_transitions.try_emplace(std::uint64_t{node} << 32U | message);
        if (!isNew)
            return known->second;
        Raft raft = m_nodes[node];
        Effects effects;
        raft.step(Time(), m_messages[message].input, effects);
        while (raft.lastDurable() < raft.lastWrite())
            raft.step(Time(), WriteFinished{raft.lastWrite()}, effects);
        for (const Effect& effect : effects) {
            if (const auto* send = std::get_if<Send>(&effect))
                known->second.sent.push_back(packetOf(place, *send));
        }
        known->second.next = numberOf(std::move(raft));
        return known->second;
    }

    Number startedNode(Place place, std::uint64_t incarnation, bool recovers, bool mayAbstain)
    {
        const auto [known, isNew] = m_started.try_emplace({place, incarnation, recovers, mayAbstain});
        if (!isNew)
            return known->second;
        RaftOptions options;
        options.id = idAt(place);
        options.bootstrap = place < m_bounds.voters ? m_founders : Configuration();
        options.rules = RuleBook::paper();
        options.mayAbstain = mayAbstain;
        options.finishesRecoveryFirst = false;
        options.set(OldBehavior::UnsafeRecovery, m_bounds.usesOlderRule);
        options.set(OldBehavior::BlockingRecovery, m_bounds.usesOlderRule);
        Raft raft(options, Restored{Incarnation(incarnation), {}, {}, {}, {}, nullptr, recovers}, {});
        Effects effects;
        raft.start(Time(), effects);
        return known->second = numberOf(std::move(raft));
    }

    Number numberOf(Raft&& raft)
    {
        StateDigest digest;
        digest.addAll(raft, raft.brokenInvariant() != nullptr);
        const auto [known, isNew] = m_nodeNumbers.try_emplace(digest.value, m_nodes.size());
        if (isNew)
            m_nodes.push_back(std::move(raft));
        return known->second;
    }

    Number packetOf(Place from, const Send& send)
    {
        StateDigest digest;
        digest.addAll(from, send.to, send.message);
        const auto [known, isNew] = m_packetNumbers.try_emplace(digest.value);
        if (isNew) {
            Place to = 0;
            while (idAt(to) != send.to)
                ++to;
            const std::string text = std::string(toString(kindOf(send.message))) + " of term "
                + std::to_string(termOf(send.message).value()) + " from " + idAt(from).toString();
            known->second = addMessage({Receive{idAt(from), send.message}, text, from, to});
        }
        return known->second;
    }

    Number addMessage(NodeInput message)
    {
        m_messages.push_back(std::move(message));
        return static_cast<Number>(m_messages.size() - 1);
    }

    // ---------------------------------------------------------------- the properties

    // A term has one leader, which appends one entry at each index. So an index and a term identify an entry.
    void check(State& state, Place place, const Raft& before, const Raft& raft)
    {
        const auto term = static_cast<std::uint8_t>(raft.currentTerm().value());
        const auto termAt = [&](std::size_t k) {
            return static_cast<std::uint8_t>(raft.log().termAt(Index(k + 1)).value_or(Term()).value());
        };
        if (raft.brokenInvariant() != nullptr)
            fail(raft.brokenInvariant());
        if (raft.role() == Role::Leader && before.role() != Role::Leader) {
            if (std::exchange(state.leaderOf.at(term), place + 1) != 0)
                fail("election safety");
            for (std::size_t k = 0; k < state.chosen; ++k) {
                if (state.chosenIn[k] < term && termAt(k) != state.chosenTerm[k])
                    fail("leader completeness");
            }
        }
        for (std::size_t k = before.commitIndex().value(); k < raft.commitIndex().value(); ++k) {
            if (k == state.chosen) {
                state.chosenTerm.at(k) = termAt(k);
                state.chosenIn.at(state.chosen++) = term;
                const bool isChange = raft.log().at(Index(k + 1))->type == EntryType::Configuration;
                m_outcome.changesCommitted += isChange ? 1 : 0;
            } else if (termAt(k) != state.chosenTerm[k]) {
                fail("state machine safety");
            }
        }
        m_outcome.readmissions += before.hasForgotten() && !raft.hasForgotten() ? 1U : 0U;
    }

    void fail(const char* property)
    {
        if (!m_outcome.violation.empty())
            return;
        m_outcome.violation = property;
        for (const PathStep& step : m_path) {
            m_outcome.violation += "\n  " + idAt(step.place).toString() + ": " + step.what;
            if (step.message)
                m_outcome.violation += ' ' + m_messages[*step.message].text;
        }
    }

    SearchBounds m_bounds;
    Configuration m_founders;
    std::deque<Raft> m_nodes; // deques, because the search holds references while they grow
    std::deque<NodeInput> m_messages;
    std::unordered_map<std::uint64_t, Number> m_nodeNumbers, m_packetNumbers; // by digest
    std::unordered_map<std::uint64_t, Transition> m_transitions;
    std::map<std::tuple<Place, std::uint64_t, bool, bool>, Number> m_started;
    std::map<std::vector<NodeId>, std::vector<Number>> m_changes;
    const Number m_election = addMessage({TimerExpired{Timer::Election}, "election timeout"});
    const Number m_heartbeat = addMessage({TimerExpired{Timer::Heartbeat}, "heartbeat timer"});
    const Number m_checkQuorum = addMessage({TimerExpired{Timer::Quorum}, "quorum timer"});
    const Number m_write = addMessage({Propose{{Proposal{1, {ForwardedEntry{}}, {}, {}}}}, "write"});
    SeenStates m_seen;
    std::vector<PathStep> m_path;
    SearchOutcome m_outcome;
};

} // namespace

SearchOutcome searchExhaustively(const SearchBounds& bounds)
{
    return Search(bounds).run();
}

} // namespace raft::test
