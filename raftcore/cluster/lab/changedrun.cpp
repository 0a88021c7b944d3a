// SPDX-License-Identifier: MIT
#include "raftcore/cluster/lab/changedrun.h"

#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/cluster/lab/replaytexts.h"

#include <algorithm>
#include <utility>

namespace raft::cluster {

namespace {

struct Recorded {
    std::uint64_t n = 0;
    Time at{};
    std::uint64_t after = 0;   // as in trace::CommandGiven
    std::uint64_t earlier = 0; // events of its instant, without violations
    Command command;
    std::vector<trace::Fault> begun{}; // with their selectors resolved
};

// Faults are numbered within one run, so a command that heals one by its number is made to name the fault itself.
std::vector<Recorded> commandsOf(const trace::TraceStore& run, std::uint64_t last)
{
    std::vector<Recorded> commands;
    std::map<trace::FaultId, trace::Fault> faults;
    Time instant{};
    std::uint64_t seen = 0;
    run.forEach(1, last, [&](const trace::Event& event) {
        seen = std::exchange(instant, event.t) == event.t ? seen : 0;
        seen += std::holds_alternative<trace::Violated>(event.body) ? 0U : 1U;
        if (const auto* began = std::get_if<trace::FaultBegan>(&event.body)) {
            const auto asked = commands.empty() ? std::nullopt : faultBegunBy(commands.back().command);
            if (asked && commands.back().at == event.t)
                commands.back().begun.push_back(began->fault);
            faults.emplace(
                began->id,
                began->repeat
                    ? faults.try_emplace(began->repeat->id, asked.value_or(began->fault)).first->second
                    : began->fault);
        }
        const auto* given = std::get_if<trace::CommandGiven>(&event.body);
        if (given == nullptr)
            return true;
        if (Result<Command> read = commandFromTrace(given->command)) {
            if (const auto* heal = std::get_if<command::Heal>(&*read);
                heal != nullptr && faults.contains(heal->id))
                *read = command::HealSame{faults.at(heal->id)};
            commands.push_back({event.n, event.t, given->after, seen - 1, std::move(*read)});
        }
        return true;
    });
    return commands;
}

// A Lab can take over only once every node has come up with its disk.
std::uint64_t endOfStartup(const trace::TraceStore& run)
{
    std::size_t started = 0;
    std::uint64_t end = 1;
    run.forEach(1, std::min<std::uint64_t>(run.size(), 10'000), [&](const trace::Event& event) {
        if (std::holds_alternative<trace::Started>(event.body)) {
            end = event.n;
            ++started;
        }
        return started < run.header().nodes.size();
    });
    return end;
}

bool undoes(const Command& given, const RunChange& change)
{
    const auto* set = std::get_if<command::SetRule>(&given);
    return set != nullptr
        && std::ranges::count(change.with, set->rule) + std::ranges::count(change.off, set->rule) > 0;
}

// Whether it was a fault of this kind that last stopped the fault's node, and not a command to kill it.
bool hasStoppedNode(const trace::Fault& fault, const trace::TraceStore& run)
{
    const bool isCrashPoint = std::holds_alternative<trace::fault::CrashAt>(fault);
    if (!isCrashPoint && !std::holds_alternative<trace::fault::FullDisk>(fault)
        && !std::holds_alternative<trace::fault::BrokenDisk>(fault))
        return false;
    bool hasStopped = false;
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        const auto* stopped = std::get_if<trace::Stopped>(&event.body);
        if (stopped != nullptr && event.node == targetOf(fault))
            hasStopped = isCrashPoint ? std::holds_alternative<why::CrashedAt>(stopped->why)
                                      : std::holds_alternative<why::DiskFailed>(stopped->why);
        return true;
    });
    return hasStopped;
}

