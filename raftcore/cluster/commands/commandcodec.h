// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/lab/planned.h"
#include "raftcore/consensus/result.h"
#include "raftcore/files/limits.h"
#include "raftcore/trace/jsonlines.h"

#include <string>
#include <string_view>
#include <vector>

namespace raft::cluster {

// Commands and schedules as JSON, as docs/reference/scenarios.md describes them: {"at":"3s","do":"kill","node":"S1"}.

std::string_view wordOf(const Command& command); // "kill-leader", …
std::string toJson(const Command& command);      // {"do":"kill-leader"}
std::string toJson(const Command& command, bool mayWait); // the same, with "wait":true when what it asks need not be asked at once
std::string toJson(const Planned& planned);
std::string toJson(const std::vector<Planned>& schedule); // a list, one command a line

// A file that a person may have written: strict, and the errors say which line and why.
Result<std::vector<Planned>> scheduleFromJson(std::string_view text);
Result<std::vector<Planned>> scheduleFromJson(const trace::JsonLines& lines, const rapidjson::Value& list);
Result<std::vector<Planned>> loadSchedule(const std::string& path);

// One command of a larger file. Other members than the command's own are mistakes, unless they are `known`.
Result<Command> commandFromJson(const trace::JsonLines& lines, const rapidjson::Value& object,
                                const std::vector<std::string_view>& known = {});

// The command of a trace's `command` event.
Result<Command> commandFromTrace(std::string_view json);

constexpr std::size_t mostPlanned = files::limit::scheduleCommands; // commands of one schedule

} // namespace raft::cluster
