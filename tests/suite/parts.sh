# shellcheck shell=bash
# The long parts of tools/test.

part_names=() part_lines=()
# part NAME DIRECTORIES SUMMARY: declares a part. Run it after a change in one of the directories.
part() {
  part_names+=("$1")
  part_lines+=("$(printf '%-13s %s\n%-13s covers %s' "$1" "$3" '' "$2")")
}
libraries='sim protocols check nodes kernel machines explore faults mpi_backend run explain cli include'

part slow "$libraries cmake docs examples scenarios" 'the tests that need the optimized build, or further programs'
part instructions 'sim protocols check' 'three fixed scenarios take at most 3 % more instructions than is recorded'
part sanitize 'sim nodes kernel mpi_backend run explain cli' \
  'the test programs with sanitizers, and libFuzzer on our parsers'
part search 'sim protocols check faults explore specs' \
  'conformance, campaigns with new seeds, the planted bugs, model checking, and TLC'
part machines 'kernel machines examples' \
  'programs in five languages, campaigns on real servers, and other seeds, directory, PATH and user'
part release 'cmake include examples/systems tools/install python' \
  'published bugs, packages, the first build, slow commands of the documents, other compilers, and each file alone'

list_parts() { printf '%s\n' "${part_lines[@]}"; }

# is_part NAME: sanitize-engine is the subset of sanitize that CI runs: the quick tests of engine and kernel.
is_part() { [[ $1 != *' '* && " ${part_names[*]} sanitize-engine " == *" $1 "* ]]; }

# one_of WORD...: prints a regular expression that matches exactly these words.
one_of() { (IFS='|' && echo "^($*)\$"); }

# run_programs PRESET AREA...: builds and runs the Catch2 programs of these areas.
run_programs() {
  local preset=$1
  shift
  run_tests "$preset" "${*/#/test_}" -R "$(one_of "$@" "${@/%/_slow}")"
}

run_part() {
  local engine=(core process engine recording scenarios)
  local for_each_build=(-L "$(one_of quick slow)" -LE one_build)
  case $1 in
    sanitize-engine) run_tests sanitize "${engine[*]/#/test_} test_linux" -R "$(one_of "${engine[@]}" linux)" ;;
    sanitize)
      run_tests sanitize all "${for_each_build[@]}"
      run_tests fuzz fuzz_decode -L '^sanitize$'
      ;;
    machines)
      tools/setup release postgres
      run_tests release all -L '^machines$'
      ;;
    release)
      run_tests release all -L '^release$'
      run_tests quick quick_tests -L '^quick$'
      run_tests clang all "${for_each_build[@]}"
      run_programs o0 "${engine[@]}" scenario
      run_programs o3 "${engine[@]}" scenario
      ;;
    *) run_tests release all -L "^$1\$" ;;
  esac
}
