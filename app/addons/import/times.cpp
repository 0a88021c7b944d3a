// SPDX-License-Identifier: MIT
#include "app/addons/import/reading.h"
#include "raftcore/trace/logclock.h"

#include <QDate>

#include <array>
#include <cmath>

namespace raft::trace::logs {

namespace {

enum ClockKind : std::uint8_t { NoClock, DateAndTime, TimeOfDay, Ticks, Elapsed, ClockKinds };

struct Stamp {
    ClockKind kind = NoClock;
    Time time{};
};

Time fromSeconds(double seconds)
{
    return Time(std::llround(seconds * 1e6));
}

Stamp wallStamp(const QRegularExpressionMatch& found)
{
    const auto part = [&found](int group) { return found.capturedView(group).toInt(); };
    const QDate date(part(1), part(2), part(3));
    const int zone = (found.capturedView(8) == u"-" ? -1 : 1) * (part(9) * 60 + part(10));
    const std::int64_t days = QDate(1970, 1, 1).daysTo(date);
    const std::chrono::seconds seconds(((days * 24 + part(4)) * 60 + part(5) - zone) * 60 + part(6));
    return {date.isValid() ? DateAndTime : TimeOfDay,
            seconds + Time(found.captured(7).leftJustified(6, u'0', true).toInt())};
}

// Removes the time from the words.
Stamp takeStamp(std::string& words)
{
    static const auto wall = expression(
        R"((?<![\d.])(?:(\d{4})[-/.](\d\d)[-/.](\d\d)[T _-]|^[A-Z][a-z]{2} +\d+ |^[IWEF]\d{4} |\d\d[-/]\d\d(?:[-/]\d+)? )?)"
        R"((\d\d?):(\d\d):(\d\d)(?:[.,:](\d{1,9}))?(?:Z| ?([-+])(\d\d):?(\d\d)(?: [A-Z]{3,4} m=\S+)?)?)");
    // A number before a date, as in "[70012] 2024/02/03 14:00:01", is a process id.
    static const auto ticks = expression(
        R"(^\s*\[?(\d{5,19}(?=[\]:]?\s|\])(?!\]? \d{4}[-/]\d\d[-/])|\d{1,4}(?= [A-Z][A-Z\d]{3}(?: |$)))\]?)");
    static const auto elapsed = expression(
        R"((?|(?:^|[\[@]|\b(?:time|ts?)[:=])\s*(?:(\d{1,4})m)?(\d{1,10}(?:\.\d+)?) ?(s|ms|us|\xC2\xB5s)\b)"
        R"(|(?:^\[?|"ts":)\s*(?:(\d\d):)?(\d{1,10}\.\d+)(?![.\d])))");
    // Latin-1 keeps positions equal to byte offsets.
    const std::size_t searched = words.starts_with('{') ? 1000 : 120;
    const QString head =
        QString::fromLatin1(words.data(), static_cast<qsizetype>(std::min(words.size(), searched)));
    const auto erase = [&words](const QRegularExpressionMatch& part) {
        words.erase(static_cast<std::size_t>(part.capturedStart()),
                    static_cast<std::size_t>(part.capturedLength()));
    };
    if (const auto found = ticks.match(head); found.hasMatch()) {
        erase(found);
        const QString digits = found.captured(1);
        if (digits.size() > 13 || (digits.size() >= 10 && digits.size() % 3 == 1 && digits[0] == u'1'))
            return {DateAndTime, Time(digits.leftJustified(16, u'0', true).toLongLong())}; // Unix time
        return {Ticks, Time(digits.toLongLong() * 100)};
    }
    if (const auto found = wall.match(head); found.hasMatch()) {
        // The journal puts a coarser time before the program's own.
        const auto inner = wall.match(head, found.capturedEnd());
        if (inner.hasMatch())
            erase(inner);
        erase(found);
        return wallStamp(found.capturedLength(1) == 0 && inner.capturedLength(1) > 0 ? inner : found);
    }
    if (const auto found = elapsed.match(head); found.hasMatch()) {
        erase(found);
        const double unit = found.capturedLength(3) < 2 ? 1 : found.capturedView(3) == u"ms" ? 1e-3 : 1e-6;
        return {Elapsed,
                fromSeconds(found.capturedView(1).toInt() * 60 + found.capturedView(2).toDouble() * unit)};
    }
    return {};
}

} // namespace

bool readTimes(Lines& lines)
{
    std::vector<Stamp> stamps;
    std::array<std::size_t, ClockKinds> counts{};
    for (Line& line : lines) {
        line.words = line.text;
        // The frames of a lab's stack trace begin with "6.5840/", which is no time. A date in a comment, such as the
        // journal's "-- Logs begin at …", is not the time of a line.
        const bool hasNoTime = line.isInterpreted || line.text.starts_with("# ")
            || (line.text.starts_with("-- ") && line.text.ends_with(" --"));
        ++counts[stamps.emplace_back(hasNoTime ? Stamp() : takeStamp(line.words)).kind];
        line.words.erase(0, line.words.find_first_not_of(' ', line.words.starts_with("[]") ? 2 : 0));
    }
    // Different clocks cannot be compared, so only the most common one counts.
    counts[NoClock] = 0;
    if (counts[Elapsed] * 5 < static_cast<std::size_t>(
            std::ranges::count(lines, false, &Line::isInterpreted))) // probably timeouts
        counts[Elapsed] = 0;
    const auto clock = std::max_element(counts.begin(), counts.end()) - counts.begin();
    Time days{}, last{};
    for (std::size_t i = 0; i < lines.size() && clock != NoClock; ++i) {
        if (stamps[i].kind != clock)
            continue;
        if (clock == TimeOfDay && last - stamps[i].time > std::chrono::hours(12))
            days += std::chrono::hours(24);
        last = stamps[i].time;
        lines[i].time = last + days;
    }
    return clock == Ticks;
}

void settleTimes(Run& run, bool keepsOrigin)
{
    constexpr Duration step(1000), second(1'000'000);
    Lines& lines = run.lines;
    const auto timed =
        std::find_if(lines.begin(), lines.end(), [](const Line& line) { return line.time.has_value(); });
    run.hasTimes = timed != lines.end();
    Time last = run.hasTimes ? *timed->time : Time();
    bool isCoarse = !keepsOrigin;
    for (Line& line : lines) {
        line.time = last = line.time.value_or(run.hasTimes ? last : last + step);
        isCoarse = isCoarse && last % second == Time();
    }
    const auto isEarlier = [](const Line& a, const Line& b) { return *a.time < *b.time; };
    if (!std::is_sorted(lines.begin(), lines.end(), isEarlier))
        std::stable_sort(lines.begin(), lines.end(), isEarlier);
    const Time origin = keepsOrigin ? Time() : *lines.front().time;
    for (auto line = lines.begin(); line != lines.end();) {
        const auto end = isCoarse ? std::upper_bound(line, lines.end(), *line, isEarlier) : line + 1;
        // The lines of one second stay in its first half, so that a duration rounds to the difference of their stamps.
        const Duration gap = std::min(step, second / 2 / (end - line));
        for (Duration offset{}; line != end; ++line, offset += gap)
            *line->time += offset - origin;
    }
    if (!run.hasTimes)
        run.notes.emplace_back(noteOfNoTimes);
    else if (isCoarse)
        run.notes.emplace_back(noteOfWholeSeconds);
}

} // namespace raft::trace::logs
