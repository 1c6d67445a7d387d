# The seeded tests of the parsers. CMakeLists.txt gives the same targets to libFuzzer.
include(${CMAKE_CURRENT_LIST_DIR}/targets.cmake)
faultline_test_executable(parsers slow cli fuzz/parsers_test.cpp fuzz/engine_test.cpp fuzz/mutation.cpp
  ${parser_targets})
target_link_libraries(test_parsers PRIVATE ${parser_libraries})
add_test(NAME parsers_wasm_engine COMMAND test_parsers [engine])
set_tests_properties(parsers_wasm_engine PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
