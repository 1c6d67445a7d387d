# Runs at installation. The public headers are those of include/faultline/, and the compiler lists what they include.
cmake_policy(VERSION 4.4)

# faultline_install_headers(source destination): a relative destination is below the prefix.
function(faultline_install_headers source destination)
  cmake_path(ABSOLUTE_PATH destination BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}/")
  file(GLOB_RECURSE public RELATIVE ${source} ${source}/include/faultline/*.hpp)
  execute_process(COMMAND g++ -std=c++23 -MM -I . -I include ${public} WORKING_DIRECTORY ${source}
    OUTPUT_VARIABLE rules COMMAND_ERROR_IS_FATAL ANY)
  string(REGEX MATCHALL "[^ \n]+\\.hpp" headers "${rules}")
  list(REMOVE_DUPLICATES headers)
  foreach(header IN LISTS headers)
    string(REGEX REPLACE "^include/faultline/" "" path ${header})
    cmake_path(GET path PARENT_PATH directory)
    file(INSTALL ${source}/${header} DESTINATION ${destination}/${directory})
  endforeach()
  set(CMAKE_INSTALL_MANIFEST_FILES ${CMAKE_INSTALL_MANIFEST_FILES} PARENT_SCOPE)
endfunction()
