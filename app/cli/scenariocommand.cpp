// SPDX-License-Identifier: MIT
#include "app/cli/scenariocommand.h"

#include "app/cli/commandfiles.h"
#include "app/cli/terminal.h"
#include "app/cli/values.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/cluster/commands/commandcodec.h"
#include "raftcore/cluster/live/livecluster.h"
#include "raftcore/platform/paths.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/course.h"
#include "raftcore/teaching/course/review.h"
#include "raftcore/files/output.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/monitorobserver.h"
#include "raftcore/scenario/player.h"
#include "raftcore/scenario/positionlesson.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/jsontext.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <algorithm>
#include <filesystem>

namespace cli {

using app::Usage;

using raft::Result;
using raft::scenario::Report;
using raft::scenario::Scenario;

namespace {

struct ScenarioTr {
    Q_DECLARE_TR_FUNCTIONS(cli::scenario)
};

struct Wanted {
    std::vector<Scenario> scenarios;
    QStringList variants; // empty = all
    std::optional<std::string> junit, trace;
    bool json = false, live = false, quiet = false, force = false;
};

QString qstring(const std::string& text)
{
    return app::console::oneLine(QString::fromStdString(text));
}

int list(const std::vector<raft::scenario::Shipped>& scenarios)
{
    for (const raft::scenario::Shipped& each : scenarios) {
        const auto scenario = raft::scenario::find(each.name);
        if (!scenario) {
            Terminal::problem(qstring(scenario.error().message));
            return 2;
        }
        QStringList variants;
        for (const std::string& variant : scenario->variantNames())
            variants << qstring(variant);
        print(QStringLiteral("%1  %2  %3  (%4)\n").arg(qstring(each.name), -28).arg(qstring(raft::scenario::numberOf(each.name)), -4).arg(qstring(scenario->title), variants.join(QStringLiteral(", "))));
    }
    return 0;
}

// The files beside it, which tell it in other languages.
bool checkLanguages(const Scenario& scenario)
{
    const auto all = static_cast<int>(raft::scenario::textsIn(scenario).size());
    bool isSound = true;
    for (const std::string& language : raft::scenario::languagesBeside(scenario)) {
        const auto texts = raft::scenario::textsBeside(scenario, {language});
        if (texts)
            print(ScenarioTr::tr("  %1: %2 of %n texts", "language, how many are translated", all).arg(qstring(language)).arg(texts->size()) + QLatin1Char('\n'));
        else
            Terminal::problem(qstring(texts.error().message));
        isSound = isSound && texts;
    }
    return isSound;
}

// Such a file still runs, and may be meant to show what goes wrong.
void warnOfImpossibleStart(const QString& file, const Scenario& scenario)
{
    QStringList warned;
    for (const std::string& variant : scenario.variantNames()) {
        const auto objection = raft::scenario::objectionToDisks(*scenario.clusterOf(variant));
        if (!objection || warned.contains(objection->toText()))
            continue;
        warned << objection->toText();
        const QString place = variant == raft::scenario::standard ? file : QStringLiteral("%1 [%2]").arg(file, qstring(variant));
        Terminal::problem(ScenarioTr::tr("%1: warning: Raft cannot produce the disks with which this scenario begins, so safety may be violated. %2").arg(place, warned.last()));
    }
}

bool checkScenario(const QString& file, const Scenario& scenario, bool findsShortcuts)
{
    print(ScenarioTr::tr("%1: a scenario of %n steps", nullptr, static_cast<int>(scenario.steps.size())).arg(file) + QLatin1Char('\n'));
    const bool isTranslated = checkLanguages(scenario);
    warnOfImpossibleStart(file, scenario);
    const auto [problems, warnings] = raft::course::reviewOf(scenario);
    for (const std::string& warning : warnings)
        Terminal::problem(ScenarioTr::tr("%1: warning: %2").arg(file, qstring(warning)));
    for (const std::string& problem : problems)
        Terminal::problem(file + QStringLiteral(": ") + qstring(problem));
    if (const auto& task = scenario.exercise; task && problems.empty() && (!task->solution.empty() || !task->solutionSchedule.empty()))
        print((task->seedByStudent ? ScenarioTr::tr("  the solution works for 200 student IDs") : ScenarioTr::tr("  the solution works")) + QLatin1Char('\n'));
    constexpr std::size_t mostShown = 10;
    const auto shortcuts = findsShortcuts ? raft::course::shortcutsOf(scenario) : std::vector<std::vector<raft::cluster::Command>>();
    for (std::size_t i = 0; i < std::min(shortcuts.size(), mostShown); ++i) {
        QStringList moves;
        for (const raft::cluster::Command& move : shortcuts[i])
            moves << qstring(raft::cluster::toJson(move));
        print(ScenarioTr::tr("  solved at the start by %1").arg(moves.join(u' ')) + QLatin1Char('\n'));
    }
    return isTranslated && problems.empty();
}

int check(const QStringList& files, bool findsShortcuts)
{
    bool isFine = true;
    for (const QString& file : files) {
        std::vector<std::string> problems;
        if (!raft::course::isCourse(file.toStdString())) {
            const auto scenario = raft::scenario::find(file.toStdString());
            isFine = scenario && checkScenario(file, *scenario, findsShortcuts) && isFine;
            if (!scenario)
                problems = {scenario.error().message};
        } else if (const auto course = raft::course::loadCourse(file.toStdString())) {
            problems = course->problems;
            for (const raft::course::Chapter& chapter : course->chapters) {
                for (const raft::course::Lesson& lesson : chapter.lessons)
                    isFine = checkScenario(qstring(lesson.id), lesson.scenario, findsShortcuts) && isFine;
            }
        } else {
            problems = {course.error().message};
        }
        for (const std::string& problem : problems)
            Terminal::problem(qstring(problem));
        isFine = isFine && problems.empty();
    }
    return isFine ? 0 : 2;
}

void tell(const Report& report, bool quiet)
{
    print(QStringLiteral("%1 [%2] %3\n").arg(qstring(report.title), qstring(report.variant), report.passed() ? ScenarioTr::tr("passed") : ScenarioTr::tr("FAILED")));
    if (!quiet) {
        for (const raft::scenario::Moment& moment : report.moments) {
            if (moment.caption.empty())
                continue; // a question for somebody who watches
            print(QStringLiteral("  %1  %2\n").arg(ui::text::clock(moment.at), qstring(raft::scenario::filled(moment.caption, moment.names))));
        }
        if (report.passed() && !report.moral.empty())
            print(ScenarioTr::tr("  Takeaway: %1").arg(qstring(report.moral)) + QLatin1Char('\n'));
        QSet<QString> printed;
        for (const raft::trace::Violated& violated : report.violations) {
            const QString form = violated.assumption ? ScenarioTr::tr("  violation (an assumption was broken): %1 (%2)") : ScenarioTr::tr("  violation: %1 (%2)");
            const QString line = form.arg(qstring(std::string(raft::trace::toString(violated.property))), qstring(violated.why.code));
            if (!printed.contains(line))
                print(*printed.insert(line) + QLatin1Char('\n'));
        }
        print(ScenarioTr::tr("  %1 events, hash %2").arg(ui::text::of(report.events), qstring(raft::trace::toHex16(report.hash))) + QLatin1Char('\n'));
    }
    for (const raft::scenario::Failure& failure : report.failures) {
        const QString place = failure.line == 0 ? QString() : ScenarioTr::tr("line %1: ").arg(failure.line);
        Terminal::problem(qstring(report.scenario) + QStringLiteral(": ") + place + qstring(failure.message));
    }
}

// Over real sockets, at the pace of a wall clock.
Result<Report> runLive(const Scenario& scenario, const std::string& variant, std::shared_ptr<const raft::trace::TraceStore>& trace)
{
    auto player = raft::scenario::ScenarioPlayer::forLive(scenario, variant);
    if (!player)
        return player.error();
    raft::cluster::LiveOptions options;
    static_cast<raft::cluster::ClusterOptions&>(options) = (*player)->options();
    options.durable = false;
    options.rate = 1;
    auto cluster = raft::cluster::LiveCluster::create(options, raft::scenario::monitors());
    if (!cluster)
        return cluster.error();
    QEventLoop loop;
    // Queued: a scenario that waits for nothing is over before the loop begins.
    QObject::connect(player->get(), &raft::scenario::ScenarioPlayer::finished, &loop, &QEventLoop::quit, Qt::QueuedConnection);
    (*player)->follow(**cluster);
    loop.exec();
    Report report = (*player)->report();
    trace = (*cluster)->trace();
    cluster->reset(); // the nodes stop, and the trace gets its last events
    return report;
}

Result<Report> runOne(const Wanted& wanted, const Scenario& scenario, const std::string& variant, std::shared_ptr<const raft::trace::TraceStore>& trace)
{
    if (wanted.live)
        return runLive(scenario, variant, trace);
    app::Progress progress(qstring(scenario.title));
    auto run = raft::scenario::run(scenario, variant, progress.callback());
    if (!run)
        return run.error();
    trace = run->lab->trace();
    for (const std::string& problem : raft::course::reviewOf(scenario, 0).problems)
        run->report.failures.push_back({0, problem});
    return std::move(run->report);
}

CommandFiles filesOf(const Wanted& wanted)
{
    CommandFiles files(wanted.force);
    for (const Scenario& scenario : wanted.scenarios)
        addScenarioInput(files, scenario);
    files.addOutput(wanted.junit);
    files.addOutput(wanted.trace);
    return files;
}

int runAll(const Wanted& wanted)
{
    QStringList known;
    for (const Scenario& scenario : wanted.scenarios) {
        for (const std::string& variant : scenario.variantNames())
            known << QString::fromStdString(variant);
    }
    for (const QString& variant : wanted.variants) {
        if (!known.contains(variant)) {
            Terminal::problem(app::withSuggestion(ScenarioTr::tr("there is no variant “%1”").arg(variant), variant, known));
            return 2;
        }
    }
    CommandFiles files = filesOf(wanted);
    if (const int code = files.check(wanted.json); code != 0)
        return code;
    std::shared_ptr<const raft::trace::TraceStore> lastTrace;
    std::vector<Report> reports;
    for (const Scenario& scenario : wanted.scenarios) {
        for (const std::string& variant : scenario.variantNames()) {
            if (!wanted.variants.isEmpty() && !wanted.variants.contains(qstring(variant)))
                continue;
            const Result<Report> report = runOne(wanted, scenario, variant, lastTrace);
            if (!report) {
                Terminal::problem(qstring(report.error().message));
                return 3;
            }
            reports.push_back(*report);
            if (!wanted.json)
                tell(*report, wanted.quiet);
        }
    }
    if (wanted.json)
        app::console::printJson(raft::scenario::toJson(reports));
    Result<raft::Ok> written = raft::Ok{};
    if (wanted.trace && lastTrace)
        written = raft::trace::saveFile(*wanted.trace, *lastTrace);
    if (wanted.junit && written)
        written = raft::files::writeFile(*wanted.junit, raft::scenario::toJUnit(reports));
    if (!written) {
        Terminal::problem(qstring(written.error().message));
        return 3;
    }
    return std::all_of(reports.begin(), reports.end(), [](const Report& report) { return report.passed(); }) ? 0 : 1;
}

// "all", and a number for every scenario of that lesson.
QStringList meant(const QStringList& words)
{
    QStringList names;
    for (const QString& word : words) {
        const qsizetype before = names.size();
        for (const raft::scenario::Shipped& each : raft::scenario::shipped()) {
            if (word == QLatin1String("all") || qstring(each.name).startsWith(word.rightJustified(2, QLatin1Char('0')) + QLatin1Char('-')))
                names << qstring(each.name);
        }
        if (names.size() == before)
            names << word;
    }
    return names;
}

bool readScenarioLine(app::CommandLine& line, const QStringList& arguments, bool needsNames)
{
    if (const auto read = line.read(arguments); !read)
        Terminal::problem(qstring(read.error().message));
    else if (needsNames && line.words().isEmpty())
        Terminal::problem(ScenarioTr::tr("expected “scenario list”, “scenario run NAME” or “scenario check FILE”"));
    else
        return true;
    return false;
}

} // namespace

void addScenarioInput(CommandFiles& files, const Scenario& scenario)
{
    if (scenario.path.starts_with(':'))
        return; // It is built in.
    files.addInput(scenario.path);
    const std::filesystem::path path = raft::platform::toPath(scenario.path);
    for (const std::string& language : raft::scenario::languagesBeside(scenario))
        files.addInput(raft::platform::toName(path.parent_path() / language / path.filename()));
}

Usage scenarioListUsage()
{
    return {QStringLiteral("raftarium-cli scenario list"), {}, ScenarioTr::tr("List the built-in lessons or exercises."),
            ScenarioTr::tr("Each line shows a name, a title and the variants."),
            {{ScenarioTr::tr("Options"), {{QStringLiteral("exercises"), {}, ScenarioTr::tr("List the exercises instead of the lessons.")}}}},
            {QStringLiteral("raftarium-cli scenario list"), QStringLiteral("raftarium-cli scenario list --exercises"),
             QStringLiteral("raftarium-cli scenario list | grep -i leader")}};
}

Usage scenarioCheckUsage()
{
    return {QStringLiteral("raftarium-cli scenario check"), QStringLiteral("FILE..."), ScenarioTr::tr("Check scenario files for errors."),
            ScenarioTr::tr("Also takes a course, and checks the translations beside each file. An exercise's solution must reach the goal, for 200 student IDs if the seed varies, and doing nothing must not.\n"
                           "Exit code: 0 = no errors, 2 = invalid arguments or files."),
            {{ScenarioTr::tr("Options"), {{QStringLiteral("shortcuts"), {}, ScenarioTr::tr("List the shortest ways to solve an exercise with up to three commands at its start.")}}}},
            {QStringLiteral("raftarium-cli scenario check figure-8"), QStringLiteral("raftarium-cli scenario check 1 2 3"),
             QStringLiteral("raftarium-cli scenario check e01")}};
}

Usage scenarioRunUsage()
{
    return {QStringLiteral("raftarium-cli scenario run"), QStringLiteral("NAME..."), ScenarioTr::tr("Run lessons and other scenarios."),
            ScenarioTr::tr("A scenario is a scripted run that serves as a lesson and as a test. Give its name, its lesson number, a file, or “all”.\n"
                           "Exit code: 0 = all passed, 1 = an expectation was not met, 2 = invalid arguments or files, 3 = the run failed."),
            {{ScenarioTr::tr("Options"),
              {{QStringLiteral("variant"), QStringLiteral("NAME"), ScenarioTr::tr("Run only this variant. It is “standard” or one that the scenario defines. Can be repeated.")},
               {QStringLiteral("json"), {}, ScenarioTr::tr("Print the reports as JSON.")},
               {QStringLiteral("junit"), QStringLiteral("FILE"), ScenarioTr::tr("Write the reports to this file as JUnit XML.")},
               {QStringLiteral("trace"), QStringLiteral("FILE"), ScenarioTr::tr("Record the run to a file (.raftlog or .raftlog.gz). If there are several runs, the last one is recorded.")},
               {QStringLiteral("live"), {}, ScenarioTr::tr("Run over real sockets instead of in the Lab.")},
               {QStringLiteral("quiet"), {}, ScenarioTr::tr("Print only results and failures.")},
               forceOption()}}},
            {QStringLiteral("raftarium-cli scenario run figure-8"), QStringLiteral("raftarium-cli scenario run 3.3 --variant e --trace e.raftlog"),
             QStringLiteral("raftarium-cli scenario run all --quiet --junit report.xml")},
            meant({QStringLiteral("all")}) << QStringLiteral("all")};
}

int runScenarioList(const QStringList& arguments)
{
    app::CommandLine line(scenarioListUsage());
    if (!readScenarioLine(line, arguments, false))
        return 2;
    return list(line.isSet(QStringLiteral("exercises")) ? raft::scenario::shippedExercises() : raft::scenario::shipped());
}

int runScenarioCheck(const QStringList& arguments)
{
    app::CommandLine line(scenarioCheckUsage());
    return readScenarioLine(line, arguments, true) ? check(line.words(), line.isSet(QStringLiteral("shortcuts"))) : 2;
}

int runScenarioRun(const QStringList& arguments)
{
    app::CommandLine parser(scenarioRunUsage());
    if (!readScenarioLine(parser, arguments, true))
        return 2;
    Wanted wanted;
    wanted.variants = parser.values(QStringLiteral("variant"));
    wanted.json = parser.isSet(QStringLiteral("json"));
    wanted.force = isForced(parser);
    wanted.live = parser.isSet(QStringLiteral("live"));
    wanted.quiet = parser.isSet(QStringLiteral("quiet"));
    if (parser.isSet(QStringLiteral("junit")))
        wanted.junit = parser.value(QStringLiteral("junit")).toStdString();
    if (parser.isSet(QStringLiteral("trace")))
        wanted.trace = parser.value(QStringLiteral("trace")).toStdString();
    for (const QString& word : meant(parser.words())) {
        auto scenario = raft::scenario::find(word.toStdString());
        if (!scenario) {
            Terminal::problem(qstring(scenario.error().message));
            return 2;
        }
        wanted.scenarios.push_back(std::move(*scenario));
    }
    return runAll(wanted);
}

} // namespace cli
