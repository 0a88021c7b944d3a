// SPDX-License-Identifier: MIT
#include "app/addons/outside/cli/examreport.h"

#include "app/cli/tr.h"
#include "raftcore/analysis/narration/text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamWriter>

#include <algorithm>
#include <tuple>

namespace cli {

using raft::exam::Ending;
using raft::exam::Grade;
using raft::exam::Verdict;

namespace {

qint64 countOf(const std::vector<ExamRow>& rows, Grade grade)
{
    return std::ranges::count(rows, grade, [](const ExamRow& row) { return row.result.grade; });
}

// XML cannot hold control characters, which a program's messages may have.
QString detailsOf(const ExamRow& row)
{
    constexpr std::size_t maxLine = 1'000;
    QStringList lines =
        row.diagnosis.lines.isEmpty() ? QStringList{reasonOf(row.result)} : row.diagnosis.lines;
    for (QString& line : lines)
        line = ui::text::plain(line.toStdString(), maxLine);
    return lines.join(u'\n');
}

// An item that no program of this kind can take is worth nothing.
int maxPointsOf(const ExamRow& row)
{
    return row.result.ending == Ending::Unsupported ? 0 : 1;
}

// Bad luck costs no point, unless the program is too erratic to reach most corners.
int pointsOf(const ExamRow& row, const std::vector<ExamRow>& rows)
{
    return row.result.grade == Grade::Passed || (row.result.ending == Ending::Unlucky && isMostlyStaged(rows))
        ? 1
        : 0;
}

QString causeCodeOf(const ExamRow& row)
{
    return row.result.ending ? QString::fromUtf8(causeOf(*row.result.ending)) : QString();
}

// One failure proves harm. But the lack of one says nothing unless the exam ran to its end and staged most items.
std::optional<Verdict> verdictOnAll(const std::vector<ExamRow>& rows)
{
    if (const ExamRow* worst = worstFailure(rows))
        return verdictOn(worst->name.toStdString(), worst->result);
    if (countOf(rows, Grade::Passed) > 0 && isMostlyStaged(rows) && whyNoGrade(rows).isEmpty())
        return Verdict::NoHarmFound;
    return std::nullopt;
}

} // namespace

// An item without an ending was never tried.
bool wasExamined(const ExamRow& row)
{
    return row.result.ending && isExamined(*row.result.ending);
}

bool isMostlyStaged(const std::vector<ExamRow>& rows)
{
    const auto possible = std::ranges::count(rows, 1, maxPointsOf);
    return 2 * (countOf(rows, Grade::Passed) + countOf(rows, Grade::Failed)) >= possible;
}

QString whyNoGrade(const std::vector<ExamRow>& rows)
{
    const auto count = std::ssize(rows) - std::ranges::count_if(rows, wasExamined);
    if (count == 0)
        return {};
    const ExamRow& first = *std::ranges::find_if_not(rows, wasExamined);
    return Tr::tr(
               "There is no grade, because Raftarium could not examine %1 of %2 items. The first is %3: %4")
        .arg(QString::number(count), QString::number(rows.size()), first.name,
             detailsOf(first).section(u'\n', 0, 0));
}

const ExamRow* worstFailure(const std::vector<ExamRow>& rows)
{
    const auto worst = std::ranges::max_element(rows, {}, [](const ExamRow& row) {
        const raft::Time length = row.result.trace ? row.result.trace->lastTime() : raft::Time::max();
        const Verdict verdict = verdictOn(row.name.toStdString(), row.result);
        return std::tuple(verdict, !row.recording.isEmpty(), -length.count());
    });
    return worst != rows.end() && worst->result.grade == Grade::Failed ? &*worst : nullptr;
}

QString verdictSentence(const std::vector<ExamRow>& rows)
{
    const std::optional<Verdict> verdict = verdictOnAll(rows);
    if (!verdict)
        return Tr::tr("No verdict: no item failed, but too few were examined.");
    if (verdict == Verdict::NoHarmFound)
        return Tr::tr("No harm found: the nodes passed %1 of %2 items, and failed none.")
            .arg(countOf(rows, Grade::Passed))
            .arg(rows.size());
    QString claim = Tr::tr("Fails: the program crashed, or did not do what an item expects");
    if (verdict == Verdict::Unsafe)
        claim = Tr::tr("Unsafe: the nodes broke a safety rule");
    else if (std::ranges::any_of(rows, raft::exam::isUntried, &ExamRow::result))
        claim = Tr::tr("Stalls: the nodes elected no leader, so the exam stopped early");
    else if (verdict == Verdict::Stalls)
        claim = Tr::tr("Stalls: the nodes did not make progress in time");
    const ExamRow& worst = *worstFailure(rows);
    return worst.recording.isEmpty()
        ? Tr::tr("%1, as the item %2 shows.", "the verdict, an item").arg(claim, worst.name)
        : Tr::tr("%1; to watch the shortest case, open %2 in raftarium.", "the verdict, a file")
              .arg(claim, worst.recording);
}

std::string examJson(const std::vector<ExamRow>& rows, std::optional<std::uint64_t> seed)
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
            {QStringLiteral("lateAttempts"), static_cast<qint64>(row.result.lateAttempts)},
            {QStringLiteral("part"), QString(QLatin1Char(static_cast<char>(row.part)))},
            {QStringLiteral("cause"), causeCodeOf(row).isEmpty() ? QJsonValue() : causeCodeOf(row)},
            {QStringLiteral("details"), row.result.grade == Grade::Passed ? QJsonValue() : detailsOf(row)},
            {QStringLiteral("points"), pointsOf(row, rows)},
            {QStringLiteral("maxPoints"), maxPointsOf(row)},
            {QStringLiteral("findings"), findingsJson(row.diagnosis.findings)},
            {QStringLiteral("recording"), row.recording.isEmpty() ? QJsonValue() : row.recording}});
    const std::optional<Verdict> verdict = verdictOnAll(rows);
    const ExamRow* worst = worstFailure(rows);
    const QJsonObject all{
        {QStringLiteral("verdict"), verdict ? QString(ui::Text(toString(*verdict))) : QJsonValue()},
        {QStringLiteral("shortestRecording"),
         worst != nullptr && !worst->recording.isEmpty() ? worst->recording : QJsonValue()},
        {QStringLiteral("graded"), whyNoGrade(rows).isEmpty()},
        {QStringLiteral("passed"), countOf(rows, Grade::Passed)},
        {QStringLiteral("failed"), countOf(rows, Grade::Failed)},
        {QStringLiteral("notStaged"), countOf(rows, Grade::NotStaged)},
        {QStringLiteral("seed"), seed ? QJsonValue(static_cast<qint64>(*seed)) : QJsonValue()},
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
    // Neither must an item that costs its point, because a skipped test looks harmless.
    const auto isError = [&](const ExamRow& row) {
        return row.result.grade == Grade::NotStaged && (isBroken || pointsOf(row, rows) < maxPointsOf(row));
    };
    const auto errors = std::ranges::count_if(rows, isError);
    xml.writeAttribute(QStringLiteral("errors"), QString::number(errors));
    xml.writeAttribute(QStringLiteral("skipped"), QString::number(countOf(rows, Grade::NotStaged) - errors));
    for (const ExamRow& row : rows) {
        xml.writeStartElement(QStringLiteral("testcase"));
        xml.writeAttribute(QStringLiteral("classname"), QStringLiteral("exam"));
        xml.writeAttribute(QStringLiteral("name"), ui::text::plain(row.name.toStdString()));
        if (row.result.grade != Grade::Passed) {
            xml.writeStartElement(row.result.grade == Grade::Failed ? QStringLiteral("failure")
                                      : isError(row)                ? QStringLiteral("error")
                                                                    : QStringLiteral("skipped"));
            xml.writeAttribute(QStringLiteral("message"), detailsOf(row).section(u'\n', 0, 0));
            if (!causeCodeOf(row).isEmpty())
                xml.writeAttribute(QStringLiteral("type"), causeCodeOf(row));
            xml.writeCharacters(detailsOf(row));
            xml.writeEndElement();
        }
        xml.writeEndElement();
    }
    xml.writeEndDocument();
    return bytes.toStdString();
}

