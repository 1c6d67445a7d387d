# Checks of the whole source, and the tests of the scripts of this folder.
set(alone ${CMAKE_CURRENT_LIST_DIR}/alone ${PROJECT_BINARY_DIR} ${CMAKE_CXX_COMPILER})
add_test(NAME headers COMMAND ${alone} changed)
add_test(NAME suite COMMAND ${CMAKE_CURRENT_LIST_DIR}/self_check ${PROJECT_BINARY_DIR})
add_test(NAME setup COMMAND ${CMAKE_CURRENT_LIST_DIR}/setup_check)
set_tests_properties(headers suite setup PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
set_tests_properties(setup PROPERTIES LABELS "quick;one_build")
# It uses all cores, which would disturb the real time of ranks.
set_tests_properties(headers PROPERTIES RESOURCE_LOCK mpi)

add_executable(partial_program ${CMAKE_CURRENT_LIST_DIR}/partial_program.cpp)
target_link_libraries(partial_program PRIVATE faultline_cli ${CMAKE_DL_LIBS})
target_compile_options(partial_program PRIVATE ${FAULTLINE_TEST_FLAGS})
set_target_properties(partial_program PROPERTIES ENABLE_EXPORTS ON UNITY_BUILD OFF)  # it finds functions by name
add_test(NAME partial_build COMMAND ${CMAKE_CURRENT_LIST_DIR}/partial_build $<TARGET_FILE:partial_program>)
set_tests_properties(partial_build PROPERTIES LABELS "slow;one_build")
if(FAULTLINE_MACHINES)
  add_test(NAME vdso_compilers COMMAND ${CMAKE_CURRENT_LIST_DIR}/vdso_compilers)
  set_tests_properties(vdso_compilers PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)
endif()

add_test(NAME core_alone COMMAND ${CMAKE_CURRENT_LIST_DIR}/core_alone $<TARGET_FILE:faultline>)
add_test(NAME digests COMMAND ${CMAKE_CURRENT_LIST_DIR}/digests $<TARGET_FILE:faultline>)
set_tests_properties(core_alone digests PROPERTIES LABELS release RUN_SERIAL ON)  # both build the preset quick
set_tests_properties(digests PROPERTIES DEPENDS core_alone)

add_test(NAME all_headers COMMAND ${alone} headers)
set_tests_properties(all_headers PROPERTIES LABELS release RUN_SERIAL ON)  # it uses every core
foreach(shard RANGE 1 4)
  add_test(NAME all_sources_${shard} COMMAND ${alone} sources ${shard}/4)
  set_tests_properties(all_sources_${shard} PROPERTIES LABELS release)
endforeach()
