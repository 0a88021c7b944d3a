// SPDX-License-Identifier: MIT
#pragma once

#include "raftcore/cluster/clustercore.h"
#include "raftcore/cluster/live/livecluster.h"
#include "raftcore/cluster/live/liveworld.h"
#include "raftcore/cluster/pacedengine.h"
#include "raftcore/cluster/packets/deliveries.h"
#include "raftcore/storage/clusterdirectory.h"

namespace raft::cluster {

// What LiveCluster is on its own thread: the core, driven by the wall clock, with sockets and disks around it.
class LiveEngine final : public PacedEngine {
public:
    struct Parts {
        LiveOptions options;
        std::vector<NodeId> nodes;
        std::shared_ptr<storage::ClusterDirectory> directory; // null: disks in memory
        std::shared_ptr<trace::TraceStore> store;
        std::vector<std::unique_ptr<EventObserver>> observers;
        PublishedClock* clock = nullptr;
        Signals signalled;
        std::shared_ptr<RefusalCounters> refusals = std::make_shared<RefusalCounters>();
        std::shared_ptr<storage::Opening> opening = std::make_shared<storage::Opening>(); // for whoever waits in begin()
    };

    explicit LiveEngine(Parts parts);
    ~LiveEngine() override;

    // Opens sockets and disks and starts the nodes; `ready` is called when they run, or with what failed.
    void begin(std::function<void(Result<Ok>)> ready);
    static wire::CodecOptions codecOptions(const Parts& parts);

private:
    Time now() const override { return m_core.now(); }
    std::optional<Time> nextTime() const override { return m_core.nextTime(); }
    bool handleNext() override { return m_core.handleNext(); }
    void moveTo(Time time) override { m_core.moveTo(time); }
    Result<Ok> carryOut(const Command& command) override;
    std::optional<PacketFacts> nextDelivery() override { return cluster::nextDelivery(m_core); }
    std::optional<PacketFacts> factsOf(PacketId id) override { return cluster::factsOf(m_core, id); }
    bool isReady() const override { return !m_ready; }
    std::optional<Wall> attend() override;
    bool isOpening() const override { return m_core.isOpening(); }
    bool isSettled() const override { return !m_world.isCarrying() && !m_core.isWriting() && !m_core.isOpening(); }

    void post(Item item);
    Time arrival();
    Result<std::unique_ptr<storage::Disk>> makeDisk(const NodeId& node);
    bool replacesDisk(const NodeId& node);
    void replaceDisk(const NodeId& node);
    void startNodes();
    void noteDisks();
    static bool isKept(const Command& command);
    void keep();

    Parts m_parts;
    Recorder m_recorder;
    LiveWorld m_world;
    ClusterCore m_core;
    Time m_lastArrival{};
    std::function<void(Result<Ok>)> m_ready; // until the first disks are open
    std::vector<item::DiskOpened> m_firstDisks;
    std::vector<NodeId> m_lostDisks; // likewise
};

} // namespace raft::cluster
