# Which source files a unity build compiles together. Much of the time of a file goes into templates that its neighbours
# need too, so large groups make a first build fast. A file that somebody edits is compiled alone.

# tools/setup lists the edited files in alone.txt.
set(alone_file ${PROJECT_BINARY_DIR}/alone.txt)
if(NOT EXISTS ${alone_file})
  file(TOUCH ${alone_file})
endif()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${alone_file})
file(STRINGS ${alone_file} FAULTLINE_ALONE)
list(TRANSFORM FAULTLINE_ALONE PREPEND ${PROJECT_SOURCE_DIR}/)

# faultline_join(target size sources...): makes groups of at most `size` files. Small folders share a group, and a large
# folder is split into equal groups. So a new file rarely changes the groups of other folders.
#
# FAULTLINE_JOIN_FACTOR multiplies the size in builds that are rarely repeated after an edit. Larger groups need less
# CPU time in total, but more memory per job, and they keep fewer cores busy.
function(faultline_join target size)
  math(EXPR size "${size} * ${FAULTLINE_JOIN_FACTOR}")
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  set(folders)
  set(sources ${ARGN})
  faultline_keep_needed(sources)
  foreach(source IN LISTS sources)
    cmake_path(GET source PARENT_PATH folder)
    file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${folder})
    string(MAKE_C_IDENTIFIER ${folder} folder)
    if(DEFINED batch_of_${source})  # on_demand.cmake
      set(folder batch${batch_of_${source}}_${folder})
    endif()
    list(APPEND folders ${folder})
    list(APPEND sources_of_${folder} ${source})
  endforeach()
  list(REMOVE_DUPLICATES folders)
  list(SORT folders)

  set(room 0)  # for how many more files the last group has room
  foreach(folder IN LISTS folders)
    list(LENGTH sources_of_${folder} count)
    string(REGEX MATCH "^batch[0-9]+" batch ${folder})
    if(count GREATER room OR NOT "${batch}" STREQUAL "${last_batch}")
      set(group ${folder})
      set(room ${size})
    endif()
    set(last_batch "${batch}")
    math(EXPR room "${room} - ${count}")
    math(EXPR parts "(${count} + ${size} - 1) / ${size}")
    set(position 0)
    foreach(source IN LISTS sources_of_${folder})
      math(EXPR part "${position} * ${parts} / ${count}")
      math(EXPR position "${position} + 1")
      if(NOT source IN_LIST FAULTLINE_ALONE)
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group}_${part})
      endif()
    endforeach()
  endforeach()
endfunction()
