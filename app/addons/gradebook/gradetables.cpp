// SPDX-License-Identifier: MIT
// The grades as tables for spreadsheets, scripts and Gradescope.
#include "app/addons/export/csv.h"
#include "app/addons/gradebook/archive.h"
#include "app/addons/gradebook/gradebook.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QVariant>

#include <numeric>

namespace raft::gradebook {

using namespace Qt::StringLiterals;
using course::Verdict;

namespace {

QString textOf(std::string_view bytes)
{
    return QString::fromStdString(std::string(bytes));
}

QString answersOf(const GradedFile& file)
{
    QStringList words;
    for (const std::optional<bool>& isRight : file.grade.answers)
        words << (!isRight ? u"none"_s : *isRight ? u"right"_s : u"wrong"_s);
    return words.join(u' ');
}

QString ownersOf(const Gradebook& book, const GradedFile& file)
{
    QStringList ids;
    for (const std::size_t owner : file.owners) {
        if (book.students[owner].isListed)
            ids << book.students[owner].id;
    }
    return ids.join(u", ");
}

// Its columns are also the members in JSON. New ones go to the end.
Table fileTable(const Gradebook& book)
{
    Table table{{u"file"_s, u"student"_s, u"result"_s, u"goals_met"_s, u"goals"_s, u"moves"_s,
                 u"answers_right"_s, u"questions"_s, u"duplicate_id"_s, u"reason"_s, u"exercise"_s,
                 u"points"_s, u"max_points"_s, u"answers"_s, u"same_moves_as"_s, u"hand_edited"_s,
                 u"sender"_s, u"counts_for"_s, u"warning"_s}};
    for (const GradedFile& file : book.files) {
        const GradedExercise& exercise = book.exercises[file.exercise];
        const course::Grade& grade = file.grade;
        table.append({textOf(file.path), textOf(grade.student), file.result(), qulonglong{grade.partsMet},
                      qulonglong{exercise.scenario.exercise->goal.size()}, qulonglong{grade.moves},
                      qulonglong{grade.rightAnswers}, qulonglong{exercise.weights.size() - 1},
                      file.isDuplicate, textOf(grade.reason), textOf(exercise.scenario.title), file.total(),
                      exercise.mostPoints(), answersOf(file), textOf(file.sameMovesAs), grade.isHandEdited,
                      file.senderLabel(), ownersOf(book, file), file.warnings.join(u' ')});
    }
    return table;
}

QVariantList titlesOf(const Gradebook& book)
{
    QVariantList titles;
    for (const GradedExercise& exercise : book.exercises)
        titles << textOf(exercise.scenario.title);
    return titles;
}

// Without a graded file the cell is empty, which is not the same as no points.
QVariantList pointsOf(const Student& student)
{
    QVariantList points;
    for (const GradedFile* file : student.best)
        points << (file != nullptr ? QVariant(file->total()) : QVariant());
    return points;
}

Table studentTable(const Gradebook& book)
{
    Table table{QVariantList{u"student"_s, u"name"_s, u"status"_s} + titlesOf(book)
                + QVariantList{u"total"_s, u"warning"_s}};
    std::vector<QStringList> ungraded(book.students.size());
    for (const GradedFile& file : book.files) {
        for (const std::size_t owner : file.owners) {
            if (!file.isGraded() && !file.warnings.isEmpty())
                ungraded[owner] << GradeTr::tr("Sent “%1”, which was not graded.")
                                       .arg(textOf(file.path).section(u'/', -1));
        }
    }
    for (std::size_t i = 0; const Student& student : book.students) {
        const auto missing = std::ranges::count(student.best, nullptr);
        const QString status = !student.isListed  ? u"not-on-roster"_s
            : missing == std::ssize(student.best) ? u"missing"_s
            : missing > 0                         ? u"incomplete"_s
                                                  : u"submitted"_s;
        const QVariantList points = pointsOf(student);
        const double total =
            std::accumulate(points.begin(), points.end(), 0.0,
                            [](double sum, const QVariant& each) { return sum + each.toDouble(); });
        table.append(QVariantList{student.id, student.name, status} + points
                     + QVariantList{total, ungraded[i++].join(u' ')});
    }
    return table;
}

// Excel never converts an inline string, so IDs keep their leading zeros and no text becomes a formula.
std::string sheetOf(const Table& table)
{
    QString xml =
        uR"(<worksheet xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main"><sheetData>)"_s;
    for (const QVariantList& row : table) {
        xml += u"<row>"_s;
        for (const QVariant& cell : row) {
            const bool isNumber = cell.typeId() == QMetaType::Double || cell.typeId() == QMetaType::ULongLong;
            xml += cell.isNull()
                ? u"<c/>"_s
                : (isNumber ? u"<c><v>%1</v></c>"_s
                            : uR"(<c t="inlineStr"><is><t xml:space="preserve">%1</t></is></c>)"_s)
                      .arg(cellText(cell).left(32'000).toHtmlEscaped().replace(u"_x"_s, u"_x005F_x"_s));
        }
        xml += u"</row>"_s;
    }
    return (xml + u"</sheetData></worksheet>"_s).toStdString();
}

QJsonArray objectsOf(const Table& table)
{
    QJsonArray objects;
    for (const QVariantList& row : table.mid(1)) {
        QJsonObject object;
        for (qsizetype i = 0; i < row.size(); ++i)
            object.insert(table.first()[i].toString(), QJsonValue::fromVariant(row[i]));
        objects.append(object);
    }
    return objects;
}

// For an exercise without a graded file. A student may have uploaded a whole project, so only a few files are named.
QString adviceToStudent(const Gradebook& book, std::size_t exercise)
{
    constexpr qsizetype maxLines = 7;
    const auto nearest = std::ranges::find(book.files, exercise, &GradedFile::exercise);
    QStringList lines{nearest != book.files.end() ? nearest->result() : u"missing"_s,
                      GradeTr::tr("No file was graded for “%1”. Work on this exercise, click “Hand in”, and "
                                  "upload the .json file that it saves.")
                          .arg(book.exercises[exercise].title())};
    for (const GradedFile& file : book.files) {
        const QString why = file.isGraded() ? GradeTr::tr("it is for “%1”").arg(file.madeFor)
            : file.isSubmission             ? textOf(file.grade.reason)
                                            : GradeTr::tr("it is not a readable submission");
        if (lines.size() < maxLines)
            lines << cellText(u"%1: %2"_s.arg(textOf(file.path).section(u'/', -1), why));
    }
    return lines.join(u'\n');
}

} // namespace

QString cellText(const QVariant& value)
{
    QString cell =
        value.typeId() == QMetaType::Double ? QString::number(value.toDouble(), 'g', 12) : value.toString();
    std::ranges::replace_if(
        cell, [](QChar c) { return c.category() == QChar::Other_Control || c.isNonCharacter(); },
        QLatin1Char(' '));
    return cell;
}

// Scripts take the last column for the total, so the warnings are there only if there are any.
Table studentsToShow(const Gradebook& book)
{
    Table table = studentTable(book);
    if (std::ranges::all_of(table.mid(1),
                            [](const QVariantList& row) { return row.last().toString().isEmpty(); })) {
        for (QVariantList& row : table)
            row.removeLast();
    }
    return table;
}

std::string csvOf(const Table& table)
{
    std::string csv;
    for (const QVariantList& row : table) {
        for (const QVariant& cell : row)
            csv.append(trace::csvText(cellText(cell).toStdString())).append(",");
        csv.back() = '\r';
        csv += '\n';
    }
    return csv;
}

double GradedExercise::mostPoints() const
{
    return std::accumulate(weights.begin(), weights.end(), 0.0);
}

double GradedFile::total() const
{
    return std::accumulate(points.begin(), points.end(), 0.0);
}

QString GradedFile::result() const
{
    return isUnsupported ? u"unsupported"_s : textOf(toString(grade.verdict));
}

QString GradedFile::senderLabel() const
{
    QStringList labels;
    for (const Sender& sender : senders)
        labels << sender.label();
    return labels.join(u", ");
}

std::string gradesAsJson(const Gradebook& book, const Account& account)
{
    const Table table = studentTable(book);
    QJsonArray students;
    for (const QVariantList& row : table.mid(1))
        students.append(QJsonObject{{u"student"_s, row[0].toString()},
                                    {u"name"_s, row[1].toString()},
                                    {u"status"_s, row[2].toString()},
                                    {u"points"_s, QJsonArray::fromVariantList(row.mid(3, row.size() - 5))},
                                    {u"total"_s, row[row.size() - 2].toDouble()},
                                    {u"warning"_s, row.last().toString()}});
    return QJsonDocument(QJsonObject{{u"exercise"_s, textOf(book.exercises.front().scenario.title)},
                                     {u"exercises"_s, QJsonArray::fromVariantList(titlesOf(book))},
                                     {u"submissions"_s, objectsOf(fileTable(book))},
                                     {u"students"_s, students},
                                     {u"graded"_s, static_cast<qint64>(account.graded)},
                                     {u"not_uploaded"_s, static_cast<qint64>(account.notUploaded)},
                                     {u"warnings"_s, QJsonArray::fromStringList(account.warnings)}})
        .toJson()
        .toStdString();
}

Result<std::string> gradesAsCsv(const Gradebook& book)
{
    return csvOf(book.hasRoster ? studentsToShow(book) : fileTable(book));
}

Result<std::string> gradesForExcel(const Gradebook& book)
{
    const std::string schemas = "http://schemas.openxmlformats.org/";
    const std::string office = schemas + "officeDocument/2006/relationships";
    const auto relation = [&](const std::string& id, const std::string& type, const std::string& target) {
        return R"(<Relationship Id=")" + id + R"(" Type=")" + office + '/' + type + R"(" Target=")" + target
            + R"("/>)";
    };
    const auto relations = [&](const std::string& all) {
        return R"(<Relationships xmlns=")" + schemas + R"(package/2006/relationships">)" + all
            + "</Relationships>";
    };
    const auto part = [](const std::string& name, const std::string& type) {
        return R"(<Override PartName="/xl/)" + name
            + R"(.xml" ContentType="application/vnd.openxmlformats-officedocument.spreadsheetml.)" + type
            + R"(+xml"/>)";
    };
    return zipped({
        {"xl/worksheets/sheet2.xml", sheetOf(fileTable(book))}, // It is first, which marks the file as ours.
        {"[Content_Types].xml",
         R"(<Types xmlns=")" + schemas + R"(package/2006/content-types"><Default Extension="rels" )"
             + R"(ContentType="application/vnd.openxmlformats-package.relationships+xml"/>)"
             + part("workbook", "sheet.main") + part("worksheets/sheet1", "worksheet")
             + part("worksheets/sheet2", "worksheet") + "</Types>"},
        {"_rels/.rels", relations(relation("rId1", "officeDocument", "xl/workbook.xml"))},
        {"xl/_rels/workbook.xml.rels",
         relations(relation("rId1", "worksheet", "worksheets/sheet1.xml")
                   + relation("rId2", "worksheet", "worksheets/sheet2.xml"))},
        {"xl/workbook.xml",
         R"(<workbook xmlns=")" + schemas + R"(spreadsheetml/2006/main" xmlns:r=")" + office
             + R"("><sheets><sheet name="students" sheetId="1" r:id="rId1"/><sheet name="files" sheetId="2" r:id="rId2"/>)"
             + "</sheets></workbook>"},
        {"xl/worksheets/sheet1.xml", sheetOf(studentsToShow(book))},
    });
}

