// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/coresetup.h"

#include <QJsonObject>

namespace raft::cluster {

// What belongs to a cluster rather than to one run of it, and so stands in its directory (docs/reference/storage.md): timers, limits,
// rules that are not as usual, and who stood in the first configuration.
QJsonObject settingsOf(const RaftTuning& tuning, const RuleBook& rules, const std::vector<NodeId>& founders);
void keepSettings(const RaftTuning& tuning, const RuleBook& rules, QJsonObject& settings); // the founders stay
void keepNoAbstentions(QJsonObject& settings); // see RaftOptions::mayAbstain
void keepElectionsByHand(bool on, QJsonObject& settings);
void keepDataCenters(const trace::DataCenters& centers, QJsonObject& settings);
trace::DataCenters dataCentersOf(const QJsonObject& settings); // none if they cannot be read

// The rules and timers that single nodes have of their own, and the commands that give them back.
void keepNodeSettings(const ClusterCore& core, QJsonObject& settings);
std::vector<Command> nodeSettingCommands(const QJsonObject& settings, const ClusterOptions& options);

// Takes over what is kept. A rule that is to be off for this run is so in any case.
void takeSettings(const QJsonObject& settings, ClusterOptions& options);
std::vector<NodeId> foundersOf(const QJsonObject& settings, const std::vector<NodeId>& nodes);

} // namespace raft::cluster
