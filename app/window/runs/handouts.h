// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/backgroundwork.h"
#include "app/window/runs/runfigures.h"
#include "ui/export/handout.h"
#include "ui/scenarios/story.h"
#include "ui/session/bookmarks.h"

namespace raft::scenario {
class ScenarioPlayer;
} // namespace raft::scenario

// The handouts with a figure for each caption or bookmark. They stop early if `progress` returns false.
namespace app {

// A copy of all that a lesson tells, however far it has been played.
struct ToldLesson {
    QString about;
    ui::scenarios::Story story;
    std::vector<Still> stills; // one for each caption

    static ToldLesson of(const raft::scenario::ScenarioPlayer& player);
};

void addLesson(ui::exports::Handout& handout, RunFigures& figures, const ToldLesson& lesson, bool hasAnswers,
               const BackgroundWork::Progress& progress);
void addBookmarks(ui::exports::Handout& handout, RunFigures& figures,
                  const std::vector<ui::Bookmark>& bookmarks, Stage::View view,
                  const BackgroundWork::Progress& progress);

} // namespace app
