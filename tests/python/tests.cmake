area_needs(faultline)

# The Python package of python, from its sources. The test `wheel` in tests/package installs it.
function(faultline_python_test name labels script)
  add_test(NAME python_${name} COMMAND ${PROJECT_SOURCE_DIR}/tests/machines/needs $<TARGET_FILE:faultline>
    ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/${script} $<TARGET_FILE:faultline> ${ARGN})
  set_tests_properties(python_${name} PROPERTIES LABELS "${labels}" SKIP_RETURN_CODE 77 TIMEOUT 900)
endfunction()

faultline_python_test(api "quick;one_build" api.py)
faultline_python_test(plugin "slow;one_build" plugin.py)
faultline_python_test(new_app "slow;one_build" app.py Generated)
faultline_python_test(new_app_bug machines app.py Bug)
faultline_python_test(go_example release go_example.py)
