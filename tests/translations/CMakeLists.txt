# SPDX-License-Identifier: MIT
# Every language is complete: nothing missing, nothing unfinished, no placeholder lost.

add_test(NAME translations-complete
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/translations_check.py $<TARGET_FILE:Qt6::lupdate> ${PROJECT_SOURCE_DIR})
add_test(NAME translations-check-has-teeth
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/translations_check_test.py $<TARGET_FILE:Qt6::lupdate> ${PROJECT_SOURCE_DIR})
set_tests_properties(translations-complete translations-check-has-teeth PROPERTIES TIMEOUT 120)

raftarium_test(tst_translations SOURCES tst_translations.cpp LINK raftarium_translations Qt6::Core)

# So are the scenarios' own texts, in resources/scenarios/<language>.
add_test(NAME translations-of-scenarios
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/scenario_texts.py ${PROJECT_SOURCE_DIR})
add_test(NAME translations-of-scenarios-check-has-teeth
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/scenario_texts_test.py)
set_tests_properties(translations-of-scenarios translations-of-scenarios-check-has-teeth PROPERTIES TIMEOUT 60)
foreach(test complete check-has-teeth of-scenarios of-scenarios-check-has-teeth)
  test_needs(translations-${test})
endforeach()
