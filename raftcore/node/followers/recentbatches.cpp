// SPDX-License-Identifier: MIT
#include "raftcore/node/followers/recentbatches.h"

#include <algorithm>
#include <utility>

namespace raft {

namespace {

constexpr std::size_t maxRecentBytes = 16U << 20U;
constexpr std::size_t maxRecentClients = 256; // as many as a cluster can have members

std::size_t bytesOf(const RecentBatches::Batch& batch)
{
    return sizeof batch + batch.result.size();
}

} // namespace

void RecentBatches::add(Index index, const Entry& entry, const std::string& result)
{
    m_result += result;
    if (entry.more > 0) {
        m_result += '\n';
        return;
    }
    Client& client = m_clients[entry.client];
    client.batches.push_back(
        {index, entry.term, entry.serial, entry.acknowledged, entry.session, std::exchange(m_result, {})});
    m_bytes += bytesOf(client.batches.back());
    while (client.batches.size() > 1
           && (client.batches.size() > m_perClient || (m_bytes > maxRecentBytes && m_clients.size() == 1)))
        forgetOldest(client);
    while (m_clients.size() > 1 && (m_bytes > maxRecentBytes || m_clients.size() > maxRecentClients))
        forgetIdlestClient();
}

void RecentBatches::forgetOldest(Client& client)
{
    const Batch& oldest = client.batches.front();
    client.forgottenUpTo = oldest.last;
    if (oldest.session.isZero())
        client.forgottenSerial = std::max(client.forgottenSerial, oldest.serial);
    m_bytes -= bytesOf(oldest);
    client.batches.pop_front();
}

void RecentBatches::forgetIdlestClient()
{
    const auto idlest = std::ranges::min_element(
        m_clients, {}, [](const auto& each) { return each.second.batches.back().last; });
    const std::deque<Batch>& batches = idlest->second.batches;
    skipTo(batches.back().last, batches.back().term);
    for (const Batch& batch : batches)
        m_bytes -= bytesOf(batch);
    m_clients.erase(idlest);
}

void RecentBatches::skipTo(Index index, Term term)
{
    m_unknownUpTo = std::max(m_unknownUpTo, index);
    m_unknownTerm = std::max(m_unknownTerm, term);
}

const RecentBatches::Batch* RecentBatches::find(const Forward& question) const
{
    const ForwardedEntry& last = question.entries.back();
    const auto client = m_clients.find(last.client);
    if (client == m_clients.end())
        return nullptr;
    const auto found = std::ranges::find_if(client->second.batches, [&](const Batch& batch) {
        return batch.serial == last.serial && batch.session == last.session
            && batch.acknowledged == last.acknowledged && batch.last >= question.from
            && batch.term >= question.firstTerm;
    });
    return found != client->second.batches.end() ? &*found : nullptr;
}

bool RecentBatches::knowsAll(const Forward& question) const
{
    if (m_unknownUpTo >= question.from && m_unknownTerm >= question.firstTerm)
        return false;
    const ForwardedEntry& last = question.entries.back();
    const auto client = m_clients.find(last.client);
    return client == m_clients.end() || client->second.forgottenUpTo < question.from
        || (last.session.isZero() && last.serial > client->second.forgottenSerial);
}

} // namespace raft
