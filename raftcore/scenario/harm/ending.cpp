// SPDX-License-Identifier: MIT
#include "raftcore/scenario/harm/ending.h"

#include "raftcore/analysis/narration/lostwrites.h"
#include "raftcore/cluster/commands/commandcodec.h"

#include <algorithm>

namespace raft::harm {

namespace {

// The window waits for it. Most endings are the read alone, or one write before it.
constexpr std::uint64_t maxWorkOfEnding = 400'000;

constexpr std::chrono::milliseconds pauseBeforeEnding(20); // That is a second for the player to see the harm.

// The index of the first committed write that a node neither has applied nor is going to apply, or 0.
std::size_t missedWrite(const Model& model, const World& world, std::size_t node)
{
    const Model::Node& reader = model.nodeAt(world, node);
    Terms log = reader.log;
    log.resize(std::max(log.size(), reader.applied.size()));
    std::ranges::copy(reader.applied, log.begin());
    const Terms& committed = model.committed(world);
    for (std::size_t i = 0; i < committed.size(); ++i) {
        if (committed[i] >= Model::signatureUnit && (i >= log.size() || log[i] != committed[i]))
            return i + 1;
    }
    return 0;
}

bool isNewestLeader(const Model& model, const World& world, std::size_t leader)
{
    for (std::size_t node = 0; node < model.size(); ++node) {
        if (model.leads(world, node)
            && model.nodeAt(world, node).raft.currentTerm() > model.nodeAt(world, leader).raft.currentTerm())
            return false;
    }
    return model.leads(world, leader);
}

// Any follower may lag behind. One that has applied another command in the place of a write will never have it.
std::optional<PackedMove> readAtWrongFollower(const Model& model, const World& world)
{
    for (std::size_t node = 0; node < model.size(); ++node) {
        const std::size_t index = missedWrite(model, world, node);
        if (index != 0 && !model.leads(world, node)
            && Index(index) <= model.nodeAt(world, node).raft.commitIndex())
            return PackedMove{Kind::Read, static_cast<std::uint8_t>(node),
                              static_cast<std::uint8_t>(1U << node)};
    }
    return std::nullopt;
}

// At a leader, it reaches every node that would not depose that leader.
std::optional<PackedMove> answeredRead(Model& model, const World& world, bool mustMiss)
{
    for (std::size_t leader = 0; leader < model.size(); ++leader) {
        if (!isNewestLeader(model, world, leader) || (mustMiss && missedWrite(model, world, leader) == 0))
            continue;
        unsigned group = 0;
        for (std::size_t node = 0; node < model.size(); ++node) {
            if (model.nodeAt(world, node).raft.currentTerm()
                <= model.nodeAt(world, leader).raft.currentTerm())
                group |= 1U << node;
        }
        const PackedMove read{Kind::Read, static_cast<std::uint8_t>(leader),
                              static_cast<std::uint8_t>(group)};
        if (World after = world; model.play(after, read).hasAnsweredRead)
            return read;
    }
    return readAtWrongFollower(model, world);
}

// Plays the moves before such a read, and returns the read. Crashes come last, because they empty the state machines that
// the ending is to show.
std::optional<PackedMove> playUpToRead(Game& game, bool mustMiss)
{
    for (const MoreMoves more : {MoreMoves{}, MoreMoves{.lateMessages = true}, MoreMoves{.disks = true}}) {
        Search search = game.searchFromHere(more);
        search.ignoreHarm();
        for (std::size_t visit = 0; visit < search.worlds(); ++visit) {
            if (const std::optional<PackedMove> read =
                    answeredRead(game.model(), search.world(visit), mustMiss)) {
                game.play(search.pathTo(visit));
                return read;
            }
            while (visit + 1 == search.worlds() && !search.isOver() && search.work() < maxWorkOfEnding)
                search.expand();
        }
    }
    return std::nullopt;
}

std::string keyOfCommitted(const Game& game, std::size_t index)
{
    std::string key;
    std::uint64_t serial = 0;
    World before = game.model().start();
    for (const Game::Turn& turn : game.turns()) {
        const Model::Node& writer = game.model().nodeAt(std::exchange(before, turn.after), turn.packed.node);
        serial += turn.move.kind == Kind::Write || turn.move.kind == Kind::Read ? 1U : 0U;
        const std::uint64_t entry = writer.raft.currentTerm().value()
            + (std::uint64_t{Model::signatureUnit} * (turn.packed.node + 1U));
        if (turn.move.kind == Kind::Write && writer.log.size() + 1 == index
            && game.model().committed(game.world()).at(index - 1) == entry)
            key = turn.move.key.empty() ? cluster::keyOfWrite(serial) : turn.move.key;
    }
    return key;
}

void playWithKey(Game& game, const PackedMove& read, const std::string& key)
{
    Move move = game.unpacked(read);
    move.key = key;
    game.play(move);
}

} // namespace

std::vector<TimedMove> timedMovesOf(const trace::TraceStore& run, std::uint64_t n)
{
    std::vector<TimedMove> moves;
    run.forEach(1, std::min(n, run.size()), [&](const trace::Event& event) {
        if (const auto* given = std::get_if<trace::CommandGiven>(&event.body)) {
            const Result<cluster::Command> command = cluster::commandFromTrace(given->command);
            if (const auto* move = command ? std::get_if<Move>(&*command) : nullptr)
                moves.push_back({*move, event.t, event.n});
        }
        const auto* write = std::get_if<trace::Requested>(&event.body);
        if (write != nullptr && !write->entries.empty() && !moves.empty() && moves.back().at == event.t) {
            const std::string& entry = write->entries.front(); // "set x 1"
            const std::size_t from = entry.find(' ') + 1;
            moves.back().move.key = entry.substr(from, entry.rfind(' ') - from);
        }
        return true;
    });
    return moves;
}

Stage stageOf(cluster::Lab& lab)
{
    return {*lab.trace(), lab.options(), [&lab](const Move& move) { (void)lab.give(move); },
            [&lab](Time time) { lab.runUntil(std::max(time, lab.now())); }};
}

void finishMove(const Stage& stage)
{
    Game game(stage.options.nodes, stage.options.rules);
    Time end{};
    for (const TimedMove& each : timedMovesOf(stage.run, stage.run.size())) {
        if (game.play(each.move))
            end = each.at + game.turns().back().duration;
    }
    stage.runUntil(end);
}

void playEnding(const Stage& stage)
{
    Game game(stage.options.nodes, stage.options.rules, Model::Writes::Signed);
    for (const TimedMove& each : timedMovesOf(stage.run, stage.run.size())) {
        if (!game.play(each.move) || (each.move.isEnding && each.move.kind == Kind::Read))
            return;
    }
    const std::size_t played = game.turns().size();
    const bool isHarmed =
        std::ranges::any_of(game.turns(), [](const Game::Turn& turn) { return turn.incident.has_value(); });
    const std::optional<PackedMove> read = isHarmed ? playUpToRead(game, true) : std::nullopt;
    if (!read)
        return;
    playWithKey(game, *read, keyOfCommitted(game, missedWrite(game.model(), game.world(), read->node)));
    finishMove(stage);
    stage.runUntil(stage.run.lastTime() + pauseBeforeEnding);
    for (const Game::Turn& turn : std::span(game.turns()).subspan(played)) {
        Move move = turn.move;
        move.isEnding = true;
        stage.give(move);
        stage.runUntil(stage.run.lastTime() + turn.duration);
    }
}

void playRead(Game& game, const std::string& key)
{
    if (const std::optional<PackedMove> read = playUpToRead(game, false))
        playWithKey(game, *read, key);
}

const trace::ClientRequestView* finalReadIn(const trace::ClusterState& state)
{
    const trace::ClientView* client = state.client(cluster::command::ReadState().client);
    const auto* last = client != nullptr && !client->history.empty() ? &client->history.back() : nullptr;
    return last != nullptr && !last->request.query.empty() && last->response ? last : nullptr;
}

Text wordsOfLoss(const trace::ClusterState& state)
{
    const trace::ClientRequestView* read = finalReadIn(state);
    if (read == nullptr)
        return {};
    const Text reader = ui::text::of(read->node);
    const trace::ClientRequestView* write = ui::scene::LostWrites(state).missedBy(*read);
    return write != nullptr
        ? HarmTr::tr("The client's write “%1” was accepted, and now a read from %2 does not find it.")
              .arg(write->request.entries.back(), reader)
        : HarmTr::tr("A read from %1 now misses a write that was committed.").arg(reader);
}

} // namespace raft::harm
