// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/trace/event.h"

namespace raft::check {

// What Raft exists to prevent. The monitor's other findings are breaches of a rule, which may or may not lead here.
enum class RealHarm : std::uint8_t { TwoLeaders, LeaderLacksEntry, EntryDeleted, TwoCommands };

inline std::optional<RealHarm> realHarmOf(const trace::Violated& violation)
{
    const std::string& code = violation.why.code;
    if (code == "two-leaders")
        return RealHarm::TwoLeaders;
    if (code == "leader-lacks-chosen")
        return RealHarm::LeaderLacksEntry;
    if (code == "chosen-can-vanish")
        return RealHarm::EntryDeleted;
    if (code == "committed-differs")
        return RealHarm::TwoCommands;
    return std::nullopt;
}

} // namespace raft::check
