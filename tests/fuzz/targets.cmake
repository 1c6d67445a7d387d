# What the list of targets.hpp needs.
set(parser_targets decoders.cpp edn.cpp elf.cpp env_file.cpp histories.cpp machines.cpp models_and_patches.cpp
  pickle.cpp processes.cpp programs.cpp random_text.cpp resumed_work.cpp stored_runs.cpp targets.cpp texts.cpp
  wire_formats.cpp)
list(TRANSFORM parser_targets PREPEND ${CMAKE_CURRENT_LIST_DIR}/)
list(APPEND parser_targets ${PROJECT_SOURCE_DIR}/machines/mpi/library/pickle_text.cpp)
set_source_files_properties(${CMAKE_CURRENT_LIST_DIR}/resumed_work.cpp PROPERTIES
  COMPILE_DEFINITIONS FAULTLINE_SOURCE="${PROJECT_SOURCE_DIR}")
set(parser_libraries test_actors test_random_scenario faultline_modules)
