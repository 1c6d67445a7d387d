// No value of a sweep gets better if a fault lasts longer, or if the service is dead.
#include "run/sweep/values.hpp"

#include <catch2/catch.hpp>
#include <cmath>
#include <limits>
#include <map>
#include <set>

#include "run/sweep/sweep_file.hpp"
#include "tests/cli/command.hpp"

namespace {
using faultline::Better;
using faultline::RunValue;
using faultline::command::call;
using faultline::command::Folder;

/// The values that rank systems, and the direction in which they are better.
const std::map<std::string, Better> ranking_values{
    {"latency_p50", Better::Lower},  {"latency_p99", Better::Lower},    {"latency_max", Better::Lower},
    {"delivery_p50", Better::Lower}, {"delivery_p99", Better::Lower},   {"outage", Better::Lower},
    {"downtime", Better::Lower},     {"without_leader", Better::Lower}, {"residue", Better::Lower},
    {"last_reached", Better::Lower}, {"settled", Better::Lower},        {"stale", Better::Lower},
    {"stale_by_2", Better::Lower},   {"stale_by_3", Better::Lower},     {"detection", Better::Lower},
    {"succeeded", Better::Higher}};

/// The results other than `succeeded`. A longer fault turns one into another, such as `unknown` into `refused`, so only
/// their sum ranks systems, and only if the clients make the same requests in each run.
const std::set<std::string> other_results{"failed", "refused", "unknown", "open"};

/// These count what happened, and less happens in a dead system.
const std::set<std::string> counts_of_events{"leaderships",    "messages",    "between_regions", "work_between_regions",
                                             "lost",           "traffic",     "indications",     "wrong_suspicions",
                                             "skipped_faults", "idle_faults", "longest_queue",   "never_happened"};

/// A scenario whose first fault is tried with several lengths. The last length is more than the rest of the run.
struct WorseningScenario {
  std::string name, system, fault;
};
const std::string fault_lengths = "20ms,500ms,1500ms,2500ms,1h";

const std::string all_crash = R"("at": "1s", "fault": "crash", "target": "all")";
const std::string all_are_cut_off = R"("at": "1s", "fault": "partition", "groups": [[0], [1], [2]])";
const std::string one_is_cut_off = R"("at": "1s", "fault": "partition", "groups": [[2]])";

std::string three_of(const std::string& protocol, const std::string& work) {
  return R"("processes": 3, "protocol": )" + protocol + R"(, "workload": [)" + work + "]";
}

std::vector<WorseningScenario> worsening_scenarios() {
  const std::string raft = R"("LogStateMachine")", quorums = R"("QuorumStore")";
  const std::string sloppy = R"({"algorithm": "QuorumStore",
    "parameters": {"QuorumStore.read_quorum": 1, "QuorumStore.write_quorum": 1}})";
  const std::string counter = R"({"algorithm": "StateReplication", "uses": {"ConvergentDataType": "GCounter"}})";
  const std::string thinking = R"({"start": "500ms", "think": "100ms", "commands": ["Put"]})";
  const std::string steady = R"({"start": "510ms", "every": "100ms", "count": 40, "commands": ["Put"]})";
  const std::string one_key = R"({"start": "510ms", "every": "100ms", "count": 40, "keys": 1})";
  const std::string late = R"({"start": "1100ms", "think": "100ms", "commands": ["Put"]})";
  const std::string ten = R"({"by": 0, "start": "1100ms", "every": "10ms", "count": 10})";
  const std::string to_2 = R"({"request": "Send", "by": 0, "to": 2, "start": "950ms", "every": "10ms", "count": 20})";
  return {
      {"clients that think, and a store that is down", three_of(raft, thinking), all_crash},
      {"clients that think, and a store without a majority", three_of(raft, thinking), all_are_cut_off},
      {"steady clients, and a store that is down", three_of(raft, steady), all_crash},
      {"steady clients, and a store without a majority", three_of(raft, steady), all_are_cut_off},
      {"steady clients, and a paused store", three_of(quorums, steady),
       R"("at": "1s", "fault": "pause", "target": "all")"},
      {"a client that thinks, and is paused", three_of(quorums, late), R"("at": "1s", "fault": "pause", "target": 2)"},
      {"a crash that ends before it is detected", three_of(R"("IncreasingTimeout")", ""),
       R"("at": "1s", "fault": "crash", "target": 2)"},
      {"a store that is down before its first request", three_of(raft, late), all_crash},
      {"a client that is down before its first request", three_of(quorums, late),
       R"("at": "1s", "fault": "crash", "target": 2)"},
      {"clients that give up", three_of(quorums, steady), all_are_cut_off},
      {"reads that miss writes", three_of(sloppy, one_key), all_are_cut_off},
      {"replicas that cannot converge", three_of(counter, ten), one_is_cut_off},
      {"broadcasts that do not reach a process", three_of(R"("EagerReliableBroadcast")", ten), one_is_cut_off},
      {"messages that do not arrive", three_of(R"("Tcp")", to_2), one_is_cut_off},
      {"a commit that is blocked", three_of(R"("TwoPhaseCommit")", R"({"at": "990ms", "fields": {"commit": true}})"),
       R"("at": "997ms", "fault": "crash", "target": 0)"},
      {"a detector that is paused during a crash", three_of(R"("IncreasingTimeout")", ""),
       R"("at": "1s", "fault": "pause", "target": 1}, {"at": "1010ms", "fault": "crash", "target": 2)"},
  };
}

