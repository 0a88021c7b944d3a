// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/outside/options.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/store.h"

// An exam stages scenarios on another program's nodes. docs/exam.md describes it.
namespace raft::exam {

struct Item {
    std::string name; // its file's, without ".json": "05-heartbeat-between-votes"
    scenario::Scenario scenario;
};

// The shipped items, or those in the given files and folders. The error names the file and the line.
Result<std::vector<Item>> loadItems(const QStringList& paths = {});
// The items with these names or numbers. The error suggests a name.
Result<std::vector<Item>> onlyItems(std::vector<Item> items, const QStringList& names);
QString whyNotFor(const Item& item, const outside::Options& program); // empty if it is worth trying

enum class Grade : std::uint8_t { Passed, Failed, NotStaged };
std::string_view toString(Grade grade); // "passed", "failed", "not-staged"

struct ItemResult {
    Grade grade = Grade::NotStaged;
    QString reason{};                                 // unless it passed
    std::shared_ptr<const trace::TraceStore> trace{}; // of the attempt that decided; may be null
    std::uint64_t attempts = 0;
};

// An item on our own nodes in the Lab, with more rules off.
ItemResult takeInLab(Item item, const std::vector<Rule>& off);

// What the recording of an attempt says about its item.
struct Performance {
    scenario::Scenario scenario;
    scenario::Report report;
};
// Nothing unless the attempt has passed or failed.
std::optional<Performance> performanceIn(const trace::TraceStore& recording);

} // namespace raft::exam
