// SPDX-License-Identifier: MIT
// The tables that Moodle and Canvas import. Both take an empty cell as the removal of a grade, so an exercise or a
// student without any grade is left out. So are students who are not on the roster: one makes Moodle refuse the table.
#include "app/addons/gradebook/gradebook.h"
#include "app/addons/gradebook/names.h"

namespace raft::gradebook {

using namespace Qt::StringLiterals;

namespace {

constexpr double roundingOfCanvas = 0.005; // It exports two decimals.

// The platform's own column comes first, also where it is empty: the platform would not know another value.
QString uploadCell(const Student& student, const UploadColumn& column)
{
    if (column.column == Column::Student)
        return student.name;
    const auto own = student.cells.find(columnKey(column.name));
    return own != student.cells.end() && column.column != Column::CanvasId ? own->second
                                                                           : student.cell(column.column);
}

QVariantList identityOf(const Student& student, Platform platform)
{
    // Canvas has no column for email addresses, but they are its usual logins.
    const bool hasOnlyEmail = student.cell(Column::CanvasId).isEmpty()
        && student.cell(Column::Number).isEmpty() && student.cell(Column::Login).isEmpty();
    QVariantList row;
    for (const UploadColumn& column : uploadColumns(platform))
        row << (platform == Platform::Canvas && column.column == Column::Login && hasOnlyEmail
                    ? student.cell(Column::Email)
                    : uploadCell(student, column));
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

// Moodle identifies all users by one column, and a row in which that is empty gets no grade or the wrong student's.
void keepKnownToMoodle(const Gradebook& book, Upload& upload)
{
    const std::span<const UploadColumn> columns = uploadColumns(Platform::Moodle);
    const auto gaps = [&](const UploadColumn& column) {
        return unidentifiedBy([&column](const Student& student) { return uploadCell(student, column); }, book,
                              upload);
    };
    const auto countGaps = [&gaps](const UploadColumn& column) { return gaps(column).size(); };
    for (const std::size_t student : gaps(*std::ranges::min_element(columns, {}, countGaps)))
        upload.students.erase(student);
    QStringList filled;
    for (const UploadColumn& column : columns) {
        if (!warnOfDroppedZeros(book, column, upload) && countGaps(column) == 0)
            filled << u"“%1”"_s.arg(column.name);
    }
    if (!upload.students.empty() && !filled.isEmpty())
        upload.notes << GradeTr::tr("In Moodle, identify users by %1.").arg(filled.join(GradeTr::tr(" or ")));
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

std::optional<double> numberIn(QString cell)
{
    bool isNumber = false;
    const double number = cell.replace(u',', u'.').toDouble(&isNumber);
    return isNumber ? std::optional(number) : std::nullopt;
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
            keepKnownToMoodle(m_book, m_upload);
        else
            keepKnownToCanvas(m_book, m_upload);
        m_upload.table.append(QVariantList());
        for (const UploadColumn& column : uploadColumns(m_platform))
            m_upload.table.first() << QString(column.name);
        for (const std::size_t student : m_upload.students)
            m_upload.table.append(identityOf(m_book.students[student], m_platform));
        QStringList leftOut;
        for (std::size_t exercise = 0; exercise < m_book.exercises.size(); ++exercise) {
            if (std::ranges::any_of(m_upload.students,
                                    [&](std::size_t each) { return m_book.hasGrade(each, exercise); }))
                m_columns.push_back(exercise);
            else if (!m_book.leftOut.contains(exercise))
                leftOut << u"“%1”"_s.arg(m_book.exercises[exercise].title());
        }
        for (const std::size_t exercise : m_columns)
            addColumn(exercise);
        if (m_platform == Platform::Canvas)
            m_upload.table.insert(1, m_pointsPossible);
        if (m_upload.students.empty())
            m_upload.notes << GradeTr::tr("The upload for %1 has no grades. Do not import it.").arg(m_name);
        else if (!leftOut.isEmpty())
            m_upload.notes << GradeTr::tr("The upload for %1 leaves out the exercises without any grade: %2.")
                                  .arg(m_name, leftOut.join(u", "));
        return std::move(m_upload);
    }

private:
    void addColumn(std::size_t index)
    {
        const GradedExercise& exercise = m_book.exercises[index];
        const CanvasAssignment* assignment =
            m_platform == Platform::Canvas ? assignmentFor(m_book, exercise) : nullptr;
        // Canvas would read the first of two columns of one name twice.
        QString title = assignment != nullptr ? assignment->column : exercise.title();
        if (m_upload.table.first().contains(title))
            title += u" #%1"_s.arg(index + 1);
        m_upload.table.first() << title;
        if (m_platform == Platform::Canvas)
            addPointsPossible(exercise, assignment, title);
        int repeated = 0;
        QStringList empty;
        QStringList lowered;
        QStringList replaced;
        QStringList excused;
        for (qsizetype row = 1; const std::size_t place : m_upload.students) {
            const Student& student = m_book.students[place];
            const auto present =
                assignment != nullptr ? student.cells.find(columnKey(title)) : student.cells.end();
            const QString kept = present != student.cells.end() ? present->second : QString();
            if (!m_book.hasGrade(place, index)) {
                m_upload.table[row++] << kept;
                if (kept.isEmpty())
                    empty << student.label();
                else
                    ++repeated;
            } else if (kept.compare(u"EX", Qt::CaseInsensitive) == 0) {
                m_upload.table[row++] << kept;
                m_upload.excused.insert({place, index});
                excused << student.id;
            } else {
                m_upload.table[row++] << student.best[index]->total();
                if (numberIn(kept) > student.best[index]->total() + roundingOfCanvas)
                    lowered << student.id;
                else if (!kept.isEmpty() && !numberIn(kept))
                    replaced << u"%1 (%2)"_s.arg(student.id, kept);
            }
        }
        const auto note = [&](const QString& text, const QStringList& students) {
            if (!students.isEmpty())
                m_upload.notes << text.arg(title, students.join(u", "));
        };
        note(GradeTr::tr("The upload lowers the roster's grade in “%1” for %2."), lowered);
        note(GradeTr::tr("The upload replaces a grade that is not a number in “%1” for %2."), replaced);
        note(GradeTr::tr("The upload keeps “EX” (excused) in “%1” for %2. To give points instead, enter them "
                         "by hand."),
             excused);
        if (repeated > 0)
            m_upload.notes << GradeTr::tr(
                                  "Cells of “%1” that repeat the roster's grade, because the student has no "
                                  "file: %2.")
                                  .arg(title, QString::number(repeated));
        if (empty.isEmpty())
            return;
        // A student has a row only for a grade, so a column with gaps is never the only one.
        QStringList others;
        for (const std::size_t other : m_columns) {
            if (other != index)
                others << QString::number(other + 1);
        }
        m_upload.notes
            << GradeTr::tr("Empty cells in “%1”: %2. %3 will erase any grade that these students have there. "
                           "With --only %4, the upload has this column alone, without empty cells. "
                           "To leave the column out, run: %5")
                   .arg(title, empty.join(u"; "), m_name, QString::number(index + 1),
                        m_book.commandWithOnly(others.join(u',')));
    }

    void addPointsPossible(const GradedExercise& exercise, const CanvasAssignment* assignment,
                           const QString& title)
    {
        const std::optional<double> theirs =
            assignment != nullptr ? numberIn(assignment->pointsPossible) : std::nullopt;
        m_pointsPossible << theirs.value_or(exercise.mostPoints());
        if (assignment == nullptr)
            m_upload.notes << GradeTr::tr("Canvas may ask which assignment “%1” is.").arg(title);
        else if (theirs && std::abs(*theirs - exercise.mostPoints()) > roundingOfCanvas)
            m_upload.notes << GradeTr::tr(
                                  "“%1” has %2 points in Canvas, but the exercise gives at most %3. Set "
                                  "--points to match.")
                                  .arg(title, QString::number(*theirs),
                                       QString::number(exercise.mostPoints()));
    }

    const Gradebook& m_book;
    Platform m_platform;
    QString m_name;
    Upload m_upload;
    std::vector<std::size_t> m_columns; // the exercises that have a grade in the upload
    QVariantList m_pointsPossible{u"Points Possible"_s, {}, {}, {}, {}}; // Canvas's second row
};

} // namespace

Upload uploadFor(const Gradebook& book, Platform platform)
{
    return UploadWriter(book, platform).write();
}

Result<std::string> gradesForMoodle(const Gradebook& book)
{
    return csvOf(uploadFor(book, Platform::Moodle).table);
}

Result<std::string> gradesForCanvas(const Gradebook& book)
{
    return csvOf(uploadFor(book, Platform::Canvas).table);
}

} // namespace raft::gradebook
