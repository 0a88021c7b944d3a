// SPDX-License-Identifier: MIT
#include "app/cli/terminal.h"

#include "app/support/console.h"
#include "raftcore/analysis/narration/text.h"
#include "raftcore/trace/file.h"
#include "raftcore/trace/observe/messages.h"

#include <QByteArray>
#include <QCoreApplication>

namespace cli {

using namespace raft::trace;
namespace console = app::console;

namespace {

// One colour a node, by its name, of the sixteen that every terminal has; the name stands beside it.
int colourOf(const raft::NodeId& node)
{
    constexpr int colours[] = {36, 33, 35, 32, 34, 96, 93, 95, 92, 94};
    return colours[std::hash<raft::NodeId>{}(node) % std::size(colours)];
}

} // namespace

void print(const QString& text) { console::print(text); }

int outputError() { return console::outputError(); }

Terminal::Terminal(Style style, bool verbose, const raft::trace::TraceStore* run)
    : m_style(style), m_verbose(verbose), m_narrator(run)
{
    console::flushEachLine();
}

bool Terminal::wantsColours()
{
    return console::showsColors() && qEnvironmentVariableIsEmpty("NO_COLOR");
}

void Terminal::problem(const QString& text)
{
    console::printError(QStringLiteral("raftarium-cli: ") + text + QLatin1Char('\n'));
}

void Terminal::line(const QString& text)
{
    summarizeRepeats(m_repeats.finish());
    if (!isJson())
        print(console::oneLine(text) + QLatin1Char('\n'));
}

bool Terminal::isShown(const Event& event) const
{
    const auto* sent = std::get_if<PacketSent>(&event.body);
    if (m_verbose || (sent != nullptr && isResent(sent->msg))) // Without the resend, a lost request would seem to arrive.
        return true;
    const bool isPacket = raft::holdsAny<PacketSent, PacketDelivered, PacketDuplicated>(event.body);
    return !isPacket && m_narrator.weightOf(event) != ui::Weight::Detail
           && m_narrator.categoryOf(event) != ui::Category::Heartbeats;
}

void Terminal::tell(const Event& event)
{
    m_narrator.remember(event);
    if (!isJson())
        narrate(event);
    else if (isShown(event))
        console::printJson(toJsonLine(event) + '\n');
    m_narrator.forget(event);
}

void Terminal::narrate(const Event& event)
{
    m_now = event.t;
    summarizeRepeats(m_repeats.advance(event));
    if (!isShown(event))
        return;
    const auto series = m_verbose ? std::nullopt : m_repeats.add(event, [this](raft::PacketId id) { return m_narrator.packet(id); });
    if (series && series->repeats > 0)
        return;
    const auto* violated = std::get_if<Violated>(&event.body);
    const Row row{m_narrator.tell(event), event.node, event.t, violated != nullptr && !violated->assumption};
    printRow(row);
    if (series)
        m_firstRows.emplace(event.n, row);
}

void Terminal::summarizeRepeats(const std::vector<ui::Repeats::Series>& ended)
{
    for (const ui::Repeats::Series& series : ended) {
        const auto first = m_firstRows.extract(series.first);
        if (first.empty() || series.repeats == 0)
            continue;
        Row& row = first.mapped();
        row.story.sentence = QCoreApplication::translate("cli", "[%1 more like this since %2] %3", "count, time, an event")
                                 .arg(ui::text::of(series.repeats), ui::text::clock(row.time), row.story.sentence).toStdString();
        row.time = m_now;
        printRow(row);
    }
}

void Terminal::printRow(const Row& row) const
{
    const auto put = [this](const QString& words, const QString& style) {
        console::printStyled(console::oneLine(words), m_style == Style::Plain ? QString() : style);
    };
    const QString gap = QStringLiteral("  "), faint = QStringLiteral("2"), alarm = QStringLiteral("1;31");
    put(QString(ui::text::clock(row.time)).rightJustified(10) + gap, faint);
    put(QString(row.story.subject).leftJustified(8) + gap, row.isAlarm ? alarm : QString::number(row.node.isEmpty() ? 33 : colourOf(row.node)));
    put(row.story.sentence, row.isAlarm ? alarm : QString());
    if (!row.story.section.isEmpty())
        put(QStringLiteral("  (%1)").arg(row.story.section), faint);
    print(QStringLiteral("\n"));
}

} // namespace cli
