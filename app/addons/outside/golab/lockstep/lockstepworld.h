// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/golab/lockstep/lockstep.h"
#include "app/addons/outside/golab/lockstep/pilotlink.h"
#include "app/addons/outside/golab/tapreader.h"
#include "app/addons/outside/host/observedworld.h"

#include <atomic>

namespace raft::outside {

// A lab's Raft as the nodes of a Lab. It is the host of the tap's reports, and the adapter of the core's decisions.
//
// The program stops only where it switches goroutines, so its clock may be a little ahead of the core's. An order then
// takes effect at that switch, however often the program was stopped before. Nothing that is recorded may depend on
// those stops, because a fork or another speed has different ones.
class LockstepWorld final : public cluster::RunningProgram, private ClusterHost, private Adapter {
public:
    LockstepWorld(const LabBuild& build, Options options, const trace::Header& header,
                  const LockstepListener& listener);

    cluster::World& world() override { return m_world; }
    void attach(cluster::ClusterCore& core, cluster::Recorder& recorder) override;
    void advance(Time until) override;
    void recordStacks() override;
    [[nodiscard]] bool hasEnded() const override { return m_hasEnded; }
    [[nodiscard]] std::string failure() const override { return m_hasEnded ? m_failure : std::string(); }
    [[nodiscard]] std::string output() const override { return m_link.output(); }

private:
    void giveOrders();
    void order(const NodeId& node, PilotLink::Order order);
    void read(const PilotLink::Report& report);
    void end(const PilotLink::Report& report);

    void setTime(Time /*time*/) override {
    } // All lines of a report have the time at which the program stopped.
    void notice(const QString& text) override;
    void up(const NodeId& node) override { m_world.up(node); }
    void down(const NodeId& node, const QString& /*problem*/) override { m_world.down(node, why::Unknown{}); }
    void witness(const NodeId& node, trace::Witnessed seen) override;
    trace::Deriver& facts() override { return m_world.facts(); }
    PacketId watch(const NodeId& from, const NodeId& to, Message message, Verdict verdict) override;
    void settle(PacketId id, std::optional<LossCause> loss) override { m_world.settle(id, loss); }
    void showCuts(const std::vector<trace::Fault>& cuts) override { m_world.showCuts(cuts); }
    void answer(std::uint64_t request, const Answer& answer) override { m_world.answer(request, answer); }

    Result<Ok> launch() override { return Ok{}; } // The constructor has started the process.
    void start(const NodeId& node) override { order(node, {"start"}); }
    void kill(const NodeId& node) override;
    void ask(const NodeId& node, std::uint64_t request, const std::string& command) override;

    Options m_options;
    std::function<void(const QString&)> m_notice;
    PilotLink m_link;
    ObservedWorld m_world;
    TapReader m_reader;
    cluster::ClusterCore* m_core = nullptr;
    cluster::Recorder* m_recorder = nullptr;
    std::vector<std::function<void(Adapter&)>> m_calls;
    std::set<NodeId> m_paused; // as far as the program has been told
    std::set<QString> m_noticed;
    std::optional<Time> m_diedAt;
    std::string m_failure; // is not written once m_hasEnded is set
    std::atomic<bool> m_hasEnded = false;
};

} // namespace raft::outside
