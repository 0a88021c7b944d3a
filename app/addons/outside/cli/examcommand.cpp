// SPDX-License-Identifier: MIT
#include "app/addons/outside/cli/examcommand.h"

#include "app/addons/outside/cli/examreport.h"
#include "app/addons/outside/exam/exam.h"
#include "app/addons/outside/exam/labattempt.h"
#include "app/addons/outside/host/child.h"
#include "app/addons/outside/options/outsideoptions.h"
#include "app/cli/commandfiles.h"
#include "app/cli/interrupt.h"
#include "app/cli/runoptions.h"
#include "app/cli/tr.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/analysis/index/indexer.h"
#include "raftcore/files/output.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/history.h"
#include "raftcore/trace/observe/witness.h"

#include <QDir>
#include <QEventLoop>
#include <QTimer>

namespace cli {

namespace {

struct ExamArguments {
    raft::outside::Options program;
    std::vector<raft::exam::Item> items;
    std::uint64_t jobs = 8;                        // the nodes mostly wait for their timers
    std::optional<std::vector<raft::Rule>> ours{}; // the rules that are off, if our own nodes take it
    QString folder{};
    std::optional<std::string> junit{}, gradescope{};
    bool isJson = false, onlyLists = false, force = false;
};

raft::Result<ExamArguments> parseExam(const QStringList& arguments)
{
    app::CommandLine line(examUsage());
    if (const auto read = line.read(arguments); !read)
        return read.error();
    ExamArguments parsed;
    parsed.program.kind = line.words().isEmpty() ? raft::outside::Kind::Tap : raft::outside::Kind::Exec;
    parsed.program.command = line.words();
    if (const auto read = app::readOutsideOptions(line, parsed.program); !read)
        return read.error();
    auto items = app::readExamItems(line);
    if (!items)
        return items.error();
    parsed.items = std::move(*items);
    OptionReader reader(line);
    reader.read(QStringLiteral("jobs"), parsed.jobs,
                [](const QString& text) { return parseNumber(text, 1, 64); });
    parsed.program.seed = 1;
    reader.read(QStringLiteral("seed"), parsed.program.seed,
                [](const QString& text) { return parseNumber(text, 1, raft::Term::limit - 1); });
    if (line.isSet(QStringLiteral("ours")))
        parsed.ours.emplace();
    for (const QString& name : line.values(QStringLiteral("off"))) {
        const auto rules = withoutRule({}, name);
        if (!rules || !parsed.ours)
            return rules ? error(Tr::tr("--off needs --ours")) : rules.error();
        for (const raft::RuleInfo& info : raft::allRules()) {
            if (rules->isOn(info.rule) != raft::RuleBook().isOn(info.rule))
                parsed.ours->push_back(info.rule);
        }
    }
    if (reader.problem())
        return *reader.problem();
    if (parsed.ours && !line.words().isEmpty())
        return error(Tr::tr("--ours cannot be used with a program"));
    parsed.folder = line.value(QStringLiteral("recordings"));
    if (line.isSet(QStringLiteral("junit")))
        parsed.junit = line.value(QStringLiteral("junit")).toStdString();
    if (line.isSet(QStringLiteral("gradescope")))
        parsed.gradescope = line.value(QStringLiteral("gradescope")).toStdString();
    parsed.isJson = line.isSet(QStringLiteral("json"));
    parsed.onlyLists = line.isSet(QStringLiteral("list"));
    parsed.force = isForced(line);
    return parsed;
}

std::optional<raft::trace::Witnessed> firstWitnessed(const raft::trace::TraceStore& run,
                                                     std::string_view what)
{
    std::optional<raft::trace::Witnessed> found;
    run.forEach(1, run.size(), [&](const raft::trace::Event& event) {
        if (const raft::trace::Witnessed* seen = raft::trace::witness::of(event, what))
            found = *seen;
        return !found;
    });
    return found;
}

// A node's traceback or error reply says more than any guess, so it is shown whole. False if there is none.
bool quoteProgram(ExamRow& row)
{
    const auto failed = firstWitnessed(*row.result.trace, raft::trace::witness::failed);
    if (!failed || failed->detail.empty())
        return false;
    const QString gist = QString::fromStdString(failed->text),
                  detail = QString::fromStdString(failed->detail);
    QStringList lines{Tr::tr("%1 failed: %2", "an item, why").arg(row.name, gist)};
    if (!gist.contains(detail))
        lines << detail.split(u'\n');
    for (QString& line : lines)
        line = app::console::oneLine(line);
    row.diagnosis.lines = row.diagnosis.findings.empty() ? lines : lines + row.diagnosis.lines.mid(1);
    return true;
}

// Panics and races are told apart by their places in the code, and a node's own errors by their words.
QString causeOfFailure(const ExamRow& row)
{
    namespace witness = raft::trace::witness;
    const raft::trace::TraceStore& run = *row.result.trace;
    std::string cause = firstWitnessed(run, witness::failed).value_or(raft::trace::Witnessed()).detail;
    for (const std::string_view what : {witness::panic, witness::race})
        cause += firstWitnessed(run, what).value_or(raft::trace::Witnessed()).text;
    if (const auto& findings = row.diagnosis.findings; !findings.empty())
        cause += findings.front().code + ' ' + findings.back().code;
    return cause.empty() ? row.name : QString::fromStdString(cause);
}

// Collects the results, and prints them in the order of the items.
class ExamSheet {
public:
    explicit ExamSheet(const ExamArguments& arguments)
        : m_arguments(arguments)
        , m_terminal(arguments.isJson ? Style::Json : Style::Plain, false)
    {
        for (const raft::exam::Item& item : arguments.items) {
            m_rows.push_back({QString::fromStdString(item.name),
                              QString::fromStdString(item.scenario.title),
                              QString::fromStdString(item.scenario.moral),
                              raft::exam::partOf(item.scenario),
                              {}});
            m_width = std::max(m_width, m_rows.back().name.size());
        }
    }

