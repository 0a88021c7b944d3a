# SPDX-License-Identifier: MIT
target_sources(app_cli PRIVATE
  examcommand.cpp examreport.cpp followedcluster.cpp outsidecommand.cpp outsiderun.cpp repeatedruns.cpp
  failuregroups.cpp virtualruns.cpp)
