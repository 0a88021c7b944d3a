# SPDX-License-Identifier: MIT
raftarium_library(raftcore_consensus
  SOURCES
    append.cpp
    assertions.cpp
    changedlines.cpp
    commitment.cpp
    configuration.cpp
    durability.cpp
    election.cpp
    leadership.cpp
    membership.cpp
    prevote.cpp
    reads.cpp
    recoveryquorum.cpp
    rejoining.cpp
    snapshots.cpp
    entry.cpp
    log.cpp
    message.cpp
    observation.cpp
    packetid.cpp
    persistence.cpp
    proposals.cpp
    raft.cpp
    replication.cpp
    rulebook.cpp
    snapshot.cpp
    types.cpp
    why.cpp
  LINK )
# Its assertions are on in every build: they cost next to nothing, the tests run what is shipped, and a node that
# contradicts itself had better crash, which Raft can bear, than go on.
target_compile_options(raftcore_consensus PRIVATE -UNDEBUG)
raftarium_link_runtime(raftcore_consensus)
