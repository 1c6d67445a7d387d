area_needs(faultline)

# What the shells complete; a shell that is not installed is skipped.
foreach(shell bash zsh fish)
  add_test(NAME completion_${shell}
    COMMAND ${CMAKE_CURRENT_LIST_DIR}/check ${shell} $<TARGET_FILE:faultline>)
  set_tests_properties(completion_${shell} PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
endforeach()
set_tests_properties(completion_bash PROPERTIES LABELS "quick;one_build")
