// SPDX-License-Identifier: MIT
#include "app/addons/gradebook/roster.h"

#include "app/addons/gradebook/gradebook.h"
#include "app/addons/gradebook/names.h"
#include "raftcore/files/csv.h"
#include "raftcore/files/input.h"

#include <QRegularExpression>

namespace raft::gradebook {

using namespace Qt::StringLiterals;
using files::CsvReader;
using files::CsvRow;

namespace {

constexpr std::size_t maxRosterBytes = 16U << 20U;

QStringList keysIn(const CsvRow& row)
{
    QStringList keys;
    for (const std::string& cell : row.cells)
        keys << columnKey(QString::fromStdString(cell));
    return keys;
}

qsizetype countColumns(const QStringList& keys, std::span<const Column> kinds)
{
    return std::ranges::count_if(keys, [kinds](const QString& key) {
        return std::ranges::any_of(kinds, [&key](Column kind) { return keysOf(kind).contains(key); });
    });
}

std::size_t rateHeader(const CsvRow& row)
{
    const QStringList keys = keysIn(row);
    const qsizetype ids = countColumns(keys, idColumns);
    const qsizetype others = countColumns(
        keys,
        std::array{Column::Student, Column::FirstName, Column::LastName, Column::FullName, Column::Section});
    return ids > 0 || keys.contains(u"student") ? static_cast<std::size_t>(2 * ids + others) : 0;
}

Result<std::vector<CsvRow>> rowsOf(CsvReader reader)
{
    std::vector<CsvRow> rows;
    for (CsvRow row;; rows.push_back(row)) {
        const Result<bool> isRow = reader.read(row);
        if (!isRow)
            return isRow.error();
        if (!*isRow)
            return rows;
    }
}

// "Student" is also a role, and "Sid" a name, so a row of data may have been taken for the header. Then it holds an
// ID, or another row has the same word, or rows as wide stand above it.
bool isHeaderData(const std::string& text, const CsvReader& table)
{
    const CsvRow& header = table.header();
    const QStringList keys = keysIn(header);
    if (countColumns(keys, idColumns) > keys.count(u"sid"_s))
        return false;
    static const QRegularExpression id(uR"(^\d{4}|@)"_s);
    const auto rows = rowsOf(CsvReader(text, table.separator()));
    const auto isEvidence = [&](const CsvRow& row) {
        if (row.line == header.line)
            return std::ranges::any_of(
                row.cells, [](const std::string& cell) { return QString::fromStdString(cell).contains(id); });
        return row.line < header.line
            ? row.cells.size() >= header.cells.size()
            : row.cells != header.cells && keysIn(row).value(keys.indexOf(u"student")) == u"student";
    };
    return rows && std::ranges::any_of(*rows, isEvidence);
}

// In Canvas's gradebook "ID", and in its class roster "Student ID", is Canvas's own number for the user.
QStringList withCanvasId(QStringList keys)
{
    const auto has = [&keys](QStringView key) { return keys.contains(key); };
    const bool isGradebook = has(u"sisuserid") || has(u"sisloginid") || (has(u"student") && has(u"section"));
    const qsizetype place = has(u"studentsisid") ? keys.indexOf(u"studentid")
        : isGradebook                            ? keys.indexOf(u"id")
                                                 : -1;
    if (place >= 0)
        keys[place] = keysOf(Column::CanvasId).first();
    return keys;
}

QString rosterCell(const std::string& bytes)
{
    // To keep leading zeros, people and programs write ="0012345". Moodle writes "-" for nothing.
    static const QRegularExpression formula(uR"re(\A="(.*)"\z)re"_s);
    static const QRegularExpression placeholder(uR"(\A[-–:.`]+\z)"_s);
    return QString::fromStdString(bytes).simplified().replace(formula, uR"(\1)"_s).remove(placeholder);
}

Student studentOf(const QStringList& keys, const CsvRow& row)
{
    // A script or a spreadsheet that takes IDs for numbers writes "1001.0" or "1001,00". But "1.000" may be a thousand.
    static const QRegularExpression decimals(uR"(\A\d+\K[.,]00?\z)"_s);
    Student student{{}, {}, {}, {}, true};
    for (std::size_t i = 0; const QString& key : keys) {
        QString cell = i < row.cells.size() ? rosterCell(row.cells[i]) : QString();
        const bool isId = countColumns({key}, idColumns) > 0 || keysOf(Column::Student).contains(key);
        student.cells.emplace(key, isId ? cell.remove(decimals) : cell);
        ++i;
    }
    // Moodle's grading worksheet has "Participant 17", and in German that column is named "ID".
    for (const Column column : {Column::Participant, Column::OwnId}) {
        if (const auto number = participantNumber(student.cell(column))) {
            student.set(column, {});
            student.participants << *number;
        }
    }
    for (const Column column : idColumns) {
        for (const QString& key : keysOf(column)) {
            if (const auto cell = student.cells.find(key);
                cell != student.cells.end() && !cell->second.isEmpty())
                student.aliases << cell->second;
        }
    }
    const bool hasIdColumn = countColumns(keys, idColumns) > 0;
    const QString bareId = student.cell(hasIdColumn ? Column::OwnId : Column::Student);
    if (!bareId.isEmpty() && student.cell(Column::Number).isEmpty())
        student.addBareId(bareId);
    student.id = student.aliases.value(0);

    // Beside "Vorname", "Name" is the family name.
    const QString first = student.cell(Column::FirstName);
    const QString full = student.cell(Column::FullName);
    const QString last = student.cell(Column::LastName);
    student.name = !last.isEmpty() ? (first + u' ' + last).trimmed()
        : full.contains(first)     ? full
                                   : (first + u' ' + full).trimmed();
    if (student.name.isEmpty() && hasIdColumn)
        student.name = student.cell(Column::Student);
    return student;
}

bool isSameStudent(const Student& one, const Student& other)
{
    const auto differs = [&](Column column) {
        const QString ours = one.cell(column);
        const QString theirs = other.cell(column);
        return !ours.isEmpty() && !theirs.isEmpty() && ours.compare(theirs, Qt::CaseInsensitive) != 0;
    };
    const auto isOthersName = [theirs = nameKeys(other.name, Spelling::Loose)](const QString& key) {
        return theirs.contains(key);
    };
    if (differs(Column::Number) || differs(Column::CanvasId))
        return false;
    return one.name.isEmpty() || other.name.isEmpty()
        ? !differs(Column::Email) && !differs(Column::Login)
        : std::ranges::any_of(nameKeys(one.name, Spelling::Loose), isOthersName);
}

class RosterReader {
public:
    Result<Ok> read(const QString& path)
    {
        m_path = path;
        const Result<std::string> text = files::readText(path.toStdString(), maxRosterBytes);
        if (!text)
            return text.error();
        if (const QString decoded = QString::fromStdString(*text);
            decoded.contains(QChar::ReplacementCharacter) || decoded.contains(QChar()))
            return gradeError(
                GradeTr::tr("%1 is not text in UTF-8; save the roster as “CSV UTF-8”").arg(path));
        auto table = CsvReader::afterHeader(*text, rateHeader);
        if (table && isHeaderData(*text, *table))
            table.reset();
        if (!table && !isOneColumn(*text))
            return noStudents();
        const auto rows = rowsOf(table.value_or(CsvReader(*text, ',')));
        if (!rows)
            return gradeError(path + u": "_s + QString::fromStdString(rows.error().message));
        return addRows(table ? table->header() : CsvRow{0, {"ID"}}, *rows, table ? table->separator() : ',');
    }

