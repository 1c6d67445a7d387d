# faultline_templates(target): embeds the files that `faultline new` writes (examples/templates, examples/systems).
# They become one text, in which each file is a line with its path, a line with its size, and its bytes.
function(faultline_templates target)
  set(folder ${PROJECT_SOURCE_DIR}/examples)
  file(GLOB paths RELATIVE ${folder} CONFIGURE_DEPENDS LIST_DIRECTORIES false
    ${folder}/templates/*/* ${folder}/systems/*/* ${folder}/systems/packages.sh)
  set(endings "cfg|conf|cpp|hcl|json|pl|properties|py|sh|sql|txt|yaml|yml")  # no files of editors
  list(FILTER paths INCLUDE REGEX "/(\\.gitignore|\\.python-version|run|[^./][^/]*\\.(${endings}))$")
  set(all "")
  foreach(path IN LISTS paths)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${folder}/${path})
    file(READ ${folder}/${path} text)
    string(LENGTH "${text}" size)
    string(APPEND all "${path}\n${size}\n${text}")
  endforeach()
  faultline_embed_text(${target} project_templates "${all}")
endfunction()
