// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/claims.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/causes.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/replication.h"
#include "raftcore/analysis/why/timers.h"
#include "raftcore/cluster/commands/commandcodec.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using Kind = Symptom::Kind;

namespace {

// The command that injected the fault of event n, if one did so in that instant.
std::uint64_t injectionAt(const Evidence& evidence, std::uint64_t n)
{
    const std::uint64_t last = evidence.all<CommandGiven>().before(n);
    const auto given = evidence.as<CommandGiven>(last);
    if (!given || evidence.timeOf(last) != evidence.timeOf(n))
        return 0;
    const auto command = cluster::commandFromTrace(given->command);
    return command && cluster::faultBegunBy(*command) ? last : 0;
}

// Whether an earlier fault leads to this one: it stops the node, it is the first round, or this is what is left of it.
bool leadsTo(const Evidence& evidence, const raft::index::FaultSpan& earlier, const ActiveFault& fault)
{
    if (fault.repeat)
        return earlier.repeat && earlier.repeat->id == fault.repeat->id;
    if (std::holds_alternative<fault::Down>(fault.fault))
        return targetOf(earlier.fault) == targetOf(fault.fault)
            && (std::holds_alternative<fault::CrashAt>(earlier.fault)
                || std::holds_alternative<fault::FullDisk>(earlier.fault)
                || std::holds_alternative<fault::BrokenDisk>(earlier.fault)
                || std::holds_alternative<fault::Rot>(earlier.fault));
    if (fault.event == 0) // A lost disk is known from the state alone.
        return earlier.fault == fault.fault;
    return !targetOf(earlier.fault) && earlier.healed < fault.event
        && earlier.to == evidence.timeOf(fault.event);
}

Reason ruleReason(const Evidence& evidence, Rule rule, bool isEstimate)
{
    const ClusterState& state = evidence.state;
    const auto off =
        std::ranges::find_if(state.nodes, [&](const NodeState& node) { return !isOn(state, rule, node.id); });
    Reason reason = ruleOff(state, rule, off != state.nodes.end() ? off->id : NodeId());
    if (off == state.nodes.end())
        reason.sentence = Tr::tr("The rule “%1” was off earlier in this run.").arg(rules::title(rule));
    if (isEstimate)
        reason.sentence = Tr::tr("Estimated cause: %1", "a sentence").arg(reason.sentence);
    reason.weight = Reason::Weight::Blocks;
    return reason;
}

bool tellSuspicions(const Evidence& evidence, const Claim& claim, SuspectedFaults suspected,
                    const std::vector<Reason>& faults, Answer& answer)
{
    if (claim.suspicions.empty())
        return false;
    suspected.resize(claim.suspicions.size());
    const Checked checked = check(evidence, claim, suspected, answer);
    for (std::size_t i = 0; i < suspected.size(); ++i) {
        const std::optional<Rule>& rule = claim.suspicions[i].rule;
        if (checked.isNamed[i])
            addOnce(answer.reasons, rule ? ruleReason(evidence, *rule, checked.isEstimate) : faults.at(i));
    }
    for (const Reason& experiment : checked.experiments)
        addOnce(answer.reasons, experiment);
    return std::ranges::count(checked.isNamed, true) > 0;
}

Text outcomeWords(const ClusterState& state, const Symptom& symptom, bool isOnlyLate)
{
    if (symptom.kind == Kind::Uncommitted && symptom.index <= state.highestCommit)
        return Tr::tr("%1 learns that the entry is committed").arg(text::of(symptom.node));
    if (isOnlyLate && symptom.kind == Kind::Uncommitted)
        return Tr::tr("the entry is committed sooner");
    if (isOnlyLate && symptom.kind == Kind::Unanswered)
        return Tr::tr("the request is answered sooner");
    if (isOnlyLate && symptom.kind == Kind::NoLeader)
        return Tr::tr("the cluster has a working leader sooner");
    return reliefWords(symptom);
}

} // namespace

Reason experimentReason(const Claim& claim, const Proof::Cause& cause, const SuspectedFaults& suspected,
                        const Text& outcome)
{
    std::vector<Fault> faults;
    for (const std::size_t each : cause.suspicions)
        faults.insert(faults.end(), suspected[each].begin(), suspected[each].end());
    TextList rules;
    for (const Rule rule : cause.change.with)
        rules.push_back(Tr::tr("“%1”", "a rule").arg(rules::title(rule)));
    TextList parts;
    if (!faults.empty())
        parts.push_back(Tr::tr("without %1", "faults").arg(faultNames(faults)));
    if (!rules.empty())
        parts.push_back(Tr::tr("with %1 on", "rules").arg(Text::list(rules)));
    if (cause.change.timers != cluster::TimerChange())
        parts.push_back(Tr::tr("with %1", "timer settings").arg(timerNames(cause.change.timers)));
    const Text change = Text::list(parts);
    Reason reason;
    reason.sentence =
        Tr::tr("Checked in the Lab: %1, %2.", "a change, what happens then").arg(change, outcome);
    if (cause.suspicions.size() > 1)
        addSentence(reason.sentence, Tr::tr("That takes all of them together."));
    Symptom timeless = claim.symptom; // Otherwise the answer would differ at each step of the playhead.
    timeless.from = timeless.until = {};
    reason.experiment = Experiment{cause.change, change, timeless};
    return reason;
}

