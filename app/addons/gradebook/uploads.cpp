// SPDX-License-Identifier: MIT
// The tables that Moodle and Canvas import. Both take an empty cell as the removal of a grade, and neither has a value
// that leaves a grade as it is. So every cell holds a new grade, even if that takes a table for each exercise.
// Students who are not on the roster are left out, because one of them makes Moodle refuse the table.
#include "app/addons/gradebook/gradebook.h"
#include "app/addons/gradebook/names.h"

#include <cmath>
#include <ranges>

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

// The platform's own column comes first, also where it is empty: the platform would not know another value.
QString uploadCell(const Student& student, const UploadColumn& column)
{
    if (column.column == Column::Student)
        return student.name;
    const auto own = student.cells.find(columnKey(column.name));
    return own != student.cells.end() && column.column != Column::CanvasId ? own->second
                                                                           : student.cell(column.column);
}

QVariantList identityOf(const Student& student, Platform platform, const std::set<Column>& emptyColumns)
{
    // Canvas has no column for email addresses, but they are its usual logins.
    const bool hasOnlyEmail = student.cell(Column::CanvasId).isEmpty()
        && student.cell(Column::Number).isEmpty() && student.cell(Column::Login).isEmpty();
    QVariantList row;
    for (const UploadColumn& column : uploadColumns(platform)) {
        if (emptyColumns.contains(column.column))
            row << QString();
        else if (platform == Platform::Canvas && column.column == Column::Login && hasOnlyEmail)
            row << student.cell(Column::Email);
        else
            row << uploadCell(student, column);
    }
    return row;
}

// The students of the upload whom the platform could not find, or could take for another one.
template <class IdOf>
std::set<std::size_t> unidentifiedBy(const IdOf& idOf, const Gradebook& book, const Upload& upload)
{
    std::map<QString, int> holders;
    for (const Student& student : book.students)
        holders[idOf(student).toCaseFolded()] += student.isListed ? 1 : 0;
    std::set<std::size_t> found;
    for (const std::size_t student : upload.students) {
        if (const QString id = idOf(book.students[student]).toCaseFolded(); id.isEmpty() || holders[id] > 1)
            found.insert(student);
    }
    return found;
}

// Spreadsheets drop the leading zeros of a whole column. Only what the students typed can show it.
bool warnOfDroppedZeros(const Gradebook& book, const UploadColumn& column, Upload& upload)
{
    QString warning;
    for (const Student& student : book.students) {
        const QString id = uploadCell(student, column);
        if (id.startsWith(u'0'))
            return false;
        for (const GradedFile* file : student.best) {
            const QString typed =
                file != nullptr ? QString::fromStdString(file->grade.student).trimmed() : QString();
            if (warning.isEmpty() && typed.startsWith(u'0') && id.toULongLong() > 0
                && id.toULongLong() == typed.toULongLong())
                warning = GradeTr::tr("The roster has the ID “%1”, but the student typed “%2”. If a "
                                      "spreadsheet has dropped the leading zeros, the upload's IDs are wrong "
                                      "too; use the roster as you downloaded it.")
                              .arg(id, typed);
        }
    }
    if (!warning.isEmpty())
        upload.notes << warning;
    return !warning.isEmpty();
}

// Moodle identifies all users by one column, and gives the grade of a row in which that is empty to the student above.
// This returns the columns with such gaps. They must stay empty, so that Moodle refuses to identify users by them.
std::set<Column> keepKnownToMoodle(const Gradebook& book, Upload& upload)
{
    const std::span<const UploadColumn> columns = uploadColumns(Platform::Moodle);
    const auto gaps = [&](const UploadColumn& column) {
        return unidentifiedBy([&column](const Student& student) { return uploadCell(student, column); }, book,
                              upload);
    };
    const auto countGaps = [&gaps](const UploadColumn& column) { return gaps(column).size(); };
    for (const std::size_t student : gaps(*std::ranges::min_element(columns, {}, countGaps)))
        upload.students.erase(student);
    std::set<Column> withGaps;
    QStringList filled;
    for (const UploadColumn& column : columns) {
        if (countGaps(column) > 0)
            withGaps.insert(column.column);
        else if (!warnOfDroppedZeros(book, column, upload))
            filled << u"“%1”"_s.arg(column.name);
    }
    if (!upload.students.empty() && !filled.isEmpty())
        upload.notes << GradeTr::tr("In Moodle, identify users by %1.").arg(filled.join(GradeTr::tr(" or ")));
    return withGaps;
}

