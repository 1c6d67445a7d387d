# What must not compile: each snippet beside this file, alone, must fail, and the compiler must say the words
# that its lines "// expect: ..." name. One snippet says "// compiles" and must pass, lest all fail for a
# reason of their own. With a line "// one error", the compiler must report only one.
# What they all include is compiled first, and once.
# Call: cmake -D compiler= -D source= -D build= -P.
set(common ${build}/compile_fail/snippet.hpp)
file(MAKE_DIRECTORY ${build}/compile_fail)
execute_process(COMMAND ${compiler} -std=c++20 -w -I ${source} -x c++-header ${CMAKE_CURRENT_LIST_DIR}/snippet.hpp
  -o ${common}.gch COMMAND_ERROR_IS_FATAL ANY)
file(GLOB snippets ${CMAKE_CURRENT_LIST_DIR}/*.cpp)
set(problems "")
foreach(snippet IN LISTS snippets)
  execute_process(COMMAND ${compiler} -std=c++20 -fsyntax-only -I ${source} -I ${build}/generated
    -include ${common} ${snippet}
    OUTPUT_VARIABLE output ERROR_VARIABLE output RESULT_VARIABLE result)
  get_filename_component(name ${snippet} NAME)
  file(STRINGS ${snippet} expected REGEX "^// (expect: |compiles$)")
  if(NOT expected)
    string(APPEND problems "${name}: says neither `// expect: ...` nor `// compiles`\n")
  endif()
  file(STRINGS ${snippet} wants_one REGEX "^// one error$")
  string(REGEX MATCHALL " error: " errors "${output}")
  list(LENGTH errors count)
  if(wants_one AND NOT count EQUAL 1)
    string(APPEND problems "${name}: ${count} errors instead of one:\n${output}\n")
  endif()
  foreach(line IN LISTS expected)
    string(REGEX REPLACE "^// (expect: )?" "" words "${line}")
    string(FIND "${output}" "${words}" at)
    if(words STREQUAL "compiles")
      if(NOT result EQUAL 0)
        string(APPEND problems "${name}: should compile:\n${output}\n")
      endif()
    elseif(result EQUAL 0)
      string(APPEND problems "${name}: compiles, but should not\n")
    elseif(at EQUAL -1)
      string(APPEND problems "${name}: the compiler does not say `${words}`:\n${output}\n")
    endif()
  endforeach()
endforeach()
if(problems)
  message(FATAL_ERROR "${problems}")
endif()
