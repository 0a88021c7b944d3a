// SPDX-License-Identifier: MIT
#pragma once

#include "app/window/common/actionbuilder.h"
#include "app/window/common/verbplaces.h"

// Derives the window's actions from the descriptions of faults and commands.
namespace app {

using raft::cluster::Verb;

struct VerbMenu {
    ui::ActionRegistry& registry;
    ui::Session& session;
    const char* category;

    // Has the verb's texts, icon, key and conditions. The caller adds what it does.
    ActionBuilder action(std::string_view name) const;
    void addAll(VerbPlace::Menu menu) const;
};

// The nodes that a data center or a selector stands for now. A node stands for itself.
std::vector<raft::NodeId> nodesMeantBy(const raft::NodeId& name, const ui::Session& session);
// Fills in the node of a verb that acts on one node, and spells out "others". For a data center or a selector, the
// cluster does that.
raft::cluster::Command aimedAt(const raft::NodeId& node, const Verb& verb, raft::cluster::Command given,
                               const ui::Session& session);
QString suggestedAmount(const Verb& verb); // "40ms"; empty if it takes no amount

std::optional<QString> obstacleAtNode(const ui::Session& session, const QVariant& target, Verb::Needs needs);
std::optional<QString> obstacleToCommand(const ui::Session& session, const raft::cluster::Command& given);

} // namespace app
