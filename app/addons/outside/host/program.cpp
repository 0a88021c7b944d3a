// SPDX-License-Identifier: MIT
#include "app/addons/outside/host/program.h"

#include "app/addons/outside/host/child.h"
#include "app/addons/outside/host/run.h"
#include "app/addons/outside/host/supervisor.h"
#include "app/addons/outside/host/tr.h"
#include "raftcore/cluster/live/walldriver.h"
#include "raftcore/trace/observe/messages.h"
#include "raftcore/trace/observe/witness.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QPointer>
#include <QRandomGenerator>
#include <QThread>

#include <atomic>
#include <mutex>

namespace raft::outside {

namespace {

// What the engine's thread and the users of a cluster share.
struct Published {
    Options options;
    QString title;
    std::shared_ptr<trace::TraceStore> store;
    cluster::Wall origin = cluster::WallDriver::now();
    std::atomic<OutsideCluster::State> state{OutsideCluster::State::Running};
    std::atomic<Time> end{Time::max()};
    QPointer<OutsideCluster> view; // only on the Program's thread

    std::mutex mutex; // for the rest
    QStringList failures;
    std::map<NodeId, QString> outputs;
    std::function<void(cluster::Command)> submit; // empty after the end

    Time now() const
    {
        return std::min(std::chrono::duration_cast<Time>(cluster::WallDriver::now() - origin), end.load());
    }
};

class PublishedCluster final : public OutsideCluster {
public:
    explicit PublishedCluster(std::shared_ptr<Published> run) : m_run(std::move(run)) { m_run->view = this; }

    QString title() const override { return m_run->title; }
    State state() const override { return m_run->state; }
    std::shared_ptr<const trace::TraceStore> trace() const override { return m_run->store; }
    cluster::ClockReading clock() const override
    {
        return {m_run->now(), 1.0, state() != State::Running, false};
    }
    QString directory() const override { return {}; }
    bool controlsTime() const override { return false; }

    QString unsupported(const cluster::Command& command) const override
    {
        if (state() != State::Running)
            return OutsideText::tr("This run has ended.");
        if (m_run->options.isExam)
            return OutsideText::tr("The exam gives the commands.");
        if (const auto* heal = std::get_if<cluster::command::Heal>(&command);
            heal && heal->id >= trace::firstOutsideFault)
            return OutsideText::tr("The test injected this fault, and only the test can heal it.");
        return Program::unsupported(m_run->options, command);
    }

    void submit(cluster::Command command) override
    {
        if (const QString reason = unsupported(command); !reason.isEmpty()) {
            Q_EMIT commandRefused(reason);
            return;
        }
        const std::lock_guard lock(m_run->mutex);
        if (m_run->submit)
            m_run->submit(std::move(command));
    }

    QStringList failures() const override
    {
        const std::lock_guard lock(m_run->mutex);
        return m_run->failures;
    }

    QString output(const NodeId& node) const override
    {
        const std::lock_guard lock(m_run->mutex);
        return m_run->outputs[m_run->outputs.contains(node) ? node : NodeId()];
    }

private:
    std::shared_ptr<Published> m_run;
};

using Clusters = std::deque<std::unique_ptr<OutsideCluster>>;

// Lives on the Program's own thread, with the adapter and its processes.
class Engine final : public Host, private Pilot::Controls {
public:
    Engine(Program& program, Clusters& clusters, Options options, Program::Observers observers,
           std::shared_ptr<Pilot> pilot)
        : m_program(program)
        , m_clusters(clusters)
        , m_options(std::move(options))
        , m_observers(std::move(observers))
        , m_pilot(std::move(pilot))
    {
        constexpr int framePeriodMs = 8;
        m_announcer.setSingleShot(true);
        m_announcer.setInterval(framePeriodMs);
        m_announcer.callOnTimeout([this] { announce(); });
        if (!m_scratch.directory().isValid()) {
            finish(Program::Outcome::CouldNotRun,
                   OutsideText::tr("Cannot create a temporary directory: %1")
                       .arg(m_scratch.directory().errorString()));
            return;
        }
#ifdef _WIN32 // The adapter for etcd is not even built here.
        finish(Program::Outcome::CouldNotRun, QString::fromStdString(checkCanRunPrograms().error().message));
#else
        m_adapter = m_options.isVirtual && !m_options.play ? makeVirtualAdapter(*this, m_observers)
            : m_options.kind == Kind::Tap                  ? makeTapAdapter(*this)
            : m_options.kind == Kind::Exec                 ? makeExecAdapter(*this)
                                                           : makeEtcdAdapter(*this);
        if (const Result<Ok> launched = m_adapter->launch(); !launched)
            finish(Program::Outcome::CouldNotRun, QString::fromStdString(launched.error().message));
#endif
    }
    ~Engine() override { end(OutsideCluster::State::Ended); }

