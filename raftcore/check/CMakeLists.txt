# SPDX-License-Identifier: MIT
raftarium_library(raftcore_check
  SOURCES
    assumptions.cpp assumptions.h
    chosenlog.cpp chosenlog.h
    clientcheck.cpp clientcheck.h
    commitcheck.cpp commitcheck.h
    determinism.cpp determinism.h
    durations.h
    electioncheck.cpp electioncheck.h
    entryhash.cpp entryhash.h
    history.cpp history.h
    intervalset.cpp intervalset.h
    lifecheck.cpp lifecheck.h
    linearitycheck.cpp linearitycheck.h
    linearizability.cpp linearizability.h
    liveness.cpp liveness.h
    logcheck.cpp logcheck.h
    logmirror.cpp logmirror.h
    membershipcheck.cpp membershipcheck.h
    messagecheck.cpp messagecheck.h
    observedmonitor.cpp observedmonitor.h
    operation.cpp operation.h
    packetledger.cpp packetledger.h
    readcheck.cpp readcheck.h
    recoverywatch.cpp recoverywatch.h
    reporter.cpp reporter.h
    requestbook.cpp requestbook.h
    safetymonitor.cpp safetymonitor.h
    seenentries.cpp seenentries.h
    snapshotcheck.cpp snapshotcheck.h
    standstillwatch.cpp standstillwatch.h
    statistics.h
    verdict.cpp verdict.h
    world.cpp world.h
  LINK raftcore_trace raftcore_index) # the index only for statistics.h and durations.h
