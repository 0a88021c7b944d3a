# SPDX-License-Identifier: MIT
add_subdirectory(cli)
add_subdirectory(files)
add_subdirectory(support)
add_subdirectory(window)
add_subdirectory(page)
