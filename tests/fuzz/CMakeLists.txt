# One fuzzer for all targets: `fuzz_decode TARGET [libFuzzer arguments]`, `fuzz_decode TARGET --corpus FOLDER`,
# `fuzz_decode --list`.
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  message(FATAL_ERROR "FAULTLINE_FUZZ needs clang, found ${CMAKE_CXX_COMPILER_ID}; use the preset `fuzz`")
endif()
include(targets.cmake)
add_executable(fuzz_decode main.cpp ${parser_targets})
target_link_libraries(fuzz_decode PRIVATE ${parser_libraries})
target_link_options(fuzz_decode PRIVATE -fsanitize=fuzzer)
add_test(NAME fuzz COMMAND ${CMAKE_COMMAND} -D fuzzer=$<TARGET_FILE:fuzz_decode>
  -D work=${PROJECT_BINARY_DIR}/fuzz -D seconds=15 -P ${CMAKE_CURRENT_SOURCE_DIR}/check.cmake)
set_tests_properties(fuzz PROPERTIES LABELS sanitize)
