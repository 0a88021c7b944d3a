// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/lostwrites.h"

#include "raftcore/analysis/check/realharm.h"

#include <algorithm>

namespace ui::scene {

using raft::Index;
using raft::trace::ClientRequestView;
using raft::trace::ClusterState;
using raft::trace::NodeState;

namespace {

// Of its last entry; 0 for any other request. The reply to a retry may name the index of a duplicate.
Index indexOfAcceptedWrite(const ClientRequestView& asked)
{
    return asked.response && asked.response->outcome == raft::trace::Outcome::Ok
            && !asked.request.entries.empty() && asked.attempts == 1
        ? asked.response->index
        : Index();
}

const raft::Entry* entryOfWrite(const ClientRequestView& write, const NodeState& node)
{
    const Index index = indexOfAcceptedWrite(write);
    const raft::Entry* entry = node.log.contains(index) ? node.log.at(index).get() : nullptr;
    const bool isOfWrite = entry != nullptr && entry->client == write.request.client
        && entry->serial == write.request.serial + write.request.entries.size() - 1;
    return isOfWrite ? entry : nullptr;
}

bool isWriteLost(const ClientRequestView& write, const ClusterState& state)
{
    const auto lacksIt = [&write](const NodeState& node) {
        return node.log.baseIndex() < indexOfAcceptedWrite(write) && entryOfWrite(write, node) == nullptr;
    };
    if (std::ranges::all_of(state.nodes, lacksIt))
        return true;
    // A leader of an earlier term than the entry's need not have it.
    const auto holder = std::ranges::find_if(
        state.nodes, [&write](const NodeState& node) { return entryOfWrite(write, node) != nullptr; });
    const NodeState* newest = state.leader();
    if (holder == state.nodes.end() || newest == nullptr
        || newest->currentTerm < entryOfWrite(write, *holder)->term)
        return false;
    return std::ranges::none_of(state.nodes, [&](const NodeState& node) {
        return node.up && node.role == raft::Role::Leader && node.currentTerm == newest->currentTerm
            && !lacksIt(node);
    });
}

} // namespace

LostWrites::LostWrites(const ClusterState& state) : m_state(state)
{
    // Another program's entries do not name their requests. Our nodes lose one only if Raft is broken on purpose.
    const auto harmsEntry = [&state](const raft::trace::Violated& each) {
        return !each.index.isZero() && raft::check::realHarmOf(each)
            && (each.assumption || !state.rulesEverOff.empty());
    };
    if (std::ranges::none_of(state.violations, harmsEntry))
        return;
    for (const raft::trace::ClientView& client : state.clients) {
        for (const ClientRequestView& asked : client.history) {
            if (!indexOfAcceptedWrite(asked).isZero())
                m_accepted.push_back(&asked);
        }
    }
    std::ranges::copy_if(m_accepted, std::back_inserter(m_writes),
                         [&state](const ClientRequestView* write) { return isWriteLost(*write, state); });
}

bool LostWrites::has(const ClientRequestView& write) const
{
    return std::ranges::count(m_writes, &write) > 0;
}

std::vector<Index> LostWrites::keptBy(const NodeState& node) const
{
    std::vector<Index> indexes;
    for (const ClientRequestView* write : m_writes) {
        if (entryOfWrite(*write, node) != nullptr)
            indexes.push_back(indexOfAcceptedWrite(*write));
    }
    return indexes;
}

const ClientRequestView* LostWrites::missedBy(const ClientRequestView& read) const
{
    const std::string& query = read.request.query;
    const NodeState* reader = m_state.node(read.node);
    if (!read.response || !findsNoKey(read) || !query.starts_with("get ") || reader == nullptr)
        return nullptr;
    for (const ClientRequestView* write : m_accepted) {
        const Index index = indexOfAcceptedWrite(*write);
        const bool isReplaced = index <= read.response->index && reader->log.contains(index)
            && entryOfWrite(*write, *reader) == nullptr;
        if (write->answerEvent < read.event
            && write->request.entries.back().starts_with("set " + query.substr(4) + " ")
            && (isReplaced || has(*write)))
            return write;
    }
    return nullptr;
}

bool findsNoKey(const ClientRequestView& read)
{
    return read.response && read.response->result.starts_with("error: no such key");
}

} // namespace ui::scene
