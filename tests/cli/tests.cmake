faultline_test(cli cli SLOW)
faultline_slow_cases(cli)
link_command_line(test_cli)
set_tests_properties(cli PROPERTIES COST 400)  # ctest starts the most expensive tests first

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
add_test(NAME histories_public COMMAND test_cli [public-histories] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(histories_public PROPERTIES LABELS slow SKIP_REGULAR_EXPRESSION "skipped: ")

add_test(NAME history_inputs COMMAND ${CMAKE_CURRENT_LIST_DIR}/history_inputs.py $<TARGET_FILE:faultline>)
set_tests_properties(history_inputs PROPERTIES LABELS quick)

add_test(NAME machines_on_command_line COMMAND ${CMAKE_CURRENT_LIST_DIR}/machines.py $<TARGET_FILE:faultline>)
set_tests_properties(machines_on_command_line PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77 TIMEOUT 300)

# The hidden cases that run machines. Where this computer cannot, the test says so and is skipped.
add_test(NAME machines_in_commands WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  COMMAND ${PROJECT_SOURCE_DIR}/tests/machines/needs $<TARGET_FILE:faultline> $<TARGET_FILE:test_cli> [machines])
set_tests_properties(machines_in_commands PROPERTIES LABELS slow SKIP_RETURN_CODE 77)
