# SPDX-License-Identifier: MIT
foreach(name job parallel)
  raftarium_test(tst_${name} SOURCES tst_${name}.cpp LINK raftcore_jobs)
endforeach()
