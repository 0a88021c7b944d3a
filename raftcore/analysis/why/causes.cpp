// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/causes.h"

#include "raftcore/analysis/narration/commandtext.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/analysis/why/claims.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/analysis/why/recovery.h"

#include <algorithm>

namespace ui::why {

using namespace raft;
using namespace raft::trace;

namespace {

bool stopsNode(const Suspect& suspect)
{
    return std::holds_alternative<fault::Down>(suspect.fault)
        || std::holds_alternative<fault::Pause>(suspect.fault);
}

bool canStopNode(const Fault& fault)
{
    using Stopping = std::variant<fault::CrashAt, fault::FullDisk, fault::BrokenDisk, fault::Rot, fault::Wipe,
                                  fault::RollBack>;
    return visitSealed([]<class Kind>(const Kind&) { return AlternativeOf<Kind, Stopping>; }, fault);
}

Text withRepeat(const Text& words, const ActiveFault& active)
{
    if (!active.repeat)
        return words;
    return Tr::tr("%1, %2", "a fault, how it repeats").arg(words, repeatText(*active.repeat));
}

Text rangeWords(Wait shortest, Wait longest)
{
    return shortest < longest
        ? Tr::tr("%1 to %2", "a range of durations").arg(waitWords(shortest), waitWords(longest))
        : waitWords(shortest);
}

// The nodes that have the same fault with the same numbers. They get the same words, and so are named once.
std::vector<const Suspect*> alikeCauses(const Diagnosis& diagnosis, const Suspect& cause)
{
    std::vector<const Suspect*> alike;
    for (const Suspect& other : diagnosis.causes) {
        if ((other.healed == 0) == (cause.healed == 0) && onNode(other.fault, {}) == onNode(cause.fault, {}))
            alike.push_back(&other);
    }
    return alike;
}

Text faultWords(const ClusterState& state, const Diagnosis& diagnosis,
                const std::vector<const Suspect*>& alike)
{
    const Fault& first = alike.front()->fault;
    std::vector<NodeId> nodes;
    Duration timeout{};
    for (const Suspect* each : alike) {
        if (const auto node = targetOf(each->fault); node && !isAmong(nodes, *node)) {
            nodes.push_back(*node);
            timeout = std::max(timeout, state.tuningOf(*node).electionTimeoutMax);
        }
    }
    std::ranges::sort(nodes);
    if (const auto* slow = std::get_if<fault::SlowDisk>(&first)) {
        const Text words = diagnosis.estimate.node && slow->latency > timeout
            ? Tr::tr("on %1, a disk write takes %2, longer than the election timeout")
            : Tr::tr("on %1, a disk write takes %2");
        return words.arg(nodesInRows(nodes), text::duration(slow->latency));
    }
    return faultClause(first, nodes);
}

Text causeWords(const Evidence& evidence, const Diagnosis& diagnosis, const Suspect& any)
{
    const std::vector<const Suspect*> alike = alikeCauses(diagnosis, any);
    const Suspect& cause = *alike.front();
    Text words = withRepeat(faultWords(evidence.state, diagnosis, alike), cause);
    if (cause.healed == 0 || cause.repeat)
        return words;
    return Tr::tr("%1 (ended at %2)", "a fault, time").arg(words, text::clock(evidence.timeOf(cause.healed)));
}

// For a node that is down, name the fault that stopped it, if there is one.
const Suspect& spokesmanOf(const std::vector<Suspect>& causes, const Suspect& cause)
{
    const auto explains = [&](const Suspect& other) {
        return std::holds_alternative<fault::Down>(cause.fault) && canStopNode(other.fault)
            && targetOf(other.fault) == targetOf(cause.fault);
    };
    const auto found = std::ranges::find_if(causes, explains);
    return found != causes.end() ? *found : cause;
}

// Faults of links are alike if they are of one kind. Those of nodes also need the same numbers or crash point.
bool areAlike(const Fault& one, const Fault& other)
{
    return targetOf(one) ? onNode(one, {}) == onNode(other, {}) : one.index() == other.index();
}

// Keeps the causes that the Lab confirms. Likely faults that are told in the same words are tried together, and so are
// alike ones where there are many, which limits the number of experiments.
Checked confirm(const Evidence& evidence, Diagnosis& diagnosis, std::vector<TimerSuspect>& timers,
                const Symptom& symptom, Answer& answer)
{
    constexpr std::size_t mostApart = 6;
    Claim claim{symptom, {}, settledBefore(evidence, symptom)};
    TextList names;
    SuspectedFaults faults;
    std::vector<std::vector<Suspect>> groups;
    const auto add = [&](const Diagnosis& of, bool isLikely) {
        const std::size_t first = groups.size();
        for (const Suspect& cause : of.causes) {
            const std::uint64_t command = commandOf(evidence, cause);
            if (command == 0 && !isLikely)
                continue;
            const Text name = causeWords(evidence, of, spokesmanOf(of.causes, cause));
            std::size_t at = first;
            while (at < groups.size() && (!isLikely || names[at] != name)
                   && std::ranges::count(claim.suspicions[at].commands, command) == 0
                   && (of.causes.size() <= mostApart || !areAlike(groups[at].front().fault, cause.fault)))
                ++at;
            if (at == groups.size()) {
                groups.emplace_back();
                names.push_back(name);
                faults.emplace_back();
                claim.suspicions.push_back({{}, {}, isLikely});
            }
            faults[at].push_back(spokesmanOf(of.causes, cause).fault);
            groups[at].push_back(cause);
            if (command != 0)
                claim.suspicions[at].commands.push_back(command);
        }
    };
    add(diagnosis, true);
    add({diagnosis.others, diagnosis.estimate}, false);
    for (const TimerSuspect& timer : timers) {
        claim.suspicions.push_back({{}, {}, true, timer.change});
        faults.emplace_back();
    }
    // A step that takes longer than the timeout that limits it is started over, and may never finish.
    const Estimate& estimate = diagnosis.estimate;
    const bool isOnlyLate =
        diagnosis.isOver || (estimate.takes != never && (!estimate.node || estimate.strain() < 1));
    // Healing a fault does not give a node its office back, so only a symptom of the whole cluster can end that way.
    const bool cannotElect = symptom.kind == Symptom::Kind::NoLeader && !isOnlyLate;
    const auto isHealable = [](const Suspect& cause) {
        return cause.healed == 0 && !cause.repeat && !std::holds_alternative<fault::Wipe>(cause.fault);
    };
    if ((cannotElect || symptom.kind == Symptom::Kind::CannotCommit
         || symptom.kind == Symptom::Kind::SlowCommit)
        && timers.empty() && std::ranges::all_of(diagnosis.causes, isHealable))
        claim.standsAt = evidence.state.n;
    claim.isStandstill = estimate.takes == never;
    Checked checked = check(evidence, claim, faults, answer, isOnlyLate);
    std::vector<TimerSuspect> confirmed;
    for (std::size_t i = 0; i < timers.size(); ++i) {
        if (checked.isNamed[groups.size() + i])
            confirmed.push_back(timers[i]);
    }
    timers = std::move(confirmed);
    diagnosis.causes.clear();
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (checked.isNamed[i])
            diagnosis.causes.insert(diagnosis.causes.end(), groups[i].begin(), groups[i].end());
    }
    return checked;
}

bool tellConfirmed(const Evidence& evidence, Diagnosis diagnosis, std::vector<TimerSuspect> timers,
                   const Symptom& symptom, Answer& answer)
{
    if (diagnosis.causes.empty() && timers.empty())
        return false;
    const Checked checked = confirm(evidence, diagnosis, timers, symptom, answer);
    if (diagnosis.causes.empty() && timers.empty())
        return false;
    // A node that is down is plain to see, so the other causes come first.
    std::vector<Suspect> causes = diagnosis.causes;
    std::stable_partition(causes.begin(), causes.end(), std::not_fn(stopsNode));
    TextList words;
    std::vector<NodeId> stopped;
    std::size_t healable = 0;
    for (const Suspect& cause : causes) {
        words.push_back(causeWords(evidence, diagnosis, spokesmanOf(causes, cause)));
        if (const auto* wipe = std::get_if<fault::Wipe>(&cause.fault); wipe && cause.healed == 0) {
            addOnce(answer.reasons, lostDisk(wipe->node));
        } else if (stopsNode(cause) && !isRunning(evidence.state.node(*targetOf(cause.fault)))) {
            stopped.push_back(*targetOf(cause.fault));
        } else {
            Reason reason = faultReason(cause);
            if (cause.healed != 0)
                reason.subject = EventRef{cause.event};
            addOnce(answer.reasons, reason);
            const auto repeats = [&](const ActiveFault& round) {
                return cause.repeat && round.repeat->id == cause.repeat->id;
            };
            if ((cause.healed == 0 && !diagnosis.isOver)
                || std::any_of(evidence.state.repeating.begin(), evidence.state.repeating.end(), repeats))
                ++healable;
        }
    }
    for (const TimerSuspect& timer : timers)
        words.push_back(timer.name);
    addSentence(answer.verdict, causeSentence(words, checked.isEstimate));
    if (healable > 0)
        addSentence(answer.help,
                    healable == 1 ? Tr::tr("Heal this fault in the Faults panel.")
                                  : Tr::tr("Heal these faults in the Faults panel."));
    if (!timers.empty())
        addSentence(answer.help, Tr::tr("Adjust the timers in the Timers panel."));
    tellNotRunning(evidence, stopped, answer);
    for (const Reason& experiment : checked.experiments)
        addOnce(answer.reasons, experiment);
    return true;
}

} // namespace

