// SPDX-License-Identifier: MIT
#include "app/cli/commandfiles.h"
#include "app/cli/course/coursecommands.h"
#include "app/cli/course/gradebook.h"
#include "app/cli/scenariocommand.h"
#include "app/cli/terminal.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/course/course.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"

#include <QFileInfo>

#include <thread>

namespace cli {

using namespace Qt::StringLiterals;
using app::Usage;
using raft::course::normalizedId;

namespace {

struct GradeOutput {
    const char* option;
    const char* suffix;
    raft::Result<std::string> (*write)(const Gradebook&);
};

constexpr std::array gradeOutputs{
    GradeOutput{"csv", ".csv", gradesAsCsv}, GradeOutput{"excel", ".xlsx", gradesForExcel},
    GradeOutput{"moodle", ".csv", gradesForMoodle}, GradeOutput{"canvas", ".csv", gradesForCanvas},
    GradeOutput{"gradescope", "results.json", gradesForGradescope}};

int cannotGrade(const std::string& reason, int code = 2)
{
    Terminal::problem(app::console::oneLine(QString::fromStdString(reason)));
    return code;
}

bool isGradeTable(const QString& path, const char* suffix)
{
    if (path.endsWith(QLatin1String(suffix), Qt::CaseInsensitive))
        return true;
    QFile file(path);
    const QByteArray start =
        QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) ? file.read(64) : QByteArray();
    constexpr std::array marks{
        "file,student,result",    "student,name,status",      "ID number,Username,Email address",
        "Student,ID,SIS User ID", "xl/worksheets/sheet2.xml", "{\n    \"tests\": ["};
    return std::ranges::any_of(marks, [&start](const char* mark) { return start.contains(mark); });
}

// A course stands for its exercises.
raft::Result<std::vector<GradedExercise>> exercisesNamed(const QStringList& names)
{
    std::vector<GradedExercise> exercises;
    for (const QString& name : names) {
        const std::size_t before = exercises.size();
        if (raft::course::isCourse(name.toStdString())) {
            const auto course = raft::course::loadCourse(name.toStdString());
            if (!course || !course->problems.empty())
                return course ? raft::Error{course->problems.front()} : course.error();
            for (const raft::course::Chapter& chapter : course->chapters) {
                for (const raft::course::Lesson& lesson : chapter.lessons) {
                    if (lesson.scenario.exercise)
                        exercises.push_back({lesson.scenario});
                }
            }
        } else if (auto exercise = raft::scenario::find(name.toStdString())) {
            exercises.push_back({std::move(*exercise)});
        } else {
            return exercise.error();
        }
        if (exercises.size() == before)
            return raft::Error{GradeTr::tr("there is no exercise in “%1”").arg(name).toStdString()};
    }
    for (const GradedExercise& each : exercises) {
        if (const auto assignment = raft::course::assign(each.scenario); !assignment)
            return assignment.error();
        if (each.scenario.exercise->isForStudents)
            return raft::Error{GradeTr::tr("“%1” is the students' copy; grading needs the lecturer's copy")
                                   .arg(QString::fromStdString(each.scenario.path))
                                   .toStdString()};
    }
    return exercises;
}

// The last number stands for the remaining questions, and the last list for the remaining exercises.
raft::Result<raft::Ok> weigh(std::vector<GradedExercise>& exercises, const QStringList& lists)
{
    if (lists.size() > std::ssize(exercises))
        return raft::Error{
            GradeTr::tr("--points is given more often than there are exercises").toStdString()};
    for (qsizetype i = 0; GradedExercise& exercise : exercises) {
        for (const QString& word : lists.value(std::min(i++, lists.size() - 1), u"1"_s).split(u',')) {
            bool isNumber = false;
            exercise.weights.push_back(word.toDouble(&isNumber));
            if (!isNumber || !(exercise.weights.back() >= 0 && exercise.weights.back() <= 1e6))
                return raft::Error{
                    GradeTr::tr("--points: “%1” is not a number of points; expected a list such as 8,1,0.5")
                        .arg(word)
                        .toStdString()};
        }
        exercise.weights.resize(1 + raft::course::questionsOf(exercise.scenario).size(),
                                exercise.weights.size() > 1 ? exercise.weights.back() : 1);
    }
    return raft::Ok{};
}

void gradeFile(const std::vector<GradedExercise>& exercises, raft::course::Grading how, GradedFile& file)
{
    const auto submission = !file.contents ? raft::course::loadSubmission(file.path)
        : *file.contents                   ? raft::course::submissionFromJson(**file.contents)
                                           : file.contents->error();
    if (submission) {
        const auto fit = [&](const GradedExercise& each) {
            return std::pair(
                each.scenario.title == submission->exercise.title,
                raft::course::differenceBetween(submission->exercise, each.scenario, how).isEmpty());
        };
        file.exercise =
            static_cast<std::size_t>(std::ranges::max_element(exercises, {}, fit) - exercises.begin());
        file.grade = raft::course::grade(exercises[file.exercise].scenario, *submission, how);
    } else {
        file.grade.reason = submission.error().message;
    }
    file.points = exercises[file.exercise].weights;
    for (std::size_t i = 0; i < file.points.size(); ++i) {
        const bool isEarned = i == 0 ? file.grade.verdict == raft::course::Verdict::Solved
                                     : i <= file.grade.answers.size() && file.grade.answers[i - 1] == true;
        file.points[i] = isEarned ? file.points[i] : 0;
    }
}

void gradeFiles(Gradebook& book, raft::course::Grading how)
{
    app::Progress progress(GradeTr::tr("Grading"));
    std::atomic<std::size_t> next = 0;
    std::atomic<std::size_t> done = 0;
    const auto work = [&] {
        for (std::size_t k = next++; k < book.files.size(); k = next++) {
            gradeFile(book.exercises, how, book.files[k]);
            progress.set(++done, book.files.size());
        }
    };
    std::vector<std::thread> workers(std::max(1U, std::thread::hardware_concurrency()));
    for (std::thread& worker : workers)
        worker = std::thread(work);
    for (std::thread& worker : workers)
        worker.join();
}

// Gives each file to its student, and compares it with those of the others.
void tally(Gradebook& book)
{
    std::map<std::string, std::size_t> places;
    for (const bool isMain : {true, false}) { // One student's ID wins over another's alias.
        for (std::size_t i = 0; i < book.students.size(); ++i) {
            for (const QString& alias : isMain ? QStringList{book.students[i].id} : book.students[i].aliases)
                places.emplace(normalizedId(alias.toStdString()), i);
        }
    }
    std::map<std::pair<std::size_t, std::size_t>, std::vector<GradedFile*>> byStudent;
    std::map<std::pair<std::size_t, std::string>, std::map<std::size_t, const GradedFile*>> byMoves;
    for (GradedFile& file : book.files) {
        const std::string id = normalizedId(file.grade.student);
        if (id.empty())
            continue;
        const auto [place, isNew] = places.try_emplace(id, book.students.size());
        if (isNew)
            book.students.push_back({QString::fromStdString(file.grade.student), {}});
        byStudent[{place->second, file.exercise}].push_back(&file);
        if (!file.grade.fingerprint.empty())
            byMoves[{file.exercise, file.grade.fingerprint}].emplace(place->second, &file);
    }
    for (Student& student : book.students)
        student.best.resize(book.exercises.size());
    for (const auto& [key, files] : byStudent) {
        const auto [student, exercise] = key;
        book.students[student].best[exercise] = *std::ranges::max_element(files, {}, &GradedFile::total);
        for (GradedFile* file : files) {
            file->isDuplicate = files.size() > 1;
            const auto& alike = byMoves[{exercise, file->grade.fingerprint}];
            const auto other = std::ranges::find_if(
                alike, [&key = key](const auto& each) { return each.first != key.first; });
            file->sameMovesAs = other != alike.end() ? other->second->path : std::string();
        }
    }
}

raft::Result<Gradebook> gradebookFor(const app::CommandLine& line)
{
    const QStringList words = line.words();
    if (words.size() < 2)
        return raft::Error{
            GradeTr::tr("expected an exercise, followed by submissions or folders").toStdString()};
    auto exercises = exercisesNamed(words.first(1) + line.values(u"exercise"_s));
    if (const auto weighed = exercises ? weigh(*exercises, line.values(u"points"_s)) : exercises.error();
        !weighed)
        return weighed.error();
    Gradebook book{std::move(*exercises), {}, {}, line.isSet(u"roster"_s)};
    auto roster = book.hasRoster ? loadRoster(line.value(u"roster"_s).toStdString()) : std::vector<Student>();
    if (!roster)
        return roster.error();
    book.students = std::move(*roster);
    for (const QString& word : words.mid(1)) {
        if (const auto readable = raft::files::checkReadable(word.toStdString()); !readable)
            return readable.error();
    }
    QStringList ownFiles{line.value(u"roster"_s)};
    for (const GradedExercise& exercise : book.exercises)
        ownFiles << QString::fromStdString(exercise.scenario.path);
    for (const GradeOutput& output : gradeOutputs) {
        if (const QString path = line.value(QLatin1String(output.option)); isGradeTable(path, output.suffix))
            ownFiles << path;
    }
    book.files = filesToGrade(words.mid(1), ownFiles);
    if (book.files.empty() && !line.isSet(u"gradescope"_s))
        return raft::Error{GradeTr::tr("there are no submissions in “%1”").arg(words[1]).toStdString()};
    return book;
}

int checkFiles(const app::CommandLine& line, const Gradebook& book)
{
    CommandFiles files(isForced(line));
    bool areTables = true;
    for (const GradeOutput& output : gradeOutputs) {
        const QString option = QLatin1String(output.option);
        areTables = areTables && (!line.isSet(option) || isGradeTable(line.value(option), output.suffix));
    }
    // Any file can be a student's upload, even a damaged one or one in the wrong format.
    files.recognizeInputs([areTables](const ExistingFile&) { return !areTables; });
    for (const GradedExercise& exercise : book.exercises)
        addScenarioInput(files, exercise.scenario);
    for (const QString& path : line.words().mid(1) + line.values(u"roster"_s))
        files.protectInput(path.toStdString());
    for (const GradedFile& file : book.files) {
        if (!file.contents)
            files.protectInput(file.path); // An unreadable file in a folder gets a row.
    }
    for (const GradeOutput& output : gradeOutputs) {
        if (line.isSet(QLatin1String(output.option)))
            files.addOutput(line.value(QLatin1String(output.option)).toStdString());
    }
    return files.check(line.isSet(u"json"_s));
}

} // namespace

