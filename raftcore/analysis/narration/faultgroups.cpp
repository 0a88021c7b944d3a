// SPDX-License-Identifier: MIT
#include "raftcore/analysis/narration/faultgroups.h"

#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/useraction.h"

#include <algorithm>
#include <ranges>

namespace ui {

using raft::NodeId;
using raft::trace::Fault;

namespace {

using NodeList = std::vector<NodeId>;

// The lists of senders and receivers of a fault of links; null for any other fault.
std::pair<NodeList*, NodeList*> endsOf(Fault& fault)
{
    return visitSealed(
        []([[maybe_unused]] auto& kind) -> std::pair<NodeList*, NodeList*> {
            if constexpr (requires { kind.from; })
                return {&kind.from, &kind.to};
            else
                return {};
        },
        fault);
}

Fault withTarget(Fault fault, const NodeId& node)
{
    visitSealed(
        [&]([[maybe_unused]] auto& kind) {
            if constexpr (requires { kind.node; })
                kind.node = node;
        },
        fault);
    return fault;
}

void nameDataCenters(Fault& fault, const raft::trace::DataCenters& centers)
{
    if (const auto [from, to] = endsOf(fault); from != nullptr && *from != *to) {
        *from = centers.inShort(*from);
        *to = centers.inShort(*to);
    } else if (auto* partition = std::get_if<raft::trace::fault::Partition>(&fault)) {
        for (NodeList& group : partition->groups)
            group = centers.inShort(group);
    }
}

// The nodes, if the faults differ in nothing else.
NodeList targetsIfAlike(const std::vector<Fault>& faults)
{
    NodeList targets;
    for (const Fault& fault : faults) {
        const auto node = targetOf(fault);
        if (!node || withTarget(faults.front(), *node) != fault)
            return {};
        targets.push_back(*node);
    }
    return targets;
}

// Unlike a name, a role has a form for each place in a sentence, in some languages.
Text wordsWithRole(const Fault& fault, const Text& asSubject, const Text& asOwner)
{
    namespace f = raft::trace::fault;
    using OfSubject = std::variant<f::Down, f::Pause, f::CrashAt, f::SlowNode, f::LoseWrites, f::TearWrites>;
    const bool isSubject =
        visitSealed([]<class Kind>(const Kind&) { return AlternativeOf<Kind, OfSubject>; }, fault);
    return Narrator::fault(withTarget(fault, NodeId("%1"))).arg(isSubject ? asSubject : asOwner);
}

Text wordsOf(const std::vector<Fault>& faults)
{
    const Fault& first = faults.front();
    if (faults.size() == 1)
        return Narrator::fault(first);
    if (const NodeList targets = targetsIfAlike(faults); !targets.empty()) {
        if (std::holds_alternative<raft::trace::fault::Down>(first))
            return Narrator::tr("%1 are down", "two or more nodes").arg(text::nodesInShort(targets));
        return Narrator::tr("%1, and the same goes for %2", "a fault, nodes")
            .arg(Narrator::fault(first), text::nodesInShort(std::span(targets).subspan(1)));
    }
    if (faults.size() > 2)
        return Narrator::tr("%1, and %2 more faults", "two or more")
            .arg(Narrator::fault(first), faults.size() - 1);
    const std::optional<Fault> both = inBothDirections(first, faults.back());
    return both ? Narrator::fault(*both)
                : Text("%1; %2").arg(Narrator::fault(first), Narrator::fault(faults.back()));
}

} // namespace

std::optional<Fault> inBothDirections(const Fault& one, const Fault& other)
{
    Fault both = one;
    const auto [from, to] = endsOf(both);
    if (from == nullptr || from->size() != 1 || to->size() != 1)
        return std::nullopt;
    std::swap(*from, *to);
    if (both != other)
        return std::nullopt;
    to->push_back(from->front());
    *from = *to;
    return both;
}

std::vector<FaultGroup> groupedByAction(const std::vector<raft::trace::ActiveFault>& faults)
{
    std::vector<FaultGroup> groups;
    for (const raft::trace::ActiveFault& active : faults) {
        const auto group = std::ranges::find_if(groups, [&](const FaultGroup& each) {
            return active.action != 0 && each.front().action == active.action;
        });
        (group != groups.end() ? *group : groups.emplace_back()).push_back(active);
    }
    return groups;
}

std::vector<Fault> withDataCenters(std::vector<Fault> faults, const raft::trace::DataCenters& centers)
{
    for (Fault& fault : faults)
        nameDataCenters(fault, centers);
    if (const NodeList targets = targetsIfAlike(faults); targets.size() > 1) {
        if (const NodeList names = centers.inShort(targets); names.size() == 1)
            return {withTarget(faults.front(), names.front())};
    }
    return faults;
}

Text wordsOfFaults(const FaultGroup& group, const raft::trace::DataCenters& centers)
{
    auto faults =
        group | std::views::transform(&raft::trace::ActiveFault::fault) | std::ranges::to<std::vector>();
    return wordsOf(withDataCenters(std::move(faults), centers));
}

Text nameOfAction(const raft::index::Action& action, std::size_t nodeCount)
{
    TextList parts;
    const NodeList targets = targetsIfAlike(action.faults);
    if (nodeCount > 1 && targets.size() == nodeCount)
        parts.push_back(wordsWithRole(action.faults.front(), Narrator::tr("every node", "… is down"),
                                      Narrator::tr("every node", "the disk of …")));
    else if (targets == NodeList{NodeId("leader")})
        parts.push_back(wordsWithRole(action.faults.front(), Narrator::tr("the leader", "… is down"),
                                      Narrator::tr("the leader", "the disk of …")));
    else if (targets == NodeList{NodeId("followers")})
        parts.push_back(wordsWithRole(action.faults.front(), Narrator::tr("every follower", "… is down"),
                                      Narrator::tr("every follower", "the disk of …")));
    else if (!action.faults.empty())
        parts.push_back(wordsOf(withDataCenters(action.faults, *action.dataCenters)));
    if (!action.commands.empty())
        parts.push_back(
            Narrator::tr("%1", "what you do, as the name of a row; add “you” if the verb needs it")
                .arg(wordsOfCommands(action.commands)));
    return parts.empty() ? Narrator::tr("no fault", "the time before the first one")
                         : Text::join(parts, "; ");
}

} // namespace ui