// Canvas tries the columns of each row in turn.
void keepKnownToCanvas(const Gradebook& book, Upload& upload)
{
    const auto idOf = [](const Student& student) {
        for (const Column column : {Column::CanvasId, Column::Number, Column::Login, Column::Email}) {
            if (const QString id = student.cell(column); !id.isEmpty())
                return QString(keysOf(column).first() + u' ' + id);
        }
        return QString();
    };
    for (const std::size_t student : unidentifiedBy(idOf, book, upload))
        upload.students.erase(student);
    for (const UploadColumn& column : uploadColumns(Platform::Canvas))
        warnOfDroppedZeros(book, column, upload);
}

// "Homework 1" is "Homework 1: the lost write", but not "Homework 10" or "Homework 1: another task".
bool isPartOfTitle(const QString& part, const QString& title)
{
    return std::ranges::any_of(partsOfTitle(title), [key = columnKey(part)](const QString& each) {
        return !key.isEmpty() && columnKey(each) == key;
    });
}

// Null unless exactly one assignment fits the exercise, and fits no other exercise as well.
const CanvasAssignment* assignmentFor(const Gradebook& book, const GradedExercise& exercise)
{
    const auto fit = [](const CanvasAssignment& assignment, const GradedExercise& each) {
        return columnKey(assignment.title) == columnKey(each.title()) ? 2
            : isPartOfTitle(assignment.title, each.title()) || isPartOfTitle(each.title(), assignment.title)
            ? 1
            : 0;
    };
    for (const CanvasAssignment& assignment : book.assignments) {
        const int own = fit(assignment, exercise);
        if (own > 0
            && std::ranges::count_if(book.assignments,
                                     [&](const auto& each) { return fit(each, exercise) >= own; })
                == 1
            && std::ranges::count_if(book.exercises,
                                     [&](const auto& each) { return fit(assignment, each) >= own; })
                == 1)
            return &assignment;
    }
    return nullptr;
}

// If the assignment's points are unknown, this is a percentage, which Canvas scales by itself.
QVariant gradeInCanvas(double points, double mostPoints, std::optional<double> pointsPossible)
{
    // An assignment without points is for extra credit, and has no scale.
    if (mostPoints == 0 || pointsPossible == 0)
        return points;
    const double share = points / mostPoints;
    if (!pointsPossible)
        return QString(cellText(100 * share) + u'%');
    // Canvas exports two decimals, and the next run compares its grade with that export.
    return std::round(100 * share * *pointsPossible) / 100;
}

// A higher grade, an excuse ("EX") or a letter may be the lecturer's own decision, which no file can bring back.
bool mayReplace(const QString& present, const QVariant& grade)
{
    const std::optional<double> before = numberIn(present);
    const std::optional<double> after = numberIn(cellText(grade));
    return present.isEmpty() || (before && after && *after >= *before);
}

struct GradeColumn {
    QString title;
    double pointsPossible = 0;
    std::map<std::size_t, QVariant> grades{}; // by student
};

class UploadWriter {
public:
    UploadWriter(const Gradebook& book, Platform platform)
        : m_book(book)
        , m_platform(platform)
        , m_name(platform == Platform::Moodle ? u"Moodle"_s : u"Canvas"_s)
    { }

