// SPDX-License-Identifier: MIT
#include "raftcore/outside/virtual/replays.h"

#include "raftcore/outside/tr.h"

#include <QRegularExpression>

namespace raft::outside {

namespace {

// A failure that strikes one run in three would pass for inevitable once in 81 times.
constexpr std::uint64_t forksPerMoment = 4;
// These narrow the moment to 0.4 % of the run, which is less than an election timeout in the longest tests.
constexpr int bisections = 8;

bool failsInEveryFork(const TestRunner& runner, const Trial& trial, Time at, std::size_t jobs)
{
    std::uint64_t failures = 0;
    runner.runAll(
        forksPerMoment,
        [&](std::uint64_t number) {
            Trial fork = trial;
            fork.fork = {at, number + 1};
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

QString shellWord(QString word)
{
    static const QRegularExpression plain(QStringLiteral(R"(\A[\w./=:,+-]+\z)"));
    return word.contains(plain) ? word : u'\'' + word.replace(u'\'', QStringLiteral(R"('\'')")) + u'\'';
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

} // namespace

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

Replayed replay(const TestRunner& runner, TestRun failed, bool forks, std::size_t jobs)
{
    Replayed result{std::move(failed)};
    Trial trial = result.run.trial;
    trial.isReplay = true;
    result.repeats =
        result.run.result == TestRun::Result::Failed && runner.run(trial).hash == result.run.hash;
    if (!result.repeats || !forks || !result.run.store)
        return result;
    trial.isReplay = false;
    Time open = result.run.began, lost = open + result.run.store->lastTime();
    result.failsUnderAnySchedule = failsInEveryFork(runner, trial, open, jobs);
    if (result.failsUnderAnySchedule)
        return result;
    for (int step = 0; step < bisections; ++step) {
        const Time middle = open + (lost - open) / 2;
        (failsInEveryFork(runner, trial, middle, jobs) ? lost : open) = middle;
    }
    trial.lostAt = lost;
    trial.isReplay = true;
    if (TestRun marked = runner.run(trial); marked.hash == result.run.hash) {
        result.run.store = std::move(marked.store);
        result.lostAt = lost - marked.began;
    }
    return result;
}

QStringList Replayed::sentences(const TestRunner& runner) const
{
    if (run.result != TestRun::Result::Failed)
        return {};
    if (!repeats)
        return {OutsideText::tr(
                    "This failure did not repeat under seed %1. The lab may range over a map with pointers "
                    "as keys, or read real input.")
                    .arg(run.trial.seed)};
    QStringList lines;
    if (failsUnderAnySchedule)
        lines << OutsideText::tr("It also failed in all %1 other schedules that were tried.")
                     .arg(forksPerMoment);
    if (lostAt)
        lines << OutsideText::tr(
                     "The run was lost by %1 s: all %2 forks from there failed too. The window opens at "
                     "that moment.")
                     .arg(std::chrono::duration<double>(*lostAt).count(), 0, 'f', 3)
                     .arg(forksPerMoment);
    const QString arguments = repeatArguments(runner.options(), run.trial);
    lines << OutsideText::tr("Repeat it: %1").arg(QStringLiteral("raftarium-cli tap ") + arguments);
    if (run.store)
        lines << OutsideText::tr("Watch it: %1").arg(QStringLiteral("raftarium --tap ") + arguments);
    return lines;
}

} // namespace raft::outside