// Gradescope runs a grader for each student, so all files are one student's, and the best for each exercise counts.
Result<std::string> gradesForGradescope(const Gradebook& book)
{
    QJsonArray tests;
    for (std::size_t i = 0; i < book.exercises.size(); ++i) {
        const GradedExercise& exercise = book.exercises[i];
        const GradedFile* best = nullptr;
        for (const GradedFile& file : book.files) {
            if (file.exercise == i && file.isGraded() && (best == nullptr || file.total() > best->total()))
                best = &file;
        }
        const QString title = textOf(exercise.scenario.title);
        for (std::size_t part = 0; part < exercise.weights.size(); ++part) {
            QJsonObject test{
                {u"name"_s,
                 part == 0 ? title : GradeTr::tr("%1: question %2").arg(title, QString::number(part))},
                {u"score"_s, best != nullptr ? best->points[part] : 0},
                {u"max_score"_s, exercise.weights[part]}};
            if (part == 0)
                test.insert(u"output"_s,
                            best != nullptr ? (best->result() + u' ' + textOf(best->grade.reason)).trimmed()
                                            : adviceToStudent(book, i));
            else // It would give the answer away to a student who submits again.
                test.insert(u"visibility"_s, u"after_published"_s);
            tests.append(test);
        }
    }
    return QJsonDocument(QJsonObject{{u"tests"_s, tests}}).toJson().toStdString();
}

} // namespace raft::gradebook
