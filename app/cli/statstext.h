// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/outcome.h"
#include "raftcore/trace/logclock.h"

#include <QStringList>

#include <array>

namespace cli {

QString toText(const raft::index::RunIndex& run, raft::Duration deadline, raft::trace::LogClock clock);
QString toJson(const raft::index::RunIndex& run, raft::Duration deadline, raft::trace::LogClock clock);

struct ComparedRun {
    QString path;
    raft::index::SafetyResult safety;
    std::vector<raft::index::OutcomeRow> rows;
};
QString toText(const std::array<ComparedRun, 2>& runs);
QString toJson(const std::array<ComparedRun, 2>& runs);

} // namespace cli
