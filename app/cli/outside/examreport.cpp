// SPDX-License-Identifier: MIT
#include "app/cli/outside/examreport.h"

#include "app/cli/tr.h"
#include "raftcore/narration/text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamWriter>

#include <algorithm>

namespace cli {

using raft::exam::Grade;

namespace {

qint64 countOf(const std::vector<ExamRow>& rows, Grade grade)
{
    return std::ranges::count(rows, grade, [](const ExamRow& row) { return row.result.grade; });
}

// XML cannot hold control characters, which a program's messages may have.
QString detailsOf(const ExamRow& row)
{
    constexpr std::size_t maxLine = 1'000;
    QStringList lines = row.diagnosis.lines.isEmpty() ? QStringList{row.result.reason} : row.diagnosis.lines;
    for (QString& line : lines)
        line = ui::text::plain(line.toStdString(), maxLine);
    return lines.join(u'\n');
}

} // namespace

bool isMostlyStaged(const std::vector<ExamRow>& rows)
{
    return 2 * countOf(rows, Grade::NotStaged) <= std::ssize(rows);
}

std::string examJson(const std::vector<ExamRow>& rows)
{
    QJsonArray items;
    for (const ExamRow& row : rows)
        items.append(QJsonObject{
            {QStringLiteral("name"), row.name},
            {QStringLiteral("title"), row.title},
            {QStringLiteral("result"), QString(ui::Text(toString(row.result.grade)))},
            {QStringLiteral("reason"),
             row.result.grade == Grade::Passed ? QJsonValue() : detailsOf(row).section(u'\n', 0, 0)},
            {QStringLiteral("attempts"), static_cast<qint64>(row.result.attempts)},
            {QStringLiteral("findings"), findingsJson(row.diagnosis.findings)},
            {QStringLiteral("recording"), row.recording.isEmpty() ? QJsonValue() : row.recording}});
    const QJsonObject all{{QStringLiteral("passed"), countOf(rows, Grade::Passed)},
                          {QStringLiteral("failed"), countOf(rows, Grade::Failed)},
                          {QStringLiteral("notStaged"), countOf(rows, Grade::NotStaged)},
                          {QStringLiteral("items"), items}};
    return QJsonDocument(all).toJson().toStdString();
}

std::string examJUnit(const std::vector<ExamRow>& rows)
{
    QByteArray bytes;
    QXmlStreamWriter xml(&bytes);
    xml.setAutoFormatting(true);
    xml.writeStartDocument();
    xml.writeStartElement(QStringLiteral("testsuite"));
    xml.writeAttribute(QStringLiteral("name"), QStringLiteral("raftarium exam"));
    xml.writeAttribute(QStringLiteral("tests"), QString::number(rows.size()));
    xml.writeAttribute(QStringLiteral("failures"), QString::number(countOf(rows, Grade::Failed)));
    // A program that does not even start must not look like a success.
    const bool isBroken = countOf(rows, Grade::NotStaged) == std::ssize(rows);
    xml.writeAttribute(isBroken ? QStringLiteral("errors") : QStringLiteral("skipped"),
                       QString::number(countOf(rows, Grade::NotStaged)));
    for (const ExamRow& row : rows) {
        xml.writeStartElement(QStringLiteral("testcase"));
        xml.writeAttribute(QStringLiteral("classname"), QStringLiteral("exam"));
        xml.writeAttribute(QStringLiteral("name"), ui::text::plain(row.name.toStdString()));
        if (row.result.grade != Grade::Passed) {
            xml.writeStartElement(row.result.grade == Grade::Failed ? QStringLiteral("failure")
                                      : isBroken                    ? QStringLiteral("error")
                                                                    : QStringLiteral("skipped"));
            xml.writeAttribute(QStringLiteral("message"), detailsOf(row).section(u'\n', 0, 0));
            xml.writeCharacters(detailsOf(row));
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }
    xml.writeEndDocument();
    return bytes.toStdString();
}

// Only a failure costs a point. But a program that is too broken to reach most corners earns only what it passes.
std::string examForGradescope(const std::vector<ExamRow>& rows)
{
    const bool isTelling = isMostlyStaged(rows);
    QJsonArray tests;
    for (const ExamRow& row : rows) {
        const bool earns =
            row.result.grade == Grade::Passed || (row.result.grade == Grade::NotStaged && isTelling);
        const QString output = row.result.grade == Grade::NotStaged
            ? Tr::tr("Not staged: %1").arg(detailsOf(row))
            : detailsOf(row);
        tests.append(QJsonObject{{QStringLiteral("name"), row.title},
                                 {QStringLiteral("score"), earns ? 1 : 0},
                                 {QStringLiteral("max_score"), 1},
                                 {QStringLiteral("output"), output},
                                 {QStringLiteral("output_format"), QStringLiteral("text")}});
    }
    return QJsonDocument(QJsonObject{{QStringLiteral("tests"), tests}}).toJson().toStdString();
}

} // namespace cli
