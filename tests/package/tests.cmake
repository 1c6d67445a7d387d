# The project that the test `package` has built, on ranks.
add_test(NAME package_on_ranks COMMAND ${CMAKE_CURRENT_LIST_DIR}/ranks ${PROJECT_BINARY_DIR})
set_tests_properties(package PROPERTIES FIXTURES_SETUP installed_package)
set_tests_properties(package_on_ranks PROPERTIES LABELS "quick;one_build" FIXTURES_REQUIRED installed_package
  RESOURCE_LOCK mpi SKIP_RETURN_CODE 77 TIMEOUT 600)

add_test(NAME public_headers COMMAND ${CMAKE_CURRENT_LIST_DIR}/border)
set_tests_properties(public_headers PROPERTIES LABELS "quick;one_build")
