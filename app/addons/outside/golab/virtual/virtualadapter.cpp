// SPDX-License-Identifier: MIT
// Runs a lab's tests in virtual time, and publishes each when it has ended.
#include "app/addons/outside/golab/virtual/replays.h"
#include "app/addons/outside/host/adapter.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/trace/observe/virtualtime.h"
#include "raftcore/trace/observe/witness.h"

#include <QThread>

#include <thread>

namespace raft::outside {

namespace {

// A sentence that follows another, or nothing if the forks have marked no moment.
QString lostMomentOf(const trace::TraceStore& run)
{
    QString sentence;
    run.forEach(1, run.size(), [&](const trace::Event& event) {
        if (trace::witness::of(event, trace::witness::lost) != nullptr)
            sentence = u' '
                + OutsideText::tr("Every fork from %1 s on failed too.")
                      .arg(std::chrono::duration<double>(event.t).count(), 0, 'f', 3);
        return sentence.isEmpty();
    });
    return sentence;
}

class VirtualAdapter final : public Adapter {
public:
    VirtualAdapter(Host& host, Program::Observers observers)
        : m_host(host)
        , m_options(host.options())
        , m_observers(std::move(observers))
    { }

    ~VirtualAdapter() override
    {
        m_isCanceled = true;
        if (m_thread.joinable())
            m_thread.join();
    }

    Result<Ok> launch() override
    {
        m_thread = std::thread([this] {
            const Result<bool> ran = runTests();
            if (!ran)
                finish(Program::Outcome::CouldNotRun, QString::fromStdString(ran.error().message));
            else if (*ran)
                finish(m_failure.isEmpty() ? Program::Outcome::Done : Program::Outcome::TestFailed,
                       m_failure);
        });
        return Ok{};
    }

    // Tests start and stop their own nodes, and have no clients.
    void start(const NodeId&) override { }
    void kill(const NodeId&) override { }
    void ask(const NodeId&, std::uint64_t, const std::string&) override { }
    void setDisturbed(bool disturbed) override
    {
        if (m_realTime)
            m_realTime->setDisturbed(disturbed);
    }

private:
    void post(std::function<void()> call)
    {
        QMetaObject::invokeMethod(&m_context, std::move(call), Qt::QueuedConnection);
    }

    void finish(Program::Outcome outcome, const QString& text)
    {
        post([this, outcome, text] { m_host.finish(outcome, text); });
    }

    void fallBack(const QString& misfit)
    {
        m_host.notice(misfit);
        m_realTime = makeTapAdapter(m_host);
        if (const Result<Ok> launched = m_realTime->launch(); !launched)
            m_host.finish(Program::Outcome::CouldNotRun, QString::fromStdString(launched.error().message));
    }

    // Returns false if they run in real time instead.
    Result<bool> runTests()
    {
        const IsCanceled isCanceled = [this] { return m_isCanceled.load(); };
        const auto build = buildVirtual(m_options, isCanceled);
        if (!build)
            return build.error();
        if (!(*build)->misfit.isEmpty()) {
            post([this, misfit = (*build)->misfit] { fallBack(misfit); });
            return false;
        }
        if (!(*build)->notice.isEmpty())
            post([this, text = (*build)->notice] { m_host.notice(text); });
        const TestRunner runner(*build, m_options, m_observers, isCanceled);
        const auto tests = runner.selectedTests(true);
        if (!tests)
            return tests.error();
        runner.runAll(
            tests->size() * m_options.attempts, [&](std::uint64_t number) { return trialAt(*tests, number); },
            m_jobs, [&](const TestRun& run) { return [this, &runner, run] { return report(runner, run); }; });
        return true;
    }

    bool report(const TestRunner& runner, TestRun run)
    {
        QStringList lines;
        run.forEachPrintedLine([&](const QString& line) {
            constexpr qsizetype maxLines = 2'000; // The window keeps no more.
            if (lines << line; lines.size() > maxLines)
                lines.removeFirst();
        });
        run = runner.confirmed(std::move(run));
        QString lost;
        if (run.hasFailed()) {
            // The forks take some dozen runs, so the diagnosis does not wait for them.
            if (run.store)
                post([this, store = run.store] { m_host.publish(store, OutsideCluster::State::Failed); });
            const auto published = run.store;
            const bool failsAlways = m_failure.isEmpty() && markLostMoment(runner, run, m_jobs);
            if (run.store != published)
                lost = lostMomentOf(*run.store);
            lines << replayLines(m_options, run, failsAlways);
            if (m_failure.isEmpty())
                m_failure =
                    OutsideText::tr("%1 failed under seed %2.").arg(run.trial.test).arg(run.trial.seed)
                    + lost;
        }
        using enum OutsideCluster::State;
        const auto state = run.hasFailed() ? Failed : run.result == TestRun::Result::Passed ? Passed : Ended;
        const bool isShown = run.store && !run.hasFailed() && !m_options.untilFailure;
        post([this, lines, state, notices = run.notices, store = isShown ? run.store : nullptr] {
            for (const QString& line : lines)
                m_host.print(line);
            for (const QString& notice : notices)
                m_host.notice(notice);
            if (store)
                m_host.publish(store, state);
        });
        return !run.hasFailed() || !m_options.untilFailure;
    }

    Host& m_host;
    const Options m_options;
    const Program::Observers m_observers;
    const std::size_t m_jobs = static_cast<std::size_t>(QThread::idealThreadCount());
    QString m_failure; // the first
    std::unique_ptr<Adapter> m_realTime;
    QObject m_context;
    std::atomic<bool> m_isCanceled = false;
    std::thread m_thread;
};

} // namespace

std::unique_ptr<Adapter> makeVirtualAdapter(Host& host, Program::Observers observers)
{
    return std::make_unique<VirtualAdapter>(host, std::move(observers));
}

} // namespace raft::outside
