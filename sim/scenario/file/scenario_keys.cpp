// scenario_keys.cpp: the top-level keys of a scenario, and those of "reseed", "clocks" and "storage".
#include <algorithm>
#include <ranges>

#include "sim/fault/fault.hpp"
#include "sim/scenario/file/machine_values.hpp"
#include "sim/scenario/file/version.hpp"
#include "sim/scenario/machines/calendar_date.hpp"
#include "sim/scenario/machines/certificates.hpp"

namespace faultline {
namespace is {

// ---- keys about the file, which are handled before it is read -----------------------------------

static void read_nothing(ScenarioReader&, Value, Scenario&, Rule) {}
static std::string write_nothing(const Scenario&) { return ""; }

constexpr ValueOf<Scenario> ignored_text({.base = &text}, read_nothing, write_nothing);

constexpr ValueOf<Scenario> file_version({.base = &integer}, read_nothing,
                                         [](const Scenario&) { return writing::whole(scenario_file_version); });

constexpr ValueOf<Scenario> base_file(
    {R"({"type": "string", "minLength": 1})"},
    [](ScenarioReader& r, Value v, Scenario&, Rule) {  // the loader merges the files, and removes this key
      r.problem(v.key(), R"(found "extends" in a scenario that was not read from a file)");
    },
    write_nothing);

// ---- the other kinds ----------------------------------------------------------------------------

constexpr ValueOf<std::string> prose(
    {R"({"type": ["string", "array"], "items": {"description": "One line.", "type": "string"}})"},
    [](ScenarioReader& r, Value v, std::string& out, Rule) {
      if (!v.is(JsonType::Array)) return r.text(out)(v);
      std::vector<std::string> lines;
      list<text>.read(r, v, lines, {.expected = "lines of text"});
      for (const std::string& line : lines) out += (&line == &lines.front() ? "" : "\n") + line;
    },
    [](const std::string& value) {
      if (!value.contains('\n')) return json_text::quote(value);
      std::vector<std::string_view> lines;
      for (const auto line : std::views::split(value, '\n')) lines.emplace_back(line);
      return writing::array(lines, json_text::quote);
    });

constexpr ValueOf<Time> end_of_run(
    {.base = &length},
    [](ScenarioReader& r, Value v, Time& out, Rule) {
      Duration since_start{};
      r.positive(since_start)(v);
      out = Time{since_start};
    },
    [](const Time& value) { return writing::time(value); });

constexpr ValueOf<std::optional<Time>> start_of_finish(
    {.base = &duration},
    [](ScenarioReader& r, Value v, std::optional<Time>& out, Rule) {
      if (r.has_machines()) r.moment(out.emplace())(v);
      else r.problem(v.key(), R"(found "finish_from", which needs "machines"; other runs end at "until")");
    },
    write_optional<time>);

constexpr ValueOf<ProcessIds> twins(
    {.base = &processes}, [](ScenarioReader& r, Value v, ProcessIds& out, Rule) { r.ids(v, out); }, writing::processes);

constexpr ValueOf<Fault> fault(
    {.text = R"({"type": "object", "required": ["fault"], "anyOf": [{"required": ["at"]}, {"required": ["when"]}],
         "properties": {"fault": {"description": "The fault type."}, "when": $base}})",
     .base = &trigger},
    [](ScenarioReader& r, Value v, Fault& out, Rule) { r.fault(v, out); }, writing::fault);

constexpr ValueOf<Scenario> recovery(
    {.base = &flag},
    [](ScenarioReader& r, Value v, Scenario& out, Rule) {
      r.flag(out.must_recover)(v);
      out.is_application = out.must_recover;
    },
    [](const Scenario& s) { return writing::flag(s.must_recover); });

