# Makes the header sim/fault/kinds.hpp, which includes every file of sim/fault/kinds/ and defines the variant of all
# kinds of fault: sim/fault/kinds/majority_ring.hpp has the type MajorityRingFault. So a new kind is one new file.
file(GLOB files CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/sim/fault/kinds/*.hpp)
list(SORT files)
# Released types come first, so that they keep their index in the variant.
set(released away bridge clock crash cut disk drop heal hold lie link majority_ring partition pause replay restart
  resume slow star call dns reset state_corruption terminate)
list(TRANSFORM released REPLACE ".+" "sim/fault/kinds/\\0.hpp")
list(PREPEND files ${released})
list(REMOVE_DUPLICATES files)
set(includes "")
set(types "")
foreach(file IN LISTS files)
  string(APPEND includes "#include \"${file}\"\n")
  get_filename_component(name ${file} NAME_WE)
  string(REPLACE "_" ";" words ${name})
  set(type "")
  foreach(word IN LISTS words)
    string(SUBSTRING ${word} 0 1 first)
    string(SUBSTRING ${word} 1 -1 rest)
    string(TOUPPER ${first} first)
    string(APPEND type ${first}${rest})
  endforeach()
  list(APPEND types ${type}Fault)
endforeach()
list(JOIN types ", " types)
set(generated ${PROJECT_BINARY_DIR}/generated)
file(CONFIGURE OUTPUT ${generated}/sim/fault/kinds.hpp @ONLY CONTENT
  "// Made by cmake/fault_kinds.cmake.\n#pragma once\n#include <variant>\n\n@includes@
namespace faultline {\nusing AnyFault = std::variant<@types@>;\n}  // namespace faultline\n")
target_sources(faultline_sim PUBLIC FILE_SET generated TYPE HEADERS BASE_DIRS ${generated}
  FILES ${generated}/sim/fault/kinds.hpp)
