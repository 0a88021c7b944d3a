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
    install(DIRECTORY ${PROJECT_SOURCE_DIR}/raftcore/${library} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/raftarium/raftcore
      FILES_MATCHING PATTERN "*.h")
  endforeach()
  install(EXPORT ${export} NAMESPACE Raftarium:: DESTINATION ${package_directory})
endfunction()

export_libraries(RaftariumConsensus consensus)
if(TARGET raftcore_node)
  export_libraries(RaftariumNode platform text files wire storage network trace node cluster)
  install(FILES cmake/FindB2.cmake DESTINATION ${package_directory})
  install(FILES packaging/LICENSE.rapidjson DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/libraftarium-dev)
endif()

write_basic_package_version_file(RaftariumConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES packaging/RaftariumConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/RaftariumConfigVersion.cmake
  DESTINATION ${package_directory})
install(DIRECTORY examples/embedding DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/raftarium/examples)
