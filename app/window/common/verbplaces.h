// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/commands/verbs.h"

namespace app {

// Where and how the window offers a verb.
struct VerbPlace {
    // A Custom action is declared by hand, because it has a dialog or conditions of its own.
    enum class Menu : std::uint8_t { Custom, NodeProcess, NodeFaults, MoreFaults, LinkPalette };

    std::string id{}; // It must not change, because the settings store shortcuts under it. Empty: no action.
    Menu menu = Menu::Custom;
    const char* icon = "";
    const char* key = nullptr;
};

// A fault that has no row in the table appears under “More faults”, or in the palette if it acts on links.
VerbPlace placeOf(const raft::cluster::Verb& verb);

} // namespace app
