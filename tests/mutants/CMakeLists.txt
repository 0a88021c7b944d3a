# SPDX-License-Identifier: MIT
# Small wrong changes to the core: in ./test, that each can still be made; in ./test --all, that each is noticed.
add_test(NAME mutants-can-be-made
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/mutants.py check ${PROJECT_SOURCE_DIR})
add_test(NAME mutants-are-noticed
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/mutants.py run ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR})
set_tests_properties(mutants-are-noticed PROPERTIES LABELS long TIMEOUT 3600 RUN_SERIAL ON)
test_needs(mutants-can-be-made)
