// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/gradebook/columns.h"
#include "raftcore/consensus/result.h"

#include <map>

namespace raft::gradebook {

struct GradedFile;

struct Student {
    QString id, name;
    std::map<QString, QString> cells{};    // of the roster, by columnKey()
    QStringList aliases{};                 // everything that identifies the student
    bool isListed = false;                 // false for a file's sender who is not on the roster
    std::vector<const GradedFile*> best{}; // for each exercise; null if no file was graded
    QStringList participants{};            // Moodle's numbers for the student, one for each assignment

    [[nodiscard]] QString label() const
    {
        return name.isEmpty() ? id : QStringLiteral("%1 (%2)").arg(name, id);
    }
    [[nodiscard]] QString cell(Column column) const; // the first of its kind that is filled
    void set(Column column, const QString& value) { cells[keysOf(column).first()] = value; }
    void addBareId(const QString& value); // from a list or a submission, which do not say of which kind it is
};

struct CanvasAssignment {
    QString column; // "Homework 1 (5512)"
    QString title;
    std::optional<double> pointsPossible{}; // none if the rosters do not say, or disagree
};

struct Roster {
    std::vector<Student> students;
    std::vector<CanvasAssignment> assignments;
    QStringList warnings;
};

std::optional<double> numberIn(QString cell); // such as "1,000.50" or "1.000,50"

// Class lists, as Moodle, Canvas, Gradescope or a spreadsheet saves them. A student may be in several.
Result<Roster> loadRoster(const QStringList& paths);

} // namespace raft::gradebook
