cmake_minimum_required(VERSION 4.4)
project(new-protocol LANGUAGES CXX)

# An installed Faultline takes precedence. Otherwise the first build compiles Faultline, which takes minutes.
# FAULTLINE_SOURCE is then its source directory or git URL, and FAULTLINE_TAG a commit or tag of that URL.
# Pass them with -D or in the environment, or set them here.
find_package(faultline QUIET)
if(NOT faultline_FOUND)
  foreach(variable FAULTLINE_SOURCE FAULTLINE_TAG)
    if(NOT ${variable})
      set(${variable} "$ENV{${variable}}")
    endif()
  endforeach()
  if(NOT FAULTLINE_SOURCE)
    message(FATAL_ERROR "Faultline was not found. ${faultline_NOT_FOUND_MESSAGE}\n"
      "Install the package faultline-dev, or pass -DCMAKE_PREFIX_PATH=<its installation prefix>, "
      "or -DFAULTLINE_SOURCE=<its git URL or source directory>.")
  endif()
  if(NOT FAULTLINE_TAG)
    set(FAULTLINE_TAG HEAD)
  endif()
  include(FetchContent)
  get_filename_component(directory "${FAULTLINE_SOURCE}" ABSOLUTE)
  if(EXISTS "${directory}/CMakeLists.txt")
    FetchContent_Declare(faultline SOURCE_DIR "${directory}")
  else()
    FetchContent_Declare(faultline GIT_REPOSITORY "${FAULTLINE_SOURCE}" GIT_TAG "${FAULTLINE_TAG}")
  endif()
  FetchContent_MakeAvailable(faultline)
endif()

faultline_program(new-protocol protocol.cpp)
