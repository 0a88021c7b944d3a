// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/advice.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claimkinds.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/cluster/commands/commandcodec.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
namespace command = cluster::command;

namespace {

// One node is the smallest thing to repair, so nodes come first. But a failed disk must be healed before its node starts.
std::vector<cluster::Command> repairsFor(const ClusterState& state, const Symptom& symptom)
{
    constexpr std::size_t maxRepairs = 12; // Each takes a run of the Lab, or two.
    std::vector<cluster::Command> repairs;
    const auto addNodes = [&](bool haveFailed) {
        for (const NodeState& node : state.nodes) {
            const bool matters = symptom.kind != Symptom::Kind::NotRunning || node.id == symptom.node;
            if (matters && !isRunning(&node) && (node.failure() != nullptr) == haveFailed)
                repairs.push_back(node.up ? cluster::Command(command::ResumeNode{node.id})
                                          : command::StartNode{node.id});
        }
    };
    addNodes(false);
    std::ranges::transform(state.repeating, std::back_inserter(repairs),
                           [](const ActiveFault& round) { return command::Heal{round.repeat->id}; });
    for (const ActiveFault& active : std::vector(state.faults.rbegin(), state.faults.rend())) {
        if (!active.repeat && !std::holds_alternative<fault::Down>(active.fault)
            && !std::holds_alternative<fault::Pause>(active.fault))
            repairs.emplace_back(command::Heal{active.id});
    }
    addNodes(true);
    repairs.resize(std::min(repairs.size(), maxRepairs));
    return repairs;
}

// A link that is cut both ways is healed both ways, because a reply needs the way back.
std::vector<std::string> withWayBack(const cluster::Command& repair, const ClusterState& state)
{
    std::vector<std::string> commands{cluster::toJson(repair)};
    const auto* heal = std::get_if<command::Heal>(&repair);
    const auto healed = std::ranges::find(state.faults, heal != nullptr ? heal->id : 0, &ActiveFault::id);
    const auto* cut = healed != state.faults.end() ? std::get_if<fault::Cut>(&healed->fault) : nullptr;
    for (const ActiveFault& other : state.faults) {
        if (cut != nullptr && other.id != healed->id && !other.repeat
            && other.fault == Fault(fault::Cut{cut->to, cut->from}))
            commands.push_back(cluster::toJson(command::Heal{other.id}));
    }
    std::ranges::sort(commands);
    return commands;
}

command::Tune tuneFor(const cluster::TimerChange& timers)
{
    command::Tune tune;
    if (timers.heartbeat != Duration::zero()) {
        tune.tuning.heartbeatInterval = timers.heartbeat;
        tune.only = {"heartbeatUs"};
    } else {
        tune.tuning.electionTimeoutMin = timers.electionMin;
        tune.tuning.electionTimeoutMax = timers.electionMax;
        tune.only = {"electionTimeoutMinUs", "electionTimeoutMaxUs"};
    }
    return tune;
}

// Collects commands, so that those with the same verb share a clause.
struct RemedyWriter {
    const Evidence& evidence;
    Nodes started{}, resumed{}, timedOut{};
    Faults healed{};
    TextList others{};

    void operator()(const command::StartNode& start) { started.push_back(start.node); }
    void operator()(const command::ResumeNode& resume) { resumed.push_back(resume.node); }
    void operator()(const command::TimeOutNode& timeOut) { timedOut.push_back(timeOut.node); }
    void operator()(const command::Heal& heal)
    {
        const auto* span = evidence.run.timeline().fault(heal.id, evidence.state.n);
        if (span != nullptr && span->repeat)
            others.push_back(Tr::tr("stop the repeating fault", "advice"));
        else if (span != nullptr)
            healed.push_back(span->fault);
    }
    void operator()(const command::RetryRequest& retry)
    {
        others.push_back(Tr::tr("retry the request at %1", "advice").arg(text::of(retry.node)));
    }
    void operator()(const command::AppendCommand& append)
    {
        others.push_back(Tr::tr("append an entry at %1", "advice").arg(text::of(append.node)));
    }
    void operator()(const command::ForceRecovery& /*force*/)
    {
        others.push_back(Tr::tr("force recovery, which may lose committed entries", "advice"));
    }
    void operator()(const command::SetRule& set)
    {
        others.push_back(Tr::tr("turn on “%1”", "advice").arg(rules::title(set.rule)));
    }
    void operator()(const command::Tune& tune)
    {
        const RaftTuning& to = tune.tuning;
        const cluster::TimerChange change = tune.only.size() == 1
            ? cluster::TimerChange{to.heartbeatInterval}
            : cluster::TimerChange{{}, to.electionTimeoutMin, to.electionTimeoutMax};
        others.push_back(Tr::tr("change to %1", "advice: timer settings").arg(timerNames(change)));
    }
    void operator()(const auto& /*neverAdvised*/) { }

