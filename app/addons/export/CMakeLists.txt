# SPDX-License-Identifier: MIT
raftarium_library(addon_export
  SOURCES
    chrometrace.cpp clienthistory.cpp csv.cpp dslogs.cpp etcdtla.cpp etcdtlamessages.cpp etcdtlasteps.cpp exporter.cpp
    formats.cpp pcapng.cpp sequence.cpp shiviz.cpp wording.cpp
  LINK raftcore_wire raftcore_trace Qt6::Core)
