// machine_object_keys.cpp: the keys of the objects inside a group of machines, and those of "host".
#include "sim/scenario/file/machine_keys.hpp"
#include "sim/scenario/file/machine_values.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

ScenarioKeys keys_of(MachineFile& file) {
  return {
      ScenarioKey("text", file.text, is::file_text, "The text, or a list of its lines. It may contain placeholders.",
                  {.required = true}),
  };
}

ScenarioKeys keys_of(HealthCheck& check) {
  MachineCommand& probe = check.command;
  return {
      ScenarioKey(key_of_program, probe, is::program, "", {.required = true, .definition = "machine_command"}),
      ScenarioKey("every", check.every, is::length, "The delay before each attempt. Default: $default."),
      ScenarioKey("timeout", check.timeout, is::length, "An attempt is killed after this time. Default: $default."),
  };
}

ScenarioKeys keys_of(MachineAction& action) {
  return {
      ScenarioKey(key_of_program, action.command, is::program, "", {.required = true, .definition = "machine_command"}),
      ScenarioKey("restart", action.restarts, is::flag,
                  "After the command has succeeded, the machine's commands get SIGTERM and start again. Default: "
                  "$default."),
  };
}

ScenarioKeys keys_of(MachineAlternative& alternative) {
  return {
      ScenarioKey("environment", alternative.environment, is::environment,
                  "Variables that are added to those of the group, or replace them."),
      ScenarioKey("arguments", alternative.arguments, is::arguments,
                  "Arguments that are appended to the group's first command."),
  };
}

ScenarioKeys keys_of(MachineUpgrade& upgrade) {
  return {
      ScenarioKey("at", upgrade.at, is::time_in_run, "The time at which the first machine restarts.",
                  {.required = true}),
      ScenarioKey("every", upgrade.every, is::duration, "The interval between machines. Default: $default."),
      ScenarioKey(key_of_program, upgrade.commands, is::only_command, "",
                  {.is_written = upgrade.commands.size() == 1, .definition = "machine_command"}),
      ScenarioKey("commands", upgrade.commands, is::commands, "",
                  {.is_written = upgrade.commands.size() != 1, .definition = "machine_commands"}),
  };
}

