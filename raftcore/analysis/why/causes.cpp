// SPDX-License-Identifier: MIT
#include "raftcore/analysis/why/causes.h"

#include "raftcore/analysis/narration/rules.h"
#include "raftcore/analysis/why/claimkinds.h"
#include "raftcore/analysis/why/faultwords.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/faultlist.h"
#include "raftcore/consensus/ruleset.h"

#include <algorithm>
#include <set>

namespace ui::why {

using namespace raft;
using namespace raft::trace;
using raft::index::FaultSpan;
namespace command = cluster::command;

namespace {

constexpr std::size_t maxSuspects = 8; // Each takes a run of the Lab, or several.
constexpr int timeoutsOfAftermath = 2; // A fault or command can still have an effect this long after it.
constexpr int heartbeatsPerTimeout = 3;
// The experiments begin about this long before the trouble, so that their time does not grow with the run. An older
// fault is healed then, which leaves the cluster time to recover from it.
constexpr int timeoutsOfSearch = 20;
// One more experiment for each cause goes back further, to leave its faults out altogether.
constexpr int timeoutsOfPrevention = 100;

cluster::Command commandAt(const Evidence& evidence, std::uint64_t n)
{
    const auto command =
        cluster::commandFromTrace(evidence.as<CommandGiven>(n).value_or(CommandGiven()).command);
    return command ? *command : cluster::Command(cluster::command::Note());
}

// Any change can make a run take another course by chance. So a fault is tried only if it can hold up the nodes in question.
bool canHoldUp(const Fault& what, const Symptom& symptom, const ClusterState& state)
{
    if (holdsAny<fault::Duplicate>(what))
        return false;
    if (const auto target = targetOf(what))
        return symptom.peer.isEmpty() || target == symptom.node || target == symptom.peer;
    return symptom.node.isEmpty() || std::ranges::any_of(state.nodes, [&](const NodeState& other) {
               return other.id != symptom.node && (symptom.peer.isEmpty() || other.id == symptom.peer)
                   && (cluster::actsOn(what, other.id, symptom.node)
                       || cluster::actsOn(what, symptom.node, other.id));
           });
}

// A full or broken disk counts before a write has struck it, because its node can acknowledge nothing any more.
bool hasActedBy(const FaultSpan& span, std::uint64_t n)
{
    return span.mayMatterAt(n) || holdsAny<fault::FullDisk, fault::BrokenDisk>(span.fault);
}

// A crash point that was never reached could be reached in an experiment, and would then hide the real cause.
std::vector<std::uint64_t> commandsOfArmedFaults(const Evidence& evidence, std::uint64_t fork)
{
    std::set<std::uint64_t> armed;
    std::set<std::uint64_t> acted;
    for (const FaultSpan& span : evidence.run.timeline().faults()) {
        if (span.began > evidence.state.n)
            break;
        if (hasActedBy(span, evidence.state.n))
            acted.insert(span.command);
        else if (span.isArmedAt(evidence.state.n) && (span.healed == 0 || span.healed > fork))
            armed.insert(span.command);
    }
    std::vector<std::uint64_t> commands;
    std::ranges::set_difference(armed, acted, std::back_inserter(commands));
    return commands;
}

// The commands of faults, and those that steer nodes or packets. Requests and repairs are not suspected.
std::set<std::uint64_t> suspectedCommands(const Evidence& evidence, const Trouble& trouble,
                                          std::uint64_t since)
{
    std::set<std::uint64_t> commands;
    std::set<FaultId> repeats;
    for (const FaultSpan& span : evidence.run.timeline().faults()) {
        if (span.began <= trouble.last && (span.healed == 0 || span.healed >= since)
            && hasActedBy(span, trouble.last) && canHoldUp(span.fault, trouble.symptom, evidence.state)
            && (!span.repeat || repeats.insert(span.repeat->id).second))
            commands.insert(span.command);
    }
    evidence.each(evidence.all<CommandGiven>(), since, trouble.last, [&](const Event& event) {
        if (holdsAny<command::Transfer, command::TimeOutNode, command::PinTimeout, command::ForgetLeader,
                     command::ChangeMembers, command::HandlePacket, command::ReplayPacket,
                     command::ForceRecovery>(commandAt(evidence, event.n)))
            commands.insert(event.n);
    });
    commands.erase(0);
    return commands;
}

// The two directions of a cut are one suspect. If there are too many, so are all faults of one kind and instant.
std::vector<Suspect> grouped(const Evidence& evidence, const std::set<std::uint64_t>& commands)
{
    std::vector<Suspect> suspects;
    std::map<std::pair<std::size_t, Time>, std::size_t> groups;
    const bool areMany = commands.size() > maxSuspects;
    for (const std::uint64_t n : commands) {
        std::size_t at = suspects.size();
        if (const auto begun = cluster::faultBegunBy(commandAt(evidence, n));
            begun && (areMany || holdsAny<fault::Cut, fault::Hold>(*begun)))
            at = groups.try_emplace({begun->index(), evidence.timeOf(n)}, at).first->second;
        suspects.resize(std::max(suspects.size(), at + 1));
        suspects[at].commands.push_back(n);
    }
    const auto newest = std::span(suspects).last(std::min(suspects.size(), maxSuspects));
    return {newest.begin(), newest.end()};
}

// Timers that leave too little room (§5.6), each with the value that would leave enough.
std::vector<cluster::TimerChange> suspectedTimers(const Evidence& evidence)
{
    const Header& header = evidence.store.header();
    RaftTuning tightest = evidence.state.tuning;
    for (const NodeState& node : evidence.state.nodes) {
        const RaftTuning& own = evidence.state.tuningOf(node.id);
        tightest.heartbeatInterval = std::max(tightest.heartbeatInterval, own.heartbeatInterval);
        tightest.electionTimeoutMin = std::min(tightest.electionTimeoutMin, own.electionTimeoutMin);
        tightest.electionTimeoutMax = std::min(tightest.electionTimeoutMax, own.electionTimeoutMax);
    }
    const Duration vote = usualVoteTime(evidence);
    const Duration timeout =
        std::max({tightest.electionTimeoutMin,
                  std::min(header.electionTimeoutMin, RaftTuning().electionTimeoutMin), 2 * vote});
    std::vector<cluster::TimerChange> changes;
    if (timeout > tightest.electionTimeoutMin || tightest.electionTimeoutMax - timeout <= vote)
        changes.push_back({{}, timeout, 2 * timeout});
    if (heartbeatsPerTimeout * tightest.heartbeatInterval > timeout)
        changes.push_back({timeout / heartbeatsPerTimeout});
    return changes;
}

// Raft must survive every fault within its model, so those are not suspected of a violation.
std::vector<Suspect> suspectsOfViolation(const Evidence& evidence, std::uint64_t n)
{
    std::vector<Suspect> suspects;
    const auto assumption = evidence.as<Violated>(n)->assumption;
    const FaultSpan* span = assumption ? evidence.run.timeline().fault(*assumption, n) : nullptr;
    if (const std::uint64_t command = span != nullptr ? span->command : 0; command != 0)
        suspects.push_back({{command}});
    for (const RuleInfo& info : allRules()) {
        if (info.harm == Harm::Safety && std::ranges::contains(evidence.state.rulesEverOff, info.name))
            suspects.push_back({{}, info.rule});
    }
    return suspects;
}

// Shorter timeouts, as far as they leave room for a round of votes (§5.6). A node's own longer ones go first.
std::vector<cluster::TimerChange> quickerTimers(const Evidence& evidence)
{
    const RaftTuning& usual = evidence.state.tuning;
    std::vector<cluster::TimerChange> changes;
    if (std::ranges::any_of(evidence.state.nodes, [&](const NodeState& node) {
            return evidence.state.tuningOf(node.id).electionTimeoutMin > usual.electionTimeoutMin;
        }))
        changes.push_back({{}, usual.electionTimeoutMin, usual.electionTimeoutMax});
    if (const Duration half = usual.electionTimeoutMin / 2; half > usualVoteTime(evidence)) {
        const Duration heartbeat = half / heartbeatsPerTimeout;
        changes.push_back({usual.heartbeatInterval > heartbeat ? heartbeat : Duration(), half,
                           usual.electionTimeoutMax / 2});
    }
    return changes;
}

// The rules and timers that have a say in one kind of phase.
std::vector<Suspect> suspectsOfPhase(const Evidence& evidence, const Trouble& trouble)
{
    using enum raft::index::Wait::Kind;
    const raft::index::Wait::Kind phase = trouble.symptom.phase;
    std::vector<Suspect> suspects;
    for (const Rule rule : trouble.rules) {
        if (std::ranges::any_of(evidence.state.nodes,
                                [&](const NodeState& node) { return !isOn(evidence.state, rule, node.id); }))
            suspects.push_back({{}, rule});
    }
    std::vector<cluster::TimerChange> timers;
    if (phase == Election)
        timers = suspectedTimers(evidence);
    if (phase == Election || phase == Timeout || phase == Transfer)
        std::ranges::copy(quickerTimers(evidence), std::back_inserter(timers));
    if (phase == Commit) // A heartbeat is what sends a lost entry again.
        timers.push_back({evidence.state.tuning.heartbeatInterval / 2});
    for (const cluster::TimerChange& change : timers)
        suspects.push_back({{}, {}, change});
    return suspects;
}

std::vector<Suspect> suspectsOf(const Evidence& evidence, const Trouble& trouble, std::uint64_t since)
{
    using enum Symptom::Kind;
    const Symptom::Kind kind = trouble.symptom.kind;
    if (kind == Violation)
        return suspectsOfViolation(evidence, trouble.symptom.event);
    if (kind == LongPhase)
        return suspectsOfPhase(evidence, trouble);
    std::vector<Suspect> suspects = grouped(evidence, suspectedCommands(evidence, trouble, since));
    const bool isOfTimers =
        kind == NoLeader || kind == Deposed || kind == Unstable || kind == Unheard || kind == NoCommits;
    for (const cluster::TimerChange& timers :
         isOfTimers ? suspectedTimers(evidence) : std::vector<cluster::TimerChange>())
        suspects.push_back({{}, {}, timers});
    // A leader without a majority can keep the others from electing a new one, unless CheckQuorum makes it step down.
    std::vector<Rule> optional = trouble.rules;
    if (const NodeState* leader = evidence.state.leader(); leader != nullptr
        && (kind == Uncommitted || kind == Unanswered)
        && !raft::index::Judge(evidence.state).reachesMajority(*leader))
        optional.push_back(Rule::CheckQuorum);
    const RuleBook figure2 = rulesOf(RuleSet::Basic);
    for (const RuleInfo& info : allRules()) {
        const auto isOff = [&](const NodeState& node) { return !isOn(evidence.state, info.rule, node.id); };
        if ((figure2.isOn(info.rule) || std::ranges::contains(optional, info.rule))
            && std::ranges::any_of(evidence.state.nodes, isOff))
            suspects.push_back({{}, info.rule});
    }
    return suspects;
}

// At least this number of timeouts before the trouble. It moves in steps, so that the answer stays while the playhead moves.
std::uint64_t eventLongBefore(const Evidence& evidence, const Trouble& trouble, int timeouts)
{
    constexpr int timeoutsPerStep = 10;
    const Duration timeout = usualTimeout(evidence);
    const Time time = evidence.timeOf(trouble.began) - timeouts * timeout;
    return evidence.firstAt(time - time % (timeoutsPerStep * timeout)) - 1;
}

// Whether the run has another fault of the same name, from another time than those of the commands.
bool hasNamesake(const Evidence& evidence, const Fault& fault, const std::vector<std::uint64_t>& commands)
{
    return std::ranges::any_of(evidence.run.timeline().faults(), [&](const FaultSpan& other) {
        return other.began <= evidence.state.n && other.fault.index() == fault.index()
            && std::ranges::none_of(commands,
                                    [&](std::uint64_t n) { return evidence.timeOf(n) == other.from; })
            && faultNames({other.fault}) == faultNames({fault});
    });
}

// A fault from before the fork has happened in the experiment too, and only ends there.
Text omissionNames(const Evidence& evidence, const Change& change)
{
    const auto later = std::ranges::upper_bound(change.without, change.fork);
    TextList names;
    const auto role = evidence.as<RoleChanged>(change.fork);
    const Text lasting = role && role->to == Role::Leader
        ? Tr::tr("%1 lasting past the election at %2", "faults, after “without”")
        : Tr::tr("%1 lasting past %2", "faults and a time, after “without”");
    if (later != change.without.begin())
        names.push_back(lasting.arg(commandNames(evidence, {change.without.begin(), later}),
                                    text::clock(evidence.timeOf(change.fork))));
    if (later != change.without.end())
        names.push_back(commandNames(evidence, {later, change.without.end()}));
    return Text::list(names);
}

} // namespace

Hypothesis hypothesisFor(const Evidence& evidence, const Trouble& trouble)
{
    const std::uint64_t since =
        evidence.firstAt(evidence.timeOf(trouble.began) - timeoutsOfAftermath * usualTimeout(evidence));
    Hypothesis hypothesis{trouble.symptom, suspectsOf(evidence, trouble, std::max(since, trouble.elected)),
                          trouble.last, evidence.all<CommandGiven>().before(trouble.last + 1)};
    for (const Suspect& suspect : hypothesis.suspects)
        hypothesis.fork =
            std::min(hypothesis.fork, (suspect.isSetting() ? since : suspect.commands.front()) - 1);
    hypothesis.fork = std::max(hypothesis.fork, trouble.elected);
    if (trouble.symptom.kind != Symptom::Kind::Violation) { // The damage behind one can be as old as the run.
        hypothesis.fork = std::max(hypothesis.fork, eventLongBefore(evidence, trouble, timeoutsOfSearch));
        hypothesis.earliest = eventLongBefore(evidence, trouble, timeoutsOfPrevention);
        hypothesis.disarmed = commandsOfArmedFaults(evidence, hypothesis.fork);
    }
    hypothesis.timeout = usualTimeout(evidence);
    return hypothesis;
}

std::vector<Claim> causesIn(const Proof& proof, const Symptom& symptom)
{
    Changes commands;
    Changes settings;
    for (const auto& [suspects, change] : proof.cures)
        (change.with.empty() && !change.without.empty() ? commands : settings).push_back(change);
    std::vector<Claim> claims;
    if (!commands.empty())
        claims.push_back(commands.size() == 1 ? says::cause(commands.front(), symptom)
                                              : says::causes(commands, symptom));
    for (const Change& change : std::span(settings).first(std::min(settings.size(), 2 - claims.size()))) {
        const bool restoresRaft = !change.with.empty() && rulesOf(RuleSet::Basic).isOn(change.with.front());
        claims.push_back((claims.empty() || restoresRaft ? says::cause : says::alsoCured)(change, symptom));
    }
    return claims;
}

Faults faultsBegunBy(const Evidence& evidence, const std::vector<std::uint64_t>& commands)
{
    Faults faults;
    const auto& spans = evidence.run.timeline().faults();
    for (const std::uint64_t n : commands) {
        const auto asked = cluster::faultBegunBy(commandAt(evidence, n));
        for (auto span = std::ranges::upper_bound(spans, n, {}, &FaultSpan::began);
             span != spans.end() && span->command == n && span->from == evidence.timeOf(n); ++span) {
            if (span->fault.index() == asked->index()) // A wipe also stops its node.
                faults.push_back(span->fault);
        }
    }
    return faults;
}

Text commandNames(const Evidence& evidence, const std::vector<std::uint64_t>& commands)
{
    TextList names;
    Faults faults;
    for (const std::uint64_t n : commands) {
        const cluster::Command given = commandAt(evidence, n);
        // Each round may hit another node, so the first one does not name such a fault.
        if (const auto* inflict = std::get_if<command::Inflict>(&given);
            inflict != nullptr && inflict->every != Duration::zero()) {
            names.push_back(repeatedFaultName({inflict->fault}, evidence.timeOf(n)));
            continue;
        }
        const Faults begun = faultsBegunBy(evidence, {n});
        const Text name = holdsAny<command::Transfer>(given) ? Tr::tr("the transfer at %1", "without …")
            : holdsAny<command::TimeOutNode>(given)   ? Tr::tr("the timeout by hand at %1", "without …")
            : holdsAny<command::ChangeMembers>(given) ? Tr::tr("the membership change at %1", "without …")
                                                      : Tr::tr("your command at %1", "without …");
        const Text time = text::clock(evidence.timeOf(n));
        if (begun.empty())
            names.push_back(name.arg(time));
        else if (hasNamesake(evidence, begun.front(), commands))
            names.push_back(
                Tr::tr("%1 at %2", "a fault and its time, after “without”").arg(faultNames(begun), time));
        else
            faults.append_range(begun);
    }
    if (!faults.empty())
        names.push_back(faultNames(faults));
    return Text::list(names);
}

Text changeWords(const Evidence& evidence, const Change& change)
{
    TextList titles;
    for (const Rule rule : change.with)
        titles.push_back(Tr::tr("“%1”", "a rule").arg(rules::title(rule)));
    TextList parts;
    if (!change.without.empty())
        parts.push_back(Tr::tr("without %1", "faults").arg(omissionNames(evidence, change)));
    if (!titles.empty())
        parts.push_back(Tr::tr("with %1 on", "rules").arg(Text::list(titles)));
    if (change.timers != cluster::TimerChange())
        parts.push_back(Tr::tr("with %1", "timer settings").arg(timerNames(change.timers)));
    return Text::list(parts);
}

Text timerNames(const cluster::TimerChange& change)
{
    TextList names;
    if (change.electionMin != Duration::zero())
        names.push_back(Tr::tr("an election timeout of %1 to %2")
                            .arg(text::duration(change.electionMin), text::duration(change.electionMax)));
    if (change.heartbeat != Duration::zero())
        names.push_back(Tr::tr("a heartbeat interval of %1").arg(text::duration(change.heartbeat)));
    return Text::list(names);
}

} // namespace ui::why
