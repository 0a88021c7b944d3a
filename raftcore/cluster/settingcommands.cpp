// SPDX-License-Identifier: MIT
// Rules, timers and limits, for all nodes or for one. A node that is down or paused gets them when it runs again.
#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/commands/nodefields.h"
#include "raftcore/cluster/datacentercheck.h"
#include "raftcore/consensus/changedlines.h"

#include <algorithm>

namespace raft::cluster {

namespace {

Result<RaftTuning> tunedBy(const command::Tune& given, RaftTuning tuning)
{
    std::set<std::string> unknown(given.only.begin(), given.only.end());
    const auto set = [&](const auto& field) {
        if (given.only.empty() || unknown.erase(std::string(field.name)) > 0)
            tuning.*field.member = given.tuning.*field.member;
    };
    std::apply([&set](const auto&... fields) { (set(fields), ...); }, RaftTuning::fields());
    if (!unknown.empty())
        return text::unknownSetting(*unknown.begin());
    if (!areFair(tuning))
        return text::badTimeouts();
    return tuning;
}

trace::AdminGiven ownTuningOf(const ServerNode& node)
{
    return {"node-timeouts", {}, {}, false, node.ownTuning};
}

} // namespace

Result<Ok> ClusterCore::setRule(const command::SetRule& command)
{
    const bool isForAll = command.node.isEmpty();
    const RuleBook before = m_rules;
    if (isForAll)
        m_rules.set(command.rule, command.on);
    else if (!m_nodes.contains(command.node))
        return text::unknownNode(command.node);
    record(command.node, trace::RuleSwitched{std::string(toString(command.rule)), command.on});
    for (const auto& [id, node] : m_nodes) {
        if (!isForAll && id != command.node)
            continue;
        node->ownRules =
            ownRulesAfter(withOwnRules(before, node->ownRules), command.rule, command.on, m_rules);
        node->settingsChanged();
        if (node->isRunning())
            node->replica->setRule(node->localNow(), command.rule, command.on, *node);
    }
    return Ok{};
}

Result<Ok> ClusterCore::setElectionsByHand(bool on)
{
    m_options.electionsByHand = on;
    record(NodeId(), trace::AdminGiven::ofElections(on));
    for (const auto& [id, node] : m_nodes) {
        if (node->isRunning())
            node->followElectionSwitch();
    }
    return Ok{};
}

// Packets in flight keep their time of arrival.
Result<Ok> ClusterCore::placeNodes(const trace::DataCenters& wanted)
{
    const Result<trace::DataCenters> centers = checkDataCenters(wanted, nodeIds());
    if (!centers)
        return centers.error();
    record(NodeId(), trace::AdminGiven{std::string(trace::DataCenters::word), {}, {}, false, {}, *centers});
    std::vector<NodeId> gone = dataCenters().names();
    std::erase_if(gone, [&](const NodeId& name) { return centers->named(name) != nullptr; });
    m_faults.setDataCenters(*centers);
    refreshLinks();
    for (const auto& each : std::map(m_repeats)) { // Their next rounds would find no nodes.
        if (std::ranges::find_first_of(gone, nodesNamedIn(each.second.asked)) != gone.end())
            (void)healAndStop(each.first);
    }
    return Ok{};
}

Result<Ok> ClusterCore::tune(const command::Tune& command)
{
    const bool isForAll = command.node.isEmpty();
    if (!isForAll && !m_nodes.contains(command.node))
        return text::unknownNode(command.node);
    const Result<RaftTuning> common = isForAll ? tunedBy(command, tuning()) : Result<RaftTuning>(tuning());
    if (!common)
        return common.error();
    std::map<NodeId, RaftTuning> wanted;
    for (const auto& [id, node] : m_nodes) {
        if (!isForAll && id != command.node)
            continue;
        const Result<RaftTuning> own = tunedBy(command, node->ownTuning.value_or(tuning()));
        if (!own)
            return own.error();
        wanted.emplace(id, *own);
    }
    static_cast<RaftTuning&>(m_options.replica.raft) = *common;
    for (const auto& [id, own] : wanted) {
        if (isForAll && at(id).isRunning())
            record(id, trace::AdminGiven{"timeouts", {}, {}, false, *common});
        tuneNode(at(id), own);
    }
    return Ok{};
}

void ClusterCore::tuneNode(ServerNode& node, const RaftTuning& wanted)
{
    const bool hadOwn = node.ownTuning.has_value();
    node.ownTuning = wanted == tuning() ? std::nullopt : std::optional(wanted);
    if (hadOwn || node.ownTuning)
        record(node.id(), ownTuningOf(node));
    node.settingsChanged();
    if (node.isRunning())
        node.replica->tune(node.localNow(), wanted, node);
}

// Gives a node the settings that changed while it was paused.
void ClusterCore::tellWhatChanged(ServerNode& node)
{
    node.followElectionSwitch();
    if (std::exchange(node.missedSettings, false))
        node.replica->loseLease(node.localNow(), node); // the others may have voted by other rules meanwhile
    const RaftOptions wanted = replicaOptions(node.id()).raft;
    const RaftTuning& timers = wanted;
    if (static_cast<const RaftTuning&>(node.replica->raft().options()) != timers) {
        record(node.id(),
               node.ownTuning ? ownTuningOf(node) : trace::AdminGiven{"timeouts", {}, {}, false, timers});
        node.replica->tune(node.localNow(), timers, node);
    }
    for (const RuleInfo& info : allRulesAndChanges()) {
        const bool isOn = wanted.rules.isOn(info.rule);
        if (node.replica->raft().rules().isOn(info.rule) != isOn)
            node.replica->setRule(node.localNow(), info.rule, isOn, node);
    }
}

bool areFair(const RaftTuning& tuning)
{
    return tuning.electionTimeoutMin > Duration::zero()
        && tuning.electionTimeoutMax >= tuning.electionTimeoutMin
        && tuning.heartbeatInterval > Duration::zero() && tuning.heartbeatInterval < tuning.electionTimeoutMin
        && tuning.maxInflightMessages > 0 && tuning.maxInflightBytes > 0 && tuning.maxUncommittedBytes > 0
        && tuning.maxPendingReads > 0 && tuning.maxInflightChunks > 0;
}

void ClusterCore::end(OldBehavior behavior)
{
    m_options.replica.raft.set(behavior, false);
    for (const auto& [id, each] : m_nodes) {
        if (each->replica)
            each->replica->end(behavior);
    }
}

} // namespace raft::cluster
