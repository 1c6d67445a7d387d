# The library faultline_kernel: the simulated Linux. On another processor, kernel/impossible.cpp stands for all of it.
set(folder ${PROJECT_SOURCE_DIR}/kernel)
if(CMAKE_SYSTEM_NAME STREQUAL Linux AND CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  set(FAULTLINE_MACHINES ON)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "/kernel/(vdso/.*|impossible.cpp)$")

  # calls/futex.cpp has the function futex_calls(), if it has handlers.
  file(GLOB calls CONFIGURE_DEPENDS ${folder}/calls/*.cpp)
  list(FILTER calls EXCLUDE REGEX "/(call|call_text|pieces).cpp$")
  list(TRANSFORM calls REPLACE ".*/(.*).cpp" "\\1_calls()")
  list(JOIN calls ", " calls)
  set(made ${PROJECT_BINARY_DIR}/generated/kernel)
  file(CONFIGURE OUTPUT ${made}/handlers.cpp @ONLY CONTENT "// Made by cmake/kernel.cmake.
#include \"kernel/calls/call.hpp\"\nnamespace faultline::kernel {\nHandlers @calls@;\nHandlers all_handlers() {
  Handlers all;\n  for (const Handlers& some : {@calls@})\n    all.insert(all.end(), some.begin(), some.end());
  return all;\n}\n}\n")

  file(GLOB vdso CONFIGURE_DEPENDS ${folder}/vdso/*)
  add_custom_command(OUTPUT ${made}/vdso.cpp DEPENDS ${vdso} cmake/vdso.cmake VERBATIM
    COMMAND ${CMAKE_COMMAND} -D compiler=${CMAKE_CXX_COMPILER} -D source=${PROJECT_SOURCE_DIR} -D made=${made}/vdso.cpp
      -P ${PROJECT_SOURCE_DIR}/cmake/vdso.cmake)
  add_library(faultline_kernel STATIC ${sources} ${made}/handlers.cpp ${made}/vdso.cpp)
  faultline_join(faultline_kernel 24 ${sources})
  target_link_libraries(faultline_kernel PRIVATE dw)
else()
  add_library(faultline_kernel STATIC ${folder}/impossible.cpp ${folder}/elf/elf_file.cpp)  # it has a fuzz target
endif()
target_link_libraries(faultline_kernel PUBLIC faultline_sim PRIVATE spdlog::spdlog)
set_property(GLOBAL APPEND PROPERTY faultline_libraries faultline_kernel)
