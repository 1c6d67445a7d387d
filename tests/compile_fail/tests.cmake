# What must not compile, and what the compiler says of it.
add_test(NAME compile_fail COMMAND ${CMAKE_COMMAND} -D compiler=${CMAKE_CXX_COMPILER}
  -D source=${PROJECT_SOURCE_DIR} -D build=${PROJECT_BINARY_DIR}
  -P ${CMAKE_CURRENT_LIST_DIR}/check.cmake)
set_tests_properties(compile_fail PROPERTIES LABELS "slow;one_build")
