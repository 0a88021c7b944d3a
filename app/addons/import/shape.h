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
// An address such as "localhost:5002" or "port 5002" becomes " hostport # ".
struct Shape {
    static constexpr std::int64_t unusable = -1;     // negative, fractional or huge
    static constexpr std::int64_t lowestPort = 1024; // that a program may listen on without privileges
    // What only the punctuation tells about a number: "id=2", "leader=1", "peer_id=3", "4 followers" and "from node 5: …".
    enum Hint : char { Plain = ' ', Writer = 'w', Leader = 'l', Other = 'o', Count = 'c', Speaker = 's' };
    std::string words;
    std::string hints; // one for each number
    std::vector<std::int64_t> numbers;
    std::vector<std::size_t> offsets;                           // of each number in the text
    std::vector<std::pair<std::size_t, std::string>> addresses; // with their places in `numbers`
    std::string quoted;                                         // what was left out between quotation marks
};
Shape shapeOf(std::string_view text);

} // namespace raft::trace::logs
