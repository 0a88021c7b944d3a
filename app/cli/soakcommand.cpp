// SPDX-License-Identifier: MIT
#include "app/cli/soakcommand.h"

#include "app/cli/banner.h"
#include "app/cli/commandfiles.h"
#include "app/cli/interrupt.h"
#include "app/cli/runoptions.h"
#include "app/cli/tr.h"
#include "app/cli/whytext.h"
#include "app/support/progress.h"
#include "raftcore/analysis/narration/narrator.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/jobs/parallel.h"
#include "raftcore/scenario/runner.h"
#include "raftcore/scenario/soak/asscenario.h"
#include "raftcore/scenario/soak/shrink.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/history.h"
#include "raftcore/trace/jsontext.h"
#include "raftcore/analysis/why/ending.h"
#include "raftcore/analysis/why/questions.h"
#include "raftcore/consensus/changedlines.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <algorithm>
#include <map>
#include <mutex>
#include <thread>

namespace cli {

using app::Usage;

using raft::Result;
namespace soak = raft::soak;

namespace {

struct SoakTr {
    Q_DECLARE_TR_FUNCTIONS(cli::soak)
};

struct SoakArguments {
    raft::cluster::LabOptions lab;
    raft::Duration length{60'000'000};
    std::uint64_t first = 1, last = 100; // seeds
    bool members = true, beyondModel = false, lostDisks = false;
    bool shrinks = true;
    QString scenario; // the file for what was found; empty = by the seed
    std::uint64_t jobs = 1;
    std::optional<soak::Goal> goal;
    std::optional<std::string> trace; // a file to record to what was found
    bool isQuiet = false;
    bool force = false;
};

// "100": that many; "20-99": those.
Result<std::pair<std::uint64_t, std::uint64_t>> parseSeeds(const QString& text)
{
    const QStringList ends = text.split(QLatin1Char('-'));
    constexpr std::uint64_t most = (std::uint64_t{1} << 53U) - 1;
    if (ends.size() == 1) {
        const auto count = parseNumber(text, 1, most);
        return count ? Result<std::pair<std::uint64_t, std::uint64_t>>({1, *count}) : count.error();
    }
    const auto first = parseNumber(ends.constFirst(), 1, most), last = parseNumber(ends.constLast(), 1, most);
    if (ends.size() != 2 || !first || !last || *first > *last)
        return error(SoakTr::tr("expected a number of seeds or a range such as 100-199, but found “%1”").arg(text));
    return std::pair{*first, *last};
}

std::vector<app::OptionGroup> soakGroups()
{
    app::OptionGroup tuning = tuningGroup();
    for (app::Option& option : tuning.more) {
        for (const auto& [name, value] : {std::pair("delay", "5ms"), {"jitter", "4ms"}, {"disk-latency", "2ms"}, {"snapshot-entries", "200"}}) {
            if (option.name == QLatin1String(name))
                option.byDefault = QLatin1String(value);
        }
    }
    return {clusterGroup({{QStringLiteral("for"), QStringLiteral("TIME"), Tr::tr("The length of each run."), QStringLiteral("60s")}}),
            {Tr::tr("Runs"),
             {{QStringLiteral("seeds"), QStringLiteral("N"), Tr::tr("A count, or a range such as 100-199."), QStringLiteral("100")},
              jobsOption(),
              {QStringLiteral("same-members"), {}, Tr::tr("Skip membership changes, transfers and snapshots.")},
              {QStringLiteral("beyond-model"), {},
               Tr::tr("Also inject faults outside Raft's fault model. Lying disks and large clock drift are examples. The violations they cause are not bugs.")},
              {QStringLiteral("lost-disks"), {},
               Tr::tr("Wipe disks while the membership changes. This replaces the usual faults, and --for defaults to 8s. Cannot be used with --beyond-model.")},
              {QStringLiteral("late-packets"), {},
               Tr::tr("Delay packets so that they cross a wipe, and deliver them. This implies --lost-disks.")}}},
            tuning,
            {Tr::tr("Output"),
             {{QStringLiteral("scenario"), QStringLiteral("FILE"), Tr::tr("Save the run that was found as this scenario. The default is found-SEED.json.")},
              {QStringLiteral("trace"), QStringLiteral("FILE"), Tr::tr("Record the run that was found.")},
              {QStringLiteral("no-shrink"), {}, Tr::tr("Do not shrink the run that was found.")},
              {QStringLiteral("quiet"), {}, Tr::tr("Do not show progress.")}},
             {forceOption()}}};
}

Result<SoakArguments> parseSoak(const QStringList& arguments, bool isSearch)
{
    app::CommandLine parser(isSearch ? searchUsage() : soakUsage());
    if (const auto read = parser.read(arguments); !read)
        return read.error();
    SoakArguments result;
    QStringList names = parser.positionalArguments();
    if (isSearch) {
        if (names.size() != 1)
            return error(SoakTr::tr("expected one goal, in quotes; raftarium-cli search --help shows examples"));
        auto goal = soak::parseGoal(names.takeFirst().toStdString());
        if (!goal)
            return goal.error();
        result.goal = std::move(*goal);
    }
    result.lab.delay = raft::Duration(5'000);
    result.lab.jitter = raft::Duration(4'000);
    result.lab.diskLatency = raft::Duration(2'000);
    result.lab.snapshotEntries = 200; // so that there are some
    result.lab.latePackets = parser.isSet(QStringLiteral("late-packets"));
    result.lostDisks = parser.isSet(QStringLiteral("lost-disks")) || result.lab.latePackets;
    if (result.lostDisks && parser.isSet(QStringLiteral("beyond-model")))
        return error(SoakTr::tr("--lost-disks cannot be combined with --beyond-model"));
    if (result.lostDisks)
        result.length = std::chrono::seconds(8);
    OptionReader reader(parser);
    readRun(reader, result.lab);
    reader.read(QStringLiteral("for"), result.length, app::parseDuration);
    std::pair<std::uint64_t, std::uint64_t> seeds{result.first, result.last};
    reader.read(QStringLiteral("seeds"), seeds, parseSeeds);
    reader.read(QStringLiteral("jobs"), result.jobs, [](const QString& text) { return parseNumber(text, 1, 256); });
    if (reader.problem())
        return *reader.problem();
    if (!parser.isSet(QStringLiteral("jobs")))
        result.jobs = std::max(1U, std::thread::hardware_concurrency());
    std::tie(result.first, result.last) = seeds;
    if (const auto fair = checkTimers(result.lab); !fair)
        return fair.error();
    if (const auto sound = raft::cluster::checkLab(result.lab); !sound)
        return sound.error();
    result.members = !parser.isSet(QStringLiteral("same-members"));
    result.beyondModel = parser.isSet(QStringLiteral("beyond-model"));
    result.shrinks = !parser.isSet(QStringLiteral("no-shrink"));
    result.scenario = parser.value(QStringLiteral("scenario"));
    if (parser.isSet(QStringLiteral("trace")))
        result.trace = parser.value(QStringLiteral("trace")).toStdString();
    result.force = isForced(parser);
    result.isQuiet = parser.isSet(QStringLiteral("quiet"));
    return result;
}

// All seeds, several at a time. What is found is that of the lowest seed, whatever was ready first.
class Seeds {
public:
    Seeds(const SoakArguments& arguments, Terminal& terminal)
        : m_arguments(arguments), m_terminal(terminal), m_summed(arguments.first - 1)
    {
    }

    void run()
    {
        m_clock.start();
        app::Progress progress(SoakTr::tr("Seeds"));
        raft::parallelFor(m_arguments.last - m_arguments.first + 1, m_arguments.jobs, [&](std::uint64_t k) {
            return !isInterrupted() && work(m_arguments.first + k, progress);
        });
    }

    struct Hit {
        std::uint64_t seed = 0;
        soak::Case of;
        soak::Outcome outcome; // that found something
        const soak::Found& found() const { return *outcome.found; }
    };
    const std::optional<Hit>& hit() const { return m_hit; }
    std::uint64_t undecided() const { return m_undecided; } // runs in which the linearizability check gave up

    // Of the seeds up to the one that was found: which others were ready by then depends on the machine.
    void summarize()
    {
        for (const auto& [seed, sums] : m_ready) {
            if (!m_hit || seed <= m_hit->seed)
                m_sums.add(sums);
        }
        m_ready.clear();
        m_terminal.line(SoakTr::tr("%1 seeds, %2 cluster seconds, %3 events, hash %4, in %5 s: %6 times real time, %7 events per second")
                            .arg(ui::text::of(m_sums.runs), QString::number(m_sums.clusterSeconds(), 'f', 0), ui::text::of(m_sums.events),
                                 QString::fromStdString(raft::trace::toHex16(m_sums.hash)), QString::number(seconds(), 'f', 1),
                                 QString::number(m_all.clusterSeconds() / seconds(), 'f', 0),
                                 QString::number(static_cast<double>(m_all.events) / seconds(), 'f', 0)));
    }

private:
    struct Sums {
        std::uint64_t runs = 0, events = 0, hash = 0;
        raft::Duration time{};
        void add(const Sums& other)
        {
            runs += other.runs;
            events += other.events;
            hash += other.hash;
            time += other.time;
        }
        double clusterSeconds() const { return static_cast<double>(time.count()) / 1e6; }
    };

    double seconds() const { return std::max(static_cast<double>(m_clock.nsecsElapsed()) / 1e9, 1e-9); }

    // Returns whether later seeds are still wanted.
    bool work(std::uint64_t seed, app::Progress& progress)
    {
        soak::Case of = m_arguments.lostDisks
            ? soak::lostDisksCaseOf(seed, m_arguments.lab, m_arguments.length, m_arguments.members)
            : soak::caseOf(seed, m_arguments.lab, m_arguments.length, m_arguments.members, m_arguments.beyondModel);
        soak::Outcome outcome = soak::run(of, m_arguments.goal ? &*m_arguments.goal : nullptr);
        const std::lock_guard lock(m_mutex);
        const Sums sums{1, outcome.events, outcome.hash * (2 * seed + 1), outcome.ended};
        m_all.add(sums);
        m_undecided += outcome.isUndecided ? 1U : 0U;
        m_ready.emplace(seed, sums);
        if (outcome.found && (!m_hit || seed < m_hit->seed))
            m_hit = Hit{seed, std::move(of), std::move(outcome)};
        sumUp();
        if (!m_arguments.isQuiet)
            progress.set(m_all.runs, m_arguments.last - m_arguments.first + 1);
        return !m_hit;
    }

    // Those before which no seed is missing: so none can be found any more that lies before them.
    void sumUp()
    {
        for (auto first = m_ready.begin(); first != m_ready.end() && first->first == m_summed + 1; first = m_ready.erase(first)) {
            if (m_hit && first->first > m_hit->seed)
                return;
            m_sums.add(first->second);
            ++m_summed;
        }
    }

    const SoakArguments& m_arguments;
    Terminal& m_terminal;
    QElapsedTimer m_clock;
    std::mutex m_mutex;
    Sums m_all;                            // of every run
    Sums m_sums;                           // of the seeds up to m_summed
    std::uint64_t m_summed;
    std::map<std::uint64_t, Sums> m_ready; // of later seeds
    std::optional<Hit> m_hit;
    std::uint64_t m_undecided = 0;
};

void tell(Terminal& terminal, const Seeds::Hit& hit)
{
    terminal.line(SoakTr::tr("Seed %1: %2 at %3, event %4 (operations: %5, nodes: %6)")
                      .arg(ui::text::of(hit.of.lab.seed), QString::fromStdString(hit.found().code.empty() ? hit.found().what : hit.found().what + " (" + hit.found().code + ")"),
                           ui::text::clock(hit.found().at), ui::text::of(hit.found().event), ui::text::of(hit.of.operations.size()),
                           ui::text::of(hit.of.lab.nodes)));
}

void makeSmall(Terminal& terminal, const SoakArguments& arguments, Seeds::Hit& hit)
{
    constexpr std::uint64_t mostTries = 2'000;
    app::Progress progress(SoakTr::tr("Shrinking, run"));
    const auto report = [&](std::uint64_t tries, std::size_t) {
        if (!arguments.isQuiet)
            progress.set(tries, 0);
        return !isInterrupted();
    };
    soak::Shrunk shrunk = soak::shrink(hit.of, hit.found(), arguments.goal ? &*arguments.goal : nullptr, mostTries, report);
    terminal.line(SoakTr::tr("Shrunk in %1 runs (operations: %2, nodes: %3, cluster time: %4):")
                      .arg(ui::text::of(shrunk.tries), ui::text::of(shrunk.smallest.operations.size()), ui::text::of(shrunk.smallest.lab.nodes),
                           ui::text::clock(shrunk.outcome ? shrunk.outcome->ended : shrunk.smallest.length)));
    hit.of = std::move(shrunk.smallest);
    if (shrunk.outcome)
        hit.outcome = std::move(*shrunk.outcome);
    tell(terminal, hit);
}

// A cluster that has a leader but does not settle is held up by a node that the liveness monitor names.
void tellWhyNotLive(Terminal& terminal, const soak::Found& found, const raft::cluster::Lab& lab)
{
    raft::trace::History history(lab.trace());
    const raft::trace::ClusterState& state = history.walkTo(lab.trace()->size());
    auto question = ui::why::questionIfStuck(state, lab.now(), lab.trace());
    if (!question) {
        const ui::Subject subject = found.nodes.empty() ? ui::Subject() : ui::NodeRef{found.nodes.front()};
        const raft::index::RunIndex index = ui::indexOf(*lab.trace());
        const ui::why::Evidence evidence(state, lab.now(), *lab.trace(), index);
        question = ui::why::questionsFor(subject, evidence).front();
        if (question->ask == ui::why::Ask::Term) // Nothing is wrong with that node.
            question = ui::why::questionsFor({}, evidence).front();
    }
    tellWhyStuck(terminal, question, state, lab.now(), *lab.trace());
}

void tellViolation(Terminal& terminal, const soak::Found& found, const std::vector<raft::trace::Violated>& violations)
{
    const auto violated = std::ranges::find_if(violations, [&](const auto& each) { return each.why.code == found.code; });
    if (violated != violations.end())
        terminal.line(ui::Narrator().tell({found.event, found.at, raft::NodeId(), *violated}).line());
}

// As a scenario, which is tried at once: whoever opens the file must see what was found.
int keep(Terminal& terminal, const SoakArguments& arguments, const Seeds::Hit& hit)
{
    const QString path = arguments.scenario.isEmpty() ? unusedName(QStringLiteral("found-%1").arg(hit.seed), QStringLiteral(".json")) : arguments.scenario;
    const auto scenario = soak::asScenario(hit.of, hit.outcome, arguments.goal ? &*arguments.goal : nullptr);
    if (const auto saved = raft::scenario::save(path.toStdString(), scenario); !saved) {
        Terminal::problem(QString::fromStdString(saved.error().message));
        return 3;
    }
    terminal.line(SoakTr::tr("Saved as a scenario: %1").arg(path));
    const auto reserved = raft::files::Reservation::forOutput(path.toStdString()); // --trace may name found-SEED.json
    const auto read = raft::scenario::fromJson(raft::scenario::toJson(scenario), path.toStdString());
    auto played = read ? raft::scenario::run(*read) : raft::Result<raft::scenario::Run>(read.error());
    if (!played || !played->report.passed()) {
        const auto& failures = played ? played->report.failures : std::vector<raft::scenario::Failure>();
        const std::string why = !played ? played.error().message : failures.front().message;
        Terminal::problem(SoakTr::tr("the scenario does not reproduce the result: %1").arg(QString::fromStdString(why)));
        return 3;
    }
    if (hit.found().what == "violates " + std::string(toString(raft::trace::Property::Liveness)))
        tellWhyNotLive(terminal, hit.found(), *played->lab);
    else
        tellViolation(terminal, hit.found(), played->report.violations);
    terminal.line(SoakTr::tr("Open it in the window, or run: raftarium-cli scenario run %1").arg(path));
    if (!arguments.trace)
        return 0;
    played->lab->runUntil(played->lab->now() + raft::Duration(200'000)); // what comes of it
    if (const auto saved = raft::trace::saveFile(*arguments.trace, *played->lab->trace()); !saved) {
        Terminal::problem(QString::fromStdString(saved.error().message));
        return 3;
    }
    terminal.line(SoakTr::tr("Recorded to %1").arg(QString::fromStdString(*arguments.trace)));
    return 0;
}

int runSeeds(const QStringList& arguments, bool isSearch)
{
    auto parsed = parseSoak(arguments, isSearch);
    if (!parsed) {
        Terminal::problem(QString::fromStdString(parsed.error().message));
        return 2;
    }
    CommandFiles files(parsed->force);
    if (!parsed->scenario.isEmpty())
        files.addOutput(parsed->scenario.toStdString());
    files.addOutput(parsed->trace);
    if (const int code = files.check(); code != 0)
        return code;
    watchForInterrupt();
    Terminal terminal(Style::Plain, false);
    std::vector<std::string> off;
    for (const raft::Rule rule : raft::deviationsOf(parsed->lab.rules))
        off.emplace_back(toString(rule));
    for (const QString& line : rulesOffBanner(off))
        terminal.line(line);
    Seeds seeds(*parsed, terminal);
    seeds.run();
    seeds.summarize();
    if (!seeds.hit()) {
        if (isInterrupted()) {
            Terminal::problem(SoakTr::tr("interrupted: not all seeds were tried"));
            return 3;
        }
        if (isSearch)
            terminal.line(SoakTr::tr("Not found."));
        else if (seeds.undecided() > 0)
            terminal.line(SoakTr::tr("No bug was found. Runs in which linearizability could not be decided for every key: %1").arg(ui::text::of(seeds.undecided())));
        else
            terminal.line(SoakTr::tr("Every property held in every run."));
        return isSearch ? 1 : 0;
    }
    Seeds::Hit hit = *seeds.hit();
    tell(terminal, hit);
    if (parsed->shrinks)
        makeSmall(terminal, *parsed, hit);
    if (const int failed = keep(terminal, *parsed, hit); failed != 0)
        return failed;
    return isSearch ? 0 : 1;
}

} // namespace

Usage soakUsage()
{
    return {
        QStringLiteral("raftarium-cli soak"),
        {},
        Tr::tr("Test many seeds with random faults."),
        Tr::tr("Every property is checked after every event. The soak stops at the first seed that fails, "
               "shrinks that run, saves it as a scenario, and exits with code 1.\nEach run ends by healing a "
               "random majority, which must elect a leader, commit, converge and become stable."),
        soakGroups(),
        {QStringLiteral("raftarium-cli soak --seeds 10 --for 10s"),
         QStringLiteral("raftarium-cli soak --seeds 100-104 --nodes 3 --for 10s --rules figure-2"),
         QStringLiteral("raftarium-cli soak --seeds 5 --lost-disks")}};
}

Usage searchUsage()
{
    QStringList goals;
    for (const std::string& example : soak::goalExamples())
        goals << QString::fromStdString(example);
    return {QStringLiteral("raftarium-cli search"),
            QStringLiteral("GOAL"),
            Tr::tr("Find a run that reaches a goal."),
            Tr::tr("Seeds with random faults run until one does; that run is shrunk and saved as a scenario. "
                   "The exit code is 1 if none does. Example goals: %1.")
                .arg(goals.join(u"; ")),
            soakGroups(),
            {QStringLiteral("raftarium-cli search 'two leaders at once' --for 10s"),
             QStringLiteral("raftarium-cli search 'a split vote' --rules figure-2 --scenario split.json"),
             QStringLiteral("raftarium-cli search 'a violation' --rule-off electionRestriction --no-shrink")},
            goals};
}

int runSoak(const QStringList& arguments) { return runSeeds(arguments, false); }
int runSearch(const QStringList& arguments) { return runSeeds(arguments, true); }

} // namespace cli
