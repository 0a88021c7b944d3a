// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

namespace raft::course {

struct Lesson {
    std::string id; // for scenario::find(): a shipped name or an absolute path
    scenario::Scenario scenario;
    int stop = 0;    // its place on the course's path, from 1; 0 if it is not on it
    int minutes = 0; // that it takes there
    // The words that the stop explains first. With this list, even an empty one, only its captions speak there.
    std::optional<std::vector<std::string>> introduces{};
    std::vector<std::string> variants{}; // that the stop plays after the standard one
};

struct Chapter {
    std::string title, about;
    std::vector<Lesson> lessons; // and exercises; never empty
};

struct Course {
    std::string title, about;
    std::vector<Chapter> chapters;
    std::vector<std::string> problems; // one message for each file that was left out
    std::string path{};                // of the course file, if there is one
};

// The titles of the course and its chapters are in the first of these languages ("de", "zh_CN") that has them.
Course shippedCourse(const std::vector<std::string>& languages = {});
// A course file, or a folder. Without a course.json, the folder's scenarios are in the natural order of their names,
// and each subfolder, at any depth, is a chapter. It is an error if there is no lesson at all.
Result<Course> loadCourse(const std::string& path, const std::vector<std::string>& languages = {});
bool isCourse(const std::string& path); // a folder, or a file that says so

} // namespace raft::course
