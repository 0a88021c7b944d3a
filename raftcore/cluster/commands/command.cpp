// SPDX-License-Identifier: MIT
#include "raftcore/cluster/commands/command.h"

#include "raftcore/cluster/commands/commandfields.h"
#include "raftcore/cluster/packets/selectors.h"

#include <algorithm>

namespace raft::cluster {

RAFT_SEALED_VARIANT_MEMBERS_WITH(Command, action = other.action)

std::vector<Command> asOneAction(std::vector<Command> commands, std::uint64_t number)
{
    // "kill followers" is recorded once for each follower, and a forced recovery is followed by its wipes.
    const auto mayMultiply = [](Command& given) {
        const auto isGroup = [](const CommandField& field) {
            const NodeId* node = field.as<NodeId>();
            return node != nullptr && isSelector(*node) && !isRoleSelector(*node);
        };
        return std::holds_alternative<command::ForceRecovery>(given) || std::ranges::any_of(shapeOf(given).fields, isGroup);
    };
    if (std::ssize(commands) - std::ranges::count_if(commands, isOfTheClock) > 1 || std::ranges::any_of(commands, mayMultiply)) {
        for (Command& each : commands)
            each.action = number;
    }
    return commands;
}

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

bool isOfEnding(const Command& command)
{
    const auto* move = std::get_if<command::Move>(&command);
    return move != nullptr && move->isEnding;
}

std::string keyOfWrite(std::uint64_t serial)
{
    constexpr std::string_view letters = "xyzabcdefgh";
    return serial >= 1 && serial <= letters.size() ? std::string(letters.substr(static_cast<std::size_t>(serial - 1), 1)) : "k" + std::to_string(serial);
}

bool isOfTheClock(const Command& command)
{
    return holdsAny<command::SetRate, command::Pause, command::Resume, command::Step>(command);
}

} // namespace raft::cluster
