// SPDX-License-Identifier: MIT
#pragma once

#include "app/cli/terminal.h"
#include "raftcore/analysis/why/evidence.h"

#include <QJsonArray>

// Why's answers for a terminal and for scripts.
namespace cli {

QStringList answerLines(const ui::why::Answer& answer, const ui::why::Evidence& evidence);
std::string answerJson(const ui::why::Answer& answer, const ui::why::Evidence& evidence);

QJsonArray findingsJson(const std::vector<ui::why::Finding>& findings);

// What went wrong in another program's run.
struct Diagnosis {
    std::vector<ui::why::Finding> findings;
    QStringList lines; // the first one sums it up
};
Diagnosis diagnose(const raft::trace::ClusterState& state, raft::Time now, const raft::trace::TraceStore& run,
                   const raft::index::RunIndex& index, ui::why::Memory* memory);

void printDiagnosis(Terminal& terminal, const Diagnosis& diagnosis);

// Adds the answer to a run's summary, if there is a question. `state` is the one in which the run ended.
void tellWhyStuck(Terminal& terminal, const std::optional<ui::why::Question>& question,
                  const raft::trace::ClusterState& state, raft::Time now, const raft::trace::TraceStore& run);

} // namespace cli
