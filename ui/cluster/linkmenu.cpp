// SPDX-License-Identifier: MIT
#include "ui/cluster/linkmenu.h"

#include "raftcore/cluster/commands/verbs.h"
#include "raftcore/cluster/faultlist.h"
#include "ui/actions/activegroups.h"
#include "ui/actions/obstacles.h"
#include "ui/cluster/clusterview.h"
#include "ui/session/session.h"
#include "ui/theme/plaintext.h"

#include <QMenu>

namespace ui {

using raft::NodeId;
using raft::cluster::Command;

namespace {

void addCommands(QMenu& menu, Session& session, const QString& title, const std::vector<Command>& commands)
{
    if (!missingSupport(session, commands.front()))
        menu.addAction(withoutMnemonic(title), &session,
                       [&session, commands] { session.submitAll(commands); });
}

// The commands that the palette gives for "VERB one other".
std::vector<Command> bothWays(std::string_view name, const NodeId& one, const NodeId& other,
                              std::uint64_t amount = 0)
{
    const raft::cluster::Verb& verb = *raft::cluster::findVerbOrVariant(name);
    std::vector<Command> commands;
    for (const auto& [from, to] : {std::pair(one, other), std::pair(other, one)}) {
        Command& made = commands.emplace_back(verb.suggestion());
        verb.parameters.begin()[0].setNodes(made, {from});
        verb.parameters.begin()[1].setNodes(made, {to});
        if (verb.amount() != nullptr)
            verb.amount()->setNumber(made, amount);
    }
    return commands;
}

} // namespace

void addLinkFaults(QMenu& menu, Session& session, const NodeId& one, const NodeId& other)
{
    using raft::cluster::command::CutLink;
    const raft::trace::ClusterState& state = session.state();
    std::vector<std::pair<NodeId, NodeId>> links;
    for (const NodeId& here : state.dataCenters.nodesOf(one)) {
        for (const NodeId& there : state.dataCenters.nodesOf(other))
            links.insert(links.end(), {{here, there}, {there, here}});
    }
    const QString name = QStringLiteral("%1 ↔ %2").arg(text::of(one), text::of(other));
    if (std::ranges::all_of(links, [&](const auto& link) { return state.isCut(link.first, link.second); }))
        addCommands(menu, session, ClusterView::tr("Restore %1").arg(name),
                    {CutLink{one, other, false}, CutLink{other, one, false}});
    else
        addCommands(menu, session, ClusterView::tr("Cut %1").arg(name), bothWays("cut", one, other));

    QMenu& delays = *menu.addMenu(withoutMnemonic(ClusterView::tr("Delay %1 by").arg(name)));
    for (const std::uint64_t microseconds : {20'000U, 50'000U, 200'000U, 1'000'000U})
        addCommands(delays, session, text::duration(raft::Duration(microseconds)),
                    bothWays("offset", one, other, microseconds));
    QMenu& losses = *menu.addMenu(withoutMnemonic(ClusterView::tr("Drop packets on %1").arg(name)));
    for (const std::uint64_t ppm : {10'000U, 100'000U, 500'000U, 900'000U})
        addCommands(losses, session, ClusterView::tr("%1%").arg(text::percent(ppm)),
                    bothWays("loss", one, other, ppm));
    addCommands(menu, session, ClusterView::tr("Flap %1").arg(name), bothWays("flap", one, other));

    menu.addSeparator();
    const auto actsHere = [&](const raft::trace::ActiveFault& active) {
        return std::ranges::any_of(links, [&](const auto& link) {
            return raft::cluster::actsOn(active.fault, link.first, link.second);
        });
    };
    for (const FaultGroup& group : faults::activeGroups(state)) {
        if (std::ranges::any_of(group, actsHere))
            addCommands(menu, session,
                        ClusterView::tr("Heal: %1").arg(faults::wordsOf(group, state, session.trace().get())),
                        faults::commandsToHeal(group));
    }
}

} // namespace ui