std::string examForGradescope(const std::vector<ExamRow>& rows)
{
    const QString noGrade = whyNoGrade(rows);
    QJsonArray tests;
    for (const ExamRow& row : rows) {
        const QString output = row.result.grade == Grade::NotStaged
            ? Tr::tr("Not staged: %1").arg(detailsOf(row))
            : detailsOf(row);
        QJsonObject test{{QStringLiteral("name"), row.title},
                         {QStringLiteral("max_score"), maxPointsOf(row)},
                         {QStringLiteral("output"), output},
                         {QStringLiteral("output_format"), QStringLiteral("text")}};
        // Gradescope adds up whatever scores there are, and a partial sum would look like a grade.
        if (noGrade.isEmpty())
            test.insert(u"score", pointsOf(row, rows));
        else if (row.result.grade != Grade::NotStaged)
            test.insert(u"status", QString(ui::Text(toString(row.result.grade))));
        tests.append(test);
    }
    QJsonObject results{
        {QStringLiteral("tests"), tests},
        {QStringLiteral("extra_data"), QJsonObject{{QStringLiteral("graded"), noGrade.isEmpty()}}}};
    if (!noGrade.isEmpty())
        results.insert(u"output", noGrade);
    return QJsonDocument(results).toJson().toStdString();
}

} // namespace cli
