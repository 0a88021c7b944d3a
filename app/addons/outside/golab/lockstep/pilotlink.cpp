// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/lockstep/pilotlink.h"

#include "app/addons/outside/golab/virtual/labbuild.h"
#include "app/addons/outside/host/child.h"
#include "app/addons/outside/host/tr.h"

#include <QJsonDocument>

#include <ranges>

namespace raft::outside {

namespace {

// The watchdog counts waits of this length, so a suspended computer does not look like a program that hangs.
constexpr std::chrono::milliseconds pilotWait{100};

std::vector<std::string> pilotEnvironment(const LabBuild& build, const Options& options,
                                          PilotLink::Purpose purpose)
{
    QProcessEnvironment environment = build.programs.front().environment;
    environment.insert(QStringLiteral("RAFTARIUM_SEED"), QString::number(options.seed));
    environment.insert(QStringLiteral("RAFTARIUM_DELAY"), QStringLiteral("0"));
    if (!environment.contains(QStringLiteral("GOGC"))) // The heap is small, so Go would collect very often.
        environment.insert(QStringLiteral("GOGC"), QStringLiteral("400"));
    environment.insert(QStringLiteral("RAFTARIUM_NODES"), QString::number(options.nodes));
    environment.insert(QStringLiteral("RAFTARIUM_EXAM"), QString::number(options.isExam ? 1 : 0));
    environment.insert(QStringLiteral("RAFTARIUM_SNAPSHOTS"), QString::number(options.snapshotEntries));
    if (purpose == PilotLink::Purpose::Rehearsal)
        environment.insert(QStringLiteral("RAFTARIUM_REHEARSAL"), QStringLiteral("1"));
    if (purpose == PilotLink::Purpose::Rehearsal || options.isExam)
        environment.insert(QStringLiteral("RAFTARIUM_PROBES"), QStringLiteral("1"));
    return environment.toStringList()
        | std::views::transform([](const QString& variable) { return variable.toLocal8Bit().toStdString(); })
        | std::ranges::to<std::vector<std::string>>();
}

std::vector<std::string> pilotCommand(const TestProgram& program, PilotLink::Purpose purpose)
{
    std::vector<std::string> words{program.path.toStdString()};
    if (purpose == PilotLink::Purpose::Rehearsal) // A program without a Raft then ends at once.
        return {words.front(), "-test.run=^$"};
    for (const QString& argument : program.arguments)
        words.push_back(argument.toStdString());
    return words;
}

// Removes the whole lines from `text`, and visits them.
template <class Visit>
void takeWholeLines(std::string& text, Visit visit)
{
    std::size_t begin = 0;
    for (std::size_t end = text.find('\n'); end != std::string::npos; end = text.find('\n', begin = end + 1))
        visit(QByteArray::fromRawData(&text[begin], static_cast<qsizetype>(end - begin)));
    text.erase(0, begin);
}

} // namespace

PilotLink::PilotLink(const LabBuild& build, const Options& options, Print print, Purpose purpose)
    : m_process(pilotCommand(build.programs.front(), purpose), build.programs.front().directory.toStdString(),
                pilotEnvironment(build, options, purpose))
    , m_print(std::move(print))
    , m_patience(options.startTimeout)
{ }

void PilotLink::give(const Order& order)
{
    m_orders.append(order.type).push_back(' ');
    for (const std::int64_t number : {order.to, order.id, order.count, std::int64_t{order.at.count()}})
        m_orders.append(std::to_string(number)).push_back(' ');
    m_orders.append(QByteArrayView(order.text).toByteArray().toHex().toStdString()).push_back('\n');
}

PilotLink::Report PilotLink::run(Time until)
{
    give({.type = "run", .at = until});
    Report report;
    for (Duration waited{}; waited < m_patience;) {
        const auto began = std::chrono::steady_clock::now();
        m_process.exchange(m_orders, m_lines, m_prints, pilotWait);
        // A loop may also print without end, so what counts is the answer.
        waited += std::min<Duration>(pilotWait,
                                     std::chrono::ceil<Duration>(std::chrono::steady_clock::now() - began));
        readPrints();
        if (readLines(report))
            return report;
        if (const std::optional<int> code = m_process.exitCode()) {
            report.ending = OutsideText::tr("The program exited with code %1.").arg(*code);
            return report;
        }
    }
    report.ending = stopSpinning();
    report.isOurLimit = true;
    return report;
}

bool PilotLink::readLines(Report& report)
{
    bool isAnswered = false;
    takeWholeLines(m_lines, [&](const QByteArray& text) {
        if (text.startsWith('@')) {
            m_now = Time(text.sliced(1).toLongLong());
            isAnswered = true;
            return;
        }
        QJsonObject line = QJsonDocument::fromJson(text).object();
        // The other lines only confirm what we have asked for.
        if (const QString type = line.value(u"type").toString();
            !type.isEmpty() && type != u"new" && type != u"down")
            report.lines.push_back(std::move(line));
    });
    return isAnswered;
}

void PilotLink::readPrints()
{
    constexpr std::size_t keptBytes = 1 << 16;
    if (!m_prints.empty() && (m_process.exitCode() || std::ssize(m_prints) > Child::longestLine))
        m_prints += m_prints.ends_with('\n') ? "" : "\n";
    takeWholeLines(m_prints, [this](const QByteArray& bytes) {
        const QString line = QString::fromUtf8(bytes);
        m_ownError.read(line);
        GoOutput::Line read = m_goOutput.read(line);
        if (read.fact)
            m_facts.push_back(std::move(*read.fact));
        if (m_print)
            m_print(line);
        if (read.isNoise)
            return;
        const std::scoped_lock lock(m_mutex);
        m_tail.append(bytes.constData(), static_cast<std::size_t>(bytes.size())).push_back('\n');
        if (m_tail.size() > 2 * keptBytes)
            m_tail.erase(0, m_tail.size() - keptBytes);
    });
    // A panic whose stack ends the output is complete only now.
    if (m_process.exitCode()) {
        if (auto fact = m_goOutput.read(QStringLiteral("exit status ")).fact)
            m_facts.push_back(std::move(*fact));
    }
}

// Virtual time makes the lab's own loops take naps. This is for work that it cannot see, such as a recursion.
QString PilotLink::stopSpinning()
{
    constexpr int maxWaits = 1'000; // for the pieces of a long dump of stacks
    m_process.quit();
    for (int waits = 0; waits < maxWaits && !m_process.exitCode(); ++waits) {
        if (!m_process.exchange(m_orders, m_lines, m_prints, 10 * pilotWait))
            break;
    }
    // The stack of the goroutine that runs is read like that of a panic. Go cannot always print it.
    const std::size_t running = m_prints.find(" [running]:\n");
    GoOutput stack;
    QString place;
    stack.read(QStringLiteral("panic: quit"));
    const std::string lines =
        running == std::string::npos ? "" : m_prints.substr(m_prints.rfind('\n', running) + 1);
    for (const QString& line : QString::fromStdString(lines).split(u'\n')) {
        if (const auto fact = place.isEmpty() ? stack.read(line).fact : std::nullopt)
            place = QString::fromStdString(fact->text);
    }
    m_prints.erase(std::min(m_prints.size(), m_prints.rfind("SIGQUIT: quit")));
    readPrints();
    const double seconds = std::chrono::duration<double>(m_patience).count();
    return place.isEmpty()
        ? OutsideText::tr("The program computed for %1 s of real time without blocking.").arg(seconds)
        : OutsideText::tr("The program computed for %1 s of real time without blocking, at %2.")
              .arg(seconds)
              .arg(place);
}

std::string PilotLink::output() const
{
    const std::scoped_lock lock(m_mutex);
    return m_tail;
}

} // namespace raft::outside
