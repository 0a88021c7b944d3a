# SPDX-License-Identifier: MIT
# What Raftarium asks of the compiler, in its own build and in that of a program that finds the installed library.
include(CheckCXXSourceCompiles)

# Sets `result` to a message if the compiler is too old, and else to nothing. It asks the C++ library for its version,
# because Clang often uses that of an old GCC.
function(raftarium_check_compiler result)
  set(CMAKE_REQUIRED_QUIET ON)
  set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)
  check_cxx_source_compiles([[
    #include <version>
    #if _GLIBCXX_RELEASE < 16 && _LIBCPP_VERSION < 190000
    #error
    #endif
    ]] RAFTARIUM_COMPILER_IS_NEW)
  set(${result} "" PARENT_SCOPE)
  if(NOT RAFTARIUM_COMPILER_IS_NEW)
    unset(RAFTARIUM_COMPILER_IS_NEW CACHE) # The next attempt asks again.
    string(CONCAT message "Raftarium needs GCC 16 or newer, or Clang with the C++ library of GCC 16 or with libc++ 19. "
      "${CMAKE_CXX_COMPILER} (${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}) has an older C++ library. "
      "Delete ${CMAKE_BINARY_DIR}, and name a newer compiler in the environment variable CXX. "
      "Raftarium's docs/reference/building.md says how to get one.")
    set(${result} "${message}" PARENT_SCOPE)
  endif()
endfunction()

# A compiler from outside the system brings a newer C++ library than a program will find when it starts. So whatever
# links `target` carries that library inside. Qt goes on using the system's, so the symbols of ours stay hidden.
function(raftarium_link_runtime target)
  if(NOT LINUX)
    return()
  endif()
  foreach(folder ${CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES})
    if(EXISTS ${folder}/libstdc++.so)
      if(NOT folder MATCHES "^(/usr)?/lib")
        # An export leaves out the BUILD_INTERFACE, so find_package decides again for the compiler that it is given.
        foreach(property LINK_OPTIONS INTERFACE_LINK_OPTIONS)
          set_property(TARGET ${target} APPEND PROPERTY ${property}
            $<BUILD_INTERFACE:-static-libstdc++> "$<BUILD_INTERFACE:-Wl,--exclude-libs=libstdc++.a>")
        endforeach()
      endif()
      return()
    endif()
  endforeach()
endfunction()
