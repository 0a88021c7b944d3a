// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/consensus/result.h"
#include "raftcore/consensus/types.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace raft::trace {
class TraceStore;
} // namespace raft::trace
namespace raft::scenario {
struct Scenario;
} // namespace raft::scenario
namespace raft::course {
struct Course;
} // namespace raft::course

// One self-contained HTML file that plays a run, a lesson or a course. Any thread.
namespace app::page {

struct Options {
    std::string title{};                    // of a run
    std::optional<raft::Time> from{}, to{}; // of a run; none = its beginning, its end
    std::vector<std::string> languages{};   // of the lessons' texts, the preferred one first: "de", "zh_CN"
    std::function<bool(double)> progress{}; // gets 0 … 1; false cancels
    // Whether exercises tell which answers are right. None = only built-in ones do, and not in a lecturer's course.
    std::optional<bool> isPractice{};
    std::string manual{}; // the web address of the docs; empty = the page has no link to them
};

// Whether lessons become pages that run the Lab. Without the engine, they only play.
bool hasEngine();

// A range that is too long is refused, and the error names one that fits.
raft::Result<std::string> ofRun(const raft::trace::TraceStore& run, const Options& options = {});
// With all variants. Of homework, the page has only what the students' copy has. It never has a solution.
raft::Result<std::string> ofLesson(const raft::scenario::Scenario& lesson, const Options& options = {});
raft::Result<std::string> ofCourse(const raft::course::Course& course, const Options& options = {});

} // namespace app::page
