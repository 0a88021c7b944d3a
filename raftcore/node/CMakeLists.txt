# SPDX-License-Identifier: MIT
raftarium_library(raftcore_node
  SOURCES
    addressbook.cpp addressbook.h
    admin.h
    administrator.cpp administrator.h
    bytes.h
    client.h
    clientsession.h
    forwardhistory.cpp forwardhistory.h
    forwarding.cpp
    fragments.cpp fragments.h
    keepalive.cpp keepalive.h
    keyvaluemachine.cpp keyvaluemachine.h
    nodeevents.cpp nodeevents.h
    nodeoptions.h
    noderecorder.cpp noderecorder.h
    ownresults.cpp
    raftnode.cpp raftnode.h
    replica.cpp replica.h
    replicahost.h
    replicasnapshots.cpp
    request.h
    requests.cpp
    roster.cpp roster.h
    sessiontable.cpp sessiontable.h
    snapshotcodec.cpp snapshotcodec.h
    statemachine.h
    subscriptions.cpp subscriptions.h
    udpnode.cpp udpnode.h
    udpnodepeers.cpp
  LINK raftcore_consensus raftcore_wire raftcore_storage raftcore_network raftcore_trace Qt6::Core Qt6::Network)
