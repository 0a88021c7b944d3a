// SPDX-License-Identifier: MIT
// Runs a lab's tests many times, several at once, and groups the failures by their diagnosis.
#include "app/addons/outside/cli/failuregroups.h"
#include "app/addons/outside/cli/followedcluster.h"
#include "app/addons/outside/cli/outsiderun.h"
#include "app/cli/interrupt.h"
#include "app/cli/tr.h"
#include "app/support/progress.h"
#include "raftcore/scenario/monitorobserver.h"

#include <QEventLoop>
#include <QTimer>

#include <list>

namespace cli {

namespace {

class RepeatedRuns : public QEventLoop {
public:
    explicit RepeatedRuns(const OutsideArguments& arguments)
        : m_arguments(arguments)
        , m_terminal(arguments.show.style, false)
    {
        connect(&m_tick, &QTimer::timeout, this, &RepeatedRuns::look);
        m_tick.start(20);
    }

    int run()
    {
        const int code = exec();
        m_jobs.clear();
        m_progress.reset();
        m_groups.finish();
        if (code != 0 && m_finished == 0)
            return code;
        if (m_terminal.isJson())
            m_groups.printJson(m_finished, m_failed);
        else
            m_groups.printTable(m_terminal, m_finished, m_failed);
        if (m_failed > 0 && m_arguments.suggestsVirtual())
            suggestVirtualTime(m_terminal);
        return m_failed > 0 ? 1 : code;
    }

private:
    using Program = raft::outside::Program;
    struct Job {
        std::unique_ptr<Program> program;
        std::list<FollowedCluster> clusters{};
        std::optional<Program::Outcome> outcome{};
        QString ending{};
        bool hasFailed = false;
    };

    void launch()
    {
        Job& job = m_jobs.emplace_back(
            Job{std::make_unique<Program>(m_arguments.program, raft::scenario::monitors)});
        const Program* program = job.program.get();
        connect(program, &Program::clusterBegan, this,
                [&job] { job.clusters.emplace_back(job.program->takeCluster()); });
        connect(program, &Program::noticed, this, [this](const QString& text) {
            if (m_noticed.insert(text.section(u'{', 0, 0)).second)
                Terminal::problem(text);
        });
        connect(program, &Program::finished, this, [&job](Program::Outcome outcome, const QString& text) {
            job.outcome = outcome;
            job.ending = text;
        });
    }

    void look()
    {
        if (isInterrupted())
            return quit();
        for (auto job = m_jobs.begin(); job != m_jobs.end();) {
            if (job->outcome == Program::Outcome::CouldNotRun) {
                Terminal::problem(job->ending);
                return exit(3);
            }
            job = follow(*job) ? m_jobs.erase(job) : std::next(job);
        }
        while (m_jobs.size() < m_arguments.jobs && m_finished + m_jobs.size() < m_arguments.runs)
            launch();
        m_progress->set(m_finished, m_arguments.runs);
        if (m_jobs.empty())
            quit();
    }

    // Returns true when the job is over.
    bool follow(Job& job)
    {
        while (!job.clusters.empty()) {
            FollowedCluster& followed = job.clusters.front();
            const bool isRunning = followed.cluster->state() == raft::outside::OutsideCluster::State::Running;
            followed.read();
            if (isRunning)
                return false;
            if (followed.hasFailed())
                addFailure(followed);
            job.hasFailed = job.hasFailed || followed.hasFailed();
            job.clusters.pop_front();
        }
        if (job.outcome == Program::Outcome::TestFailed && !std::exchange(job.hasFailed, true))
            m_groups.add({}, {{}, job.ending.split(u'\n')}, false);
        m_finished += job.outcome ? 1U : 0U;
        m_failed += job.outcome && job.hasFailed ? 1U : 0U;
        return job.outcome.has_value();
    }

    void addFailure(FollowedCluster& followed)
    {
        FailureGroups::Group& group = m_groups.add(followed.cluster->title(), followed.diagnosis(), true);
        if (group.count > 1)
            return;
        group.record(followed.store);
        if (!m_arguments.show.quiet)
            printDiagnosis(m_terminal, group.diagnosis);
    }

    const OutsideArguments& m_arguments;
    Terminal m_terminal;
    std::optional<app::Progress> m_progress{std::in_place, Tr::tr("Runs")};
    std::list<Job> m_jobs;
    FailureGroups m_groups;
    std::set<QString> m_noticed;
    std::uint64_t m_finished = 0, m_failed = 0;
    QTimer m_tick;
};

} // namespace

int repeatOutside(const OutsideArguments& arguments)
{
    watchForInterrupt();
    return RepeatedRuns(arguments).run();
}

} // namespace cli