bool isNamed(const Diagnosis& diagnosis, const Answer& answer, bool (*isKind)(const Fault&, const NodeId&),
             const NodeId& node)
{
    return std::ranges::any_of(diagnosis.causes, [&](const Suspect& cause) {
        return isKind(cause.fault, node)
            && std::ranges::count(answer.reasons, cause.event, &Reason::event) > 0;
    });
}

Text causeSentence(const TextList& all, bool isEstimate)
{
    constexpr std::size_t most = 4;
    TextList causes;
    for (const Text& cause : all) {
        if (std::find(causes.begin(), causes.end(), cause) == causes.end())
            causes.push_back(cause);
    }
    const Text list =
        Text::join(std::span(causes).first(std::min(most, causes.size())), Tr::tr("; ", "between causes"));
    const Text whole = causes.size() > most
        ? Tr::tr("%1; and %2 more", "causes").arg(list, Text::number(causes.size() - most))
        : list;
    if (isEstimate)
        return (causes.size() == 1 ? Tr::tr("Estimated cause: %1.") : Tr::tr("Estimated causes: %1."))
            .arg(whole);
    return (causes.size() == 1 ? Tr::tr("Cause: %1.") : Tr::tr("Causes: %1.")).arg(whole);
}

Text waitWords(Wait wait)
{
    constexpr Wait longest = std::chrono::years(100); // keeps the conversion in range
    return text::duration(std::chrono::round<Duration>(std::min(wait, longest)));
}

