// SPDX-License-Identifier: MIT
#include "app/addons/outside/cli/followedcluster.h"

#include "app/addons/outside/diagnosis/failure.h"
#include "app/cli/commandfiles.h"
#include "app/cli/summary.h"
#include "raftcore/analysis/index/indexer.h"

namespace cli {

FollowedCluster::FollowedCluster(std::unique_ptr<raft::outside::OutsideCluster> taken)
    : cluster(std::move(taken))
    , store(cluster->trace())
    , state(store->header())
{ }

void FollowedCluster::read(const std::function<void(const raft::trace::Event&)>& visit)
{
    store->forEach(state.n + 1, store->size(), [&](const raft::trace::Event& event) {
        state.apply(event);
        if (visit)
            visit(event);
        return true;
    });
    addon::diagnosis::readAhead(m_memory, *store, state.n);
}

bool FollowedCluster::hasFailed() const
{
    return hasBug(state) || cluster->state() == raft::outside::OutsideCluster::State::Failed;
}

Diagnosis FollowedCluster::diagnosis()
{
    // The diagnosis reads the trace itself, so it needs no index of the events.
    const raft::index::Indexer empty(store->header());
    return diagnose(state, std::max(state.t, cluster->clock().now), *store, empty.index(), &m_memory);
}

Diagnosis diagnoseEnded(const raft::trace::TraceStore& run)
{
    raft::trace::ClusterState state(run.header());
    run.forEach(1, run.size(), [&](const raft::trace::Event& event) {
        state.apply(event);
        return true;
    });
    const raft::index::Indexer empty(run.header());
    ui::why::Memory memory;
    return diagnose(state, state.t, run, empty.index(), &memory);
}

QString unusedRecordingName(QString title)
{
    title.removeIf([](QChar c) { return !c.isLetterOrNumber() && c != u'-'; });
    return unusedName(title, QStringLiteral(".raftlog.gz"));
}

} // namespace cli
