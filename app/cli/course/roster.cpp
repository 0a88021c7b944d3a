// SPDX-License-Identifier: MIT
// Reads a class list, as Moodle, Canvas or a spreadsheet saves it.
#include "app/cli/course/gradebook.h"
#include "raftcore/files/input.h"

namespace cli {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t mostRosterBytes = 16U << 20U;

// The columns that identify a student, the preferred one first.
const QStringList& idColumns()
{
    static const QStringList names{u"student id"_s,     u"student_id"_s,     u"id number"_s,   u"id-nummer"_s,
                                   u"matrikelnummer"_s, u"学号"_s,           u"sis user id"_s, u"sid"_s,
                                   u"sis login id"_s,   u"username"_s,       u"anmeldename"_s, u"id"_s,
                                   u"email address"_s,  u"e-mail-adresse"_s, u"email"_s,       u"student"_s};
    return names;
}

QList<QStringList> rowsOf(const QString& text, QChar separator)
{
    QList<QStringList> rows{{QString()}};
    bool isQuoted = false;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar letter = text[i];
        QString& cell = rows.last().last();
        if (letter == u'#' && !isQuoted && rows.last().size() == 1 && cell.isEmpty())
            i = text.indexOf(u'\n', i) < 0 ? text.size() : text.indexOf(u'\n', i);
        else if (letter == u'"' && isQuoted && QStringView(text).mid(i + 1).startsWith(u'"'))
            cell += text[++i];
        else if (letter == u'"' && (isQuoted || cell.trimmed().isEmpty()))
            isQuoted = !isQuoted;
        else if (isQuoted || (letter != separator && letter != u'\n'))
            cell += letter;
        else if (letter == separator)
            rows.last().append(QString());
        else
            rows.append({QString()});
    }
    for (QStringList& row : rows)
        std::ranges::transform(row, row.begin(), [](const QString& cell) { return cell.simplified(); });
    rows.removeIf([](const QStringList& row) { return row.join(QString()).isEmpty(); });
    return rows;
}

Student studentOf(const QStringList& header, const QStringList& row)
{
    Student student{{}, {}, {}, {}, true};
    for (qsizetype i = 0; i < std::min(header.size(), row.size()); ++i)
        student.cells.emplace(header[i].toLower(), row[i]);
    const auto cell = [&student](std::initializer_list<QString> names) {
        for (const QString& name : names) {
            if (student.cells.contains(name))
                return student.cells.at(name);
        }
        return QString();
    };
    for (const QString& column : idColumns()) { // Beside an ID, "Student" is the name.
        if (const QString id = cell({column});
            !id.isEmpty() && (column != u"student" || !header.contains(u"ID", Qt::CaseInsensitive)))
            student.aliases << id;
    }
    student.id = student.aliases.value(0);
    student.name = (cell({u"first name"_s, u"firstname"_s, u"vorname"_s}) + u' '
                    + cell({u"last name"_s, u"lastname"_s, u"surname"_s, u"nachname"_s}))
                       .trimmed();
    if (student.name.isEmpty())
        student.name = cell({u"name"_s, u"full name"_s, u"姓名"_s, u"student"_s});
    return student;
}

} // namespace

raft::Result<std::vector<Student>> loadRoster(const std::string& path)
{
    const raft::Result<std::string> bytes = raft::files::readText(path, mostRosterBytes);
    if (!bytes)
        return bytes.error();
    const QString text = QString::fromStdString(*bytes);
    const QString name = QString::fromStdString(path);
    if (text.contains(QChar::ReplacementCharacter) || text.contains(QChar()))
        return raft::Error{
            GradeTr::tr("%1 is not text in UTF-8; save the roster as “CSV UTF-8”").arg(name).toStdString()};
    const auto isHeader = [](const QStringList& row) {
        return std::ranges::any_of(
            row, [](const QString& cell) { return idColumns().contains(cell, Qt::CaseInsensitive); });
    };
    QList<QStringList> table; // from the header on
    bool isOneColumn = true;
    for (const QChar separator : {u',', u';', u'\t'}) {
        const QList<QStringList> rows = rowsOf(text, separator);
        isOneColumn =
            isOneColumn && std::ranges::all_of(rows, [](const QStringList& row) { return row.size() == 1; });
        const QList<QStringList> found(std::ranges::find_if(rows, isHeader), rows.end());
        if (found.value(0).size() > table.value(0).size())
            table = found;
    }
    if (table.isEmpty() && isOneColumn)
        table = QList<QStringList>{{u"id"_s}} + rowsOf(text, u',');
    std::vector<Student> students;
    for (const QStringList& row : table.mid(1)) {
        if (Student student = studentOf(table.first(), row); !student.id.isEmpty())
            students.push_back(std::move(student));
    }
    if (students.empty())
        return raft::Error{
            GradeTr::tr("%1 lists no students; it needs a column such as “Student ID”, “ID number”, "
                        "“SIS User ID”, “Username” or “Email”, or one ID on each line")
                .arg(name)
                .toStdString()};
    return students;
}

} // namespace cli
