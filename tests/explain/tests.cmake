faultline_test(explain cli SLOW)
faultline_slow_cases(explain)
link_command_line(test_explain)

# The page of a run, in a browser.
add_test(NAME page_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/page_in_browser $<TARGET_FILE:faultline>
  $<TARGET_FILE:test_explain>)
set_tests_properties(page_in_browser PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)

add_test(NAME stored_page_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/stored_page_in_browser $<TARGET_FILE:faultline>)
set_tests_properties(stored_page_in_browser PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
add_test(NAME charts_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/charts_in_browser $<TARGET_FILE:faultline>)
set_tests_properties(charts_in_browser PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
