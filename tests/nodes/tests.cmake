area_needs(faultline)

faultline_test(nodes modules)

# Programs of other languages. A language without its tool chain is skipped.
foreach(language go rust cpp c python)
  add_test(NAME nodes_${language} COMMAND ${CMAKE_CURRENT_LIST_DIR}/check ${language} $<TARGET_FILE:faultline>)
  set_tests_properties(nodes_${language} PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77 TIMEOUT 1800)
endforeach()
# The test any_language compiles the same programs. The test that comes second finds them in the caches.
set_tests_properties(nodes_go PROPERTIES RESOURCE_LOCK go)

# The other way round: our algorithms as nodes of Maelstrom.
add_test(NAME maelstrom_node COMMAND ${CMAKE_CURRENT_LIST_DIR}/maelstrom $<TARGET_FILE:faultline>)
set_tests_properties(maelstrom_node PROPERTIES LABELS "quick;one_build" TIMEOUT 900)

add_test(NAME nodes_without_memory
  COMMAND ${CMAKE_CURRENT_LIST_DIR}/needs c ${CMAKE_CURRENT_LIST_DIR}/without_memory $<TARGET_FILE:faultline>)
set_tests_properties(nodes_without_memory PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77 TIMEOUT 300)

add_test(NAME nodes_rebuilt
  COMMAND ${CMAKE_CURRENT_LIST_DIR}/needs c ${CMAKE_CURRENT_LIST_DIR}/rebuilt $<TARGET_FILE:faultline>)
set_tests_properties(nodes_rebuilt PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77 TIMEOUT 300)

add_test(NAME nodes_marks
  COMMAND ${CMAKE_CURRENT_LIST_DIR}/needs c ${CMAKE_CURRENT_LIST_DIR}/marks $<TARGET_FILE:faultline>)
set_tests_properties(nodes_marks PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77 TIMEOUT 300)