    const Options& options() const override { return m_options; }
    QString scratch() const override { return m_scratch.directory().path(); }
    trace::Deriver& facts() override { return current() != nullptr ? m_run->facts() : m_noFacts; }

    void begin(std::vector<NodeId> nodes, const QString& title, trace::KnownFacts more) override
    {
        end(OutsideCluster::State::Ended);
        if (m_isFinished)
            return;
        m_published = std::make_shared<Published>();
        m_published->options = m_options;
        m_published->title = m_options.title.isEmpty() ? title : m_options.title;
        m_published->store = std::make_shared<trace::TraceStore>(
            headerFor(m_options, std::move(nodes), m_published->title, more));
        m_reportedTime.reset();
        m_published->submit = [this, run = ++m_runs](cluster::Command command) {
            QMetaObject::invokeMethod(
                &m_driver,
                [this, run, given = std::move(command)] {
                    if (run == m_runs)
                        execute(given);
                },
                Qt::QueuedConnection);
        };
        const bool mayRestart = Program::unsupported(m_options, cluster::command::StartAll{}).isEmpty();
        m_run = std::make_unique<Run>(
            m_published->store, m_observers(), mayRestart,
            [this](std::function<void(Adapter&)> call) { m_calls.push_back(std::move(call)); });
        if (m_pilot)
            m_run->setPilot([this](Time now) { return m_pilot->steer(now, *m_published->store, *this); });
        m_isDisturbed.reset();
        m_driver.wakeSoon();
        offerCluster();
    }

    void publish(std::shared_ptr<trace::TraceStore> store, OutsideCluster::State state) override
    {
        m_published = std::make_shared<Published>();
        m_published->title = QString::fromStdString(store->header().cluster);
        m_published->end = store->lastTime();
        m_published->origin -= store->lastTime();
        m_published->store = std::move(store);
        m_published->state = state;
        offerCluster();
    }

    bool end(OutsideCluster::State state) override
    {
        if (!m_run)
            return false;
        if (current() == nullptr)
            state = m_pilot->result();
        m_published->end = m_published->now();
        const bool hasViolation = m_run->conclude();
        m_run.reset();
        m_calls.clear();
        {
            const std::lock_guard lock(m_published->mutex);
            m_published->submit = nullptr;
        }
        m_published->state = state;
        announce();
        tellCluster([](OutsideCluster& view) { Q_EMIT view.clockChanged(); });
        return hasViolation;
    }

    void finish(Program::Outcome outcome, const QString& text) override
    {
        if (std::exchange(m_isFinished, true))
            return;
        end(OutsideCluster::State::Ended);
        announce();
        m_driver.wakeSoon();
        tell([outcome, text](Program& program) { Q_EMIT program.finished(outcome, text); });
    }

    void notice(const QString& text) override
    {
        if (m_options.kind != Kind::Tap
            || m_noticed.insert(text.section(u'{', 0, 0)).second) // without a message's fields
            tell([text](Program& program) { Q_EMIT program.noticed(text); });
    }

    void print(const QString& line) override
    {
        constexpr qsizetype mostBacklog = 8 << 20, perLine = 64;
        if (*m_backlog > mostBacklog) {
            if (!std::exchange(m_hasSkipped, true))
                notice(OutsideText::tr(
                    "The program prints faster than its output can be shown. Some lines are left out."));
            return;
        }
        m_lines << line;
        m_linesSize += line.size() + perLine;
        *m_backlog += line.size() + perLine;
        m_driver.wakeSoon();
    }

    void setTime(Time time) override { m_reportedTime = time; }

    void witness(const NodeId& node, trace::Witnessed seen) override
    {
        if (Run* run = current())
            run->witness(node, std::move(seen));
    }

    void up(const NodeId& node) override
    {
        if (Run* run = current())
            run->up(node);
    }

