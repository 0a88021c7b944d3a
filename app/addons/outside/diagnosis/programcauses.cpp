// SPDX-License-Identifier: MIT
#include "app/addons/outside/diagnosis/programcauses.h"

#include "app/addons/outside/diagnosis/failure.h"
#include "app/addons/outside/diagnosis/thresholds.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/claimkinds.h"
#include "raftcore/cluster/undisturbed.h"
#include "raftcore/trace/leadership.h"
#include "raftcore/trace/observe/witness.h"

#include <algorithm>
#include <set>

namespace addon::diagnosis {

using namespace raft;
using namespace raft::trace;

namespace {

// The course's tests expect a leader and an agreement within a few seconds, so a healthy cluster recovers in this time.
constexpr Duration programRecovery{3'000'000};
constexpr std::size_t maxTriedFaults = 6; // Each experiment runs the program from its start.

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

const PendingRequest* askedRequest(const Evidence& evidence, const Question& question)
{
    const auto* event = question.ask == Ask::Request ? std::get_if<EventRef>(&question.about) : nullptr;
    const std::vector<PendingRequest>& requests = evidence.state.requests;
    const auto found = std::ranges::find(requests, event != nullptr ? event->n : 0, &PendingRequest::event);
    return found != requests.end() ? &*found : nullptr;
}

std::optional<Symptom> programSymptom(const Evidence& evidence, const Answer& answer)
{
    using enum Symptom::Kind;
    const Question& question = answer.question;
    const auto* ref = std::get_if<NodeRef>(&question.about);
    const auto* entry = std::get_if<EntryRef>(&question.about);
    const auto* event = std::get_if<EventRef>(&question.about);
    const PendingRequest* request = askedRequest(evidence, question);
    const NodeId id = ref != nullptr ? ref->node
        : entry != nullptr           ? entry->node
        : request != nullptr         ? request->node
                                     : NodeId();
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
    if (question.ask == Ask::CommitsNothing || question.ask == Ask::NotCommitted || request != nullptr)
        return lasting(Uncommitted, entry != nullptr ? entry->index : node->commitIndex.next());
    if (question.ask == Ask::Missing && entry != nullptr)
        return lasting(Lagging, entry->index);
    if (question.ask != Ask::Behind || leader == nullptr)
        return std::nullopt;
    return node->log.lastIndex() < leader->log.lastIndex() ? lasting(Lagging, node->log.lastIndex().next())
                                                           : lasting(Unaware, node->commitIndex.next());
}

// A majority that the faults leave alone, and the event since which it could have ended a symptom.
struct IdleMajority {
    std::vector<NodeId> nodes;
    std::uint64_t since = 0;
};

// Since when a leader has had an entry of its own term that would commit this index (Figure 8), or 0.
std::uint64_t committableSince(const Evidence& evidence, const NodeState& leader, Index index)
{
    std::uint64_t since = 0;
    const Evidence::Events appends = evidence.all<EntryAppended>(leader.id);
    for (std::uint64_t n = appends.before(evidence.state.n + 1); n != 0; n = appends.before(n)) {
        const auto appended = evidence.as<EntryAppended>(n);
        if (!appended || appended->index < index || appended->entry->term != leader.currentTerm)
            break;
        since = n;
    }
    return since;
}

IdleMajority idleMajority(const Evidence& evidence, const Symptom& symptom)
{
    const ClusterState& state = evidence.state;
    std::uint64_t calm = evidence.all<FaultBegan, FaultHealed, trace::Started>().before(state.n + 1);
    if (symptom.kind == Symptom::Kind::NoLeader) {
        const Evidence::Events roles = evidence.all<RoleChanged>();
        for (std::uint64_t n = roles.before(state.n + 1); n > calm; n = roles.before(n)) {
            if (const auto role = evidence.as<RoleChanged>(n); role && role->from == Role::Leader)
                calm = n;
        }
        return {cluster::electingMajority(state), calm};
    }
    const NodeState* leader = leaderInForce(state);
    if (symptom.kind != Symptom::Kind::Uncommitted || leader == nullptr
        || leader->commitIndex >= symptom.index)
        return {};
    const std::vector<NodeId> nodes = cluster::committingMajority(state, leader);
    const std::uint64_t since = committableSince(evidence, *leader, symptom.index);
    return since != 0 && std::ranges::contains(nodes, symptom.node)
        ? IdleMajority{nodes, std::max(calm, since)}
        : IdleMajority();
}

// Raft tolerates the faults of a minority. An experiment may confirm one of them all the same, but to call it the cause
// would teach the opposite. Returns whether this has decided the verdict.
bool tellIdleMajority(const Evidence& evidence, const Symptom& symptom, Answer& answer)
{
    const IdleMajority majority = idleMajority(evidence, symptom);
    if (majority.nodes.empty())
        return false;
    const Duration waited = evidence.playhead - evidence.timeOf(majority.since);
    if (waited < threshold::electionRound && !answer.findings.empty())
        return false;
    Answer diagnosis;
    diagnosis.question = answer.question;
    if (waited >= threshold::electionRound)
        answerFailure(evidence, diagnosis);
    // Without a diagnosis, the nodes may still be splitting votes or repairing a long log.
    if (waited < threshold::longestWait && std::ranges::all_of(diagnosis.findings, &Finding::isProven)) {
        if (symptom.kind == Symptom::Kind::NoLeader)
            return false; // The loss of a leader does cause an election.
        answer.verdict = Tr::tr("No fault prevents it: a majority (%1) is connected. If it does not commit "
                                "soon, the program has a mistake.")
                             .arg(text::nodes(majority.nodes));
        answer.reasons.clear();
        return true;
    }
    Text verdict =
        Tr::tr("A correct Raft would have made progress: a majority (%1) has had %2 without a disturbance.")
            .arg(text::nodes(majority.nodes), text::duration(waited));
    addSentence(verdict,
                evidence.state.faults.empty() ? Tr::tr("The program has a mistake.")
                                              : Tr::tr("The faults only expose a mistake of the program."));
    answer = std::move(diagnosis);
    answer.verdict = answer.findings.empty() ? verdict : verdict + "\n" + answer.verdict;
    return true;
}

// The course's labs add no entry when they are elected, so a correct one waits for a client. Returns whether it does.
bool tellWaitForOwnEntry(const Evidence& evidence, const Symptom& symptom, Answer& answer)
{
    const NodeState* leader = leaderInForce(evidence.state);
    if (symptom.kind != Symptom::Kind::Uncommitted || leader == nullptr || !answer.findings.empty()
        || leader->commitIndex >= symptom.index || leader->log.lastIndex() < symptom.index
        || committableSince(evidence, *leader, symptom.index) != 0)
        return false;
    answer.verdict = Tr::tr("Entry %1 is from an earlier term. The leader %2 can commit it only with an "
                            "entry from its own term, %3, and has none yet. Append one.")
                         .arg(text::of(symptom.index), text::of(leader->id), text::of(leader->currentTerm));
    answer.reasons = {inWords(ui::why::says::noOwnEntry(leader->id, leader->currentTerm), evidence)};
    return true;
}

// A failure may need a fault that has ended long ago. What lasts is blamed only on those that last too.
Hypothesis suspectFaults(const Evidence& evidence, const Symptom& symptom)
{
    const bool isPast = symptom.kind == Symptom::Kind::Violation;
    const std::uint64_t n = isPast ? symptom.event : evidence.state.n;
    std::set<std::uint64_t> commands;
    for (const raft::index::FaultSpan& span : evidence.run.timeline().faults()) {
        if (isPast ? span.began <= n : span.actsAt(n))
            commands.insert(span.command);
    }
    commands.erase(0);
    while (commands.size() > maxTriedFaults)
        commands.erase(commands.begin());
    Hypothesis hypothesis{symptom,
                          {},
                          commands.empty() ? 0 : *commands.begin() - 1,
                          evidence.all<CommandGiven>().before(n + 1)};
    for (const std::uint64_t command : commands)
        hypothesis.suspects.push_back({{command}});
    return hypothesis;
}

} // namespace

void tellProgramCauses(const Evidence& evidence, Answer& answer)
{
    const std::optional<Symptom> symptom = programSymptom(evidence, answer);
    if (!symptom || tellWaitForOwnEntry(evidence, *symptom, answer)
        || tellIdleMajority(evidence, *symptom, answer) || !evidence.prover)
        return;
    const Hypothesis hypothesis = suspectFaults(evidence, *symptom);
    if (hypothesis.suspects.empty())
        return;
    const Proof proof = evidence.prover(hypothesis);
    addSentence(answer.limit, proof.obstacle);
    std::vector<std::uint64_t> commands;
    for (const Proof::Cure& cure : proof.cures) {
        answer.reasons.push_back(inWords(ui::why::says::cause(cure.change, *symptom), evidence));
        std::ranges::copy(cure.change.without, std::back_inserter(commands));
    }
    // A fault only exposes a bug, so it does not replace a diagnosis.
    if (!commands.empty() && symptom->kind != Symptom::Kind::Violation && answer.findings.empty())
        answer.verdict = Tr::tr("This is caused by %1.", "faults, as after “without”")
                             .arg(commandNames(evidence, commands));
}

} // namespace addon::diagnosis
