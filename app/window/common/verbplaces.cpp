// SPDX-License-Identifier: MIT
#include "app/window/common/verbplaces.h"

#include <map>

namespace app {

VerbPlace placeOf(const raft::cluster::Verb& verb)
{
    using enum VerbPlace::Menu;
    static const std::map<std::string_view, VerbPlace> places{
        {"cut", {"network.cut", LinkPalette}},
        {"cut-both", {}},
        {"flap", {"network.flap", LinkPalette}},
        {"isolate", {"node.isolate", NodeFaults, "plug-x", "I"}},
        {"deaf", {"node.deaf", NodeFaults, "wifi-off"}},
        {"mute", {"node.mute", NodeFaults, "unlink"}},
        {"partition", {"faults.partition", Custom, "arrows-split", "P"}},
        {"hold", {"network.hold", LinkPalette}},
        {"delay", {"network.delay", LinkPalette}},
        {"jitter", {"network.jitter", LinkPalette}},
        {"offset", {"network.offset", LinkPalette}},
        {"loss", {"network.loss", LinkPalette}},
        {"burst", {"network.burst", LinkPalette}},
        {"duplicate", {"network.duplicate", LinkPalette}},
        {"reorder", {"network.reorder", LinkPalette}},
        {"corrupt", {"network.corrupt", LinkPalette}},
        {"rate-limit", {"network.rate", LinkPalette}},
        {"packet-rule", {"network.rule"}},
        {"kill", {"node.kill", NodeProcess, "skull", "K"}},
        {"kill-leader", {"cluster.killLeader"}},
        {"start", {"node.start", NodeProcess, "power", "S"}},
        {"pause-node", {"node.pause", NodeProcess, "player-pause", "U"}},
        {"resume-node", {"node.resume", NodeProcess, "player-play", "Shift+U"}},
        {"crash-at", {}},
        {"slow-node", {"node.slow", MoreFaults, "hourglass"}},
        {"hold-timer", {"node.holdTimer", MoreFaults, "lock"}},
        {"drift", {}},
        {"fast-clock", {"node.fastClock", MoreFaults, "clock"}},
        {"slow-clock", {"node.slowClock", MoreFaults, "clock"}},
        {"skew", {"node.skewClock", MoreFaults, "clock"}},
        {"slow-disk", {"node.slowDisk", NodeFaults, "database", "D"}},
        {"stall-disk", {"node.stallDisk", MoreFaults, "player-pause"}},
        {"lose-writes", {"node.loseWrites", MoreFaults, "ghost"}},
        {"tear-writes", {"node.tearWrites", MoreFaults, "scissors"}},
        {"full-disk", {"node.fullDisk", MoreFaults, "database"}},
        {"broken-disk", {"node.brokenDisk", MoreFaults, "database"}},
        {"rot", {"node.rot", MoreFaults, "bug"}},
        {"lying-disk", {"node.lyingDisk", MoreFaults, "message"}},
        {"roll-back", {"node.rollBack", MoreFaults, "history"}},
        {"wipe", {"node.wipe", MoreFaults, "trash"}},
        {"time-out", {"node.timeOut", NodeProcess, "hourglass", "T"}},
        {"pin-timeout", {"node.pinTimeout", Custom, "pin"}},
        {"elections-by-hand", {"cluster.electionsByHand", Custom, "hand-stop"}},
        {"heal-all", {"faults.healAll", Custom, "bandage", "H"}},
        {"stream", {"cluster.appendStream"}},
        {"append", {"cluster.append"}},
        {"add", {"members.addNode", Custom, "plus"}},
        {"abort-change", {"members.abortChange", Custom, "x"}},
        {"transfer", {"node.transfer", Custom, "crown", "Ctrl+Shift+L"}},
        {"abort-transfer", {"members.abortTransfer", Custom, "x"}},
        {"force-recovery", {"cluster.forceRecovery", Custom, "alert-triangle"}},
        {"snapshot", {"node.snapshot", Custom, "camera"}},
        {"forget-leader", {"node.forgetLeader", Custom, "ghost"}},
    };
    if (const auto found = places.find(verb.name); found != places.end())
        return found->second;
    if (!verb.isFault())
        return {};
    return verb.texts.titleFor != nullptr ? VerbPlace{"node." + std::string(verb.name), MoreFaults}
                                          : VerbPlace{"network." + std::string(verb.name), LinkPalette};
}

} // namespace app
