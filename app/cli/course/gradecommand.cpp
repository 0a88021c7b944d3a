// SPDX-License-Identifier: MIT
#include "app/cli/commandfiles.h"
#include "app/cli/course/coursecommands.h"
#include "app/cli/scenariocommand.h"
#include "app/cli/terminal.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/course/submission.h"
#include "raftcore/files/input.h"
#include "raftcore/files/output.h"
#include "raftcore/scenario/library.h"
#include "raftcore/trace/export/csv.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <filesystem>
#include <thread>

namespace cli {

using app::Usage;

namespace {

struct GradeTr {
    Q_DECLARE_TR_FUNCTIONS(cli::grade)
};

struct GradedFile {
    std::string path; // not always UTF-8: archives from Windows have names in other encodings
    raft::course::Grade grade{};
    bool isDuplicate = false; // another file has the same student id
};

int cannotGrade(const std::string& reason, int code = 2)
{
    Terminal::problem(app::console::oneLine(QString::fromStdString(reason)));
    return code;
}

bool isGradeTable(const QString& path)
{
    if (path.endsWith(QLatin1String(".csv"), Qt::CaseInsensitive))
        return true;
    QFile file(path);
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly)
        && file.read(32).contains("file,student,result");
}

// Learning platforms give each student a subfolder. Every file gets a row, so that a wrong upload is noticed. So does
// a broken link, and a folder that cannot be read.
void addFolder(const std::filesystem::path& folder, const QStringList& ownFiles,
               std::vector<GradedFile>& rows)
{
    std::error_code error, ignored;
    for (std::filesystem::directory_iterator each(folder, error), end; each != end; each.increment(error)) {
        const std::filesystem::path& path = each->path();
        const auto isThis = [&](const QString& own) { return equivalent(path, own.toStdString(), ignored); };
        if (path.filename().native().starts_with('.') || std::ranges::any_of(ownFiles, isThis))
            continue;
        if (each->is_directory(ignored) && !each->is_symlink(ignored))
            addFolder(path, ownFiles, rows);
        else if (each->is_regular_file(ignored) || !each->exists(ignored))
            rows.push_back({path});
    }
    if (error)
        rows.push_back({folder});
}

std::vector<GradedFile> filesToGrade(const QStringList& arguments, const QStringList& ownFiles)
{
    std::vector<GradedFile> rows;
    for (const QString& argument : arguments) {
        const auto first = std::ssize(rows);
        if (QFileInfo(argument).isDir())
            addFolder(argument.toStdString(), ownFiles, rows);
        else
            rows.push_back({argument.toStdString()});
        std::ranges::sort(rows.begin() + first, rows.end(), {}, &GradedFile::path);
    }
    return rows;
}

void gradeFiles(const raft::scenario::Scenario& exercise, std::vector<GradedFile>& rows)
{
    app::Progress progress(GradeTr::tr("Grading"));
    std::atomic<std::size_t> next = 0, done = 0;
    const auto work = [&] {
        for (std::size_t k = next++; k < rows.size(); k = next++) {
            GradedFile& row = rows[k];
            if (const auto submission = raft::course::loadSubmission(row.path))
                row.grade = raft::course::grade(exercise, *submission);
            else
                row.grade.reason = submission.error().message;
            progress.set(++done, rows.size());
        }
    };
    std::vector<std::thread> workers(std::max(1U, std::thread::hardware_concurrency()));
    for (std::thread& worker : workers)
        worker = std::thread(work);
    for (std::thread& worker : workers)
        worker.join();
    std::map<std::string, int> filesOfStudent;
    for (const GradedFile& row : rows)
        ++filesOfStudent[raft::course::normalizedId(row.grade.student)];
    for (GradedFile& row : rows)
        row.isDuplicate =
            !row.grade.student.empty() && filesOfStudent[raft::course::normalizedId(row.grade.student)] > 1;
}

// The columns of the CSV file, which are also the members in JSON.
std::vector<std::pair<const char*, QVariant>> gradeColumns(const raft::scenario::Scenario& exercise,
                                                           const GradedFile& row)
{
    const auto text = [](std::string_view bytes) { return QString::fromStdString(std::string(bytes)); };
    return {{"file", text(row.path)},
            {"student", text(row.grade.student)},
            {"result", text(toString(row.grade.verdict))},
            {"goals_met", qulonglong{row.grade.partsMet}},
            {"goals", qulonglong{exercise.exercise->goal.size()}},
            {"moves", qulonglong{row.grade.moves}},
            {"answers_right", qulonglong{row.grade.rightAnswers}},
            {"questions", qulonglong{raft::course::questionsOf(exercise).size()}},
            {"duplicate_id", row.isDuplicate},
            {"reason", text(row.grade.reason)}};
}

std::string gradesAsCsv(const raft::scenario::Scenario& exercise, const std::vector<GradedFile>& rows)
{
    std::string csv;
    const auto endLine = [&csv] {
        csv.back() = '\r';
        csv += '\n';
    };
    for (const auto& column : gradeColumns(exercise, {}))
        csv.append(column.first).append(",");
    endLine();
    for (const GradedFile& row : rows) {
        for (const auto& column : gradeColumns(exercise, row)) {
            QString cell = column.second.toString();
            std::replace_if(
                cell.begin(), cell.end(), [](QChar c) { return c.category() == QChar::Other_Control; },
                QLatin1Char(' '));
            csv.append(raft::trace::csvText(cell.toStdString())).append(",");
        }
        endLine();
    }
    return csv;
}

std::string gradesAsJson(const raft::scenario::Scenario& exercise, const std::vector<GradedFile>& rows)
{
    QJsonArray submissions;
    for (const GradedFile& row : rows) {
        QJsonObject object;
        for (const auto& [name, value] : gradeColumns(exercise, row))
            object.insert(QLatin1String(name), QJsonValue::fromVariant(value));
        submissions.append(object);
    }
    const QJsonObject all{{QStringLiteral("exercise"), QString::fromStdString(exercise.title)},
                          {QStringLiteral("submissions"), submissions}};
    return QJsonDocument(all).toJson().toStdString();
}

void printGrades(const raft::scenario::Scenario& exercise, const std::vector<GradedFile>& rows)
{
    constexpr qsizetype widestColumn = 48;
    const auto share = [](std::size_t part, std::size_t all) {
        return QStringLiteral("%1/%2").arg(part).arg(all);
    };
    QList<QStringList> table{{GradeTr::tr("File"), GradeTr::tr("Student"), GradeTr::tr("Result"),
                              GradeTr::tr("Goals"), GradeTr::tr("Moves"), GradeTr::tr("Answers"),
                              GradeTr::tr("Reason")}};
    for (const auto& [path, grade, isDuplicate] : rows) {
        const QString student = QString::fromStdString(grade.student);
        table.append({QString::fromStdString(path),
                      isDuplicate ? GradeTr::tr("%1 (duplicate)").arg(student) : student,
                      QString::fromStdString(std::string(toString(grade.verdict))),
                      share(grade.partsMet, exercise.exercise->goal.size()), QString::number(grade.moves),
                      share(grade.rightAnswers, raft::course::questionsOf(exercise).size()),
                      QString::fromStdString(grade.reason)});
    }
    for (qsizetype column = 0; column < table.first().size(); ++column) {
        qsizetype width = 0;
        for (const QStringList& cells : table)
            width = std::clamp(cells[column].size(), width, widestColumn);
        for (QStringList& cells : table)
            cells[column] = app::console::oneLine(cells[column]).leftJustified(width);
    }
    for (const QStringList& cells : table)
        print(cells.join(QStringLiteral("  ")).trimmed() + QLatin1Char('\n'));
    const auto solved = std::count_if(rows.begin(), rows.end(), [](const GradedFile& row) {
        return row.grade.verdict == raft::course::Verdict::Solved;
    });
    print(GradeTr::tr("Solved: %1 of %2").arg(solved).arg(rows.size()) + QLatin1Char('\n'));
}

} // namespace

