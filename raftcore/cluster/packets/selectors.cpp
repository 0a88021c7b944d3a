// SPDX-License-Identifier: MIT
#include "raftcore/cluster/packets/selectors.h"

#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/commands/nodefields.h"
#include "raftcore/cluster/packets/packetrules.h"
#include "raftcore/network/coin.h"
#include "raftcore/text/ascii.h"
#include "raftcore/trace/clusterstate.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace raft::cluster {

namespace {

constexpr std::string_view randomPrefix = "random-", followerPrefix = "follower-";
constexpr std::array<std::string_view, 8> selectorWords{"leader", "candidate", "followers", "minority", "majority", "all", "up", "others"};

// "random-2" → 2
std::optional<std::size_t> countOf(std::string_view name, std::string_view prefix)
{
    if (!name.starts_with(prefix))
        return std::nullopt;
    name.remove_prefix(prefix.size());
    std::size_t count = 0;
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), count);
    return error == std::errc() && end == name.data() + name.size() && count > 0 ? std::optional(count) : std::nullopt;
}

NodeId inLowerCase(const NodeId& name)
{
    return NodeId(toAsciiLower(name.view()));
}

std::vector<NodeId> allExcept(std::vector<NodeId> nodes, const std::vector<NodeId>& excluded)
{
    std::erase_if(nodes, [&](const NodeId& node) { return std::ranges::contains(excluded, node); });
    return nodes;
}

// Those whose coins are lowest: each node has one of its own.
std::vector<NodeId> drawNodes(std::size_t count, const std::vector<NodeId>& named, const SelectorContext& context)
{
    std::vector<std::pair<std::uint64_t, NodeId>> lots;
    for (const NodeId& node : context.nodes)
        lots.emplace_back(drawCoin(context.seed, CoinStream::Selector, coinKey(node), static_cast<std::uint64_t>(context.now.count())), node);
    std::sort(lots.begin(), lots.end());
    std::stable_partition(lots.begin(), lots.end(), [&](const auto& each) { return !std::ranges::contains(named, each.second); });
    std::vector<NodeId> chosen;
    for (std::size_t k = 0; k < std::min(count, lots.size()); ++k)
        chosen.push_back(lots[k].second);
    std::sort(chosen.begin(), chosen.end());
    return chosen;
}

Error nothingMatches(const NodeId& selector, const Parties& parties)
{
    if (selector.view() == "leader")
        return text::noLeader();
    const bool isSide = selector.view() == "minority" || selector.view() == "majority";
    return isSide && parties.minority.empty() && parties.majority.empty() ? text::noPartition() : text::noNodeMatches(selector);
}

// The fields of a command that name nodes.
struct NodePlaces {
    explicit NodePlaces(Command& given)
    {
        if (!std::holds_alternative<command::AddNode>(given)) // it names a node that does not exist yet
            visitNodes(given, *this);
    }
    void one(NodeId& id) { singles.push_back(&id); }
    void several(std::vector<NodeId>& ids) { lists.push_back(&ids); }
    void groups(std::vector<std::vector<NodeId>>& all)
    {
        for (std::vector<NodeId>& group : all)
            several(group);
    }

    std::vector<NodeId*> singles;
    std::vector<std::vector<NodeId>*> lists;
};

// Resolves the names in `list` that pass the test. No selector may match nothing: an empty list means all nodes.
Result<Ok> resolveList(std::vector<NodeId>& list, bool (*isDue)(std::string_view), const std::vector<NodeId>& named, const SelectorContext& context)
{
    std::vector<NodeId> chosen;
    for (const NodeId& name : list) {
        const std::vector<NodeId> found = isDue(name.view()) ? nodesMatching(name, named, context) : std::vector{name};
        if (found.empty())
            return nothingMatches(name, context.parties);
        chosen.append_range(allExcept(found, chosen));
    }
    list = std::move(chosen);
    return Ok{};
}

