# shellcheck shell=bash
# The long parts of tools/test.

part_names=() part_lines=()
# part NAME DIRECTORIES SUMMARY: declares a part. Run it after a change in one of the directories.
part() {
  part_names+=("$1")
  part_lines+=("$(printf '%-16s %s\n%-16s covers %s' "$1" "$3" '' "$2")")
}
libraries='sim protocols check nodes kernel machines explore faults mpi_backend tools compat'

part slow "$libraries" 'the cases tagged [slow], all easy planted bugs, Go in WebAssembly, and long MPI runs'
part first-run "$libraries cmake" 'the unoptimized program of a new clone builds, and gives the same digests'
part instructions 'sim protocols check' 'three fixed scenarios take at most 3 % more instructions than is recorded'
part sanitize-engine 'sim protocols check kernel' 'the engine, all scenarios and the simulated kernel, sanitized'
part sanitize-search 'sim/scenario protocols check explore faults' \
  'the scenario reader, protocols, checkers, fuzzer and model checker, sanitized'
part sanitize-tools 'nodes kernel machines mpi_backend tools' \
  'all other test programs, such as those of the commands, sanitized'
part conformance 'sim protocols check faults' '1,000 seeds of each algorithm, and how often each property was checked'
part new-seeds 'sim protocols check faults' 'conformance and campaigns with the seeds that FAULTLINE_ROUND selects'
part hard-bugs 'protocols check faults' 'the planted bugs that need over 1,000 runs, and all with the strategy swarm'
part explore 'protocols check explore' 'model checking of each algorithm and each planted bug'
part large 'sim/engine protocols/consensus' 'a million processes, and 10,000 runs of each randomized consensus'
part machines 'nodes kernel machines faults examples' \
  'programs in five languages with 20 seeds each, and campaigns on real servers'
part systems 'nodes kernel machines faults check/history examples/systems' \
  'campaigns on examples/systems, and on their published bugs'
part portability 'nodes kernel machines faults examples tests/machines' \
  'the tests of real programs with ten other seeds, and another directory, PATH and user'
part parsers 'sim check/history nodes explore tools/run tools/load tools/sweep' 'libFuzzer on each parser that we wrote'
part documents 'docs examples scenarios protocols tools' 'the slow commands and tables of the documents'
part packages 'cmake include examples tools/python tools/install' \
  'the Debian packages and the wheel on a clean Debian 12, and a FetchContent build'
part clang "$libraries" 'the test programs and all digests, built by clang'
part o0 'sim protocols check' 'the tests of the engine and all digests, built by g++ -O0'
part o3 'sim protocols check' 'the tests of the engine and all digests, built by g++ -O3'
part headers "$libraries include" 'each header compiles alone'
part sources "$libraries" 'each source file compiles alone'
part tlc 'specs tools/trace' 'the TLA+ specifications and exported runs, if TLC_JAR names TLC'

list_parts() { printf '%s\n' "${part_lines[@]}"; }
is_part() { [[ $1 != *' '* && " ${part_names[*]} " == *" $1 "* ]]; }

# one_of WORD...: prints a regular expression that matches exactly these words.
one_of() { (IFS='|' && echo "^($*)\$"); }

tests_of_programs() { one_of "$@" "${@/%/_slow}"; }

# run_programs PRESET AREA...: builds and runs the Catch2 programs of these areas.
run_programs() {
  local preset=$1
  shift
  run_tests "$preset" "${*/#/test_}" -R "$(tests_of_programs "$@")"
}

run_part() {
  local engine=(core process engine recording scenarios) search=(scenario protocols check explore faults)
  local other_builds=(-L "$(one_of quick slow)" -LE one_build)
  case $1 in
    sanitize-engine) run_programs sanitize "${engine[@]}" linux ;;
    sanitize-search) run_programs sanitize "${search[@]}" ;;
    sanitize-tools)
      run_tests sanitize all "${other_builds[@]}" -E "$(tests_of_programs "${engine[@]}" linux "${search[@]}")"
      ;;
    clang) run_tests clang all "${other_builds[@]}" ;;
    o0 | o3) run_programs "$1" "${engine[@]}" scenario ;;
    machines)
      tools/setup release jdk
      tools/setup release postgres
      run_tests release all -L '^machines$'
      ;;
    parsers) run_tests fuzz fuzz_decode -L '^parsers$' ;;
    *) run_tests release all -L "^$1\$" ;;
  esac
}