    Upload write()
    {
        m_upload.students = m_book.gradedStudents();
        if (m_platform == Platform::Moodle)
            m_emptyColumns = keepKnownToMoodle(m_book, m_upload);
        else
            keepKnownToCanvas(m_book, m_upload);
        QStringList leftOut;
        for (std::size_t exercise = 0; exercise < m_book.exercises.size(); ++exercise) {
            if (GradeColumn column = columnFor(exercise); !column.grades.empty())
                m_columns.push_back(std::move(column));
            else if (!m_book.leftOut.contains(exercise))
                leftOut << u"“%1”"_s.arg(m_book.exercises[exercise].title());
        }
        if (m_columns.empty())
            m_upload.notes << GradeTr::tr("The upload for %1 has no grades. Do not import it.").arg(m_name);
        else if (!leftOut.isEmpty())
            m_upload.notes << GradeTr::tr("The upload for %1 leaves out the exercises without any grade: %2.")
                                  .arg(m_name, leftOut.join(u", "));

        const auto hasSameStudents = [this](const GradeColumn& column) {
            return std::ranges::equal(column.grades | std::views::keys,
                                      m_columns.front().grades | std::views::keys);
        };
        if (std::ranges::all_of(m_columns, hasSameStudents)) {
            m_upload.tables << tableOf(m_columns);
        } else {
            for (const GradeColumn& column : m_columns)
                m_upload.tables << tableOf({column});
        }
        return std::move(m_upload);
    }

private:
    GradeColumn columnFor(std::size_t index)
    {
        const GradedExercise& exercise = m_book.exercises[index];
        const bool isCanvas = m_platform == Platform::Canvas;
        const CanvasAssignment* assignment = isCanvas ? assignmentFor(m_book, exercise) : nullptr;
        const auto theirPoints = assignment != nullptr ? assignment->pointsPossible : std::nullopt;
        GradeColumn column{assignment != nullptr ? assignment->column : exercise.title(),
                           theirPoints.value_or(exercise.mostPoints())};
        // Canvas would take two columns of one name for the same one, even in different files.
        if (std::ranges::contains(m_columns, column.title, &GradeColumn::title)
            || std::ranges::contains(uploadColumns(m_platform), column.title, &UploadColumn::name))
            column.title += u" #%1"_s.arg(index + 1);
        for (const std::size_t place : m_upload.students) {
            if (!m_book.hasGrade(place, index))
                continue;
            const Student& student = m_book.students[place];
            const double points = student.best[index]->total();
            const QVariant grade =
                isCanvas ? gradeInCanvas(points, exercise.mostPoints(), theirPoints) : points;
            const auto present =
                assignment != nullptr ? student.cells.find(columnKey(column.title)) : student.cells.end();
            if (present == student.cells.end() || mayReplace(present->second, grade))
                column.grades[place] = grade;
            else
                m_upload.kept[{place, index}] = present->second;
        }
        if (isCanvas && assignment == nullptr && !column.grades.empty())
            m_upload.notes << GradeTr::tr("Canvas may ask which assignment “%1” is.").arg(column.title);
        return column;
    }

    // The columns must have grades for the same students.
    Table tableOf(const std::vector<GradeColumn>& columns) const
    {
        QVariantList header;
        for (const UploadColumn& column : uploadColumns(m_platform))
            header << QString(column.name);
        QVariantList pointsPossible{u"Points Possible"_s, {}, {}, {}, {}}; // Canvas's second row
        std::map<std::size_t, QVariantList> grades;
        for (const GradeColumn& column : columns) {
            header << column.title;
            pointsPossible << column.pointsPossible;
            for (const auto& [student, grade] : column.grades)
                grades[student] << grade;
        }
        Table table{header};
        if (m_platform == Platform::Canvas)
            table << pointsPossible;
        for (const auto& [student, cells] : grades)
            table << identityOf(m_book.students[student], m_platform, m_emptyColumns) + cells;
        return table;
    }

    const Gradebook& m_book;
    Platform m_platform;
    QString m_name;
    Upload m_upload;
    std::set<Column> m_emptyColumns;
    std::vector<GradeColumn> m_columns; // of the exercises that have a grade in the upload
};

} // namespace

Upload uploadFor(const Gradebook& book, Platform platform)
{
    return UploadWriter(book, platform).write();
}

} // namespace raft::gradebook
