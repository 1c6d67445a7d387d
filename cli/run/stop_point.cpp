#include "cli/run/stop_point.hpp"

#include <spdlog/fmt/fmt.h>
#include <unistd.h>

#include <csignal>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "cli/run/machine_options.hpp"
#include "explain/timeline/logged_run.hpp"
#include "explain/timeline/selection.hpp"
#include "faults/workers/real_trial.hpp"
#include "faults/workers/rehearsal.hpp"
#include "run/single/crash_guard.hpp"
#include "run/trace/begins_step.hpp"
#include "run/trace/text.hpp"
#include "sim/core/codec.hpp"

/// For cli/run/gdb_printers.py, because only the program knows the type of a payload.
extern "C" [[gnu::used]] const char* faultline_payload_text(const faultline::Payload* payload) {
  static std::string text;
  text = faultline::readable(faultline::json::encode(*payload));
  return text.c_str();
}

namespace faultline::cli {

extern const char* const gdb_printers;

namespace {

struct StopPlace {
  Time at{};
  std::uint64_t record = 0;
  std::string problem{};
};

StopPlace find_stop_place(const Scenario& scenario, bool is_step, std::uint64_t number, bool may_crash) {
  std::optional<Rehearsal> rehearsal;
  if (may_crash) rehearsal.emplace([&] { try_scenario(scenario); });
  const explain::LoggedRun logged(scenario);
  const std::vector<explain::RunLog::Event>& events = logged.log.events;
  std::size_t event = number;
  if (is_step) {
    const explain::Run run = logged.explained();
    if (!run.focus) return {.problem = "the run violates no property, so it has no timeline"};
    const std::vector<explain::TimelineStep> steps = explain::select_steps(run);
    if (number < 1 || number > steps.size() + 1)
      return {.problem = fmt::format("the timeline has the steps 1 to {}", steps.size() + 1)};
    event = number > steps.size() ? run.focus->event : steps[number - 1].front().event;
  }
  if (event >= events.size()) return {.problem = fmt::format("the last record is {}", events.size() - 1)};
  const auto is_effect = [&](const explain::RunLog::Event& e) {
    return !begins_step(e.kind) && e.process != nobody && e.kind != Kind::Drop && e.cause != explain::RunLog::no_event;
  };
  const Time at = events[event].at;
  while (is_effect(events[event])) event = events[event].cause;
  return {at, event};
}

bool is_under_debugger() {
  std::ifstream status("/proc/self/status");
  for (std::string line; std::getline(status, line);)
    if (line.starts_with("TracerPid:")) return line != "TracerPid:\t0";
  return false;
}

/// All handlers are called `on`, so after the trap a breakpoint on that name stops in the next one.
void restart_in_gdb(const Deployment& deployment) {
  std::set<std::string> algorithms;
  for (const auto& stack : deployment.stacks())
    for (const auto& [name, _] : stack->layers()) algorithms.emplace(name);
  std::vector<std::string> words{"gdb", "-q", "-ex", "python exec(" + json_string(gdb_printers) + ")"};
  words.insert(words.end(),
               {"-ex", "run", "-ex", fmt::format("faultline-next-handler {}", fmt::join(algorithms, " "))});
  words.insert(words.end(), {"--args", std::filesystem::read_symlink("/proc/self/exe").string()});
  std::ifstream command_line("/proc/self/cmdline");
  command_line.ignore(std::numeric_limits<std::streamsize>::max(), '\0');
  for (std::string word; std::getline(command_line, word, '\0');) words.push_back(word);
  std::vector<char*> arguments(words.size() + 1);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  execvp("gdb", arguments.data());
  throw Misuse{fmt::format("--gdb cannot start gdb: {}", std::strerror(errno))};
}

class ActorStop final : public Sink {
 public:
  ActorStop(const MachineOptions& options, const Scenario& scenario, std::ostream& out)
      : stop_(options.stop ? *options.stop : StopOptions{}),
        at_(options.stop_at.value()),
        processes_(scenario.processes),
        out_(out) {}

