// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/store.h"

// The words for violations, and for verdicts on the runs of other programs.
namespace ui {

// The requirement that this violation breaks, such as "a vote is on disk before the reply is sent". Prefer it to the
// name of the property: a node that replies too early has not broken "one vote per term".
Text requirementText(const raft::trace::Violated& violated);

// "Judged 2 of 25 properties: …". Empty for an empty list, which stands for our own nodes.
Text judgedText(const std::vector<raft::trace::Property>& judged);
// What the messages prove, and the rule of Figure 2 that it breaks. Empty for other findings.
Text diagnosisText(const raft::trace::Violated& violated);
// An event that a violation cites, on one line: its number, time and source line, and the message with its fields.
Text proofText(const raft::trace::Header& header, const raft::trace::Event& event);

} // namespace ui
