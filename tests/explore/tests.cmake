area_needs(faultline)
faultline_test(explore explore)
faultline_slow_cases(explore)

# Every algorithm, explored to the end.
set(catalogue ${CMAKE_CURRENT_LIST_DIR}/catalogue)
add_test(NAME explored_listed COMMAND ${catalogue} $<TARGET_FILE:faultline> listed)
set_tests_properties(explored_listed PROPERTIES LABELS "quick;one_build")
add_test(NAME explored_page COMMAND bash -o pipefail -c
  "${catalogue} $<TARGET_FILE:faultline> table | diff <(sed -n '/^| algorithm |/,$p' docs/measured/explored.md) -"
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
add_test(NAME explored_reductions COMMAND ${catalogue} $<TARGET_FILE:faultline> reductions)
add_test(NAME explore_large COMMAND test_explore [large])
set_tests_properties(explore_large explored_page explored_reductions PROPERTIES LABELS search)
if(FAULTLINE_PLANTED)
  add_test(NAME explored_bugs COMMAND ${catalogue} $<TARGET_FILE:faultline> bugs $<TARGET_FILE:faultline-planted>)
  set_tests_properties(explored_bugs PROPERTIES LABELS search)
endif()
