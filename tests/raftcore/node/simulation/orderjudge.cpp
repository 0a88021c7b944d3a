// SPDX-License-Identifier: MIT
#include "tests/raftcore/node/simulation/orderjudge.h"

#include "tests/raftcore/node/simulation/process.h"

namespace raft::simulation {

World::Answered OrderJudge::watch(const Host& host, const AppendRequest& append, World::Answered answered)
{
    const std::string& value = append.entries.front();
    if (const auto [sent, isFirst] =
            m_sent.try_emplace(value, Sent{host.process->client(), ++m_count, host.cluster});
        !isFirst)
        sent->second.reset();
    return [this, cluster = host.cluster, value, answered = std::move(answered)](const Answer& answer) {
        if (const auto* accepted = std::get_if<RequestAccepted>(&answer))
            see(cluster, value, Index(accepted->lastIndex.value() + 1 - accepted->entries.size()));
        answered(answer);
    };
}

void OrderJudge::see(int cluster, const std::string& value, Index index)
{
    const auto sent = m_sent.find(value);
    if (sent == m_sent.end() || !sent->second || sent->second->cluster != cluster)
        return;
    std::map<std::uint64_t, Index>& effects = m_effects[sent->second->channel];
    const auto own = effects.try_emplace(sent->second->place, index).first;
    const bool isTooEarly = own != effects.begin() && std::prev(own)->second > own->second;
    const bool isTooLate = std::next(own) != effects.end() && std::next(own)->second < own->second;
    if (isTooEarly || isTooLate)
        m_fail("an append of " + sent->second->channel + " is out of order at index "
               + std::to_string(index.value()));
}

void OrderJudge::forget()
{
    m_sent.clear();
    m_effects.clear();
}

} // namespace raft::simulation
