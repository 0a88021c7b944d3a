// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/document/activity.h"
#include "raftcore/scenario/scenario.h"

// What lessons, exercises and the editor have in common as activities.
namespace app {

WantedLayout layoutOf(const raft::scenario::Scenario& lesson, WantedLayout::Timeline timeline);

// A saved run may be opened on another computer, or after its lesson's file has changed. So it has its own copy of the
// lesson, and uses the file only if that is still the same. The reference does not reveal the file's path: it has a
// key under which the user's own settings keep that.
QJsonObject referenceTo(const std::string& path);
std::optional<raft::scenario::Scenario> fileReferredToBy(const QJsonValue& reference);

// The branch must be a Lab that runs from its seed, because only that one still has the lesson's commands.
raft::Result<raft::Ok> checkRunsFromSeed(const ResumedRun& run, std::size_t branch = 0);

} // namespace app
