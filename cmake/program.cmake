# faultline_program(NAME SOURCES...): the program NAME with your protocols and every command of `faultline`. Where there
# is Open MPI, also NAME-mpi, which runs the same protocols on the ranks of an MPI job. Both have the same object files
# and libraries, so what you add to NAME holds for both.
#
# Without a build type, NAME is compiled with -O2, because `fuzz` is then twice as fast. A level that you choose wins.
function(faultline_program name)
  add_executable(${name} ${ARGN})
  target_link_libraries(${name} PRIVATE faultline::faultline)
  faultline_precompile(${name} ${ARGN})
  target_compile_options(${name} PRIVATE -ffp-contract=off)  # the same bits on every machine
  if(NOT " ${CMAKE_CXX_FLAGS}" MATCHES " -O")
    target_compile_options(${name} BEFORE PRIVATE $<$<CONFIG:>:-O2>)
  endif()
  if(NOT DEFINED CMAKE_CXX_SCAN_FOR_MODULES)
    set_target_properties(${name} PROPERTIES CXX_SCAN_FOR_MODULES OFF)  # the scan preprocesses each source once more
  endif()
  faultline_link_quickly(${name})
  if(TARGET faultline::mpi)
    add_executable(${name}-mpi $<TARGET_OBJECTS:${name}>)
    target_link_libraries(${name}-mpi PRIVATE faultline::mpi
      "$<FILTER:$<TARGET_PROPERTY:${name},LINK_LIBRARIES>,EXCLUDE,^faultline::>")
    set_target_properties(${name}-mpi PROPERTIES LINKER_LANGUAGE CXX)
    faultline_link_quickly(${name}-mpi)
    faultline_name_sibling(${name}-mpi ${name})
  else()
    message(STATUS "${name}-mpi is not built. It needs Open MPI (Debian's package libopenmpi-dev), and a Faultline "
      "that is installed with MPI, or fetched with FAULTLINE_MPI=ON")
  endif()
endfunction()

# faultline_precompile(TARGET SOURCES...): precompiles <faultline/algorithm.hpp>, so that a build after an edit does not
# parse it again. A source that does not include it stays without, because its names could collide with those of libc.
function(faultline_precompile target)
  target_precompile_headers(${target} PRIVATE $<$<COMPILE_LANGUAGE:CXX>:<faultline/algorithm.hpp$<ANGLE-R>>)
  foreach(source IN LISTS ARGN)
    cmake_path(ABSOLUTE_PATH source)
    set(includes "")
    if(EXISTS ${source})  # it may be generated
      file(STRINGS ${source} includes REGEX "^#include <faultline/(algorithm|protocol|ports/)")
    endif()
    if(NOT includes)
      set_source_files_properties(${source} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
    endif()
  endforeach()
endfunction()

# faultline_link_quickly(TARGET): links with gold, which takes a third of the default linker's time for our libraries,
# unless the project has chosen a linker or the system has no gold.
function(faultline_link_quickly target)
  find_program(FAULTLINE_GOLD ld.gold)
  if(FAULTLINE_GOLD AND NOT CMAKE_LINKER_TYPE AND NOT "${CMAKE_EXE_LINKER_FLAGS} ${CMAKE_CXX_FLAGS}" MATCHES "-fuse-ld")
    target_link_options(${target} BEFORE PRIVATE -fuse-ld=gold)  # a later -fuse-ld wins
  endif()
endfunction()

# faultline_name_sibling(RANKS SIMULATOR): tells the program RANKS which SIMULATOR the same build has made, so that each
# of them can go on with a sweep of the other one (cli/mpi/sibling.hpp).
function(faultline_name_sibling ranks simulator)
  target_link_options(${simulator} PRIVATE LINKER:--build-id=sha1)
  set(source ${CMAKE_CURRENT_BINARY_DIR}/${ranks}-sibling.cpp)
  add_custom_command(OUTPUT ${source} DEPENDS ${simulator} VERBATIM
    COMMAND ${CMAKE_COMMAND} -D PROGRAM=$<TARGET_FILE:${simulator}> -D SOURCE=${source}
      -P ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/sibling.cmake)
  target_sources(${ranks} PRIVATE ${source})
endfunction()
