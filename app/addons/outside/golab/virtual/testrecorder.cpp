// SPDX-License-Identifier: MIT
#include "app/addons/outside/golab/virtual/testrecorder.h"

#include "app/addons/outside/golab/gooutput.h"
#include "raftcore/trace/observe/virtualtime.h"
#include "raftcore/trace/observe/witness.h"

#include <QJsonDocument>
#include <QRegularExpression>

namespace raft::outside {

namespace {

bool isAboutSafety(const trace::Witnessed& seen)
{
    // What the testers of all years say about wrong results, such as "apply error: commit index=5 server=1 …".
    static const QRegularExpression complaint(QStringLiteral(
        R"(apply error|\(>1\) leaders|do not match|doesn't match|no majority|wrong value|didn't find a value|decode|)"
        R"(not linearizable|(missing|duplicate) element|wrong order|(?i:get)\(.*\): expected|get wrong value)"));
    return seen.what == trace::witness::panic || seen.what == trace::witness::race
        || (seen.what == trace::witness::failed && QString::fromStdString(seen.text).contains(complaint));
}

} // namespace

TestRecorder::TestRecorder(TestRun& run, const Options& options, const Program::Observers& observers,
                           bool seesPersister)
    : m_result(run)
    , m_options(options)
    , m_observers(observers)
    , m_seesPersister(seesPersister)
    , m_lostAt(run.trial.lostAt)
{ }

void TestRecorder::read(QByteArrayView line)
{
    if (line.isEmpty())
        return;
    // What the tester saw can contain addresses, which differ from run to run. The first line names the probes.
    const bool isFirst = line.startsWith(R"({"type":"new")");
    if (!isFirst && !line.startsWith(R"({"type":"saw")"))
        m_result.hash = qHashBits(line.data(), static_cast<std::size_t>(line.size()), m_result.hash);
    const QJsonObject fields =
        QJsonDocument::fromJson(QByteArray::fromRawData(line.data(), line.size())).object();
    if (isFirst)
        beginCluster(fields);
    else if (m_run && !m_state)
        m_state = m_reader->read(fields);
}

void TestRecorder::beginCluster(const QJsonObject& hello)
{
    endCluster();
    if (m_hasFailed || !TapReader::isSound(hello))
        return;
    ClusterHost& host = *this;
    m_reader.emplace(host, m_options, hello);
    trace::Header header =
        headerFor(m_options, m_reader->nodes(), hello[u"text"].toString(m_result.trial.test),
                  m_reader->knownFacts(m_seesPersister));
    header.seed = m_result.trial.seed;
    m_store = std::make_shared<trace::TraceStore>(std::move(header));
    m_run = std::make_unique<Run>(m_store, m_observers(), false, [](const auto&) { });
    m_began = Time(hello[u"at"].toInteger());
    m_state.reset();
    m_run->witness(NodeId(),
                   {.what = std::string(trace::witness::seed),
                    .count = static_cast<std::uint64_t>(maxDelayOf(m_result.trial.seed).count()),
                    .text = std::to_string(m_result.trial.seed)});
}

void TestRecorder::endCluster()
{
    if (!m_run)
        return;
    m_reader->showLinks();
    m_reader->tellResult(m_state.value_or(State::Ended));
    m_result.hasUnconfirmed = m_result.hasUnconfirmed || m_run->hasUnconfirmed();
    const bool hasViolation = std::exchange(m_run, nullptr)->conclude();
    m_isUnsafe = m_isUnsafe || hasViolation;
    m_hasFailed = hasViolation || m_state == State::Failed;
    m_result.duration += m_store->lastTime();
    m_result.store = m_store;
    m_result.began = m_began;
}

void TestRecorder::conclude(BlockingRun::End end)
{
    using enum TestRun::Result;
    const bool hasExitedBadly = end != BlockingRun::End::Succeeded;
    if (hasExitedBadly && end != BlockingRun::End::Silent) {
        GoOutput output;
        bool isExplained = m_state.has_value() || end != BlockingRun::End::Failed;
        const auto readFact = [&](const QString& line) {
            std::optional<trace::Witnessed> fact = output.read(line).fact;
            isExplained = isExplained || fact || line.contains(u"--- FAIL");
            if (fact)
                witness(NodeId(), std::move(*fact));
        };
        QString last;
        m_result.forEachPrintedLine([&](const QString& line) { readFact(last = line); });
        readFact(QStringLiteral("FAIL")); // ends a panic's stack
        if (!isExplained)                 // os.Exit, or a logger of the lab's own
            witness(NodeId(),
                    {.what = std::string(trace::witness::panic), .count = 1, .detail = last.toStdString()});
        m_state = State::Failed;
    }
    endCluster();
    const bool isExcused = hasHeavyDelays(m_result.trial.seed) && !m_isUnsafe && m_result.store;
    if (end == BlockingRun::End::Canceled)
        m_result.result = Canceled;
    else if (end == BlockingRun::End::Silent && !m_hasFailed)
        m_result.result = Stalled;
    else
        m_result.result = !hasExitedBadly && !m_hasFailed ? Passed : isExcused ? Excused : Failed;
    m_result.hash = qHash(static_cast<int>(end), m_result.hash);
}

void TestRecorder::setTime(Time time)
{
    if (m_lostAt && m_began + time >= *m_lostAt) {
        m_run->advance(*std::exchange(m_lostAt, std::nullopt) - m_began);
        m_run->witness(NodeId(), {std::string(trace::witness::lost)});
    }
    m_run->advance(time);
}

void TestRecorder::witness(const NodeId& node, trace::Witnessed seen)
{
    m_isUnsafe = m_isUnsafe || isAboutSafety(seen);
    if (m_run)
        m_run->witness(node, std::move(seen));
}

PacketId TestRecorder::watch(const NodeId& from, const NodeId& to, Message message, Verdict /*verdict*/)
{
    return m_run->send(from, to, std::move(message), nullptr, true);
}

} // namespace raft::outside
