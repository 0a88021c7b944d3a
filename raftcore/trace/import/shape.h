// SPDX-License-Identifier: MIT
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace raft::trace::logs {

// A line reduced to lower-case words, each between blanks, with "#" for every number:
//     "[Node 2] convertToLeader(term=3)" has the shape " node # convert to leader term # ".
// The lines of one print statement share a shape, so a log has few of them.
// Quoted text, dumps of entries and source locations are left out. A function's name in brackets becomes one
// word, such as "@becomeleader", because it says where the line was printed and not what happened.
struct Shape {
    static constexpr std::int64_t unusable = -1; // negative, fractional or huge
    std::string words;
    std::vector<std::int64_t> numbers;
    std::string quoted; // what was left out between quotation marks
};
Shape shapeOf(std::string_view text);

} // namespace raft::trace::logs
