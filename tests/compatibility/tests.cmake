area_needs(faultline ${mpi_program})

# The stored files of each release, and the documented interface of the current one (docs/reference/compatibility.md).
add_test(NAME compatibility_unchanged COMMAND ${CMAKE_CURRENT_LIST_DIR}/check.py unchanged)
set_tests_properties(compatibility_unchanged PROPERTIES LABELS "quick;one_build")

foreach(part stored interface mpi programs)
  add_test(NAME compatibility_${part} COMMAND ${CMAKE_CURRENT_LIST_DIR}/check.py ${part} ${PROJECT_BINARY_DIR})
endforeach()
add_test(NAME compatibility_machines COMMAND ${PROJECT_SOURCE_DIR}/tests/machines/needs $<TARGET_FILE:faultline>
  ${CMAKE_CURRENT_LIST_DIR}/check.py machines ${PROJECT_BINARY_DIR})
add_test(NAME compatibility_c COMMAND ${PROJECT_SOURCE_DIR}/tests/nodes/needs c
  ${CMAKE_CURRENT_LIST_DIR}/check.py c ${PROJECT_BINARY_DIR})
add_test(NAME compatibility_self_check COMMAND ${CMAKE_CURRENT_LIST_DIR}/self_check.py ${PROJECT_BINARY_DIR})

foreach(part stored interface machines mpi programs c self_check)
  set_tests_properties(compatibility_${part} PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77
    ENVIRONMENT "${project_environment}")
endforeach()
