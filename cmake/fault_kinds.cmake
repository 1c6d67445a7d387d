# Makes the header sim/fault/kinds.hpp, which includes every file of sim/fault/kinds/ and defines the variant of all
# kinds of fault: sim/fault/kinds/majority_ring.hpp has the type MajorityRingFault. So a new kind is one new file.
file(GLOB files CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/sim/fault/kinds/*.hpp)
list(SORT files)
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
