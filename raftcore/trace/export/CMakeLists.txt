# SPDX-License-Identifier: MIT
target_sources(raftcore_trace PRIVATE
  chrometrace.cpp
  clienthistory.cpp
  csv.cpp
  dslogs.cpp
  etcdtla.cpp
  etcdtlamessages.cpp
  etcdtlasteps.cpp
  exporter.cpp
  formats.cpp
  sequence.cpp
  shiviz.cpp
  wording.cpp)
