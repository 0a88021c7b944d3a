# SPDX-License-Identifier: MIT
add_subdirectory(observe)
add_subdirectory(outside)
add_subdirectory(import)
add_subdirectory(gradebook)
add_subdirectory(export)
