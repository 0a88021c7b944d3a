// SPDX-License-Identifier: MIT
#pragma once

#include "app/cli/whytext.h"
#include "raftcore/exam/items.h"

namespace cli {

struct ExamRow {
    QString name, title, moral;
    raft::exam::ItemResult result;
    Diagnosis diagnosis{}; // of a failure
    QString recording{};   // likewise; empty if it could not be saved
};

bool isMostlyStaged(const std::vector<ExamRow>& rows);
std::string examJson(const std::vector<ExamRow>& rows);
std::string examJUnit(const std::vector<ExamRow>& rows);
std::string examForGradescope(const std::vector<ExamRow>& rows);

} // namespace cli
