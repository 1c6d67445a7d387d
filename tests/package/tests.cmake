area_needs(faultline ${mpi_program})

# A user's project, built against the installed package.
add_test(NAME package COMMAND ${CMAKE_COMMAND} -D build=${PROJECT_BINARY_DIR}
  -D compiler=${CMAKE_CXX_COMPILER} -D version=${PROJECT_VERSION}
  -P ${CMAKE_CURRENT_LIST_DIR}/check.cmake)
set_tests_properties(package PROPERTIES LABELS "slow;one_build" RESOURCE_LOCK mpi
  ENVIRONMENT "${project_environment}")
add_test(NAME debian_packages COMMAND ${CMAKE_CURRENT_LIST_DIR}/debian ${PROJECT_BINARY_DIR})
add_test(NAME wheel COMMAND ${CMAKE_CURRENT_LIST_DIR}/wheel $<TARGET_FILE:faultline>)
add_test(NAME test_tool_packages COMMAND ${CMAKE_CURRENT_LIST_DIR}/test_tools)
set_tests_properties(debian_packages wheel test_tool_packages PROPERTIES LABELS release SKIP_RETURN_CODE 77
  TIMEOUT 1800)

# The project that the test `package` has built, on ranks.
add_test(NAME package_on_ranks COMMAND ${CMAKE_CURRENT_LIST_DIR}/ranks ${PROJECT_BINARY_DIR})
set_tests_properties(package PROPERTIES FIXTURES_SETUP installed_package)
set_tests_properties(package_on_ranks PROPERTIES LABELS "slow;one_build" FIXTURES_REQUIRED installed_package
  RESOURCE_LOCK mpi SKIP_RETURN_CODE 77 TIMEOUT 600)

add_test(NAME version COMMAND ${CMAKE_CURRENT_LIST_DIR}/version.py ${PROJECT_BINARY_DIR})
add_test(NAME public_headers COMMAND ${CMAKE_CURRENT_LIST_DIR}/border)
add_test(NAME installed_headers COMMAND ${CMAKE_CURRENT_LIST_DIR}/headers.py ${PROJECT_BINARY_DIR})
set_tests_properties(version public_headers installed_headers PROPERTIES LABELS "slow;one_build")

# What `faultline new` makes, and the ways in which a project gets Faultline.
set(projects ${CMAKE_CURRENT_LIST_DIR}/projects.py ${PROJECT_BINARY_DIR})
set(fetched ${CMAKE_CURRENT_LIST_DIR}/fetched.py ${PROJECT_BINARY_DIR})
add_test(NAME new COMMAND ${projects} Command Scenario)
add_test(NAME new_server COMMAND ${PROJECT_SOURCE_DIR}/tests/machines/needs $<TARGET_FILE:faultline> ${projects} Server)
add_test(NAME new_protocol COMMAND ${projects} Installed BesideAClone)
add_test(NAME installed_manual COMMAND ${projects} Manual)
add_test(NAME fetch_configures COMMAND ${fetched} Configured)
set_tests_properties(new new_server new_protocol installed_manual fetch_configures PROPERTIES LABELS "slow;one_build"
  SKIP_RETURN_CODE 77 TIMEOUT 600 ENVIRONMENT "${project_environment}")
add_test(NAME fetch_builds COMMAND ${fetched} Built)
set_tests_properties(fetch_builds PROPERTIES LABELS release TIMEOUT 3600 ENVIRONMENT CXX=${CMAKE_CXX_COMPILER})

set_tests_properties(new PROPERTIES LABELS "quick;one_build")
