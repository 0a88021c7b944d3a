// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/rulebook.h"
#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/pageline.h"

#include <QString>

#include <array>
#include <cstddef>
#include <optional>

// Raft on a page: what the paper's Figure 2 sums up, and what the program has beyond it, in our own words.
namespace ui::alight {

enum class Group : std::uint8_t { State, Everybody, Followers, Candidates, Leaders, Votes, Appends, Snapshots, Members, Reads };
inline constexpr std::size_t groupCount = 10;

struct LineInfo {
    Line line;
    Group group;
    const char* words;   // in English; shown by words()
    raft::Citation paper{}, dissertation{}; // both are empty for what this implementation adds
    std::optional<raft::Rule> rule{};   // its switch in the rule book …
    std::optional<raft::Rule> second{}; // … and another one
};

const std::array<LineInfo, lineCount>& page(); // by Line
const LineInfo& info(Line line);
QString words(Line line);   // one sentence
QString section(Line line); // "§5.2, dissertation §3.8"
QString heading(Group group);
// What a user can put in the place of a line: its rules of Figure 2 turned off, and its changes. A quorum is offered up
// to the number of voters, but not the one that is their majority.
std::vector<raft::Rule> alternativesTo(Line line, std::size_t voters);
std::vector<raft::Rule> deviationsAt(Line line, const raft::RuleBook& rules); // those that are in its place

} // namespace ui::alight
