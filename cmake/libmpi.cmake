# Builds the libmpi.so.40 that MPI programs load on simulated machines, and embeds it in faultline_machines.
#
# Its code addresses enter the digest, so it takes none of the build's flags, and uses g++ where there is one. It has
# its own C++ runtime, because loading libstdc++ would double the cost of starting a rank.
set(made ${PROJECT_BINARY_DIR}/generated/machines/mpi)
set(image ${made}/libmpi.so.40)
if(FAULTLINE_MACHINES)
  set(folder ${PROJECT_SOURCE_DIR}/machines/mpi/library)
  file(GLOB files CONFIGURE_DEPENDS ${folder}/*)
  set(sources ${files})
  list(FILTER sources INCLUDE REGEX "\\.cpp$")
  add_library(faultline_libmpi OBJECT EXCLUDE_FROM_ALL ${sources})  # only for the linter and editors
  target_include_directories(faultline_libmpi PRIVATE ${PROJECT_SOURCE_DIR})

  list(FILTER sources EXCLUDE REGEX "/symbols.cpp$")
  list(TRANSFORM sources REPLACE ".*/(.*)" "#include \"machines/mpi/library/\\1\"\n")
  list(JOIN sources "" includes)
  file(CONFIGURE OUTPUT ${made}/library.cpp CONTENT "${includes}")
  find_program(FAULTLINE_LIBMPI_COMPILER NAMES g++ ${CMAKE_CXX_COMPILER})
  set(compile ${FAULTLINE_LIBMPI_COMPILER} -std=c++23 -Wall -Wextra -Og -fPIC -fvisibility-inlines-hidden
    -fno-semantic-interposition -I${PROJECT_SOURCE_DIR})
  add_custom_command(OUTPUT ${image} COMMENT "Building libmpi" VERBATIM
    DEPENDS ${files} ${PROJECT_SOURCE_DIR}/machines/mpi/frames.hpp ${PROJECT_SOURCE_DIR}/kernel/channel.hpp
    COMMAND ${CMAKE_CXX_COMPILER_LAUNCHER} ${compile} -c ${made}/library.cpp -o ${made}/library.o
    COMMAND ${compile} -shared -s -static-libstdc++ -static-libgcc ${made}/library.o ${folder}/symbols.cpp -o ${image}
      -Wl,-soname,libmpi.so.40,--version-script,${folder}/exports.map,-Bsymbolic-functions,--gc-sections,-z,defs
      -Wl,--build-id=none)
else()
  file(CONFIGURE OUTPUT ${image} CONTENT "")
endif()

file(CONFIGURE OUTPUT ${made}/image.cpp @ONLY CONTENT [[
// Made by cmake/libmpi.cmake.
#include <string_view>
asm(".pushsection .rodata\nfaultline_libmpi_begin: .incbin \"@image@\"\nfaultline_libmpi_end:\n.popsection");
extern "C" __attribute__((visibility("hidden"))) const char faultline_libmpi_begin[], faultline_libmpi_end[];
namespace faultline {
std::string_view libmpi_image() { return {faultline_libmpi_begin, faultline_libmpi_end}; }
}
]])
target_sources(faultline_machines PRIVATE ${made}/image.cpp)
set_source_files_properties(${made}/image.cpp PROPERTIES OBJECT_DEPENDS ${image} SKIP_PRECOMPILE_HEADERS ON
  SKIP_UNITY_BUILD_INCLUSION ON)
