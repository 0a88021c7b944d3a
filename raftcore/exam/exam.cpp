// SPDX-License-Identifier: MIT
#include "raftcore/exam/exam.h"

#include "raftcore/exam/examiner.h"
#include "raftcore/exam/tr.h"
#include "raftcore/scenario/monitorobserver.h"

#include <QTimer>

#include <algorithm>

namespace raft::exam {

using outside::OutsideCluster;
using outside::Program;

namespace {

std::vector<std::unique_ptr<cluster::EventObserver>> examMonitors()
{
    std::vector<std::unique_ptr<cluster::EventObserver>> observers;
    observers.push_back(std::make_unique<scenario::MonitorObserver>());
    return observers;
}

} // namespace

Exam::Exam(outside::Options program, std::vector<Item> items, std::size_t jobs, QObject* parent)
    : QObject(parent)
    , m_program(std::move(program))
    , m_items(std::move(items))
    , m_results(m_items.size())
    , m_jobs(jobs)
{
    m_program.play = m_program.kind == outside::Kind::Tap;
    m_program.isExam = true;
    m_program.requestsPerSecond = 0;
    for (std::size_t item = 0; item < m_items.size(); ++item)
        m_waiting.push_back(item);
    m_clock.start();
    QTimer::singleShot(0, this, m_program.play ? &Exam::build : &Exam::launchMore);
}

Exam::~Exam() = default;

// A lab is compiled once, and not for each attempt.
void Exam::build()
{
    const QString built = m_folder.filePath(QStringLiteral("lab.test"));
    outside::Options building = m_program;
    building.command = {QStringLiteral("go"), QStringLiteral("test"), QStringLiteral("-c"),
                        QStringLiteral("-o"), built};
    building.onlyBuilds = true;
    m_builder = std::make_unique<Program>(building, examMonitors);
    connect(m_builder.get(), &Program::noticed, this, &Exam::noticed);
    connect(m_builder.get(), &Program::finished, this,
            [this, built](Program::Outcome outcome, const QString& text) {
                m_program.command = QStringList{built};
                m_clock.restart();
                outcome == Program::Outcome::Done ? launchMore() : abort(text);
            });
}

void Exam::launchMore()
{
    constexpr qint64 patienceMs = 640'000; // for repeated stagings, of all jobs together
    while (!m_waiting.empty() && m_attempts.size() < m_jobs) {
        const std::size_t item = m_waiting.front();
        m_waiting.pop_front();
        ItemResult& result = m_results[item];
        if (result.attempts == 0)
            result.reason = whyNotFor(m_items[item], m_program);
        const bool hasTime = m_clock.elapsed() * static_cast<qint64>(m_jobs) < patienceMs;
        if (result.attempts == 0 ? result.reason.isEmpty() : hasTime || result.grade == Grade::Failed)
            launch(item);
        else
            Q_EMIT judged(item);
    }
    if (m_attempts.empty())
        Q_EMIT finished({});
}

void Exam::launch(std::size_t item)
{
    const scenario::Scenario& scenario = m_items[item].scenario;
    outside::Options options = m_program;
    options.title = QString::fromStdString(m_items[item].name);
    options.nodes = scenario.cluster.nodes;
    options.delay = scenario.cluster.delay;
    options.jitter = scenario.cluster.jitter;
    options.snapshotEntries = snapshotIntervalOf(scenario);
    const auto examiner = std::make_shared<Examiner>(m_items[item]);
    Attempt& attempt = m_attempts.emplace_back(
        Attempt{item, examiner, std::make_unique<Program>(options, examMonitors, examiner), {}});
    const Program* program = attempt.program.get();
    connect(program, &Program::clusterBegan, this, [this, &attempt] {
        attempt.cluster = attempt.program->takeCluster();
        Q_EMIT attemptBegan(attempt.cluster);
    });
    connect(program, &Program::noticed, this, [this](const QString& text) {
        if (const QString kind = text.section(u'{', 0, 0); !m_noticed.contains(kind)) {
            m_noticed.insert(kind);
            Q_EMIT noticed(text);
        }
    });
    // The program is destroyed then, so it must have returned from its signal.
    connect(program, &Program::finished, this, [this, program](Program::Outcome, const QString& text) {
        QTimer::singleShot(0, this, [this, program, text] { look(program, text); });
    });
}

void Exam::look(const Program* program, const QString& ending)
{
    const auto attempt =
        std::ranges::find(m_attempts, program, [](const Attempt& each) { return each.program.get(); });
    if (attempt == m_attempts.end())
        return;
    attempt->program->stop();
    const bool hasRun =
        attempt->cluster && (ending.isEmpty() || attempt->cluster->state() == OutsideCluster::State::Failed);
    if (!hasRun)
        return abort(ending);
    judge(*attempt);
    m_attempts.erase(attempt);
    launchMore();
}

// Timers may spoil a staging, and a busy machine may make a correct node miss a deadline. So both get another try.
void Exam::judge(const Attempt& attempt)
{
    constexpr std::uint64_t maxAttempts = 4;
    const Examiner& examiner = *attempt.examiner;
    const OutsideCluster::State state = attempt.cluster->state();
    ItemResult& result = m_results[attempt.item];
    const bool hasMissedDeadline = examiner.result() == OutsideCluster::State::Failed && !examiner.isProven();
    const bool isUnreadable = state == OutsideCluster::State::Ended && examiner.reason().empty();
    const bool isFinal = isUnreadable
        || (state != OutsideCluster::State::Ended && (!hasMissedDeadline || result.grade == Grade::Failed));
    if (state != OutsideCluster::State::Ended || result.grade != Grade::Failed) {
        result.grade = state == OutsideCluster::State::Passed ? Grade::Passed
            : state == OutsideCluster::State::Failed          ? Grade::Failed
                                                              : Grade::NotStaged;
        result.reason = isUnreadable ? ExamText::tr("Some of its messages could not be read.")
                                     : QString::fromStdString(examiner.reason());
        result.trace = attempt.cluster->trace();
    }
    ++result.attempts;
    if (isFinal || (!hasMissedDeadline && result.attempts >= maxAttempts))
        Q_EMIT judged(attempt.item);
    else if (hasMissedDeadline)
        m_waiting.push_front(attempt.item);
    else
        m_waiting.push_back(attempt.item);
}

void Exam::abort(const QString& problem)
{
    m_waiting.clear();
    m_attempts.clear();
    Q_EMIT finished(problem);
}

} // namespace raft::exam

#include "moc_exam.cpp" // NOLINT(bugprone-suspicious-include)
