// docs/limits.md tells the truth. Each number comes from the page.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <set>
#include <sstream>

#include "check/history/linearizability/linearizable.hpp"
#include "cli/serve/run_server.hpp"
#include "faults/workers/trial.hpp"
#include "machines/rpc/protocols.hpp"
#include "machines/runtime/antithesis_line.hpp"
#include "machines/runtime/long_lines.hpp"
#include "machines/workloads/wire_format.hpp"
#include "tests/cli/own_process.hpp"

namespace faultline::command {
namespace {

using Catch::Matchers::Contains;
using std::to_string;

/// The first two columns of the table below the heading. "16 MiB" becomes bytes.
std::map<std::string, std::uint64_t> limits_on_page(const std::string& heading) {
  const std::string page = read("docs/limits.md");
  const std::size_t begin = page.find("## " + heading);
  REQUIRE(begin != std::string::npos);
  std::istringstream lines(page.substr(begin, page.find("\n## ", begin) - begin));
  const std::regex row(R"(\| ([^|]+) \| ([0-9,]+)( KiB| MiB| GiB)? \|.*)");
  std::map<std::string, std::uint64_t> limits;
  for (std::string line; std::getline(lines, line);) {
    if (!line.starts_with("| ") || line.starts_with("| what |")) continue;
    std::smatch cells;
    INFO(line);
    REQUIRE(std::regex_match(line, cells, row));
    std::string digits = cells[2];
    std::erase(digits, ',');
    const int shift = cells[3] == " KiB" ? 10 : cells[3] == " MiB" ? 20 : cells[3] == " GiB" ? 30 : 0;
    limits[cells[1]] = std::stoull(digits) << shift;
  }
  return limits;
}

std::string times_over(const std::string& text, std::uint64_t times) {
  std::string all;
  for (std::uint64_t i = 0; i < times; ++i) all += text;
  return all;
}

/// An input whose size is the argument.
struct LimitTrial {
  std::function<std::string(std::uint64_t)> arguments;
  std::string refusal;
  bool tries_limit_itself = true;  ///< false if a command at the limit takes many seconds
};

std::map<std::string, LimitTrial> limit_trials(const Folder& folder) {
  const auto check = [&folder](const std::string& text) { return "check " + folder.write("s.json", text); };
  const auto service = [check](const std::string& more, const std::string& processes = "1") {
    return check(R"({"protocol": "LogStateMachine", "until": "1h", "processes": )" + processes + more + "}");
  };
  const auto work = [service](const std::string& line) { return service(", \"workload\": [{" + line + "}]"); };
  const auto history = [&folder](const std::string& text) {
    return "history check --model register " + folder.write("h.edn", text);
  };
  const auto event = [](const std::string& note) { return "{:process 0 :type :invoke :f :read :note " + note + "}\n"; };
  const std::string tiny = R"({"protocol": "EagerReliableBroadcast", "until": "1s", "processes": 1})";
  const std::string file = folder.write("tiny.json", tiny);
  const std::string project = "services: {a: {x-faultline: {command: 'true'}}}\n";
  const auto compose = [&folder](const std::string& text) { return "check " + folder.write("c.yaml", text); };
  using N = std::uint64_t;
  return {
      {"size of a scenario", {[=](N n) { return check(tiny + std::string(n - tiny.size(), ' ')); }, "16 MiB"}},
      {"nesting depth of a scenario",
       {[=](N n) { return service(", \"$schema\": " + times_over("[", n - 1) + times_over("]", n - 1)); },
        "nested lists"}},
      {"values and keys in a scenario",
       {[=](N n) { return service(", \"$schema\": [0" + times_over(",0", n - 10) + "]"); }, "values and keys"}},
      {"`processes`", {[=](N n) { return service("", to_string(n)); }, "/processes: found"}},
      {"`clients`", {[=](N n) { return service(", \"clients\": " + to_string(n)); }, "/clients: found"}},
      {"`twins`",
       {[=](N n) { return service(", \"twins\": [\"1.." + to_string(n) + "\"]", "5000"); }, "/twins: found"}},
      {"processes in all lists of a scenario",
       {[=](N n) {
          return service("", R"({"count": 10000000, "groups": {"a": "0..9999999", "b": "1..)" +
                                 to_string(n - 10'000'000) + "\"}}");
        },
        "processes in all"}},
      {"duration, in hours", {[=](N n) { return work("\"every\": \"" + to_string(n) + "h\""); }, "/every: found"}},
      {"`count` of a workload entry",
       {[=](N n) { return work(R"("every": "1s", "count": )" + to_string(n)); }, "/count: found"}},
      {"`size` of an item", {[=](N n) { return work("\"size\": \"" + to_string(n) + "B\""); }, "/size: found"}},
      {"`keys`", {[=](N n) { return work("\"keys\": " + to_string(n)); }, "/keys: found"}},
      {"weight of a command",
       {[=](N n) { return work(R"("commands": {"Put": )" + to_string(n) + "}"); }, "/Put: found"}},
      {"`queue` of a link",
       {[=](N n) {
          return service(R"(, "network": {"bandwidth": {"rate": "1B/s", "queue": ")" + to_string(n) + "B\"}}");
        },
        "/queue: found"}},
      {"faults that `every` adds",
       {[=](N n) {
          return check(R"({"protocol": "Raft", "processes": 2, "faults": [{"fault": "heal", "at": 0, "every": "1ms"}],)"
                       R"("until": ")" +
                       to_string(n + 1) + "ms\"}");
        },
        "/faults/0/every: found"}},
      {"requests in one second",
       {[=](N n) { return work(R"("every": "1ns", "count": )" + to_string(n)); }, "/workload/0: found"}},
      {"repetitions by one process in one second",
       {[=](N n) {
          return service(R"(, "faults": [{"at": 0, "fault": "churn", "target": 0, "uptime": "1us", "downtime": "1us",)"
                         R"("for": ")" +
                         to_string(2 * n) + "us\"}]");
        },
        "/faults/0: found"}},
      {"timers with a period below 1 µs",
       {[=](N n) {
          return check(R"({"protocol": {"algorithm": "Raft", "parameters": {"Raft.heartbeat": "1ns"}},)"
                       R"("processes": 1, "until": ")" +
                       to_string(n) + "ns\"}");
        },
        "/Raft.heartbeat: found"}},
      {"size of a program",
       {[=, &folder](N n) {
          std::filesystem::resize_file(folder.write("node.wasm", ""), n);
          return check(
              R"({"protocol": {"maelstrom": "node.wasm", "workload": "echo"}, "processes": 1, "until": "1s"})");
        },
        "256 MiB, which is the limit", false}},
      {"operations in a history",
       {[=](N n) { return history(times_over("{:process 0 :type :invoke :f :read}\n", n)); }, "1,000,000 operations",
        false}},
      {"size of a history event",
       {[=](N n) { return history(event('"' + std::string(n, 'x') + '"')); }, "64 MiB", false}},
      {"size of a Compose file",
       {[=](N n) { return compose(project + std::string(n - project.size(), '#')); }, "1 MiB"}},
      {"expansion of variables in a Compose project",
       {[=, &folder](N n) {
          constexpr N part = 1 << 16;
          const std::string variables = "ONE=x\nPART=" + std::string(part, 'x');
          folder.write(".env", variables);
          n -= variables.size();
          return compose(project + "x-a: [" + times_over("$PART, ", n / part) + times_over("$ONE", n % part) + "]\n");
        },
        "16 MiB"}},
      {"entries of a map or list in a Compose file",
       {[=](N n) {
          std::string keys = "x-a:\n";
          for (N i = 0; i < n; ++i) keys += "  k" + to_string(i) + ": 1\n";
          return compose(project + keys);
        },
        "5,000 entries"}},
      {"entries in the indexes of an image",
       {[=, &folder](N n) {
          const std::string entry = R"({"platform": {"os": "windows"}})";
          folder.write("index.json", R"({"manifests": [)" + times_over(entry + ",", n - 1) + entry + "]}");
          return compose("services: {a: {x-faultline: {image: .}}}\n");
        },
        "1,000 entries", false}},
      {"nesting depth of EDN",
       {[=](N n) { return history(event(times_over("[", n - 1) + "0" + times_over("]", n - 1))); }, "nested forms"}},
      {"values in a history event",
       {[=](N n) { return history(event("[" + times_over("0 ", n - 9) + "]")); }, " parts"}},
      {"combinations in a sweep",
       {[=](N n) {
          std::string values = "1s";
          for (N i = 2; i <= n; ++i) values += "," + to_string(i) + "s";
          return "sweep " + file + " --vary until=" + values;
        },
        "10000 combinations", false}},
      {"`--jobs`", {[=](N n) { return "run " + file + " --jobs " + to_string(n); }, "--jobs takes"}},
      {"`--threads`",
       {[=](N n) { return "explore " + file + " --threads " + to_string(n); }, "--threads takes", false}},
  };
}

