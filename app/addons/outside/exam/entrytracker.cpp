// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/entrytracker.h"

#include <algorithm>

namespace raft::exam {

std::optional<trace::Event> EntryTracker::translate(const trace::Event& event)
{
    if (m_isLiteral)
        return std::nullopt;
    if (const auto* request = std::get_if<trace::Requested>(&event.body)) {
        // Many programs put reads into the log too.
        for (const std::string& command :
             request->entries.empty() ? std::vector{request->query} : request->entries)
            m_waiting.push_back({event.node, request->client, request->serial, command});
    } else if (const auto* response = std::get_if<trace::Responded>(&event.body)) {
        std::erase_if(m_waiting, [&](const Request& each) {
            return each.client == response->client && each.serial == response->serial;
        });
    }
    const auto* appended = std::get_if<EntryAppended>(&event.body);
    if (appended == nullptr || appended->entry->type != EntryType::Command)
        return std::nullopt;
    const auto [known, isNew] = m_commands.try_emplace({appended->entry->term, appended->index});
    if (isNew)
        known->second = commandFor(event.node, *appended->entry);
    if (known->second.empty())
        return std::nullopt;
    auto entry = std::make_shared<Entry>(*appended->entry);
    entry->data = known->second;
    trace::Event translated = event;
    translated.body = EntryAppended{appended->index, std::move(entry)};
    return translated;
}

// Empty if the entry needs no other name.
std::string EntryTracker::commandFor(const NodeId& leader, const Entry& entry)
{
    m_isLiteral = std::ranges::contains(m_waiting, entry.data, &Request::command);
    if (m_waiting.empty())
        m_noOps.insert(entry.data);
    if (m_isLiteral || m_noOps.contains(entry.data))
        return {};
    // A leader appends its own clients' requests in order. Any other entry was forwarded to it a moment ago, whereas
    // older requests may be stranded on a node that is cut off.
    auto request = std::ranges::find(m_waiting, leader, &Request::node);
    if (request == m_waiting.end())
        --request;
    std::string command = std::move(request->command);
    m_waiting.erase(request);
    return command;
}

} // namespace raft::exam
