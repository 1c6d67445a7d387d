area_needs(faultline)

# MPI programs of users on simulated machines. tests/mpi has the tests of actors on real ranks.
function(faultline_libmpi_test name labels script)
  add_test(NAME libmpi_${name} COMMAND ${PROJECT_SOURCE_DIR}/tests/machines/needs $<TARGET_FILE:faultline>
    ${CMAKE_CURRENT_LIST_DIR}/${script} $<TARGET_FILE:faultline> ${ARGN})
  set_tests_properties(libmpi_${name} PROPERTIES LABELS "${labels}" SKIP_RETURN_CODE 77 TIMEOUT 900)
endfunction()

faultline_libmpi_test(verdicts "slow;one_build" verdicts.py)
faultline_libmpi_test(compare "slow;one_build" compare.py 5)
faultline_libmpi_test(compare_in_campaigns machines compare.py 150)
set_tests_properties(libmpi_compare libmpi_compare_in_campaigns PROPERTIES RESOURCE_LOCK mpi)
