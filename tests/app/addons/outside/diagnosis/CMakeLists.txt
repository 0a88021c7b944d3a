# SPDX-License-Identifier: MIT
raftarium_test(tst_pinned SOURCES tst_pinned.cpp recording.cpp messageclaims.cpp witnessclaims.cpp stateclaims.cpp
  keyvalueclaims.cpp factclaims.cpp
  LINK addon_diagnosis raftcore_trace LABELS outside)