/// The lines that a log gets of one line, which a machine hands over in parts of 64 KiB.
std::vector<std::string> lines_in_log(const std::string& line) {
  constexpr std::size_t part = 65536;
  LongLines joiner;
  std::vector<std::string> lines;
  for (std::size_t at = 0; at < line.size(); at += part)
    if (const auto whole = joiner.join(
            {.command = 0, .is_error = false, .text = line.substr(at, part), .goes_on = at + part < line.size()}))
      lines.push_back(whole->text);
  return lines;
}

bool takes_assertion_of_size(std::uint64_t size) {
  const std::string head = R"({"antithesis_assert": {"assert_type": "always", "condition": true, "must_hit": true, )"
                           R"("hit": true, "message": "m", "id": ")";
  const auto lines = lines_in_log(head + std::string(size - head.size() - 3, 'x') + "\"}}");
  return nodes::read_antithesis_line(lines.at(0)).kind == nodes::AntithesisLine::Kind::Mark;
}

bool takes_answer_of_size(std::uint64_t size) {
  const auto format = workloads::make_wire_format(
      {.kind = MachineWorkload::Kind::Register,
       .http = R"({"write": {"put": "/{key}/{value}"}, "read": {"get": "/{key}", "result": "text"}})"});
  const std::string answer =
      "HTTP/1.1 200 OK\r\nContent-Length: " + to_string(size) + "\r\n\r\n" + std::string(size, 'x');
  return format->read_answer({"write", "k0", "3"}, answer, false).kind == workloads::WireAnswer::Kind::Ok;
}

