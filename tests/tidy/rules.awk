# The rules of tidy. The first file is the ratchet: "path lines" of files that may be longer than the
# limit, a count that may only go down.
BEGIN {
  max_columns = 120; max_lines = 400
  # A folder includes only what has a lower rank, and itself.
  rank["sim"] = 1; rank["protocols"] = 2; rank["check"] = 3
  rank["faults"] = 4; rank["explore"] = 4; rank["nodes"] = 4; rank["mpi_backend"] = 5;
  rank["run"] = 6; rank["explain"] = 7; rank["cli"] = 8
  rank["kernel"] = 8; rank["machines"] = 9  # only machines/ uses the kernel, and the kernel only sim/
}
function directory_of(name) { sub(/\/[^\/]*$/, "", name); return name }
# Do the includes that were read so far lead from one directory to the other?
function leads(from, to, seen,    next_ones, n) {
  if (from == to) return 1
  if (from in seen) return 0
  seen[from] = 1
  for (n = split(uses[from], next_ones, " "); n > 0; n--) if (leads(next_ones[n], to, seen)) return 1
  return 0
}
function closes_cycle(from, to,    seen) {
  if (from == to || (from, to) in is_used) return 0
  if (leads(to, from, seen)) return 1
  is_used[from, to] = 1
  uses[from] = uses[from] " " to
  return 0
}
function report(rule, text) { findings++; print FILENAME ":" FNR ": " rule ": " text }
function end_of_file() {
  if (file == "" || reading_ratchet) return
  if (lines > max_lines && !(file in ratchet))
    complain("file-length", lines " lines, allowed are " max_lines ": split the file")
  if (file in ratchet) {
    seen[file] = 1
    if (lines > ratchet[file])
      complain("file-length", lines " lines, the ratchet allows " ratchet[file] ": split the file")
    else if (lines < ratchet[file])
      complain("ratchet", lines " lines now: " (lines > max_lines ? "lower" : "remove") " its line in ratchet.txt")
  }
}
function complain(rule, text) { findings++; print file ":1: " rule ": " text }
# `line` with strings emptied and the comment cut off, a blank at either end.
function code_of(line) {
  gsub(/\\["\\]/, "", line)
  gsub(/"[^"]*"/, "\"\"", line)
  sub(/\/\/.*/, "", line)
  return " " line " "
}

FNR == 1 {
  end_of_file()
  file = FILENAME; reading_ratchet = (FILENAME ~ /ratchet\.txt$/)
  folder = FILENAME; sub(/\/.*/, "", folder)
  cpp = (FILENAME ~ /\.[ch]pp$/)
  keeps_determinism = cpp && (folder == "sim" || folder == "protocols")
  may_use_floats = (FILENAME ~ /^sim\/(core\/(distribution|json|math|random|units)|scenario\/)/)
  may_use_threads = (FILENAME ~ /backend|campaign/)
  # Loaders find out the kind of a system, and the others choose or describe one.
  is_pipeline = cpp && folder ~ /^(check|explore|faults|mpi_backend|run|explain|cli)$/ &&
    FILENAME !~ /^(run\/(load|nodes)|cli\/on_demand)\/|\/(fuzz_target|describe_target|(mpi|suite)_options)\.cpp$/
  if (folder == "protocols" && cpp && $0 !~ /^\/\/ ./)
    report("header-block", "a file of protocols/ opens with a comment: name, source, model, guarantees, cost")
}
{ lines = FNR }
reading_ratchet { if ($0 !~ /^(#|$)/) ratchet[$1] = $2; next }

length($0) > max_columns { report("line-length", length($0) " columns, allowed are " max_columns) }
/(^|[^A-Za-z0-9_])(TODO|FIXME|XXX)([^A-Za-z0-9_]|$)/ { report("to-do", "do it, or write an issue") }

cpp && /^[ \t]*#[ \t]*include[ \t]*"/ {
  split($0, quoted, "\"")
  path = quoted[2]; from = path; sub(/\/.*/, "", from)
  if (!(from in rank) && folder in rank)
    report("include-path", "\"" path "\" must be named from the root of the repository")
  else if (folder in rank && from != folder && rank[from] >= rank[folder])
    report("include-direction", folder " may not use " from)
  else if (folder == "kernel" && from != "kernel" && from != "sim")
    report("include-direction", "the kernel uses only sim")
  else if (from == folder && folder in rank && folder !~ /^(kernel|protocols)$/ &&
           closes_cycle(directory_of(FILENAME), directory_of(path)))
    report("include-cycle", directory_of(path) " uses " directory_of(FILENAME) ", perhaps indirectly: move what both need")
  else if (folder == "protocols" && path ~ /^sim\/(engine|scenario)\//)
    report("include-direction", "a protocol knows its context, not the engine or the scenario")
}

# Some structs declare such members, which may be copied or passed to describe_target().
is_pipeline && !/^  bool has_(machines|real_programs)|describe_target\(/ &&
  code_of($0) ~ /machine(s|_names)(\(\))?\.empty\(|has_(machines|real_programs)|runs_on_machine|if .*has_native_program/ {
  report("system-kind", "add an operation to TargetDescription or SystemUnderTest instead of testing the kind of system")
}

# One file reads our own sentences. The other two match C++ type names and the output of programs.
cpp && folder in rank && code_of($0) ~ /<regex>|std::[a-z_]*regex/ &&
  FILENAME !~ /^run\/trace\/(stored_notes|text)\.cpp$|^machines\/checkers\/machine_checker\.cpp$/ {
  report("regex", "pass values instead of parsing a message; run/trace/stored_notes.hpp reads the notes of a trace")
}

# These files write to a declared output, or into a directory of our own.
cpp && folder ~ /^(run|explain|cli|machines)$/ && code_of($0) ~ /std::o?fstream|OutputFile[ >]|fopen *\(|O_TRUNC/ &&
  FILENAME !~ /^run\/.*\/(write|save_scenario|trace_output|sweep_output)\.|^cli\/(export|new)\// &&
  FILENAME !~ /^machines\/(images\/|pack\/tar_archive|run\/machine_outputs)/ {
  report("unguarded-write", "use write_file(), which replaces only our own output (run/files/output_guard.hpp)")
}

keeps_determinism {
  code = code_of($0)
  if (code ~ /unordered_/) report("unordered", "its order differs between libraries: use map or set")
  if (code ~ /[^A-Za-z0-9_]s?rand *\(|random_device|mt19937|random_engine|std::[a-z_]*_distribution/)
    report("chance", "chance is keyed: draw from a Key")
  if (code ~ /(system|steady|high_resolution)_clock|[^A-Za-z0-9_](gettimeofday|clock_gettime) *\(|std::time *\(/)
    report("wall-clock", "time is handed in: ask the context")
  if (!may_use_floats && code ~ /[^A-Za-z0-9_](float|double)[^A-Za-z0-9_]/)
    report("floating-point", "only distributions, JSON and scenarios may: use integers")
  if (code ~ /std::(exp|exp2|log|log2|log10|log1p|expm1|pow|sin|cos|tan|asin|acos|atan|atan2|cbrt|tgamma|erf) *\(/)
    report("transcendental", "its last bit differs between libraries: use sim/core/math.hpp")
  if (!may_use_threads && code ~ /[^A-Za-z0-9_]j?thread/)
    report("thread", "only backends and campaigns may: a run has one thread")
}

END {
  end_of_file()
  for (name in ratchet)
    if (!(name in seen)) { findings++; print name ":1: ratchet: no such file: remove its line in ratchet.txt" }
  exit findings > 0
}
