# SPDX-License-Identifier: MIT
# Installs what find_package(Raftarium) needs. The core is exported by itself, so that it can be used without Qt.
include(CMakePackageConfigHelpers)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME libraftarium-dev)
set(package_directory ${CMAKE_INSTALL_LIBDIR}/cmake/Raftarium)

function(export_libraries export)
  foreach(library ${ARGN})
    set_target_properties(raftcore_${library} PROPERTIES EXPORT_NAME ${library})
    if(TARGET engine_${library})
      install(TARGETS engine_${library} EXPORT ${export} ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}/raftarium)
    endif()
    install(TARGETS raftcore_${library} EXPORT ${export}
      ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR}/raftarium INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium)
  endforeach()
  install(EXPORT ${export} NAMESPACE Raftarium:: DESTINATION ${package_directory})
endfunction()

# The public headers are those of the table in docs/reference/embedding.md. The test packaging-library compares them.
export_libraries(RaftariumConsensus consensus)
set(public_headers consensus/raft.h)
if(TARGET raftcore_node)
  export_libraries(RaftariumNode platform text files wire storage network trace node cluster)
  list(APPEND public_headers
    node/client.h node/clientsession.h node/raftnode.h node/nodeoptions.h node/request.h node/admin.h
    node/statemachine.h node/keyvaluemachine.h
    cluster/lab/lab.h cluster/commands/command.h
    trace/event.h trace/store.h trace/history.h trace/clusterstate.h trace/leadership.h)
  install(FILES cmake/FindB2.cmake DESTINATION ${package_directory})
  install(FILES packaging/LICENSE.rapidjson DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/libraftarium-dev)
endif()
list(TRANSFORM public_headers PREPEND raftcore/)
install(SCRIPT packaging/headers.cmake
  CODE "raftarium_install_headers([[${PROJECT_SOURCE_DIR}]] [[${CMAKE_INSTALL_INCLUDEDIR}/raftarium]] ${public_headers})")

write_basic_package_version_file(RaftariumConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES packaging/RaftariumConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/RaftariumConfigVersion.cmake
  DESTINATION ${package_directory})
install(DIRECTORY examples/embedding DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/raftarium/examples)
