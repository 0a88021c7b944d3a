# SPDX-License-Identifier: MIT
raftarium_library(raftcore_node
  ENGINE
    committedlog.cpp committedlogsnapshots.cpp conditions.cpp logarchive.cpp ranges.cpp
    forwardhistory.cpp forwarding.cpp keyvaluemachine.cpp nodeevents.cpp ownresults.cpp replica.cpp
    replicasnapshots.cpp requests.cpp resending.cpp sessiontable.cpp snapshotcodec.cpp
  SOURCES
    addressbook.cpp administrator.cpp administratorleading.cpp adminorder.cpp embeddednode.cpp embeddednodehost.cpp
    fragments.cpp health.cpp keepalive.cpp loghistory.cpp machinechoice.cpp marks.cpp newcluster.cpp noderecorder.cpp
    operatorlog.cpp peers.cpp peershistories.cpp peersreceiving.cpp raftnode.cpp readerthreads.cpp roster.cpp
    sendwindow.cpp subscriptions.cpp udpnode.cpp userkey.cpp
  LINK raftcore_consensus raftcore_wire raftcore_storage raftcore_network raftcore_trace Qt6::Core Qt6::Network)
