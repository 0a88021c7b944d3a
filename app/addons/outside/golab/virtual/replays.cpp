// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/virtual/replays.h"

#include "app/addons/outside/host/tr.h"
#include "raftcore/text/shellword.h"

#include <QRegularExpression>

namespace raft::outside {

namespace {

// A failure that strikes one run in three would pass for inevitable once in 81 times.
constexpr std::uint64_t forksPerMoment = 4;
// These narrow the moment to 0.4 % of the run, which is less than an election timeout in the longest tests.
constexpr int bisections = 8;

bool failsInEveryFork(const TestRunner& runner, const Trial& trial, Time at, bool needsMessages,
                      std::size_t jobs)
{
    std::uint64_t failures = 0;
    runner.runAll(
        forksPerMoment,
        [&](std::uint64_t number) {
            Trial fork = trial;
            fork.fork = {at, number + 1, needsMessages};
            return fork;
        },
        jobs,
        [&](const TestRun& run) -> TestRunner::Report {
            return [&failures, hasFailed = run.hasFailed()] {
                failures += hasFailed ? 1 : 0;
                return hasFailed;
            };
        });
    return failures == forksPerMoment;
}

std::optional<Time> timeOfViolation(const trace::TraceStore& run)
{
    std::optional<Time> time;
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        if (std::holds_alternative<trace::Violated>(event.body))
            time = event.t;
        return !time;
    });
    return time;
}

// Each test has a process of its own, so other tests that a script or the name selects change nothing.
QStringList selecting(const QString& test, QStringList command)
{
    static const QRegularExpression selection(QStringLiteral(R"(--?(test\.)?run(=.*)?)"));
    if (command.isEmpty())
        command = {QStringLiteral("go"), QStringLiteral("test")};
    if (command.value(1) != u"test" || (command.first() != u"go" && !command.first().endsWith(u"/go")))
        return command;
    QString pattern;
    for (qsizetype at = 0; (at = command.indexOf(selection)) >= 0;) {
        const QString flag = command.takeAt(at);
        pattern = flag.contains(u'=') || at == command.size() ? flag.section(u'=', 1) : command.takeAt(at);
    }
    const QString subtests = pattern.contains(u'/') ? pattern.mid(pattern.indexOf(u'/')) : QString();
    return command.first(2) + QStringList{QStringLiteral("-run"), test + subtests} + command.mid(2);
}

QString repeatArguments(const Options& options, const Trial& trial)
{
    QStringList words{QStringLiteral("--virtual"), QStringLiteral("--seed"), QString::number(trial.seed)};
    for (const auto& [theirs, standard] : options.fields)
        words << QStringLiteral("--field") << theirs + u'=' + standard;
    words << QStringLiteral("--") << selecting(trial.test, options.command);
    for (QString& word : words)
        word = shellWord(word);
    return words.join(u' ');
}

} // namespace

QString repeatCommand(const Options& options, const Trial& trial)
{
    return QStringLiteral("raftarium-cli tap ") + repeatArguments(options, trial);
}

bool markLostMoment(const TestRunner& runner, TestRun& failed, std::size_t jobs)
{
    if (!failed.repeats || !failed.store)
        return false;
    Trial trial = failed.trial;
    const std::optional<Time> violated = timeOfViolation(*failed.store); // A test goes on after that.
    // Under heavy delays, only the recording tells whether the tester's complaint counts.
    const bool needsMessages = violated || hasHeavyDelays(trial.seed);
    trial.hasProbes = violated.has_value(); // They must confirm it.
    Time open = failed.began, lost = open + violated.value_or(failed.store->lastTime());
    if (failsInEveryFork(runner, trial, open, needsMessages, jobs))
        return true;
    for (int step = 0; step < bisections; ++step) {
        const Time middle = open + (lost - open) / 2;
        (failsInEveryFork(runner, trial, middle, needsMessages, jobs) ? lost : open) = middle;
    }
    trial.lostAt = lost;
    trial.isReplay = true;
    if (TestRun marked = runner.run(trial); marked.hash == failed.hash)
        failed.store = std::move(marked.store);
    return false;
}

QStringList replayLines(const Options& options, const TestRun& failed, bool failsUnderAnySchedule)
{
    if (failed.result != TestRun::Result::Failed)
        return {};
    if (!failed.repeats)
        return {OutsideText::tr(
                    "This failure did not repeat under seed %1. The lab may range over a map with pointers "
                    "as keys, or read real input.")
                    .arg(failed.trial.seed)};
    QStringList lines;
    if (failsUnderAnySchedule)
        lines
            << OutsideText::tr("It also failed with all %1 other seeds that were tried.").arg(forksPerMoment);
    lines << OutsideText::tr("Repeat it: %1").arg(repeatCommand(options, failed.trial));
    if (failed.store)
        lines << OutsideText::tr("Watch it: %1")
                     .arg(QStringLiteral("raftarium --tap ") + repeatArguments(options, failed.trial));
    return lines;
}

} // namespace raft::outside
