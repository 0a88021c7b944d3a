// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/citation.h"
#include "raftcore/analysis/narration/pageline.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/rulebook.h"
#include "raftcore/trace/event.h"

#include <optional>

// The one table that says what each raft::Why means to a reader.
namespace ui::reasons {

struct Info {
    Text clause{}; // follows a colon: "it has already voted for S2 in this term"
    raft::Citation citation{};
    std::optional<raft::Rule> rule{};   // the rule that decided
    std::optional<alight::Line> line{}; // the line of the Raft page that lights up
    Text background{};                  // why Raft works this way, in full sentences
};

const raft::Why* whyOf(const raft::trace::EventBody& body); // null if the event has no reason

// Prefer the event where there is one: some reasons mean different things in different events.
Info of(const raft::trace::EventBody& body);
Info of(const raft::Why& reason);
std::optional<alight::Line> lineOf(const raft::trace::EventBody& body); // fast: builds no text

raft::Citation citationOf(raft::trace::Property property); // empty for the program's own checks

} // namespace ui::reasons
