// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/position/position.h"
#include "raftcore/cluster/lab/lab.h"
#include "raftcore/scenario/harm/search.h"
#include "raftcore/text/text.h"

namespace raft::harm {

using position::nameOf;
using ui::text::twoSentences;

struct HarmTr {
    RAFT_TR_CONTEXT(raft::harm)
};

// A Lab in which nothing happens but moves.
cluster::LabOptions clusterForMoves(std::size_t nodes, const RuleBook& rules);

// What makes such a Lab an ordinary one.
std::vector<cluster::Command> commandsAfterMoves();

// The commands for a path from the start of its model.
std::vector<Move> movesOfPath(const Path& path, Model& model);

// One run of moves in the model, and its words. Its moves are the commands that make the same run in a Lab.
class Game {
public:
    struct Turn {
        Move move;
        Text sentence; // "S1 stands for election and reaches S2."
        Text outcome;  // "S1 has won term 1." It may be empty.
        Text harm;     // empty if the move did none
        std::optional<Incident> incident;
        Duration duration{}; // in a Lab, until the next move may follow
        PackedMove packed{};
        World after{};
    };
    [[nodiscard]] bool hasLateMessages() const { return m_more.lateMessages; }
    // What can happen at a node. For all but a late message, the player also chooses whom it reaches.
    struct Offer {
        Move move;
        Text title;
        Text obstacle{}; // empty if the move is possible
        bool asksWhomItReaches = false;
    };

    Game(std::size_t nodes, const RuleBook& rules, Model::Writes writes = Model::Writes::Plain);

    bool play(const Move& move); // false if a Lab would refuse it
    void play(const Path& path); // of a search in model()
    [[nodiscard]] const std::vector<Turn>& turns() const { return m_turns; }
    [[nodiscard]] std::vector<Move> moves() const;
    [[nodiscard]] std::vector<Offer> offersAt(std::size_t node) const;
    [[nodiscard]] std::optional<Move> lateMoveOf(const Model::Packet& packet) const; // of any model
    [[nodiscard]] Text sentenceOf(const Move& move) const;

    [[nodiscard]] Search searchFromHere(
        std::optional<MoreMoves> more = {});                   // by default, with those that its rules need
    [[nodiscard]] Move unpacked(const PackedMove& move) const; // of that search, as the next move

    [[nodiscard]] const World& world() const { return m_world; }
    [[nodiscard]] Model& model() { return m_model; }
    [[nodiscard]] const Model& model() const { return m_model; }
    [[nodiscard]] const Raft& raftAt(std::size_t place) const { return m_model.nodeAt(m_world, place).raft; }
    [[nodiscard]] const Terms& logAt(std::size_t place) const { return m_model.nodeAt(m_world, place).log; }

private:
    [[nodiscard]] std::optional<PackedMove> packed(const Move& move) const;
    [[nodiscard]] Text wordsOfDenial(const PackedMove& election) const;
    [[nodiscard]] Text outcomeOf(const PackedMove& move, const World& before) const;

    Model m_model;
    MoreMoves m_more;
    World m_world;
    std::vector<Id> m_sent; // A Lab's packet 1 is the first.
    std::vector<Turn> m_turns;
};

} // namespace raft::harm
