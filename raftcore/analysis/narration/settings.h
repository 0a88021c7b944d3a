// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/consensus/tuning.h"

// Timers and limits in words.
namespace ui {

struct NamedSetting {
    Text label; // "entries kept"
    Text value; // "64"
};
std::vector<NamedSetting> differingSettings(const raft::RaftTuning& tuning, const raft::RaftTuning& other);

// What a command sets: "entries kept 5". Without `fields` it sets everything, and this names the timers and those
// limits that are not the usual ones.
Text settingsText(const raft::RaftTuning& tuning, const std::vector<std::string>& fields);

} // namespace ui
