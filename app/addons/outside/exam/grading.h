// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

#include "raftcore/trace/store.h"

// What the attempts at an item add up to.
namespace raft::exam {

enum class Ending : std::uint8_t {
    Passed,
    Broken,      // a violation or a crash, which no timing can excuse
    Missed,      // an expectation was not met
    Stuck,       // the nodes made no progress, although a majority was connected
    Unlucky,     // the corner was not reached, but the nodes work
    NoSnapshots, // likewise, and the item needs snapshots, of which the program showed none
    Unreadable,  // the result would rest on messages that Raftarium cannot read, or may have misread
    Late,        // it would be Missed or Stuck, but Raftarium had held up the messages
    OwnError,    // Raftarium's code inside the program has failed, or a limit of its own ended the attempt
    Unsupported, // no program of this kind can take the item
    NotCompiled, // no attempt: Go refuses the lab's code
    NoDisks,     // no attempt: the item restarts nodes, which keep no state
};

// Which kind of the item's own expectations an attempt has missed.
enum class Miss : std::uint8_t { None, Deadline, Other };

struct AttemptReport {
    Ending ending = Ending::Unlucky;
    QString reason{};                                 // unless it passed
    std::shared_ptr<const trace::TraceStore> trace{}; // may be null
    QString output{};                                 // the end of what a lab printed in virtual time
    Miss missed = Miss::None;
};

enum class Grade : std::uint8_t { Passed, Failed, NotStaged };
std::string_view toString(Grade grade); // "passed", "failed", "not-staged"
Grade gradeOf(Ending ending);

struct ItemResult {
    Grade grade = Grade::NotStaged;
    QString reason{};                                 // unless it passed
    std::shared_ptr<const trace::TraceStore> trace{}; // of the attempt that decided; may be null
    std::uint64_t attempts = 0, lateAttempts = 0;
    std::optional<Ending> ending{}; // of the attempt that decided; none before the first
    Miss missed = Miss::None;       // by that attempt
};

// The item failed without an attempt, because other attempts had shown that the nodes elect no leader.
bool isUntried(const ItemResult& result);
QString reasonOf(const ItemResult& result); // begins with the cause if that decides about the point
std::string_view causeOf(Ending ending);    // for scripts, such as "bad-luck"; empty if the grade says it all
// Whether the ending says something about the program. An exam with any other gives no grade.
bool isExamined(Ending ending);

// Adds an attempt to the result, and returns true if the item needs no further one.
bool addAttempt(ItemResult& result, const AttemptReport& attempt, bool isRealTime);

} // namespace raft::exam
