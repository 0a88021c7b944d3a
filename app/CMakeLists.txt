# SPDX-License-Identifier: MIT
add_subdirectory(support)
add_subdirectory(cli)
add_subdirectory(window)
add_subdirectory(page)
