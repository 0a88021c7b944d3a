# SPDX-License-Identifier: MIT
add_subdirectory(course)
add_subdirectory(page)
