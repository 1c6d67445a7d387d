# faultline_embed(target file symbol): makes the text of a file a `const char* symbol` in the namespace of the
# target, so that the binary has it wherever it is.
function(faultline_embed target file symbol)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${file})
  file(READ ${PROJECT_SOURCE_DIR}/${file} text)
  faultline_embed_text(${target} ${symbol} "${text}")
endfunction()

# faultline_embed_text(target symbol text): the same for a text.
function(faultline_embed_text target symbol text)
  set(made ${PROJECT_BINARY_DIR}/embedded/${symbol}.cpp)
  set(code "extern const char* const ${symbol};\nconst char* const ${symbol} = R\"embedded(${text})embedded\";\n")
  string(REPLACE _ :: namespace ${target})
  file(CONFIGURE OUTPUT ${made} CONTENT "namespace ${namespace} {\n@code@}\n" @ONLY)
  target_sources(${target} PRIVATE ${made})
  # Compiled alone, so that a change of the text compiles nothing else.
  set_source_files_properties(${made} PROPERTIES SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
