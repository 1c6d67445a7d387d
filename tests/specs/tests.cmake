area_needs(faultline)

# The specifications in TLA+. The long check needs TLC_JAR in its environment.
add_test(NAME specs COMMAND ${CMAKE_CURRENT_LIST_DIR}/export $<TARGET_FILE:faultline>)
set_tests_properties(specs PROPERTIES LABELS quick)
if(FAULTLINE_PLANTED)
  set(planted_program $<TARGET_FILE:faultline-planted>)
endif()
add_test(NAME specs_nightly COMMAND ${CMAKE_CURRENT_LIST_DIR}/with_tlc $<TARGET_FILE:faultline>
  ${planted_program})
set_tests_properties(specs_nightly PROPERTIES LABELS search SKIP_RETURN_CODE 77 TIMEOUT 1200)
