# SPDX-License-Identifier: MIT
# The repository itself: who may use whom, what every file carries, how ./run and ./test behave.

get_target_property(qt_includes Qt6::Core INTERFACE_INCLUDE_DIRECTORIES)
list(FILTER qt_includes EXCLUDE REGEX "/QtCore$|/mkspecs/") # the folder above all modules is left

function(repository_test name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "NEEDS")
  add_test(NAME repository-${name} COMMAND Python3::Interpreter -B ${arg_UNPARSED_ARGUMENTS})
  test_needs(repository-${name} ${arg_NEEDS})
  set_tests_properties(repository-${name} PROPERTIES TIMEOUT 180)
endfunction()

repository_test(rules ${CMAKE_CURRENT_SOURCE_DIR}/repository_rules.py ${PROJECT_SOURCE_DIR} ${qt_includes})
repository_test(rules-have-teeth ${CMAKE_CURRENT_SOURCE_DIR}/repository_rules_test.py)
repository_test(scenario-schema ${CMAKE_CURRENT_SOURCE_DIR}/scenario_schema.py ${PROJECT_SOURCE_DIR})
repository_test(documented-tests ${CMAKE_CURRENT_SOURCE_DIR}/documented_tests.py ${PROJECT_SOURCE_DIR})
repository_test(scripts ${CMAKE_CURRENT_SOURCE_DIR}/scripts_test.py)
repository_test(other-systems ${CMAKE_CURRENT_SOURCE_DIR}/other_systems_test.py ${RAFTARIUM_RAPIDJSON})
if(NOT RAFTARIUM_SANITIZE)
  repository_test(workflows ${CMAKE_CURRENT_SOURCE_DIR}/workflows_test.py $<TARGET_FILE_DIR:raftarium-cli> Workflows
    NEEDS raftarium raftarium-cli)
  repository_test(site ${CMAKE_CURRENT_SOURCE_DIR}/workflows_test.py $<TARGET_FILE_DIR:raftarium-cli> Site NEEDS raftarium-cli)
  set_tests_properties(repository-site PROPERTIES LABELS page)
  repository_test(macos ${CMAKE_CURRENT_SOURCE_DIR}/compile_for_macos.py ${CMAKE_BINARY_DIR})
  set_tests_properties(repository-macos PROPERTIES LABELS "long;systems" TIMEOUT 3600 RESOURCE_LOCK conda-forge)
  repository_test(parts ${CMAKE_CURRENT_SOURCE_DIR}/parts_test.py ${CMAKE_BINARY_DIR} ${CMAKE_CTEST_COMMAND})
  repository_test(lint-has-teeth ${CMAKE_CURRENT_SOURCE_DIR}/lint_test.py)
  add_custom_command(OUTPUT ${CMAKE_BINARY_DIR}/mocs.stamp COMMAND ${CMAKE_COMMAND} -E touch ${CMAKE_BINARY_DIR}/mocs.stamp)
  add_custom_target(mocs ALL DEPENDS ${CMAKE_BINARY_DIR}/mocs.stamp)
  add_dependencies(mocs raftarium_mocs)
  # It starts first and has the lowest priority, so it uses the cores while other tests wait for their timers.
  add_test(NAME repository-lint COMMAND nice -n 19 ${Python3_EXECUTABLE} -B .ci/lint.py ${CMAKE_BINARY_DIR})
  set_tests_properties(repository-lint PROPERTIES WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} COST 1000 TIMEOUT 5400)
  add_test(NAME repository-lint-long COMMAND nice -n 19 ${Python3_EXECUTABLE} -B .ci/lint.py --deep ${CMAKE_BINARY_DIR})
  set_tests_properties(repository-lint-long PROPERTIES WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} LABELS "long;analyzer;lint" COST 1000 TIMEOUT 3600)
  set_tests_properties(repository-lint repository-lint-long PROPERTIES RESOURCE_LOCK lint REQUIRED_FILES ${CMAKE_BINARY_DIR}/mocs.stamp)
  set_tests_properties(repository-lint repository-lint-has-teeth PROPERTIES LABELS lint)
endif()
repository_test(cli-links-no-widgets ${CMAKE_CURRENT_SOURCE_DIR}/linked_libraries.py
  $<TARGET_FILE:raftarium-cli> Core Network NEEDS raftarium-cli)
