# SPDX-License-Identifier: MIT
target_sources(app_cli PRIVATE followedcluster.cpp outsidecommand.cpp outsiderun.cpp repeatedruns.cpp)
