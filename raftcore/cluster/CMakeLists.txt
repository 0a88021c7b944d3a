# SPDX-License-Identifier: MIT
raftarium_library(raftcore_cluster
  SOURCES
    breakpoint.cpp breakpoint.h
    breakpointdesk.cpp breakpointdesk.h
    clientbook.h
    clientcommands.cpp
    clock.h
    cluster.h
    clustercommands.cpp
    clustercore.cpp clustercore.h
    coresetup.cpp coresetup.h
    diskchange.h
    diskfaults.cpp
    faultlist.cpp faultlist.h
    faulttiming.cpp
    item.h
    linkcommands.cpp
    loadedstate.cpp loadedstate.h
    lostdisks.cpp
    localclock.h
    membercommands.cpp
    nodefaults.cpp
    pacedengine.cpp pacedengine.h
    publishedclock.h
    recorder.cpp recorder.h
    refusals.h
    scheduler.h
    servername.h
    servernode.cpp servernode.h
    settingcommands.cpp
    world.h
    commands/command.cpp commands/command.h
    commands/commandcodec.cpp commands/commandcodec.h
    commands/commandfields.cpp commands/commandfields.h
    commands/commandtexts.cpp commands/commandtexts.h
    commands/nearestname.cpp
    commands/nodefields.h
    commands/verbs.cpp commands/verbs.h commands/commandverbs.cpp commands/faultverbs.cpp
    lab/lab.cpp lab/lab.h
    lab/labcluster.cpp lab/labcluster.h
    lab/labdisk.cpp lab/labdisk.h
    lab/labworld.cpp lab/labworld.h
    lab/ledworld.h
    lab/planned.h
    lab/rebuild.h
    lab/reenactor.cpp lab/reenactor.h
    lab/reenactorinputs.cpp
    lab/replay.cpp lab/replay.h
    lab/replaytexts.cpp lab/replaytexts.h
    live/livecluster.cpp live/livecluster.h
    live/liveengine.cpp live/liveengine.h
    live/livesettings.cpp live/livesettings.h
    live/liveworld.cpp live/liveworld.h
    live/walldriver.cpp live/walldriver.h
    packets/deliveries.cpp packets/deliveries.h
    packets/endedpackets.h
    packets/linkfaultcheck.cpp packets/linkfaultcheck.h
    packets/packetorder.cpp packets/packetorder.h
    packets/packetrules.cpp packets/packetrules.h
    packets/selectors.cpp packets/selectors.h
  LINK raftcore_node raftcore_storage raftcore_network raftcore_wire raftcore_trace Qt6::Core Qt6::Network)