ScenarioKeys keys_of(ThreadStalls& stalls) {
  constexpr std::uint32_t most_steps = 1'000'000;  // about half a CPU minute
  return {
      ScenarioKey("one_in", stalls.one_in, is::integer,
                  R"(A thread stalls at one in this many syscalls and clock reads. Required without "preempt".)",
                  {.least = 1, .most = 1'000'000'000}),
      ScenarioKey("preempt", stalls.preempts, is::flag,
                  "Threads also stall between syscalls, which exposes races. Default: $default."),
      ScenarioKey("between_processes", stalls.between_processes, is::flag,
                  R"("preempt" also applies to processes that share memory. Default: $default.)"),
      ScenarioKey("steps", stalls.steps, is::integer,
                  R"(Each machine's budget of single steps and breakpoint hits for "preempt". Default: $default.)",
                  {.least = 1, .most = most_steps}),
      ScenarioKey("for", stalls.longest, is::length, "The longest stall.", {.required = true}),
      ScenarioKey("from", stalls.from, is::time_in_run, "The earliest start of a stall. Default: $default."),
      ScenarioKey("to", stalls.to, is::end_time, "The latest start of a stall. Default: the end of the run."),
  };
}

ScenarioKeys keys_of(TestSuite& suite) {
  return {
      ScenarioKey("ignore", suite.ignored, is::test_names,
                  "The tests that may fail, by their names in the JUnit report."),
      ScenarioKey("only", suite.only, is::name, "The one test that runs. Shrinking sets it. Default: all."),
      ScenarioKey("allow_degraded", suite.allows_degraded, is::flag,
                  "A fault excuses a failing test even if none of its calls returned an error. Default: $default."),
  };
}

ScenarioKeys keys_of(MpiSettings& mpi) {
  return {
      ScenarioKey(
          "eager_limit", mpi.eager_limit, is::integer,
          "A standard send waits for its receive if, with a header of 56, it has more bytes. Default: $default.",
          {.most = INT32_MAX}),
      ScenarioKey("allow_unreceived", mpi.allows_unreceived, is::flag,
                  "Messages may be unreceived, and receives pending, at MPI_Finalize. Default: $default."),
  };
}

ScenarioKeys keys_of(HistoryRules& history) {
  return {
      ScenarioKey("model", history.model, is::term,
                  "A consistency model of `faultline history check`. Default: that of the workload.",
                  {.expected = R"(a consistency model is expected, such as "register")"}),
      ScenarioKey("level", history.level, is::term,
                  R"(The transaction isolation level. Default: "strict-serializable".)",
                  {.expected = R"(an isolation level is expected, such as "serializable")"}),
      ScenarioKey("initial", history.initial, is::any_json,
                  "The initial value of the object. Default: depends on the consistency model."),
  };
}

ScenarioKeys keys_of(MachineRole& role) {
  return {
      ScenarioKey("begins", role.begins, is::log_text,
                  "A log line that contains this string gives the machine the role.", {.required = true}),
      ScenarioKey("ends", role.ends, is::log_text, "A log line that contains this string ends the role."),
  };
}

ScenarioKeys keys_of(MachineWorkload::Request& request) {
  return {
      ScenarioKey("at", request.at, is::time_in_run, "", {.required = true}),
      ScenarioKey("client", request.client, is::integer, "The index of its machine in the group. Default: $default.",
                  {.most = most_machines - 1, .is_written = true}),
      ScenarioKey("f", request.function, is::name, R"(The function, such as "write".)", {.required = true}),
      ScenarioKey("key", request.key, is::text, R"(The key, such as "k0".)"),
      ScenarioKey("value", request.value, is::any_json, "The argument of the function."),
      ScenarioKey("node", request.node, is::name,
                  R"(The machine in "to" that receives the request. Default: the client's current server.)"),
  };
}

ScenarioKeys keys_of(HostFacts& host) {
  return {
      ScenarioKey("processor", host.processor, is::text, "The CPU model."),
      ScenarioKey("features", host.features, is::list<is::text>, "The CPU features.",
                  {.expected = "features", .item = R"(One feature, such as "avx2".)"}),
      ScenarioKey("files", host.files, is::map<is::text>, "The host files that the programs read.",
                  {.expected = "a map from files to hashes", .item = "The hash of the file."}),
      ScenarioKey("variables", host.variables, is::map<is::text>,
                  "The environment variables that the machines read with {env NAME}.",
                  {.expected = "a map from variables to hashes", .item = R"(A hash of the value, or "unset".)"}),
      ScenarioKey("path", host.path, is::text, R"(The PATH of the machines, used as long as all "files" exist.)"),
      ScenarioKey("directory", host.directory, is::text,
                  R"(Where {here} was, so that "files" and "path" can follow a moved project.)"),
      ScenarioKey("snapshot", host.snapshot, is::text,
                  "In a packed failure, the directory that replaces the host's files, relative to {here}."),
      ScenarioKey("environment", host.environment, is::map<is::text>,
                  "The variables that pack --env included. They override those of the shell.",
                  {.expected = "a map from variables to values", .item = "The value for {env NAME}."}),
      ScenarioKey("digest", host.digest, is::text, "The digest of the packed run."),
      ScenarioKey("configuration", host.configuration, is::text,
                  "A hash of the commands and settings of the machines."),
      ScenarioKey("nearby_runs", host.nearby_runs, is::integer,
                  "The number of variations of the run that were tried when it was saved.", {.most = UINT32_MAX}),
      ScenarioKey("nearby_failures", host.nearby_failures, is::integer,
                  "How many of those variations failed too. The fewer, the longer --regression searches.",
                  {.most = UINT32_MAX}),
  };
}

}  // namespace faultline
