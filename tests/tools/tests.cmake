add_test(NAME stored_page_in_browser COMMAND ${CMAKE_CURRENT_LIST_DIR}/stored_page_in_browser $<TARGET_FILE:faultline>)
set_tests_properties(stored_page_in_browser PROPERTIES LABELS "quick;one_build" SKIP_RETURN_CODE 77)