// Roles come first, then random nodes, then "others": each depends on the ones before. The senders of a link fault are
// drawn from all nodes, and its receivers avoid only the senders.
Result<Ok> resolveLists(const std::vector<std::vector<NodeId>*>& lists, bool areLinkEnds, const SelectorContext& context)
{
    using Pass = bool (*)(std::string_view);
    const Pass isRole = [](std::string_view name) { return name != "others" && !name.starts_with(randomPrefix); };
    const Pass isRandom = [](std::string_view name) { return name.starts_with(randomPrefix); };
    const Pass isRest = [](std::string_view name) { return name == "others"; };
    const auto standsForNodes = [&context](const NodeId& name) { return isSelector(name) || context.dataCenters.named(name) != nullptr; };
    for (const Pass pass : {isRole, isRandom, isRest}) {
        for (std::size_t k = 0; k < lists.size(); ++k) {
            if (!areLinkEnds && std::none_of(lists[k]->begin(), lists[k]->end(), standsForNodes))
                continue;
            std::vector<NodeId> named;
            for (std::size_t other = 0; other < (areLinkEnds && pass == isRandom ? k : lists.size()); ++other)
                named.append_range(*lists[other]);
            if (const Result<Ok> done = resolveList(*lists[k], pass, named, context); !done)
                return done;
        }
    }
    return Ok{};
}

bool takesOneNode(const Command& given)
{
    return holdsAny<command::Transfer, command::AppendCommand, command::AppendStream, command::ConfigureClient,
                    command::RetryRequest, command::ForceRecovery>(given);
}

// Isolating "followers" also cuts them off from each other, but a data center stays connected inside. The nodes that are left form one group.
Result<Ok> isolateEach(trace::fault::Partition& partition, const SelectorContext& context)
{
    std::vector<NodeId> isolated = partition.groups.front();
    if (const Result<Ok> done = resolveLists({&isolated}, false, context); !done)
        return done;
    const std::vector<NodeId> asked = std::exchange(partition.groups, {}).front();
    std::vector<NodeId> alone = isolated;
    for (const NodeId& name : asked) {
        if (const trace::DataCenter* center = context.dataCenters.named(name))
            alone = allExcept(alone, partition.groups.emplace_back(center->nodes));
    }
    for (const NodeId& node : alone)
        partition.groups.push_back({node});
    if (std::vector<NodeId> rest = allExcept(context.nodes, isolated); !rest.empty())
        partition.groups.push_back(std::move(rest));
    return Ok{};
}

// Where a command takes one node, a data center stands for its first node that is up. A transfer prefers a follower.
NodeId oneNodeOf(const trace::DataCenter& center, const Command& given, const SelectorContext& context)
{
    const bool wantsFollower = std::holds_alternative<command::Transfer>(given);
    return std::ranges::max(center.nodes, {}, [&](const NodeId& node) {
        return std::pair(wantsFollower && std::ranges::contains(context.followers, node), std::ranges::contains(context.up, node));
    });
}

} // namespace

bool isSelector(const NodeId& name)
{
    const NodeId word = inLowerCase(name);
    return std::ranges::contains(selectorWords, word.view()) ||
        countOf(word.view(), randomPrefix) || countOf(word.view(), followerPrefix);
}

bool isRoleSelector(const NodeId& name)
{
    return name.view() == "leader" || name.view() == "candidate" || countOf(name.view(), followerPrefix);
}

void SelectorContext::addRunning(const NodeId& node, Role role)
{
    up.push_back(node);
    if (role == Role::Follower)
        followers.push_back(node);
    else if (role == Role::Candidate || role == Role::PreCandidate)
        candidates.push_back(node);
}

SelectorContext selectorContextOf(const trace::ClusterState& state)
{
    SelectorContext context;
    context.dataCenters = state.dataCenters;
    for (const trace::NodeState& node : state.nodes) {
        context.nodes.push_back(node.id);
        if (node.up)
            context.addRunning(node.id, node.role);
    }
    if (const trace::NodeState* leader = state.leader())
        context.parties.leader = leader->id;
    for (const trace::ActiveFault& active : state.faults) {
        if (const auto* partition = std::get_if<trace::fault::Partition>(&active.fault))
            setSides(context.parties, *partition, context.nodes);
    }
    return context;
}

