faultline_test(check check)
faultline_slow_cases(check)
add_test(NAME check_nightly COMMAND test_check_nightly WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(check_nightly PROPERTIES LABELS "slow;one_build")

# Public histories are not in the repository. Where they are absent, these tests say so and are skipped.
foreach(source etcd knossos elle)
  add_test(NAME histories_${source} COMMAND test_check [${source}-histories] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(histories_${source} PROPERTIES LABELS slow SKIP_REGULAR_EXPRESSION "skipped: ")
endforeach()
