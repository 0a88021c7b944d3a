// SPDX-License-Identifier: MIT
#pragma once

#include "app/addons/outside/golab/tapreader.h"
#include "app/addons/outside/golab/virtual/testrunner.h"
#include "app/addons/outside/host/run.h"

namespace raft::outside {

// Makes a TestRun of what the shim reports in virtual time. It trusts the shim's clock, and needs no other.
class TestRecorder final : private ClusterHost {
public:
    TestRecorder(TestRun& run, const Options& options, const Program::Observers& observers,
                 bool seesPersister);

    void read(QByteArrayView line);
    void conclude(BlockingRun::End end);

private:
    using State = OutsideCluster::State;

    void beginCluster(const QJsonObject& hello);
    void endCluster();

    void setTime(Time time) override;
    void notice(const QString& text) override { m_result.notices << text; }
    void up(const NodeId& node) override { m_run->up(node); }
    void down(const NodeId& node, const QString&) override { m_run->down(node, why::Killed{}); }
    void witness(const NodeId& node, trace::Witnessed seen) override;
    trace::Deriver& facts() override { return m_run->facts(); }
    PacketId watch(const NodeId& from, const NodeId& to, Message message, Verdict) override;
    void settle(PacketId id, std::optional<LossCause> loss) override { m_run->settle(id, loss); }
    void showCuts(const std::vector<trace::Fault>& cuts) override { m_run->showCuts(cuts); }
    void answer(std::uint64_t, const Answer&) override { } // only play mode has clients

    TestRun& m_result;
    const Options& m_options;
    const Program::Observers& m_observers;
    bool m_seesPersister;
    std::optional<TapReader> m_reader;
    std::unique_ptr<Run> m_run;
    std::shared_ptr<trace::TraceStore> m_store;
    Time m_began{};
    std::optional<Time> m_lostAt;
    std::optional<State> m_state; // as the shim gave it
    bool m_hasFailed = false;     // a cluster has
    bool m_isUnsafe = false;      // no delay excuses that failure
};

} // namespace raft::outside
