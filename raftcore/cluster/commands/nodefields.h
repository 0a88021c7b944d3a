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

// Selectors and data centers are listed by their names.
inline std::vector<NodeId> nodesNamedIn(Command given)
{
    struct Collect {
        std::vector<NodeId> found;
        void one(NodeId& id)
        {
            if (!id.isEmpty())
                found.push_back(id);
        }
        void several(std::vector<NodeId>& ids) { found.append_range(ids); }
        void groups(std::vector<std::vector<NodeId>>& groups)
        {
            for (auto& group : groups)
                several(group);
        }
    };

    Collect collect;
    visitNodes(given, collect);
    return collect.found;
}

} // namespace raft::cluster