Symptom lastingSymptom(const Evidence& evidence, Kind kind, const NodeId& node, Index index,
                       std::uint64_t since)
{
    const ClusterState& state = evidence.state;
    const Duration timeout = state.tuning.electionTimeoutMax;
    if (kind == Kind::Unstable) // Chance plays a part, so it takes many timeouts to tell.
        return {kind, {}, {}, {}, 0, evidence.timeOf(since) - timeout, evidence.playhead + 10 * timeout};
    // The run goes on long enough for a healthy cluster to get over the symptom twice.
    const bool takesTimeouts = kind == Kind::NoLeader || kind == Kind::StaysLeader;
    const Time until = evidence.playhead + (takesTimeouts ? 5 * timeout : 6 * usualReplicationTime(evidence));
    const Time began = since != 0 ? evidence.timeOf(since)
        : kind == Kind::NoLeader  ? Time()
                                  : evidence.playhead;
    const NodeState* holder = state.node(node);
    return {kind,
            node,
            index,
            holder != nullptr && kind == Kind::Uncommitted ? holder->log.termAt(index).value_or(Term())
                                                           : Term(),
            kind == Kind::Unanswered ? since : 0,
            kind == Kind::Unanswered ? began : std::max(began, evidence.playhead - 3 * timeout),
            until};
}

Symptom pastSymptom(const Evidence& evidence, Kind kind, std::uint64_t n, std::uint64_t elected)
{
    const Duration timeout = evidence.state.tuning.electionTimeoutMax;
    const Time at = evidence.timeOf(n);
    return {kind, {}, {}, {}, n, std::max(evidence.timeOf(elected), at - timeout), at + timeout};
}

std::uint64_t commandOf(const Evidence& evidence, const ActiveFault& fault)
{
    const bool isLaterRound = fault.repeat && fault.repeat->round > 1;
    if (const std::uint64_t own = isLaterRound || fault.event == 0 ? 0 : injectionAt(evidence, fault.event);
        own != 0)
        return own;
    const auto& spans = evidence.run.timeline().faults();
    const auto isSource = [&](const raft::index::FaultSpan& span) {
        return span.began < (fault.event == 0 ? evidence.state.n + 1 : fault.event)
            && leadsTo(evidence, span, fault);
    };
    auto source = std::ranges::find_if(spans, isSource);
    for (auto later = source; !fault.repeat && later != spans.end(); ++later)
        source = isSource(*later) ? later : source;
    if (source == spans.end())
        return 0;
    return fault.repeat
        ? injectionAt(evidence, source->began)
        : commandOf(evidence, {source->id, source->fault, source->from, source->began, {}, source->repeat});
}

std::uint64_t settledBefore(const Evidence& evidence, const Symptom& symptom)
{
    return evidence.firstAt(symptom.from - 2 * evidence.state.tuning.electionTimeoutMax) - 1;
}

Checked check(const Evidence& evidence, Claim claim, const SuspectedFaults& faults, Answer& answer,
              bool isOnlyLate)
{
    const Symptom& symptom = claim.symptom;
    claim.lastCommand =
        evidence.all<CommandGiven>().before((symptom.lasts() ? evidence.state.n : symptom.event) + 1);
    const auto isUntraced = [](const Suspicion& each) { return !each.isSetting() && each.commands.empty(); };
    const Proof proof = !evidence.prover || std::ranges::any_of(claim.suspicions, isUntraced)
        ? Proof{{}, Tr::tr("The cause is an estimate, because this run cannot be repeated in the Lab.")}
        : evidence.prover(claim);
    Checked checked{{}, !proof.obstacle.isEmpty(), {}};
    addSentence(answer.limit, proof.obstacle);
    for (const Suspicion& each : claim.suspicions)
        checked.isNamed.push_back(checked.isEstimate && each.isLikely);
    for (const Proof::Cause& cause : proof.causes) {
        for (const std::size_t each : cause.suspicions)
            checked.isNamed[each] = true;
        checked.experiments.push_back(
            experimentReason(claim, cause, faults, outcomeWords(evidence.state, symptom, isOnlyLate)));
    }
    return checked;
}

bool tellRulesOff(const Evidence& evidence, const Symptom& symptom, const std::vector<Rule>& rules,
                  std::uint64_t from, Answer& answer)
{
    Claim claim{symptom, {}, from};
    for (const Rule rule : rules) {
        const auto isOff = [&](const NodeState& node) { return !isOn(evidence.state, rule, node.id); };
        if (std::ranges::any_of(evidence.state.nodes, isOff))
            claim.suspicions.push_back({{}, rule});
    }
    return tellSuspicions(evidence, claim, {}, {}, answer);
}

bool tellViolationCauses(const Evidence& evidence, std::uint64_t n, Answer& answer)
{
    const Violated violated = evidence.as<Violated>(n).value_or(Violated());
    const Time began = evidence.timeOf(violated.events.empty() ? n : violated.events.front());
    Claim claim{pastSymptom(evidence, Kind::Violation, n),
                {},
                evidence.firstAt(began - 2 * evidence.state.tuning.electionTimeoutMax) - 1};
    SuspectedFaults suspected;
    std::vector<Reason> faults;
    if (const auto* span =
            violated.assumption ? evidence.run.timeline().fault(*violated.assumption, n) : nullptr) {
        const ActiveFault fault{span->id, span->fault, span->from, span->began, {}, span->repeat};
        const std::uint64_t command = commandOf(evidence, fault);
        claim.suspicions.push_back({command == 0 ? std::vector<std::uint64_t>() : std::vector{command}});
        suspected.push_back({fault.fault});
        faults.push_back(faultReason(fault));
        faults.back().subject = EventRef{fault.event};
    }
    for (const RuleInfo& info : allRules()) {
        if (info.harm == Harm::Safety && std::ranges::count(evidence.state.rulesEverOff, info.name) > 0)
            claim.suspicions.push_back({{}, info.rule});
    }
    return tellSuspicions(evidence, claim, suspected, faults, answer);
}

} // namespace ui::why
