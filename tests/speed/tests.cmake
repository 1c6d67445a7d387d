area_needs(faultline)

# The instructions of fixed scenarios, and that this check can fail.
add_test(NAME instructions COMMAND ${PROJECT_SOURCE_DIR}/bench/instructions $<TARGET_FILE:faultline>)
add_test(NAME instructions_self_check COMMAND ${CMAKE_CURRENT_LIST_DIR}/self_check $<TARGET_FILE:faultline>)
set_tests_properties(instructions instructions_self_check PROPERTIES LABELS instructions SKIP_RETURN_CODE 77)
set_property(TEST instructions_self_check APPEND PROPERTY LABELS slow one_build)
