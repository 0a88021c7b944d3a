# SPDX-License-Identifier: MIT
# Installs what find_package(Raftarium) needs. The core is exported by itself, so that it can be used without Qt.
include(CMakePackageConfigHelpers)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME libraftarium-dev)
set(package_directory ${CMAKE_INSTALL_LIBDIR}/cmake/Raftarium)

# Installs a library with these headers. The test packaging-library checks that they are the public headers of
# docs/reference/embedding.md, and all that those include.
function(export_library export target name)
  list(TRANSFORM ARGN PREPEND ${PROJECT_SOURCE_DIR}/raftcore/)
  target_sources(${target} INTERFACE FILE_SET HEADERS BASE_DIRS ${PROJECT_SOURCE_DIR} FILES ${ARGN})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  install(TARGETS ${target} EXPORT ${export} ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}/raftarium
    FILE_SET HEADERS DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium)
endfunction()

export_library(RaftariumConsensus raftcore_consensus consensus
  consensus/configuration.h consensus/durability.h consensus/entry.h consensus/fields.h consensus/log.h consensus/message.h
  consensus/observation.h consensus/oldbehaviors.h consensus/raft.h consensus/roles.h consensus/rulebook.h
  consensus/sealed.h consensus/snapshot.h consensus/tuning.h consensus/types.h consensus/why.h consensus/why/clients.h
  consensus/why/elections.h consensus/why/members.h consensus/why/processes.h consensus/why/replication.h)
install(EXPORT RaftariumConsensus NAMESPACE Raftarium:: DESTINATION ${package_directory})
if(TARGET unit_node)
  export_library(RaftariumNode unit_node node
    consensus/initialleader.h consensus/packetid.h consensus/result.h
    network/linkconditions.h network/network.h network/packetrule.h network/udpport.h
    node/admin.h node/client.h node/clients/ownrequests.h node/clientsession.h node/followers/forwardedrequests.h
    node/followers/forwardhistory.h node/followers/recentbatches.h node/keyvaluemachine.h node/nodeoptions.h node/raftnode.h
    node/replica/committedlog.h node/replica/logarchive.h node/replica/replica.h node/replica/replicaoptions.h
    node/replica/sessiontable.h node/replica/snapshotcodec.h node/replicahost.h node/request.h node/requests/openrequest.h
    node/requests/replicapart.h node/requests/requests.h node/statemachine.h
    trace/clusterstate.h trace/datacenters.h trace/event.h trace/fault.h trace/header.h trace/history.h trace/keyvalues.h
    trace/known.h trace/leadership.h trace/linkfaults.h trace/nodefaults.h trace/store.h)
  export_library(RaftariumNode unit_cluster cluster
    cluster/clientbook.h cluster/clock.h cluster/clustercore.h cluster/commands/command.h cluster/coresetup.h
    cluster/diskchange.h cluster/eventobserver.h cluster/faultlist.h cluster/item.h cluster/lab/lab.h cluster/lab/labdisk.h
    cluster/lab/labworld.h cluster/lab/planned.h cluster/localclock.h cluster/packets/endedpackets.h cluster/recorder.h
    cluster/scheduler.h cluster/servernode.h cluster/world.h)
  install(TARGETS raftcore_platform unit_node_cold EXPORT RaftariumNode
    ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}/raftarium)
  install(EXPORT RaftariumNode NAMESPACE Raftarium:: DESTINATION ${package_directory})
  install(FILES cmake/FindB2.cmake DESTINATION ${package_directory})
  install(FILES packaging/LICENSE.rapidjson DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/libraftarium-dev)
endif()

write_basic_package_version_file(RaftariumConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES packaging/RaftariumConfig.cmake cmake/RaftariumCompiler.cmake ${CMAKE_CURRENT_BINARY_DIR}/RaftariumConfigVersion.cmake
  DESTINATION ${package_directory})
install(DIRECTORY examples/embedding DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/raftarium/examples)
