// SPDX-License-Identifier: MIT
#include "raftcore/cluster/live/livecluster.h"

#include "raftcore/cluster/breakpointdesk.h"
#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/datacentercheck.h"
#include "raftcore/cluster/live/liveengine.h"
#include "raftcore/cluster/live/livesettings.h"
#include "raftcore/platform/process.h"
#include "raftcore/storage/messages.h"

#include <QDateTime>
#include <QPointer>
#include <QRandomGenerator>
#include <QThread>

#include <future>

namespace raft::cluster {

namespace {

Result<Ok> check(const LiveOptions& options)
{
    if (const Result<Ok> sound = checkOptions(options); !sound)
        return sound;
    if (!(options.rate >= PacedClock::slowest && options.rate <= PacedClock::fastest))
        return text::badRate(PacedClock::slowest, PacedClock::fastest);
    if (!options.listen.isLoopback() && options.key.isEmpty())
        return text::needsKey(options.listen.toString().toStdString());
    // What is sent to "any" address comes back from another one, and datagrams are taken from known addresses only.
    for (const auto any : {QHostAddress::Any, QHostAddress::AnyIPv4, QHostAddress::AnyIPv6}) {
        if (options.listen == QHostAddress(any))
            return text::needsOwnAddress(options.listen.toString().toStdString());
    }
    return Ok{};
}

// Qt aborts if a new thread finds no descriptor, so this is checked before any node starts.
Result<Ok> makeRoomFor(std::size_t nodes)
{
    // A node has its sockets, its database files, their OpenFiles and its disk's thread. The window and the switch need the rest.
    constexpr std::size_t filesPerNode = 12, otherFiles = 48;
    const std::size_t needed = nodes * filesPerNode + otherFiles, limit = platform::allowMoreOpenFiles();
    if (needed > limit)
        return text::tooFewFiles(needed, limit);
    return Ok{};
}

trace::Header headerOf(const LiveOptions& options, const std::vector<NodeId>& nodes,
                       const std::vector<NodeId>& founders, std::string cluster)
{
    trace::Header header = headerOf(trace::Mode::Live, options, nodes, founders, std::move(cluster));
    header.started = QDateTime::currentDateTimeUtc().toString(Qt::ISODate).toStdString();
    return header;
}

storage::ClusterDirectory::Made openDirectory(const LiveOptions& options, const std::vector<NodeId>& nodes)
{
    if (options.directory.isEmpty())
        return storage::ClusterDirectory::makeTemporary(nodes, settingsOf(options, options.rules, nodes));
    return storage::ClusterDirectory::openOrMake(options.directory, nodes, settingsOf(options, options.rules, nodes));
}

} // namespace

class LiveCluster::Impl {
public:
    LiveOptions options;
    std::shared_ptr<storage::ClusterDirectory> directory;
    std::shared_ptr<trace::TraceStore> store;
    PublishedClock clock;
    std::shared_ptr<RefusalCounters> refusals = std::make_shared<RefusalCounters>();
    QThread thread;
    QObject context; // lives on the thread; what is to be done there is done through it
    std::unique_ptr<LiveEngine> engine;
    std::unique_ptr<QThread> saving;
    std::mutex savingMutex;
    QStringList failures;
    mutable std::mutex failuresMutex;
};

Result<std::unique_ptr<LiveCluster>> LiveCluster::create(LiveOptions options,
                                                         std::vector<std::unique_ptr<EventObserver>> observers,
                                                         const Progress& progress)
{
    if (const Result<Ok> fair = check(options); !fair)
        return fair.error();
    if (const Result<Ok> room = makeRoomFor(options.nodes); !room)
        return room.error();
    if (options.seed == 0)
        options.seed = 1 + QRandomGenerator::system()->generate64() % (Term::limit - 1);
    auto impl = std::make_unique<Impl>();
    std::vector<NodeId> nodes = numberedNodes(options.nodes);
    std::string cluster = clusterName(options.seed);
    std::vector<NodeId> founders = nodes;
    if (options.durable) {
        auto made = openDirectory(options, nodes);
        if (!made)
            return made.error();
        impl->directory = std::move(made.value());
        nodes = impl->directory->manifest().nodes;
        cluster = impl->directory->manifest().clusterId;
        options.nodes = nodes.size();
        founders = foundersOf(impl->directory->manifest().settings, nodes);
        takeSettings(impl->directory->manifest().settings, options);
        QJsonObject settings = impl->directory->manifest().settings;
        keepSettings(options, options.rules, settings);
        keepElectionsByHand(options.electionsByHand, settings);
        if (options.dataCenters.isEmpty())
            options.dataCenters = dataCentersOf(settings);
        const auto centers = checkDataCenters(options.dataCenters, nodes);
        if (!centers)
            return centers.error();
        keepDataCenters(*centers, settings);
        if (settings != impl->directory->manifest().settings) { // a rule more is off
            if (const auto kept = impl->directory->update(nodes, std::move(settings)); !kept)
                return kept.error();
        }
    }
    if (const Result<Ok> room = makeRoomFor(nodes.size()); !room) // A directory may hold more nodes.
        return room.error();
    impl->options = options;
    impl->store = std::make_shared<trace::TraceStore>(headerOf(options, nodes, founders, std::move(cluster)), options.trace);
    auto live = std::unique_ptr<LiveCluster>(new LiveCluster(std::move(impl)));
    if (const Result<Ok> begun = live->begin(std::move(nodes), std::move(observers), progress); !begun)
        return begun.error();
    return live;
}

LiveCluster::LiveCluster(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

namespace {

// A share for reading the logs and one for the nodes that take them over; each knows its length once it is found.
double shareOf(const storage::Opening& opening)
{
    const double entries = static_cast<double>(std::max<std::uint64_t>(1, opening.entries));
    return (static_cast<double>(opening.read) + static_cast<double>(opening.taken)) / (2 * entries);
}

} // namespace

Result<Ok> LiveCluster::begin(std::vector<NodeId> nodes, std::vector<std::unique_ptr<EventObserver>> observers, const Progress& progress)
{
    m_impl->thread.setObjectName(QStringLiteral("cluster"));
    m_impl->context.moveToThread(&m_impl->thread);
    m_impl->thread.start();
    auto* desk = new BreakpointDesk(this);
    std::promise<Result<Ok>> begun;
    LiveEngine::Parts parts{m_impl->options,
                            std::move(nodes),
                            m_impl->directory,
                            m_impl->store,
                            std::move(observers),
                            &m_impl->clock,
                            {[this] { Q_EMIT grown(); }, [this] { Q_EMIT clockChanged(); },
                             [this](const QString& why) { Q_EMIT commandRefused(why); },
                             [this](const QString& why) { fail(why); }},
                            m_impl->refusals};
    const std::shared_ptr<storage::Opening> opening = parts.opening;
    QMetaObject::invokeMethod(
        &m_impl->context,
        [this, desk, &begun, parts = std::make_shared<LiveEngine::Parts>(std::move(parts))] {
            m_impl->engine = std::make_unique<LiveEngine>(std::move(*parts));
            m_impl->engine->watchFor(desk);
            m_impl->engine->begin([&begun](Result<Ok> result) { begun.set_value(std::move(result)); });
        },
        Qt::QueuedConnection);
    std::future<Result<Ok>> result = begun.get_future();
    constexpr auto often = std::chrono::milliseconds(50);
    do {
        opening->isCancelled = progress && !progress(shareOf(*opening));
    } while (!opening->isCancelled && result.wait_for(often) == std::future_status::timeout);
    const Result<Ok> started = result.get();
    return opening->isCancelled ? storage::message::openingCancelled() : started; // it may have been there already
}

void LiveCluster::waitUntilSaved()
{
    const std::lock_guard lock(m_impl->savingMutex);
    if (m_impl->saving)
        m_impl->saving->wait();
}

LiveCluster::~LiveCluster()
{
    waitUntilSaved();
    QMetaObject::invokeMethod(
        &m_impl->context,
        [this] {
            waitUntilSaved(); // it may have begun just now
            m_impl->engine.reset();
            m_impl->thread.quit();
        },
        Qt::QueuedConnection);
    m_impl->thread.wait();
}

void LiveCluster::fail(const QString& why)
{
    constexpr qsizetype mostFailures = 100;
    {
        const std::lock_guard lock(m_impl->failuresMutex);
        if (m_impl->failures.size() < mostFailures)
            m_impl->failures.append(why);
    }
    Q_EMIT failed(why);
}

QStringList LiveCluster::failures() const
{
    const std::lock_guard lock(m_impl->failuresMutex);
    return m_impl->failures;
}

Refusals LiveCluster::refusals() const { return m_impl->refusals->read(); }
std::shared_ptr<const trace::TraceStore> LiveCluster::trace() const { return m_impl->store; }
ClockReading LiveCluster::clock() const { return m_impl->clock.read(WallDriver::now()); }
const LiveOptions& LiveCluster::options() const { return m_impl->options; }

QString LiveCluster::directory() const
{
    return m_impl->directory ? m_impl->directory->path() : QString();
}

bool LiveCluster::isTemporary() const { return m_impl->directory && m_impl->directory->isTemporary(); }

void LiveCluster::submit(Command command)
{
    QMetaObject::invokeMethod(
        &m_impl->context,
        [this, command = std::move(command)] {
            if (m_impl->engine)
                m_impl->engine->execute(command);
        },
        Qt::QueuedConnection);
}

void LiveCluster::submitAction(const std::vector<Command>& commands)
{
    const auto execute = [this, commands] {
        if (m_impl->engine)
            m_impl->engine->executeAll(asOneAction(commands, m_impl->store->size() + 1));
    };
    QMetaObject::invokeMethod(&m_impl->context, execute, Qt::QueuedConnection);
}

void LiveCluster::waitForCommands() const
{
    std::promise<void> done;
    QMetaObject::invokeMethod(&m_impl->context, [&done] { done.set_value(); }, Qt::QueuedConnection);
    done.get_future().wait();
}

void LiveCluster::saveTo(const QString& path, std::function<void(Result<Ok>)> done, Progress progress)
{
    QMetaObject::invokeMethod(
        &m_impl->context,
        [this, path, done = std::move(done), progress = std::move(progress)] {
            if (!m_impl->directory)
                return done(text::notOnDisk());
            const std::lock_guard lock(m_impl->savingMutex);
            if (m_impl->saving)
                m_impl->saving->wait(); // one after another
            // A temporary cluster moves to where it was saved; one that has a place of its own stays there.
            const auto mode = m_impl->directory->isTemporary() ? storage::SaveMode::GoOnThere
                                                               : storage::SaveMode::KeepAsCopy;
            m_impl->saving.reset(QThread::create([this, path, mode, done, progress] {
                bool goesOn = true;
                const auto tell = [&](std::uint64_t copied, std::uint64_t total) {
                    if (progress && total > 0)
                        goesOn = progress(static_cast<double>(copied) / static_cast<double>(total));
                };
                Result<Ok> saved = m_impl->directory->saveTo(path, mode, tell, [&goesOn] { return !goesOn; });
                QMetaObject::invokeMethod(
                    &m_impl->context, [done, saved = std::move(saved)] { done(saved); }, Qt::QueuedConnection);
            }));
            m_impl->saving->start();
        },
        Qt::QueuedConnection);
}

} // namespace raft::cluster