// A node that one of the faults has stopped, such as at a crash point, starts again.
void healWhatBegan(const Recorded& recorded, Lab& lab)
{
    if (const auto asked = faultBegunBy(recorded.command))
        (void)lab.give(command::HealSame{*asked}); // This also ends a repetition.
    for (const trace::Fault& fault : recorded.begun) {
        (void)lab.give(command::HealSame{fault});
        if (hasStoppedNode(fault, *lab.trace()))
            (void)lab.give(command::StartNode{*targetOf(fault)});
    }
}

bool isAnyNodeStarting(const Lab& lab)
{
    return std::ranges::any_of(lab.core().nodeIds(),
                               [&](const NodeId& id) { return lab.core().node(id)->opening; });
}

// Returns the names of the fields that it has set.
std::vector<std::string> setTimers(const TimerChange& timers, RaftTuning& tuning)
{
    std::vector<std::string> names;
    const auto set = [&](const char* name, Duration value, Duration& field) {
        if (value != Duration::zero()) {
            field = value;
            names.emplace_back(name);
        }
    };
    set("heartbeatUs", timers.heartbeat, tuning.heartbeatInterval);
    set("electionTimeoutMinUs", timers.electionMin, tuning.electionTimeoutMin);
    set("electionTimeoutMaxUs", timers.electionMax, tuning.electionTimeoutMax);
    return names;
}

// How many of their first n events two runs have in common.
std::uint64_t countSameEvents(const trace::TraceStore& one, const trace::TraceStore& other, std::uint64_t n)
{
    constexpr std::uint64_t batchSize = 4'096;
    std::uint64_t same = 0;
    for (std::uint64_t first = 1; first <= n && same + 1 == first; first += batchSize) {
        std::vector<trace::Event> batch;
        one.forEach(first, std::min(n, first + batchSize - 1), [&](const trace::Event& event) {
            batch.push_back(event);
            return true;
        });
        other.forEach(first, first + batch.size() - 1, [&](const trace::Event& event) {
            same += event == batch[event.n - first] ? 1U : 0U;
            return same == event.n;
        });
    }
    return same;
}

Rebuilt startedAgain(LabOptions options, std::vector<std::unique_ptr<EventObserver>> observers)
{
    options.schedule.clear();
    return {std::make_unique<Lab>(std::move(options), std::move(observers)), {}};
}

} // namespace

