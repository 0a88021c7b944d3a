// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace raft::scenario {

// The scenarios that come with the program, in the order of the lessons.
struct Shipped {
    std::string name; // "07-figure-7"
    QString path;     // of the resource
};
const std::vector<Shipped>& shipped();
const std::vector<Shipped>& shippedExercises(); // from easy to hard: "e01-choose-the-leader"
// Which of them shows a rule, and the variant in which the rule is switched, everything else being the same.
struct Lesson {
    std::string name, variant;
};
std::optional<Lesson> lessonAbout(Rule rule);
std::string numberOf(const std::string& name); // in the built-in course: "3.1"; empty for other names
// By its name, its number ("3.1"), the number in its name ("7"), or a unique beginning of what follows the number ("figure-7"); else a file's path.
Result<Scenario> find(const std::string& nameOrPath);
// Whether a regular file has a number in a member that matches the pattern, such as "course". It may still be damaged.
bool declaresFormat(const std::string& path, const QString& member);
Result<std::string> readText(const QString& path); // a file or resource, bounded

} // namespace raft::scenario
