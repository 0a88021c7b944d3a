// SPDX-License-Identifier: MIT
#include "raftcore/teaching/course/authoring.h"

#include "raftcore/files/errortext.h"
#include "raftcore/scenario/electionrecord.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/submission.h"
#include "raftcore/trace/json.h"

#include <algorithm>

namespace raft::course {

using files::ErrorText;
using scenario::Scenario;

namespace {

std::string jsonString(std::string_view text)
{
    return trace::serialized(trace::Json(rapidjson::StringRef(text.data(), text.size())));
}

class Candidates {
public:
    void add(std::string_view member, const std::string& value, std::string say)
    {
        const std::string json = "{" + jsonString(member) + ":" + value + "}";
        Result<scenario::Condition> that = scenario::conditionFromText(json);
        if (that && say.size() <= scenario::longestText && m_seen.insert(json).second)
            m_parts.push_back({std::move(*that), std::move(say)});
    }
    void add(const NodeId& node, std::string_view member, const std::string& value, std::string say)
    {
        add("node", jsonString(node.view()).append(",").append(jsonString(member)).append(":").append(value),
            std::move(say));
    }
    void addAtLeast(std::string_view member, std::uint64_t number, const Text& say)
    {
        if (number > 0)
            add(member, jsonString(">= " + std::to_string(number)), say.arg(number));
    }

    void addEvents(const trace::TraceStore& run, std::uint64_t start, std::uint64_t last)
    {
        scenario::ElectionRecord elections;
        run.forEach(1, last, [&](const trace::Event& event) {
            elections.observe(event);
            if (event.n == start)
                elections.restart(event.t);
            if (event.n <= start)
                return true;
            const auto* role = std::get_if<RoleChanged>(&event.body);
            const auto* reply = std::get_if<trace::Responded>(&event.body);
            const auto* snapshot = std::get_if<SnapshotNoted>(&event.body);
            if (std::holds_alternative<LogTruncated>(event.body))
                add("event", R"("truncate")", ErrorText::tr("An entry is overwritten"));
            else if (role != nullptr && role->from == Role::Leader)
                add("event", R"("role","from":"leader")", ErrorText::tr("A leader steps down"));
            else if (role != nullptr && role->to == Role::Leader)
                add("event", R"("role","to":"leader")", ErrorText::tr("Some node wins an election"));
            else if (role != nullptr && role->to == Role::Candidate)
                add("event", R"("role","to":"candidate")", ErrorText::tr("A later term begins"));
            else if (snapshot != nullptr && snapshot->what == SnapshotNoted::What::Installed)
                add("event", R"("snapshot","what":"installed")",
                    ErrorText::tr("Some node installs a snapshot"));
            else if (reply != nullptr && reply->outcome == trace::Outcome::Ok)
                add("event", R"("response","ok":true)", ErrorText::tr("A request is accepted"));
            return true;
        });
        if (elections.tiedTerms() > 0)
            add("tiedTerms", R"(">= 1")", ErrorText::tr("A vote is split"));
    }

    void addContents(const trace::NodeState& node)
    {
        constexpr std::size_t mostEntries = 12;
        constexpr std::size_t mostKeys = 3;
        if (!node.log.isEmpty() && node.log.lastIndex().value() <= mostEntries) {
            std::string terms;
            for (Index i = node.log.firstIndex(); i <= node.log.lastIndex(); i = i.next())
                terms.append(terms.empty() ? "" : ", ").append(std::to_string(node.log.at(i)->term.value()));
            add(node.id, "log", "[" + terms + "]",
                ErrorText::tr("The log of %1 has the terms %2").arg(node.id.view(), terms));
        }
        if (!node.up || node.keyValues->size() > mostKeys)
            return;
        for (const auto& [key, value] : *node.keyValues) {
            add(node.id, "values", "{" + jsonString(key) + ":" + jsonString(value) + "}",
                ErrorText::tr("%1 has applied %2 = %3").arg(node.id.view(), key, value));
        }
    }