Usage gradeUsage()
{
    return {QStringLiteral("raftarium-cli grade"),
            QStringLiteral("EXERCISE FILE..."),
            GradeTr::tr("Grade the submissions for an exercise."),
            GradeTr::tr("Replays each submission against the lecturer's copy of the exercise. A folder "
                        "stands for all files in it and in its subfolders. Each file gets a row: solved, "
                        "unsolved, forbidden, changed, damaged or over-limit.\n"
                        "Exit code: 0 = every file got a row, 2 = invalid arguments or exercise, or a "
                        "missing file, 3 = the "
                        "table could not be written."),
            {{GradeTr::tr("Options"),
              {{QStringLiteral("csv"), QStringLiteral("FILE"),
                GradeTr::tr("Also write the table to this file as CSV.")},
               {QStringLiteral("json"), {}, GradeTr::tr("Print the table as JSON.")},
               forceOption()}}},
            {QStringLiteral("raftarium-cli grade e01 ada.json"),
             QStringLiteral("raftarium-cli grade e01 submissions --csv grades.csv"),
             QStringLiteral("raftarium-cli grade e01 ada.json alan.json --json")}};
}

int runGrade(const QStringList& arguments)
{
    app::CommandLine line(gradeUsage());
    if (const auto read = line.read(arguments); !read)
        return cannotGrade(read.error().message);
    const QStringList words = line.words();
    if (words.size() < 2)
        return cannotGrade(
            GradeTr::tr("expected an exercise, followed by submissions or folders").toStdString());
    const auto exercise = raft::scenario::find(words.first().toStdString());
    if (const auto assignment = exercise ? raft::course::assign(*exercise) : exercise.error(); !assignment)
        return cannotGrade(assignment.error().message);
    if (exercise->exercise->isForStudents)
        return cannotGrade(GradeTr::tr("“%1” is the students' copy; grading needs the lecturer's copy")
                               .arg(words.first())
                               .toStdString());

    for (const QString& word : words.mid(1)) {
        if (const auto readable = raft::files::checkReadable(word.toStdString()); !readable)
            return cannotGrade(readable.error().message);
    }

    const bool writesCsv = line.isSet(QStringLiteral("csv"));
    const bool printsJson = line.isSet(QStringLiteral("json"));
    const QString csv = line.value(QStringLiteral("csv"));
    QStringList ownFiles{QString::fromStdString(exercise->path)};
    const bool isTable = isGradeTable(csv);
    if (isTable)
        ownFiles << csv;
    std::vector<GradedFile> rows = filesToGrade(words.mid(1), ownFiles);
    if (rows.empty())
        return cannotGrade(GradeTr::tr("there are no submissions in “%1”").arg(words[1]).toStdString());
    CommandFiles files(isForced(line));
    // Any file can be a student's upload, even a damaged one or one in the wrong format.
    files.recognizeInputs([isTable](const ExistingFile&) { return !isTable; });
    addScenarioInput(files, *exercise);
    for (const GradedFile& row : rows)
        files.protectInput(row.path); // An unreadable file in a folder gets a row.
    if (writesCsv)
        files.addOutput(csv.toStdString());
    if (const int code = files.check(printsJson); code != 0)
        return code;

    gradeFiles(*exercise, rows);
    if (printsJson)
        app::console::printJson(gradesAsJson(*exercise, rows));
    else
        printGrades(*exercise, rows);
    const auto written =
        writesCsv ? raft::files::writeFile(csv.toStdString(), gradesAsCsv(*exercise, rows)) : raft::Ok{};
    return written ? 0 : cannotGrade(written.error().message, 3);
}

} // namespace cli
