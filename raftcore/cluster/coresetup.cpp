// SPDX-License-Identifier: MIT
#include "raftcore/cluster/coresetup.h"

#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/datacentercheck.h"
#include "raftcore/consensus/changedlines.h"
#include "raftcore/network/coin.h"
#include "raftcore/trace/jsontext.h"
#include "raftcore/wire/budget.h"
#include "raftcore/wire/encoder.h"

#include <algorithm>
#include <ranges>

namespace raft::cluster {

namespace {

// Those that are off by default and wanted: a cluster begins without them, and is told to add them (`firstCommands`).
std::vector<Rule> addedRules(const RuleBook& wanted)
{
    return allRules()
        | std::views::filter([&](const RuleInfo& info) { return !info.onByDefault && wanted.isOn(info.rule); })
        | std::views::transform(&RuleInfo::rule) | std::ranges::to<std::vector<Rule>>();
}

// The options may name nodes in any letter case.
trace::DataCenters exactDataCenters(const ClusterOptions& options, const std::vector<NodeId>& nodes)
{
    const auto centers = checkDataCenters(options.dataCenters, nodes);
    return centers ? *centers : trace::DataCenters();
}

} // namespace

Result<Ok> checkOptions(const ClusterOptions& options)
{
    if (options.nodes < 1 || options.nodes > mostNodes)
        return text::badNodeCount(mostNodes);
    if (!areFair(options))
        return text::badTimeouts();
    const auto centers = checkDataCenters(options.dataCenters, numberedNodes(options.nodes));
    return centers ? Result<Ok>(Ok{}) : centers.error();
}

std::vector<NodeId> numberedNodes(std::size_t count)
{
    std::vector<NodeId> nodes;
    for (std::size_t k = 1; k <= count; ++k)
        nodes.push_back(NodeId::numbered(k));
    return nodes;
}

std::string clusterName(std::uint64_t seed)
{
    return trace::toHex16(drawCoin(seed, CoinStream::ClusterName, 0, 0));
}

trace::Header headerOf(trace::Mode mode, const ClusterOptions& options, std::vector<NodeId> nodes,
                       const std::vector<NodeId>& founders, std::string cluster)
{
    trace::Header header;
    header.program = "raftarium " RAFTARIUM_VERSION;
    header.mode = mode;
    header.seed = options.seed;
    header.cluster = std::move(cluster);
    header.nodes = std::move(nodes);
    header.configuration = Configuration::ofVoters(founders);
    static_cast<RaftTuning&>(header) = options;
    header.delay = options.delay;
    header.jitter = options.jitter;
    header.diskLatency = options.diskLatency;
    header.firstElectionAfter = options.firstElectionAfter;
    header.latePackets = options.latePackets;
    header.electionsByHand = options.electionsByHand;
    header.dataCenters = exactDataCenters(options, header.nodes);
    header.noAbstentions = options.noAbstentions;
    for (const Rule rule : deviationsOf(options.rules))
        header.rulesOff.emplace_back(toString(rule));
    return header;
}

CoreOptions coreOptionsOf(const ClusterOptions& options, const Configuration& bootstrap,
                          const std::vector<NodeId>& nodes, const wire::Framing& codec)
{
    CoreOptions core;
    core.seed = options.seed;
    core.link = LinkConditions{options.delay, options.jitter, 0, 0};
    core.diskLatency = options.diskLatency;
    core.latePackets = options.latePackets;
    core.electionsByHand = options.electionsByHand;
    core.dataCenters = exactDataCenters(options, nodes);
    RaftOptions& raft = core.replica.raft;
    raft.bootstrap = bootstrap;
    for (const NodeId& id : nodes) {
        if (!bootstrap.isMember(id))
            core.newcomers.insert(id);
    }
    static_cast<RaftTuning&>(raft) = options;
    raft.rules = options.rules;
    for (const Rule rule : addedRules(options.rules))
        raft.rules.set(rule, false);
    raft.encodedSize = &wire::encodedSize;
    raft.mayAbstain = !options.noAbstentions;
    raft.maxAppendBytes = wire::appendBudget(codec);
    raft.maxChunkBytes = wire::chunkBudget(codec);
    core.replica.maxResultBytes = wire::resultBudget(codec);
    core.replica.requestTimeout = usualRequestTimeout(options);
    if (options.firstElectionAfter > Duration::zero()) {
        const std::uint64_t coin = drawCoin(options.seed, CoinStream::PinnedNode, 0, 0);
        core.pinned = nodes[static_cast<std::size_t>(coinBelow(coin, nodes.size()))];
        core.pinnedTimeout = options.firstElectionAfter;
    }
    return core;
}

std::vector<Command> firstCommands(const RuleBook& rules)
{
    return addedRules(rules) | std::views::transform([](const Rule rule) { return command::SetRule{rule, true}; })
        | std::ranges::to<std::vector<Command>>();
}

Duration usualRequestTimeout(const RaftTuning& tuning)
{
    return std::max(tuning.electionTimeoutMax * electionTimeoutsPerRequest, Duration(1'000'000));
}

} // namespace raft::cluster
