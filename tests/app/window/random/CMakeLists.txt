# SPDX-License-Identifier: MIT
raftarium_test(app_window_random_captions SOURCES tst_captions.cpp LINK raftcore_scenario TIMEOUT 600)

# The random user replaces the system's clock and reads /proc. ThreadSanitizer has a thread of its own, which forbids fork().
if(NOT CMAKE_SYSTEM_NAME STREQUAL Linux OR RAFTARIUM_SANITIZE MATCHES thread)
  return()
endif()
raftarium_test(app_window_random SOURCES main.cpp chooser.cpp dialogs.cpp observation.cpp oracle.cpp user.cpp virtualtime.cpp
  LINK addon_actions raftarium_translations TIMEOUT 900)

# A play that takes more processor time counts as an endless loop. The slowest script checks an exercise for 200 students.
set(processor_seconds 100)
if(RAFTARIUM_SANITIZE)
  set(processor_seconds 500)
endif()
target_compile_definitions(app_window_random PRIVATE RAFTARIUM_PROCESSOR_SECONDS=${processor_seconds})

add_test(NAME app_window_random_scripts COMMAND app_window_random ${CMAKE_CURRENT_SOURCE_DIR}/scripts)
set_tests_properties(app_window_random_scripts PROPERTIES TIMEOUT 900)
test_needs(app_window_random_scripts app_window_random)
