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

std::optional<std::string> valueAt(const NodeState& node, const std::string& key)
{
    return node.keyValues->contains(key) ? std::optional(node.keyValues->at(key)) : std::nullopt;
}

std::optional<DisputedKey> disputeAbout(const ClientRequestView& write, const ClusterState& state)
{
    constexpr std::string_view verb = "set ";
    const std::string& command = write.request.entries.back();
    const std::size_t space = command.find(' ', verb.size());
    if (!command.starts_with(verb) || space == std::string::npos)
        return std::nullopt;
    const std::string key = command.substr(verb.size(), space - verb.size());
    const std::string written = command.substr(space + 1);
    const auto isPastIt = [&write](const NodeState& node) {
        return node.up && node.keyValuesKnown && node.lastApplied >= indexOfAcceptedWrite(write);
    };
    const auto holder = std::ranges::find_if(
        state.nodes, [&](const NodeState& node) { return isPastIt(node) && valueAt(node, key) == written; });
    if (holder == state.nodes.end())
        return std::nullopt;
    DisputedKey dispute{key, {{written, {}}}};
    for (const NodeState& node : state.nodes) {
        const std::optional<std::string> value = valueAt(node, key);
        // A node that is further than the holder may just have applied a later write to that key.
        if (!isPastIt(node) || (value && value != written && node.lastApplied != holder->lastApplied))
            continue;
        const auto group = std::ranges::find(dispute.groups, value, &DisputedKey::Group::value);
        if (group != dispute.groups.end())
            group->nodes.push_back(node.id);
        else
            dispute.groups.push_back({value, {node.id}});
    }
    return dispute.groups.size() > 1 ? std::optional(dispute) : std::nullopt;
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
    return std::ranges::contains(m_writes, &write);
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
            && (isReplaced || has(*write) || disputeAbout(*write, m_state)))
            return write;
    }
    return nullptr;
}

std::optional<DisputedKey> LostWrites::disputedKey() const
{
    // The write that a client's latest read has missed comes first, because the clients' card tells of that one.
    std::vector<const ClientRequestView*> writes = m_accepted;
    for (const raft::trace::ClientView& client : m_state.clients) {
        if (const ClientRequestView* missed =
                client.history.empty() ? nullptr : missedBy(client.history.back()))
            writes.insert(writes.begin(), missed);
    }
    for (const ClientRequestView* write : writes) {
        if (std::optional<DisputedKey> dispute = disputeAbout(*write, m_state))
            return dispute;
    }
    return std::nullopt;
}

bool findsNoKey(const ClientRequestView& read)
{
    return read.response && read.response->result.starts_with("error: no such key");
}

} // namespace ui::scene