Usage gradeUsage()
{
    return {
        u"raftarium-cli grade"_s,
        u"EXERCISE FILE..."_s,
        GradeTr::tr("Grade the submissions for an exercise."),
        GradeTr::tr(
            "Replays each submission against the lecturer's copy of the exercise. A course stands for its "
            "exercises, and a folder or zip file for all files in it. Each file gets a row: solved, "
            "unsolved, forbidden, changed, damaged or over-limit.\n"
            "Exit code: 0 = every file got a row, 2 = invalid arguments or exercise, or a "
            "missing file, 3 = the table could not be written."),
        {{GradeTr::tr("Options"),
          {{u"exercise"_s, u"EXERCISE"_s, GradeTr::tr("Grade this exercise too. You can repeat the option.")},
           {u"points"_s, u"LIST"_s,
            GradeTr::tr("The points for the goal and for each question, such as 8,1,1. Repeat it for each "
                        "exercise. The default is 1 each.")},
           {u"roster"_s, u"CSV"_s,
            GradeTr::tr(
                "The class list, as CSV. Adds a table with one row per student, which --csv then writes.")},
           {u"regrade"_s,
            {},
            GradeTr::tr("Accept submissions that were made for another goal, other limits or other allowed "
                        "commands.")},
           {u"csv"_s, u"FILE"_s, GradeTr::tr("Also write the table to this file as CSV.")},
           {u"excel"_s, u"FILE"_s, GradeTr::tr("Write both tables as an .xlsx workbook.")},
           {u"moodle"_s, u"FILE"_s, GradeTr::tr("Write a CSV file for Moodle's grade import.")},
           {u"canvas"_s, u"FILE"_s, GradeTr::tr("Write a CSV file for the Canvas gradebook.")},
           {u"gradescope"_s, u"FILE"_s,
            GradeTr::tr("Write Gradescope's results.json for one student's files.")},
           {u"json"_s, {}, GradeTr::tr("Print the table as JSON.")},
           forceOption()}}},
        {u"raftarium-cli grade e01 ada.json"_s, u"raftarium-cli grade e01 submissions --csv grades.csv"_s,
         u"raftarium-cli grade e01 ada.json alan.json --json"_s}};
}

int runGrade(const QStringList& arguments)
{
    app::CommandLine line(gradeUsage());
    if (const auto read = line.read(arguments); !read)
        return cannotGrade(read.error().message);
    raft::Result<Gradebook> book = gradebookFor(line);
    if (!book)
        return cannotGrade(book.error().message);
    if (const int code = checkFiles(line, *book); code != 0)
        return code;
    gradeFiles(*book,
               line.isSet(u"regrade"_s) ? raft::course::Grading::AgainstNewGoal
                                        : raft::course::Grading::AsHandedOut);
    tally(*book);
    if (line.isSet(u"json"_s))
        app::console::printJson(gradesAsJson(*book));
    else
        printGrades(*book);
    for (const GradeOutput& output : gradeOutputs) {
        if (!line.isSet(QLatin1String(output.option)))
            continue;
        const raft::Result<std::string> bytes = output.write(*book);
        const auto written = bytes
            ? raft::files::writeFile(line.value(QLatin1String(output.option)).toStdString(), *bytes)
            : bytes.error();
        if (!written)
            return cannotGrade(written.error().message, 3);
    }
    return 0;
}

} // namespace cli