    [[nodiscard]] Text words(bool areAlternatives) const
    {
        TextList clauses;
        const auto add = [&](const Nodes& nodes, const Text& ofAll, const Text& ofAny) {
            if (!nodes.empty())
                clauses.push_back((areAlternatives ? ofAny : ofAll).arg(nodesInRows(nodes)));
        };
        if (!healed.empty())
            clauses.push_back(Tr::tr("heal %1", "advice: faults").arg(faultNames(healed)));
        add(started, Tr::tr("restart %1", "advice"), Tr::tr("restart any one of %1", "advice"));
        add(resumed, Tr::tr("resume %1", "advice"), Tr::tr("resume any one of %1", "advice"));
        add(timedOut, Tr::tr("start an election at %1", "advice"),
            Tr::tr("start an election at any one of %1", "advice"));
        clauses.append_range(others);
        return Text::list(clauses);
    }
};

} // namespace

std::optional<Claim> adviceFor(const Evidence& evidence, Symptom symptom,
                               const std::vector<cluster::Command>& extras, const Changes& causes)
{
    constexpr int patience = 10;      // election timeouts; a few split votes must not decide
    constexpr Duration usualTerms{3}; // that begin in this time, for Symptom::Kind::Unstable
    symptom.from = evidence.playhead;
    symptom.until = symptom.from + patience * usualTimeout(evidence);
    // These two come and go with each change of leader, so they need advice only if they last without a break.
    const bool mustLast =
        symptom.kind == Symptom::Kind::Unheard || symptom.kind == Symptom::Kind::CannotCommit;
    symptom.tolerated = symptom.kind == Symptom::Kind::Unstable
        ? usualTerms
        : (symptom.until - symptom.from) / (mustLast ? 1 : 2);

    std::vector<cluster::Command> commands = repairsFor(evidence.state, symptom);
    commands.append_range(extras);
    // With elections by hand, starting one is what the cluster waits for, and it leaves the user's faults alone.
    std::ranges::stable_partition(commands, [](const cluster::Command& each) {
        return std::holds_alternative<command::TimeOutNode>(each);
    });
    for (const Change& change : causes) {
        for (const Rule rule : change.with)
            commands.emplace_back(command::SetRule{rule, true});
        if (change.timers != cluster::TimerChange())
            commands.emplace_back(tuneFor(change.timers));
    }
    Hypothesis hypothesis{
        symptom, {}, evidence.state.n, evidence.all<CommandGiven>().before(evidence.state.n + 1)};
    hypothesis.timeout = usualTimeout(evidence);
    for (const cluster::Command& each : commands) {
        if (Suspect suspect{.remedy = withWayBack(each, evidence.state)};
            !std::ranges::contains(hypothesis.suspects, suspect))
            hypothesis.suspects.push_back(std::move(suspect));
    }
    const Proof proof = commands.empty() || !evidence.prover || !evidence.run.knows(Known::Inputs)
        ? Proof()
        : evidence.prover(hypothesis);
    const auto commandsOf = [&](const std::vector<std::size_t>& suspects) {
        std::vector<std::string> all;
        for (const std::size_t each : suspects)
            std::ranges::copy(hypothesis.suspects[each].remedy, std::back_inserter(all));
        return all;
    };
    if (proof.cures.empty() && proof.costly)
        return says::costlyRepair({commandsOf(proof.costly->first)}, proof.costly->second, symptom);
    if (proof.cures.empty())
        return std::nullopt;

    // The first cure is the advice, together with the same command for other nodes.
    const auto firstOf = [&](const Proof::Cure& cure) {
        return *cluster::commandFromTrace(commandsOf(cure.suspects).front());
    };
    const cluster::Command first = firstOf(proof.cures.front());
    const bool isOfNode = holdsAny<command::StartNode, command::ResumeNode, command::TimeOutNode>(first);
    Remedies remedies;
    for (const Proof::Cure& cure : proof.cures) {
        if (remedies.empty() || (isOfNode && firstOf(cure).index() == first.index()))
            remedies.push_back(commandsOf(cure.suspects));
    }
    return says::advice(remedies, symptom);
}

Text remedyWords(const Evidence& evidence, const Remedies& remedies)
{
    RemedyWriter writer{evidence};
    for (const std::vector<std::string>& commands : remedies) {
        for (const std::string& json : commands) {
            const Result<cluster::Command> command = cluster::commandFromTrace(json);
            visitSealed(writer, *command);
        }
    }
    return writer.words(remedies.size() > 1);
}

} // namespace ui::why
