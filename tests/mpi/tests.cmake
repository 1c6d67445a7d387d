area_needs(faultline ${mpi_program})

# Ranks, for real, where there is MPI. Their time is real, so one job at a time.
if(TARGET faultline-mpi)
  faultline_test(mpi mpi_backend)
  foreach(case partition finishes_early kill kill_first pause plan other_scenario unreadable_scenario too_many idle
      recovery cluster cluster_plan fuzz fuzz_kill fuzz_stop liars native follower events forgets kill_over_tcp
      kill_late too_short machines saved_failures too_fine without_mpi shared shared_kill thousand cluster_shared
      time_limit)
    add_test(NAME mpi_${case} COMMAND ${CMAKE_CURRENT_LIST_DIR}/check ${case} $<TARGET_FILE:faultline-mpi>
      $<TARGET_FILE:faultline>)
    set_tests_properties(mpi_${case} PROPERTIES LABELS "slow;one_build" RESOURCE_LOCK mpi TIMEOUT 120
      SKIP_RETURN_CODE 77 COST 500)
  endforeach()
  set_tests_properties(mpi_partition mpi_finishes_early mpi_too_many PROPERTIES LABELS "quick;one_build")
else()
  add_test(NAME mpi COMMAND sh -c "echo 'skipped: this build has no ranks (FAULTLINE_MPI is off)'; exit 77")
  set_tests_properties(mpi PROPERTIES LABELS quick SKIP_RETURN_CODE 77)
endif()

# Sweeps and many seeds on ranks. The cases with dice need a user's protocol that crashes in some runs.
if(TARGET faultline-mpi)
  faultline_program(dice ${CMAKE_CURRENT_LIST_DIR}/dice.cpp)
  target_compile_options(dice PRIVATE ${FAULTLINE_COLD_FLAGS})
  function(spread_tests program)
    foreach(case IN LISTS ARGN)
      add_test(NAME mpi_${case} COMMAND ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/spread ${case} $<TARGET_FILE:${program}-mpi>
        $<TARGET_FILE:${program}>)
      set_tests_properties(mpi_${case} PROPERTIES LABELS "slow;one_build" RESOURCE_LOCK mpi TIMEOUT 120 COST 500)
    endforeach()
  endfunction()
  spread_tests(faultline sweep sweep_resumes sweep_of_other_build seeds seeds_of_files spread_misuse completion)
  if(FAULTLINE_MACHINES)
    spread_tests(faultline spread_machines)
  endif()
  spread_tests(dice sweep_crash sweep_kill sweep_stop seeds_crash seeds_kill)
  add_test(NAME mpi_spread_programs COMMAND ${PROJECT_SOURCE_DIR}/tests/nodes/needs cpp ${CMAKE_CURRENT_LIST_DIR}/spread
    spread_programs $<TARGET_FILE:faultline-mpi> $<TARGET_FILE:faultline>)
  set_tests_properties(mpi_spread_programs PROPERTIES LABELS "slow;one_build" RESOURCE_LOCK mpi TIMEOUT 300
    SKIP_RETURN_CODE 77)
endif()
