// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/gooutput.h"

#include "raftcore/trace/observe/witness.h"

#include <QRegularExpression>

namespace raft::outside {

namespace {

// "raft.go:212, applier" for a frame in the student's code, and nothing for others. A frame has two lines:
//     lab/raft.(*Raft).applier.func1(0xc000128000)
//         /home/me/src/raft/raft.go:212 +0x5c
// After a fatal error or a signal, registers follow on that line.
std::string studentPlace(const QString& function, const QString& position)
{
    static const QRegularExpression file(QStringLiteral(R"(^\s+(.*/([^/]+\.go:\d+))(?: \+0x.*)?$)"));
    static const QRegularExpression name(QStringLiteral(R"(^\s*(?:\S*/)?\w+\.(?:\(\*?\w+\)\.)?(\w+))"));
    static const QRegularExpression foreign(QStringLiteral(
        R"((?:^|/src/)(?:runtime|testing|sync|reflect|internal|encoding|log|fmt|time|sort|slices|bytes|math|context|container)/)"
        R"(|/(?:(?:lab)?rpc|labgob|tester\d*)/|/(?:config|persister|proxy|test|\w*_test|_testmain)\.go:|/raft1/server\.go:)"));
    const QRegularExpressionMatch found = file.match(position);
    if (!found.hasMatch() || found.captured(1).contains(foreign))
        return {};
    return (found.captured(2) + QStringLiteral(", ") + name.match(function).captured(1)).toStdString();
}

} // namespace

GoOutput::Line GoOutput::read(const QString& line)
{
    constexpr qsizetype maxMessage = 200;
    // As in "goroutine 7 [running]:". Since Go 1.27, the goroutine's labels can stand before the colon.
    static const QRegularExpression stack(QStringLiteral(R"(^goroutine \d+ .*\[.*[\]}]:$)"));
    static const QRegularExpression ending(
        QStringLiteral(R"(^(exit status |FAIL|ok |PASS|--- |=== |Test|Fatal|make))"));
    static const QRegularExpression recovered(QStringLiteral(R"( \[recovered(, repanicked)?\]$)"));
    const QString function = std::exchange(m_function, line);
    Line result;
    if (m_part == Part::Race) {
        result = readRace(function, line);
    } else if (line == u"WARNING: DATA RACE") {
        m_part = Part::Race;
        m_fact = {std::string(trace::witness::race)};
        m_accesses = 0;
        result.isNoise = ++m_races > 1;
    } else if (line == u"==================") {
        result.isNoise = m_races > 0;
    } else if (line.startsWith(u"panic: test timed out")) {
        m_part = Part::Stacks;
        m_stacks = 1; // the first stack is only that of Go's alarm
        result.fact = {.what = std::string(trace::witness::failed), .text = line.mid(7).toStdString()};
    } else if (line.startsWith(u"panic: ") || line.startsWith(u"fatal error: ")) {
        m_part = Part::Panic;
        m_stacks = 0;
        m_fact = {.what = std::string(trace::witness::panic),
                  .detail =
                      line.section(QStringLiteral(": "), 1).remove(recovered).left(maxMessage).toStdString()};
    } else if (m_part != Part::Plain) {
        m_stacks += line.contains(stack) ? 1 : 0;
        const bool hasEnded = line.contains(ending);
        // The innermost place is often a small helper, so its caller is named too.
        const std::string place = m_part == Part::Panic && m_stacks == 1 ? studentPlace(function, line) : "";
        const bool isCaller = !place.empty() && !m_fact.text.empty();
        m_fact.text += isCaller ? " ← " + place : place;
        if (m_part == Part::Panic
            && (hasEnded || m_stacks > 1 || isCaller || line.startsWith(u"created by"))) {
            m_part = Part::Stacks;
            result.fact = m_fact;
        }
        m_part = hasEnded ? Part::Plain : m_part;
        result.isNoise = !hasEnded && m_stacks > 1;
    }
    return result;
}

// A report has the stacks of two accesses, and then those that created their goroutines.
GoOutput::Line GoOutput::readRace(const QString& function, const QString& line)
{
    Line result{m_races > 1, {}};
    if (line == u"==================") {
        m_part = Part::Plain;
        if (m_races == 1)
            result.fact = m_fact;
    } else if (!line.isEmpty() && !line.front().isSpace()) {
        ++m_accesses;
    } else if (std::string& place = m_accesses == 1 ? m_fact.text : m_fact.detail;
               m_accesses <= 2 && place.empty()) {
        place = studentPlace(function, line);
    }
    return result;
}

} // namespace raft::outside
