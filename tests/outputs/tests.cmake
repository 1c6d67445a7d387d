area_needs(faultline ${mpi_program})

# Every output of every command (docs/reference/outputs.md).
set(check ${CMAKE_CURRENT_LIST_DIR}/check.py)
add_test(NAME outputs COMMAND ${check} simulator $<TARGET_FILE:faultline>)
add_test(NAME outputs_of_programs
  COMMAND ${PROJECT_SOURCE_DIR}/tests/nodes/needs c ${check} programs $<TARGET_FILE:faultline>)
add_test(NAME outputs_of_machines COMMAND ${check} machines $<TARGET_FILE:faultline>)
set_tests_properties(outputs outputs_of_programs outputs_of_machines
  PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)

# Without ranks, the test `mpi` is skipped with its reason.
if(TARGET faultline-mpi)
  add_test(NAME outputs_of_ranks COMMAND ${check} ranks $<TARGET_FILE:faultline-mpi>)
  set_tests_properties(outputs_of_ranks PROPERTIES LABELS "slow;one_build" RESOURCE_LOCK mpi COST 500)
endif()
