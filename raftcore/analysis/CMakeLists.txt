# SPDX-License-Identifier: MIT
# What is learned from a trace.
add_subdirectory(index)
add_subdirectory(check)
add_subdirectory(narration)
add_subdirectory(position)
add_subdirectory(sequence)
add_subdirectory(why)
