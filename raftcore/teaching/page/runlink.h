// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/scenario/scenario.h"

// A run of the Lab as a link: "#run=", and then in base64url a scenario that holds the cluster and the commands.
namespace raft::page {

constexpr std::size_t longestLink = 100'000;
constexpr Time longestLinkedRun{3'600'000'000};

struct LinkedRun {
    cluster::LabOptions options; // with the commands
    Time end{};
};

scenario::Scenario asScenario(const LinkedRun& run); // without the commands that come after its end
Result<std::string> linkTo(const LinkedRun& run);    // from the "#" on

bool isRunLink(std::string_view text); // It may still be damaged.
// A link is a stranger's input. This runs it once, to refuse one with too many events.
Result<LinkedRun> runOfLink(std::string_view link);

} // namespace raft::page
