# SPDX-License-Identifier: MIT
raftarium_library(raftcore_narration
  ENGINE
    focus.cpp folding.cpp labels.cpp logstrip.cpp lostwrites.cpp names.cpp narrator.cpp nodelabels.cpp repeats.cpp
    replication.cpp scene.cpp scenelabels.cpp sides.cpp steps.cpp streamnarrator.cpp text.cpp timerrace.cpp viewpoint.cpp
    votemarks.cpp votetable.cpp votetally.cpp
  COLD_ENGINE
    actioneffects.cpp changedlines.cpp citationtext.cpp commandtext.cpp datacenterwords.cpp decision.cpp decisionchecks.cpp
    electionwords.cpp faultgroups.cpp faulttext.cpp keymoments.cpp lognews.cpp logtimes.cpp messagetext.cpp pagereader.cpp
    probetext.cpp quiz.cpp reasons.cpp rejectiontext.cpp rules.cpp settings.cpp stepquestion.cpp stepstory.cpp teller.cpp
    tellercluster.cpp tellerwitness.cpp timing.cpp useraction.cpp violationtext.cpp votewords.cpp way.cpp
  LINK raftcore_index raftcore_observe raftcore_trace raftcore_wire)
