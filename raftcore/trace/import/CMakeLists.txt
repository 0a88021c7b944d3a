# SPDX-License-Identifier: MIT
target_sources(raftcore_trace PRIVATE dslogs.cpp foreign.cpp shiviz.cpp)