Text timeoutWords(const ClusterState& state, const Estimate& estimate)
{
    const RaftTuning& tuning = state.tuningOf(estimate.node->id);
    const bool isRandom = isOn(state, Rule::RandomTimeouts, estimate.node->id);
    const double spread =
        isRandom ? Wait(tuning.electionTimeoutMax) / std::max(tuning.electionTimeoutMin, Duration(1)) : 1;
    return rangeWords(estimate.allowed, estimate.allowed * spread);
}

Reason faultReason(const ActiveFault& fault)
{
    const Text words = Tr::tr("Fault injected at %1: %2.")
                           .arg(text::clock(fault.since), withRepeat(faultClause(fault.fault), fault));
    return {words, {}, fault.event, FaultRef{fault.id}, {}, Reason::Weight::Blocks};
}

void tellOwnTimers(const NodeState& node, std::vector<Reason>& reasons)
{
    if (!node.ownTuning)
        return;
    const RaftTuning& own = *node.ownTuning;
    const Text words = Tr::tr("%1 has its own timers: election timeout %2, heartbeat interval %3.")
                           .arg(text::of(node.id), rangeWords(own.electionTimeoutMin, own.electionTimeoutMax),
                                text::duration(own.heartbeatInterval));
    addOnce(reasons, {words, {}, 0, NodeRef{node.id}, {}, Reason::Weight::Plain});
}

void tellNotRunning(const Evidence& evidence, const std::vector<NodeId>& nodes, Answer& answer)
{
    constexpr std::size_t many = 7;
    std::vector<NodeId> down, paused;
    bool hasFailedDisk = false;
    for (const NodeId& id : nodes) {
        const NodeState& node = *evidence.state.node(id);
        (node.up ? paused : down).push_back(id);
        hasFailedDisk = hasFailedDisk || node.failure();
        if (nodes.size() < many)
            addOnce(answer.reasons, notRunning(evidence, node));
    }
    const auto tell = [&](const std::vector<NodeId>& list, const Text& summary, const Text& help) {
        if (list.empty())
            return;
        if (nodes.size() >= many)
            answer.reasons.push_back(
                {summary.arg(nodesInRows(list)), {}, 0, NodeRef{list.front()}, {}, Reason::Weight::Blocks});
        addSentence(answer.help, help.arg(nodesInRows(list)));
    };
    tell(down, Tr::tr("Down: %1."),
         hasFailedDisk ? Tr::tr("Repair the failed disks, then restart %1.") : Tr::tr("Restart %1."));
    tell(paused, Tr::tr("Paused: %1."), Tr::tr("Resume %1.", "paused nodes"));
}

void tellLostWrites(const Evidence& evidence, const NodeState& node, std::vector<Reason>& reasons)
{
    if (const auto event = lostWrites(evidence, node)) {
        reasons.push_back(eventReason(evidence, *event));
        reasons.back().weight = Reason::Weight::Blocks;
    }
}

bool tellDiagnosis(const Evidence& evidence, const Diagnosis& estimated, const Symptom& symptom,
                   Answer& answer)
{
    if (estimated.isEmpty())
        return false;
    if (estimated.estimate.node)
        tellOwnTimers(*estimated.estimate.node, answer.reasons);
    const bool hasCause = tellConfirmed(
        evidence, estimated, timerSuspects(evidence, estimated.estimate, symptom.kind), symptom, answer);
    if (estimated.isMistuned && !hasCause)
        addSentence(answer.help, Tr::tr("Raise the election timeout in the Timers panel."));
    return hasCause;
}

bool tellTimerCauses(const Evidence& evidence, const std::vector<TimerSuspect>& timers,
                     const Symptom& symptom, Answer& answer)
{
    return tellConfirmed(evidence, {}, timers, symptom, answer);
}

} // namespace ui::why
