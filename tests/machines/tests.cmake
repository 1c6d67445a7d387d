area_needs(faultline)

# Scenarios whose machines run real programs. tests/linux has the tests of the simulated kernel.
function(faultline_machine_test name labels)
  add_test(NAME machines_${name} COMMAND ${CMAKE_CURRENT_LIST_DIR}/needs $<TARGET_FILE:faultline> ${ARGN})
  set_tests_properties(machines_${name} PROPERTIES LABELS "${labels}" SKIP_RETURN_CODE 77 TIMEOUT 900)
endfunction()

# The server of examples/asio. The runtime of a sanitizer would make syscalls of its own in it.
add_executable(asio_store ${PROJECT_SOURCE_DIR}/examples/asio/store.cpp)
target_compile_options(asio_store PRIVATE -O0 -fno-sanitize=all)
target_link_options(asio_store PRIVATE -pthread -fno-sanitize=all)
set_target_properties(asio_store PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

set(scripts aiming assertions clients dead_parts disks examples faults histories host_inputs lifetime lines packing
  regressions sanitizers shrinking snapshots
  story story_in_browser unsupported verdicts visible_files workloads
  early_finish fast_mode final_reads known_failures adapters redirects roles happened
  calls decoded_calls explained_calls pcap containers default_checks output_rules syscall_faults)
# Those that are not in `scripts` are too slow for `elsewhere`, or have their own PATH or mounts.
foreach(name IN LISTS scripts ITEMS compose images secrets small_disk)
  faultline_machine_test(${name} "slow;one_build" ${CMAKE_CURRENT_LIST_DIR}/${name} $<TARGET_FILE:faultline>)
endforeach()
set_tests_properties(machines_disks machines_verdicts PROPERTIES LABELS "quick;one_build")
list(TRANSFORM scripts PREPEND machines_)
foreach(shift 100 200)
  faultline_machine_test(elsewhere_${shift} machines
    ${CMAKE_CURRENT_LIST_DIR}/elsewhere ${PROJECT_BINARY_DIR} ${shift} ${scripts} machines_on_command_line
    machines_in_commands outputs_of_machines compatibility_machines new_server linux machines_races)
endforeach()
foreach(language go python node)
  faultline_machine_test(${language} "slow;one_build"
    ${CMAKE_CURRENT_LIST_DIR}/in_language $<TARGET_FILE:faultline> ${language} 1)
endforeach()
foreach(language go python node java rust)
  faultline_machine_test(${language}_seeds machines
    ${CMAKE_CURRENT_LIST_DIR}/in_language $<TARGET_FILE:faultline> ${language} 20)
endforeach()
faultline_machine_test(tracer "slow;one_build" ${CMAKE_CURRENT_LIST_DIR}/tracer $<TARGET_FILE:faultline> native)
faultline_machine_test(tracer_java machines ${CMAKE_CURRENT_LIST_DIR}/tracer $<TARGET_FILE:faultline> java)
faultline_machine_test(races "slow;one_build" ${CMAKE_CURRENT_LIST_DIR}/races $<TARGET_FILE:faultline> quick)
faultline_machine_test(races_slow machines ${CMAKE_CURRENT_LIST_DIR}/races $<TARGET_FILE:faultline> slow)
set(wrong_services ${CMAKE_CURRENT_LIST_DIR}/wrong_services $<TARGET_FILE:faultline>)
faultline_machine_test(wrong_services "slow;one_build" ${wrong_services} test_quick)
faultline_machine_test(wrong_services_slow machines ${wrong_services} test_slow)
set(call_search ${CMAKE_CURRENT_LIST_DIR}/call_search $<TARGET_FILE:faultline>)
faultline_machine_test(call_search "slow;one_build" ${call_search} quick)
faultline_machine_test(call_search_slow machines ${call_search} slow)
set(suites ${CMAKE_CURRENT_LIST_DIR}/suites $<TARGET_FILE:faultline>)
faultline_machine_test(suites "slow;one_build" ${suites} quick)
faultline_machine_test(suites_slow machines ${suites} slow)
set(debugging ${CMAKE_CURRENT_LIST_DIR}/debugging $<TARGET_FILE:faultline>)
faultline_machine_test(debugging "slow;one_build" ${debugging} quick)
faultline_machine_test(debugging_rust machines ${debugging} rust)
faultline_machine_test(shop machines ${CMAKE_CURRENT_LIST_DIR}/shop $<TARGET_FILE:faultline>)
faultline_machine_test(saved_failures "slow;one_build"
  ${CMAKE_CURRENT_LIST_DIR}/saved_failures $<TARGET_FILE:faultline> c unsynced)
foreach(language c go python node)
  faultline_machine_test(saved_failures_${language} machines
    ${CMAKE_CURRENT_LIST_DIR}/saved_failures $<TARGET_FILE:faultline> ${language})
endforeach()

add_executable(compare_branches ${CMAKE_CURRENT_LIST_DIR}/compare_branches.cpp)
target_link_libraries(compare_branches PRIVATE faultline_modules)
set(compare ${CMAKE_CURRENT_LIST_DIR}/branches $<TARGET_FILE:compare_branches>)
faultline_machine_test(branches "slow;one_build" ${compare} examples/redis/single.json 12 1)
faultline_machine_test(branches_redis machines ${compare} examples/redis/cluster.json 20 1)
faultline_machine_test(branches_etcd machines ${compare} examples/etcd/cluster.json 20 1)
faultline_machine_test(branches_postgres machines ${compare} tests/machines/postgres.json 8 1)

faultline_machine_test(syscall_search machines ${CMAKE_CURRENT_LIST_DIR}/syscall_search $<TARGET_FILE:faultline>)
faultline_machine_test(wire_formats machines ${CMAKE_CURRENT_LIST_DIR}/wire_formats $<TARGET_FILE:faultline>)
faultline_machine_test(disk_campaigns machines ${CMAKE_CURRENT_LIST_DIR}/disk_campaigns $<TARGET_FILE:faultline>)
faultline_machine_test(campaigns machines ${CMAKE_CURRENT_LIST_DIR}/campaigns $<TARGET_FILE:faultline>)

add_executable(broken_branches ${CMAKE_CURRENT_LIST_DIR}/broken_branches.cpp)
target_link_libraries(broken_branches PRIVATE faultline_modules)
faultline_machine_test(broken_branches "slow;one_build" $<TARGET_FILE:broken_branches>)

set(systems ${CMAKE_CURRENT_LIST_DIR}/systems $<TARGET_FILE:faultline>)
faultline_machine_test(system_packages "slow;one_build" ${CMAKE_CURRENT_LIST_DIR}/system_packages)
faultline_machine_test(new_zookeeper "slow;one_build" ${systems} new)
foreach(name cassandra consul kafka mongodb patroni rabbitmq redis-cluster zookeeper
    consul-3489 kafka-16541 postgres-g2 redis-13353 zookeeper-2332 zookeeper-4785)
  faultline_machine_test(systems_${name} release ${systems} ${name})
  set_tests_properties(machines_systems_${name} PROPERTIES TIMEOUT 5400)
endforeach()
