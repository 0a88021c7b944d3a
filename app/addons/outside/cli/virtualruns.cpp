// SPDX-License-Identifier: MIT
// Runs a lab's tests in virtual time, under one seed or many.
#include "app/addons/outside/cli/failuregroups.h"
#include "app/addons/outside/cli/followedcluster.h"
#include "app/addons/outside/cli/outsiderun.h"
#include "app/addons/outside/golab/gooutput.h"
#include "app/addons/outside/golab/virtual/replays.h"
#include "app/cli/commandfiles.h"
#include "app/cli/interrupt.h"
#include "app/cli/tr.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/trace/file.h"

namespace cli {

namespace {

using raft::outside::TestRun;

class VirtualRuns {
public:
    VirtualRuns(const OutsideArguments& arguments, const raft::outside::TestRunner& runner)
        : m_arguments(arguments)
        , m_runner(runner)
        , m_terminal(arguments.show.style, false)
    { }

    int run(const std::vector<raft::outside::Trial>& tests)
    {
        m_testsPerSeed = tests.size();
        m_total = tests.size() * (m_arguments.runs > 0 ? m_arguments.runs : m_arguments.program.attempts);
        m_runner.runAll(
            m_total, [&](std::uint64_t number) { return raft::outside::trialAt(tests, number); },
            m_arguments.jobs, [this](TestRun run) { return examine(std::move(run)); });
        m_progress.reset();
        m_groups.finish();
        const bool isSaved = saveTrace();
        printSummary();
        if (!m_failedSeeds.empty())
            return 1;
        return isSaved && m_finished > 0 && !m_hasOwnError ? 0 : 3;
    }

private:
    bool isSearch() const { return m_arguments.runs > 0 || m_arguments.program.untilFailure; }

    // On a worker's thread. A test can pass although its recording shows a mistake.
    raft::outside::TestRunner::Report examine(TestRun run)
    {
        run = m_runner.confirmed(std::move(run));
        Diagnosis diagnosis;
        if (run.store && run.result != TestRun::Result::Excused)
            diagnosis = diagnoseEnded(*run.store);
        if (!run.hasFailed() && !m_arguments.show.trace)
            run.store.reset();
        return [this, run, diagnosis] { return report(run, diagnosis); };
    }

    bool report(const TestRun& run, const Diagnosis& diagnosis)
    {
        if (!run.ownError.isEmpty()) {
            Terminal::problem(run.ownError);
            m_hasOwnError = true;
            return false;
        }
        m_progress->set(++m_finished, m_total);
        m_duration += run.duration;
        m_hasOwnError = m_hasOwnError || run.result == TestRun::Result::Stalled;
        m_excused += run.result == TestRun::Result::Excused ? 1 : 0;
        if (!isSearch())
            echo(run);
        for (const QString& notice : run.notices) {
            if (m_noticed.insert(notice.section(u'{', 0, 0)).second)
                Terminal::problem(notice);
        }
        if (m_failedTests == 0 && run.store)
            m_traced = run.store;
        if (run.hasFailed())
            addFailure(run, diagnosis);
        else if (isNewRemark(run, diagnosis))
            tell(diagnosis, {Tr::tr("Run it again: %1").arg(repeatCommand(m_runner.options(), run.trial))});
        return !run.hasFailed() || !m_arguments.program.untilFailure;
    }

    // One mistake or misreading shows in many tests that pass, and is printed once.
    bool isNewRemark(const TestRun& run, const Diagnosis& diagnosis)
    {
        if (!diagnosis.findings.empty())
            return m_noticed.insert(QString::fromStdString(diagnosis.findings[0].code)).second;
        return run.hasUnconfirmed && !diagnosis.lines.isEmpty() && !std::exchange(m_hasWarned, true);
    }

    void echo(const TestRun& run)
    {
        if (m_arguments.show.quiet || m_terminal.isJson())
            return;
        raft::outside::GoOutput output;
        run.forEachPrintedLine([&](const QString& line) {
            const bool isNoise = output.read(line).isNoise && !m_arguments.show.verbose;
            if (!isNoise && line != u"PASS" && line != u"FAIL") // The summary says that once for all tests.
                app::console::print(line + u'\n');
        });
    }

    void tell(Diagnosis diagnosis, const QStringList& more)
    {
        for (const QString& line : more)
            diagnosis.lines << app::console::oneLine(line);
        if (!m_arguments.show.quiet || !isSearch())
            printDiagnosis(m_terminal, diagnosis);
    }

