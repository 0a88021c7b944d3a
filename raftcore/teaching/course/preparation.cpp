// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/preparation.h"

#include "raftcore/cluster/commands/nodefields.h"
#include "raftcore/scenario/director.h"
#include "raftcore/teaching/course/solution.h"

#include <algorithm>
#include <cassert>
#include <ranges>
#include <set>

namespace raft::course {

using scenario::Step;

namespace {

// The conditions that hold in this state, with commas between them. The term is not among them, because a split
// vote on the way makes no difference to the student.
std::string situationOf(const trace::ClusterState& state, const std::set<NodeId>& named)
{
    const auto count = [&state](Role role) {
        return std::ranges::count_if(
            state.nodes, [role](const trace::NodeState& node) { return node.up && node.role == role; });
    };
    std::string json = R"({"leaders":)" + std::to_string(count(Role::Leader)) + R"(},{"committed":)"
        + std::to_string(state.highestCommit.value()) + '}';
    const auto add = [&json](bool holds, std::string_view node, const std::string& member) {
        json.append(holds ? "," : R"(,{"not":)").append(R"({"node":")").append(node).append("\",");
        json.append(member).append(holds ? "}" : "}}");
    };
    if (const trace::NodeState* leader = state.leader())
        add(true, "leader", R"("last":)" + std::to_string(leader->log.lastIndex().value()));
    else
        add(count(Role::Candidate) > 0, "candidate", R"("up":true)");
    for (const trace::NodeState& node : state.nodes) {
        if (named.contains(node.id))
            add(!node.up || node.role == Role::Leader, node.id.view(),
                node.up ? R"("role":"leader")" : R"("up":false)");
    }
    return json;
}

void foldUpTo(std::uint64_t n, const trace::TraceStore& run, trace::ClusterState& state)
{
    run.forEach(state.n + 1, n, [&state](const trace::Event& event) {
        state.apply(event);
        return true;
    });
}

struct SidesOfPartition { // for visitNodes()
    const trace::ClusterState& state;

    static void one(NodeId& /*node*/) { }
    static void several(std::vector<NodeId>& /*nodes*/) { }
    void groups(std::vector<std::vector<NodeId>>& sides) const { leaveLargestSideUnnamed(sides, state); }
};

// Each name rules out seeds. A request needs none for the leader, because it leaves no mark on the node that takes it.
void dropNeedlessNames(std::vector<Stop>& stops, const trace::TraceStore& run)
{
    trace::ClusterState state(run.header());
    SidesOfPartition sides{state};
    const auto readdress = [&state](auto* request) {
        if (request != nullptr && state.leader() != nullptr && request->node == state.leader()->id)
            request->node = NodeId("leader");
    };
    for (Stop& stop : stops) {
        foldUpTo(stop.event, run, state);
        for (cluster::Command& command : stop.step.commands) {
            cluster::visitNodes(command, sides);
            readdress(std::get_if<cluster::command::AppendCommand>(&command));
            readdress(std::get_if<cluster::command::ReadState>(&command));
        }
    }
}

std::set<NodeId> nodesNamedBy(const std::vector<Stop>& stops, const std::vector<scenario::GoalPart>& goal,
                              const std::vector<NodeId>& founders)
{
    std::set<NodeId> named;
    for (const Stop& stop : stops) {
        for (const cluster::Command& command : stop.step.commands)
            std::ranges::copy(scenario::nodesIn(command), std::inserter(named, named.end()));
        named.insert_range(stop.step.as | std::views::values);
        for (const NodeId& node : founders) {
            if (stop.step.caption.contains(node.view()) || isNamedBy(goal, node))
                named.insert(node);
        }
    }
    return named;
}

// `time` is how long the author waited.
Step waitingFor(const std::string& conditions, Duration time, Step step = {})
{
    Result<scenario::Condition> until = scenario::conditionFromText(R"({"all":[)" + conditions + "]}");
    assert(until);
    step.until = std::move(*until);
    step.within = std::chrono::ceil<std::chrono::seconds>(time) + electionPatience;
    return step;
}

} // namespace

std::vector<Step> preparationBySituations(std::vector<Stop> stops,
                                          const std::vector<scenario::GoalPart>& goal,
                                          const trace::TraceStore& run)
{
    dropNeedlessNames(stops, run);
    const std::set<NodeId> named = nodesNamedBy(stops, goal, run.header().nodes);
    std::vector<Step> steps;
    trace::ClusterState state(run.header());
    Time reached{}; // by the steps, with the author's seed
    for (Stop& stop : stops) {
        trace::ClusterState earliest = state;
        foldUpTo(stop.event, run, state);
        const std::string situation = situationOf(state, named);
        run.forEach(earliest.n + 1, stop.event, [&](const trace::Event& event) {
            const bool isEarly = situationOf(earliest, named) != situation;
            if (isEarly)
                earliest.apply(event);
            return isEarly;
        });
        const Duration arrival = std::max(earliest.t - reached, Duration());
        reached += arrival;
        if (stop.at <= reached) {
            steps.push_back(waitingFor(situation, arrival, std::move(stop.step)));
            continue;
        }
        if (arrival > Duration())
            steps.push_back(waitingFor(situation, arrival));
        // A step that waits for an instant comes before that instant's events, but the author has seen them.
        const Duration stay = stop.at + Duration(state.t == stop.at ? 1 : 0) - reached;
        reached += stay;
        steps.push_back(waitingFor(situation + ',' + afterCondition(stay), stay, std::move(stop.step)));
    }
    return steps;
}

bool isRecordedPreparation(const Step& step)
{
    using Kind = scenario::Condition::Kind;
    return step.expect.empty() && step.every == Duration() && step.until && step.until->kind == Kind::All
        && step.until->parts.size() > 2 && step.until->parts[0].kind == Kind::Leaders
        && step.until->parts[1].kind == Kind::Committed;
}

} // namespace raft::course
