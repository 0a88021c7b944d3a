// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/analysis/index/timeline.h"

namespace ui {

// Finds the events that only say how an action was carried out, so that a list can put them into the action's row.
// Faults that repeat or end by themselves at one instant count as an action too. A failure is always news of its own.
class ActionEffects {
public:
    // The first event of the action that this event belongs to, or 0. It must see the events in their order.
    std::uint64_t actionOf(const raft::trace::Event& event, const raft::index::Label& label,
                           const raft::index::Timeline& timeline);

private:
    enum class Kind : std::uint8_t { None, Command, Request, Round, End };

    std::uint64_t ofCommand(const raft::trace::Event& event, const raft::index::Label& label);
    std::uint64_t ofFault(const raft::trace::Event& event, const raft::index::Label& label);
    void noteLaterEffects(const raft::trace::Event& event, const raft::index::Timeline& timeline);
    std::uint64_t ofMemberChange(const raft::trace::Event& event);
    void begin(Kind kind, const raft::trace::Event& event);

    // The latest action. Its kind is None once its instant has passed.
    Kind m_kind = Kind::None;
    std::uint64_t m_first = 0;
    std::uint64_t m_number = 0; // as in Command::action
    raft::Time m_at{};

    // The latest actions whose effects take time.
    std::map<raft::NodeId, std::uint64_t> m_starts;
    std::uint64_t m_change = 0, m_transfer = 0;
    raft::Index m_configuration; // the highest index that has held one
};

} // namespace ui