constexpr ValueOf<std::optional<std::int32_t>> date(
    {R"({"type": "string", "pattern": "^(certificates|20[2-9][0-9]-[01][0-9]-[0-3][0-9])$"})"},
    [](ScenarioReader& r, Value v, std::optional<std::int32_t>& out, Rule) {
      if (v.is(JsonType::String) && v.reads("certificates")) {
        if (!r.so_far().machines.empty()) out = first_day_of_certificates(r.so_far().machines.front().here);
        return;
      }
      if (v.is(JsonType::String)) out = parse_calendar_date(v.string());
      if (!out) r.wrong(v, R"(, where "certificates" or a date from 2021 to 2099 is expected, such as "2027-01-31")");
    },
    [](const std::optional<std::int32_t>& days) { return json_text::quote(format_calendar_date(days.value())); });

static std::vector<std::string> names_of_boot_variations() {
  std::vector<std::string> names;
  names.reserve(all_boot_variations.size());
  for (const BootVariation variation : all_boot_variations) names.emplace_back(name_of(variation));
  return names;
}

constexpr ValueOf<std::set<BootVariation>> boot_variations(
    {.text = R"({"anyOf": [{"$ref": "#/definitions/boot_variation"},
         {"description": "Several settings that the seed chooses.", "type": "array",
          "items": {"$ref": "#/definitions/boot_variation"}}],
         "definitions": {"boot_variation": {"description": "The order of directory listings, the first PID of each )"
             R"(machine, the time of day, or a skew of up to 1s for each wall clock.", "enum": $words}}})",
     .words = names_of_boot_variations},
    [](ScenarioReader& r, Value v, std::set<BootVariation>& out, Rule) {
      const std::vector<std::string> names = names_of_boot_variations();
      r.one_or_list(v, [&](Value item) {
        const auto found = item.is(JsonType::String) ? std::ranges::find(names, item.string()) : names.end();
        if (found != names.end()) out.insert(static_cast<BootVariation>(found - names.begin()));
        else r.wrong(item, ", where one of these words is expected: " + enumerate(names, "or"));
      });
    },
    [](const std::set<BootVariation>& all) {
      return writing::array(all, [](BootVariation one) { return json_text::quote(name_of(one)); });
    });

}  // namespace is

// ---- the tables ---------------------------------------------------------------------------------

static ScenarioKeys keys_of(ScenarioReseed& reseed) {
  return {
      ScenarioKey("at", reseed.at, is::time,
                  "When the change takes effect. If several entries have the same time, the last one applies.",
                  {.required = true}),
      ScenarioKey("seed", reseed.seed, is::any_count,
                  "Selects the new random numbers, together with the top-level seed. Signing keys, common coins and "
                  "what machines draw at boot do not change.",
                  {.required = true, .most = UINT64_MAX}),
  };
}

static ScenarioKeys keys_of(Clock& clock) {
  return {
      ScenarioKey("processes", clock.processes, is::processes, "The processes to which this entry applies.",
                  {.required = true}),
      ScenarioKey("offset", clock.offset, is::offset,
                  "The clock skew: how far the clock is ahead at the start. Default: $default."),
      ScenarioKey("drift", clock.drift_ppb, is::drift, "The rate at which the clock gains time. Default: $default."),
  };
}

static ScenarioKeys keys_of(Storage& storage) {
  return {
      ScenarioKey("write", storage.write, is::distribution, "The duration of a write. Default: $default."),
      ScenarioKey("flush", storage.flush, is::distribution,
                  "The additional time until a write is durable. Default: $default."),
      ScenarioKey("torn", storage.torn, is::probability,
                  "Probability that a write is torn if a crash interrupts it. Default: $default."),
      ScenarioKey("checksums", storage.checksums, is::flag,
                  "Whether a torn or corrupt record is detected on restart. Default: $default."),
  };
}

