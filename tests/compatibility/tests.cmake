area_needs(faultline ${mpi_program})

# The files and programs of each release, tried with this build (docs/reference/compatibility.md).
add_test(NAME compatibility_unchanged COMMAND ${CMAKE_CURRENT_LIST_DIR}/check.py unchanged)
foreach(part stored interface mpi programs)
  add_test(NAME compatibility_${part} COMMAND ${CMAKE_CURRENT_LIST_DIR}/check.py ${part} ${PROJECT_BINARY_DIR})
endforeach()
add_test(NAME compatibility_machines COMMAND ${PROJECT_SOURCE_DIR}/tests/machines/needs $<TARGET_FILE:faultline>
  ${CMAKE_CURRENT_LIST_DIR}/check.py machines ${PROJECT_BINARY_DIR})
add_test(NAME compatibility_self_check COMMAND ${CMAKE_CURRENT_LIST_DIR}/self_check.py ${PROJECT_BINARY_DIR})

foreach(part unchanged stored interface machines mpi programs self_check)
  set_tests_properties(compatibility_${part} PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77
    ENVIRONMENT "${project_environment}")
endforeach()

add_test(NAME compatibility_own_names COMMAND ${CMAKE_CURRENT_LIST_DIR}/own_names.py ${PROJECT_BINARY_DIR}
  ${CMAKE_CXX_COMPILER})
add_test(NAME compatibility_header_breaks COMMAND ${CMAKE_CURRENT_LIST_DIR}/header_breaks_test.py)
set_tests_properties(compatibility_own_names compatibility_header_breaks PROPERTIES LABELS "slow;one_build"
  SKIP_RETURN_CODE 77)

if(FAULTLINE_MPI)
  add_test(NAME compatibility_declarations COMMAND ${CMAKE_CURRENT_LIST_DIR}/declarations.py ${PROJECT_BINARY_DIR})
  set_tests_properties(compatibility_declarations PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
endif()

set_tests_properties(compatibility_unchanged PROPERTIES LABELS "quick;one_build")
