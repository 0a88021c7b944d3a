// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/fault.h"

#include <QString>

#include <functional>

namespace ui {
class Session;
} // namespace ui

namespace app {

// A fault of one node. The menu injects it with its default value; the palette also takes a value and a duration.
struct NodeFault {
    const char* id;
    const char* icon;
    const char* title;
    const char* titleFor;
    const char* description; // %1 is the default value
    std::function<raft::trace::Fault(const raft::NodeId& node, std::uint64_t amount)> make;
    const char* defaultValue = nullptr;
    const char* category = "node/faults";
    const char* key = nullptr;
};

std::vector<NodeFault> nodeFaults(const ui::Session& session);
// Why the fault cannot be injected now.
std::optional<QString> obstacleToFault(const ui::Session& session, const raft::trace::Fault& fault);

} // namespace app