/// "until" is read before the times that are compared with it, "clients" and "twins" before processes are numbered, and
/// "network" before the keys that name its regions.
ScenarioKeys keys_of(Scenario& s) {
  return {
      ScenarioKey("$schema", s, is::ignored_text, "The location of this schema, for editors. Faultline ignores it."),
      ScenarioKey("version", s, is::file_version,
                  "The version of the file format. Default: 1. Faultline rejects versions that are newer than it "
                  "supports.",
                  {.least = 1, .most = scenario_file_version, .is_written = true}),
      ScenarioKey("name", s.name, is::text, "A short name for reports."),
      ScenarioKey("about", s.about, is::prose,
                  "A description of the scenario and what to look for, as a string or a list of lines."),
      ScenarioKey("seed", s.seed, is::any_count,
                  "The seed of all randomness, from 0 to 18446744073709551615. The same seed reproduces the run. "
                  "Default: $default.",
                  {.most = UINT64_MAX}),
      ScenarioKey(
          "reseed", s.reseeds, is::list<is::object<ScenarioReseed>>,
          "Times from which the run draws other random numbers. The run is unchanged before them, which lets "
          "the runs of a campaign share one boot.",
          {.what = R"(an entry of "reseed")", .expected = "objects", .item = "One change of the random numbers."}),
      ScenarioKey("until", s.until, is::end_of_run, "The maximum duration of the run, in simulated time.",
                  {.required = true, .precedes = "expect"}),
      ScenarioKey("clients", s.processes.clients, is::integer,
                  "The number of remote clients: processes outside the replica group that send requests over the "
                  R"(network, one at a time. Their IDs follow those of the other processes, and "clients" names them )"
                  "all. They issue the workload entries that name no processes. Only some protocols serve "
                  "them (docs/guide/clients.md). Default: 0, and each process has a local client.",
                  {.machine_conflict = R"(whose clients are a group of "machines" with "client": true)",
                   .most = most_clients,
                   .precedes = "protocol",
                   .examples = "20"}),
      ScenarioKey("twins", s.processes.twins, is::twins,
                  "Processes that run as two copies with one identity. Each copy follows the algorithm, but together "
                  "they can equivocate, so the process is Byzantine. Messages to it reach both copies, unless a "
                  R"("cut" blocks one. Copies get the highest IDs: with 4 processes, the twin of process 0 is )"
                  "process 4.",
                  {.machine_conflict = "but no machine can exist twice", .precedes = "clients", .examples = "[0]"}),
      ScenarioKey(
          "machines", s.machines, is::machines,
          R"(Groups of machines that run unmodified Linux binaries, instead of "processes" and "protocol". )"
          "Faults can target each group and machine by name.",
          {.examples =
               R"({"db": {"count": 3, "command": "./server --id {index} --peers {each db: {address}:7000}"}})"}),
      ScenarioKey("processes", s, is::all_processes, "The number of processes, or an object with further settings.",
                  {.is_written = true, .item = "The number of processes. Their IDs start at 0."}),
      ScenarioKey("network", s.network, is::network,
                  "The network model. By default, the latency is 1ms and there are no faults.",
                  {.what = R"("network")"}),
      ScenarioKey("protocol", s, is::protocol,
                  "The name of the algorithm that every process runs, or an object that also selects its "
                  R"(dependencies. See `faultline list protocols`. With "command", the processes are the machines n0, )"
                  "n1 and so on.",
                  {.is_written = true, .precedes = "network"}),
      ScenarioKey("clocks", s.clocks, is::list<is::object<Clock>>,
                  "Clock skew and drift. Clocks that are not listed are exact.",
                  {.what = R"(an entry of "clocks")", .expected = "objects", .item = "The clocks of some processes."}),
      ScenarioKey("storage", s.storage, is::object<Storage>, "Stable storage, which survives a crash.",
                  {.what = R"("storage")"}),
      ScenarioKey(
          "disk_model", s.disk_model, is::word<DiskModel>,
          R"(Which unsynced changes on machines can survive a power loss. "ext4" follows the default mount )"
          R"(options, "posix" guarantees only what `fsync` promises, and "journal" lies between them. Default: )"
          "$default.",
          {.needs_machines = true}),
      ScenarioKey("sync_when_ready", s.sync_when_ready, is::flag,
                  "Syncs the disks of all machines whenever a server first becomes ready, so that a power loss "
                  "spares the files written during boot. Default: $default.",
                  {.needs_machines = true}),
      ScenarioKey("must_recover", s, is::recovery,
                  "After the last fault, each health check that passed must pass again, each port that was open must "
                  "open again, and a workload must be served again; false turns that off. If you write true, as a "
                  "Compose file implies, campaigns also move services and interrupt their requests.",
                  {.needs_machines = true, .is_written = s.must_recover == s.is_application}),
      ScenarioKey("date", s.date, is::date,
                  R"(The day on which machines boot, at noon UTC. "certificates" selects the day after the newest TLS )"
                  "certificate begins, among the .pem, .crt, .cer and .cert files up to three directories below "
                  R"("here", without hidden ones. Default: 2023-11-14.)",
                  {.needs_machines = true, .examples = R"("2027-01-31", "certificates")"}),
      ScenarioKey("randomize", s.randomize, is::boot_variations,
                  "What the seed chooses when machines boot. `faultline fuzz` adds to this list.",
                  {.needs_machines = true, .examples = R"(["directory_order", "pid"])"}),
      ScenarioKey(
          "workload", s.workload, is::list<is::work>,
          "The client requests. Each process that receives requests has its own client.",
          {.machine_conflict = R"(whose requests come from a group of "machines" with "client": true)",
           .expected = "objects",
           .item = R"(Requests of one type: one per client "at" a time, or "count" per client from "start" on.)"}),
      ScenarioKey(
          "faults", s.faults, is::list<is::fault>, "The faults to inject, in any order.",
          {.expected = "faults",
           .item = R"(One fault, which starts "at" a time or "when" an event happens, and optionally lasts "for" a )"
                   "duration."}),
      ScenarioKey("fast_from", s.fast_from, is::optional<is::time>,
                  "From this time on, machines run in fast mode, which saves CPU time and changes the schedule. "
                  "`fuzz` sets it in most runs. Default: never."),
      ScenarioKey("finish_from", s.finish_from, is::start_of_finish,
                  "Machines only. From this time on, the final-read phase begins as soon as all faults are over and "
                  "the system has recovered, and its completion ends the run. Default: the phase is the last fifth "
                  "of the run."),
      ScenarioKey("expect", s.expect, is::expect,
                  R"(The expected result: "ok", "violated", "inconclusive", or an object with properties and limits. )"
                  "Default: $default."),
      ScenarioKey("unconfirmed", s.unconfirmed, is::flag,
                  "Set by `faultline explore` on a counterexample whose run shows no violation. `--regression` never "
                  "reports such a file as fixed."),
      ScenarioKey("schedule", s.schedule, is::schedule,
                  R"(Fixes the order of events. With "processes", it reproduces the timing of an MPI run; `faultline )"
                  R"(replay DIR --to-scenario FILE` writes this form. With "events", it lists events in order without )"
                  "times; `faultline explore` writes this form.",
                  {.machine_conflict = "but only the seed can choose their events"}),
      ScenarioKey("host", s.host, is::object<HostFacts>,
                  "The host inputs on which a saved run of Linux binaries depends. Faultline writes this key, and a "
                  "later run reports what has changed.",
                  {.what = R"("host")"}),
      ScenarioKey("checksum", s, is::ignored_text,
                  "Ends a scenario that a command wrote. A later command replaces the file only while the checksum "
                  "matches, so your edits are safe."),
      ScenarioKey("extends", s, is::base_file,
                  "A base scenario, relative to the directory of this file. Objects are merged with those of the "
                  "base, null removes a key, and any other value replaces that of the base.",
                  {.precedes = "name"}),
  };
}

}  // namespace faultline
