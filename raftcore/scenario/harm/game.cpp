// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/game.h"

#include <algorithm>
#include <ranges>

namespace raft::harm {

using namespace std::chrono_literals;

namespace {

constexpr Duration linkDelay = 10ms;
constexpr std::size_t tripsOfRestart = 3; // That covers the time for which a Lab keeps the node down.

Text wordsOfPacket(const Model::Packet& packet)
{
    const Text from = nameOf(packet.from);
    const std::uint64_t term = termOf(packet.message).value();
    if (const auto* request = std::get_if<AppendEntries>(&packet.message)) {
        const std::uint64_t last = request->prevLogIndex.value() + request->entries.size();
        return (request->entries.empty() ? HarmTr::tr("%1's heartbeat of term %2, after index %3")
                                         : HarmTr::tr("%1's AppendEntries of term %2, up to index %3"))
            .arg(from, term, last);
    }
    if (const auto* reply = std::get_if<EntriesAccepted>(&packet.message))
        return HarmTr::tr("%1's acknowledgment of term %2, up to index %3")
            .arg(from, term, reply->matchIndex.value());
    if (const auto* reply = std::get_if<EntriesRejected>(&packet.message))
        return HarmTr::tr("%1's rejection of term %2, at index %3")
            .arg(from, term, reply->prevLogIndex.value());
    if (std::holds_alternative<RequestVote>(packet.message))
        return HarmTr::tr("%1's RequestVote of term %2").arg(from, term);
    return (std::holds_alternative<VoteAccepted>(packet.message) ? HarmTr::tr("%1's vote of term %2")
                                                                 : HarmTr::tr("%1's denial of term %2"))
        .arg(from, term);
}

Text wordsOfIncident(const Incident& incident, const RuleBook& rules)
{
    const Text node = nameOf(incident.node);
    switch (incident.harm) {
    case check::RealHarm::TwoLeaders:
        return (rules.isOn(Rule::LeaderStays) ? HarmTr::tr("%1 and %2 both lead term %3.")
                                              : HarmTr::tr("%1 and %2 have both won term %3."))
            .arg(nameOf(incident.firstLeader), node, incident.term);
    case check::RealHarm::LeaderLacksEntry:
        return HarmTr::tr("%1 leads term %2 without the entry that was committed at index %3.")
            .arg(node, incident.term, incident.index);
    case check::RealHarm::EntryDeleted:
        return HarmTr::tr("%1 has deleted the entry that was committed at index %2, and those that lack it "
                          "can elect a leader.")
            .arg(node, incident.index);
    case check::RealHarm::TwoCommands:
        break;
    }
    return HarmTr::tr("%1 has committed a different command at index %2.").arg(node, incident.index);
}

// `sent` has the packets so far.
Move commandFor(const PackedMove& move, const std::vector<Id>& sent)
{
    Move command{move.kind, NodeId::numbered(move.node + 1U)};
    if (move.kind == Kind::LateMessage) {
        command.packet = static_cast<std::uint64_t>(std::ranges::find(sent, move.packet) - sent.begin()) + 1;
        return command;
    }
    for (std::size_t other = 0; other < maxNodes; ++other) {
        if (other != move.node && move.reaches(other))
            command.reaches.push_back(NodeId::numbered(other + 1));
    }
    return command;
}

} // namespace

std::vector<Move> movesOfPath(const Path& path, Model& model)
{
    World world = model.start();
    std::vector<Id> sent;
    std::vector<Move> moves;
    for (const PackedMove& move : path) {
        moves.push_back(commandFor(move, sent));
        std::ranges::copy(model.play(world, move).sent, std::back_inserter(sent));
    }
    return moves;
}

// The timers are longer than anyone plays, so that no heartbeat and no timeout comes between two moves.
cluster::LabOptions clusterForMoves(std::size_t nodes, const RuleBook& rules)
{
    cluster::LabOptions options;
    options.nodes = nodes;
    options.rules = rules;
    options.electionsByHand = true;
    options.firstElectionAfter = options.jitter = options.diskLatency = {};
    options.delay = linkDelay;
    options.heartbeatInterval = 5min;
    options.electionTimeoutMin = 10min;
    options.electionTimeoutMax = 20min;
    return options;
}

std::vector<cluster::Command> commandsAfterMoves()
{
    return {cluster::command::HealAll{}, cluster::command::Tune{RaftTuning()},
            cluster::command::ElectionsByHand{false}};
}

Game::Game(std::size_t nodes, const RuleBook& rules, Model::Writes writes)
    : m_model(nodes, rules, writes)
    , m_more(movesFor(rules))
    , m_world(m_model.start())
{ }

// ------------------------------------------------------------ moves

std::optional<PackedMove> Game::packed(const Move& move) const
{
    const std::vector<NodeId>& nodes = raftAt(0).configuration().voters;
    const auto placeOf = [&nodes](const NodeId& id) {
        return static_cast<std::uint8_t>(std::ranges::find(nodes, id) - nodes.begin());
    };
    const std::uint8_t node = placeOf(move.node);
    unsigned group = 1U << node;
    for (const NodeId& id : move.reaches)
        group |= 1U << placeOf(id);
    if (group >= 1U << nodes.size() || !m_model.allows(m_world, move.kind, node))
        return std::nullopt;
    if (move.kind != Kind::LateMessage)
        return PackedMove{move.kind, node, static_cast<std::uint8_t>(group)};
    if (move.packet < 1 || move.packet > m_sent.size())
        return std::nullopt;
    const PackedMove late = m_model.lateMove(m_sent[static_cast<std::size_t>(move.packet - 1)]);
    return late.node == node ? std::optional(late) : std::nullopt;
}

Move Game::unpacked(const PackedMove& move) const
{
    return commandFor(move, m_sent);
}

bool Game::play(const Move& move)
{
    const std::optional<PackedMove> possible = packed(move);
    if (!possible)
        return false;
    const World before = m_world;
    const Model::Played& played = m_model.play(m_world, *possible);
    m_sent.append_range(played.sent);
    const std::size_t trips = move.kind == Kind::Restart ? tripsOfRestart : played.trips;
    Turn turn{move,
              sentenceOf(unpacked(*possible)),
              outcomeOf(*possible, before),
              played.incident ? wordsOfIncident(*played.incident, raftAt(0).rules()) : Text(),
              played.incident,
              (static_cast<int>(trips) * linkDelay) + (linkDelay / 2),
              *possible,
              m_world};
    if (move.kind == Kind::LateMessage && turn.outcome.isEmpty()) // The reply may have had the effect.
        turn.outcome =
            outcomeOf({move.kind, static_cast<std::uint8_t>(m_model.packet(possible->packet).from)}, before);
    m_turns.push_back(std::move(turn));
    return true;
}

void Game::play(const Path& path)
{
    for (const PackedMove& move : path)
        play(unpacked(move));
}

std::vector<Move> Game::moves() const
{
    return m_turns | std::views::transform(&Turn::move) | std::ranges::to<std::vector>();
}

Search Game::searchFromHere(std::optional<MoreMoves> more)
{
    return {m_model, m_world, more.value_or(m_more), m_sent};
}

std::optional<Move> Game::lateMoveOf(const Model::Packet& packet) const
{
    const auto same = std::ranges::find_if(m_sent, [&](Id id) {
        const Model::Packet& own = m_model.packet(id);
        return own.from == packet.from && own.to == packet.to && own.content == packet.content;
    });
    return same != m_sent.end() ? std::optional(unpacked(m_model.lateMove(*same))) : std::nullopt;
}

std::vector<Game::Offer> Game::offersAt(std::size_t node) const
{
    std::vector<Offer> offers;
    const NodeId id = NodeId::numbered(node + 1);
    const auto offer = [&](Kind kind, const Text& title, bool asksWhomItReaches) {
        const Text obstacle = kind == Kind::Election ? HarmTr::tr("A leader does not stand for election.")
            : kind == Kind::StallDisk                ? HarmTr::tr("Its disk is already stalled.")
                                                     : HarmTr::tr("Only a leader does this.");
        offers.push_back(
            {{kind, id}, title, m_model.allows(m_world, kind, node) ? Text() : obstacle, asksWhomItReaches});
    };
    offer(Kind::Election, HarmTr::tr("Election", "a move"), true);
    offer(Kind::Write, HarmTr::tr("Write", "a move"), true);
    offer(Kind::Heartbeat, HarmTr::tr("Heartbeat", "a move"), true);
    if (m_more.disks) {
        offer(Kind::StallDisk, HarmTr::tr("Disk stalls", "a move"), false);
        offer(Kind::Restart, HarmTr::tr("Crash", "a move"), false);
    }
    for (std::size_t number = 1; m_more.lateMessages && number <= m_sent.size(); ++number) {
        const Id packet = m_sent[number - 1];
        const Move move{Kind::LateMessage, id, {}, number};
        if (unpacked(m_model.lateMove(packet)) == move) // Of equal packets, the first stands for all.
            offers.push_back({move, wordsOfPacket(m_model.packet(packet))});
    }
    return offers;
}

// ------------------------------------------------------------ words

Text Game::sentenceOf(const Move& move) const
{
    const Text node = ui::text::of(move.node);
    const Text others = ui::text::nodes(move.reaches);
    const bool isAlone = move.reaches.empty();
    switch (move.kind) {
    case Kind::Election:
        return isAlone ? HarmTr::tr("%1 stands for election and reaches no other node.").arg(node)
                       : HarmTr::tr("%1 stands for election and reaches %2.").arg(node, others);
    case Kind::Write:
        return isAlone ? HarmTr::tr("%1 takes a write and reaches no other node.").arg(node)
                       : HarmTr::tr("%1 takes a write and reaches %2.").arg(node, others);
    case Kind::Heartbeat:
        return isAlone ? HarmTr::tr("%1 sends a heartbeat and reaches no other node.").arg(node)
                       : HarmTr::tr("%1 sends a heartbeat and reaches %2.").arg(node, others);
    case Kind::Read:
        return HarmTr::tr("The client reads from %1.").arg(node);
    case Kind::Restart:
        return HarmTr::tr("%1 crashes and restarts.").arg(node);
    case Kind::StallDisk:
        return HarmTr::tr("The disk of %1 stalls.").arg(node);
    case Kind::LateMessage:
        break;
    }
    const Id packet = m_sent.at(static_cast<std::size_t>(move.packet - 1));
    return HarmTr::tr("%1 gets a late copy of %2.", "a node, a message")
        .arg(node, wordsOfPacket(m_model.packet(packet)));
}

// Why the first node that heard of this election has not voted for the candidate, if there is such a node.
Text Game::wordsOfDenial(const PackedMove& election) const
{
    const Raft& candidate = raftAt(election.node);
    for (std::size_t node = 0; node < m_model.size(); ++node) {
        const Raft& voter = raftAt(node);
        if (!election.reaches(node) || voter.currentTerm() != candidate.currentTerm()
            || voter.votedFor() == candidate.id())
            continue;
        return voter.votedFor()
            ? HarmTr::tr("%1 has already voted in that term, but not in the next.").arg(nameOf(node))
            : HarmTr::tr("%1 has compared their logs, and denied its vote.").arg(nameOf(node));
    }
    return {};
}

Text Game::outcomeOf(const PackedMove& move, const World& before) const
{
    const Model::Node& was = m_model.nodeAt(before, move.node);
    const Raft& raft = raftAt(move.node);
    const Text node = nameOf(move.node);
    const std::uint64_t term = raft.currentTerm().value();
    const bool leads = raft.role() == Role::Leader;
    const bool led = was.raft.role() == Role::Leader;
    const bool hasCommitted = leads && raft.commitIndex() > was.raft.commitIndex();
    if (move.kind == Kind::StallDisk)
        return HarmTr::tr("What %1 writes from now on is lost if it crashes.").arg(node);
    if (move.kind == Kind::Restart)
        return HarmTr::tr("%1 is back in term %2, with what was on its disk.").arg(node, term);
    if (leads && !led)
        return hasCommitted ? HarmTr::tr("%1 has won term %2 and committed entry %3.")
                                  .arg(node, term, raft.commitIndex().value())
                            : HarmTr::tr("%1 has won term %2.").arg(node, term);
    if (hasCommitted)
        return HarmTr::tr("%1 has committed entry %2.").arg(node, raft.commitIndex().value());
    if (!leads && (led || (move.kind == Kind::Election && raft.role() != Role::Candidate)))
        return HarmTr::tr("%1 has become a follower in term %2.").arg(node, term);
    if (move.kind == Kind::Election)
        return twoSentences(HarmTr::tr("%1 has too few votes to win term %2.").arg(node, term),
                            wordsOfDenial(move));
    if (leads && raft.log().lastIndex() > raft.commitIndex())
        return HarmTr::tr("%1 has not committed entry %2.").arg(node, raft.commitIndex().next().value());
    return {};
}

} // namespace raft::harm
