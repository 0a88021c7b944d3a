# SPDX-License-Identifier: MIT
raftarium_test(tst_observed SOURCES host/tst_observed.cpp LINK raftcore_outside raftcore_check raftcore_narration LABELS outside)
raftarium_test(tst_lockstep SOURCES golab/tst_lockstep.cpp LINK raftcore_outside raftcore_diagnosis raftcore_scenario
  LABELS outside TIMEOUT 300)
add_subdirectory(diagnosis)
add_subdirectory(etcd)

# To run one by hand, in this folder: python3 -m golab.virtual PATH/TO/raftarium-cli [TEST…]
function(outside_test name module)
  add_test(NAME outside_${name} COMMAND python3 -B -m ${module} $<TARGET_FILE:raftarium-cli>
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(outside_${name} PROPERTIES TIMEOUT 900 LABELS outside)
  test_needs(outside_${name} raftarium-cli)
endfunction()
outside_test(tap golab.tap)
outside_test(exec maelstrom.nodes)
outside_test(virtual golab.virtual)
outside_test(lockstep golab.lockstep)
outside_test(probes golab.probes)
outside_test(reports diagnosis.reports)
outside_test(exam exam.exam)
outside_test(exam_long exam.exam)
set_tests_properties(outside_exam_long PROPERTIES TIMEOUT 3600 LABELS long ENVIRONMENT RAFTARIUM_ALL_VARIANTS=1)
