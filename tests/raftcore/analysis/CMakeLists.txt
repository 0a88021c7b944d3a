# SPDX-License-Identifier: MIT
add_subdirectory(check)
add_subdirectory(index)
add_subdirectory(narration)
add_subdirectory(position)
add_subdirectory(predictions)
add_subdirectory(sequence)
add_subdirectory(why)