Result<std::unique_ptr<Lab>> runChanged(const trace::TraceStore& run, const RunChange& change,
                                        ChangedRunOptions options)
{
    const auto goesOn = [&](Time now) {
        return !options.progress
            || options.progress(static_cast<double>(now.count())
                                / static_cast<double>(std::max(options.until, Time(1)).count()));
    };
    Rebuilt rebuilt = options.ofProgram != nullptr
        ? startedAgain(*options.ofProgram, std::move(options.observers))
        : rebuildLab(run, std::max(change.fork, endOfStartup(run)), std::move(options.observers),
                     [&](double /*share*/) { return goesOn({}); });
    if (!rebuilt.lab && rebuilt.report.verdict != ReplayReport::Verdict::Cancelled)
        return Error{rebuilt.report.reason};
    if (!rebuilt.lab)
        return std::unique_ptr<Lab>();
    Lab& lab = *rebuilt.lab;
    const std::uint64_t fork = lab.trace()->size();
    bool isCancelled = false;
    const auto watch = [&] {
        if (options.watch)
            options.watch(lab);
    };
    // At the instant of a command, the counts of queue items and of events tell what came before it.
    const auto runTo = [&](Time time, std::uint64_t taken, std::uint64_t earlier) {
        const auto isEarly = [&] {
            return lab.core().taken() < taken || (lab.core().taken() != taken && isAnyNodeStarting(lab))
                || lab.trace()->size() + 1 - lab.trace()->firstAtOrAfter(time) < earlier;
        };
        if (lab.program() != nullptr && !isCancelled) {
            lab.runUntil(std::max(lab.now(), time) - Duration(1),
                         [&] { return isCancelled = !goesOn(lab.now()); });
            lab.moveTo(time);
        }
        for (auto next = lab.nextTime();
             !isCancelled && next && (*next < time || (*next == time && isEarly())); next = lab.nextTime()) {
            lab.step();
            watch();
            isCancelled = lab.steps() % 4'096 == 0 && !goesOn(lab.now());
        }
        lab.moveTo(time);
    };
    for (const Rule rule : change.with)
        (void)lab.give(command::SetRule{rule, true, {}});
    for (const Rule rule : change.off)
        (void)lab.give(command::SetRule{rule, false, {}});
    if (command::Tune tune; change.timers != TimerChange()) {
        tune.only = setTimers(change.timers, tune.tuning);
        (void)lab.give(tune);
    }
    watch();
    for (Recorded& each : commandsOf(run, change.last)) {
        if (auto* tune = std::get_if<command::Tune>(&each.command))
            setTimers(change.timers, tune->tuning);
        const bool isLeftOut = std::ranges::count(change.without, each.n) > 0;
        if (isLeftOut && each.n <= fork)
            healWhatBegan(each, lab);
        if (isLeftOut || each.n <= fork || each.at > options.until || undoes(each.command, change))
            continue;
        runTo(each.at, each.after, each.earlier);
        // Once the runs are out of step, a packet's number means another packet.
        const bool isOfOnePacket = std::holds_alternative<command::HandlePacket>(each.command)
            || std::holds_alternative<command::ReplayPacket>(each.command);
        if (!isOfOnePacket || lab.core().taken() == each.after)
            (void)lab.give(each.command);
        watch();
    }
    runTo(std::max(options.until, lab.now()), ~std::uint64_t{0}, 0);
    if (isCancelled)
        rebuilt.lab.reset();
    return std::move(rebuilt.lab);
}

RunChange changeOfRule(const trace::TraceStore& run, Rule rule, bool on, std::uint64_t last,
                       const std::function<bool(double)>& progress)
{
    trace::Header header = run.header();
    const std::string name(toString(rule));
    std::erase(header.rulesOff, name);
    if (on == isChange(rule))
        header.rulesOff.push_back(name);
    RunChange change{.fork = last, .last = last};
    (on ? change.with : change.off).push_back(rule);
    for (const Recorded& each : commandsOf(run, last)) {
        if (undoes(each.command, change))
            change.fork = std::min(change.fork, each.n - 1);
    }
    Replay replay(header);
    run.forEach(1, change.fork, [&](const trace::Event& event) {
        const bool goesOn = !progress || event.n % 4'096 != 0
            || progress(static_cast<double>(event.n) / static_cast<double>(last));
        return goesOn && replay.feed(event);
    });
    // A Lab takes over between two inputs, so the fork lies before the whole instant of the difference.
    if (const std::optional<ReplayDifference> difference = replay.finish().difference)
        change.fork = std::min(change.fork, run.firstAtOrAfter(difference->t) - 1);
    return change;
}

Result<std::unique_ptr<Lab>> forkProgram(LabOptions options, const trace::TraceStore& original,
                                         std::uint64_t n,
                                         std::vector<std::unique_ptr<EventObserver>> observers,
                                         const std::function<bool(double)>& progress)
{
    trace::Event last;
    const Time end = original.read(n, last) ? last.t : Time();
    auto fork = std::make_unique<Lab>(std::move(options), std::move(observers));
    bool isCancelled = false;
    // A run that has taken another course may never have n events. A panic is noticed up to one stride after its event.
    fork->runAgain(n, [&](double share) {
        isCancelled = progress && !progress(share);
        return !isCancelled && fork->now() <= end + 2 * Lab::longestStride;
    });
    if (isCancelled)
        return std::unique_ptr<Lab>();
    if (const std::uint64_t same = countSameEvents(*fork->trace(), original, n); same < n)
        return text::programDiffers(same + 1);
    return fork;
}

} // namespace raft::cluster
