// SPDX-License-Identifier: MIT
#include "raftcore/cluster/loadedstate.h"

#include "raftcore/node/keyvaluemachine.h"
#include "raftcore/node/replica/nodeevents.h"
#include "raftcore/node/replica/snapshotcodec.h"

namespace raft::cluster {

std::optional<trace::StateLoaded> loadedState(const Snapshot& snapshot, const Log& log)
{
    KeyValueMachine machine;
    return stateEvent(snapshot, log, machine);
}

SnapshotPtr snapshotOf(const trace::StateLoaded& state, Term term, std::uint64_t hash)
{
    std::vector<StateChange> contents;
    for (const trace::KeyChange& pair : state.contents)
        contents.push_back({pair.key, pair.value});
    SessionTable sessions;
    KeyValueMachine machine;
    if (!sessions.restore(state.sessions) || !machine.load(contents))
        return nullptr;
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->index = state.index;
    snapshot->term = term;
    snapshot->configuration = state.configuration;
    snapshot->configurationIndex = state.configurationIndex;
    snapshot->stateHash = hash;
    snapshot->data = encodeState(machine, sessions);
    snapshot->crc = crc32(snapshot->data);
    return snapshot;
}

} // namespace raft::cluster
