// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/player.h"
#include "ui/export/filmscript.h"
#include "ui/scenarios/story.h"

namespace app {

// What a film is made of.
struct Footage {
    std::shared_ptr<const raft::trace::TraceStore> run;
    raft::Time end{};
    ui::exports::FilmScript script{};
};

// The title, and then a card for each caption, each answer and the takeaway, up to event `stagedUntil`.
void addCaptions(Footage& footage, const raft::scenario::ScenarioPlayer& player,
                 const ui::scenarios::Story& story, std::uint64_t stagedUntil);
// The logs, if the lesson shows them and has any entries.
void addLogs(Footage& footage, const raft::scenario::Scenario& lesson,
             const std::vector<raft::scenario::Moment>& moments);

} // namespace app