/// The limits on what a real program says. No command refuses that, so each function tells whether the size is taken.
std::map<std::string, std::function<bool(std::uint64_t)>> trials_of_program_output() {
  return {{"size of a machine's log line", takes_assertion_of_size},
          {"size of a response to a workload", takes_answer_of_size}};
}

/// The number behind these words in a source file: "512", "1'000" or "64 << 20".
std::uint64_t number_in_source(const std::string& file, const std::string& words) {
  const std::string source = read(file);
  const std::size_t at = source.find(words);
  INFO(file << ": " << words);
  REQUIRE(at != std::string::npos);
  std::string rest = source.substr(at + words.size(), 40);
  std::erase(rest, '\'');
  std::smatch parts;
  REQUIRE(std::regex_search(rest, parts, std::regex(R"(^([0-9]+)\}?( << ([0-9]+))?)")));
  return std::stoull(parts[1]) << (parts[3].matched ? std::stoi(parts[3]) : 0);
}

}  // namespace

TEST_CASE("each limit on input is where the page says, and its refusal needs little time and memory",
          "[no_sanitize][slow]") {
  const Folder folder;
  const auto limits = limits_on_page("Input");
  const auto trials = limit_trials(folder);
  const auto of_programs = trials_of_program_output();
  CHECK(limits.size() == trials.size() + of_programs.size());
  // All other refusals must come within a second of CPU time. For these, the time depends on the speed of the build.
  const std::set<std::string> large_inputs{
      "size of a scenario",      "values and keys in a scenario", "processes in all lists of a scenario",
      "operations in a history", "size of a history event",       "values in a history event"};
  for (const auto& [what, most] : limits) {
    INFO(what);
    if (of_programs.contains(what)) {
      CHECK(of_programs.at(what)(most));
      CHECK(!of_programs.at(what)(most + 1));
      continue;
    }
    REQUIRE(trials.contains(what));
    const LimitTrial& trial = trials.at(what);
    const Ran beyond = call_within(1000, trial.arguments(most + 1), large_inputs.contains(what) ? 20 : 1);
    CHECK(beyond.code == 2);
    CHECK_THAT(beyond.out + beyond.err, Contains(trial.refusal));
    if (!trial.tries_limit_itself) continue;
    const Ran at_limit = call_within(1000, trial.arguments(most));
    INFO(at_limit.out << at_limit.err);
    CHECK((at_limit.code == 0 || at_limit.code == 3));
    CHECK_THAT(at_limit.err, !Contains("memory"));
  }
}

