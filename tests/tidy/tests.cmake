# The house style, as far as a script can tell, and that its rules can fail.
add_test(NAME tidy COMMAND ${CMAKE_CURRENT_LIST_DIR}/tidy)
add_test(NAME tidy_self_check COMMAND ${CMAKE_CURRENT_LIST_DIR}/self_check)
set_tests_properties(tidy tidy_self_check PROPERTIES LABELS "quick;one_build")
add_test(NAME format COMMAND ${PROJECT_SOURCE_DIR}/tools/format --check)
set_tests_properties(format PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
