# A copy of Raft under other names, which must be searched exactly like Raft.
set(folder ${PROJECT_SOURCE_DIR}/protocols/replication)
file(GLOB parts CONFIGURE_DEPENDS ${folder}/raft*.cpp)
set(sources ${folder}/members.hpp ${folder}/raft.hpp ${parts} ${PROJECT_SOURCE_DIR}/check/checkers/raft.cpp)
set(copy ${CMAKE_CURRENT_BINARY_DIR}/ferry.cpp)
add_custom_command(OUTPUT ${copy}
  COMMAND sed -E -f ${CMAKE_CURRENT_SOURCE_DIR}/rename.sed ${sources} > ${copy}.new
  COMMAND ${CMAKE_COMMAND} -E rename ${copy}.new ${copy}
  DEPENDS ${sources} ${CMAKE_CURRENT_SOURCE_DIR}/rename.sed VERBATIM)
faultline_test_executable(renamed slow faults renamed_test.cpp ${copy})
set_source_files_properties(${copy} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
get_directory_property(tests TESTS)
set_property(TEST ${tests} APPEND PROPERTY LABELS area_renamed)
