area_needs(faultline ${mpi_program})
if(FAULTLINE_PLANTED)
  area_needs(faultline-planted)
endif()

# The lock service of docs/guide/own_protocol.md.
faultline_program(lock ${PROJECT_SOURCE_DIR}/examples/lock/lock.cpp)
set_target_properties(lock PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
if(TARGET lock-mpi)
  set_target_properties(lock-mpi PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endif()

# The plain model of docs/guide/models.md.
add_executable(spin_lock ${PROJECT_SOURCE_DIR}/examples/model/spin_lock.cpp)
target_link_libraries(spin_lock PRIVATE faultline::faultline)
set_target_properties(spin_lock PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

# The agents of docs/studies/discovery.md.
add_executable(discovery ${PROJECT_SOURCE_DIR}/examples/discovery/discovery.cpp)
target_link_libraries(discovery PRIVATE faultline::faultline)
target_compile_options(discovery PRIVATE ${FAULTLINE_COLD_FLAGS})
set_target_properties(discovery PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

# Checks that docs/reference/matrix.md equals the output of `faultline matrix`.
# The test `cli` checks the content.
add_test(NAME matrix_page
  COMMAND sh -c "$<TARGET_FILE:faultline> matrix | diff docs/reference/matrix.md - >&2"
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(matrix_page PROPERTIES LABELS release)

# The schema of scenario files is what the command prints.
add_test(NAME scenario_schema
  COMMAND sh -c "$<TARGET_FILE:faultline> describe --schema | diff scenarios/scenario.schema.json - >&2"
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(scenario_schema PROPERTIES LABELS "quick;one_build")

# docs/reference/algorithms.md is what the command prints.
add_test(NAME algorithms_page
  COMMAND sh -c "$<TARGET_FILE:faultline> list protocols --markdown | diff docs/reference/algorithms.md - >&2"
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(algorithms_page PROPERTIES LABELS "quick;one_build")

add_test(NAME examples_page COMMAND sh -c "tools/manual/scenario_index | diff docs/reference/examples.md - >&2"
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
add_test(NAME docs_site COMMAND ${CMAKE_CURRENT_LIST_DIR}/site)
set_tests_properties(examples_page docs_site PROPERTIES LABELS "slow;one_build" SKIP_RETURN_CODE 77)

# page_test(NAME LABELS PAGE... [NEEDS LANGUAGE]): the fenced "$ commands" of the pages print what the pages show.
set(tutorial_pages)
function(page_test name labels)
  cmake_parse_arguments(PARSE_ARGV 2 page "" NEEDS "")
  if(page_NEEDS)
    set(needs ${PROJECT_SOURCE_DIR}/tests/nodes/needs ${page_NEEDS})
  endif()
  add_test(NAME ${name}
    COMMAND ${needs} ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/tutorial ${PROJECT_BINARY_DIR} ${page_UNPARSED_ARGUMENTS})
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" SKIP_RETURN_CODE 77 TIMEOUT 1800)
  set(tutorial_pages ${tutorial_pages} ${page_UNPARSED_ARGUMENTS} PARENT_SCOPE)
endfunction()

# The transcripts contain the full outputs that a page only summarizes.
set(transcripts tests/docs/transcripts)
page_test(readme quick README.md)
page_test(models "slow;one_build" docs/guide/models.md)
page_test(verdicts slow docs/reference/verdicts.md ${transcripts}/verdicts.md docs/guide/fuzzing.md
  docs/guide/debugging.md)
page_test(tutorial "slow;one_build" docs/tutorial.md docs/studies/gossip.md docs/guide/histories.md
  docs/reference/consistency.md docs/reference/history-formats.md docs/guide/byzantine.md docs/studies/byzantine.md
  ${transcripts}/histories.md)
page_test(own_protocol "slow;one_build" docs/guide/own_protocol.md ${transcripts}/lock.md)
page_test(questions "slow;one_build" docs/studies/questions.md docs/studies/consensus.md ${transcripts}/studies.md)
page_test(stores "slow;one_build" docs/studies/availability.md docs/studies/coding.md)
page_test(clients "slow;one_build" docs/guide/clients.md docs/studies/detectors.md)
page_test(results "slow;one_build" docs/guide/results.md docs/guide/resuming.md)
page_test(transports release docs/studies/transports.md)
page_test(large_systems "slow;one_build" docs/studies/overlays.md docs/studies/discovery.md)
page_test(any_language "slow;one_build" docs/guide/any_language.md NEEDS go)
set_tests_properties(any_language PROPERTIES RESOURCE_LOCK go)

# The reference for authors quotes these two programs, and runs them.
set(examples ${PROJECT_SOURCE_DIR}/examples)
add_executable(chain ${examples}/chain/chain.cpp)
add_executable(reference_examples
  ${examples}/reference/register.cpp ${examples}/reference/hooks.cpp ${examples}/reference/traits.cpp)
foreach(program chain reference_examples)
  target_link_libraries(${program} PRIVATE faultline::faultline)
  target_compile_options(${program} PRIVATE ${FAULTLINE_COLD_FLAGS})
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})
endforeach()
page_test(authors "slow;one_build" docs/reference/api.md docs/reference/traits.md ${transcripts}/authors.md)
add_test(NAME docs_entries COMMAND ${CMAKE_CURRENT_LIST_DIR}/entries)
set_tests_properties(docs_entries PROPERTIES LABELS "quick;one_build")

# These pages are what the program prints.
foreach(page scenario faults commands syscalls)
  add_test(NAME ${page}_page
    COMMAND sh -c "$<TARGET_FILE:faultline> describe --page ${page} | diff docs/reference/${page}.md - >&2"
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(${page}_page PROPERTIES LABELS "quick;one_build")
endforeach()

# All other commands of the documents and of the help. Some of the long ones build, so nothing runs beside them.
add_test(NAME docs COMMAND ${CMAKE_CURRENT_LIST_DIR}/commands ${PROJECT_BINARY_DIR} --tutorial ${tutorial_pages})
set_tests_properties(docs PROPERTIES LABELS "slow;one_build" RESOURCE_LOCK mpi TIMEOUT 1800 COST 400)
add_test(NAME docs_long COMMAND ${CMAKE_CURRENT_LIST_DIR}/commands ${PROJECT_BINARY_DIR} --long)
set_tests_properties(docs_long PROPERTIES LABELS release RUN_SERIAL ON TIMEOUT 3600)

# The two scripts fail if a document is wrong.
add_test(NAME docs_self_check COMMAND ${CMAKE_CURRENT_LIST_DIR}/self_check)
set_tests_properties(docs_self_check PROPERTIES LABELS "slow;one_build" TIMEOUT 600)

# Links, anchors, pictures and the index.
add_test(NAME docs_links COMMAND ${CMAKE_CURRENT_LIST_DIR}/links)
add_test(NAME docs_links_self_check COMMAND ${CMAKE_CURRENT_LIST_DIR}/links_self_check)
set_tests_properties(docs_links docs_links_self_check PROPERTIES LABELS "quick;one_build" TIMEOUT 600)