TEST_CASE("a line of a log that is more than 128 KiB over its limit is cut") {
  const std::uint64_t longest = limits_on_page("Input").at("size of a machine's log line") + (128 << 10);
  CHECK(lines_in_log(std::string(longest, 'x')).size() == 1);
  CHECK(lines_in_log(std::string(longest + 1, 'x')).size() == 2);
}

TEST_CASE("each limit on runs and searches is the one that the program declares") {
  // To reach these limits takes gigabytes or minutes.
  const std::map<std::string, std::uint64_t> declared{
      {"pending events", RunOptions{}.most_pending},
      {"causally chained events at one instant", number_in_source("sim/engine/simulator.cpp", " least = ")},
      {"local events in one step", number_in_source("sim/engine/process_runner.cpp", "limit = std::max<std::size_t>(")},
      {"fields of a message or algorithm", number_in_source("sim/core/reflect.hpp", "most_fields = ")},
      {"nesting depth of a message", number_in_source("sim/core/codec.hpp", "deepest = ")},
      {"events per `fuzz` run", TrialOptions{}.most_events},
      {"CPU seconds per `fuzz` or `serve` run", WorkLimits{}.time / std::chrono::seconds(1)},
      {"memory per `fuzz` or `serve` run", WorkLimits{}.memory},
      {"WebAssembly instructions per step", number_in_source("nodes/wasm/program.cpp", "most_instructions = ")},
      {"memory of a WebAssembly program", number_in_source("nodes/wasm/program.cpp", "most_memory = std::int64_t{")},
      {"WebAssembly output per step", number_in_source("nodes/wasm/wasi.hpp", "most_output = std::size_t{")},
      {"search steps of `history check`", history::SearchLimits{}.steps},
      {"search memory of `history check`", history::SearchLimits{}.bytes},
      {"memory of `explore`, in MB", number_in_source("cli/explore/command.cpp", "megabytes_ = ")},
      {"combinations of random numbers per `explore` step", number_in_source("explore/steps.cpp", "most_outcomes = ")},
      {"seeds in the quartiles of a sweep",
       number_in_source("run/sweep/sweep_results.hpp", "most_seeds_for_quartiles = ")},
      {"size of a line in a sweep's CSV file", number_in_source("run/sweep/sweep_file.hpp", "longest_sweep_line = ")},
      {"size of a recording entry", number_in_source("sim/recording/recording.cpp", "most_bytes = std::size_t{")},
      {"size of a request to `serve`", cli::HttpServer::most_body_bytes},
      {"size of a request header", number_in_source("cli/serve/http_server.cpp", "most_header_bytes = ")},
      {"seconds for a request to arrive", number_in_source("cli/serve/http_server.cpp", "longest_silence{")},
      {"connections to `serve`", number_in_source("cli/serve/http_server.cpp", " most = ")},
      {"states of `explore`", number_in_source("explore/search.hpp", "most_states = ")},
      {"CPU hours per sweep run", number_in_source("run/sweep/sweep.cpp", "limits.time = std::chrono::hours(")},
      {"records that `report` adds to a truncated trace",
       number_in_source("cli/report/command.cpp", "most_records_after_cut = ")},
      {"ranges of possible sums of a `pn-counter`",
       number_in_source("check/history/workloads/possible_sums.hpp", "most_ranges = ")},
      {"steps to find these sums", number_in_source("check/history/workloads/possible_sums.hpp", "most_steps = ")},
      {"expanded size of an image", number_in_source("machines/images/archive_reader.cpp", "always_allowed_bytes = ")},
      {"nested directories on a machine", number_in_source("kernel/files/opening.cpp", "deepest_directory = ")},
      {"size of a line or header block that a decoder reads", rpc::longest_unit},
      {"unanswered calls on a decoded connection", rpc::most_remembered},
      {"runs that `serve` keeps", cli::RunServer::most_kept}};
  const auto limits = limits_on_page("Runs and searches");
  CHECK(limits.size() == declared.size());
  for (const auto& [what, most] : limits) {
    INFO(what);
    REQUIRE(declared.contains(what));
    CHECK(most == declared.at(what));
  }
}

}  // namespace faultline::command
