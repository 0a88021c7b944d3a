# SPDX-License-Identifier: MIT
target_sources(app_cli PRIVATE outsidecommand.cpp outsiderun.cpp)
