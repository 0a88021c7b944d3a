// SPDX-License-Identifier: MIT
#include "raftcore/cluster/lab/changedrun.h"

#include "raftcore/cluster/lab/checkpoints.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/cluster/lab/replaytexts.h"

#include <algorithm>
#include <cassert>
#include <utility>

namespace raft::cluster {

namespace {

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

bool goesOn(const ChangedRunOptions& options, Time now)
{
    const Time end = std::max(options.until, Time(1));
    return !options.progress
        || options.progress(static_cast<double>(now.count()) / static_cast<double>(end.count()));
}

// Takes a Lab from the fork to the end of a changed run.
class ChangePlayer {
public:
    ChangePlayer(Lab& lab, const RunChange& change, const ChangedRunOptions& options)
        : m_lab(lab)
        , m_change(change)
        , m_options(options)
        , m_isLuckDue(options.luck.seed != 0)
    { }

    // False means cancelled.
    bool play(const std::vector<Command>& repairs, std::vector<RecordedCommand> commands)
    {
        changeLuckBy(m_lab.now());
        changeSettings();
        watch();
        for (const Command& repair : repairs)
            (void)m_lab.give(repair);
        for (RecordedCommand& each : commands) {
            const bool isLeftOut = std::ranges::contains(m_change.without, each.n);
            if (!isLeftOut && each.at <= m_options.until && !undoes(each.command, m_change))
                giveAgain(each);
        }
        const Time end = std::max(m_options.until, m_lab.now());
        changeLuckBy(end);
        runTo(end, ~std::uint64_t{0}, 0);
        return !m_isCancelled;
    }

private:
    void watch() const
    {
        if (m_options.watch)
            m_options.watch(m_lab);
    }

    void changeLuckBy(Time time)
    {
        if (!m_isLuckDue || m_options.luck.from > time)
            return;
        m_isLuckDue = false;
        if (m_options.luck.from > m_lab.now())
            runTo(m_options.luck.from, 0, 0);
        m_lab.core().changeLuck(m_options.luck.seed);
    }

    void changeSettings()
    {
        for (const Rule rule : m_change.with)
            (void)m_lab.give(command::SetRule{rule, true, {}});
        for (const Rule rule : m_change.off)
            (void)m_lab.give(command::SetRule{rule, false, {}});
        if (command::Tune tune; m_change.timers != TimerChange()) {
            tune.only = setTimers(m_change.timers, tune.tuning);
            (void)m_lab.give(tune);
        }
    }

    void giveAgain(RecordedCommand& recorded)
    {
        if (auto* tune = std::get_if<command::Tune>(&recorded.command))
            setTimers(m_change.timers, tune->tuning);
        changeLuckBy(recorded.at);
        runTo(recorded.at, recorded.after, recorded.earlier);
        // Once the runs are out of step, a packet's number means another packet.
        const bool isOfOnePacket = holdsAny<command::HandlePacket, command::ReplayPacket>(recorded.command);
        if (!isOfOnePacket || m_lab.core().taken() == recorded.after)
            (void)m_lab.give(recorded.command);
        if (const auto fault = faultBegunBy(recorded.command);
            fault && std::ranges::contains(m_change.disarmed, recorded.n))
            (void)m_lab.give(command::HealSame{*fault});
        watch();
    }

    // At the instant of a command, the counts of queue items and of events tell what came before it.
    void runTo(Time time, std::uint64_t taken, std::uint64_t earlier)
    {
        const auto isEarly = [&] {
            return m_lab.core().taken() < taken || (m_lab.core().taken() != taken && isAnyNodeStarting(m_lab))
                || m_lab.trace()->size() + 1 - m_lab.trace()->firstAtOrAfter(time) < earlier;
        };
        if (m_lab.program() != nullptr && !m_isCancelled) {
            m_lab.runUntil(std::max(m_lab.now(), time) - Duration(1),
                           [this] { return m_isCancelled = !goesOn(m_options, m_lab.now()); });
            m_lab.moveTo(time);
        }
        for (auto next = m_lab.nextTime();
             !m_isCancelled && next && (*next < time || (*next == time && isEarly()));
             next = m_lab.nextTime()) {
            m_lab.step();
            watch();
            m_isCancelled = m_lab.steps() % 4'096 == 0 && !goesOn(m_options, m_lab.now());
        }
        m_lab.moveTo(time);
    }

    Lab& m_lab;
    const RunChange& m_change;
    const ChangedRunOptions& m_options;
    bool m_isLuckDue;
    bool m_isCancelled = false;
};

} // namespace

Result<std::unique_ptr<Lab>> runChanged(const trace::TraceStore& run, const RunChange& change,
                                        ChangedRunOptions options)
{
    Rebuilt rebuilt = options.ofProgram != nullptr
        ? startedAgain(*options.ofProgram, std::move(options.observers))
        : rebuildLab(run, std::max(change.fork, endOfStartup(run)), std::move(options.observers),
                     [&](double /*share*/) { return goesOn(options, {}); });
    if (!rebuilt.lab && rebuilt.report.verdict != ReplayReport::Verdict::Cancelled)
        return Error{rebuilt.report.reason};
    if (!rebuilt.lab)
        return std::unique_ptr<Lab>();
    const std::uint64_t fork = rebuilt.lab->trace()->size();
    CommandLog log;
    log.catchUp(run, std::max(fork, change.last));
    if (!ChangePlayer(*rebuilt.lab, change, options)
             .play(log.repairsFor(change, fork), log.between(fork, change.last)))
        rebuilt.lab.reset();
    return std::move(rebuilt.lab);
}

Result<std::unique_ptr<Lab>> runChanged(Checkpoints& run, const RunChange& change,
                                        const ChangedRunOptions& options)
{
    assert(options.observers.empty() && options.ofProgram == nullptr);
    auto made = run.labAt(std::max(change.fork, endOfStartup(run.run())),
                          [&](double /*share*/) { return goesOn(options, {}); });
    if (!made || !*made)
        return made;
    const std::uint64_t fork = (*made)->trace()->size();
    if (!ChangePlayer(**made, change, options)
             .play(run.repairsFor(change, fork), run.commandsBetween(fork, change.last)))
        made->reset();
    return made;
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
    CommandLog log;
    log.catchUp(run, last);
    for (const RecordedCommand& each : log.between(0, last)) {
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
