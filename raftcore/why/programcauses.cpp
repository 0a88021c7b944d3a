// SPDX-License-Identifier: MIT
#include "raftcore/why/programcauses.h"

#include "raftcore/check/safetymonitor.h"
#include "raftcore/cluster/lab/changedrun.h"
#include "raftcore/index/commitcheck.h"
#include "raftcore/trace/history.h"
#include "raftcore/trace/leadership.h"
#include "raftcore/trace/observe/witness.h"
#include "raftcore/why/causes.h"
#include "raftcore/why/claims.h"
#include "raftcore/why/faultwords.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

// The course's tests expect a leader and an agreement within a few seconds, so a healthy cluster recovers in this time.
constexpr Duration programRecovery{3'000'000};
constexpr std::size_t maxTriedFaults = 6; // Each experiment runs the program from its start.

bool programShows(const Symptom& symptom, const ClusterState& state)
{
    const NodeState* leader = leaderInForce(state);
    const NodeState* node = state.node(symptom.node);
    if (symptom.kind == Symptom::Kind::NoLeader || symptom.kind == Symptom::Kind::CannotCommit)
        return !isRunning(leader) || !raft::index::canCommit(state, *leader);
    if (symptom.kind == Symptom::Kind::Uncommitted)
        return !isRunning(node)
            || (node->log.lastIndex() >= symptom.index && node->commitIndex < symptom.index);
    if (!isRunning(node) || leader == nullptr)
        return true;
    if (symptom.kind == Symptom::Kind::Lagging)
        return node->log.lastIndex() < std::min(symptom.index, leader->log.lastIndex());
    if (symptom.kind == Symptom::Kind::Unaware)
        return node->commitIndex < std::min(symptom.index, leader->commitIndex);
    return node != leader
        && (node->currentTerm != leader->currentTerm || node->leader != leader->id
            || blockOf(state, leader->id, node->id) != nullptr);
}

// Whether a run has a violation of the same property, or breaks down in the same way.
bool failsAlike(const Event& failure, const TraceStore& run)
{
    const auto* violated = std::get_if<Violated>(&failure.body);
    const auto* seen = std::get_if<Witnessed>(&failure.body);
    raft::check::SafetyMonitor monitor(run.header());
    std::vector<EventBody> found;
    bool isSeen = false;
    run.forEach(1, run.size(), [&](const Event& event) {
        monitor.observe(event, found);
        isSeen = seen != nullptr && witness::of(event, seen->what) != nullptr;
        return !isSeen;
    });
    monitor.conclude(found);
    return isSeen || std::ranges::any_of(found, [violated](const EventBody& body) {
               const auto* again = std::get_if<Violated>(&body);
               return violated != nullptr && again != nullptr && again->property == violated->property;
           });
}

std::vector<Time> sendingTimes(const TraceStore& run, Time before)
{
    std::vector<Time> times;
    run.forEach(1, run.firstAtOrAfter(before) - 1, [&](const Event& event) {
        if (std::holds_alternative<PacketSent>(event.body))
            times.push_back(event.t);
        return true;
    });
    return times;
}

// The first violation, or else the first sign that the program has failed or is stuck with a lock.
std::uint64_t firstFailure(const Evidence& evidence)
{
    const std::uint64_t last = evidence.state.n;
    if (const std::uint64_t violation = evidence.first(evidence.all<Violated>(), 1, last); violation != 0)
        return violation;
    const auto isFailure = [](const Event& event) {
        return witness::of(event, witness::failed) != nullptr || witness::of(event, witness::holds) != nullptr
            || witness::of(event, witness::leaks) != nullptr;
    };
    return evidence.first(evidence.all<Witnessed>(), 1, last, isFailure, "program failure");
}