    void down(const NodeId& node, const QString& problem) override
    {
        if (current() == nullptr)
            return;
        m_run->down(node, problem.isEmpty() ? Why(why::Killed{}) : Why(why::Unknown{}));
        if (problem.isEmpty())
            return;
        if (m_pilot) {
            // The last line of a traceback says what went wrong.
            const QStringList lines = problem.split(u'\n');
            const QString gist = lines.size() > 1 ? lines.first() + u' ' + lines.last().trimmed() : problem;
            witness({.what = std::string(trace::witness::failed),
                     .text = gist.toStdString(),
                     .detail = lines.mid(1).join(u'\n').toStdString()});
            end(OutsideCluster::State::Failed);
            return finish(Program::Outcome::TestFailed, problem);
        }
        tellCluster([problem, run = m_published](OutsideCluster& view) {
            {
                const std::lock_guard lock(run->mutex);
                run->failures << problem;
            }
            Q_EMIT view.failed(problem);
        });
    }

    void setOutput(const NodeId& node, const QString& tail) override
    {
        if (!m_published)
            return;
        const std::lock_guard lock(m_published->mutex);
        m_published->outputs[node] = tail;
    }

    void send(const NodeId& from, const NodeId& to, Message message, Verdict verdict) override
    {
        if (Run* run = current())
            run->send(from, to, std::move(message), std::move(verdict), false);
    }

    PacketId watch(const NodeId& from, const NodeId& to, Message message, Verdict verdict) override
    {
        return current() != nullptr ? m_run->send(from, to, std::move(message), std::move(verdict), true)
                                    : PacketId();
    }

    void settle(PacketId id, std::optional<LossCause> loss) override
    {
        if (Run* run = current())
            run->settle(id, loss);
    }

    void showCuts(const std::vector<trace::Fault>& cuts) override
    {
        if (Run* run = current())
            run->showCuts(cuts);
    }

    void submit(const cluster::Command& command) override
    {
        if (Run* run = current())
            (void)run->execute(command);
    }

    void answer(std::uint64_t request, const Answer& answer) override
    {
        if (Run* run = current())
            run->answer(request, answer);
    }

private:
    void offerCluster()
    {
        tell([clusters = &m_clusters, run = m_published](Program& program) {
            clusters->push_back(std::make_unique<PublishedCluster>(run));
            Q_EMIT program.clusterBegan();
        });
    }

    Result<Ok> give(const cluster::Command& command) override
    {
        const QString reason = Program::unsupported(m_options, command);
        return reason.isEmpty() ? m_run->execute(command) : Error{reason.toStdString()};
    }
    void witness(trace::Witnessed seen) override { m_run->witness(NodeId(), std::move(seen)); }
    void truncate(const NodeId& node, Index from) override { m_run->facts().truncate(node, from); }

    // The run, brought up to the present; null between clusters, and once its pilot has ended it.
    Run* current()
    {
        if (m_run) {
            m_run->advance(std::min(m_published->now(), m_reportedTime.value_or(Time::max())));
            m_driver.wakeSoon();
        }
        return m_run && !m_run->isOver() ? m_run.get() : nullptr;
    }

    void execute(const cluster::Command& command)
    {
        m_reportedTime.reset();
        if (const Result<Ok> done = current() != nullptr ? m_run->execute(command) : Ok{}; !done)
            tellCluster([reason = QString::fromStdString(done.error().message)](OutsideCluster& view) {
                Q_EMIT view.commandRefused(reason);
            });
    }

    void wake()
    {
        if (m_isFinished)
            return m_adapter.reset();
        if (!m_announcer.isActive())
            m_announcer.start();
        if (!m_run)
            return;
        // Time stands until something is due, because a program may yet report what happened earlier.
        if (const Time now = m_published->now(); m_pilot || m_run->nextTime().value_or(Time::max()) <= now)
            m_run->advance(now);
        if (m_run->isOver())
            return finish(Program::Outcome::Done, {});
        const std::optional<Time> next = m_run->nextTime();
        m_driver.wakeAt(next ? std::optional(m_published->origin + *next) : std::nullopt);
        if (const bool isDisturbed = m_run->isDisturbed();
            std::exchange(m_isDisturbed, isDisturbed) != isDisturbed)
            m_adapter->setDisturbed(isDisturbed);
        for (const auto& call : std::exchange(m_calls, {}))
            call(*m_adapter);
    }

