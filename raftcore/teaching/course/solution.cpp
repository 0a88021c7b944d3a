// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/solution.h"

#include "raftcore/cluster/commands/nodefields.h"
#include "raftcore/trace/json.h"

#include <algorithm>
#include <set>

namespace raft::course {

using scenario::Step;

namespace {

constexpr std::string_view electionWon = R"({"event":"role","to":"leader"})";
constexpr std::string_view someLeader = R"({"leaders":">= 1"})";

// Each time that a leader is elected, a step gives it the name of the author's leader, which swaps two names. The
// other nodes of a command therefore stay distinct from the leader and from each other.
class RoleRecorder {
public:
    RoleRecorder(const std::vector<scenario::GoalPart>& goal, const trace::TraceStore& run,
                 std::uint64_t start, Time startTime)
        : m_run(run)
        , m_state(run.header())
        , m_time(startTime + Duration(1)) // solve() begins here.
    {
        readUpTo(start);
        m_election.reset();
        for (const trace::NodeState& node : m_state.nodes) {
            const auto alias = NodeId::parse("goal-" + node.id.toString());
            if (alias && isNamedBy(goal, node.id))
                m_steps.back().as.emplace_back(m_goalNames[node.id] = *alias, node.id);
        }
        if (m_state.leader() != nullptr) {
            waitFor(someLeader, {}, m_steps.back());
            nameLeader();
        }
    }

    void add(const cluster::Planned& planned)
    {
        readUpTo(planned.events);
        const std::optional<Time> election = std::exchange(m_election, {});
        if (election) {
            // The author may have seen an election that the solution does not need, and that another seed does not bring.
            const Duration longest = std::max(*election - m_time, Duration()) + electionPatience;
            waitFor(R"({"any":[)" + std::string(electionWon) + ',' + afterCondition(longest) + "]}", longest,
                    m_steps.emplace_back());
            m_time = std::max(m_time, *election);
        }
        // A step that waits for an instant comes before that instant's events, but the author has seen them.
        const Time at = planned.at + Duration(m_state.t == planned.at ? 1 : 0);
        if (planned.at > m_time) {
            waitFor(afterCondition(at - m_time), at - m_time, m_steps.emplace_back());
            m_time = at;
        }
        if (election && m_state.leader() != nullptr) {
            waitFor(someLeader, {}, m_steps.emplace_back());
            nameLeader();
        }
        m_steps.back().commands.push_back(withRoles(planned.command));
        m_steps.back().mayBeRefused = true; // The goal decides.
    }

    std::vector<Step> take() { return std::move(m_steps); }

    // These three are for visitNodes().
    void one(NodeId& node) const
    {
        const trace::NodeState* leader = m_state.leader();
        if (const auto fixed = m_goalNames.find(node); fixed != m_goalNames.end())
            node = fixed->second;
        else if (leader != nullptr && leader->id == node)
            node = NodeId("leader");
    }
    void several(std::vector<NodeId>& nodes) const
    {
        for (NodeId& node : nodes)
            one(node);
    }
    void groups(std::vector<std::vector<NodeId>>& sides) const
    {
        leaveLargestSideUnnamed(sides, m_state);
        for (std::vector<NodeId>& side : sides)
            several(side);
    }

private:
    static void waitFor(std::string_view json, Duration time, Step& step)
    {
        if (Result<scenario::Condition> until = scenario::conditionFromText(json))
            step.until = std::move(*until);
        if (time >= step.within)
            step.within += time;
    }

    void readUpTo(std::uint64_t n)
    {
        m_run.forEach(m_state.n + 1, n, [this](const trace::Event& event) {
            m_state.apply(event);
            const auto* role = std::get_if<RoleChanged>(&event.body);
            if (role != nullptr && role->to == Role::Leader && !m_election)
                m_election = event.t;
            return true;
        });
    }

    void nameLeader() { m_steps.back().as.emplace_back(m_state.leader()->id, NodeId("leader")); }

    // The director finds the fault to heal by how it was written, although another node may lead by then.
    cluster::Command withRoles(cluster::Command command)
    {
        if (const auto* heal = std::get_if<cluster::command::HealSame>(&command)) {
            const auto found = std::find_if(m_faults.rbegin(), m_faults.rend(),
                                            [heal](const auto& each) { return each.first == heal->fault; });
            if (found != m_faults.rend())
                return cluster::command::HealSame{found->second};
        }
        const cluster::Command original = command;
        cluster::visitNodes(command, *this);
        if (const auto* inflict = std::get_if<cluster::command::Inflict>(&original))
            m_faults.emplace_back(inflict->fault, std::get<cluster::command::Inflict>(command).fault);
        return command;
    }

    const trace::TraceStore& m_run;
    trace::ClusterState m_state;
    Time m_time;                    // of the author's run, which the steps have reached
    std::optional<Time> m_election; // the first one since the previous command
    scenario::Names m_goalNames;    // Swapping does not affect these.
    std::vector<std::pair<trace::Fault, trace::Fault>> m_faults; // as given, and as written
    std::vector<Step> m_steps = std::vector<Step>(1);
};

} // namespace

std::string afterCondition(Duration time)
{
    return R"({"after":")" + trace::toText(time) + R"("})";
}

bool isNamedBy(const std::vector<scenario::GoalPart>& goal, const NodeId& node)
{
    return std::ranges::any_of(goal, [name = '"' + node.toString() + '"'](const scenario::GoalPart& part) {
        return part.that.json.contains(name);
    });
}

void leaveLargestSideUnnamed(std::vector<std::vector<NodeId>>& sides, const trace::ClusterState& state)
{
    std::multiset<NodeId> named;
    for (const std::vector<NodeId>& side : sides)
        named.insert_range(side);
    const bool hasEachOnce = std::ranges::all_of(
        state.nodes, [&named](const trace::NodeState& node) { return named.count(node.id) == 1; });
    if (hasEachOnce && sides.size() > 1)
        *std::ranges::max_element(sides, {}, &std::vector<NodeId>::size) = {NodeId("others")};
}

std::vector<Step> solutionByRoles(const std::vector<cluster::Planned>& given,
                                  const std::vector<scenario::GoalPart>& goal, const trace::TraceStore& run,
                                  std::uint64_t start, Time startTime)
{
    if (given.empty())
        return {};
    RoleRecorder recorder(goal, run, start, startTime);
    for (const cluster::Planned& planned : given)
        recorder.add(planned);
    return recorder.take();
}

bool isRecordedSolution(const std::vector<Step>& steps)
{
    using Kind = scenario::Condition::Kind;
    const auto isRecordedWait = [](const scenario::Condition& until) {
        return until.kind == Kind::After || until.kind == Kind::Leaders
            || (until.kind == Kind::Any && until.parts.size() == 2 && until.parts[0].event == "role"
                && until.parts[1].kind == Kind::After);
    };
    return std::ranges::all_of(steps, [&](const Step& step) {
        return step.caption.empty() && step.expect.empty() && step.every == Duration()
            && (!step.until || isRecordedWait(*step.until));
    });
}

} // namespace raft::course
