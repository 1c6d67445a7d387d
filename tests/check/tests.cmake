# Public histories are not in the repository. Where they are absent, these tests say so and are skipped.
foreach(source etcd knossos elle)
  add_test(NAME histories_${source} COMMAND test_check [${source}-histories] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(histories_${source} PROPERTIES LABELS quick SKIP_REGULAR_EXPRESSION "skipped: ")
endforeach()

# Compiled alone. Otherwise ports_test.cpp moves into a group in which the name Recording has two meanings.
set_source_files_properties(${CMAKE_CURRENT_LIST_DIR}/history/shapes_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
