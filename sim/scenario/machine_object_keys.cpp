// machine_object_keys.cpp: the keys of the objects inside a group of machines, and those of "host".
#include "sim/scenario/machine_keys.hpp"
#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machine_values.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {

MachineKeys machine_keys_of(MachineFile& file) {
  using Is = MachineValues;
  return {
      machine_key("text", file.text, Is::file_text, "The text, or a list of its lines. It may contain placeholders.",
                  {.required = true}),
  };
}

MachineKeys machine_keys_of(HealthCheck& check) {
  using Is = MachineValues;
  MachineCommand& probe = check.command;
  return {
      machine_key(key_of_program, probe, Is::program, "", {.required = true, .definition = "machine_command"}),
      machine_key("every", check.every, Is::length, "The delay before each attempt. Default: $default."),
      machine_key("timeout", check.timeout, Is::length, "An attempt is killed after this time. Default: $default."),
  };
}

MachineKeys machine_keys_of(MachineAction& action) {
  using Is = MachineValues;
  return {
      machine_key(key_of_program, action.command, Is::program, "", {.required = true, .definition = "machine_command"}),
      machine_key("restart", action.restarts, Is::flag,
                  "After the command has succeeded, the machine's commands get SIGTERM and start again. Default: "
                  "$default."),
  };
}

MachineKeys machine_keys_of(MachineAlternative& alternative) {
  using Is = MachineValues;
  return {
      machine_key("environment", alternative.environment, Is::environment,
                  "Variables that are added to those of the group, or replace them."),
      machine_key("arguments", alternative.arguments, Is::arguments,
                  "Arguments that are appended to the group's first command."),
  };
}

MachineKeys machine_keys_of(MachineUpgrade& upgrade) {
  using Is = MachineValues;
  return {
      machine_key("at", upgrade.at, Is::time_in_run, "The time at which the first machine restarts.",
                  {.required = true}),
      machine_key("every", upgrade.every, Is::duration, "The interval between machines. Default: $default."),
      machine_key(key_of_program, upgrade.commands, Is::only_command, "",
                  {.is_written = upgrade.commands.size() == 1, .definition = "machine_command"}),
      machine_key("commands", upgrade.commands, Is::commands, "",
                  {.is_written = upgrade.commands.size() != 1, .definition = "machine_commands"}),
  };
}