std::optional<Symptom> programSymptom(const Evidence& evidence, const Answer& answer)
{
    using enum Symptom::Kind;
    const Question& question = answer.question;
    const auto* ref = std::get_if<NodeRef>(&question.about);
    const auto* entry = std::get_if<EntryRef>(&question.about);
    const auto* event = std::get_if<EventRef>(&question.about);
    const NodeId id = ref != nullptr ? ref->node : entry != nullptr ? entry->node : NodeId();
    const NodeState* node = evidence.state.node(id);
    const NodeState* leader = leaderInForce(evidence.state);
    const auto lasting = [&](Symptom::Kind kind, Index index = {}) {
        return Symptom{kind, id, index, {}, 0, evidence.playhead, evidence.playhead + programRecovery};
    };
    const auto past = [&](std::uint64_t n) {
        const Time at = evidence.timeOf(n);
        return n == 0 ? std::nullopt
                      : std::optional(Symptom{Violation, {}, {}, {}, n, at, at + programRecovery});
    };
    if (question.ask == Ask::Failure && !answer.findings.empty())
        return past(firstFailure(evidence));
    if (question.ask == Ask::Event && event != nullptr && evidence.as<Violated>(event->n))
        return past(event->n);
    if (question.ask == Ask::NoLeader || question.ask == Ask::CannotCommit)
        return lasting(question.ask == Ask::NoLeader ? NoLeader : CannotCommit);
    if (node == nullptr)
        return std::nullopt;
    if (question.ask == Ask::NoLeaderHere)
        return lasting(Unheard);
    if (question.ask == Ask::CommitsNothing || question.ask == Ask::NotCommitted)
        return lasting(Uncommitted, entry != nullptr ? entry->index : node->commitIndex.next());
    if (question.ask == Ask::Missing && entry != nullptr)
        return lasting(Lagging, entry->index);
    if (question.ask != Ask::Behind || leader == nullptr)
        return std::nullopt;
    return node->log.lastIndex() < leader->log.lastIndex() ? lasting(Lagging, node->log.lastIndex().next())
                                                           : lasting(Unaware, node->commitIndex.next());
}

// A failure may need a fault that has ended long ago. What lasts is blamed only on those that last too.
void suspectFaults(const Evidence& evidence, Claim& claim, SuspectedFaults& faults)
{
    const Symptom& symptom = claim.symptom;
    const std::uint64_t n = symptom.lasts() ? evidence.state.n : symptom.event;
    std::map<std::uint64_t, std::vector<Fault>> byCommand;
    for (const raft::index::FaultSpan& span : evidence.run.timeline().faults()) {
        if (span.began > n || (symptom.lasts() && !span.actsAt(n)))
            continue;
        if (const std::uint64_t command =
                commandOf(evidence, {span.id, span.fault, span.from, span.began, {}, span.repeat});
            command != 0 && std::ranges::count(byCommand[command], span.fault) == 0)
            byCommand[command].push_back(span.fault);
    }
    while (byCommand.size() > maxTriedFaults)
        byCommand.erase(byCommand.begin());
    for (auto& [command, injected] : byCommand) {
        claim.suspicions.push_back({{command}});
        faults.push_back(std::move(injected));
    }
    claim.lastCommand = evidence.all<CommandGiven>().before(n + 1);
}

} // namespace

void tellProgramCauses(const Evidence& evidence, Answer& answer)
{
    const std::optional<Symptom> symptom = programSymptom(evidence, answer);
    if (!symptom || !evidence.prover)
        return;
    Claim claim{*symptom, {}};
    SuspectedFaults suspected;
    suspectFaults(evidence, claim, suspected);
    if (claim.suspicions.empty())
        return;
    const Proof proof = evidence.prover(claim);
    addSentence(answer.limit, proof.obstacle);
    const Text outcome = symptom->lasts() || evidence.as<Violated>(symptom->event)
        ? reliefWords(*symptom)
        : Tr::tr("the program does not fail in this way");
    TextList clauses;
    for (const Proof::Cause& cause : proof.causes) {
        answer.reasons.push_back(experimentReason(claim, cause, suspected, outcome));
        for (const std::size_t each : cause.suspicions) {
            if (const Text clause = faultClause(suspected[each].front());
                std::ranges::count(clauses, clause) == 0)
                clauses.push_back(clause);
        }
    }
    // A fault only exposes a bug, so it does not replace a diagnosis.
    if (!clauses.empty() && symptom->lasts() && answer.findings.empty())
        answer.verdict = causeSentence(clauses, false);
}

Result<Duration> measureProgram(const Symptom& symptom, const TraceStore& run, const cluster::LabOptions& lab,
                                const cluster::RunChange& change, const std::function<bool(double)>& progress)
{
    constexpr Duration samplePeriod{10'000}; // shorter than any election
    const auto changed = cluster::runChanged(run, change, {symptom.until, {}, progress, {}, &lab});
    if (!changed || !*changed)
        return changed ? Error{} : changed.error();
    // The control tells whether the program depends on anything but its seed. An experiment would prove nothing then.
    if (change.without.empty()
        && sendingTimes(run, symptom.from) != sendingTimes(*(*changed)->trace(), symptom.from))
        return Error{"the control differs"};
    if (Event failure; !symptom.lasts())
        return Duration(run.read(symptom.event, failure) && failsAlike(failure, *(*changed)->trace()) ? 1
                                                                                                      : 0);
    History history((*changed)->trace());
    Duration total{};
    for (Time at = symptom.from; at < symptom.until; at += samplePeriod)
        total += programShows(symptom, history.stateAt(at)) ? samplePeriod : Duration();
    return total;
}

} // namespace ui::why
