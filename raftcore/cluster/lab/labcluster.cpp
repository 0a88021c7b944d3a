// SPDX-License-Identifier: MIT
#include "raftcore/cluster/lab/labcluster.h"

#include "raftcore/cluster/breakpointdesk.h"
#include "raftcore/cluster/lab/labprogram.h"
#include "raftcore/cluster/lab/rebuild.h"
#include "raftcore/cluster/pacedengine.h"
#include "raftcore/cluster/packets/deliveries.h"
#include "raftcore/cluster/servernode.h"

#include <QThread>

#include <atomic>
#include <future>
#include <limits>

namespace raft::cluster {

namespace {

// What LabCluster is on its own thread.
class LabEngine final : public PacedEngine {
public:
    LabEngine(std::unique_ptr<Lab> lab, const LabCluster::Pace& pace, PublishedClock* clock, const std::atomic<std::uint64_t>& limit,
              Signals signals_)
        : PacedEngine(pace.rate, LabCluster::fastest, clock, std::move(signals_)), m_lab(std::move(lab)), m_limit(limit),
          m_rate(pace.rate)
    {
        if (m_lab->steps() == 0)
            m_lab->runUntil(m_lab->now()); // the nodes come up
        if (pace.from > m_lab->now()) { // what is due at that very instant is still to come
            m_lab->runUntil(pace.from - Duration(1));
            m_lab->moveTo(pace.from);
        }
        m_lab->setWatcher([this](const trace::Event& event) { watch(event); });
        m_lab->world().setFailed([this](const NodeId& node, const std::string& error) {
            signalled().failed(QString::fromStdString(node.toString() + ": " + error));
        });
        for (const NodeId& id : m_lab->core().nodeIds()) {
            if (const ServerNode* node = m_lab->core().node(id); node && node->isUp())
                noteTerm(node->term());
        }
        strideByFrames();
        m_hasToldEnd = hasEnded();
        if (!pace.paused && !m_hasToldEnd)
            resumeClock();
        publish(true);
        wakeSoon();
    }
    ~LabEngine() override { m_lab->setWatcher({}); }

    const Lab& lab() const { return *m_lab; }
    void dropPlan() { m_lab->dropPlan(); }
    void runTo(Time time)
    {
        if (!isPaused() || time <= now())
            return;
        m_lab->runUntil(time);
        publish(false);
        wakeSoon(); // tells that the trace has grown
    }

private:
    // The playhead trails the clock by a frame. What a program does must be in the trace before the playhead gets there.
    void strideByFrames()
    {
        constexpr double halfFrameUs = 8'000;
        m_lab->setStride(std::clamp(Duration(static_cast<std::int64_t>(m_rate * halfFrameUs)), Duration(1), Lab::longestStride));
    }
    bool hasEnded() const { return m_lab->program() != nullptr && m_lab->program()->hasEnded(); }
    std::optional<Wall> attend() override
    {
        if (!hasEnded())
            return std::nullopt;
        if (!isPaused())
            execute(command::Pause{});
        if (!std::exchange(m_hasToldEnd, true))
            signalled().failed(QString::fromStdString(m_lab->program()->failure()));
        return std::nullopt;
    }

    Time now() const override { return m_lab->now(); }
    std::optional<Time> nextTime() const override { return m_lab->nextTime(); }
    bool isOpening() const override { return m_lab->core().isOpening(); }
    bool handleNext() override
    {
        m_lab->step();
        if (hasEnded())
            wakeSoon();
        return m_lab->gaveInput();
    }
    void moveTo(Time time) override { m_lab->moveTo(time); }
    std::optional<PacketFacts> nextDelivery() override
    {
        if (m_lab->nextTime() != m_lab->core().nextTime())
            return std::nullopt; // something that was planned comes first
        return cluster::nextDelivery(m_lab->core());
    }
    std::optional<PacketFacts> factsOf(PacketId id) override { return cluster::factsOf(m_lab->core(), id); }
    bool mayGoOn() const override { return m_lab->trace()->size() < m_limit.load(std::memory_order_relaxed); }
    Result<Ok> carryOut(const Command& command) override
    {
        if (const auto* set = std::get_if<command::SetRate>(&command))
            m_rate = set->rate;
        if (std::holds_alternative<command::Step>(command))
            m_lab->setStride(Lab::longestStride);
        else if (!isPaused())
            strideByFrames();
        return isOfTheClock(command) ? Result<Ok>(Ok{}) : m_lab->give(command);
    }

    std::unique_ptr<Lab> m_lab;
    const std::atomic<std::uint64_t>& m_limit; // of the trace, while somebody looks at it
    double m_rate;
    bool m_hasToldEnd = false;
};

} // namespace

class LabCluster::Impl {
public:
    LabOptions options;
    bool isRebuilt = false;
    const RunningProgram* program = nullptr; // the engine's Lab owns it
    std::shared_ptr<trace::TraceStore> store;
    PublishedClock clock;
    std::atomic<std::uint64_t> limit{std::numeric_limits<std::uint64_t>::max()};
    QThread thread;
    QObject context; // lives on the thread; what is to be done there is done through it
    std::unique_ptr<LabEngine> engine;

