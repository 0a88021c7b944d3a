// SPDX-License-Identifier: MIT
// Logs with vector clocks. A file for ShiViz begins with the expression for an event and the one for the
// delimiter between executions. Without them, the clocks are found by their look.
#include "raftcore/files/errortext.h"
#include "raftcore/trace/logclock.h"
#include "raftcore/files/limits.h"
#include "app/addons/import/reading.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <deque>
#include <span>

namespace raft::trace::logs {

namespace {

using Section = std::span<const Line>;

struct Clocked {
    QString host;
    QJsonObject clock;
    QString rest; // of the line
};

std::optional<Clocked> clockFrom(const QString& host, QString json)
{
    const QJsonObject clock =
        QJsonDocument::fromJson(json.replace(QLatin1String("\\\""), QLatin1String("\"")).toUtf8()).object();
    if (!clock.contains(host)
        || std::any_of(clock.begin(), clock.end(), [](const auto& count) { return count.toInteger(-1) < 0; }))
        return std::nullopt;
    return Clocked{host, clock, {}};
}

// `S1 {"S1":3,"S2":1}`, possibly after a time and before the event's text. A host always counts itself.
std::optional<Clocked> clockIn(const Line& line)
{
    static const auto form = expression(R"((?<!\S)(\S++) +(\{ ?"[^{}]*\})(.*))");
    if (!line.text.contains(" {"))
        return std::nullopt;
    const auto found = form.match(QString::fromStdString(line.text));
    auto clocked = found.hasMatch() ? clockFrom(found.captured(1), found.captured(2)) : std::nullopt;
    if (clocked)
        clocked->rest = found.captured(3).trimmed();
    return clocked;
}

bool isEventExpression(const Line& line)
{
    return line.text.contains("(?<clock>");
}

// Text may end like a clock: set x {"x":1}.
bool isEventText(const Line& line)
{
    const std::string& text = line.text;
    return !clockIn(line)
        || ((text.front() < '0' || text.front() > '9') && text.find(' ') != text.find(" {"));
}

class Execution {
public:
    Execution(Log& log, std::size_t& entries) : m_log(log), m_entries(entries) { }

    Result<Ok> readByLook(Section lines)
    {
        const bool textFollows = clockIn(lines.front()) || !clockIn(lines.back());
        const Line* before = nullptr;
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const auto clocked = clockIn(lines[i]);
            if (!clocked) {
                before = &lines[i];
                ++m_log.skipped;
                continue;
            }
            const Line* text = nullptr;
            if (clocked->rest.isEmpty() && textFollows && i + 1 < lines.size() && isEventText(lines[i + 1])) {
                text = &lines[++i];
            } else if (clocked->rest.isEmpty() && !textFollows && before) {
                text = std::exchange(before, nullptr);
                --m_log.skipped;
            }
            if (const auto added = add(*clocked, text ? text->text : clocked->rest.toStdString(),
                                       (text ? *text : lines[i]).source);
                !added)
                return added.error();
        }
        return Ok{};
    }

    Result<Ok> readByExpression(Section lines, const QRegularExpression& event)
    {
        const bool needsBlankLines = event.pattern().contains(u"\\n\\n");
        QString text;
        std::vector<qsizetype> starts;
        for (std::size_t i = 0; i < lines.size(); ++i) {
            const bool followsBlank = i > 0 && lines[i].source.line > lines[i - 1].source.line + 1;
            if (followsBlank && (needsBlankLines || (clockIn(lines[i - 1]) && !isEventText(lines[i]))))
                text += u'\n';
            starts.push_back(text.size());
            text += QString::fromStdString(lines[i].text) + u'\n';
        }
        const auto lineAt = [&starts](qsizetype at) {
            return static_cast<std::size_t>(std::upper_bound(starts.begin() + 1, starts.end(), at)
                                            - starts.begin() - 1);
        };
        std::size_t next = 0;
        for (const auto& found : event.globalMatch(text)) {
            const auto clocked = clockFrom(found.captured(u"host"), found.captured(u"clock"));
            if (!clocked)
                continue;
            m_log.skipped += std::max(next, lineAt(found.capturedStart())) - next;
            next = lineAt(found.capturedEnd() - 1) + 1;
            const SourceLine source =
                lines[lineAt(std::max(found.capturedStart(), found.capturedStart(u"event")))].source;
            if (const auto added =
                    add(*clocked, found.captured(u"event").replace(u'\n', u' ').toStdString(), source);
                !added)
                return added.error();
        }
        m_log.skipped += lines.size() - next;
        return Ok{};
    }

    // An order that keeps what the clocks say.
    Result<Run> ordered()
    {
        std::deque<std::size_t> ready;
        for (std::size_t i = 0; i < m_events.size(); ++i) {
            findCauses(i);
            if (m_events[i].waitsFor == 0)
                ready.push_back(i);
        }
        for (; !ready.empty(); ready.pop_front()) {
            Happening& event = m_events[ready.front()];
            event.position = m_run.lines.size();
            event.line.time = Time(static_cast<Time::rep>(event.position + 1) * 1000);
            for (const std::size_t sender : event.senders)
                m_run.messages.push_back({m_events[sender].position, event.position, event.line.node});
            m_run.lines.push_back(std::move(event.line));
            for (const std::size_t effect : event.effects) {
                if (--m_events[effect].waitsFor == 0)
                    ready.push_back(effect);
            }
        }
        if (m_run.lines.size() != m_events.size())
            return Error{
                files::ErrorText::tr("%1: the clocks contradict each other: an event would be its own cause")
                    .arg(m_log.files.front())};
        m_run.notes.emplace(m_run.notes.begin(), noteOfNoTimes);
        m_names.explainIn(m_run);
        return std::move(m_run);
    }

