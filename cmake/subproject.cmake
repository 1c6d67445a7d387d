# How Faultline is compiled inside another project, which has it by FetchContent or add_subdirectory. All settings here
# hold only for our directory, so the build type, the flags and the cache of that project stay as they are.

# Only what its targets link is built. Its compiler does not warn of our headers, as with an installed package.
set_property(DIRECTORY PROPERTY EXCLUDE_FROM_ALL TRUE)
set_property(DIRECTORY PROPERTY SYSTEM TRUE)
add_compile_options(-w)  # its warnings, and its -Werror, are meant for its own code

# The same as the preset `release`, unless that project has chosen Debug or a level of its own.
set(CMAKE_UNITY_BUILD ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 8)
set(FAULTLINE_JOIN_FACTOR 4)
set(CMAKE_CXX_FLAGS_RELEASE -O2)
get_directory_property(inherited_options COMPILE_OPTIONS)
if(NOT " ${CMAKE_CXX_FLAGS};${inherited_options}" MATCHES "[ ;]-O")
  add_compile_options($<$<CONFIG:>:-O2>)
  set(FAULTLINE_COLD_FLAGS $<$<NOT:$<CONFIG:Debug>>:-O1>)
endif()
add_compile_options(-fmacro-prefix-map=${PROJECT_SOURCE_DIR}/=)

# The compiler would miss these only after minutes.
foreach(header_and_package "xxhash.h;libxxhash-dev" "boost/beast.hpp;libboost-dev" "archive.h;libarchive-dev"
    "elfutils/libdwfl.h;libdw-dev" "isa-l/erasure_code.h;libisal-dev" "nghttp2/nghttp2.h;libnghttp2-dev"
    "sodium.h;libsodium-dev" "yaml-cpp/parser.h;libyaml-cpp-dev")
  list(GET header_and_package 0 header)
  list(GET header_and_package 1 package)
  unset(faultline_header_folder)
  find_path(faultline_header_folder ${header} NO_CACHE)
  if(NOT faultline_header_folder)
    message(FATAL_ERROR "Faultline needs <${header}>, which is in Debian's package ${package}")
  endif()
  include_directories(SYSTEM ${faultline_header_folder})
endforeach()
