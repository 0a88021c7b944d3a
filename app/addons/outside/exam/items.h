// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/exam/grading.h"
#include "app/addons/outside/host/options.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/trace/store.h"

// An exam stages scenarios on another program's nodes. docs/reference/exam.md describes it.
namespace raft::exam {

struct Item {
    std::string name; // its file's, without ".json": "05-heartbeat-between-votes"
    scenario::Scenario scenario;
};

// The shipped items, or those in the given files and folders. The error names the file and the line.
Result<std::vector<Item>> loadItems(const QStringList& paths = {});
// The items with these names or numbers. The error suggests a name.
Result<std::vector<Item>> onlyItems(std::vector<Item> items, const QStringList& names);
// The program's options, with the item's cluster.
outside::Options optionsFor(const Item& item, outside::Options program);
// Nothing if the item is worth trying.
std::optional<AttemptReport> whyNotFor(const Item& item, const outside::Options& program);

// The parts of the course's lab: elections, the log, persistence and snapshots.
enum class Part : char { A = 'A', B = 'B', C = 'C', D = 'D' };
Part partOf(const scenario::Scenario& item); // the first one that has all that the item needs
// The items of the named part and of those before it. "B" is also "b", "2B" and "3B".
Result<std::vector<Item>> itemsUpToPart(std::vector<Item> items, const QString& name);

std::uint64_t snapshotIntervalOf(const scenario::Scenario& item); // in entries; 0 if it asks for no snapshots
// Whether the item first waits for any leader, and gives it the default time. Such items are alike until there is one.
bool beginsWithElection(const scenario::Scenario& item);
bool asksAbout(const scenario::Step& step, bool (*isMeant)(const scenario::Condition&));
bool asksAbout(const scenario::Scenario& item, bool (*isMeant)(const scenario::Condition&));

// What the recording of an attempt says about its item.
struct Performance {
    scenario::Scenario scenario;
    scenario::Report report;
    std::optional<trace::Event> proof{}; // the violation or the panic, if one failed the attempt
};
// Nothing unless the attempt has passed or failed.
std::optional<Performance> performanceIn(const trace::TraceStore& recording);

} // namespace raft::exam
