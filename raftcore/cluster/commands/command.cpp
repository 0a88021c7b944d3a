// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/command.h"

namespace raft::cluster {

RAFT_SEALED_VARIANT_MEMBERS(Command)

std::optional<trace::Fault> faultBegunBy(const Command& command)
{
    if (const auto* inflict = std::get_if<command::Inflict>(&command))
        return inflict->fault;
    if (const auto* kill = std::get_if<command::KillNode>(&command))
        return trace::Fault(trace::fault::Down{kill->node});
    if (std::holds_alternative<command::KillLeader>(command))
        return trace::Fault(trace::fault::Down{NodeId("leader")});
    if (const auto* pause = std::get_if<command::PauseNode>(&command))
        return trace::Fault(trace::fault::Pause{pause->node});
    if (const auto* cut = std::get_if<command::CutLink>(&command); cut != nullptr && cut->on)
        return trace::Fault(trace::fault::Cut{{cut->from}, {cut->to}});
    if (const auto* hold = std::get_if<command::HoldLink>(&command); hold != nullptr && hold->on)
        return trace::Fault(trace::fault::Hold{{hold->from}, {hold->to}});
    return std::nullopt;
}

bool isOfTheClock(const Command& command)
{
    return std::holds_alternative<command::SetRate>(command) || std::holds_alternative<command::Pause>(command)
        || std::holds_alternative<command::Resume>(command) || std::holds_alternative<command::Step>(command);
}

} // namespace raft::cluster