  /// A record that begins a step precedes its handler.
  void add(const Record& r) override {
    const std::uint64_t position = records_++;
    const bool is_due =
        stop_.record ? position >= stop_.record : (begins_step(r.kind) || r.kind == Kind::Fault) && r.at >= at_;
    if ((!is_due && r.kind != Kind::End) || std::exchange(has_stopped_, true)) return;
    out_ << fmt::format("\nStates at {}, before record {}\n", time_text(r.at), position);
    for (std::uint32_t p = 0; p < processes_.count; ++p) print_state(ProcessId{p});
    out_.flush();
    if (stop_.gdb) std::raise(SIGTRAP);
  }

  std::vector<const Simulator*> parts;  ///< one, or one for each process

 private:
  void print_state(ProcessId p) const {
    const Simulator& run = *parts.at(parts.size() > 1 ? index(p) : 0);
    out_ << "  " << process_in_words(processes_, p) << (run.is_up(p) ? "" : ", which is down") << '\n';
    json::Writer writer;
    run.process(p).put(writer);
    print_fields(nlohmann::ordered_json::parse(writer.out, nullptr, false), "    ");
  }
  /// An inner module gets lines of its own.
  // NOLINTNEXTLINE(misc-no-recursion)
  void print_fields(const nlohmann::ordered_json& module, const std::string& indent) const {
    const auto is_capitalized = [](const std::string& name) {
      return name.find("::") != name.npos || name == capitalized(name);
    };
    for (const auto& [name, value] : module.items()) {
      const bool is_module =
          value.is_object() && !value.empty() && (is_capitalized(name) || is_capitalized(value.begin().key()));
      out_ << indent << name << ':' << (is_module ? "" : " " + value.dump()) << '\n';
      if (is_module) print_fields(value, indent + "  ");
    }
  }

  const StopOptions stop_;
  const Time at_;
  const Processes& processes_;
  std::ostream& out_;
  std::uint64_t records_ = 0;
  bool has_stopped_ = false;
};

}  // namespace

void locate_stop(MachineOptions& options, const Loaded& loaded, std::uint64_t seed) {
  StopOptions& stop = *options.stop;
  if (!options.stop_at) {
    const auto number = number_from(stop.when.substr(stop.when.find(':') + 1));
    require(number.has_value(), "--stop-at takes an integer after the colon, found \"" + stop.when + "\"");
    Scenario scenario = loaded.scenario;
    scenario.seed = seed;
    const auto find = [&](bool may_crash) {
      const bool is_step = stop.when.starts_with("step");
      const auto work = [&] { return codec::encode(find_stop_place(scenario, is_step, *number, may_crash)); };
      return answer_of_worker(work, [] { return true; }).value();
    };
    Answer answer = find(may_be_saved_crash(scenario));
    if (answer.how != Answer::How::Done) answer = find(true);
    const StopPlace place = answer.how == Answer::How::Done ? codec::decode<StopPlace>(answer.text).value()
                                                            : StopPlace{.problem = answer.text};
    require(place.problem.empty(), "--stop-at " + stop.when + ": " + place.problem);
    // Machines handle all events of the time at which they stop.
    const bool has_computers = !names_of_computers(scenario).empty();
    options.stop_at = std::max(place.at - Time{} - Duration(has_computers ? 1 : 0), Duration{});
    stop.record = place.record;
  }
  if (stop.gdb && !is_under_debugger()) restart_in_gdb(loaded.deployment);
}

std::shared_ptr<void> stop_actors(const RunArguments& arguments, const Loaded& loaded, const Console& console,
                                  ScenarioRunOptions& run) {
  auto stop =
      std::make_shared<ActorStop>(arguments.machines, loaded.scenario, arguments.json ? console.err : console.out);
  if (!arguments.machines.stop || !arguments.machines.stop->gdb) run.stop_at = Time{*arguments.machines.stop_at};
  run.sinks.push_back(stop.get());
  run.before = [&parts = stop->parts, earlier = run.before](const Simulator& part) {
    if (earlier) earlier(part);
    parts.push_back(&part);
  };
  return stop;
}

}  // namespace faultline::cli
