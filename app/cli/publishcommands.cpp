// SPDX-License-Identifier: MIT
#include "app/cli/publishcommands.h"
#include "app/cli/commandfiles.h"
#include "app/cli/scenariocommand.h"
#include "app/cli/terminal.h"
#include "app/page/page.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/files/output.h"
#include "raftcore/platform/paths.h"
#include "raftcore/scenario/library.h"
#include "raftcore/scenario/texts.h"
#include "raftcore/teaching/course/authoring.h"
#include "raftcore/teaching/course/course.h"
#include "raftcore/teaching/course/submission.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>
#include <QTranslator>
#include <QUrl>

#include <filesystem>

namespace cli {

using app::Option;
using app::Usage;

namespace {

struct PublishTr {
    Q_DECLARE_TR_FUNCTIONS(cli::scenario)
};

int cannotPublish(const raft::Error& error, int code = 2)
{
    Terminal::problem(app::console::oneLine(QString::fromStdString(error.message)));
    return code;
}

// The one scenario or course that the command line names.
raft::Result<std::string> readPublishLine(app::CommandLine& line, const QStringList& arguments)
{
    if (const auto read = line.read(arguments); !read)
        return read.error();
    if (line.words().size() != 1)
        return raft::Error{PublishTr::tr("expected one name or file; --help shows examples").toStdString()};
    if (!line.isSet(QStringLiteral("out")) && app::console::isTerminal())
        return raft::Error{PublishTr::tr("name the file to write with --out").toStdString()};
    return line.words().first().toStdString();
}

Option publishedFileOption()
{
    return {QStringLiteral("out|output|o"), QStringLiteral("FILE"),
            PublishTr::tr("Write to this file. “-” is standard output."), QStringLiteral("-")};
}

// A single lesson is a course without a title.
raft::Result<raft::course::Course> courseNamed(const std::string& name,
                                               const std::vector<std::string>& languages)
{
    if (name == "all")
        return raft::course::shippedCourse(languages);
    if (raft::course::isCourse(name))
        return raft::course::loadCourse(name, languages);
    auto lesson = raft::scenario::find(name);
    if (!lesson)
        return lesson.error();
    raft::course::Course course;
    course.chapters.emplace_back().lessons.push_back({name, std::move(*lesson)});
    return course;
}

// The window asks every student for an ID, so a submission without one is the lecturer's. One with an ID may be
// replaced only if no work is lost.
bool holdsEarlierSolution(const std::string& path, const raft::course::Submission& solution)
{
    auto earlier = raft::course::isSubmission(path) ? raft::course::loadSubmission(path) : raft::Error{};
    if (!earlier)
        return false;
    earlier->exercise = solution.exercise; // The lecturer may have changed its texts.
    return earlier->student.empty() || raft::course::toJson(*earlier) == raft::course::toJson(solution);
}

void addStudentsCopy(CommandFiles& files, const std::string& name, const raft::scenario::Scenario& exercise)
{
    files.addOutput(name, FileKind::Scenario);
    const std::filesystem::path path = raft::platform::toPath(name);
    for (const std::string& language : raft::scenario::languagesBeside(exercise)) {
        const std::string translation =
            raft::platform::toName(path.parent_path() / language / path.filename());
        if (QFileInfo::exists(QString::fromStdString(translation)))
            files.addOutput(translation, FileKind::Translation);
    }
}

} // namespace

Usage scenarioExportUsage()
{
    return {QStringLiteral("raftarium-cli scenario export"),
            QStringLiteral("NAME|FILE|DIR"),
            PublishTr::tr("Write a lesson or a course as a web page."),
            PublishTr::tr(
                "The page is one HTML file that plays offline. Give a lesson, a folder of lessons, a course "
                "file, or “all” for the built-in course. The page contains no solutions, and no answers to "
                "homework.\n"
                "Exit code: 0 = written, 2 = invalid arguments or files, 3 = the page could not be written."),
            {{PublishTr::tr("Options"),
              {publishedFileOption(),
               {QStringLiteral("language"), QStringLiteral("CODE"),
                PublishTr::tr("The page's language, such as de or zh_CN."), QStringLiteral("en")},
               {QStringLiteral("exercises"),
                QStringLiteral("KIND"),
                PublishTr::tr("practice tells students whether an answer is right, and homework does not. "
                              "With auto, the built-in "
                              "course and its exercises are practice, and your own are homework."),
                QStringLiteral("auto"),
                {QStringLiteral("auto"), QStringLiteral("practice"), QStringLiteral("homework")}},
               {QStringLiteral("manual"), QStringLiteral("URL"),
                PublishTr::tr("Link to Raftarium's manual at this web address.")},
               forceOption()},
              {{QStringLiteral("format"),
                QStringLiteral("FORMAT"),
                PublishTr::tr("The only format is html."),
                QStringLiteral("html"),
                {QStringLiteral("html")}}}}},
            {QStringLiteral("raftarium-cli scenario export figure-8 -o figure-8.html"),
             QStringLiteral("raftarium-cli scenario export 1 --language de -o wahl.html"),
             QStringLiteral("raftarium-cli scenario export all -o raft.html")}};
}

int runScenarioExport(const QStringList& arguments)
{
    app::CommandLine line(scenarioExportUsage());
    const auto name = readPublishLine(line, arguments);
    if (!name)
        return cannotPublish(name.error());
    for (const QString& option : {QStringLiteral("format"), QStringLiteral("exercises")}) {
        if (const auto chosen = line.choice(option); !chosen)
            return cannotPublish(chosen.error());
    }
    const QString language = line.value(QStringLiteral("language"));
    const QString locale = QLocale(language).name();
    app::page::Options options;
    options.languages = {locale.toStdString(), locale.section(QLatin1Char('_'), 0, 0).toStdString()};
    if (const QString kind = line.value(QStringLiteral("exercises")).toLower(); kind != QLatin1String("auto"))
        options.isPractice = kind == QLatin1String("practice");
    if (line.isSet(QStringLiteral("manual"))) {
        const QUrl address(line.value(QStringLiteral("manual")));
        if ((address.scheme() != u"https" && address.scheme() != u"http") || address.host().isEmpty())
            return cannotPublish(
                {PublishTr::tr("--manual needs a web address that begins with https:// or http://")
                     .toStdString()});
        options.manual = address.toEncoded().toStdString();
    }
    const auto course = courseNamed(*name, options.languages);
    if (!course)
        return cannotPublish(course.error());
    for (const std::string& problem : course->problems)
        cannotPublish({problem});
    if (!course->problems.empty())
        return 2;

    QTranslator translator;
    bool hasLanguage = translator.load(QStringLiteral(":/i18n/raftarium_") + locale);
    CommandFiles files(isForced(line));
    if (!course->path.empty() && !course->path.starts_with(':'))
        files.addInput(course->path);
    for (const auto& chapter : course->chapters) {
        for (const auto& lesson : chapter.lessons) {
            addScenarioInput(files, lesson.scenario);
            for (const std::string& each : raft::scenario::languagesBeside(lesson.scenario))
                hasLanguage =
                    hasLanguage || each == options.languages.front() || each == options.languages.back();
        }
    }
    if (!hasLanguage && options.languages.back() != "en")
        return cannotPublish({PublishTr::tr("there are no texts in the language “%1”; try en, de or zh_CN")
                                  .arg(language)
                                  .toStdString()});
    const std::string out = line.value(QStringLiteral("out")).toStdString();
    files.addOutput(out);
    if (const int code = files.check(); code != 0)
        return code;

    app::Progress progress(PublishTr::tr("Exporting"));
    options.progress = progress.callback();
    QCoreApplication::installTranslator(&translator);
    const auto page = app::page::ofCourse(*course, options);
    QCoreApplication::removeTranslator(&translator);
    if (!page)
        return cannotPublish(page.error());
    if (const auto written = raft::files::writeFile(out, *page); !written)
        return cannotPublish(written.error(), 3);
    if (out != "-")
        print(PublishTr::tr("Wrote %1 (%2 kB).")
                  .arg(QString::fromStdString(out), QString::number(page->size() / 1000))
              + QLatin1Char('\n'));
    if (!app::page::hasEngine())
        Terminal::problem(PublishTr::tr(
            "the page only plays; for commands and exercises, build Raftarium with ./run --web"));
    return 0;
}

Usage scenarioHandoutUsage()
{
    return {QStringLiteral("raftarium-cli scenario handout"),
            QStringLiteral("EXERCISE"),
            PublishTr::tr("Write the students' copy of an exercise."),
            PublishTr::tr(
                "The copy has no answer keys, explanations or solution. Its translations go into folders "
                "beside it.\n"
                "Exit code: 0 = written, 2 = invalid arguments or files, 3 = the copy could not be written."),
            {{PublishTr::tr("Options"),
              {publishedFileOption(),
               {QStringLiteral("solution"),
                {},
                PublishTr::tr(
                    "Write the solution instead, as a submission. Students can open it in the window.")},
               {QStringLiteral("student"), QStringLiteral("ID"),
                PublishTr::tr("With --solution, solve it for this student.")},
               forceOption()}}},
            {QStringLiteral("raftarium-cli scenario handout e01 -o homework.json"),
             QStringLiteral("raftarium-cli scenario handout e01 --solution -o solution.json"),
             QStringLiteral("raftarium-cli scenario handout e01 --solution --student ada -o ada.json")}};
}

int runScenarioHandout(const QStringList& arguments)
{
    app::CommandLine line(scenarioHandoutUsage());
    const auto name = readPublishLine(line, arguments);
    const auto exercise = name ? raft::scenario::find(*name) : name.error();
    const auto assignment = exercise
        ? raft::course::assign(*exercise, line.value(QStringLiteral("student")).toStdString())
        : exercise.error();
    if (!assignment)
        return cannotPublish(assignment.error());
    const bool wantsSolution = line.isSet(QStringLiteral("solution"));
    if (line.isSet(QStringLiteral("student")) && !wantsSolution)
        return cannotPublish(
            {PublishTr::tr("--student needs --solution; all students get the same copy").toStdString()});
    const std::string out = line.value(QStringLiteral("out")).toStdString();
    const auto solution = wantsSolution ? raft::course::solve(*assignment) : raft::course::Submission{};
    if (!solution)
        return cannotPublish(solution.error());
    CommandFiles files(isForced(line));
    addScenarioInput(files, *exercise);
    if (wantsSolution)
        files.addOutput(out, holdsEarlierSolution(out, *solution) ? FileKind::Submission : FileKind::Other);
    else
        addStudentsCopy(files, out, *exercise);
    if (const int code = files.check(); code != 0)
        return code;
    const auto written = wantsSolution ? raft::files::writeFile(out, raft::course::toJson(*solution))
                                       : raft::course::saveStudentsCopy(out, *exercise);
    if (!written)
        return cannotPublish(written.error(), 3);
    if (out != "-")
        print(PublishTr::tr("Wrote %1.").arg(QString::fromStdString(out)) + QLatin1Char('\n'));
    return 0;
}

} // namespace cli