MachineKeys machine_keys_of(ThreadStalls& stalls) {
  using Is = MachineValues;
  constexpr std::uint32_t most_steps = 1'000'000;  // about half a CPU minute
  return {
      machine_key("one_in", stalls.one_in, Is::integer,
                  R"(A thread stalls at one in this many syscalls and clock reads. Required without "preempt".)",
                  {.least = 1, .most = 1'000'000'000}),
      machine_key("preempt", stalls.preempts, Is::flag,
                  "Threads also stall between syscalls, which exposes races. Default: $default."),
      machine_key("between_processes", stalls.between_processes, Is::flag,
                  R"("preempt" also applies to processes that share memory. Default: $default.)"),
      machine_key("steps", stalls.steps, Is::integer,
                  R"(Each machine's budget of single steps and breakpoint hits for "preempt". Default: $default.)",
                  {.least = 1, .most = most_steps}),
      machine_key("for", stalls.longest, Is::length, "The longest stall.", {.required = true}),
      machine_key("from", stalls.from, Is::time_in_run, "The earliest start of a stall. Default: $default."),
      machine_key("to", stalls.to, Is::end_time, "The latest start of a stall. Default: the end of the run."),
  };
}

MachineKeys machine_keys_of(TestSuite& suite) {
  using Is = MachineValues;
  return {
      machine_key("ignore", suite.ignored, Is::test_names,
                  "The tests that may fail, by their names in the JUnit report."),
      machine_key("only", suite.only, Is::name, "The one test that runs. Shrinking sets it. Default: all."),
      machine_key("allow_degraded", suite.allows_degraded, Is::flag,
                  "A fault excuses a failing test even if none of its calls returned an error. Default: $default."),
  };
}

MachineKeys machine_keys_of(MpiSettings& mpi) {
  using Is = MachineValues;
  return {
      machine_key(
          "eager_limit", mpi.eager_limit, Is::integer,
          "A standard send waits for its receive if, with a header of 56, it has more bytes. Default: $default.",
          {.most = INT32_MAX}),
      machine_key("allow_unreceived", mpi.allows_unreceived, Is::flag,
                  "Messages may be unreceived, and receives pending, at MPI_Finalize. Default: $default."),
  };
}

MachineKeys machine_keys_of(HistoryRules& history) {
  using Is = MachineValues;
  return {
      machine_key("model", history.model, Is::term,
                  "A consistency model of `faultline history check`. Default: that of the workload.",
                  {.expected = R"(a consistency model is expected, such as "register")"}),
      machine_key("level", history.level, Is::term,
                  R"(The transaction isolation level. Default: "strict-serializable".)",
                  {.expected = R"(an isolation level is expected, such as "serializable")"}),
      machine_key("initial", history.initial, Is::any_json,
                  "The initial value of the object. Default: depends on the consistency model."),
  };
}

MachineKeys machine_keys_of(MachineRole& role) {
  using Is = MachineValues;
  return {
      machine_key("begins", role.begins, Is::log_text,
                  "A log line that contains this string gives the machine the role.", {.required = true}),
      machine_key("ends", role.ends, Is::log_text, "A log line that contains this string ends the role."),
  };
}

MachineKeys machine_keys_of(MachineWorkload::Request& request) {
  using Is = MachineValues;
  return {
      machine_key("at", request.at, Is::time_in_run, "", {.required = true, .definition = "duration"}),
      machine_key("client", request.client, Is::integer, "The index of its machine in the group. Default: $default.",
                  {.most = most_machines - 1, .is_written = true}),
      machine_key("f", request.function, Is::name, R"(The function, such as "write".)", {.required = true}),
      machine_key("key", request.key, Is::text, R"(The key, such as "k0".)"),
      machine_key("value", request.value, Is::any_json, "The argument of the function."),
      machine_key("node", request.node, Is::name,
                  R"(The machine in "to" that receives the request. Default: the client's current server.)"),
  };
}

MachineKeys machine_keys_of(HostFacts& host) {
  using Is = MachineValues;
  return {
      machine_key("processor", host.processor, Is::text, "The CPU model."),
      machine_key("features", host.features, Is::text_list, "The CPU features.",
                  {.expected = "features", .item = R"(One feature, such as "avx2".)"}),
      machine_key("files", host.files, Is::text_map, "The host files that the programs read.",
                  {.expected = "a map from files to hashes", .item = "The hash of the file."}),
      machine_key("variables", host.variables, Is::text_map,
                  "The environment variables that the machines read with {env NAME}.",
                  {.expected = "a map from variables to hashes", .item = R"(A hash of the value, or "unset".)"}),
      machine_key("path", host.path, Is::text, R"(The PATH of the machines, used as long as all "files" exist.)"),
      machine_key("directory", host.directory, Is::text,
                  R"(Where {here} was, so that "files" and "path" can follow a moved project.)"),
      machine_key("snapshot", host.snapshot, Is::text,
                  "In a packed failure, the directory that replaces the host's files, relative to {here}."),
      machine_key("environment", host.environment, Is::text_map,
                  "The variables that pack --env included. They override those of the shell.",
                  {.expected = "a map from variables to values", .item = "The value for {env NAME}."}),
      machine_key("digest", host.digest, Is::text, "The digest of the packed run."),
      machine_key("configuration", host.configuration, Is::text,
                  "A hash of the commands and settings of the machines."),
      machine_key("nearby_runs", host.nearby_runs, Is::integer,
                  "The number of variations of the run that were tried when it was saved.", {.most = UINT32_MAX}),
      machine_key("nearby_failures", host.nearby_failures, Is::integer,
                  "How many of those variations failed too. The fewer, the longer --regression searches.",
                  {.most = UINT32_MAX}),
  };
}

}  // namespace faultline
