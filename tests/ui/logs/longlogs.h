// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/clusterstate.h"

#include <memory>
#include <string>

namespace ui::test {

inline raft::trace::ClusterState clusterOf(unsigned nodes) // None of them is up.
{
    raft::trace::Header header;
    for (unsigned i = 1; i <= nodes; ++i)
        header.nodes.emplace_back("S" + std::to_string(i));
    header.configuration = raft::Configuration::ofVoters(header.nodes);
    return raft::trace::ClusterState(header);
}

// A cluster whose logs are long. They share their entries, so that fifty of a million take little more than one. The terms
// change every tenth of the log; the first node leads.
inline raft::trace::ClusterState longLogs(unsigned nodes, std::uint64_t entries)
{
    using namespace raft;
    trace::ClusterState state = clusterOf(nodes);
    Log log;
    EntryPtr entry;
    for (std::uint64_t i = 0; i < entries; ++i) {
        const Term term(1 + i * 10 / entries);
        if (!entry || entry->term != term) {
            Entry made;
            made.term = term;
            made.data = "set x 3";
            entry = std::make_shared<const Entry>(made);
        }
        log.append(entry);
    }
    for (trace::NodeState& node : state.nodes) {
        node.up = true;
        node.currentTerm = log.lastTerm();
        node.log = log;
        node.commitIndex = node.durableIndex = log.lastIndex();
    }
    state.nodes[0].role = Role::Leader;
    return state;
}

inline raft::EntryPtr entryOf(std::uint64_t term)
{
    raft::Entry entry;
    entry.term = raft::Term(term);
    return std::make_shared<const raft::Entry>(entry);
}

} // namespace ui::test
