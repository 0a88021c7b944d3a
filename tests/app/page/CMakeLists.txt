# SPDX-License-Identifier: MIT
# The first Python on the PATH may be one that does not see the system's packages.
set(python ${Python3_EXECUTABLE})
execute_process(COMMAND ${python} -c "import selenium" RESULT_VARIABLE lacks_selenium ERROR_QUIET)
if(lacks_selenium AND EXISTS /usr/bin/python3)
  set(python /usr/bin/python3)
endif()
foreach(name page picture engine exercise grade lesson position break place question votes stage shown keep student)
  add_test(NAME ${name}_test COMMAND ${python} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py $<TARGET_FILE:raftarium-cli>)
  set_tests_properties(${name}_test PROPERTIES LABELS page TIMEOUT 600 COST 30)
  test_needs(${name}_test raftarium raftarium-cli)
endforeach()

add_test(NAME page_logic COMMAND sh ${PROJECT_SOURCE_DIR}/tests/support/node.sh --test ${CMAKE_CURRENT_SOURCE_DIR}/logic.test.js)
test_needs(page_logic)
