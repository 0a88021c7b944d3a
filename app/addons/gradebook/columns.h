// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include <span>

// The names of the columns that describe a student, for reading rosters and for writing uploads.
namespace raft::gradebook {

enum class Platform : std::uint8_t { Moodle, Canvas, Gradescope };

enum class Column : std::uint8_t {
    Number, // the ID that the university gives
    Login,
    CanvasId,
    OwnId, // "ID" in a table that is not Canvas's
    Email,
    Student,     // a name beside an ID, otherwise an ID
    Participant, // Moodle's number for a student in one assignment
    FirstName,
    LastName,
    FullName,
    Section,
    Groups
};

// These identify a student, the preferred one first.
inline constexpr std::array idColumns{Column::Number, Column::Login, Column::CanvasId, Column::OwnId,
                                      Column::Email};

// Letter case, blanks and punctuation do not matter: "Student-ID" and "student_id" have the key "studentid".
QString columnKey(const QString& name);
const QStringList& keysOf(Column column); // the preferred one first

struct UploadColumn {
    Column column;
    QLatin1String name;
};
// The columns before the grades. Gradescope takes no table.
std::span<const UploadColumn> uploadColumns(Platform platform);

// The number in "Participant 17", or nothing. Moodle also uses this word for students who are graded anonymously.
std::optional<QString> participantNumber(const QString& text);

} // namespace raft::gradebook