    Roster take() { return std::move(m_roster); }

private:
    static bool isOneColumn(const std::string& text)
    {
        return std::ranges::all_of(CsvReader::separators, [&text](char separator) {
            const auto rows = rowsOf(CsvReader(text, separator));
            return !rows
                || std::ranges::all_of(*rows, [](const CsvRow& row) { return row.cells.size() == 1; });
        });
    }

    Error noStudents() const
    {
        return gradeError(
            GradeTr::tr("%1 lists no students; it needs a column such as “Student ID”, “ID number”, "
                        "“SIS User ID”, “Username” or “Email”, or one ID on each line")
                .arg(m_path));
    }

    QString at(const CsvRow& row, const QString& problem) const
    {
        return GradeTr::tr("%1: line %2: %3").arg(m_path, QString::number(row.line), problem);
    }

    Result<Ok> addRows(const CsvRow& header, const std::vector<CsvRow>& rows, char separator)
    {
        const QStringList keys = withCanvasId(keysIn(header));
        const bool isFromCanvas = keys.contains(keysOf(Column::CanvasId).first());
        const auto isPointsRow = [](const CsvRow& row) { return row.cells.front() == "Points Possible"; };
        if (const auto points = std::ranges::find_if(rows, isPointsRow); isFromCanvas)
            addAssignments(header, points != rows.end() ? *points : CsvRow());
        bool hasStudents = false;
        for (const CsvRow& row : rows) {
            if (isPointsRow(row) || row.cells == header.cells)
                continue;
            if (const QString problem = problemIn(row, keys, separator); !problem.isEmpty())
                return gradeError(at(row, problem));
            Student student = studentOf(keys, row);
            if (student.id.isEmpty() && !student.name.isEmpty())
                m_roster.warnings << at(row, GradeTr::tr("%1 has no ID, and is left out.").arg(student.name));
            if (student.id.isEmpty())
                continue;
            if (row.cells.size() > header.separators + 1)
                m_roster.warnings << at(
                    row,
                    GradeTr::tr("the row has more cells than the header. Check that a name "
                                "with a comma is in quotes."));
            hasStudents = true;
            add(std::move(student));
        }
        return hasStudents ? Result<Ok>(Ok{}) : noStudents();
    }

