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

} // namespace ui::alight
