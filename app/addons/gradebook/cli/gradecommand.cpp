// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/cli/gradecommand.h"
#include "app/addons/gradebook/cli/gradeprinting.h"
#include "app/cli/commandfiles.h"
#include "app/cli/scenariocommand.h"
#include "app/cli/terminal.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/files/csv.h"
#include "raftcore/files/errortext.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/jobs/parallel.h"

#include <QFileInfo>

#include <numeric>
#include <thread>

namespace cli {

using namespace Qt::StringLiterals;
using namespace raft::gradebook;
using app::Usage;

namespace {

struct GradeOutput {
    const char* option;
    const char* suffix;
    raft::Result<std::string> (*write)(const Gradebook&); // null for an upload, which can be several files
    std::optional<Platform> platform{};
};

constexpr std::array gradeOutputs{
    GradeOutput{"csv", ".csv", gradesAsCsv}, GradeOutput{"excel", ".xlsx", gradesForExcel},
    GradeOutput{"moodle", ".csv", nullptr, Platform::Moodle},
    GradeOutput{"canvas", ".csv", nullptr, Platform::Canvas},
    GradeOutput{"gradescope", "results.json", gradesForGradescope, Platform::Gradescope}};

struct OutputFile {
    QString path;
    GradeOutput output;
    Table upload{};
};

// The files of an upload are "upload.csv", "upload-2.csv" and so on.
QString pathOfPart(const QString& path, qsizetype part)
{
    const qsizetype dot = path.endsWith(u".csv", Qt::CaseInsensitive) ? path.lastIndexOf(u'.') : path.size();
    return part == 0 ? path : QString(path).insert(dot, u"-%1"_s.arg(part + 1));
}

int cannotGrade(const std::string& reason, int code = 2)
{
    Terminal::problem(app::console::oneLine(QString::fromStdString(reason)));
    return code;
}

bool isEarlierOutput(const QString& path)
{
    QFile file(path);
    const QByteArray start =
        QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) ? file.read(1 << 16) : QByteArray();
    // Canvas's own export begins like our upload, but indents its second row.
    constexpr std::array marks{"file,student,result", "student,name,status",
                               "ID number,Username,Email address,", "xl/worksheets/sheet2.xml",
                               "{\n    \"tests\": ["};
    return std::ranges::any_of(marks,
                               [first = start.left(64)](const char* mark) { return first.contains(mark); })
        || start == "ID number,Username,Email address\r\n" // an upload without grades
        || (start.startsWith("Student,ID,SIS User ID") && start.contains("\r\nPoints Possible,"));
}

bool isGradeTable(const QString& path, const char* suffix)
{
    return path.endsWith(QLatin1String(suffix), Qt::CaseInsensitive) || isEarlierOutput(path);
}

// One row for each CSV table that we can write for these exercises, with all the columns that it can have.
std::string possibleHeaders(const Gradebook& book)
{
    const Gradebook blank{book.exercises};
    Table headers{studentsToShow(blank).first() << u"warning"_s};
    for (const Platform platform : {Platform::Moodle, Platform::Canvas}) {
        QVariantList& header = headers.emplace_back();
        for (const UploadColumn& column : uploadColumns(platform))
            header << QString(column.name);
        for (int number = 1; const GradedExercise& exercise : book.exercises)
            header << exercise.title() << u"%1 #%2"_s.arg(exercise.title(), QString::number(number++));
        for (const CanvasAssignment& assignment : book.assignments)
            header << assignment.column;
    }
    return raft::files::cleanText(*gradesAsCsv(blank) + csvOf(headers));
}

bool hasOnlyOurColumns(std::string_view csv, const Gradebook& book)
{
    raft::files::CsvReader table(csv, ',');
    raft::files::CsvRow header, row;
    const auto next = [](raft::files::CsvReader& reader, raft::files::CsvRow& into) {
        const raft::Result<bool> read = reader.read(into);
        return read && *read;
    };
    next(table, header);
    while (next(table, row)) {
        if (row.cells.size() > header.cells.size()) // a column without a heading
            return false;
    }
    const std::string headers = possibleHeaders(book);
    for (raft::files::CsvReader ours(headers, ','); next(ours, row);) {
        if (std::ranges::all_of(header.cells, [&row](const std::string& name) {
                return std::ranges::contains(row.cells, name);
            }))
            return true;
    }
    return false;
}

// Any table but an earlier output to which the lecturer has added no column. Gradescope's results are no table.
bool isLecturersTable(const QString& path, const Gradebook& book)
{
    const QFileInfo file(path);
    if (!file.isFile() || file.size() == 0 || path.endsWith(u"results.json", Qt::CaseInsensitive)
        || raft::platform::Location::ofOutput(path.toStdString()).descriptor >= 0)
        return false;
    if (!isEarlierOutput(path))
        return true;
    constexpr std::size_t maxBytes = 64 * raft::files::limit::MiB;
    const auto text = raft::files::readText(path.toStdString(), maxBytes);
    // A spreadsheet that saves our workbook again removes its mark.
    return !text || !(text->starts_with("PK") || text->starts_with('{') || hasOnlyOurColumns(*text, book));
}

void gradeFiles(Gradebook& book, raft::course::Grading how)
{
    app::Progress progress(GradeTr::tr("Grading"));
    std::atomic<std::size_t> done = 0;
    raft::parallelFor(book.files.size(), std::thread::hardware_concurrency(), [&](std::size_t k) {
        gradeFile(book.exercises, how, book.files[k]);
        progress.set(++done, book.files.size());
        return true;
    });
}

// The exercises whose numbers the lists of --only lack.
raft::Result<std::set<std::size_t>> exercisesLeftOut(const QStringList& lists, std::size_t count)
{
    std::set<std::size_t> leftOut;
    if (lists.isEmpty())
        return leftOut;
    for (std::size_t i = 0; i < count; ++i)
        leftOut.insert(i);
    for (const QString& word : lists.join(u',').split(u',')) {
        if (word.toUInt() < 1 || word.toUInt() > count)
            return gradeError(
                GradeTr::tr("--only: “%1” is not the number of an exercise; expected numbers from 1 to %2")
                    .arg(word, QString::number(count)));
        leftOut.erase(word.toUInt() - 1);
    }
    return leftOut;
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
    auto roster = loadRoster(line.values(u"roster"_s));
    if (!roster)
        return roster.error();
    Gradebook book{std::move(*exercises),       {},
                   std::move(roster->students), std::move(roster->assignments),
                   line.isSet(u"roster"_s),     roster->warnings};
    const auto leftOut = exercisesLeftOut(line.values(u"only"_s), book.exercises.size());
    if (!leftOut)
        return leftOut.error();
    book.leftOut = *leftOut;
    for (const QString& word : words.mid(1)) {
        if (const auto readable = raft::files::checkReadable(word.toStdString()); !readable)
            return readable.error();
    }
    QStringList ownFiles = line.values(u"roster"_s);
    for (const GradedExercise& exercise : book.exercises)
        ownFiles << QString::fromStdString(exercise.scenario.path);
    for (const GradeOutput& output : gradeOutputs) {
        const qsizetype maxParts = output.write != nullptr ? 1 : std::ssize(book.exercises);
        for (qsizetype part = 0; part < maxParts && line.isSet(QLatin1String(output.option)); ++part) {
            const QString path = pathOfPart(line.value(QLatin1String(output.option)), part);
            if (isGradeTable(path, output.suffix))
                ownFiles << path;
        }
    }
    auto files = filesToGrade(words.mid(1), ownFiles);
    if (!files)
        return files.error();
    book.files = std::move(*files);
    if (book.files.empty() && !line.isSet(u"gradescope"_s))
        return raft::Error{GradeTr::tr("there are no submissions in “%1”").arg(words[1]).toStdString()};
    return book;
}

// Also adds a warning that names the files of an upload, if there are several.
raft::Result<std::vector<OutputFile>> filesToWrite(const app::CommandLine& line, Gradebook& book)
{
    std::vector<OutputFile> files;
    for (const GradeOutput& output : gradeOutputs) {
        if (!line.isSet(QLatin1String(output.option)))
            continue;
        const QString path = line.value(QLatin1String(output.option));
        if (output.write != nullptr) {
            files.push_back({path, output});
            continue;
        }
        QStringList paths;
        for (const Table& table : uploadFor(book, *output.platform).tables) {
            paths << pathOfPart(path, paths.size());
            files.push_back({paths.last(), output, table});
        }
        if (paths.size() == 1)
            continue;
        const auto location = raft::platform::Location::ofOutput(path.toStdString());
        if (location.descriptor >= 0 || (location.status && !location.isRegularFile()))
            return gradeError(
                GradeTr::tr("the upload needs a file for each exercise, but “%1” is not a file; "
                            "name one, or choose one exercise with --only")
                    .arg(path));
        book.warnings << GradeTr::tr("The upload has a file for each exercise, because an empty cell would "
                                     "erase a grade. Import each of them: %1")
                             .arg(paths.join(u", "));
    }
    return files;
}

int checkFiles(const app::CommandLine& line, const Gradebook& book, const std::vector<OutputFile>& outputs)
{
    CommandFiles files(isForced(line));
    const bool areTables = std::ranges::all_of(
        outputs, [](const OutputFile& file) { return isGradeTable(file.path, file.output.suffix); });
    // Any file can be a student's upload, even a damaged one or one in the wrong format.
    files.recognizeInputs([areTables](const ExistingFile&) { return !areTables; });
    for (const GradedExercise& exercise : book.exercises)
        addScenarioInput(files, exercise.scenario);
    for (const QString& path : line.words().mid(1) + line.values(u"roster"_s))
        files.protectInput(path.toStdString());
    for (const GradedFile& file : book.files) {
        if (!file.contents || QFileInfo::exists(QString::fromStdString(file.path)))
            files.protectInput(file.path); // An unreadable file in a folder gets a row.
    }
    for (const OutputFile& file : outputs)
        files.addOutput(file.path.toStdString());
    if (const int code = files.check(line.isSet(u"json"_s)); code != 0 || isForced(line))
        return code;
    for (const OutputFile& file : outputs) {
        if (isLecturersTable(file.path, book))
            return cannotGrade(
                raft::files::cannotWrite(
                    file.path.toStdString(),
                    GradeTr::tr(
                        "that would overwrite a table of your own; choose another name, or add --force")
                        .toStdString())
                    .message);
    }
    return 0;
}

// Warnings go to standard error, so that they are seen when the tables go to a file.
void report(Gradebook& book, const app::CommandLine& line)
{
    std::vector<Platform> platforms;
    for (const GradeOutput& output : gradeOutputs) {
        if (output.platform && line.isSet(QLatin1String(output.option)))
            platforms.push_back(*output.platform);
    }
    const Account account = settleAccount(book, platforms);
    if (line.isSet(u"json"_s)) {
        app::console::printJson(gradesAsJson(book, account));
    } else {
        printGrades(book);
        print(u'\n' + account.summary.join(u'\n') + u'\n');
    }
    std::fflush(stdout); // Both may go to one file.
    for (const QString& warning : account.warnings)
        Terminal::problem(app::console::oneLine(warning));
}

} // namespace

