faultline_test(engine protocols)  # it measures the memory of idle processes with real protocol stacks
faultline_slow_cases(engine)
add_test(NAME engine_nightly COMMAND test_engine_nightly WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(engine_nightly PROPERTIES LABELS "slow;one_build")
