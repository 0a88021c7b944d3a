// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/course/submission.h"

#include <QCoreApplication>
#include <QStringList>

#include <map>

// What `grade` reads and writes.
namespace cli {

struct GradeTr {
    Q_DECLARE_TR_FUNCTIONS(cli::grade)
};

struct GradedExercise {
    raft::scenario::Scenario scenario;
    std::vector<double> weights{}; // of the goal, and then of each question

    [[nodiscard]] double mostPoints() const;
};

struct GradedFile {
    std::string path; // not always UTF-8: archives from Windows have names in other encodings
    std::optional<raft::Result<std::string>> contents{}; // of a member of an archive
    std::size_t exercise = 0;
    raft::course::Grade grade{};
    std::vector<double> points{}; // like the weights
    bool isDuplicate = false;     // another file for this exercise has the same student id
    std::string sameMovesAs{};    // the path of another student's file

    [[nodiscard]] double total() const;
};

struct Student {
    QString id, name;
    std::map<QString, QString> cells{}; // of the roster, by column name in lower case
    QStringList aliases{};              // everything that identifies the student
    bool isListed = false;
    std::vector<const GradedFile*> best{}; // for each exercise; null if there is no file
};

struct Gradebook {
    std::vector<GradedExercise> exercises;
    std::vector<GradedFile> files{};
    std::vector<Student> students{};
    bool hasRoster = false;
};

// Every file gets a row, so that a wrong upload is noticed. Folders and zip files stand for what is in them.
std::vector<GradedFile> filesToGrade(const QStringList& arguments, const QStringList& ownFiles);
raft::Result<std::vector<Student>> loadRoster(const std::string& path);
// A zip file with these paths and contents.
raft::Result<std::string> zipped(const std::vector<std::pair<std::string, std::string>>& members);

void printGrades(const Gradebook& book);
std::string gradesAsJson(const Gradebook& book);
// These have the same signature, for a table of options.
raft::Result<std::string> gradesAsCsv(const Gradebook& book);
raft::Result<std::string> gradesForExcel(const Gradebook& book);
raft::Result<std::string> gradesForMoodle(const Gradebook& book);
raft::Result<std::string> gradesForCanvas(const Gradebook& book);
raft::Result<std::string> gradesForGradescope(const Gradebook& book);

} // namespace cli