    void addFailure(TestRun run, Diagnosis diagnosis)
    {
        const bool isFirst = m_failedTests++ == 0;
        m_failedSeeds.insert(run.trial.seed);
        if (!run.store)
            diagnosis.lines = {Tr::tr("%1 failed outside a cluster.").arg(run.trial.test)};
        FailureGroups::Group& group = m_groups.add(run.trial.test, diagnosis, run.store != nullptr);
        if (isSearch() && group.count > 1)
            return;
        // Forks cost some dozen runs. Whoever repeats a failure by its seed wants its output soon.
        const bool forks = isSearch() || (isFirst && m_arguments.program.seed == 0);
        const auto unmarked = run.store;
        const bool failsAlways = forks && markLostMoment(m_runner, run, m_arguments.jobs);
        if (isInterrupted())
            return tell(diagnosis, {});
        if (run.store != unmarked) // The mark has moved the numbers of later events.
            diagnosis = diagnoseEnded(*run.store);
        if (group.count == 1) {
            group.diagnosis = diagnosis;
            group.seed = run.trial.seed;
            if (run.repeats)
                group.repeat = repeatCommand(m_runner.options(), run.trial);
        }
        if (isFirst && run.store)
            m_traced = run.store;
        if (isSearch() && run.store && !m_arguments.show.trace)
            group.record(run.store);
        tell(diagnosis, replayLines(m_runner.options(), run, failsAlways));
        m_terminal.line({});
    }

    bool saveTrace()
    {
        if (!m_arguments.show.trace || !m_traced)
            return true;
        const auto saved = raft::trace::saveFile(*m_arguments.show.trace, *m_traced);
        if (saved)
            m_terminal.line(app::console::oneLine(Tr::tr("Recorded %1 to %2")
                                                      .arg(QString::fromStdString(m_traced->header().cluster),
                                                           QString::fromStdString(*m_arguments.show.trace))));
        else
            Terminal::problem(QString::fromStdString(saved.error().message));
        return static_cast<bool>(saved);
    }

    void printSummary()
    {
        const std::uint64_t runs = (m_finished + m_testsPerSeed - 1) / m_testsPerSeed;
        if (m_terminal.isJson())
            return m_groups.printJson(runs, m_failedSeeds.size());
        if (isSearch())
            m_groups.printTable(m_terminal, runs, m_failedSeeds.size());
        else
            m_terminal.line(Tr::tr("Tests: %1, failed: %2. They took %3 s of virtual time.")
                                .arg(m_finished)
                                .arg(m_failedTests)
                                .arg(std::chrono::round<std::chrono::seconds>(m_duration).count()));
        if (m_finished < m_total && isInterrupted())
            m_terminal.line(Tr::tr("Stopped before all tests had run."));
        if (m_excused > 0)
            m_terminal.line(Tr::tr("Too slow under the long delays of an even seed, and so not counted: %1.")
                                .arg(m_excused));
        if (m_failedTests == 0 && m_finished == m_total)
            m_terminal.line(
                Tr::tr("Computing takes no time here, so run the tests in real time too before you submit."));
    }

    const OutsideArguments& m_arguments;
    const raft::outside::TestRunner& m_runner;
    Terminal m_terminal;
    std::optional<app::Progress> m_progress{std::in_place, Tr::tr("Tests")};
    FailureGroups m_groups;
    std::shared_ptr<const raft::trace::TraceStore> m_traced; // the first run that failed, or else the last
    std::set<QString> m_noticed;
    std::set<std::uint64_t> m_failedSeeds;
    std::uint64_t m_testsPerSeed = 1, m_total = 0, m_finished = 0, m_failedTests = 0, m_excused = 0;
    raft::Duration m_duration{};
    bool m_hasOwnError = false, m_hasWarned = false;
};

} // namespace

void suggestVirtualTime(Terminal& terminal)
{
    terminal.line(Tr::tr("With --virtual, the tests take seconds, and each failure can be repeated."));
}

std::optional<int> runInVirtualTime(const OutsideArguments& arguments)
{
    watchForInterrupt();
    const auto build = raft::outside::buildVirtual(arguments.program, isInterrupted);
    if (!build)
        return reportFileProblem(build.error(), 3);
    if (!(*build)->misfit.isEmpty()) {
        Terminal::problem((*build)->misfit);
        return std::nullopt;
    }
    if (!(*build)->notice.isEmpty())
        Terminal::problem((*build)->notice);
    const raft::outside::TestRunner runner(*build, arguments.program, raft::scenario::monitors,
                                           isInterrupted);
    const auto tests = runner.selectedTests(arguments.show.trace.has_value());
    return tests ? VirtualRuns(arguments, runner).run(*tests) : reportFileProblem(tests.error(), 3);
}

} // namespace cli