    void list()
    {
        for (const ExamRow& row : m_rows)
            print(app::console::oneLine(row.name.leftJustified(m_width + 2)
                                        + QLatin1Char(static_cast<char>(row.part)) + QStringLiteral("  ")
                                        + row.title)
                  + u'\n');
    }

    void add(std::size_t item, const raft::exam::ItemResult& result)
    {
        m_rows[item].result = result;
        if (result.grade == Grade::Failed && !m_arguments.ours && !isUntried(result))
            explain(m_rows[item]);
        else if (!m_arguments.ours) // An earlier run's recording would look like a failure of this one.
            QFile::remove(recordingOf(m_rows[item]));
        m_judged.insert(item);
        for (; m_judged.contains(m_printed); ++m_printed)
            printRow(m_rows[m_printed]);
        m_progress->set(m_judged.size(), m_rows.size());
    }

    // If the exam ended early, `rest` says why, and is the result of the other items. One in virtual time has a `seed`.
    int conclude(const raft::exam::ItemResult& rest, std::optional<std::uint64_t> seed)
    {
        const QString& problem = rest.reason;
        m_progress.reset();
        for (std::size_t item = 0; item < m_rows.size(); ++item) {
            if (!m_judged.contains(item))
                m_rows[item].result = rest;
            else if (item > m_printed)
                printRow(m_rows[item]);
        }
        printFailures();
        if (m_arguments.ours)
            recordOurWorstFailure();
        const auto count = [this](Grade grade) {
            return std::ranges::count(m_rows, grade, [](const ExamRow& row) { return row.result.grade; });
        };
        const bool isStaged = count(Grade::Passed) + count(Grade::Failed) > 0;
        if (isStaged && !problem.isEmpty()) {
            m_terminal.line({});
            m_terminal.line(Tr::tr("Only %1 of %2 items were judged. Passed: %3, failed: %4.")
                                .arg(m_judged.size())
                                .arg(m_rows.size())
                                .arg(count(Grade::Passed))
                                .arg(count(Grade::Failed)));
        } else if (isStaged) {
            m_terminal.line({});
            m_terminal.line(Tr::tr("Passed: %1, failed: %2, not staged: %3.")
                                .arg(count(Grade::Passed))
                                .arg(count(Grade::Failed))
                                .arg(count(Grade::NotStaged)));
            m_terminal.line(isMostlyStaged(m_rows)
                                ? Tr::tr("Passing proves nothing beyond these items.")
                                : Tr::tr("Most items could not be staged, so this result says little."));
            if (seed)
                m_terminal.line(
                    Tr::tr("It ran in virtual time, so --seed %1 repeats it. Other seeds may find more.")
                        .arg(*seed));
        }
        const QString noGrade = whyNoGrade(m_rows);
        if (!problem.isEmpty() || !noGrade.isEmpty())
            Terminal::problem(problem.isEmpty() ? app::console::oneLine(noGrade) : problem);
        else if (!isStaged)
            Terminal::problem(Tr::tr("No item could be staged."));
        if (isStaged)
            m_terminal.line(app::console::oneLine(verdictSentence(m_rows)));
        if (m_arguments.isJson)
            app::console::printJson(examJson(m_rows, seed));
        const bool isWritten =
            save(m_arguments.junit, examJUnit) && save(m_arguments.gradescope, examForGradescope);
        if (count(Grade::Failed) > 0 && isWritten)
            return 1;
        return isStaged && isWritten && problem.isEmpty() && noGrade.isEmpty() ? 0 : 3;
    }

private:
    using Grade = raft::exam::Grade;

