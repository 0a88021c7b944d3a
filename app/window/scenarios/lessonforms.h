// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

#include <QCoreApplication>

namespace app {

struct WindowContext;

// The dialogs of the lesson editor. Each returns false, and changes nothing, if the author cancels.
class LessonForms {
    Q_DECLARE_TR_FUNCTIONS(app::LessonForms)

public:
    static bool editNote(const WindowContext& context, raft::scenario::Step& step, bool withQuestion);
    static bool editDetails(const WindowContext& context, raft::scenario::Scenario& lesson);
    // Offers the facts at the playhead as further parts of the goal.
    static bool editGoal(const WindowContext& context, raft::scenario::Exercise& exercise,
                         std::uint64_t start);
};

} // namespace app
