faultline_test(protocols check)  # some cases use the checkers
faultline_slow_cases(protocols)

add_executable(own_names ${CMAKE_CURRENT_LIST_DIR}/own_names.cpp)
target_link_libraries(own_names PRIVATE faultline::faultline)
target_compile_options(own_names PRIVATE ${FAULTLINE_TEST_FLAGS})
add_test(NAME own_names COMMAND ${CMAKE_CURRENT_LIST_DIR}/own_names $<TARGET_FILE:own_names>
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(own_names PROPERTIES LABELS slow)
