faultline_test(faults faults)
faultline_slow_cases(faults)
target_sources(test_faults PRIVATE faults/traps.cpp)
target_link_libraries(test_faults PRIVATE faultline_machines)  # the planner is also tested with their targets

# With sanitizers, this case takes as long as all of faults_slow, and both would not fit the time limit of one test.
add_test(NAME faults_inside_model COMMAND test_faults [inside-model] --warn NoTests
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(faults_inside_model PROPERTIES LABELS slow)

# Conformance: random scenarios inside the model of each algorithm. The test files say which variables choose the seeds.

# Each test covers half of the algorithms, so that two cores work.
foreach(half one other)
  # A tenth of the fixed seeds, and all of them for a changed algorithm.
  add_test(NAME conformance_${half}_slice COMMAND test_faults [${half}-slice] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(conformance_${half}_slice PROPERTIES LABELS slow COST 600)

  # All fixed seeds, and how often each property was judged.
  add_test(NAME conformance_${half}_half COMMAND test_faults [${half}-half] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(conformance_${half}_half PROPERTIES LABELS search)
endforeach()

# Other seeds in each round.
foreach(kind conformance survival)
  add_test(NAME ${kind}_new_seeds COMMAND test_faults_nightly [${kind}] WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${kind}_new_seeds PROPERTIES LABELS search)
endforeach()