    void announce()
    {
        if (m_published)
            tellCluster([](OutsideCluster& view) { Q_EMIT view.grown(); });
        if (m_lines.isEmpty())
            return;
        tell([lines = std::exchange(m_lines, {}), size = std::exchange(m_linesSize, 0),
              backlog = m_backlog](Program& program) {
            for (const QString& line : lines)
                Q_EMIT program.printed(line);
            *backlog -= size;
        });
    }

    void tell(std::function<void(Program&)> call)
    {
        QMetaObject::invokeMethod(
            &m_program, [program = &m_program, queued = std::move(call)] { queued(*program); },
            Qt::QueuedConnection);
    }

    void tellCluster(std::function<void(OutsideCluster&)> call)
    {
        tell([run = m_published, queued = std::move(call)](Program&) {
            if (run->view)
                queued(*run->view);
        });
    }

    Program& m_program;
    Clusters& m_clusters;
    Options m_options;
    Program::Observers m_observers;
    std::shared_ptr<Pilot> m_pilot;
    Scratch m_scratch;
    cluster::WallDriver m_driver{[this] { wake(); }};
    QTimer m_announcer;
    std::shared_ptr<Published> m_published;
    std::unique_ptr<Run> m_run;
    trace::Deriver m_noFacts{{}, [](const NodeId&, const trace::EventBody&) { }};
    std::uint64_t m_runs = 0;
    std::vector<std::function<void(Adapter&)>> m_calls;
    std::optional<bool> m_isDisturbed;
    std::optional<Time> m_reportedTime;
    std::set<QString> m_noticed;
    QStringList m_lines;
    qsizetype m_linesSize = 0;
    std::shared_ptr<std::atomic<qsizetype>> m_backlog = std::make_shared<std::atomic<qsizetype>>(0);
    bool m_hasSkipped = false, m_isFinished = false;
    std::unique_ptr<Adapter> m_adapter;
};

} // namespace

trace::Header headerFor(const Options& options, std::vector<NodeId> nodes, const QString& title,
                        trace::KnownFacts more)
{
    using enum trace::Known;
    for (const trace::Known fact : {Terms, Roles, Votes, Messages, Logs, Commits, Faults})
        more.add(fact);
    if (options.kind != Kind::Tap || options.play)
        more.add(Clients);
    more.add(options.kind == Kind::Tap ? Handling : Results); // A lab's Raft has no state machine.
    if (options.kind != Kind::Etcd)
        more.add(Replies);
    const char* format = options.kind == Kind::Tap ? "tap" : options.kind == Kind::Exec ? "exec" : "etcd";
    trace::Header header = trace::observedHeader(format, std::move(nodes), more);
    header.cluster = title.toStdString();
    header.started = QDateTime::currentDateTimeUtc().toString(Qt::ISODate).toStdString();
    header.seed = options.seed != 0 ? options.seed : QRandomGenerator::system()->generate();
    header.delay = options.delay;
    header.jitter = options.jitter;
    return header;
}

class Program::Impl final : public QThread {
public:
    Clusters clusters;
    std::function<std::unique_ptr<Host>()> makeEngine;

    void run() override
    {
        const std::unique_ptr<Host> engine = makeEngine();
        exec();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall); // the commands given before stop()
    }
};

Program::Program(Options options, Observers observers, std::shared_ptr<Pilot> pilot, QObject* parent)
    : QObject(parent)
    , m_impl(std::make_unique<Impl>())
{
    m_impl->makeEngine = [this, wanted = std::move(options), make = std::move(observers),
                          steering = std::move(pilot)] {
        return std::make_unique<Engine>(*this, m_impl->clusters, wanted, make, steering);
    };
    m_impl->setObjectName(QStringLiteral("outside"));
    m_impl->start();
}

Program::~Program()
{
    stop();
}

void Program::stop()
{
    blockSignals(true);
    m_impl->quit();
    m_impl->wait();
}

std::unique_ptr<OutsideCluster> Program::takeCluster()
{
    if (m_impl->clusters.empty())
        return nullptr;
    std::unique_ptr<OutsideCluster> oldest = std::move(m_impl->clusters.front());
    m_impl->clusters.pop_front();
    return oldest;
}

} // namespace raft::outside
