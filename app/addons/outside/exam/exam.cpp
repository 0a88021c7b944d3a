// SPDX-License-Identifier: MIT
#include "app/addons/outside/exam/exam.h"

#include "app/addons/outside/exam/endedcluster.h"
#include "app/addons/outside/exam/examiner.h"
#include "app/addons/outside/exam/labattempt.h"
#include "app/addons/outside/exam/tr.h"
#include "app/addons/outside/exam/verdict.h"
#include "app/addons/outside/golab/lockstep/lockstep.h"
#include "app/addons/outside/golab/lockstep/rehearsal.h"
#include "app/addons/outside/golab/virtual/labbuild.h"
#include "raftcore/scenario/monitorobserver.h"

#include <QPointer>
#include <QTimer>

#include <algorithm>

namespace raft::exam {

using outside::OutsideCluster;
using outside::Program;

namespace {

bool showsLeader(const trace::TraceStore& run)
{
    bool hasLeader = false;
    run.forEach(1, run.size(), [&hasLeader](const trace::Event& event) {
        const auto* role = std::get_if<RoleChanged>(&event.body);
        hasLeader = role != nullptr && role->to == Role::Leader;
        return !hasLeader;
    });
    return hasLeader;
}

} // namespace

Exam::Exam(outside::Options program, std::vector<Item> items, std::size_t jobs, QObject* parent)
    : QObject(parent)
    , m_program(std::move(program))
    , m_items(std::move(items))
    , m_results(m_items.size())
    , m_jobs(std::min(jobs, m_items.size())) // An idle job must not use up the time for further attempts.
{
    m_program.play = m_program.kind == outside::Kind::Tap;
    m_program.isExam = true;
    m_program.seed = std::max<std::uint64_t>(m_program.seed, 1);
    m_program.requestsPerSecond = 0;
    for (std::size_t item = 0; item < m_items.size(); ++item)
        m_waiting.push_back(item);
    m_clock.start();
    QTimer::singleShot(0, this, m_program.play ? &Exam::buildForVirtualTime : &Exam::launchMore);
}

Exam::~Exam()
{
    m_isCanceled = true; // All workers stop at once, although their destructors wait for them in turn.
}

Job& Exam::idleWorker()
{
    const auto idle = std::ranges::find(m_workers, false, &Job::isBusy);
    return idle != m_workers.end() ? *idle : m_workers.emplace_back();
}

std::optional<std::uint64_t> Exam::seed() const
{
    return m_build ? std::optional(m_program.seed) : std::nullopt;
}

// A lab is compiled once, and not for each attempt.
void Exam::buildForVirtualTime()
{
    m_program.isVirtual = true;
    idleWorker().start([this, options = m_program](const Job::Context&) {
        const auto built = outside::buildVirtual(options, [this] { return m_isCanceled.load(); });
        const auto lexicon =
            built && (*built)->misfit.isEmpty() ? outside::rehearse(**built, options) : nullptr;
        return [this, built, lexicon] {
            if (!built)
                return explainFailedBuild(QString::fromStdString(built.error().message));
            if (const QString misfit = (*built)->misfit; !misfit.isEmpty()) {
                notice(misfit);
                return buildForRealTime();
            }
            m_build = *built;
            m_program.lexicon = lexicon;
            // These attempts never wait, so more of them than cores would only take more memory.
            m_jobs = std::min(m_jobs, static_cast<std::size_t>(QThread::idealThreadCount()));
            launchMore();
        };
    });
}

void Exam::buildForRealTime()
{
    m_program.isVirtual = false;
    const QString built = m_folder.filePath(QStringLiteral("lab.test"));
    outside::Options building = m_program;
    building.command = {QStringLiteral("go"), QStringLiteral("test"), QStringLiteral("-c"),
                        QStringLiteral("-o"), built};
    building.onlyBuilds = true;
    m_builder = std::make_unique<Program>(building, scenario::monitors);
    connect(m_builder.get(), &Program::noticed, this, &Exam::noticed);
    connect(m_builder.get(), &Program::finished, this,
            [this, built](Program::Outcome outcome, const QString& text) {
                m_program.command = QStringList{built};
                m_clock.restart();
                outcome == Program::Outcome::Done ? launchMore() : explainFailedBuild(text);
            });
}

// Only a lab that does not compile without us either has earned its 0 points.
void Exam::explainFailedBuild(const QString& problem)
{
    idleWorker().start([this, problem, options = m_program](const Job::Context&) {
        return [this, problem,
                isLabs = outside::failsToCompile(options, [this] { return m_isCanceled.load(); })] {
            if (isLabs)
                std::ranges::fill(m_results, ItemResult{.reason = problem, .ending = Ending::NotCompiled});
            abort(problem);
        };
    });
}

// Every attempt would give the same hints.
void Exam::notice(const QString& text)
{
    if (const QString kind = text.section(u'{', 0, 0); !m_noticed.contains(kind)) {
        m_noticed.insert(kind);
        Q_EMIT noticed(text);
    }
}

void Exam::launchMore()
{
    constexpr qint64 patienceMs = 640'000; // for repeated stagings, of all jobs together
    while (!m_waiting.empty() && m_attempts.size() + m_inLockstep < m_jobs) {
        const std::size_t item = m_waiting.front();
        m_waiting.pop_front();
        ItemResult& result = m_results[item];
        const std::optional<AttemptReport> obstacle = whyNotFor(m_items[item], m_program);
        if (obstacle)
            result = {.reason = obstacle->reason, .ending = obstacle->ending};
        const bool hasTime = m_build || m_clock.elapsed() * static_cast<qint64>(m_jobs) < patienceMs;
        // Without a leader, a failure needs no second attempt: other attempts have confirmed it.
        const bool isHopeless = !obstacle && electsNoLeader()
            && (result.grade == Grade::Failed || beginsWithElection(m_items[item].scenario));
        if (isHopeless && result.grade != Grade::Failed)
            result = {.grade = Grade::Failed,
                      .reason = ExamText::tr("Not tried, because the nodes elect no leader."),
                      .ending = Ending::Stuck};
        if (!obstacle && !isHopeless
            && (hasTime || result.attempts == result.lateAttempts || result.grade == Grade::Failed))
            m_build ? launchInLockstep(item) : launchInRealTime(item);
        else
            settle(item);
    }
    if (m_attempts.empty() && m_inLockstep == 0)
        Q_EMIT finished({});
}

outside::Options Exam::optionsFor(std::size_t item) const
{
    outside::Options options = exam::optionsFor(m_items[item], m_program);
    // Each item begins with other timers, and its attempts do not depend on which other items are taken.
    constexpr std::uint64_t checksums = 65'536;
    const std::uint64_t seed =
        (m_program.seed + m_results[item].attempts) * checksums + qChecksum(m_items[item].name);
    options.seed = seed % (Term::limit - 1) + 1;
    return options;
}

void Exam::launchInLockstep(std::size_t item)
{
    ++m_inLockstep;
    const auto hint = [this](const QString& text) {
        QMetaObject::invokeMethod(this, [this, text] { notice(text); });
    };
    const cluster::LabOptions options = outside::lockstepOptions(m_build, optionsFor(item), {hint});
    idleWorker().start([this, item, options](const Job::Context&) {
        cluster::Lab lab(options, scenario::monitors());
        return [this, item, report = attemptIn(lab, m_items[item], m_isCanceled)] {
            --m_inLockstep;
            Q_EMIT attemptBegan(std::make_shared<EndedCluster>(report));
            count(item, report);
        };
    });
}

void Exam::launchInRealTime(std::size_t item)
{
    const outside::Options options = optionsFor(item);
    const auto examiner = std::make_shared<Examiner>(m_items[item], true);
    Attempt& attempt = m_attempts.emplace_back(
        Attempt{item, examiner, std::make_unique<Program>(options, scenario::monitors, examiner), {}});
    const Program* program = attempt.program.get();
    connect(program, &Program::clusterBegan, this, [this, &attempt] {
        attempt.cluster = attempt.program->takeCluster();
        Q_EMIT attemptBegan(attempt.cluster);
    });
    connect(program, &Program::noticed, this, &Exam::notice);
    // The program is destroyed then, so it must have returned from its signal.
    connect(program, &Program::finished, this, [this, program](Program::Outcome, const QString& text) {
        QTimer::singleShot(0, this, [this, alive = QPointer(program), text] { look(alive, text); });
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
    AttemptReport report = attempt->examiner->report();
    report.trace = attempt->cluster->trace();
    // The last search of the clients' history comes when the run has ended, and so after the examiner.
    if (gradeOf(report.ending) != Grade::Failed && breaksSafety(*report.trace))
        report = {Ending::Broken, ExamText::tr("no order of the clients' operations explains their results"),
                  report.trace};
    const std::size_t item = attempt->item;
    m_attempts.erase(attempt);
    count(item, report);
}

void Exam::count(std::size_t item, const AttemptReport& report)
{
    if (!m_build) // In virtual time, waiting costs nothing, and no item may depend on which others came first.
        watchForLeader(item, report);
    if (addAttempt(m_results[item], report, !m_build))
        settle(item);
    else if (m_build || m_results[item].grade == Grade::Failed)
        m_waiting.push_front(item);
    else
        m_waiting.push_back(item);
    launchMore();
}

void Exam::watchForLeader(std::size_t item, const AttemptReport& report)
{
    m_hasSeenLeader = m_hasSeenLeader || showsLeader(*report.trace)
        || std::ranges::any_of(m_attempts, [](const Attempt& each) {
                          return each.cluster && showsLeader(*each.cluster->trace());
                      });
    if (report.ending == Ending::Stuck && beginsWithElection(m_items[item].scenario))
        ++m_failedElections;
    if (!electsNoLeader())
        return;
    m_attempts.remove_if([this](const Attempt& each) {
        const bool isHopeless = beginsWithElection(m_items[each.item].scenario);
        if (isHopeless)
            m_waiting.push_front(each.item);
        return isHopeless;
    });
}

// Two stuck attempts fail any item. Items that begin with an election are alike until there is a leader, so two
// attempts at any of them fail them all. A slower program would not have passed one of them either.
bool Exam::electsNoLeader() const
{
    constexpr std::size_t attemptsToFail = 2;
    return !m_hasSeenLeader && m_failedElections >= attemptsToFail;
}

void Exam::settle(std::size_t item)
{
    ++m_tally[m_results[item].grade];
    Q_EMIT judged(item);
}

QString Exam::progress() const
{
    const auto countOf = [this](Grade grade) { return m_tally.contains(grade) ? m_tally.at(grade) : 0; };
    const std::size_t passed = countOf(Grade::Passed), failed = countOf(Grade::Failed),
                      others = countOf(Grade::NotStaged);
    const QString tally =
        ExamText::tr("Passed: %1. Failed: %2. Not staged: %3.").arg(passed).arg(failed).arg(others);
    const std::size_t done = passed + failed + others;
    return done == m_items.size()
        ? ExamText::tr("%1 Passing proves nothing beyond these items.", "the tally").arg(tally)
        : ExamText::tr("Item %1 of %2. %3", "then the tally").arg(done + 1).arg(m_items.size()).arg(tally);
}

void Exam::abort(const QString& problem)
{
    m_waiting.clear();
    m_attempts.clear();
    Q_EMIT finished(problem);
}

} // namespace raft::exam
