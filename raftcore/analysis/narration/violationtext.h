// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/store.h"

// Verdicts on the runs of other programs.
namespace ui {

// "Judged 2 of 25 properties: …". Empty for an empty list, which stands for our own nodes.
Text judgedText(const std::vector<raft::trace::Property>& judged);
// What the messages prove, and the rule of Figure 2 that it breaks. Empty for other findings.
Text diagnosisText(const raft::trace::Violated& violated);
// An event that a violation cites, on one line: its number, time and source line, and the message with its fields.
Text proofText(const raft::trace::Header& header, const raft::trace::Event& event);

} // namespace ui
