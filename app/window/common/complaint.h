// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"

#include <QString>

class QWidget;

namespace app {

// What a person wanted, and did not get.
enum class Deed : std::uint8_t {
    OpenRecording, OpenScenario, TranslateScenario, StartCluster, StartLab, Fork, RunAgain, Record, SaveCluster, KeepAsScenario, OpenFiles,
    SaveRun, OpenRun
};
inline constexpr int deedCount = 13;

// What happened, why, and what to do next, in the reader's language.
struct Complaint {
    QString what, why, next;
};
Complaint complaintOf(Deed deed, const raft::Error& error);

void complain(QWidget* parent, Deed deed, const raft::Error& error); // a dialog

} // namespace app
