cmake_minimum_required(VERSION 3.25)
project(new-protocol LANGUAGES CXX)

# An installed Faultline comes first. Without one, the build compiles Faultline, which takes minutes once.
# FAULTLINE_SOURCE is then a folder with its sources or a git URL, and FAULTLINE_TAG is a commit or a tag of that URL.
# Give them with -D or in the environment, or set them here.
find_package(faultline QUIET)
if(NOT faultline_FOUND)
  foreach(variable FAULTLINE_SOURCE FAULTLINE_TAG)
    if(NOT ${variable})
      set(${variable} "$ENV{${variable}}")
    endif()
  endforeach()
  if(NOT FAULTLINE_SOURCE)
    message(FATAL_ERROR "Faultline was not found. ${faultline_NOT_FOUND_MESSAGE}\n"
      "Install the package faultline-dev, or give -DCMAKE_PREFIX_PATH=<where it is installed>, "
      "or -DFAULTLINE_SOURCE=<its git URL or folder>.")
  endif()
  if(NOT FAULTLINE_TAG)
    set(FAULTLINE_TAG HEAD)
  endif()
  include(FetchContent)
  get_filename_component(folder "${FAULTLINE_SOURCE}" ABSOLUTE)
  if(EXISTS "${folder}/CMakeLists.txt")
    FetchContent_Declare(faultline SOURCE_DIR "${folder}")
  else()
    FetchContent_Declare(faultline GIT_REPOSITORY "${FAULTLINE_SOURCE}" GIT_TAG "${FAULTLINE_TAG}")
  endif()
  FetchContent_MakeAvailable(faultline)
endif()

faultline_program(new-protocol protocol.cpp)
