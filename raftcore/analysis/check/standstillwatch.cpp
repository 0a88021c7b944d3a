// SPDX-License-Identifier: MIT
#include "raftcore/analysis/check/standstillwatch.h"

#include <algorithm>

namespace raft::check {

void StandstillWatch::noteDiskLost(const trace::Event& event)
{
    m_recovering.try_emplace(event.node, event.n);
    m_since = event.t;
}

void StandstillWatch::observe(const trace::Event& event)
{
    if (const auto* disk = std::get_if<trace::DiskChanged>(&event.body)) {
        if (disk->why.code == trace::DiskChange::Wiped)
            noteDiskLost(event);
    } else if (const auto* role = std::get_if<RoleChanged>(&event.body)) {
        if (role->to == Role::Learner && std::holds_alternative<why::DiskReplaced>(role->why))
            noteDiskLost(event); // a reopened cluster has no event for the loss itself
    } else if (std::holds_alternative<CommitAdvanced>(event.body)) {
        m_since = event.t;
        m_isReported = false;
    } else if (m_recovering.empty()) {
        return;
    } else if (const auto* vote = std::get_if<VoteDecided>(&event.body)) {
        if (vote->granted)
            m_recovering.erase(event.node);
    } else if (const auto* sent = std::get_if<trace::PacketSent>(&event.body)) {
        if (const auto* reply = std::get_if<EntriesAccepted>(&sent->msg); reply && reply->rejoining == 0)
            m_recovering.erase(event.node);
    }
}

std::optional<trace::Violated> StandstillWatch::report(const trace::Event& event,
                                                       const Configuration& configuration, Duration allowed)
{
    trace::Violated violated;
    violated.property = trace::Property::Liveness;
    violated.why = {"lost-disks",
                    {{"tookUs", static_cast<std::uint64_t>((event.t - m_since).count())},
                     {"allowedUs", static_cast<std::uint64_t>(allowed.count())}}};
    for (const auto& [id, lossEvent] : m_recovering) {
        if (configuration.isVoter(id)) {
            violated.nodes.push_back(id);
            violated.events.push_back(lossEvent);
        }
    }
    std::sort(violated.events.begin(), violated.events.end());
    m_since = event.t;
    m_isReported = !violated.nodes.empty();
    return m_isReported ? std::optional(std::move(violated)) : std::nullopt;
}

} // namespace raft::check