private:
    using Tick = std::pair<NodeId, std::uint64_t>;
    struct Happening {
        Line line;
        std::map<NodeId, std::uint64_t> clock;
        std::vector<std::size_t> senders, effects;
        std::size_t waitsFor = 0, position = 0;

        bool knows(const Tick& tick) const
        {
            const auto found = clock.find(tick.first);
            return found != clock.end() && found->second >= tick.second;
        }
    };

    Result<Ok> add(const Clocked& clocked, const std::string& words, SourceLine source)
    {
        const std::string& path = m_log.files[source.file];
        Happening& event = m_events.emplace_back();
        const NodeId host = event.line.node = m_names.of(clocked.host.toStdString());
        event.line.text = event.line.words = words;
        event.line.source = source;
        for (auto entry = clocked.clock.begin(); entry != clocked.clock.end(); ++entry)
            event.clock[m_names.of(entry.key().toStdString())] =
                static_cast<std::uint64_t>(entry->toInteger());
        m_entries += event.clock.size();
        if (m_names.size() > files::limit::recordingNodes)
            return tooManyNodes(path);
        if (m_entries > files::limit::logClockEntries)
            return Error{files::ErrorText::tr("%1: the vector clocks have more than %2 entries")
                             .arg(path, files::limit::logClockEntries)};
        if (event.clock[host] == 0
            || !m_places.emplace(Tick(host, event.clock[host]), m_events.size() - 1).second)
            return Error{files::ErrorText::tr(
                             "%1: the vector clock of “%2” does not increase by 1 with each of its events")
                             .arg(path, host.view())};
        if (!std::ranges::contains(m_run.nodes, host))
            m_run.nodes.push_back(host);
        return Ok{};
    }

    // An event's senders are the events that are news to its host, except those that another of them knows.
    void findCauses(std::size_t i)
    {
        Happening& event = m_events[i];
        const NodeId host = event.line.node;
        const auto own = m_places.find({host, event.clock[host]});
        Happening* previous = own != m_places.begin() && std::prev(own)->first.first == host
            ? &m_events[std::prev(own)->second]
            : nullptr;
        std::vector<Tick> news;
        for (const auto& tick : event.clock) {
            if (tick.first != host && m_places.contains(tick) && !(previous && previous->knows(tick)))
                news.emplace_back(tick);
        }
        for (const Tick& tick : news) {
            if (std::any_of(news.begin(), news.end(), [&](const Tick& other) {
                    return other != tick && m_events[m_places.at(other)].knows(tick);
                }))
                continue;
            event.senders.push_back(m_places.at(tick));
            m_events[event.senders.back()].effects.push_back(i);
        }
        if (previous)
            previous->effects.push_back(i);
        event.waitsFor = event.senders.size() + (previous ? 1U : 0U);
    }

    Log& m_log;
    std::size_t& m_entries; // in all clocks of the log
    HostNames m_names;
    std::vector<Happening> m_events;
    std::map<Tick, std::size_t> m_places;
    Run m_run;
};

