// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/gradebook/roster.h"
#include "app/addons/gradebook/senders.h"
#include "raftcore/teaching/course/submission.h"

#include <QCoreApplication>
#include <QVariant>

#include <set>

// What `grade` reads and writes.
namespace raft::gradebook {

struct GradeTr {
    Q_DECLARE_TR_FUNCTIONS(cli::grade)
};

inline Error gradeError(const QString& message)
{
    return {message.toStdString()};
}

struct GradedExercise {
    scenario::Scenario scenario;
    std::vector<double> weights{}; // of the goal, and then of each question

    [[nodiscard]] QString title() const { return QString::fromStdString(scenario.title); }
    [[nodiscard]] double mostPoints() const;
};

struct GradedFile {
    std::string path; // not always UTF-8: folders from Windows have names in other encodings
    std::vector<Sender> senders{};
    std::optional<Result<course::Submission>> contents{}; // none: the path is a file to read
    bool isUnsupported = false; // It may be intact, but is packed in a way that we cannot read.
    bool isPasted = false;      // into a platform's text box

    bool isSubmission = false;
    std::size_t exercise = 0; // the nearest one, if the file is not graded
    QString madeFor{};        // its title, or else the one in the file
    course::Grade grade{};
    std::vector<double> points{}; // like the weights

    std::vector<std::size_t> owners{}; // among the students; several for a group
    QStringList warnings{};            // each says what to do
    bool isDuplicate = false;          // another file for this exercise has the same student ID or owner
    std::string sameMovesAs{};         // the path of another student's file

    [[nodiscard]] double total() const;
    // If not, its 0 points say nothing about the student's work, and must not replace a grade.
    [[nodiscard]] bool isGraded() const
    {
        return isSubmission && grade.verdict != course::Verdict::Changed
            && grade.verdict != course::Verdict::Damaged;
    }
    [[nodiscard]] QString result() const;
    [[nodiscard]] QString senderLabel() const;
};

struct Gradebook {
    std::vector<GradedExercise> exercises;
    std::vector<GradedFile> files{};
    std::vector<Student> students{};
    std::vector<CanvasAssignment> assignments{};
    bool hasRoster = false;
    QStringList warnings{}; // that are not about one file
    // The students and exercises with a graded file that was not sent to the wrong assignment.
    std::set<std::pair<std::size_t, std::size_t>> handedIn{};
    std::set<std::size_t> leftOut{}; // the exercises that --only keeps out of the uploads

    // For an upload.
    [[nodiscard]] bool hasGrade(std::size_t student, std::size_t exercise) const
    {
        return students[student].isListed && handedIn.contains({student, exercise})
            && !leftOut.contains(exercise);
    }
    [[nodiscard]] std::set<std::size_t> gradedStudents() const
    {
        std::set<std::size_t> graded;
        for (const auto& [student, exercise] : handedIn) {
            if (hasGrade(student, exercise))
                graded.insert(student);
        }
        return graded;
    }
};

// A course stands for its exercises.
Result<std::vector<GradedExercise>> exercisesNamed(const QStringList& names);
// Takes lists of points such as "8,1,1". The last number stands for the remaining questions, and the last list for the remaining exercises.
Result<Ok> weigh(std::vector<GradedExercise>& exercises, const QStringList& lists);

// Every file gets a row, so that a wrong upload is noticed. Folders and zip files stand for what is in them.
// A damaged download is an error, because nobody knows whose files it lacks.
Result<std::vector<GradedFile>> filesToGrade(const QStringList& arguments, const QStringList& ownFiles);

void gradeFile(const std::vector<GradedExercise>& exercises, course::Grading how, GradedFile& file);

// Gives each graded file to its student, and compares it with those of the others.
void findOwners(Gradebook& book);
// Reports the files that are for another exercise than their download, and keeps them from lowering a grade.
void findStrays(Gradebook& book);

using Table = QList<QVariantList>;       // The first row names the columns.
QString cellText(const QVariant& value); // without control characters
std::string csvOf(const Table& table);
Table studentsToShow(const Gradebook& book);

struct Upload {
    QList<Table> tables{};            // one, or one for each exercise if the students differ
    std::set<std::size_t> students{}; // who have a grade, and whom the platform can identify
    // The roster's grades that the upload does not replace, by student and exercise.
    std::map<std::pair<std::size_t, std::size_t>, QString> kept{};
    QStringList notes{}; // what to know before importing it
};
Upload uploadFor(const Gradebook& book, Platform platform);

// What became of the files and the students, for the uploads to these platforms.
struct Account {
    std::size_t graded = 0;
    std::size_t notUploaded = 0; // files that earned points
    QStringList summary{}, warnings{};
};
// Also adds to the files' warnings.
Account settleAccount(Gradebook& book, const std::vector<Platform>& platforms);

std::string gradesAsJson(const Gradebook& book, const Account& account);
// These have the same signature, for a table of options.
Result<std::string> gradesAsCsv(const Gradebook& book);
Result<std::string> gradesForExcel(const Gradebook& book);
Result<std::string> gradesForGradescope(const Gradebook& book);

} // namespace raft::gradebook
