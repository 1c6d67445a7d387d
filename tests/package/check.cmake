# Installs the build into a folder of its own and builds examples/lock against it, as a user would who has nothing else
# of Faultline. Then follows docs/guide/own_protocol.md and docs/guide/ci.md. `ranks` goes on from there.
# Call: cmake -D build= -D compiler= -D version= -P.
set(work ${build}/package)
file(REMOVE_RECURSE ${work})
function(run)
  execute_process(COMMAND ${ARGN} WORKING_DIRECTORY ${work}/lock OUTPUT_VARIABLE output ERROR_VARIABLE output
    RESULT_VARIABLE result)
  if(NOT result EQUAL 0)
    message(FATAL_ERROR "${ARGN} failed (${result}):\n${output}")
  endif()
  set(output "${output}" PARENT_SCOPE)
endfunction()
function(expect text)
  string(FIND "${output}" "${text}" at)
  if(at EQUAL -1)
    message(FATAL_ERROR "expected\n${text}\nfound\n${output}")
  endif()
endfunction()

file(MAKE_DIRECTORY ${work}/lock)
run(${CMAKE_COMMAND} --install ${build} --prefix ${work}/prefix)
file(COPY ${work}/prefix/share/faultline/examples/lock DESTINATION ${work})
# The project also gets a model.
file(COPY ${CMAKE_CURRENT_LIST_DIR}/counter.cpp DESTINATION ${work}/lock)
file(APPEND ${work}/lock/CMakeLists.txt
  "add_executable(counter counter.cpp)\ntarget_link_libraries(counter PRIVATE faultline::faultline)\n")
set(ENV{CMAKE_PREFIX_PATH} ${work}/prefix)
set(ENV{CMAKE_GENERATOR} Ninja)
set(ENV{CXX} ${compiler})
set(ENV{BUILD_NUMBER} 1)
run(${CMAKE_COMMAND} -B build)
run(${CMAKE_COMMAND} --build build)

# What users include needs nothing that the package does not ask for.
file(GLOB_RECURSE headers ${work}/prefix/include/*.hpp)
foreach(header IN LISTS headers)
  file(STRINGS ${header} found REGEX "#include <(nlohmann|valijson|CLI|catch2|benchmark)")
  if(found)
    message(FATAL_ERROR "${header}: ${found}")
  endif()
endforeach()

run(build/counter)
expect("lines 2 and 2, counter 1")

# The command line of the project's own program knows the project's protocol.
run(build/lock --version)
expect("faultline ${version}")
run(build/lock test)
expect("process 2 acquired the lock 1 times")
run(build/lock describe LeaseLock)
expect("A server lends the lock to one process after the other.")
run(build/lock run lock.json --trace lock.trace)
expect("ok: ")
run(build/lock export lock.trace --format jsonl)
expect([["type":"LockService::Acquired"]])

# A build server finds the bug, and keeps what shows it.
execute_process(COMMAND ./ci.sh 10m WORKING_DIRECTORY ${work}/lock OUTPUT_VARIABLE output ERROR_VARIABLE output
  RESULT_VARIABLE result)
if(NOT result EQUAL 1)
  message(FATAL_ERROR "ci.sh ended with ${result}, expected was 1:\n${output}")
endif()
file(READ ${work}/lock/results/run.xml output)
expect("tests=\"1\" failures=\"0\" errors=\"0\"")
file(READ ${work}/lock/results/fuzz.xml output)
expect("name=\"MUTEX\"")
run(build/lock run results/failures/lock-MUTEX.json)
file(SIZE ${work}/lock/results/failures.html size)
if(size LESS 100000)
  message(FATAL_ERROR "results/failures.html has only ${size} bytes")
endif()

# The failure is committed, and the next build runs it first.
file(COPY ${work}/lock/results/failures/lock-MUTEX.json DESTINATION ${work}/lock/regressions)
set(ENV{BUILD_NUMBER} 2)
execute_process(COMMAND ./ci.sh 10m WORKING_DIRECTORY ${work}/lock OUTPUT_VARIABLE output ERROR_VARIABLE output
  RESULT_VARIABLE result)
if(NOT result EQUAL 1)
  message(FATAL_ERROR "ci.sh with a saved failure ended with ${result}, expected was 1:\n${output}")
endif()
expect("from seed 2")
file(READ ${work}/lock/results/regressions.xml output)
expect("not fixed: MUTEX is violated")
