// SPDX-License-Identifier: MIT
#pragma once

#include "app/support/usage.h"

namespace raft::scenario {
struct Scenario;
} // namespace raft::scenario

namespace cli {

class CommandFiles;

app::Usage scenarioListUsage();
app::Usage scenarioRunUsage();
app::Usage scenarioCheckUsage();
int runScenarioList(const QStringList& arguments);
int runScenarioRun(const QStringList& arguments);
int runScenarioCheck(const QStringList& arguments);

void addScenarioInput(CommandFiles& files, const raft::scenario::Scenario& scenario); // with its translations

} // namespace cli
