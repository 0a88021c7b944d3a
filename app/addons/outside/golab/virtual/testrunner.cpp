// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/virtual/testrunner.h"

#include "app/addons/outside/golab/lockstep/rehearsal.h"
#include "app/addons/outside/golab/ownerror.h"
#include "app/addons/outside/golab/virtual/testrecorder.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/jobs/parallel.h"

#include <QDir>

#include <condition_variable>
#include <thread>

namespace raft::outside {

namespace {

// Removes a flag that "go test" has passed on as -test.NAME=VALUE, and returns its value.
QString takeTestFlag(QStringList& arguments, const QString& name)
{
    QString value;
    arguments.removeIf([&, prefix = QStringLiteral("-test.%1=").arg(name)](const QString& argument) {
        if (argument.startsWith(prefix))
            value = argument.mid(prefix.size());
        return argument.startsWith(prefix);
    });
    return value;
}

BlockingRun commandFor(const Trial& trial)
{
    // A test that runs writes at least once in each virtual second.
    constexpr std::chrono::seconds maxSilence{60};
    QStringList arguments = trial.program->arguments;
    const QString subtests = takeTestFlag(arguments, QStringLiteral("run"))
                                 .section(u'/', 1, -1, QString::SectionIncludeLeadingSep);
    QString timeout = takeTestFlag(arguments, QStringLiteral("timeout"));
    if (timeout.isEmpty() || timeout == u"0s")
        timeout = QStringLiteral("10m");
    BlockingRun command{QStringList{trial.program->path, QStringLiteral("-test.timeout=") + timeout,
                                    QStringLiteral("-test.run=^%1$%2").arg(trial.test, subtests)}
                            + arguments,
                        trial.program->directory, trial.program->environment};
    command.maxSilence = maxSilence;
    const auto set = [&](const char* name, auto value) {
        command.environment.insert(QLatin1String(name), QString::number(value));
    };
    set("RAFTARIUM_SEED", trial.seed);
    set("RAFTARIUM_DELAY", maxDelayOf(trial.seed).count());
    if (trial.fork) {
        set("RAFTARIUM_FORK_AT", trial.fork->at.count());
        set("RAFTARIUM_FORK_SEED", trial.fork->seed);
        set("RAFTARIUM_MUTE", trial.fork->needsMessages ? 0 : 1);
    }
    if (!command.environment.contains(QStringLiteral("RAFTARIUM_PROBES")))
        set("RAFTARIUM_PROBES", trial.hasProbes || trial.isReplay ? 1 : 0);
    set("GOGC", trial.isReplay ? 170 : 800); // Rare collections save a fifth of the time.
    command.environment.insert(QStringLiteral("GORACE"),
                               QStringLiteral("atexit_sleep_ms=0 ")
                                   + command.environment.value(QStringLiteral("GORACE")));
    return command;
}

} // namespace

Trial trialAt(const std::vector<Trial>& tests, std::uint64_t number)
{
    Trial trial = tests[number % tests.size()];
    trial.seed += number / tests.size();
    return trial;
}

// Different bugs need different delays. Odd seeds leave the tester's time limits in force.
Duration maxDelayOf(std::uint64_t seed)
{
    using namespace std::chrono_literals;
    constexpr std::array<Duration, 4> delays{300ms, 0ms, 20ms, 1ms};
    return delays[seed % delays.size()];
}

bool hasHeavyDelays(std::uint64_t seed)
{
    return seed % 2 == 0;
}

void TestRun::forEachPrintedLine(const std::function<void(const QString&)>& visit) const
{
    constexpr qint64 maxLine = 1 << 20;
    QFile file(output ? output->fileName() : QString());
    if (!output || !file.open(QIODevice::ReadOnly | QIODevice::Text))
        return;
    QByteArray line(maxLine, Qt::Uninitialized); // Qt would allocate this much for each line.
    for (qint64 size = 0; (size = file.readLine(line.data(), maxLine)) > 0;)
        visit(QString::fromUtf8(line.constData(), size).remove(u'\n'));
}

TestRunner::TestRunner(std::shared_ptr<const LabBuild> build, Options options, Program::Observers observers,
                       IsCanceled isCanceled)
    : m_build(std::move(build))
    , m_options(std::move(options))
    , m_observers(std::move(observers))
    , m_isCanceled(std::move(isCanceled))
{
    if (!m_options.lexicon)
        m_options.lexicon = rehearse(*m_build, m_options);
}

Result<std::vector<Trial>> TestRunner::selectedTests(bool hasProbes) const
{
    std::vector<Trial> trials;
    for (const TestProgram& program : m_build->programs) {
        QStringList arguments = program.arguments, output;
        const QString pattern = takeTestFlag(arguments, QStringLiteral("run")).section(u'/', 0, 0);
        const QString flag =
            QStringLiteral("-test.list=") + (pattern.isEmpty() ? QStringLiteral(".") : pattern);
        BlockingRun list{QStringList{program.path, flag} + arguments, program.directory, program.environment};
        list.onLine = [&](QByteArrayView line) { output << QString::fromUtf8(line); };
        const Result<BlockingRun::End> end = list.run(m_isCanceled);
        if (!end)
            return end.error();
        if (output.value(0).startsWith(u"flag provided but not defined"))
            return Error{
                OutsideText::tr("The tests know no option %1. If it is Raftarium's, put it before the --.")
                    .arg(output.first().section(u' ', -1))
                    .toStdString()};
        if (*end != BlockingRun::End::Succeeded)
            return Error{(OutsideText::tr("The tests could not be listed.") + u'\n' + output.join(u'\n'))
                             .toStdString()};
        static const QRegularExpression name(QStringLiteral(R"(^Test\w*$)"),
                                             QRegularExpression::UseUnicodePropertiesOption);
        for (const QString& test : output.filter(name))
            trials.push_back({.program = &program,
                              .test = test,
                              .seed = std::max<std::uint64_t>(m_options.seed, 1),
                              .hasProbes = hasProbes});
    }
    if (trials.empty())
        return Error{OutsideText::tr("The command selects no test.").toStdString()};
    return trials;
}

TestRun TestRunner::run(const Trial& trial) const
{
    return run(trial, m_isCanceled);
}

TestRun TestRunner::confirmed(TestRun run) const
{
    if (!run.hasFailed() && (!run.hasUnconfirmed || run.trial.hasProbes))
        return run;
    Trial trial = run.trial;
    trial.isReplay = true;
    TestRun replay = this->run(trial);
    if (replay.hash != run.hash)
        return run;
    replay.trial = run.trial;
    replay.output = run.output; // What the replay prints names files that are deleted.
    replay.repeats = true;
    return replay;
}

TestRun TestRunner::run(const Trial& trial, const IsCanceled& isCanceled) const
{
    const QTemporaryDir& scratch = m_build->scratch.directory();
    TestRun run{trial};
    run.output = std::make_shared<QTemporaryFile>(scratch.filePath(QStringLiteral("output-XXXXXX")));
    TestRecorder recorder(run, m_options, m_observers, m_build->seesPersister);
    BlockingRun command = commandFor(trial);
    command.errorFile = run.output->open() ? run.output->fileName() : QProcess::nullDevice();
    run.output->close();
    run.output->moveToThread(nullptr);
    if (trial.isReplay || trial.fork) // A failing tester leaves a web page there.
        command.environment.insert(QStringLiteral("TMPDIR"), scratch.path());
    // Of a fork, only the result counts. If the tester fails it and no delay can excuse that, its lines need no reading.
    constexpr qsizetype maxHeldBytes = 32 << 20;
    const bool mayStayUnread = trial.fork && !hasHeavyDelays(trial.seed);
    QByteArrayList held;
    qsizetype heldBytes = 0;
    const auto readHeld = [&] {
        for (const QByteArray& line : std::exchange(held, {}))
            recorder.read(line);
    };
    command.onLine = [&](QByteArrayView line) {
        heldBytes += line.size();
        if (mayStayUnread && heldBytes <= maxHeldBytes)
            return held.append(line.toByteArray());
        readHeld();
        recorder.read(line);
    };
    const Result<BlockingRun::End> end = command.run(isCanceled);
    if (end && *end == BlockingRun::End::Succeeded)
        readHeld();
    if (!end)
        run.notices << QString::fromStdString(end.error().message);
    else if (*end == BlockingRun::End::Silent)
        run.notices << OutsideText::tr(
                           "%1 was ended, because its virtual clock stood still for %2 s. It may be "
                           "computing, or waiting for real input. Run it without --virtual.")
                           .arg(trial.test)
                           .arg(command.maxSilence.count());
    recorder.conclude(end ? *end : BlockingRun::End::Failed);
    OwnErrorWatch watch;
    if (run.result == TestRun::Result::Failed)
        run.forEachPrintedLine([&](const QString& line) { watch.read(line); });
    if (run.ownError = watch.error(); !run.ownError.isEmpty()) {
        run.result = TestRun::Result::Excused;
        run.store.reset();
        run.notices << run.ownError;
    }
    return run;
}

void TestRunner::runAll(std::uint64_t count, const std::function<Trial(std::uint64_t)>& trial,
                        std::size_t jobs, const std::function<Report(TestRun)>& examine) const
{
    // While one test is slow, the reports of later ones wait, and may hold their recordings.
    const std::uint64_t maxAhead = 32 * jobs;
    std::mutex mutex;
    std::condition_variable changed;
    std::map<std::uint64_t, Report> reports; // empty for a run that was canceled
    std::uint64_t reported = 0;
    std::atomic<bool> isOver = false;
    const auto work = [&](std::uint64_t number) {
        std::unique_lock lock(mutex);
        changed.wait(lock, [&] { return isOver || number < reported + maxAhead; });
        if (isOver)
            return false;
        lock.unlock();
        const TestRun done = run(trial(number), [&] { return isOver || (m_isCanceled && m_isCanceled()); });
        Report report = done.result == TestRun::Result::Canceled ? nullptr : examine(done);
        lock.lock();
        reports.emplace(number, std::move(report));
        changed.notify_all();
        return true;
    };
    // The loop gets a thread of its own, because the caller's thread delivers the reports meanwhile.
    std::thread loop([&] { parallelFor(count, jobs, work); });
    for (std::unique_lock lock(mutex); !isOver && reported < count; changed.notify_all()) {
        changed.wait(lock, [&] { return reports.contains(reported); });
        const Report report = std::move(reports.extract(reported).mapped());
        lock.unlock();
        const bool goesOn = report && report();
        lock.lock();
        isOver = !goesOn;
        ++reported;
    }
    loop.join();
}

} // namespace raft::outside
