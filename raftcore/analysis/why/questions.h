// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/why/evidence.h"

namespace ui::why {

// What can be asked about a thing at this instant, the most pressing first. Nothing selected: about the cluster.
std::vector<Question> questionsFor(const Subject& subject, const Evidence& evidence);
// The question behind the toolbar's "S3 can commit" or "Cannot commit".
Question aboutCommitting(const raft::trace::ClusterState& state, bool isLog = false);
// The question behind the toolbar's "violated"; none while every property holds.
std::optional<Question> aboutSafety(const raft::trace::ClusterState& state, const raft::trace::TraceStore& store);
// What happened in a range of time: for charts and the timeline.
Question aboutSpan(const Span& span);
// What a row of Costs measures, and which of its faults the Lab blames.
Question aboutPeriod(const Span& span);
// Leaves Ask::Failure unanswered. Use diagnoser() for a run that may be of another program.
Answer answerTo(const Question& question, const Evidence& evidence);
// The questions about a subject, and the answer to one of them.
struct Explanation {
    std::vector<Question> questions;
    Answer answer; // empty if there is no question
};
// The question that a reader has chosen, or its position in the list. One that is not offered means the first.
using Choice = std::variant<std::size_t, Question>;
using Answerer = Answer (*)(const Question&, const Evidence&);
// The window, the page and the command line all ask through this, so that they say the same.
Explanation explain(const Evidence& evidence, const Subject& subject, const Choice& choice = {}, Answerer answerer = answerTo);
// What is asked in the picture itself, quietly, when something stands still; nothing when all is well.
std::optional<Question> pressing(const Subject& subject, const raft::trace::ClusterState& state);

} // namespace ui::why
