// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/commandfields.h"

namespace raft::cluster {

// Shows a visitor every field that names nodes: it gets one(NodeId&), several(vector&) or groups(vector of vectors&).
template <class Visitor>
void visitNodes(Command& given, Visitor& visitor)
{
    const auto plain = [&visitor]<class T>(std::string_view, [[maybe_unused]] T& value) {
        if constexpr (std::is_same_v<T, NodeId>)
            visitor.one(value);
        else if constexpr (std::is_same_v<T, std::vector<NodeId>>)
            visitor.several(value);
        else if constexpr (std::is_same_v<T, std::vector<std::vector<NodeId>>>)
            visitor.groups(value);
    };
    const auto ofFault = [&plain](std::string_view, trace::Fault& fault) {
        std::visit([&plain](auto& kind) { trace::visitFields(kind, plain); }, fault);
    };
    const Overloaded field{plain, ofFault};
    std::visit([&field](auto& kind) { trace::visitFields(kind, field); }, given);
}

} // namespace raft::cluster