    // Done on the cluster's thread; waits for it.
    template <class Do>
    void callAndWait(Do&& act)
    {
        std::promise<void> done;
        QMetaObject::invokeMethod(
            &context,
            [&done, &act] {
                act();
                done.set_value();
            },
            Qt::QueuedConnection);
        done.get_future().wait();
    }
};

Result<std::unique_ptr<LabCluster>> LabCluster::create(LabOptions options, Pace pace, Observers observers)
{
    if (const Result<Ok> sound = checkLab(options); !sound)
        return sound.error();
    return adopt(std::make_unique<Lab>(std::move(options), std::move(observers)), pace);
}

std::unique_ptr<LabCluster> LabCluster::adopt(std::unique_ptr<Lab> lab, Pace pace)
{
    auto impl = std::make_unique<Impl>();
    impl->options = lab->options();
    impl->isRebuilt = lab->isRebuilt();
    impl->program = lab->program();
    impl->store = lab->trace();
    auto cluster = std::unique_ptr<LabCluster>(new LabCluster(std::move(impl)));
    Impl& own = *cluster->m_impl;
    own.thread.setObjectName(QStringLiteral("lab"));
    own.context.moveToThread(&own.thread);
    own.thread.start();
    LabCluster* self = cluster.get();
    auto* desk = new BreakpointDesk(self);
    PacedEngine::Signals signalled{[self] { Q_EMIT self->grown(); }, [self] { Q_EMIT self->clockChanged(); },
                                   [self](const QString& why) { Q_EMIT self->commandRefused(why); },
                                   [self](const QString& why) { Q_EMIT self->failed(why); }};
    own.callAndWait([&] {
        own.engine = std::make_unique<LabEngine>(std::move(lab), pace, &own.clock, own.limit, std::move(signalled));
        own.engine->watchFor(desk);
    });
    return cluster;
}

LabCluster::LabCluster(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

LabCluster::~LabCluster()
{
    m_impl->callAndWait([this] { m_impl->engine.reset(); });
    m_impl->thread.quit();
    m_impl->thread.wait();
}

std::shared_ptr<const trace::TraceStore> LabCluster::trace() const { return m_impl->store; }
ClockReading LabCluster::clock() const { return m_impl->clock.read(WallDriver::now()); }
void LabCluster::runTo(Time time)
{
    QMetaObject::invokeMethod(
        &m_impl->context,
        [this, time] {
            if (m_impl->engine)
                m_impl->engine->runTo(time);
        },
        Qt::QueuedConnection);
}

void LabCluster::watched(std::uint64_t n) { m_impl->limit.store(n + lead, std::memory_order_relaxed); }
const LabOptions& LabCluster::options() const { return m_impl->options; }
bool LabCluster::isRebuilt() const { return m_impl->isRebuilt; }

QStringList LabCluster::failures() const
{
    const QString failure = m_impl->program ? QString::fromStdString(m_impl->program->failure()) : QString();
    return failure.isEmpty() ? QStringList() : QStringList{failure};
}

QString LabCluster::unsupported(const Command& command) const
{
    return m_impl->program ? QString::fromStdString(m_impl->options.program->unsupported(command)) : QString();
}

QString LabCluster::output(const NodeId& /*node*/) const
{
    return m_impl->program ? QString::fromStdString(m_impl->program->output()) : QString();
}

void LabCluster::submit(Command command)
{
    QMetaObject::invokeMethod(
        &m_impl->context,
        [this, command = std::move(command)] {
            if (m_impl->engine)
                m_impl->engine->execute(command);
        },
        Qt::QueuedConnection);
}

void LabCluster::submitAction(const std::vector<Command>& commands)
{
    const auto execute = [this, commands] {
        if (m_impl->engine)
            m_impl->engine->executeAll(asOneAction(commands, m_impl->store->size() + 1));
    };
    QMetaObject::invokeMethod(&m_impl->context, execute, Qt::QueuedConnection);
}

void LabCluster::waitForCommands() const
{
    m_impl->callAndWait([] { });
}

std::vector<Planned> LabCluster::schedule() const
{
    std::vector<Planned> schedule;
    m_impl->callAndWait([&] { schedule = m_impl->engine->lab().schedule(); });
    return schedule;
}

void LabCluster::dropPlan()
{
    m_impl->callAndWait([&] { m_impl->engine->dropPlan(); });
}

std::unique_ptr<Lab> LabCluster::fork(std::uint64_t n, Observers observers,
                                      const std::function<bool(double)>& progress) const
{
    if (m_impl->isRebuilt)
        return rebuildLab(*m_impl->store, n, std::move(observers), progress).lab;
    return forkLab(m_impl->options, schedule(), n, std::move(observers), progress);
}

} // namespace raft::cluster
