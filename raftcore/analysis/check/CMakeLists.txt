# SPDX-License-Identifier: MIT
raftarium_library(raftcore_check
  ENGINE
    answercheck.cpp applycheck.cpp assumptions.cpp chosenlog.cpp clientcheck.cpp commitcheck.cpp crosscheck.cpp electioncheck.cpp
    entryhash.cpp history.cpp intervalset.cpp lifecheck.cpp linearitycheck.cpp linearizability.cpp liveness.cpp logcheck.cpp
    logmirror.cpp membershipcheck.cpp messagecheck.cpp observedmonitor.cpp operation.cpp ordercheck.cpp packetledger.cpp
    probedcluster.cpp readcheck.cpp recoverywatch.cpp replymatcher.cpp reporter.cpp requestbook.cpp safetymonitor.cpp seenentries.cpp snapshotcheck.cpp
    standstillwatch.cpp verdict.cpp world.cpp
  LINK raftcore_trace raftcore_observe)
