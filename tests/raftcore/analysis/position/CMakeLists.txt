# SPDX-License-Identifier: MIT
raftarium_test(position_notation SOURCES tst_notation.cpp LINK raftcore_position)
raftarium_test(position_answers SOURCES tst_positions.cpp LINK raftcore_position TIMEOUT 600)
raftarium_test(position_lessons SOURCES tst_positionlessons.cpp LINK raftcore_scenario TIMEOUT 600)
raftarium_test(position_runs SOURCES tst_runfates.cpp LINK raftcore_scenario raftcore_why TIMEOUT 600)