/// The values of each run, by name. A value that the run lacks is not a number.
std::vector<std::map<std::string, double>> sweep_lengths(const WorseningScenario& s) {
  const Folder folder;
  const std::string out = folder / "runs.csv";
  const std::string file = folder.write("scenario.json", "{" + s.system + R"(, "network": {"latency": "5ms"},
    "faults": [{)" + s.fault + R"(}], "until": "5s"})");
  const auto ran =
      call("sweep " + file + " --seeds 1..1 --jobs 1 --vary faults.0.for=" + fault_lengths + " --out " + out);
  REQUIRE(ran.err == "");
  std::istringstream lines(faultline::command::read(out));
  std::string line;
  std::getline(lines, line);
  const std::vector<std::string> header = faultline::csv_cells(line);
  std::vector<std::map<std::string, double>> runs;
  while (std::getline(lines, line)) {
    const std::vector<std::string> cells = faultline::csv_cells(line);
    auto& run = runs.emplace_back();
    for (const RunValue& value : faultline::values_of({})) {
      const std::string& cell = cells.at(std::ranges::find(header, column_name(value)) - header.begin());
      run[value.name] = cell.empty() ? std::nan("") : std::stod(cell);
    }
  }
  return runs;
}

double count_unsuccessful(const std::map<std::string, double>& run) {
  double sum = 0;
  for (const std::string& name : other_results) sum += run.at(name);
  return sum;
}

/// Greater is worse, and a missing value is the worst.
double badness(double value, Better better) {
  if (std::isnan(value)) return std::numeric_limits<double>::infinity();
  return better == Better::Lower ? value : -value;
}

}  // namespace

TEST_CASE("each value of a sweep ranks systems, or is known to count results or events") {
  const std::vector<RunValue> values = faultline::values_of({});
  CHECK(values.size() == ranking_values.size() + other_results.size() + counts_of_events.size());
  for (const RunValue& value : values) {
    INFO(value.name << " must be in one list of this file");
    const auto ranking = ranking_values.find(value.name);
    if (ranking == ranking_values.end())
      CHECK(other_results.count(value.name) + counts_of_events.count(value.name) == 1);
    CHECK(value.better == (ranking == ranking_values.end() ? Better::Neither : ranking->second));
  }
}

TEST_CASE("a longer fault or a dead service improves no value of a sweep") {
  std::set<std::string> worsened;
  for (const WorseningScenario& scenario : worsening_scenarios()) {
    const auto runs = sweep_lengths(scenario);
    REQUIRE(runs.size() == 5);
    const bool has_same_requests = !scenario.system.contains("think");
    for (std::size_t i = 1; i < runs.size(); ++i) {
      INFO(scenario.name << ", with length number " << i << " of " << fault_lengths);
      if (has_same_requests) CHECK(count_unsuccessful(runs[i]) >= count_unsuccessful(runs[i - 1]));
      for (const auto& [name, better] : ranking_values) {
        INFO(name);
        const double before = badness(runs[i - 1].at(name), better), after = badness(runs[i].at(name), better);
        CHECK(after >= before);
        if (after > before) worsened.insert(name);
      }
    }
  }
  for (const auto& [name, _] : ranking_values) {
    INFO("no scenario makes " << name << " worse, so it is not tested");
    CHECK(worsened.contains(name));
  }
}
