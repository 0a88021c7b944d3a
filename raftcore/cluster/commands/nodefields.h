// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/commandfields.h"

namespace raft::cluster {

// Shows a visitor every field that names nodes: it gets one(NodeId&), several(vector&) or groups(vector of vectors&).
template <class Visitor>
void visitNodes(Command& given, Visitor& visitor)
{
    for (const CommandField& field : fieldsOf(given)) {
        if (auto* node = field.as<NodeId>())
            visitor.one(*node);
        else if (auto* nodes = field.as<std::vector<NodeId>>())
            visitor.several(*nodes);
        else if (auto* groups = field.as<std::vector<std::vector<NodeId>>>())
            visitor.groups(*groups);
    }
}

} // namespace raft::cluster
