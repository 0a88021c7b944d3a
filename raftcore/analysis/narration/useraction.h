// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/store.h"

namespace ui {

// What the user did with one key, click or query. It may take several commands (see Command::action).
struct UserAction {
    std::uint64_t first = 0, last = 0; // the events of its first and last command
    raft::Time at{};
    Text words;              // They follow "you": "cut the link between S1 and S2".
    bool isCompound = false; // None of its effects tells all of it.
    std::string ruleSet{};   // the name of the one that it chooses, if it does
};

// The action of the last command up to event n, if that command is of the same instant.
std::optional<UserAction> userActionAt(const raft::trace::TraceStore& run, std::uint64_t n);
// The words of that action, for only those of its commands that began these repetitions. Empty if none did.
Text wordsOfRepetitions(const raft::trace::TraceStore& run, std::uint64_t command,
                        std::span<const raft::trace::FaultId> repetitions);
// The same words for commands in JSON that heal nothing.
Text wordsOfCommands(std::span<const std::string> commands);
// If the event is only one effect of a compound action, the first command of that action. Otherwise 0.
std::uint64_t wholeActionOf(const raft::trace::Event& effect, const raft::trace::TraceStore& run);

} // namespace ui
