# SPDX-License-Identifier: MIT
raftarium_test(tst_observed SOURCES host/tst_observed.cpp LINK addon_outside raftcore_check raftcore_narration LABELS outside)
raftarium_test(tst_lockstep SOURCES golab/tst_lockstep.cpp LINK addon_outside addon_diagnosis raftcore_scenario
  LABELS outside go TIMEOUT 300)
raftarium_test(tst_misreading SOURCES golab/tst_misreading.cpp LINK addon_exam LABELS outside go TIMEOUT 900)
add_test(NAME tst_misreading_long COMMAND ${tst_misreading_command})
set_tests_properties(tst_misreading_long PROPERTIES TIMEOUT 3600 LABELS "long;labs;go"
  ENVIRONMENT "RAFTARIUM_ALL_VARIANTS=1;QTEST_FUNCTION_TIMEOUT=3600000")
test_needs(tst_misreading_long test_tools)
add_subdirectory(diagnosis)
add_subdirectory(etcd)

# To run one by hand, in this folder: python3 -m golab.virtual PATH/TO/raftarium-cli [TEST…]
# CTest gives a folder's labels only to tests without a WORKING_DIRECTORY, so these name the label tools themselves.
function(outside_test name module)
  add_test(NAME outside_${name} COMMAND python3 -B -m ${module} $<TARGET_FILE:raftarium-cli>
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(outside_${name} PROPERTIES TIMEOUT 900 LABELS "outside;tools;go" COST 40)
  test_needs(outside_${name} raftarium-cli)
endfunction()
outside_test(tap golab.tap)
outside_test(exec maelstrom.nodes)
set_tests_properties(outside_exec PROPERTIES LABELS "outside;tools") # Its nodes are written in Python.
outside_test(virtual golab.virtual)
outside_test(lockstep golab.lockstep)
outside_test(probes golab.probes)
outside_test(dialects golab.dialects)
outside_test(reports diagnosis.reports)
outside_test(exam exam.exam)
if(RAFTARIUM_SANITIZE) # The instrumented program needs a whole core to keep up with 100 writes a second in real time.
  set_tests_properties(outside_exam PROPERTIES RUN_SERIAL TRUE)
endif()
outside_test(exam_long exam.exam)
set_tests_properties(outside_exam_long PROPERTIES TIMEOUT 3600 LABELS "long;labs;go" ENVIRONMENT RAFTARIUM_ALL_VARIANTS=1)

# Go compiles its library for virtual time once, into the user's cache. Tests that start together would each compile it.
add_test(NAME outside_go_cache COMMAND raftarium-cli tap --virtual --seed 1 -- go test -run TestIdle
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/golab/lab/src/timed)
set_tests_properties(outside_go_cache PROPERTIES TIMEOUT 900 LABELS "outside;tools;go" COST 100 FIXTURES_SETUP go_cache)
test_needs(outside_go_cache raftarium-cli)
set_tests_properties(outside_tap outside_virtual outside_lockstep outside_probes outside_reports outside_exam
  outside_dialects PROPERTIES FIXTURES_REQUIRED go_cache)
