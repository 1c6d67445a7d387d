# Gives run/console/program.cpp the version, and the commit that `--version` prints.
#
# The commit is looked up only when a source of the program has changed. Checkpoints and sweeps identify a build by its
# bytes, so a commit that changes nothing in the program must not change these either.
set(commit_header ${PROJECT_BINARY_DIR}/generated/run/console/built_commit.hpp)
set(write_commit ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D HEADER=${commit_header}
  -P ${CMAKE_CURRENT_LIST_DIR}/write_commit.cmake)

set(folders sim protocols check nodes kernel machines explore faults mpi_backend run explain cli include cmake)
list(TRANSFORM folders PREPEND ${PROJECT_SOURCE_DIR}/)
set(program_sources ${PROJECT_SOURCE_DIR}/CMakeLists.txt)
foreach(extension cpp hpp c h js css html json cmake)
  list(TRANSFORM folders APPEND /*.${extension} OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE found CONFIGURE_DEPENDS ${patterns})
  list(APPEND program_sources ${found})
endforeach()
file(GLOB_RECURSE found CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/examples/templates/*)
list(APPEND program_sources ${found})
# This file changes if a source is only removed.
set(source_list ${PROJECT_BINARY_DIR}/program_sources.txt)
file(CONFIGURE OUTPUT ${source_list} CONTENT "@program_sources@" @ONLY)

if(NOT EXISTS ${commit_header})  # for linters and editors, which read the sources before a build
  execute_process(COMMAND ${write_commit} COMMAND_ERROR_IS_FATAL ANY)
endif()
add_custom_command(OUTPUT ${commit_header} COMMAND ${write_commit} DEPENDS ${program_sources} ${source_list} VERBATIM)
set_source_files_properties(run/console/program.cpp PROPERTIES
  COMPILE_DEFINITIONS FAULTLINE_VERSION="${faultline_version}"
  OBJECT_DEPENDS ${commit_header} SKIP_UNITY_BUILD_INCLUSION ON)