    bool save(const std::optional<std::string>& path,
              std::string (*format)(const std::vector<ExamRow>&)) const
    {
        const auto written = path ? raft::files::writeFile(*path, format(m_rows)) : raft::Ok{};
        if (!written)
            Terminal::problem(QString::fromStdString(written.error().message));
        return bool(written);
    }

    QString recordingOf(const ExamRow& row) const
    {
        return QDir(m_arguments.folder).filePath(row.name + QStringLiteral(".raftlog.gz"));
    }

    void explain(ExamRow& row) const
    {
        const raft::trace::TraceStore& run = *row.result.trace;
        raft::trace::History history(row.result.trace);
        const raft::index::Indexer empty(run.header());
        row.diagnosis = diagnose(history.stateAfter(run.size()), run.lastTime(), run, empty.index(), nullptr);
        if (!firstWitnessed(run, raft::trace::witness::failed)
            && !row.result.reason.isEmpty()) // It failed after its end.
            row.diagnosis.lines = {Tr::tr("%1 failed: %2", "an item, why").arg(row.name, row.result.reason)};
        const bool hasQuote = quoteProgram(row);
        if (row.diagnosis.findings.empty() && !row.moral.isEmpty() && !hasQuote
            && row.result.ending != raft::exam::Ending::Stuck)
            row.diagnosis.lines.insert(1, app::console::oneLine(Tr::tr("The rule: %1").arg(row.moral)));
        row.cause = causeOfFailure(row);
        record(row, recordingOf(row));
    }

    // It has a name of its own, so that a look at our nodes does not replace a recording of the user's nodes.
    void recordOurWorstFailure()
    {
        if (const ExamRow* worst = worstFailure(m_rows))
            record(m_rows[static_cast<std::size_t>(worst - m_rows.data())],
                   QDir(m_arguments.folder).filePath(QStringLiteral("ours.raftlog.gz")));
    }

    void record(ExamRow& row, const QString& path) const
    {
        auto saved = raft::files::makeFolder(m_arguments.folder.toStdString());
        saved = saved ? raft::trace::saveFile(path.toStdString(), *row.result.trace) : saved;
        if (saved)
            row.recording = path;
        else
            Terminal::problem(QString::fromStdString(saved.error().message));
    }

    // Items that were not examined share their reason, which the end of the report gives once.
    void printRow(const ExamRow& row)
    {
        if (!wasExamined(row))
            return;
        const QStringList words{Tr::tr("passed"), Tr::tr("FAILED"), Tr::tr("not staged")};
        const qsizetype width = std::ranges::max(words, {}, &QString::size).size() + 2;
        const bool hasReason = row.result.grade == Grade::NotStaged || isUntried(row.result)
            || (row.result.grade == Grade::Failed && m_arguments.ours);
        m_terminal.line(app::console::oneLine(
            words[static_cast<qsizetype>(row.result.grade)].leftJustified(width)
            + row.name.leftJustified(m_width + 2) + (hasReason ? reasonOf(row.result) : row.title)));
    }

    // One mistake may fail many items, and is explained once.
    void printFailures()
    {
        std::map<QString, QString> explained;
        for (const ExamRow& row : m_rows) {
            if (row.diagnosis.lines.isEmpty())
                continue;
            if (const auto [first, isNew] = explained.try_emplace(row.cause, row.name); !isNew) {
                m_terminal.line(app::console::oneLine(
                    Tr::tr("%1 failed for the same reason as %2.").arg(row.name, first->second)));
                continue;
            }
            printDiagnosis(m_terminal, row.diagnosis);
            if (!row.recording.isEmpty())
                m_terminal.line(
                    app::console::oneLine(Tr::tr("To watch it, open %1 in raftarium.").arg(row.recording)));
        }
    }

