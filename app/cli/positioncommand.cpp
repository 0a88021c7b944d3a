// SPDX-License-Identifier: MIT
#include "app/cli/positioncommand.h"

#include "app/cli/commandfiles.h"
#include "app/cli/terminal.h"
#include "app/cli/tr.h"
#include "app/support/commandline.h"
#include "app/support/console.h"
#include "raftcore/analysis/position/notation.h"
#include "raftcore/analysis/position/report.h"
#include "raftcore/files/input.h"
#include "raftcore/scenario/positionlesson.h"
#include "raftcore/text/utf8.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <ranges>

namespace cli {

namespace {

namespace position = raft::position;

QJsonValue truthJson(std::optional<bool> truth)
{
    return truth ? QJsonValue(*truth) : QJsonValue();
}

QJsonArray namesJson(const position::Nodes& nodes)
{
    QJsonArray names;
    for (const std::size_t node : nodes)
        names.append(QString(position::nameOf(node)));
    return names;
}

QStringList sentencesOf(const raft::TextList& texts)
{
    return texts | std::views::filter([](const raft::Text& text) { return !text.isEmpty(); })
        | std::ranges::to<QStringList>();
}

QStringList reasonsOf(const position::EntryFate& told)
{
    return sentencesOf({told.argument, told.keeps, told.loses});
}

QJsonArray repairsJson(const position::Report& report)
{
    const auto number = [](std::uint64_t value) { return static_cast<qint64>(value); };
    QJsonArray repairs;
    for (const position::Repair& repair : report.repairs.value_or(position::Repairs()).followers) {
        QJsonArray exchanges;
        for (const position::Exchange& each : repair.exchanges) {
            QJsonObject exchange{{QStringLiteral("prevLogIndex"), number(each.previous.index)},
                                 {QStringLiteral("prevLogTerm"), number(each.previous.term)},
                                 {QStringLiteral("success"), each.success},
                                 {QStringLiteral("nextIndex"), number(each.nextIndex)}};
            if (each.hint) {
                exchange[u"conflictIndex"] = number(each.hint->index);
                exchange[u"conflictTerm"] = number(each.hint->term);
            }
            if (each.deletedFrom != 0)
                exchange[u"deletedFrom"] = number(each.deletedFrom);
            if (each.commitIndex != 0)
                exchange[u"commitIndex"] = number(each.commitIndex);
            exchanges.append(exchange);
        }
        repairs.append(QJsonObject{{QStringLiteral("follower"), QString(position::nameOf(repair.follower))},
                                   {QStringLiteral("matchIndex"), number(repair.matchIndex)},
                                   {QStringLiteral("exchanges"), exchanges}});
    }
    return repairs;
}

QJsonObject positionJson(const position::Report& report, const raft::TextList& notes)
{
    QJsonArray nodes;
    for (const position::Candidacy& each : report.candidacies)
        nodes.append(QJsonObject{
            {QStringLiteral("name"), QString(position::nameOf(each.node))},
            {QStringLiteral("wins"), truthJson(each.wins)},
            {QStringLiteral("votes"), namesJson(each.voters)},
            {QStringLiteral("reason"), (QStringList(each.sentence) + sentencesOf(each.denials)).join(u' ')}});
    QJsonArray entries;
    for (const position::EntryFate& each : report.entries)
        entries.append(
            QJsonObject{{QStringLiteral("index"), static_cast<qint64>(each.entry.index)},
                        {QStringLiteral("term"), static_cast<qint64>(each.entry.term)},
                        {QStringLiteral("fate"), QString(raft::Text(toString(each.judgement.fate)))},
                        {QStringLiteral("reason"), reasonsOf(each).join(u' ')}});
    return {{QStringLiteral("logs"), QString::fromStdString(position::toText(report.position))},
            {QStringLiteral("notes"), QJsonArray::fromStringList(sentencesOf(notes))},
            {QStringLiteral("possible"), truthJson(report.occurrence.isPossible)},
            {QStringLiteral("reason"), QString(report.occurrence.reason)},
            {QStringLiteral("electable"), namesJson(report.electable())},
            {QStringLiteral("nodes"), nodes},
            {QStringLiteral("entries"), entries},
            {QStringLiteral("repairs"), repairsJson(report)}};
}

// The cells that an objection is about are in brackets.
QString gridOf(const position::Report& report)
{
    const qsizetype cellWidth =
        std::max<qsizetype>(4, QString::number(highestTermOf(report.position)).size() + 2);
    const auto cell = [cellWidth](const QString& text, bool isMarked) {
        return (isMarked ? QString(u'[' + text + u']') : QString(text + u' ')).rightJustified(cellWidth);
    };
    std::size_t width = 0;
    for (const position::Node& node : report.position)
        width = std::max(width, node.log ? node.log->size() : 0);
    QStringList lines{Tr::tr("index")};
    for (std::size_t index = 1; index <= width; ++index)
        lines.last() += cell(QString::number(index), false);
    for (std::size_t i = 0; i < report.position.size(); ++i) {
        const position::Node& node = report.position[i];
        const auto isMarked = [&](std::size_t index) {
            return std::ranges::contains(report.occurrence.cells, position::Cell{i, index});
        };
        QString line = QString(position::nameOf(i)).leftJustified(Tr::tr("index").size());
        if (!node.log || node.log->empty())
            line += cell(node.log ? QStringLiteral("-") : QStringLiteral("?"), false);
        for (std::size_t k = 0; node.log && k < node.log->size(); ++k)
            line +=
                cell((*node.log)[k] == position::hole ? QStringLiteral("_") : QString::number((*node.log)[k]),
                     isMarked(k + 1));
        position::Node facts = node;
        facts.log.reset();
        QString words = QString::fromStdString(position::toText({facts})).mid(2);
        if (const auto assumed = report.completed[i].term; assumed && !node.term)
            words = (words + u' ' + Tr::tr("(term %1 assumed)").arg(*assumed)).trimmed();
        if (!words.isEmpty())
            line = line.leftJustified(lines.first().size() + 1) + cell(words, isMarked(0));
        lines << line;
    }
    return lines.replaceInStrings(QRegularExpression(QStringLiteral(" +$")), {}).join(u'\n') + u'\n';
}

// Entries with the same answer share a paragraph.
QString fatesOf(const position::Report& report)
{
    std::vector<std::pair<const position::EntryFate*, std::map<std::uint64_t, std::vector<std::uint64_t>>>>
        groups;
    for (const position::EntryFate& each : report.entries) {
        auto group = std::ranges::find_if(
            groups, [&](const auto& other) { return reasonsOf(*other.first) == reasonsOf(each); });
        if (group == groups.end())
            group = groups.insert(group, {&each, {}});
        group->second[each.entry.term].push_back(each.entry.index);
    }
    QString text;
    bool hasSafe = false;
    for (const auto& [told, terms] : groups) {
        if (told->argument == report.fates)
            continue;
        QStringList ranges;
        for (const auto& [term, indexes] : terms)
            ranges << (indexes.size() == 1
                           ? Tr::tr("%1 (term %2)").arg(indexes.front())
                           : Tr::tr("%1-%2 (term %3)").arg(indexes.front()).arg(indexes.back()))
                          .arg(term);
        text += app::wrapped(Tr::tr("%1: index %2", "a fate, entries")
                                 .arg(QString(titleOf(told->judgement.fate)), ranges.join(u", ")),
                             {}, 2);
        text += app::wrapped(reasonsOf(*told).join(u' '), {}, 4);
        hasSafe = hasSafe || told->judgement.fate == position::Fate::Safe;
    }
    return hasSafe ? text + app::wrapped(position::aboutSafeAndCommitted(), {}, 2) : text;
}

QString tableOf(const position::Repairs& repairs)
{
    // A Chinese character takes two columns of a terminal.
    const auto widthOf = [](const QString& text) {
        return text.size()
            + std::ranges::count_if(text, [](QChar each) { return each.unicode() >= u'\u2E80'; });
    };
    std::map<std::size_t, qsizetype> widths;
    for (const raft::TextList& row : repairs.table) {
        for (std::size_t i = 0; i < row.size(); ++i)
            widths[i] = std::max(widths[i], widthOf(row[i]));
    }
    QString text;
    for (const raft::TextList& row : repairs.table) {
        text += u"  ";
        for (std::size_t i = 0; i + 1 < row.size(); ++i)
            text += QString(row[i]) + QString(widths[i] - widthOf(row[i]) + 2, u' ');
        text += QString(row.back()) + u'\n';
    }
    for (const raft::Text& remark : repairs.remarks)
        text += app::wrapped(remark, {}, 2);
    return text;
}

void printReport(const position::Report& report, const raft::TextList& notes)
{
    const auto heading = [](const QString& question, const QString& answer) {
        return u'\n' + app::wrapped(question + u' ' + answer);
    };
    QString text = gridOf(report);
    for (const raft::Text& note : notes)
        text += app::wrapped(note);
    text += heading(position::questionOfOccurrence(), report.occurrence.verdict)
        + app::wrapped(report.occurrence.reason, {}, 2);
    if (report.repairs)
        text += heading(position::questionOfRepair(), report.repairs->summary) + tableOf(*report.repairs);
    text += heading(position::questionOfElection(), report.winners);
    if (!report.order.isEmpty())
        text += app::wrapped(report.order, {}, 2);
    for (const position::Candidacy& each : report.candidacies) {
        text += app::wrapped(each.sentence, {}, 2);
        for (const raft::Text& denial : each.denials)
            text += app::wrapped(denial, {}, 4);
    }
    print(text + heading(Tr::tr("What becomes of each entry?"), report.fates) + fatesOf(report));
}

raft::Result<position::Reading> readLogs(const app::CommandLine& line)
{
    const std::string words = line.words().join(u' ').toStdString();
    constexpr std::size_t maxBytes =
        64 * raft::files::limit::KiB; // readPosition() has a lower limit of its own.
    const auto text = words == "-" ? raft::files::readText(words, maxBytes) : words;
    if (text && !raft::isUtf8(*text))
        return raft::Error{Tr::tr("the text is not UTF-8; save it as UTF-8").toStdString()};
    auto reading = text ? position::readPosition(*text) : text.error();
    if (!reading && QFileInfo(QString::fromStdString(words)).isFile())
        return raft::Error{Tr::tr("to read the logs from a file, write: position - < FILE").toStdString()};
    if (!reading)
        return reading;
    const QString down = line.values(QStringLiteral("down")).join(u',');
    for (const QString& name :
         down.split(QRegularExpression(QStringLiteral("[,;\\s()]+")), Qt::SkipEmptyParts)) {
        const std::optional<std::size_t> node = reading->find(name.toStdString());
        if (!node)
            return raft::Error{Tr::tr("--down: there is no node “%1”; the nodes are S1 to S%2")
                                   .arg(name, QString::number(reading->position.size()))
                                   .toStdString()};
        reading->position[*node].isDown = true;
    }
    return reading;
}

} // namespace

app::Usage positionUsage()
{
    return {
        QStringLiteral("raftarium-cli position"),
        QStringLiteral("LOGS"),
        Tr::tr("Answer an exam's questions about given logs."),
        Tr::tr("Tells whether the logs can occur, who can win an election, and what becomes of each entry. "
               "Write the "
               "terms of each log, with / between logs, - for an empty log and ? for an unknown one. If LOGS "
               "is a single -, they are read from standard input.\n"
               "A log may be followed by “term 3”, “vote S2”, “down”, “leader” and “nextIndex 4”. With a "
               "leader, a table shows how it repairs the other logs. A position can have 9 nodes, 20 entries "
               "in a log, and 15 different terms.\n"
               "Exit code: 0 = answered, 1 = --scenario has no run to write, 2 = invalid arguments, 3 = the "
               "file cannot be written."),
        {{Tr::tr("Options"),
          {{QStringLiteral("down"), QStringLiteral("NODES"), Tr::tr("These nodes are down, such as S1,S2.")},
           {QStringLiteral("fast-backtracking"),
            {},
            Tr::tr("Let the leader skip a term with each rejection.")},
           {QStringLiteral("scenario"), QStringLiteral("FILE"),
            Tr::tr("Write a scenario to this file: the leader's repair, or else the run from empty disks.")},
           {QStringLiteral("json"), {}, Tr::tr("Print one JSON object.")},
           forceOption()}}},
        {QStringLiteral("raftarium-cli position \"1 2 4 / 1 2 / 1 2 / 1 / 1 3\" --down S1 --json"),
         QStringLiteral("raftarium-cli position \"4 6 6 6 leader / 4 5 5 / ?\" --fast-backtracking"),
         QStringLiteral("raftarium-cli position \"5 6 7 / 5 8 / 5 8\" --scenario how.json")}};
}

int runPosition(const QStringList& arguments)
{
    const auto fail = [](const raft::Error& error, int code) {
        Terminal::problem(QString::fromStdString(error.message));
        return code;
    };
    // Logs that begin with an empty one are no option.
    QStringList words = arguments;
    words.replaceInStrings(QRegularExpression(QStringLiteral("^-(?=[\\s/,;|]|--)")), QStringLiteral(" -"));
    app::CommandLine line(positionUsage());
    const auto read = line.read(words);
    const auto reading = read ? readLogs(line) : read.error();
    if (!reading)
        return fail(reading.error(), 2);
    const bool isJson = line.isSet(QStringLiteral("json"));
    const std::string path = line.value(QStringLiteral("scenario")).toStdString();
    CommandFiles files(isForced(line));
    if (!path.empty())
        files.addOutput(path);
    if (const int code = files.check(isJson); code != 0)
        return code;
    const bool backtracksFast = line.isSet(QStringLiteral("fast-backtracking"));
    if (backtracksFast && !position::leaderOf(reading->position))
        return fail(
            {Tr::tr("--fast-backtracking needs a leader; write “leader” after its log").toStdString()}, 2);
    const position::Report report = position::reportOn(reading->position, backtracksFast);
    if (isJson)
        app::console::printJson(QJsonDocument(positionJson(report, reading->notes)).toJson().toStdString());
    else
        printReport(report, reading->notes);
    if (path.empty())
        return 0;
    using Kind = position::Demonstration::Kind;
    const auto lesson = raft::scenario::lessonOf({reading->position,
                                                  !report.hasRepair()  ? Kind::History
                                                      : backtracksFast ? Kind::FastRepair
                                                                       : Kind::Repair});
    if (!lesson && report.occurrence.plan)
        return fail(lesson.error(), 1);
    if (!lesson)
        return fail(
            {Tr::tr("no scenario was written, because no run leads to these logs as far as Raftarium knows")
                 .toStdString()},
            1);
    const auto saved = raft::scenario::save(path, *lesson);
    return saved ? 0 : fail(saved.error(), 3);
}

} // namespace cli
