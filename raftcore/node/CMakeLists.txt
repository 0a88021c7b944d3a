# SPDX-License-Identifier: MIT
raftarium_library(raftcore_node
  ENGINE
    keyvaluemachine.cpp
    replica/committedlog.cpp replica/committedlogsnapshots.cpp replica/logarchive.cpp replica/nodeevents.cpp
    replica/replica.cpp replica/replicasnapshots.cpp replica/sessiontable.cpp replica/snapshotcodec.cpp
    requests/conditions.cpp requests/forwardresults.cpp requests/outcomes.cpp requests/ranges.cpp requests/requests.cpp
    clients/fetching.cpp clients/forwarding.cpp clients/inquiries.cpp clients/ordering.cpp clients/ownrequests.cpp
    clients/ownresults.cpp clients/reminders.cpp clients/resending.cpp
    followers/forwardedrequests.cpp followers/forwardhistory.cpp followers/recentbatches.cpp followers/turns.cpp
  SOURCES
    embedded/embeddednode.cpp embedded/embeddednodehost.cpp embedded/feed.cpp embedded/noderecorder.cpp
    embedded/subscriptions.cpp embedded/udpnode.cpp peers/addressbook.cpp peers/fragments.cpp peers/keepalive.cpp
    peers/loghistory.cpp peers/marks.cpp peers/peers.cpp peers/peershistories.cpp peers/peersreceiving.cpp peers/roster.cpp
    peers/sendwindow.cpp raftnode.cpp
  COLD_SOURCES
    embedded/embeddednodefile.cpp embedded/userkey.cpp operations/administrator.cpp operations/administratorleading.cpp
    operations/adminorder.cpp operations/health.cpp operations/machinechoice.cpp operations/newcluster.cpp
    operations/operatorlog.cpp
  LINK raftcore_consensus raftcore_wire raftcore_storage raftcore_network raftcore_trace Qt6::Core Qt6::Network)