    const ExamArguments& m_arguments;
    Terminal m_terminal;
    std::optional<app::Progress> m_progress{std::in_place, Tr::tr("Items")};
    std::vector<ExamRow> m_rows;
    std::set<std::size_t> m_judged;
    std::size_t m_printed = 0;
    qsizetype m_width = 0;
};

int examine(const ExamArguments& arguments, ExamSheet& sheet)
{
    watchForInterrupt();
    QEventLoop loop;
    QString problem = Tr::tr("The exam was interrupted.");
    raft::exam::Exam exam(arguments.program, arguments.items, arguments.jobs);
    QObject::connect(&exam, &raft::exam::Exam::noticed, &loop, &Terminal::problem);
    QObject::connect(&exam, &raft::exam::Exam::judged, &loop,
                     [&](std::size_t item) { sheet.add(item, exam.results()[item]); });
    QObject::connect(&exam, &raft::exam::Exam::finished, &loop, [&](const QString& text) {
        problem = text;
        loop.quit();
    });
    QTimer tick;
    tick.callOnTimeout([&loop] {
        if (isInterrupted())
            loop.quit();
    });
    tick.start(50);
    loop.exec();
    const bool isRefused = exam.results().front().ending == raft::exam::Ending::NotCompiled;
    return sheet.conclude(
        {.reason = problem, .ending = isRefused ? exam.results().front().ending : std::nullopt}, exam.seed());
}

} // namespace

app::Usage examUsage()
{
    app::OptionGroup items = app::examOptions();
    items.common.push_back({QStringLiteral("list"), {}, Tr::tr("List the items, and run nothing.")});
    items.more.push_back({QStringLiteral("jobs"), QStringLiteral("N"),
                          Tr::tr("The number of items that run at once."), QStringLiteral("8")});
    items.more.push_back({QStringLiteral("seed"), QStringLiteral("N"),
                          Tr::tr("The seed of the faults, and of a lab's timers and goroutines."),
                          QStringLiteral("1")});
    items.more.push_back({QStringLiteral("ours"), {}, Tr::tr("Examine Raftarium's own nodes in the Lab.")});
    items.more.push_back({QStringLiteral("off|rule-off"), QStringLiteral("RULE"),
                          Tr::tr("With --ours: turn off this rule. May be repeated.")});
    app::OptionGroup program = app::outsideOptions(raft::outside::Kind::Exec);
    std::erase_if(program.more, [](const app::Option& option) { return option.name == u"requests"; });
    const app::OptionGroup output{
        Tr::tr("Output"),
        {{QStringLiteral("json"), {}, Tr::tr("Print one JSON object.")},
         {QStringLiteral("junit"), QStringLiteral("FILE"),
          Tr::tr("Write the results to this file as JUnit XML.")},
         {QStringLiteral("gradescope"), QStringLiteral("FILE"),
          Tr::tr("Write the results to this file as Gradescope's results.json.")}},
        {{QStringLiteral("recordings"), QStringLiteral("DIR"),
          Tr::tr("Save the recordings of failures here."), QStringLiteral("exam-failures")},
         forceOption()}};
    return {
        QStringLiteral("raftarium-cli exam"),
        QStringLiteral("[-- PROGRAM...]"),
        Tr::tr("Stage Raft's dangerous corners on your own nodes."),
        Tr::tr(
            "Without a program, it examines the MIT 6.5840 (6.824) lab in this directory. A program must "
            "speak "
            "Maelstrom's protocol.\nThe code runs with your rights and without a sandbox. Passing proves "
            "nothing "
            "beyond these items.\nExit code: 0 = nothing failed, 1 = an item failed, 2 = invalid arguments, "
            "3 = nothing could be staged, the program could not run, or Raftarium could not "
            "examine an item."),
        {items, program, output},
        {QStringLiteral("raftarium-cli exam"),
         QStringLiteral("raftarium-cli exam --only figure-8-overwritten,late-duplicate"),
         QStringLiteral("raftarium-cli exam --disks --junit exam.xml -- ./node")}};
}

int runExam(const QStringList& arguments)
{
    const auto parsed = parseExam(arguments);
    if (!parsed) {
        Terminal::problem(QString::fromStdString(parsed.error().message));
        return 2;
    }
    if (const auto possible = raft::outside::checkCanRunPrograms();
        !possible && !parsed->ours && !parsed->onlyLists) {
        Terminal::problem(QString::fromStdString(possible.error().message));
        return 3;
    }
    CommandFiles files(parsed->force);
    files.addProgram(parsed->program.command);
    for (const raft::exam::Item& item : parsed->items)
        files.protectScenario(item.scenario.path);
    files.addOutput(parsed->junit);
    files.addOutput(parsed->gradescope);
    if (const int code = files.check(parsed->isJson); code != 0)
        return code;
    ExamSheet sheet(*parsed);
    if (parsed->onlyLists) {
        sheet.list();
        return 0;
    }
    if (!parsed->ours)
        return examine(*parsed, sheet);
    for (std::size_t item = 0; item < parsed->items.size(); ++item)
        sheet.add(item, raft::exam::takeInLab(parsed->items[item], *parsed->ours, parsed->program.seed));
    return sheet.conclude({}, parsed->program.seed);
}

} // namespace cli