Result<QRegularExpression> expressionOf(const Line& line, const Log& log)
{
    const auto compiled = expression("(*LIMIT_MATCH=1000000)(?m)" + line.text);
    if (!compiled.isValid()) {
        return Error{
            files::ErrorText::tr("%1:%2: the regular expression is not valid: %3")
                .arg(log.files[line.source.file], line.source.line, compiled.errorString().toStdString())};
    }
    return compiled;
}

} // namespace

bool isShiviz(const Lines& lines)
{
    const Section start = Section(lines).first(std::min<std::size_t>(lines.size(), 100));
    const auto clocks =
        std::count_if(start.begin(), start.end(), [](const Line& line) { return !isEventText(line); });
    return std::any_of(start.begin(), start.end(), isEventExpression)
        || static_cast<std::size_t>(clocks) * 5 > start.size();
}

Result<std::vector<Run>> readShiviz(const Lines& lines, Log& log)
{
    std::optional<QRegularExpression> event;
    QRegularExpression delimiter = expression("=== ?(?<trace>.*?) *===");
    auto first = std::find_if(lines.begin(), lines.end(),
                              [](const Line& line) { return isEventExpression(line) || clockIn(line); });
    if (first != lines.end() && isEventExpression(*first)) {
        const auto compiled = expressionOf(*first, log);
        if (!compiled)
            return compiled.error();
        event = *compiled;
        ++first;
    } else {
        first = lines.begin();
    }
    // People leave out the empty second line, so it is a delimiter only if it matches another line.
    if (first != lines.end() && first->source.line == 2 && isEventText(*first)) {
        const auto compiled = expressionOf(*first, log);
        const bool isNamed = first->text.contains("(?<trace>");
        if (isNamed && !compiled)
            return compiled.error();
        const auto matches = [&](const Line& line) {
            return compiled->match(searchedPart(line.text)).capturedLength()
                == searchedPart(line.text).size();
        };
        if (isNamed || (event && compiled && std::any_of(first + 1, lines.end(), matches))) {
            delimiter = *compiled;
            ++first;
        }
    }
    std::vector<Run> runs;
    std::size_t entries = 0;
    for (std::string name; first != lines.end();) {
        QRegularExpressionMatch next;
        const auto last = std::find_if(first, lines.end(), [&](const Line& line) {
            const QString text = searchedPart(line.text);
            next = delimiter.match(text);
            return next.capturedLength() == text.size();
        });
        if (last != first) {
            Execution execution(log, entries);
            const auto read = event ? execution.readByExpression({first, last}, *event)
                                    : execution.readByLook({first, last});
            auto run = read ? execution.ordered() : read.error();
            if (!run)
                return run.error();
            run->name = name;
            if (!run->lines.empty())
                runs.push_back(std::move(*run));
        }
        name = next.captured(u"trace").toStdString();
        first = last == lines.end() ? last : last + 1;
    }
    if (runs.empty() && event)
        return Error{files::ErrorText::tr(
                         "%1: the regular expression at the top matches no event with a host and its clock")
                         .arg(log.files.front())};
    if (runs.empty())
        return Error{files::ErrorText::tr("%1: no line looks like a host and its clock, such as %2")
                         .arg(log.files.front(), "S1 {\"S1\":1}")};
    return runs;
}

} // namespace raft::trace::logs
