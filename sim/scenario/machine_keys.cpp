// machine_keys.cpp: the keys of a group of machines.
#include "sim/scenario/machine_keys.hpp"

#include "sim/scenario/machine_text.hpp"
#include "sim/scenario/machine_values.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {

MachineKeys keys_of_group(MachineGroup& group, MachineWorkload& workload) {
  using Is = MachineValues;
  using enum KeyScope;
  constexpr std::uint32_t most_keys = 10'000;
  const bool has_history_key = group.history != HistoryRules{.recovers_within = group.history.recovers_within};
  return {
      machine_key(
          "count", group.count, Is::integer,
          "The number of machines, whose names then end in 0, 1, 2 and so on. Default: one machine, named after "
          "the group.",
          {.scope = Named, .least = 1, .most = most_machines, .is_written = group.is_numbered || group.count != 1}),
      machine_key("client", group.is_client, Is::flag,
                  "Marks the machines as clients, which get the highest IDs and are never random targets. Default: "
                  "$default.",
                  {.scope = Named, .is_written = group.is_client && !has_history(group) && !group.suite}),
      machine_key(
          "after", group.after, Is::group_names,
          "Delays the first start until these groups are ready. Default: a client waits for the servers that have "
          R"("ready", and a workload for those in "to".)",
          {.scope = Named, .examples = R"(["db", "init"])"}),
      machine_key("history", group.history, Is::history,
                  "The consistency model for the history that the programs print as JSON lines. The group is then a "
                  R"(client. With "workload", it overrides the workload's consistency model.)",
                  {.scope = Named,
                   .is_written = has_history_key,
                   .definition = "machine_history",
                   .examples = R"("set-full", {"model": "list-append", "level": "serializable"})"}),
      machine_key("recovers_within", group.history.recovers_within, Is::optional_length,
                  "The time after the last fault within which the system must respond to clients again. Requires "
                  R"("workload", "history" or "suite".)",
                  {.scope = Named}),
      machine_key("suite", group.suite, Is::suite,
                  "The command is a test suite, which is both the load and the check. The group is then a client. See "
                  "docs/reference/suites.md. Default: $default.",
                  {.scope = Named, .examples = R"(true, {"ignore": "test_upload"})"}),
      machine_key("workload", workload.kind, Is::workload,
                  R"(Each machine is a client with this workload. Requires "to", and "resp", "http" or an adapter in )"
                  R"("command".)",
                  {.scope = Named, .is_written = group.workload.has_value()}),
      machine_key(
          "roles", group.roles, Is::roles,
          "Roles other than the leader, by name. As a fault target, the name means the machine that took the role "
          "last and still has it.",
          {.scope = Named, .examples = R"({"controller": {"begins": "became active", "ends": "resigned"}})"}),
      machine_key("mpi", group.mpi, Is::mpi,
                  "Makes each machine a rank of one MPI job, whose program runs with Faultline's libmpi. Default: "
                  "$default.",
                  {.scope = Named}),
      machine_key("to", workload.to, Is::servers,
                  "The servers of the workload: a group or machine with a TCP port, or a list of them.",
                  {.scope = Workload, .is_written = group.workload.has_value(), .examples = R"("db:6379")"}),
      machine_key("resp", workload.resp, Is::resp,
                  "The workload uses RESP, the Redis protocol. An object overrides individual commands or names a "
                  "Sentinel. See docs/reference/workloads.md.",
                  {.scope = Workload, .definition = "machine_resp", .examples = R"(true, {"confirm": "WAIT 1 500"})"}),
      machine_key("http", workload.http, Is::http,
                  "The workload uses HTTP, with a request template for each function. See docs/reference/workloads.md.",
                  {.scope = Workload,
                   .definition = "machine_http",
                   .examples = R"({"read": {"get": "/kv/{key}", "result": "/value"}, )"
                               R"("write": {"put": "/kv/{key}", "text": "{value}"}})"}),
      machine_key(
          "mix", workload.mix, Is::mix,
          "The functions that clients call, optionally with weights. Default: all that have a template, with equal "
          "weight.",
          {.scope = Workload, .definition = "machine_mix", .examples = R"({"read": 2, "write": 1})"}),
      machine_key("keys", workload.keys, Is::integer, "The number of keys that the workload uses. Default: $default.",
                  {.scope = Workload, .least = 1, .most = most_keys}),
      machine_key(
          "active_keys", workload.active_keys, Is::integer,
          R"(Instead of fixed "keys", random requests use this many consecutive keys, and that window advances by )"
          R"(one key per "think".)",
          {.scope = Workload, .least = 1, .most = most_keys}),
      machine_key("value_bytes", workload.value_bytes, Is::integer,
                  "The server gets each value as a string that is padded to a random size of up to this many bytes, "
                  "so that its logs roll over. Default: no padding.",
                  {.scope = Workload, .least = 1, .most = 1 << 16}),
      machine_key("think", workload.think, Is::duration,
                  "The mean time between a response and the next request. Default: $default.", {.scope = Workload}),
      machine_key("timeout", workload.timeout, Is::length, "The request timeout. Default: $default.",
                  {.scope = Workload}),
      machine_key(
          "retries", workload.retries, Is::integer,
          "How often a request that has not succeeded is sent again. All attempts are one operation with the same "
          "{id}, so a server that is not idempotent violates HISTORY. Default: $default.",
          {.scope = Workload, .most = 100}),
      machine_key("requests", workload, Is::requests,
                  "The number of random requests per client, or an explicit list of requests. Default: no limit.",
                  {.scope = Workload,
                   .most = 1'000'000'000,
                   .is_written = !is_endless(workload),
                   .definition = "machine_requests",
                   .examples = R"(100, [{"at": "1s", "f": "write", "key": "k0", "value": 3}])"}),
      machine_key(
          key_of_program, group.commands, Is::only_command,
          "A program and its arguments, as a list or as a string that is split at spaces and may contain quotes. "
          R"(No shell is involved. The program is looked up in PATH, and "./x" is relative to "here". Placeholders: )"
          "{name}, {address}, {index}, {here}, {address of NAME}, {each GROUP: text}, {env NAME} and {env NAME: "
          "default}.",
          {.scope = Adapter,
           .is_written = group.commands.size() == 1,
           .examples = R"("python3 {here}/client.py", ["etcd", "--name", "{name}"])"}),
      machine_key("commands", group.commands, Is::commands,
                  "Commands that run concurrently after each boot of the machine.",
                  {.is_written = group.commands.size() > 1}),
      machine_key("setup", group.setup, Is::command_sequence,
                  R"(A command string, or a list of commands. They run in sequence before "command", until all have )"
                  "succeeded.",
                  {.examples = R"("mkdir logs", [["initdb", "-D", "db"]])"}),
      machine_key(
          "environment", group.environment, Is::environment,
          "The environment variables of the programs. Machines inherit none, but {env NAME} passes one through.",
          {.scope = Adapter, .examples = R"({"LEVEL": "debug"}, ["LEVEL=debug"])"}),
      machine_key(
          "files", group.files, Is::files,
          "The initial files on the disk, by their path on the machine. Relative paths start at /data. A path that "
          R"(ends in a slash, with an empty "text", is an empty directory.)",
          {.scope = Adapter, .examples = R"({"a.conf": "conf/a.conf", "b.conf": {"text": "port 1\n"}})"}),
      machine_key(
          "root", group.root, Is::text_with_placeholders,
          "A directory that is the machine's root file system, such as an unpacked container image. It is never "
          "modified. Default: the host's root.",
          {.scope = Adapter}),
      machine_key("stdin", group.input, Is::text,
                  "The standard input of the first command, without placeholders. In an MPI job, only rank 0 gets it. "
                  "Default: empty.",
                  {.examples = R"("3\n")"}),
      machine_key("restart", group.restart, Is::restart,
                  "Whether a command is restarted after it exits. Default: $default."),
      machine_key("trusted", group.is_trusted, Is::flag,
                  "Marks the group as a dependency that is not under test. Random faults never stop, pause or slow its "
                  "machines, but still hit the calls and links to them. Default: $default.",
                  {.is_written = group.is_trusted && !group.is_managed}),
      machine_key(
          "managed", group.is_managed, Is::flag,
          R"(As "trusted", but random faults also include outages, in which it keeps its data. Default: $default.)"),
      machine_key("ports", group.ports, Is::ports,
                  R"(TCP ports that the programs of clients also reach on localhost, each as "LOCAL:PORT".)",
                  {.examples = R"("8080:80")"}),
      machine_key("aliases", group.aliases, Is::host_names,
                  "More host names, which may contain dots. DNS resolves each to all machines that have it.",
                  {.examples = R"("db.internal")"}),
      machine_key("must_finish", group.must_finish, Is::flag,
                  "A command that nothing can wake is a violation, and one that still runs at the end is inconclusive. "
                  R"(Default: true with "mpi" or if all machines are clients, otherwise false.)"),
      machine_key("cpus", group.cpus, Is::integer, "The number of CPUs that the programs see. Default: $default.",
                  {.scope = Adapter, .least = 1, .most = 64}),
      machine_key(
          "finally", group.final_commands, Is::command_sequence,
          "A command string, or a list of commands. They start with the last fifth of the run, and must exit with "
          "0.",
          {.examples = R"("python3 {here}/read_all.py")"}),
      machine_key("upgrade", group, Is::upgrades, "A rolling upgrade, or a list of them in chronological order.",
                  {.is_written = !group.upgrades.empty(),
                   .definition = "machine_upgrades",
                   .examples = R"({"at": "5s", "every": "2s", "command": "./new-server"})"}),
      machine_key(
          "actions", group.actions, Is::actions,
          R"(Operator commands by name, which the fault "action" runs on a machine. The fuzzer schedules them.)",
          {.examples = R"({"save": "redis-cli bgsave"})"}),
      machine_key("alternatives", group.alternatives, Is::alternatives,
                  "Other settings by name. The fuzzer tries random combinations of them.",
                  {.examples = R"({"small": {"arguments": ["--log-size", "1M"]}})"}),
      machine_key("use_alternatives", group.used_alternatives, Is::alternative_names,
                  R"(The "alternatives" that apply. Default: none.)", {.examples = R"("small")"}),
      machine_key("adapter_port", group.adapter_port, Is::integer,
                  "The first command is an adapter with an embedded store. It gets the requests that workloads without "
                  "a client of their own send to this port.",
                  {.least = 1, .most = 65535}),
      machine_key(
          "tolerates", group.tolerated, Is::disk_faults,
          "The disk faults that the system claims to tolerate in this group. Violations that follow them are not "
          "excused."),
      machine_key(
          "accept_unsupported", group.accepted_syscalls, Is::syscall_names,
          "Syscalls whose unsupported uses are harmless in this group. The calls still fail, but a later violation "
          "is not inconclusive.",
          {.scope = Adapter, .examples = R"("getsockopt")"}),
      machine_key(
          "preempt_at", group.preemption_points, Is::code_addresses,
          "Code addresses at which a thread yields, for busy loops that make no syscall. Up to four per program. "
          "Faultline adds them by itself, but each then costs a run.",
          {.scope = Adapter, .examples = R"("server:0x401a2c")"}),
      machine_key("stalls", group.stalls, Is::stalls, "Suspends threads at random, as on an overloaded host.",
                  {.is_written = group.stalls.any(), .examples = R"({"one_in": 500, "for": "100ms"})"}),
      machine_key("ready", group.ready, Is::log_text,
                  "A machine is ready once a log line contains this string. Clients wait for readiness."),
      machine_key("forbid", group.forbidden, Is::log_texts,
                  "No log line may contain this string, or any of these strings.",
                  {.examples = R"(["panic:", "corrupt"])"}),
      machine_key(
          "agree", group.agreed, Is::log_texts,
          "All log lines of the group that contain this string must be equal from there on. Each string of a list "
          "is checked separately, and so is each {key}, which extends to the next text or to white space.",
          {.examples = R"("decided", "commits index {key}:")"}),
      machine_key("exclusive", group.exclusive, Is::exclusive_role,
                  R"(A role that at most one machine may have at a time, from a log line with "begins" until one with )"
                  R"("ends". A single string never ends. With {key} in the strings, each key is a separate role.)",
                  {.examples = R"("leads term {key}", {"begins": "enters", "ends": "leaves"})"}),
      machine_key("accept_crashes", group.accepted_crashes, Is::log_texts,
                  "A crash whose report contains this string, or any of these strings, counts as a deliberate exit.",
                  {.examples = R"("ECONNRESET")"}),
      machine_key("tmpfs", group.tmpfs, Is::absolute_paths,
                  "Directories in memory, which are empty after each kill, power loss and restart.",
                  {.examples = R"("/cache")"}),
      machine_key("leader", group.leader, Is::log_text,
                  R"(A log line that contains this string makes the machine the target "leader".)"),
      machine_key("follower", group.follower, Is::log_text,
                  R"(A log line that contains this string ends the machine's leadership. Requires "leader".)"),
      machine_key(
          "directory", group.directory, Is::absolute_path,
          R"(The working directory of all commands, which is created if it is missing. A program such as "./x" is )"
          R"(still relative to "here". Default: "/data".)",
          {.scope = Adapter, .examples = R"("/app")"}),
      machine_key(
          "user", group.user, Is::user,
          R"(The "UID:GID" of all commands, or one number for both. User 0 is root, and can change to another user. )"
          "Default: 1000.",
          {.scope = Adapter, .examples = R"("999:999")"}),
      machine_key(
          "health", group.health, Is::health,
          "A health check, which is repeated after the commands have started until it exits with 0. The machine is "
          "ready from then on.",
          {.examples = R"({"command": "redis-cli ping"})"}),
      machine_key("start", group.start, Is::start_delay,
                  "The delay before the commands first start. Default: $default.", {.scope = Any}),
      machine_key(
          "here", group.here, Is::text,
          "The base directory for {here} and relative paths, relative to this file. Default: the directory of the "
          "file that defines the machines.",
          {.scope = Any}),
  };
}

MachineKeys default_keys_of_group() {
  static MachineGroup group;
  static MachineWorkload workload;
  return keys_of_group(group, workload);
}

}  // namespace faultline
