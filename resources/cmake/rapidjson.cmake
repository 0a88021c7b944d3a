# SPDX-License-Identifier: MIT
# RapidJSON is used from a copy of its headers, for two reasons. Release 1.1.0 has an assignment to a constant in a
# template that is never used, which today's compilers refuse. And a cross compiler must not see /usr/include.
find_path(RAFTARIUM_RAPIDJSON rapidjson/reader.h PATHS /usr/include /usr/local/include REQUIRED)
set(rapidjson_copy ${PROJECT_BINARY_DIR}/include)
# Homebrew's include/rapidjson is a relative link, and file(COPY) would copy the link instead of the headers.
file(REAL_PATH ${RAFTARIUM_RAPIDJSON}/rapidjson/reader.h rapidjson_reader)
cmake_path(GET rapidjson_reader PARENT_PATH rapidjson_headers)
file(COPY ${rapidjson_headers}/ DESTINATION ${rapidjson_copy}/rapidjson PATTERN document.h EXCLUDE)
file(READ ${RAFTARIUM_RAPIDJSON}/rapidjson/document.h document)
string(REPLACE "GenericStringRef& operator=(const GenericStringRef& rhs) { s = rhs.s; length = rhs.length; }" ""
  document "${document}")
file(CONFIGURE OUTPUT ${rapidjson_copy}/rapidjson/document.h CONTENT "@document@" @ONLY)
include_directories(SYSTEM ${rapidjson_copy})
