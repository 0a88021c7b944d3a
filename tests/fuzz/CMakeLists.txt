# SPDX-License-Identifier: MIT
# The corpora are replayed in every test run; fuzzing itself needs the preset fuzz.
raftarium_test(tst_fuzz_corpus SOURCES tst_fuzz_corpus.cpp fuzz_wire.cpp fuzz_schedule.cpp fuzz_messages.cpp fuzz_trace.cpp
  LINK raftcore_wire raftcore_scenario test_support_consensus LABELS wire TIMEOUT 120)
test_helper(sample_datagrams SOURCES sample_datagrams.cpp LINK raftcore_cluster)

if(RAFTARIUM_FUZZERS)
  if(NOT CMAKE_CXX_COMPILER_ID MATCHES Clang)
    message(FATAL_ERROR "RAFTARIUM_FUZZERS needs Clang: use the preset fuzz")
  endif()
  raftarium_program(fuzz_wire SOURCES fuzz_wire.cpp LINK raftcore_wire)
  target_compile_definitions(fuzz_wire PRIVATE RAFTARIUM_LIBFUZZER)
  target_link_options(fuzz_wire PRIVATE -fsanitize=fuzzer,address,undefined)
  foreach(target Schedule Messages Trace)
    string(TOLOWER ${target} name)
    raftarium_program(fuzz_${name} SOURCES libfuzzer.cpp fuzz_${name}.cpp
      LINK raftcore_scenario raftcore_check raftcore_trace test_support_consensus)
    target_compile_definitions(fuzz_${name} PRIVATE RAFTARIUM_FUZZ=fuzz${target})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer,address,undefined)
  endforeach()
endif()
