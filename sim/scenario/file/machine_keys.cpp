// machine_keys.cpp: the keys of a group of machines.
#include "sim/scenario/file/machine_keys.hpp"

#include "sim/scenario/file/machine_values.hpp"
#include "sim/scenario/machines/machine_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {

ScenarioKeys keys_of_group(MachineGroup& group, MachineWorkload& workload) {
  using enum KeyScope;
  constexpr std::uint32_t most_keys = 10'000;
  const bool has_history_key = group.history != HistoryRules{.recovers_within = group.history.recovers_within};
  return {
      ScenarioKey(
          "count", group.count, is::integer,
          "The number of machines, whose names then end in 0, 1, 2 and so on. Default: one machine, named after "
          "the group.",
          {.scope = Named, .least = 1, .most = most_machines, .is_written = group.is_numbered || group.count != 1}),
      ScenarioKey("client", group.is_client, is::flag,
                  "Marks the machines as clients, which get the highest IDs and are never random targets. Default: "
                  "$default.",
                  {.scope = Named, .is_written = group.is_client && !has_history(group) && !group.suite}),
      ScenarioKey(
          "after", group.after, is::group_names,
          "Delays the first start until these groups are ready. Default: a client waits for the servers that have "
          R"("ready", and a workload for those in "to".)",
          {.scope = Named, .examples = R"(["db", "init"])"}),
      ScenarioKey("history", group.history, is::history,
                  "The consistency model for the history that the programs print as JSON lines. The group is then a "
                  R"(client. With "workload", it overrides the workload's consistency model.)",
                  {.scope = Named,
                   .is_written = has_history_key,
                   .definition = "machine_history",
                   .examples = R"("set-full", {"model": "list-append", "level": "serializable"})"}),
      ScenarioKey("recovers_within", group.history.recovers_within, is::optional<is::length>,
                  "The time after the last fault within which the system must respond to clients again. Requires "
                  R"("workload", "history" or "suite".)",
                  {.scope = Named}),
      ScenarioKey("suite", group.suite, is::suite,
                  "The command is a test suite, which is both the load and the check. The group is then a client. See "
                  "docs/reference/suites.md. Default: $default.",
                  {.scope = Named, .examples = R"(true, {"ignore": "test_upload"})"}),
      ScenarioKey("workload", workload.kind, is::workload,
                  R"(Each machine is a client with this workload. Requires "to", and "resp", "http" or an adapter in )"
                  R"("command".)",
                  {.scope = Named, .is_written = group.workload.has_value()}),
      ScenarioKey(
          "roles", group.roles, is::roles,
          "Roles other than the leader, by name. As a fault target, the name means the machine that took the role "
          "last and still has it.",
          {.scope = Named, .examples = R"({"controller": {"begins": "became active", "ends": "resigned"}})"}),
      ScenarioKey("mpi", group.mpi, is::mpi,
                  "Makes each machine a rank of one MPI job, whose program runs with Faultline's libmpi. Default: "
                  "$default.",
                  {.scope = Named}),
      ScenarioKey("to", workload.to, is::servers,
                  "The servers of the workload: a group or machine with a TCP port, or a list of them.",
                  {.scope = Workload, .is_written = group.workload.has_value(), .examples = R"("db:6379")"}),
      ScenarioKey("resp", workload.resp, is::resp,
                  "The workload uses RESP, the Redis protocol. An object overrides individual commands or names a "
                  "Sentinel. See docs/reference/workloads.md.",
                  {.scope = Workload, .definition = "machine_resp", .examples = R"(true, {"confirm": "WAIT 1 500"})"}),
      ScenarioKey("http", workload.http, is::http,
                  "The workload uses HTTP, with a request template for each function. See docs/reference/workloads.md.",
                  {.scope = Workload,
                   .definition = "machine_http",
                   .examples = R"({"read": {"get": "/kv/{key}", "result": "/value"}, )"
                               R"("write": {"put": "/kv/{key}", "text": "{value}"}})"}),
      ScenarioKey(
          "mix", workload.mix, is::mix,
          "The functions that clients call, optionally with weights. Default: all that have a template, with equal "
          "weight.",
          {.scope = Workload, .definition = "machine_mix", .examples = R"({"read": 2, "write": 1})"}),
      ScenarioKey("keys", workload.keys, is::integer, "The number of keys that the workload uses. Default: $default.",
                  {.scope = Workload, .least = 1, .most = most_keys}),
      ScenarioKey(
          "active_keys", workload.active_keys, is::integer,
          R"(Instead of fixed "keys", random requests use this many consecutive keys, and that window advances by )"
          R"(one key per "think".)",
          {.scope = Workload, .least = 1, .most = most_keys}),
      ScenarioKey("value_bytes", workload.value_bytes, is::integer,
                  "The server gets each value as a string that is padded to a random size of up to this many bytes, "
                  "so that its logs roll over. Default: no padding.",
                  {.scope = Workload, .least = 1, .most = 1 << 16}),
      ScenarioKey("think", workload.think, is::duration,
                  "The mean time between a response and the next request. Default: $default.", {.scope = Workload}),
      ScenarioKey("timeout", workload.timeout, is::length, "The request timeout. Default: $default.",
                  {.scope = Workload}),
      ScenarioKey(
          "retries", workload.retries, is::integer,
          "How often a request that has not succeeded is sent again. All attempts are one operation with the same "
          "{id}, so a server that is not idempotent violates HISTORY. Default: $default.",
          {.scope = Workload, .most = 100}),
      ScenarioKey("requests", workload, is::requests,
                  "The number of random requests per client, or an explicit list of requests. Default: no limit.",
                  {.scope = Workload,
                   .most = 1'000'000'000,
                   .is_written = !is_endless(workload),
                   .definition = "machine_requests",
                   .examples = R"(100, [{"at": "1s", "f": "write", "key": "k0", "value": 3}])"}),
      ScenarioKey(
          key_of_program, group.commands, is::only_command,
          "A program and its arguments, as a list or as a string that is split at spaces and may contain quotes. "
          R"(No shell is involved. The program is looked up in PATH, and "./x" is relative to "here". Placeholders: )"
          "{name}, {address}, {index}, {here}, {address of NAME}, {each GROUP: text}, {env NAME} and {env NAME: "
          "default}.",
          {.scope = Adapter,
           .is_written = group.commands.size() == 1,
           .examples = R"("python3 {here}/client.py", ["etcd", "--name", "{name}"])"}),
      ScenarioKey("commands", group.commands, is::commands,
                  "Commands that run concurrently after each boot of the machine.",
                  {.is_written = group.commands.size() > 1}),
      ScenarioKey("setup", group.setup, is::command_sequence,
                  R"(A command string, or a list of commands. They run in sequence before "command", until all have )"
                  "succeeded.",
                  {.examples = R"("mkdir logs", [["initdb", "-D", "db"]])"}),
      ScenarioKey(
          "environment", group.environment, is::environment,
          "The environment variables of the programs. Machines inherit none, but {env NAME} passes one through.",
          {.scope = Adapter, .examples = R"({"LEVEL": "debug"}, ["LEVEL=debug"])"}),
      ScenarioKey(
          "files", group.files, is::files,
          "The initial files on the disk, by their path on the machine. Relative paths start at /data. A path that "
          R"(ends in a slash, with an empty "text", is an empty directory.)",
          {.scope = Adapter, .examples = R"({"a.conf": "conf/a.conf", "b.conf": {"text": "port 1\n"}})"}),
      ScenarioKey(
          "root", group.root, is::text_with_placeholders,
          "A directory that is the machine's root file system, such as an unpacked container image. It is never "
          "modified. Default: the host's root.",
          {.scope = Adapter}),
      ScenarioKey("stdin", group.input, is::text,
                  "The standard input of the first command, without placeholders. In an MPI job, only rank 0 gets it. "
                  "Default: empty.",
                  {.examples = R"("3\n")"}),
      ScenarioKey("restart", group.restart, is::restart,
                  "Whether a command is restarted after it exits. Default: $default."),
      ScenarioKey("trusted", group.is_trusted, is::flag,
                  "Marks the group as a dependency that is not under test. Random faults never stop, pause or slow its "
                  "machines, but still hit the calls and links to them. Default: $default.",
                  {.is_written = group.is_trusted && !group.is_managed}),
      ScenarioKey(
          "managed", group.is_managed, is::flag,
          R"(As "trusted", but random faults also include outages, in which it keeps its data. Default: $default.)"),
      ScenarioKey("ports", group.ports, is::ports,
                  R"(TCP ports that the programs of clients also reach on localhost, each as "LOCAL:PORT".)",
                  {.examples = R"("8080:80")"}),
      ScenarioKey("aliases", group.aliases, is::host_names,
                  "More host names, which may contain dots. DNS resolves each to all machines that have it.",
                  {.examples = R"("db.internal")"}),
      ScenarioKey("must_finish", group.must_finish, is::flag,
                  "A command that nothing can wake is a violation, and one that still runs at the end is inconclusive. "
                  R"(Default: true with "mpi" or if all machines are clients, otherwise false.)"),
      ScenarioKey("cpus", group.cpus, is::integer, "The number of CPUs that the programs see. Default: $default.",
                  {.scope = Adapter, .least = 1, .most = 64}),
      ScenarioKey(
          "finally", group.final_commands, is::command_sequence,
          "A command string, or a list of commands. They start with the last fifth of the run, and must exit with "
          "0.",
          {.examples = R"("python3 {here}/read_all.py")"}),
      ScenarioKey("upgrade", group, is::upgrades, "A rolling upgrade, or a list of them in chronological order.",
                  {.is_written = !group.upgrades.empty(),
                   .definition = "machine_upgrades",
                   .examples = R"({"at": "5s", "every": "2s", "command": "./new-server"})"}),
      ScenarioKey(
          "actions", group.actions, is::actions,
          R"(Operator commands by name, which the fault "action" runs on a machine. The fuzzer schedules them.)",
          {.examples = R"({"save": "redis-cli bgsave"})"}),
      ScenarioKey("alternatives", group.alternatives, is::alternatives,
                  "Other settings by name. The fuzzer tries random combinations of them.",
                  {.examples = R"({"small": {"arguments": ["--log-size", "1M"]}})"}),
      ScenarioKey("use_alternatives", group.used_alternatives, is::alternative_names,
                  R"(The "alternatives" that apply. Default: none.)", {.examples = R"("small")"}),
      ScenarioKey("adapter_port", group.adapter_port, is::integer,
                  "The first command is an adapter with an embedded store. It gets the requests that workloads without "
                  "a client of their own send to this port.",
                  {.least = 1, .most = 65535}),
      ScenarioKey(
          "tolerates", group.tolerated, is::disk_faults,
          "The disk faults that the system claims to tolerate in this group. Violations that follow them are not "
          "excused."),
      ScenarioKey(
          "accept_unsupported", group.accepted_syscalls, is::syscall_names,
          "Syscalls whose unsupported uses are harmless in this group. The calls still fail, but a later violation "
          "is not inconclusive.",
          {.scope = Adapter, .examples = R"("getsockopt")"}),
      ScenarioKey(
          "preempt_at", group.preemption_points, is::code_addresses,
          "Code addresses at which a thread yields, for busy loops that make no syscall. Up to four per program. "
          "Faultline adds them by itself, but each then costs a run.",
          {.scope = Adapter, .examples = R"("server:0x401a2c")"}),
      ScenarioKey("stalls", group.stalls, is::stalls, "Suspends threads at random, as on an overloaded host.",
                  {.is_written = group.stalls.any(), .examples = R"({"one_in": 500, "for": "100ms"})"}),
      ScenarioKey("ready", group.ready, is::log_text,
                  "A machine is ready once a log line contains this string. Clients wait for readiness."),
      ScenarioKey("forbid", group.forbidden, is::log_texts,
                  "No log line may contain this string, or any of these strings.",
                  {.examples = R"(["panic:", "corrupt"])"}),
      ScenarioKey(
          "agree", group.agreed, is::log_texts,
          "All log lines of the group that contain this string must be equal from there on. Each string of a list "
          "is checked separately, and so is each {key}, which extends to the next text or to white space.",
          {.examples = R"("decided", "commits index {key}:")"}),
      ScenarioKey("exclusive", group.exclusive, is::exclusive_role,
                  R"(A role that at most one machine may have at a time, from a log line with "begins" until one with )"
                  R"("ends". A single string never ends. With {key} in the strings, each key is a separate role.)",
                  {.examples = R"("leads term {key}", {"begins": "enters", "ends": "leaves"})"}),
      ScenarioKey("accept_crashes", group.accepted_crashes, is::log_texts,
                  "A crash whose report contains this string, or any of these strings, counts as a deliberate exit.",
                  {.examples = R"("ECONNRESET")"}),
      ScenarioKey("tmpfs", group.tmpfs, is::absolute_paths,
                  "Directories in memory, which are empty after each kill, power loss and restart.",
                  {.examples = R"("/cache")"}),
      ScenarioKey("leader", group.leader, is::log_text,
                  R"(A log line that contains this string makes the machine the target "leader".)"),
      ScenarioKey("follower", group.follower, is::log_text,
                  R"(A log line that contains this string ends the machine's leadership. Requires "leader".)"),
      ScenarioKey(
          "directory", group.directory, is::absolute_path,
          R"(The working directory of all commands, which is created if it is missing. A program such as "./x" is )"
          R"(still relative to "here". Default: "/data".)",
          {.scope = Adapter, .examples = R"("/app")"}),
      ScenarioKey(
          "user", group.user, is::user,
          R"(The "UID:GID" of all commands, or one number for both. User 0 is root, and can change to another user. )"
          "Default: 1000.",
          {.scope = Adapter, .examples = R"("999:999")"}),
      ScenarioKey(
          "health", group.health, is::optional<is::object<HealthCheck>>,
          "A health check, which is repeated after the commands have started until it exits with 0. The machine is "
          "ready from then on.",
          {.what = "a health check", .examples = R"({"command": "redis-cli ping"})"}),
      ScenarioKey("start", group.start, is::start_delay,
                  "The delay before the commands first start. Default: $default.", {.scope = Any}),
      ScenarioKey(
          "here", group.here, is::text,
          "The base directory for {here} and relative paths, relative to this file. Default: the directory of the "
          "file that defines the machines.",
          {.scope = Any}),
  };
}

ScenarioKeys default_keys_of_group() {
  static MachineGroup group;
  static MachineWorkload workload;
  return keys_of_group(group, workload);
}

}  // namespace faultline
