# SPDX-License-Identifier: MIT
# Small wrong changes to the core: in ./test, that each can still be made; in ./test --all, that each is noticed.
add_test(NAME mutants-can-be-made
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/mutants.py check ${PROJECT_SOURCE_DIR})
add_test(NAME mutants-are-noticed
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/mutants.py run ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})
set_tests_properties(mutants-are-noticed PROPERTIES LABELS "long;mutants" TIMEOUT 5400 PROCESSORS 2 RESOURCE_LOCK ninja)
test_needs(mutants-are-noticed raftarium-cli test_consensus tst_consensus_scripts test_cluster test_tools)
test_needs(mutants-can-be-made)
