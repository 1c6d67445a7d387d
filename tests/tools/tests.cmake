faultline_test(tools tools SLOW)
faultline_slow_cases(tools)
set_tests_properties(tools PROPERTIES COST 400)  # ctest starts the most expensive tests first

# The command line is tested from outside, on the built binary.
add_dependencies(test_tools faultline)
# Only this small file contains its path, so that a clone in another directory finds the others in the compiler cache.
file(GENERATE OUTPUT faultline_binary.cpp
  CONTENT "extern const char* const faultline_binary = \"$<TARGET_FILE:faultline>\";\n")
add_library(test_binary_path OBJECT ${CMAKE_CURRENT_BINARY_DIR}/faultline_binary.cpp)
target_link_libraries(test_tools PRIVATE test_binary_path faultline_simulator ZLIB::ZLIB)

# The page of a run, in a browser.
add_test(NAME page_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/page_in_browser $<TARGET_FILE:faultline>
  $<TARGET_FILE:test_tools>)
set_tests_properties(page_in_browser PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)

add_test(NAME stored_page_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/stored_page_in_browser $<TARGET_FILE:faultline>)
set_tests_properties(stored_page_in_browser PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
add_test(NAME charts_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/charts_in_browser $<TARGET_FILE:faultline>)
set_tests_properties(charts_in_browser PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)

add_test(NAME steering_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/steering_in_browser.py $<TARGET_FILE:faultline>)
set_tests_properties(steering_in_browser PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77 TIMEOUT 300)

add_test(NAME debugging_actors COMMAND ${CMAKE_CURRENT_LIST_DIR}/debugging.py $<TARGET_FILE:faultline>)
add_executable(debug_lock ${PROJECT_SOURCE_DIR}/examples/lock/lock.cpp)
target_link_libraries(debug_lock PRIVATE faultline::faultline)
target_compile_options(debug_lock PRIVATE -O0 -g)
add_test(NAME debugging_in_gdb
  COMMAND ${CMAKE_CURRENT_LIST_DIR}/debugging.py $<TARGET_FILE:faultline> $<TARGET_FILE:debug_lock>)
set_tests_properties(debugging_actors debugging_in_gdb PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)

# Where the public histories are absent, this test says so and is skipped.
add_test(NAME histories_public COMMAND test_tools [public-histories] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(histories_public PROPERTIES LABELS slow SKIP_REGULAR_EXPRESSION "skipped: ")

add_test(NAME history_inputs COMMAND ${CMAKE_CURRENT_LIST_DIR}/history_inputs.py $<TARGET_FILE:faultline>)
set_tests_properties(history_inputs PROPERTIES LABELS quick)

add_test(NAME machines_on_command_line COMMAND ${CMAKE_CURRENT_LIST_DIR}/machines.py $<TARGET_FILE:faultline>)
set_tests_properties(machines_on_command_line PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77 TIMEOUT 300)

# The hidden cases that run machines. Where this computer cannot, the test says so and is skipped.
add_test(NAME machines_in_commands WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMAND ${PROJECT_SOURCE_DIR}/tests/machines/needs $<TARGET_FILE:faultline> $<TARGET_FILE:test_tools> [machines])
set_tests_properties(machines_in_commands PROPERTIES LABELS slow SKIP_RETURN_CODE 77)
