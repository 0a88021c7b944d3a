// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/import/reading.h"

// What the readers of logs with a fixed wording share.
namespace raft::trace::logs {

struct Phrase {
    Meaning meaning; // None: as the group "role" says
    QRegularExpression words;
};

bool mentions(const Line& line, std::string_view part);
// Sets the line's meaning and term from the first phrase that matches.
QRegularExpressionMatch matchPhrase(const std::vector<Phrase>& phrases, const QString& text, Line& line);
// In a file that one node wrote, the remaining lines are that node's too.
void giveToOnlyWriter(Lines& lines);

} // namespace raft::trace::logs
