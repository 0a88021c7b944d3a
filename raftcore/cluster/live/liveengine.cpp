// SPDX-License-Identifier: MIT
#include "raftcore/cluster/live/liveengine.h"

#include "raftcore/cluster/commands/commandtexts.h"
#include "raftcore/cluster/live/livesettings.h"
#include "raftcore/network/coin.h"
#include "raftcore/storage/memorydisk.h"
#include "raftcore/storage/messages.h"

#include <algorithm>

namespace raft::cluster {

wire::CodecOptions LiveEngine::codecOptions(const Parts& parts)
{
    wire::CodecOptions options;
    options.cluster = parts.store->header().cluster;
    options.cookie = coinBelow(drawCoin(parts.options.seed, CoinStream::Cookie, 0, 0), Term::limit);
    if (!parts.options.key.isEmpty())
        options.key = parts.options.key;
    if (!parts.options.listen.isLoopback())
        options.maxDatagram = wire::networkDatagram;
    return options;
}

LiveEngine::LiveEngine(Parts parts)
    : PacedEngine(parts.options.rate, PacedClock::fastest, parts.clock, parts.signalled), m_parts(std::move(parts)),
      m_recorder(m_parts.store, std::move(m_parts.observers)),
      m_world(codecOptions(m_parts),
              {[this](Item item) { post(std::move(item)); },
               [this](const NodeId& node, WriteToken token) {
                   m_core.writeFinished(arrival(), node, token);
                   wakeSoon();
               },
               [this](PacketId id, LossCause cause) { m_core.losePacket(id, cause); },
               [this](PacketId id, const NodeId& from, const NodeId& to, LossCause cause) {
                   m_core.loseUnsent(id, from, to, cause);
               },
               [this](const NodeId& node, const std::string& error) {
                   signalled().failed(QString::fromStdString(node.toString() + ": " + error));
               },
               [this](const NodeId& node) { return makeDisk(node); },
               [this](const NodeId& node) { return replacesDisk(node); },
               [this](const QString& message) { signalled().failed(message); }},
              &WallDriver::now, m_parts.refusals),
      m_core(coreOptionsOf(m_parts.options, m_parts.store->header().configuration, m_parts.nodes, codecOptions(m_parts)),
             m_parts.nodes, m_world, m_recorder)
{
    m_core.recordOrder();
    m_recorder.setWatcher([this](const trace::Event& event) { watch(event); });
}

LiveEngine::~LiveEngine()
{
    const Time end = stamp();
    m_core.moveTo(std::min(end, m_core.nextTime().value_or(end)));
    m_core.shutDown();
    m_world.closeDisks();
}

// ---------------------------------------------------------------- coming up

void LiveEngine::begin(std::function<void(Result<Ok>)> ready)
{
    if (const auto opened = m_world.openSockets(m_parts.options.listen, m_parts.nodes); !opened)
        return ready(opened.error());
    m_ready = std::move(ready);
    for (const NodeId& id : m_parts.nodes) {
        if (m_parts.directory)
            m_world.setDisk(id, m_parts.directory->makeDisk(id, m_parts.opening));
        else
            m_world.setDisk(id, std::make_unique<storage::MemoryDisk>());
    }
    for (const NodeId& id : m_parts.nodes)
        m_world.openDisk(id);
}

// The directory knows the node before its first byte is written, so that it is there when the cluster is reopened.
Result<std::unique_ptr<storage::Disk>> LiveEngine::makeDisk(const NodeId& node)
{
    using Made = Result<std::unique_ptr<storage::Disk>>;
    if (!m_parts.directory)
        return Made(std::make_unique<storage::MemoryDisk>());
    std::vector<NodeId> nodes = m_parts.directory->manifest().nodes;
    nodes.push_back(node);
    if (const auto kept = m_parts.directory->update(std::move(nodes), m_parts.directory->manifest().settings); !kept)
        return kept.error();
    return Made(m_parts.directory->makeDisk(node));
}

// Whose files are gone has forgotten what it promised: it may not come up as if it were new.
bool LiveEngine::replacesDisk(const NodeId& node)
{
    if (!m_parts.directory || !m_parts.directory->hasLostDisk(node))
        return false;
    QMetaObject::invokeMethod(this, [this, node] { replaceDisk(node); }, Qt::QueuedConnection);
    return true;
}

// The trace tells it like a disk that a person has wiped.
void LiveEngine::replaceDisk(const NodeId& node)
{
    if (m_ready) {
        m_lostDisks.push_back(node);
        return startNodes();
    }
    catchUp();
    m_core.handle(Item(item::DiskOpened{node, storage::message::diskLost(m_parts.directory->databasePath(node))}));
    execute(command::Inflict{trace::fault::Wipe{node}});
    execute(command::StartNode{node});
}

// All nodes come up at the same instant, in the order of their names, whichever disk was first. Who has lost its disk
// follows: the others know who the members are.
void LiveEngine::startNodes()
{
    if (m_firstDisks.size() + m_lostDisks.size() < m_parts.nodes.size())
        return;
    noteDisks();
    std::sort(m_firstDisks.begin(), m_firstDisks.end(),
              [](const auto& a, const auto& b) { return a.node < b.node; });
    const bool isFresh = m_lostDisks.empty() && std::all_of(m_firstDisks.begin(), m_firstDisks.end(), [](const item::DiskOpened& opened) {
        return opened.contents && opened.contents->isNew;
    });
    if (!isFresh)
        m_core.unpin();
    for (const Command& command : firstCommands(m_parts.options.rules))
        (void)m_core.carryOut(command);
    if (m_parts.directory) {
        for (const Command& command : nodeSettingCommands(m_parts.directory->manifest().settings, m_parts.options))
            (void)m_core.carryOut(command);
    }
    const auto ready = std::exchange(m_ready, {});
    for (item::DiskOpened& opened : m_firstDisks) {
        if (m_parts.opening->isCancelled)
            return ready(storage::message::openingCancelled());
        const std::uint64_t entries = opened.contents ? opened.contents->restored.log.lastIndex().value() - opened.contents->restored.log.baseIndex().value() : 0;
        m_core.handle(Item(std::move(opened)));
        m_parts.opening->taken += entries;
    }
    m_firstDisks.clear();
    for (const NodeId& node : std::exchange(m_lostDisks, {}))
        execute(command::StartNode{node}); // which finds that out
    if (!m_parts.options.startPaused)
        resumeClock();
    publish(true);
    ready(Ok{});
    wakeSoon();
}

// ---------------------------------------------------------------- time

std::optional<Wall> LiveEngine::attend()
{
    m_world.readSwitch();
    return m_world.expireHops();
}

// The instant of a packet or a finished write. The backlog of a slow computer must not count as their delay: a leader
// would send each entry many times, just when time is scarce. So they wait a millisecond at most, which keeps the clock
// moving. They also keep their order when a late cluster sets its clock back.
Time LiveEngine::arrival()
{
    constexpr Duration longestWait{1'000};
    const Time time = stamp();
    if (isPaused())
        return time;
    m_lastArrival = std::max(m_lastArrival, std::min(time, nextTime().value_or(time) + longestWait));
    return m_lastArrival;
}

// Something has come in from outside. Nothing reaches a node but from the queue; only what decides a packet's fate
// or brings a node up does not wait while the clock stands.
void LiveEngine::post(Item item)
{
    if (m_ready) {
        if (auto* opened = std::get_if<item::DiskOpened>(&item)) {
            m_firstDisks.push_back(std::move(*opened));
            startNodes();
        }
        return;
    }
    if (std::holds_alternative<item::DiskOpened>(item))
        noteDisks();
    const bool isOfTheWorld = holdsAny<item::PacketAtNetwork, item::DiskOpened, item::DiskBroke>(item);
    if (isPaused() && isOfTheWorld) {
        m_core.handle(std::move(item));
    } else {
        m_core.add(arrival(), std::move(item));
    }
    wakeSoon();
}

Result<Ok> LiveEngine::carryOut(const Command& command)
{
    const Result<Ok> done = m_core.carryOut(command, !isPaused());
    if (done && isKept(command) && m_parts.directory)
        keep();
    return done;
}

// Timers, limits and rules: the cluster comes back with them when its directory is opened again.
bool LiveEngine::isKept(const Command& command)
{
    return holdsAny<command::Tune, command::SetRule, command::ChangeMembers, command::ElectionsByHand,
                    command::SetDataCenters>(command);
}

void LiveEngine::noteDisks()
{
    if (!m_parts.directory)
        return;
    if (const auto noted = m_parts.directory->noteDisks(); !noted)
        signalled().failed(QString::fromStdString(noted.error().message));
}

void LiveEngine::keep()
{
    const storage::Manifest& manifest = m_parts.directory->manifest();
    QJsonObject settings = manifest.settings;
    keepSettings(m_core.tuning(), m_core.rules(), settings);
    keepNodeSettings(m_core, settings);
    keepElectionsByHand(m_core.areElectionsByHand(), settings);
    keepDataCenters(m_core.dataCenters(), settings);
    if (!m_core.allowsAbstentions())
        keepNoAbstentions(settings);
    if (const auto kept = m_parts.directory->update(manifest.nodes, std::move(settings)); !kept)
        signalled().failed(QString::fromStdString(kept.error().message));
}

} // namespace raft::cluster
