# SPDX-License-Identifier: MIT
raftarium_library(raftcore_cluster
  ENGINE
    breakpoint.cpp clientcommands.cpp clustercommands.cpp clustercore.cpp commands/command.cpp commands/commandcodec.cpp
    commands/commandfields.cpp commands/commandtexts.cpp commands/commandverbs.cpp commands/faultverbs.cpp
    commands/nearestname.cpp commands/verbs.cpp coresetup.cpp datacentercheck.cpp diskfaults.cpp faultlist.cpp
    faulttiming.cpp lab/changedrun.cpp lab/checkpoints.cpp lab/commandlog.cpp lab/lab.cpp lab/labdisk.cpp lab/labworld.cpp
    lab/reenactor.cpp lab/reenactorinputs.cpp lab/replay.cpp lab/replaytexts.cpp linkcommands.cpp loadedstate.cpp
    lostdisks.cpp membercommands.cpp movecommand.cpp nodefaults.cpp packets/deliveries.cpp packets/linkfaultcheck.cpp
    packets/packetorder.cpp packets/packetrules.cpp packets/selectors.cpp recorder.cpp servernode.cpp settingcommands.cpp
  SOURCES
    breakpointdesk.cpp cluster.h lab/labcluster.cpp lab/labfiles.cpp live/livecluster.cpp live/liveengine.cpp
    live/livesettings.cpp live/liveworld.cpp live/walldriver.cpp pacedengine.cpp
  LINK raftcore_node raftcore_storage raftcore_network raftcore_wire raftcore_trace Qt6::Core Qt6::Network)