    static QString problemIn(const CsvRow& row, const QStringList& keys, char separator)
    {
        static const QRegularExpression rounded(uR"(\A\d[.,]\d+E\+\d+\z)"_s); // 2.02301E+11
        for (std::size_t i = 0; i < row.cells.size(); ++i) {
            const QString cell = QString::fromStdString(row.cells[i]);
            const QString key = keys.value(static_cast<qsizetype>(i));
            // Two stray quotes are valid CSV, but the cell between them holds whole rows.
            const bool isName =
                countColumns(
                    {key}, std::array{Column::Student, Column::FirstName, Column::LastName, Column::FullName})
                > 0;
            const bool isId = countColumns({key}, idColumns) > 0;
            if (cell.contains(u'\n')
                && (isId || (isName && cell.section(u'\n', 1).contains(QLatin1Char(separator)))))
                return GradeTr::tr("a quote (\") is closed only in a later row; remove it");
            if (isId && cell.contains(rounded))
                return GradeTr::tr(
                           "a spreadsheet has rounded the ID to “%1”; use the file as you downloaded it")
                    .arg(cell);
        }
        return {};
    }

    void addAssignments(const CsvRow& header, const CsvRow& points)
    {
        static const QRegularExpression withNumber(uR"(\A(.*) \(\d+\)\z)"_s); // Homework 1 (5512)
        for (std::size_t i = 0; i < header.cells.size(); ++i) {
            const QString column = QString::fromStdString(header.cells[i]);
            const QRegularExpressionMatch match = withNumber.match(column);
            if (!match.hasMatch())
                continue;
            std::optional<double> possible;
            if (i <= points.separators) { // Canvas leaves the cell empty for an assignment without points.
                const QString cell = i < points.cells.size() ? rosterCell(points.cells[i]) : QString();
                possible = cell.isEmpty() ? 0 : numberIn(cell);
            }
            const auto known = std::ranges::find(m_roster.assignments, column, &CanvasAssignment::column);
            if (known == m_roster.assignments.end())
                m_roster.assignments.push_back({column, match.captured(1), possible});
            else if (known->pointsPossible != possible)
                known->pointsPossible.reset();
        }
    }

    // A student may be in two sections, or in the exports of two platforms.
    void add(Student student)
    {
        std::size_t place = m_roster.students.size();
        for (const QString& alias : student.aliases) {
            for (const std::size_t known : m_byAlias[alias.toCaseFolded()])
                place = isSameStudent(m_roster.students[known], student) ? known : place;
        }
        for (const QString& alias : student.aliases)
            m_byAlias[alias.toCaseFolded()].insert(place);
        if (place == m_roster.students.size())
            return m_roster.students.push_back(std::move(student));
        Student& known = m_roster.students[place];
        for (const auto& [key, value] : student.cells) {
            if (known.cells[key].isEmpty())
                known.cells[key] = value;
        }
        known.aliases << student.aliases;
        known.participants << student.participants;
        known.name = known.name.isEmpty() ? student.name : known.name;
    }

    QString m_path;
    Roster m_roster;
    std::map<QString, std::set<std::size_t>> m_byAlias;
};

} // namespace

QString Student::cell(Column column) const
{
    for (const QString& key : keysOf(column)) {
        if (const auto found = cells.find(key); found != cells.end() && !found->second.isEmpty())
            return found->second;
    }
    return {};
}

void Student::addBareId(const QString& value)
{
    set(value.contains(u'@') && cell(Column::Email).isEmpty() ? Column::Email : Column::Number, value);
    aliases << value;
}

std::optional<double> numberIn(QString cell)
{
    // As in Canvas's import, only the last comma or period is a decimal point.
    static const QRegularExpression thousands(uR"([.,\s](?=.*[.,]))"_s);
    bool isNumber = false;
    const double number = cell.remove(thousands).replace(u',', u'.').toDouble(&isNumber);
    return isNumber ? std::optional(number) : std::nullopt;
}

Result<Roster> loadRoster(const QStringList& paths)
{
    RosterReader reader;
    for (const QString& path : paths) {
        if (const Result<Ok> read = reader.read(path); !read)
            return read.error();
    }
    return reader.take();
}

} // namespace raft::gradebook