    void addVoters(const Configuration& members)
    {
        std::string names;
        std::string json = "[";
        for (const NodeId& voter : members.voters) {
            json.append(names.empty() ? "" : ",").append(jsonString(voter.view()));
            names.append(names.empty() ? "" : ", ").append(voter.view());
        }
        if (members.outgoing.empty())
            add(NodeId("leader"), "voters", json + "]", ErrorText::tr("The voters are %1").arg(names));
    }

    std::vector<scenario::GoalPart> take() { return std::move(m_parts); }

private:
    std::vector<scenario::GoalPart> m_parts;
    std::set<std::string> m_seen;
};

} // namespace

std::vector<scenario::GoalPart> goalCandidates(const trace::ClusterState& state, const trace::TraceStore& run,
                                               std::uint64_t start)
{
    Candidates found;
    for (const trace::Violated& violation : state.violations) {
        const std::string_view property = trace::toString(violation.property);
        found.add("violation", jsonString(property),
                  violation.property == trace::Property::FreshReads
                      ? ErrorText::tr("A read is stale")
                      : ErrorText::tr("The property “%1” is violated").arg(property));
    }
    found.addEvents(run, start, state.n);
    const auto leads = [](const trace::NodeState& node) { return node.up && node.role == Role::Leader; };
    const auto leaders =
        static_cast<std::uint64_t>(std::count_if(state.nodes.begin(), state.nodes.end(), leads));
    if (leaders == 0)
        found.add("leaders", "0", ErrorText::tr("There is no leader"));
    else if (leaders == 1)
        found.add("leaders", R"(">= 1")", ErrorText::tr("Some node is the leader"));
    else
        found.addAtLeast("leaders", leaders, ErrorText::tr("%1 nodes are leaders at the same time"));
    for (const trace::NodeState& node : state.nodes) {
        if (leads(node))
            found.add(node.id, "role", jsonString("leader"),
                      ErrorText::tr("%1 is the leader").arg(node.id.view()));
    }
    if (const trace::NodeState* leader = state.leader();
        leader != nullptr && leader->configurationIndex != Index())
        found.addVoters(leader->configuration);
    found.addAtLeast("committed", state.highestCommit.value(), ErrorText::tr("Entry %1 is committed"));
    found.addAtLeast("term", state.highestTerm.value(), ErrorText::tr("A node has reached term %1"));
    for (const trace::NodeState& node : state.nodes) {
        if (!node.up)
            found.add(node.id, "up", "false", ErrorText::tr("%1 is down").arg(node.id.view()));
        else if (node.role == Role::Candidate)
            found.add(node.id, "role", jsonString("candidate"),
                      ErrorText::tr("%1 is a candidate").arg(node.id.view()));
        else if (node.role == Role::Follower)
            found.add(node.id, "role", jsonString("follower"),
                      ErrorText::tr("%1 is a follower").arg(node.id.view()));
    }
    for (const trace::NodeState& node : state.nodes)
        found.addContents(node);
    return found.take();
}

Scenario studentsCopy(Scenario exercise)
{
    if (!exercise.exercise)
        return exercise;
    const auto removeKey = [](scenario::Question& question) {
        scenario::Question bare;
        bare.text = std::move(question.text);
        bare.answers = std::move(question.answers);
        bare.isMultiple = question.isMultiple;
        bare.targets = std::move(question.targets);
        question = std::move(bare);
    };
    for (scenario::Step& step : exercise.steps) {
        step.why.clear();
        step.expect.clear();
        if (step.ask)
            removeKey(*step.ask);
    }
    exercise.expect.clear();
    exercise.moral.clear();
    scenario::Exercise& task = *exercise.exercise;
    std::for_each(task.questions.begin(), task.questions.end(), removeKey);
    task.solution.clear();
    task.solutionSchedule.clear();
    task.isForStudents = true;
    exercise.path.clear(); // the translations there belong to the lecturer's copy
    return exercise;
}

} // namespace raft::course
