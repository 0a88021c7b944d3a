// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/actioneffects.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/cluster/commands/commandcodec.h"

namespace ui {

using namespace raft::trace;

std::uint64_t ActionEffects::actionOf(const Event& event, const raft::index::Label& label,
                                      const raft::index::Timeline& timeline)
{
    const raft::index::EventClass type{event.body.index()};
    if (event.t != m_at)
        m_kind = Kind::None;
    if (type.is<CommandGiven>())
        return ofCommand(event, label);
    if (type.is<Requested>())
        return m_kind == Kind::Request && !label.isOfStream ? m_first : 0;
    if (type.is<raft::MembersChanging, raft::ConfigurationTaken, raft::CommitAdvanced, raft::RoleChanged>())
        return label.commitsOwnEntry ? 0 : ofMemberChange(event);
    if (const auto* transfer = std::get_if<raft::TransferChanged>(&event.body)) {
        using enum raft::TransferChanged::What;
        return transfer->what == Refused || transfer->what == GivenUp ? 0 : m_transfer;
    }
    if (type.is<Started>()) {
        const auto start = m_starts.extract(event.node);
        return start ? start.mapped() : 0;
    }
    if (type.is<FaultBegan, FaultHealed>()) {
        const std::uint64_t action = ofFault(event, label);
        noteLaterEffects(event, timeline);
        return action;
    }
    if (m_kind == Kind::None || m_kind == Kind::Request)
        return 0;
    if (const auto* stopped = std::get_if<Stopped>(&event.body))
        return std::holds_alternative<raft::why::DiskFailed>(stopped->why) ? 0 : m_first;
    if (const auto* snapshot = std::get_if<raft::SnapshotNoted>(&event.body))
        return m_kind == Kind::Command && snapshot->what == raft::SnapshotNoted::What::Taken ? m_first : 0;
    noteLaterEffects(event, timeline);
    return type.is<Paused, Resumed, DiskChanged, RuleSwitched, AdminGiven, Noted>() ? m_first : 0;
}

void ActionEffects::begin(Kind kind, const Event& event)
{
    m_kind = kind;
    m_first = event.n;
    m_number = 0;
    m_at = event.t;
}

std::uint64_t ActionEffects::ofCommand(const Event& event, const raft::index::Label& label)
{
    const auto command = raft::cluster::commandFromTrace(std::get<CommandGiven>(event.body).command);
    const std::uint64_t number = command ? command->action : 0;
    const Kind kind =
        static_cast<Category>(label.category) == Category::Clients ? Kind::Request : Kind::Command;
    if (m_kind != Kind::None && number != 0 && number == m_number) {
        m_kind = kind;
        return m_first;
    }
    begin(kind, event);
    m_number = number;
    return 0;
}

std::uint64_t ActionEffects::ofFault(const Event& event, const raft::index::Label& label)
{
    const auto* began = std::get_if<FaultBegan>(&event.body);
    const bool isLaterRound = began != nullptr && began->repeat && began->repeat->round > 1;
    if (m_kind == Kind::Command && !isLaterRound)
        return m_first;
    if (static_cast<Weight>(label.weight) == Weight::Detail)
        return 0;
    // Without a command, any other fault is a crash point or comes from another program's test. It takes in no others.
    const Kind kind = began == nullptr ? Kind::End : Kind::Round;
    if (m_kind == kind && (began == nullptr || isLaterRound))
        return m_first;
    begin(kind, event);
    return 0;
}

void ActionEffects::noteLaterEffects(const Event& event, const raft::index::Timeline& timeline)
{
    if (const auto* healed = std::get_if<FaultHealed>(&event.body)) {
        const raft::index::FaultSpan* span = timeline.fault(healed->id, event.n);
        const auto* down = span != nullptr ? std::get_if<fault::Down>(&span->fault) : nullptr;
        if (down != nullptr && span->id == healed->id)
            m_starts[down->node] = m_first;
    } else if (const auto* given = std::get_if<AdminGiven>(&event.body)) {
        if (given->what == "added")
            m_starts[event.node] = m_first;
        else if (given->what == "change-members")
            m_change = m_first;
        else if (given->what == "transfer")
            m_transfer = m_first;
    }
}

std::uint64_t ActionEffects::ofMemberChange(const Event& event)
{
    if (const auto* taken = std::get_if<raft::ConfigurationTaken>(&event.body)) {
        m_configuration = std::max(m_configuration, taken->index);
        return 0;
    }
    if (const auto* commit = std::get_if<raft::CommitAdvanced>(&event.body)) {
        const bool commitsConfiguration = commit->from < m_configuration && m_configuration <= commit->to;
        return commitsConfiguration && std::holds_alternative<raft::why::QuorumReached>(commit->why)
            ? m_change
            : 0;
    }
    if (const auto* role = std::get_if<raft::RoleChanged>(&event.body))
        return role->from != raft::Role::Leader
                && std::holds_alternative<raft::why::ConfigurationChanged>(role->why)
            ? m_change
            : 0;
    using enum raft::MembersChanging::What;
    const raft::MembersChanging::What what = std::get<raft::MembersChanging>(event.body).what;
    return what == Refused || what == GivenUp ? 0 : m_change;
}

} // namespace ui
