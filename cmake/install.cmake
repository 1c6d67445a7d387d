# What `cmake --install` leaves, and the Debian packages that `cpack` makes of it:
#   faultline      the program with its manual page, completion, manual, scenarios and examples
#   faultline-mpi  the program for the ranks of an MPI job
#   faultline-dev  headers, libraries and a CMake package, for protocols of your own
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/faultline)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME faultline)

get_property(libraries GLOBAL PROPERTY faultline_libraries)
set(mpi_libraries)
if(TARGET faultline_ranks)
  list(REMOVE_ITEM libraries faultline_mpi_backend)  # a program without ranks needs no MPI
  set(mpi_libraries faultline_mpi_backend)
endif()
install(TARGETS ${libraries} faultline_public faultline_modules faultline_simulator EXPORT faultline COMPONENT dev
  INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} ${CMAKE_INSTALL_INCLUDEDIR}/faultline)
install(EXPORT faultline NAMESPACE faultline:: FILE faultline-targets.cmake DESTINATION ${package_dir} COMPONENT dev)
if(mpi_libraries)
  install(TARGETS ${mpi_libraries} faultline_ranks EXPORT faultline-mpi COMPONENT dev)
  install(EXPORT faultline-mpi NAMESPACE faultline:: FILE faultline-mpi-targets.cmake DESTINATION ${package_dir}
    COMPONENT dev)
endif()
install(CODE "include([[${CMAKE_CURRENT_LIST_DIR}/install_headers.cmake]])
  faultline_install_headers([[${PROJECT_SOURCE_DIR}]] [[${CMAKE_INSTALL_INCLUDEDIR}/faultline]])" COMPONENT dev)
configure_package_config_file(${CMAKE_CURRENT_LIST_DIR}/faultline-config.cmake.in
  ${PROJECT_BINARY_DIR}/faultline-config.cmake INSTALL_DESTINATION ${package_dir})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/faultline-config-version.cmake
  COMPATIBILITY AnyNewerVersion)  # programs that follow the manual keep working
install(FILES ${PROJECT_BINARY_DIR}/faultline-config.cmake ${PROJECT_BINARY_DIR}/faultline-config-version.cmake
  cmake/program.cmake cmake/sibling.cmake DESTINATION ${package_dir} COMPONENT dev)
install(FILES nodes/faultline.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/faultline COMPONENT dev)

# The C++ runtime of the compiler may be newer than that of the system, so the programs get their own copy.
set(runtime_dir ${CMAKE_INSTALL_LIBDIR}/faultline)
foreach(soname libstdc++.so.6 libgcc_s.so.1)
  execute_process(COMMAND g++ -print-file-name=${soname} OUTPUT_VARIABLE library OUTPUT_STRIP_TRAILING_WHITESPACE)
  file(REAL_PATH "${library}" library)
  install(FILES ${library} RENAME ${soname} DESTINATION ${runtime_dir})
endforeach()
file(RELATIVE_PATH to_runtime ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_LIBDIR}/faultline)
# In the build tree CMake would reserve room for this path with empty entries, which mean the working directory.
set(search_path INSTALL_RPATH $ORIGIN/${to_runtime} BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH_USE_LINK_PATH ON)
set_target_properties(faultline PROPERTIES ${search_path})
install(TARGETS faultline)
if(TARGET faultline-mpi)
  set_target_properties(faultline-mpi PROPERTIES ${search_path})
  install(TARGETS faultline-mpi COMPONENT mpi)
endif()
# The manual lies beside what it links to, as in the repository. Small images of Debian would drop share/doc.
install(FILES README.md CHANGELOG.md CONTRIBUTING.md DESTINATION ${CMAKE_INSTALL_DATADIR}/faultline)
install(DIRECTORY docs scenarios specs DESTINATION ${CMAKE_INSTALL_DATADIR}/faultline)
install(DIRECTORY examples USE_SOURCE_PERMISSIONS DESTINATION ${CMAKE_INSTALL_DATADIR}/faultline)
install(FILES ${PROJECT_BINARY_DIR}/faultline.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
install(FILES cli/command_line/completion/faultline.bash RENAME faultline
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES cli/command_line/completion/faultline.fish
  DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
if(TARGET faultline-mpi)  # bash and fish load a script by the name of the command
  install(FILES cli/command_line/completion/faultline.bash RENAME faultline-mpi COMPONENT mpi
    DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
  install(FILES cli/command_line/completion/faultline.fish RENAME faultline-mpi.fish COMPONENT mpi
    DESTINATION ${CMAKE_INSTALL_DATADIR}/fish/vendor_completions.d)
endif()
foreach(folder site-functions vendor-completions)  # Debian's zsh reads the first one in /usr/local, the other in /usr
  install(FILES cli/command_line/completion/_faultline DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/${folder})
endforeach()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_CONTACT "Faultline maintainers <maintainers@faultline.example>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic simulator for distributed systems")
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)  # asks dpkg-shlibdeps for the packages of shared libraries
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_FAULTLINE_PACKAGE_NAME faultline)
set(CPACK_DEBIAN_FAULTLINE_PACKAGE_DEPENDS libarchive13)  # loaded on demand, so dpkg-shlibdeps misses it
set(CPACK_DEBIAN_FAULTLINE_PACKAGE_RECOMMENDS "faultline-mpi, chromium | www-browser")
set(CPACK_DEBIAN_FAULTLINE_PACKAGE_SUGGESTS faultline-dev)
set(CPACK_DEBIAN_FAULTLINE_PACKAGE_REPLACES faultline-dev)  # an older one has the examples
set(CPACK_COMPONENT_FAULTLINE_DESCRIPTION
  "Describe a cluster, its network, and what goes wrong in a short JSON file.
Faultline runs it in simulated time, and checks that the protocol keeps its
promises. It finds the faults that break a protocol, and shows each run as a
page for a browser. The manual begins at /usr/share/faultline/README.md.")
set(CPACK_DEBIAN_MPI_PACKAGE_NAME faultline-mpi)
set(CPACK_DEBIAN_MPI_PACKAGE_DEPENDS "faultline, openmpi-bin")
set(CPACK_COMPONENT_MPI_DESCRIPTION
  "Runs a scenario of Faultline for real, with one process in each rank of an
Open MPI job. Also spreads many simulated runs over the ranks.")
set(CPACK_DEBIAN_DEV_PACKAGE_NAME faultline-dev)
set(CPACK_DEBIAN_DEV_PACKAGE_DEPENDS "libc6-dev, make | ninja-build, libdw-dev, libisal-dev, libnghttp2-dev, \
libsodium-dev, libspdlog-dev, libxxhash-dev, libyaml-cpp-dev, zlib1g-dev")
set(CPACK_DEBIAN_DEV_PACKAGE_RECOMMENDS "faultline, libopenmpi-dev")
set(CPACK_COMPONENT_DEV_DESCRIPTION
  "Headers, libraries and a CMake package, to write protocols of your own.
The command 'faultline new protocol NAME' makes a whole project.")
include(CPack)

# Makes the packages. `cpack` alone does not build what it packs.
set(packed faultline faultline_simulator ${libraries})
if(TARGET faultline-mpi)
  list(APPEND packed faultline-mpi)
endif()
add_custom_target(deb COMMAND ${CMAKE_CPACK_COMMAND} -G DEB WORKING_DIRECTORY ${PROJECT_BINARY_DIR} VERBATIM)
add_dependencies(deb ${packed})
