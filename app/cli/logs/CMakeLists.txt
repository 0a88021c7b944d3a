# SPDX-License-Identifier: MIT
target_sources(app_cli PRIVATE importcommand.cpp)
target_link_libraries(app_cli PUBLIC raftcore_import)
