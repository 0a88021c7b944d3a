// SPDX-License-Identifier: MIT
// Runs a lab's tests many times, several at once, and groups the failures by their diagnosis.
#include "app/cli/interrupt.h"
#include "app/cli/outside/followedcluster.h"
#include "app/cli/outside/outsiderun.h"
#include "app/cli/tr.h"
#include "app/support/console.h"
#include "app/support/progress.h"
#include "raftcore/trace/file.h"

#include <QEventLoop>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>

#include <future>
#include <list>

namespace cli {

namespace {

struct FailureGroup {
    QString code;
    std::uint64_t count = 0;
    QStringList tests{};
    Diagnosis diagnosis{}; // of its first failure, which is the one that is recorded
    QString recording{};
    std::future<raft::Result<raft::Ok>> saving{};
};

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
        for (FailureGroup& group : m_groups) {
            if (const auto saved = group.saving.valid() ? group.saving.get() : raft::Ok{}; !saved) {
                Terminal::problem(QString::fromStdString(saved.error().message));
                group.recording.clear();
            }
        }
        if (code != 0 && m_finished == 0)
            return code;
        std::ranges::stable_sort(m_groups, std::greater(), &FailureGroup::count);
        m_terminal.isJson() ? printJson() : printTable();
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
        Job& job = m_jobs.emplace_back(Job{std::make_unique<Program>(m_arguments.program, outsideMonitors)});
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
        if (job.outcome == Program::Outcome::TestFailed && !std::exchange(job.hasFailed, true)) {
            FailureGroup& group = groupOf(QStringLiteral("outside-a-cluster"));
            group.diagnosis.lines = job.ending.split(u'\n');
        }
        m_finished += job.outcome ? 1U : 0U;
        m_failed += job.outcome && job.hasFailed ? 1U : 0U;
        return job.outcome.has_value();
    }

    FailureGroup& groupOf(const QString& code)
    {
        const auto found = std::ranges::find(m_groups, code, &FailureGroup::code);
        FailureGroup& group = found != m_groups.end() ? *found : m_groups.emplace_back(FailureGroup{code});
        ++group.count;
        return group;
    }

    void addFailure(FollowedCluster& followed)
    {
        Diagnosis diagnosis = followed.diagnosis();
        const QString test = followed.cluster->title();
        FailureGroup& group =
            groupOf(diagnosis.findings.empty() ? QStringLiteral("unexplained")
                                               : QString::fromStdString(diagnosis.findings.front().code));
        if (!group.tests.contains(test))
            group.tests << test;
        if (group.count > 1)
            return;
        group.diagnosis = std::move(diagnosis);
        group.recording = unusedRecordingName(test + u'-' + group.code);
        group.saving =
            std::async(std::launch::async, [path = group.recording.toStdString(), store = followed.store] {
                return raft::trace::saveFile(path, *store);
            });
        if (!m_arguments.show.quiet)
            printDiagnosis(m_terminal, group.diagnosis);
    }

    void printTable()
    {
        m_terminal.line({});
        m_terminal.line(Tr::tr("Runs: %1, failed: %2.").arg(m_finished).arg(m_failed));
        qsizetype width = 0;
        for (const FailureGroup& group : m_groups)
            width = std::max(width, group.code.size());
        for (const FailureGroup& group : m_groups) {
            const auto& findings = group.diagnosis.findings;
            m_terminal.line(app::console::oneLine(QStringLiteral("%1  %2  %3  %4")
                                                      .arg(QString::number(group.count).rightJustified(6),
                                                           group.code.leftJustified(width),
                                                           group.tests.join(u", "), group.recording)));
            m_terminal.line(QStringLiteral("        ")
                            + app::console::oneLine(findings.empty()
                                                        ? group.diagnosis.lines.value(0)
                                                        : QString(findings.front().text.capitalized())));
        }
    }

    void printJson() const
    {
        QJsonArray groups;
        for (const FailureGroup& group : m_groups)
            groups.append(QJsonObject{
                {QStringLiteral("code"), group.code},
                {QStringLiteral("count"), static_cast<qint64>(group.count)},
                {QStringLiteral("tests"), QJsonArray::fromStringList(group.tests)},
                {QStringLiteral("recording"), group.recording.isEmpty() ? QJsonValue() : group.recording},
                {QStringLiteral("verdict"), group.diagnosis.lines.value(0)},
                {QStringLiteral("findings"), findingsJson(group.diagnosis.findings)}});
        const QJsonObject all{{QStringLiteral("runs"), static_cast<qint64>(m_finished)},
                              {QStringLiteral("failed"), static_cast<qint64>(m_failed)},
                              {QStringLiteral("groups"), groups}};
        app::console::printJson(QJsonDocument(all).toJson().toStdString());
    }

    const OutsideArguments& m_arguments;
    Terminal m_terminal;
    std::optional<app::Progress> m_progress{std::in_place, Tr::tr("Runs")};
    std::list<Job> m_jobs;
    std::vector<FailureGroup> m_groups;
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
