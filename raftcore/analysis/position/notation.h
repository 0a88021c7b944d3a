// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/position/position.h"
#include "raftcore/consensus/result.h"

namespace raft::trace {
class ClusterState;
} // namespace raft::trace

// A position as people write it: "1 1 1 / 1 1 2 down / -". docs/guide-position.md lists the forms.
namespace raft::position {

struct Reading {
    // Another position that the user may have meant. A note tells of it, and a button offers it.
    struct Offer {
        Text title;
        Position position;
    };

    Position position;               // within the limits
    std::vector<std::string> labels; // as written, for each node; may be empty
    TextList notes;                  // how the text was read, where there was a choice

    std::vector<Offer> offers;
    [[nodiscard]] std::optional<std::size_t> find(std::string_view nameOrLabel) const;
};

// Every word and number gets a meaning, or the error names it.
Result<Reading> readPosition(std::string_view text);
std::string toText(const Position& position); // one line, which reads back as the same position
std::string toText(const Terms& log);
// The voters' logs, and which of them are down. The error says why they are no position.
Result<std::string> textOfLogs(const trace::ClusterState& state);

struct Example {
    Text title;
    std::string_view text;
};
std::vector<Example> examples(); // from the paper

// The page's address for a position has "#logs=" and the text. None for any other text.
std::optional<std::string> textOfLink(std::string_view link);

} // namespace raft::position
