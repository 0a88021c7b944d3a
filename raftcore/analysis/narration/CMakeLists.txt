# SPDX-License-Identifier: MIT
raftarium_library(raftcore_narration
  ENGINE
    actioneffects.cpp citationtext.cpp changedlines.cpp commandtext.cpp datacenterwords.cpp decision.cpp decisionchecks.cpp electionwords.cpp faultgroups.cpp faulttext.cpp focus.cpp folding.cpp
    keymoments.cpp labels.cpp lognews.cpp logstrip.cpp logtimes.cpp lostwrites.cpp messagetext.cpp
    names.cpp narrator.cpp nodelabels.cpp pagereader.cpp quiz.cpp reasons.cpp rejectiontext.cpp repeats.cpp replication.cpp rules.cpp scene.cpp scenelabels.cpp settings.cpp sides.cpp stepquestion.cpp steps.cpp stepstory.cpp
    streamnarrator.cpp teller.cpp tellercluster.cpp tellerwitness.cpp text.cpp timerrace.cpp timing.cpp probetext.cpp useraction.cpp viewpoint.cpp violationtext.cpp votemarks.cpp votetable.cpp votetally.cpp votewords.cpp way.cpp
  LINK raftcore_index raftcore_observe raftcore_trace raftcore_wire)
