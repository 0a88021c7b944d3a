// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/items.h"
#include "app/addons/outside/exam/verdict.h"
#include "app/cli/whytext.h"

namespace cli {

struct ExamRow {
    QString name, title, moral;
    raft::exam::Part part;
    raft::exam::ItemResult result;
    Diagnosis diagnosis{}; // of a failure
    QString recording{};   // likewise; empty if it could not be saved
    QString cause{};       // likewise; equal for failures that one mistake explains
};

bool wasExamined(const ExamRow& row);
bool isMostlyStaged(const std::vector<ExamRow>& rows);
// Says why these results are no grade, or is empty. They are none if Raftarium could not examine some item.
QString whyNoGrade(const std::vector<ExamRow>& rows);
// The failure with the worst verdict, and among several the one with the shortest recording. Null if nothing failed.
const ExamRow* worstFailure(const std::vector<ExamRow>& rows);
// The exam's last sentence.
QString verdictSentence(const std::vector<ExamRow>& rows);
// The seed is that of an exam in virtual time.
std::string examJson(const std::vector<ExamRow>& rows, std::optional<std::uint64_t> seed);
std::string examJUnit(const std::vector<ExamRow>& rows);
std::string examForGradescope(const std::vector<ExamRow>& rows);

} // namespace cli
