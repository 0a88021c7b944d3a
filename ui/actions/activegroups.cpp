// SPDX-License-Identifier: MIT
#include "ui/actions/activegroups.h"

#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/useraction.h"

#include <QCoreApplication>

#include <algorithm>
#include <ranges>
#include <set>

namespace ui::faults {

using raft::trace::ActiveFault;

std::vector<ActiveFault> wrongNow(const raft::trace::ClusterState& state)
{
    std::vector<ActiveFault> wrong = state.faults;
    const raft::Configuration* members = state.members();
    std::erase_if(wrong, [members](const ActiveFault& active) {
        const auto* down = std::get_if<raft::trace::fault::Down>(&active.fault);
        return down != nullptr && members != nullptr && !members->isMember(down->node);
    });
    return wrong;
}

std::vector<FaultGroup> activeGroups(const raft::trace::ClusterState& state)
{
    std::vector<ActiveFault> listed = state.repeating;
    for (ActiveFault& active : listed)
        active.id = active.repeat->id;
    std::ranges::stable_sort(listed, {}, &ActiveFault::id);
    for (ActiveFault& active : wrongNow(state)) {
        if (active.repeat && std::ranges::contains(listed, active.repeat->id, &ActiveFault::id)) {
            const bool staysDown = active.repeat->lasts == raft::Duration::zero()
                && std::holds_alternative<raft::trace::fault::Down>(active.fault);
            if (!staysDown)
                continue;
            active.action = active.event; // It outlasts its round, so it is listed by itself.
        }
        active.repeat.reset();
        listed.push_back(std::move(active));
    }
    return groupedByAction(listed);
}

QString wordsOf(const FaultGroup& group, const raft::trace::ClusterState& state,
                const raft::trace::TraceStore* run)
{
    const ActiveFault& first = group.front();
    if (first.repeat) {
        auto repetitions = group | std::views::transform(&ActiveFault::id) | std::ranges::to<std::vector>();
        Text given = run != nullptr ? wordsOfRepetitions(*run, first.action, repetitions) : Text();
        if (given.isEmpty()) {
            const raft::trace::Fault fault =
                inBothDirections(first.fault, group.back().fault).value_or(first.fault);
            given = Text("%1 (%2)").arg(Narrator::deed(fault), repeatText(*first.repeat));
        }
        return Text("%1 %2").arg(Narrator::tr("you"), given);
    }
    const QString words = wordsOfFaults(group, state.dataCenters);
    return first.until ? QCoreApplication::translate("ui::ActiveFaults", "%1 (until %2)",
                                                     "a fault, the time at which it ends")
                             .arg(words, text::clock(*first.until))
                       : words;
}

std::vector<raft::cluster::Command> commandsToHeal(const FaultGroup& group)
{
    namespace command = raft::cluster::command;
    std::vector<raft::cluster::Command> commands;
    std::set<raft::trace::FaultId> seen;
    for (const ActiveFault& active : group) {
        const auto* down = std::get_if<raft::trace::fault::Down>(&active.fault);
        const auto* paused = std::get_if<raft::trace::fault::Pause>(&active.fault);
        if (down != nullptr && !active.repeat)
            commands.emplace_back(command::StartNode{down->node});
        else if (paused != nullptr && !active.repeat)
            commands.emplace_back(command::ResumeNode{paused->node});
        else if (seen.insert(active.id).second)
            commands.emplace_back(command::Heal{active.id});
    }
    return commands;
}

} // namespace ui::faults
