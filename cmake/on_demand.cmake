# In a clone, tools/faultline compiles only what its commands have needed so far.
#
# Each line of needs.txt in the build directory is one request of the program (tools/on_demand/on_demand.hpp), and adds
# a batch of sources. Unity groups never span batches, so a later request recompiles nothing. A line contains:
#
#   core         sim/, and the command `run`
#   a directory  tools, machines or protocols, with the libraries that it links
#   a name       the algorithm of that name, each checker that mentions it, and what all checkers share
#
# A source brings along what it includes. A header X.hpp is implemented by X.cpp, and by each source without a header of
# its own that includes X.hpp first and in a block by itself. Any other source comes with the rest of its directory.
# Without the file, everything is built in one batch.
set(needs_file ${PROJECT_BINARY_DIR}/needs.txt)
set(FAULTLINE_PARTIAL OFF)
set(FAULTLINE_BUILT_NEEDS "")

# faultline_keep_needed(list): removes from a list of absolute paths the sources that this build leaves out.
function(faultline_keep_needed list)
  set(kept)
  foreach(source IN LISTS ${list})
    if(NOT FAULTLINE_PARTIAL OR DEFINED batch_of_${source} OR NOT DEFINED is_source_${source})
      list(APPEND kept ${source})
    endif()
  endforeach()
  set(${list} ${kept} PARENT_SCOPE)
endfunction()

if(NOT EXISTS ${needs_file})
  return()
endif()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${needs_file})
set(top ${PROJECT_SOURCE_DIR})

# sources_below(result directory...)
function(sources_below result)
  list(TRANSFORM ARGN REPLACE ".+" "${top}/\\0/*.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE found CONFIGURE_DEPENDS ${patterns})
  set(${result} ${found} PARENT_SCOPE)
endfunction()

# Sorts the sources into algorithms, checkers, implementations of a header, and the rest of each directory.
sources_below(library_sources protocols check faults explore nodes tools)
sources_below(machine_sources kernel machines compat/machines)
sources_below(compat_sources compat)
sources_below(checker_sources check/checkers)
list(REMOVE_ITEM compat_sources ${machine_sources})
list(REMOVE_ITEM library_sources ${top}/nodes/workload_names.cpp)  # it is part of faultline_sim
set(algorithm_sources)
foreach(source IN LISTS library_sources machine_sources compat_sources)
  set(is_source_${source} ON)
endforeach()
foreach(source IN LISTS library_sources)
  file(READ ${source} text)
  string(REGEX REPLACE "cpp$" "hpp" header ${source})
  cmake_path(GET source PARENT_PATH directory)
  string(REGEX MATCH "#include [^\n]*\n\n?" first_include "${text}")
  if(source MATCHES "/protocols/" AND text MATCHES "\ntemplate const Algorithm&")
    list(APPEND algorithm_sources ${source})
    string(REGEX MATCHALL "algorithm<[^()]*>\\(\\)|\"[A-Z][A-Za-z0-9]*\"" names_in_${source} "${text}")
  elseif(source IN_LIST checker_sources)
    string(REGEX MATCHALL "[A-Z][A-Za-z0-9]*" names_in_${source} "${text}")
    if(NOT text MATCHES know_checker)
      list(APPEND shared_by_checkers ${source})
    endif()
  elseif(EXISTS ${header} OR source MATCHES "/tools/(command/[a-z_]*|module|.*/main).cpp$")
    # Only its own header or a request brings it.
  elseif(first_include MATCHES "\"(.*)\"\n\n")
    set(header ${top}/${CMAKE_MATCH_1})
  else()
    list(APPEND rest_of_${directory} ${source})
  endif()
  list(APPEND sources_of_${header} ${source})
endforeach()

# roots_of(result need)
function(roots_of result need)
  set(roots)
  if(need STREQUAL core)
    set(roots ${top}/tools/simulator/main.cpp ${top}/tools/command/run.cpp
      ${top}/tools/on_demand/on_demand.cpp)
  elseif(need STREQUAL tools)
    set(roots ${library_sources} ${compat_sources})
    list(REMOVE_ITEM roots ${algorithm_sources} ${checker_sources})
  elseif(need STREQUAL machines)
    set(roots ${machine_sources})
  elseif(need STREQUAL protocols)
    set(roots ${algorithm_sources} ${checker_sources})
  else()
    set(roots ${shared_by_checkers})
    foreach(source IN LISTS algorithm_sources checker_sources)
      if(";${names_in_${source}};" MATCHES "[^A-Za-z0-9]${need}[^A-Za-z0-9]")
        list(APPEND roots ${source})
      endif()
    endforeach()
  endif()
  set(${result} ${roots} PARENT_SCOPE)
endfunction()

file(STRINGS ${needs_file} requests)
set(batch 0)
foreach(request IN LISTS requests)
  math(EXPR batch "${batch} + 1")
  separate_arguments(request)
  list(APPEND FAULTLINE_BUILT_NEEDS ${request})
  set(unread)
  foreach(need IN LISTS request)
    roots_of(roots ${need})
    list(APPEND unread ${roots})
  endforeach()
  while(unread)
    list(POP_BACK unread path)
    if(DEFINED batch_of_${path} OR NOT EXISTS ${path})
      continue()
    endif()
    set(batch_of_${path} ${batch})
    # An include with a comment is there only for released programs.
    file(STRINGS ${path} includes REGEX "^#include \"[^\"]*\"$")
    list(FILTER includes EXCLUDE REGEX "\"sim/")
    list(TRANSFORM includes REPLACE ".*\"(.*)\"" "${top}/\\1")
    list(APPEND unread ${includes} ${sources_of_${path}})
    if(path MATCHES "^(.*)/[^/]*\\.cpp$")
      list(APPEND unread ${rest_of_${CMAKE_MATCH_1}})
    endif()
  endwhile()
endforeach()

foreach(need tools machines protocols)
  if(NOT need IN_LIST FAULTLINE_BUILT_NEEDS)
    set(FAULTLINE_PARTIAL ON)
  endif()
endforeach()

# faultline_drop_unneeded_sources(): call it when all libraries have their sources.
function(faultline_drop_unneeded_sources)
  get_property(libraries GLOBAL PROPERTY faultline_libraries)
  foreach(library IN LISTS libraries)
    get_target_property(sources ${library} SOURCES)
    faultline_keep_needed(sources)
    if(library MATCHES "kernel|machines" AND NOT machines IN_LIST FAULTLINE_BUILT_NEEDS)
      set(sources "")  # also the generated ones
    endif()
    set_target_properties(${library} PROPERTIES SOURCES "${sources}" LINKER_LANGUAGE CXX)
  endforeach()
endfunction()
