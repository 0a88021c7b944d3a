// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/saved/savedrun.h"

#include <map>

// The parts of a saved run are the leading recording, the `run` line, and each branch. Each has its own hash, so that
// damage to one does not cost the others.
namespace raft::scenario {

// The first line of `run` and of a branch ends with this, 16 hex digits and `"}`. Release 0.5.0 wrote no such hash.
inline constexpr std::string_view partHashMark = R"(,"hash":")";

struct SavedPart {
    enum class State : std::uint8_t {
        Changed, // Any of its events may be wrong.
        Broken,  // It has the events before a line that is missing or cannot be read.
        Whole
    };

    SavedBranch branch;
    State state = State::Changed;
    bool isVerified = false;  // Hashes confirm it, and the events that it shares.
    bool isRecording = false; // It has exactly the events of the leading recording.
};

// What the reader has found in a file.
struct SavedParts {
    SavedPart recording;         // It has no events if its header is damaged. Its count leaves out the `end`.
    std::optional<SavedRun> run; // without branches
    std::size_t count = 0;       // of the branches that were saved, as far as that is known
    std::map<std::size_t, SavedPart> branches; // by their places
    bool isDamaged = false;
};

// Makes a run of the whole branches, with a remark about the rest. It has no branch if nothing can be used.
SavedRun salvage(SavedParts parts);

} // namespace raft::scenario