Usage gradeUsage()
{
    return {
        u"raftarium-cli grade"_s,
        u"EXERCISE FILE..."_s,
        GradeTr::tr("Grade the submissions for an exercise."),
        GradeTr::tr("Replays each submission against the lecturer's copy of the exercise. A course, or “all” "
                    "for the built-in "
                    "one, stands for its exercises, and a folder or zip file for all files in it. Each file "
                    "gets a row: solved, "
                    "unsolved, forbidden, changed, damaged, unsupported or over-limit. It counts for the "
                    "student who sent it, "
                    "and a warning names each file whose points are not in the upload.\n"
                    "Exit code: 0 = every file got a row, 2 = invalid arguments or exercise, a "
                    "missing file or a damaged download, 3 = the table could not be written."),
        {{GradeTr::tr("Options"),
          {{u"exercise"_s, u"EXERCISE"_s, GradeTr::tr("Grade this exercise too. You can repeat the option.")},
           {u"points"_s, u"LIST"_s,
            GradeTr::tr("The points for the goal and for each question, such as 8,1,1. Repeat it for each "
                        "exercise. The default is 1 each.")},
           {u"roster"_s, u"CSV"_s,
            GradeTr::tr("The class list, as CSV. Adds a table with one row per student, which --csv then "
                        "writes. Repeat it for each section.")},
           {u"regrade"_s,
            {},
            GradeTr::tr("Accept submissions that were made for another goal, other limits or other allowed "
                        "commands.")},
           {u"csv"_s, u"FILE"_s, GradeTr::tr("Also write the table to this file as CSV.")},
           {u"excel"_s, u"FILE"_s, GradeTr::tr("Write both tables as an .xlsx workbook.")},
           {u"moodle"_s, u"FILE"_s, GradeTr::tr("Write a CSV file for Moodle's grade import.")},
           {u"canvas"_s, u"FILE"_s, GradeTr::tr("Write a CSV file for the Canvas gradebook.")},
           {u"only"_s, u"LIST"_s,
            GradeTr::tr("Put only these exercises into the uploads for Moodle and Canvas. They are numbered "
                        "in order, "
                        "as in 1,3.")},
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
    gradeFiles(*book,
               line.isSet(u"regrade"_s) ? raft::course::Grading::AgainstNewGoal
                                        : raft::course::Grading::AsHandedOut);
    findOwners(*book);
    findStrays(*book);
    // Only the grades tell how many files an upload needs.
    const auto outputs = filesToWrite(line, *book);
    if (!outputs)
        return cannotGrade(outputs.error().message);
    if (const int code = checkFiles(line, *book, *outputs); code != 0)
        return code;
    report(*book, line);
    for (const auto& [path, output, upload] : *outputs) {
        const raft::Result<std::string> bytes = output.write != nullptr ? output.write(*book) : csvOf(upload);
        const auto written = bytes ? raft::files::writeFile(path.toStdString(), *bytes) : bytes.error();
        if (!written)
            return cannotGrade(written.error().message, 3);
    }
    return 0;
}

} // namespace cli
