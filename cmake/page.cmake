# faultline_page(target): embeds the page that shows a run (explain/html). Its modules become one script, because a page
# that is opened from a disk may not import files. The page allows only the script with this hash.
function(faultline_page target)
  set(folder ${PROJECT_SOURCE_DIR}/explain/html/web)
  set(script "\n")
  foreach(module lists words make draw machine_marks data
      colours latency rows row_names families lanes clients overview messages flags pointer diagram legend
      svg picture state why comparison machines inspector sequence view ring story difference runs two_runs editor
      steering server search operations main)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${folder}/${module}.js)
    file(READ ${folder}/${module}.js text)
    string(REGEX REPLACE "\nimport [^;]*;" "" text "${text}")
    string(REGEX REPLACE "\nexport " "\n" text "${text}")
    string(APPEND script "// ${module}.js\n${text}")
  endforeach()
  string(SHA256 hash "${script}")
  faultline_embed_text(${target} page_script "${script}")
  faultline_embed_text(${target} page_script_sha256 "${hash}")
  faultline_embed(${target} explain/html/web/page.css page_style)
  faultline_embed(${target} explain/html/web/page.html page_template)
endfunction()