std::vector<NodeId> nodesMatching(const NodeId& name, const std::vector<NodeId>& named, const SelectorContext& context)
{
    if (std::ranges::contains(context.nodes, name))
        return {name};
    const std::string_view word = name.view();
    const auto nth = [](const std::vector<NodeId>& nodes, std::size_t n) { return n <= nodes.size() ? std::vector{nodes[n - 1]} : std::vector<NodeId>(); };
    const std::vector<NodeId> leader = context.parties.leader ? std::vector{*context.parties.leader} : std::vector<NodeId>();
    if (word == "leader")
        return leader;
    if (word == "followers")
        return context.isScenario ? context.followers : allExcept(context.nodes, leader);
    if (word == "candidate")
        return nth(context.candidates, 1);
    if (word == "minority")
        return context.parties.minority;
    if (word == "majority")
        return context.parties.majority;
    if (word == "all")
        return context.nodes;
    if (word == "up")
        return context.up;
    if (word == "others")
        return allExcept(context.nodes, named);
    if (const auto place = countOf(word, followerPrefix))
        return nth(context.followers, *place);
    if (const auto count = countOf(word, randomPrefix))
        return drawNodes(*count, named, context);
    return context.dataCenters.nodesOf(name);
}

NodeId exactName(const NodeId& name, const std::vector<NodeId>& nodes)
{
    if (name.isEmpty() || std::ranges::contains(nodes, name))
        return name;
    const NodeId lower = inLowerCase(name);
    if (isSelector(lower))
        return lower;
    const auto isMeant = [&lower](const NodeId& node) { return inLowerCase(node) == lower; };
    return std::count_if(nodes.begin(), nodes.end(), isMeant) == 1 ? *std::find_if(nodes.begin(), nodes.end(), isMeant) : name;
}

Command withExactNames(Command given, const std::vector<NodeId>& nodes)
{
    const NodePlaces places(given);
    for (NodeId* name : places.singles)
        *name = exactName(*name, nodes);
    for (std::vector<NodeId>* list : places.lists) {
        for (NodeId& name : *list)
            name = exactName(name, nodes);
    }
    return given;
}

Command withExactNames(Command given, const std::vector<NodeId>& nodes, const trace::DataCenters& centers)
{
    std::vector<NodeId> known = centers.names();
    known.append_range(nodes);
    return withExactNames(std::move(given), known);
}

Result<std::vector<Command>> withNodesChosen(Command given, const SelectorContext& context)
{
    auto* inflict = std::get_if<command::Inflict>(&given);
    auto* partition = inflict != nullptr ? std::get_if<trace::fault::Partition>(&inflict->fault) : nullptr;
    if (partition != nullptr && partition->preset == "isolate" && partition->groups.size() == 2 && partition->groups[1] == std::vector{NodeId("others")}) {
        if (const Result<Ok> done = isolateEach(*partition, context); !done)
            return done.error();
    }
    NodePlaces places(given);
    std::vector<std::vector<NodeId>> choices; // for each field that takes one node
    for (const NodeId* name : places.singles) {
        const trace::DataCenter* center = takesOneNode(given) ? context.dataCenters.named(*name) : nullptr;
        choices.push_back({center != nullptr ? oneNodeOf(*center, given, context) : *name});
    }
    places.groups(choices);
    if (const Result<Ok> done = resolveLists(places.lists, inflict != nullptr && partition == nullptr, context); !done)
        return done.error();
    std::vector<Command> commands{given};
    for (std::size_t k = 0; k < choices.size(); ++k) {
        if (choices[k].size() > 1 && takesOneNode(given))
            return text::severalNodesMatch(*places.singles[k]);
        for (const Command& each : std::exchange(commands, {})) {
            for (const NodeId& node : choices[k])
                *NodePlaces(commands.emplace_back(each)).singles[k] = node;
        }
    }
    return commands;
}

Result<trace::Fault> withNodesChosen(trace::Fault fault, const std::vector<NodeId>& nodes, const Parties& parties,
                                     std::uint64_t seed, Time now)
{
    const auto chosen = withNodesChosen(command::Inflict{std::move(fault)}, SelectorContext{nodes, parties, seed, now});
    return chosen ? Result<trace::Fault>(std::get<command::Inflict>(chosen->front()).fault) : Result<trace::Fault>(chosen.error());
}

} // namespace raft::cluster
