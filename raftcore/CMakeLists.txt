# SPDX-License-Identifier: MIT
# No widgets anywhere below this line. Each folder links only what stands before it in this list.
add_subdirectory(consensus)
add_subdirectory(files)
add_subdirectory(wire)
add_subdirectory(storage)
add_subdirectory(network)
add_subdirectory(trace)
add_subdirectory(export)
add_subdirectory(check)
add_subdirectory(node)
add_subdirectory(cluster)
add_subdirectory(scenario)
add_subdirectory(soak)
