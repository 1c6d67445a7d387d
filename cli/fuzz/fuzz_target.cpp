#include "cli/fuzz/fuzz_target.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/describe/descriptions.hpp"
#include "cli/fuzz/failure.hpp"
#include "faults/plan/spared.hpp"
#include "faults/summary/stalls.hpp"
#include "faults/target.hpp"
#include "nodes/node_on_machine.hpp"
#include "run/campaign/model_file.hpp"
#include "run/console/problems.hpp"
#include "run/load/load.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/scenario_warnings.hpp"
#include "run/regression/target_of.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/words.hpp"
#include "sim/fault/kill.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/maelstrom_workload.hpp"

namespace faultline::cli {
namespace {

/// A scenario for a program that was written for Maelstrom.
std::string scenario_of_program(const FuzzArguments& arguments) {
  // Requests that must spread end with the faults, because a later request often repairs what a fault has lost.
  const MaelstromWorkload* const known = find_workload(arguments.workload);
  const bool spreads = known && catalog().algorithm(known->algorithm)->port->usage == Usage::Free;
  // The threads of a native program may race if a node has two requests at a time.
  const bool has_clients = known && !spreads && nodes::runs_on_machine(arguments.target);
  return std::string(has_clients ? R"({"clients": 10, )" : "{") +
         R"("processes": 5, "network": {"latency": ["1ms", "10ms"]}, "until": "5s", "protocol": {"maelstrom": )" +
         json_text::quote(arguments.target) + R"(, "workload": )" + json_text::quote(arguments.workload) +
         (spreads ? R"(}, "workload": [{"rate": "5/s", "count": 4}]})" : "}}");
}

bool changes_workload(const std::string& set) { return set.starts_with("workload") || set.starts_with("/workload"); }

bool has_servers_with_minority(const FuzzTarget& target) {
  const auto has_minority = [](const MachineGroup& group) { return !group.is_client && group.count >= 3; };
  return target.scenario && std::ranges::any_of(target.scenario->machines, has_minority);
}

bool is_self_stabilizing(const FuzzTarget& target) {
  const Algorithm* top = target.scenario ? catalog().algorithm(target.scenario->protocol.algorithm) : target.algorithm;
  return top && top->about.is_self_stabilizing;
}

/// Returns why a campaign would not generate the fault types that its model asks for. Empty if it would.
std::string why_faults_are_missing(const FuzzArguments& arguments, const FuzzTarget& target) {
  const auto fault_kinds = describe_target(target).fault_kinds;
  const std::vector<std::string> kinds = fault_kinds(*target.scenario, target.custom);
  const std::vector<std::string> possible = fault_kinds(*target.scenario, {});
  if (possible.empty())
    return "all machines are clients or trusted, and no server calls another, so there is no place for a fault; `run "
           "--seeds` tries many seeds";
  std::string allowed = "; these machines can get " + enumerate(possible);
  if (target.custom && std::ranges::contains(target.custom->only, DiskFault::about.name))
    allowed += R"( (disk needs "tolerates", at least 3 servers unless that is "full" or "errors", and no disk fault )"
               "in the scenario)";
  if (kinds.empty()) return "the fault model " + arguments.model + " allows no fault" + allowed;
  if (!target.custom || arguments.model == "maelstrom") return {};
  for (const std::string& kind : target.custom->only)
    if (!std::ranges::contains(kinds, kind))
      return "no run would inject the fault " + kind + " of the fault model" + allowed;
  return {};
}

/// Returns why the processes that the model spares do not fit the scenario. Empty if they fit.
std::string why_not_spared(const CustomModel& model, const Scenario& s) {
  for (const ProcessId p : model.spared)
    if (index(p) >= s.processes.count)
      return R"("spared" in the fault model lists process )" + std::to_string(index(p)) +
             ", but the scenario has the processes 0 to " + std::to_string(s.processes.count - 1);
  const bool has_crashes = model.crashes > 0 || model.restarts;
  if (has_crashes && !model.spared.empty() && processes_that_may_crash(s, model.spared).empty())
    return R"(no run would have a crash, because "spared" in the fault model lists all processes that could crash)";
  return {};
}

}  // namespace

/// Returns false after it has printed the problems of the model file.
static bool read_fault_model(const std::string& name, FuzzTarget& target, Console& console) {
  if (name == "maelstrom") target.custom = maelstrom_model();
  if (name.empty() || name == "maelstrom" || name == "inside" || target.outside) return true;
  std::vector<Problem> warnings;
  const auto model = read_model_file(name, warnings, target.scenario.value_or(Scenario{}));
  const auto* wrong = std::get_if<std::vector<Problem>>(&model);
  print_problems(wrong ? *wrong : warnings, console);
  if (!wrong) target.custom = std::get<CustomModel>(model);
  return wrong == nullptr;
}

/// For a scenario that the user has not written.
static void print_without_places(const std::vector<Problem>& problems, Console& console) {
  for (const Problem& problem : problems)
    complain((problem.setting ? problem.file + ": " : "") + problem.message, console);
}

/// Takes the parameters of an algorithm's campaign from --set. Returns false after it has printed why it cannot.
static bool read_parameters(const FuzzArguments& arguments, FuzzTarget& target, Console& console) {
  constexpr std::array settable{"protocol.parameters", "/protocol/parameters", "protocol.invariants",
                                "/protocol/invariants"};
  const std::string advice = ". Write a scenario with `" + console.program + " random " + arguments.target +
                             " > my.json`, and fuzz that file with --set";
  for (const std::string& set : arguments.sets) {
    const auto begins = [&](std::string_view path) { return set.starts_with(path); };
    if (std::ranges::any_of(settable, begins)) continue;
    complain("--set " + set + ": each run of the algorithm " + arguments.target +
                 " generates its own scenario, so only protocol.parameters and protocol.invariants can be set" + advice,
             console);
    return false;
  }
  const GenerateOptions sizes;
  for (std::uint32_t count = sizes.most; count >= sizes.fewest; --count) {
    const std::string text = R"({"until": "1s", "processes": )" + std::to_string(count) +
                             R"(, "protocol": {"algorithm": )" + json_text::quote(arguments.target) + "}}";
    const auto read = load_text(text, arguments.target, arguments.sets);
    if (const auto* loaded = std::get_if<Loaded>(&read)) {
      target.parameters = loaded->scenario.protocol.parameters;
      target.invariants = loaded->scenario.protocol.invariants;
      continue;
    }
    print_without_places(std::get<std::vector<Problem>>(read), console);
    if (count < sizes.most) complain("some runs have only " + std::to_string(count) + " processes" + advice, console);
    return false;
  }
  return true;
}

static std::optional<FuzzTarget> read_target(const FuzzArguments& arguments, Console& console) {
  FuzzTarget target;
  target.outside = arguments.model == "outside";
  MpiOptions job = arguments.mpi;
  std::vector<std::string> words = arguments.program_arguments;
  words.insert(words.begin(), arguments.target);
  const bool is_job = job.ranks && job.take_command(words);
  target.algorithm = is_job ? nullptr : catalog().algorithm(arguments.target);
  if (target.algorithm && !arguments.sets.empty() && !read_parameters(arguments, target, console)) return {};
  if (target.algorithm) return target;
  const bool is_file = arguments.target == "-" || std::filesystem::exists(arguments.target);
  if (!is_job && !is_file && arguments.target.find_first_of("/.") == std::string::npos) {
    complain("there is no algorithm and no file \"" + arguments.target + "\"" + algorithm_like(arguments.target) +
                 " (`faultline list protocols` lists the algorithms)",
             console);
    return {};
  }
  auto read = is_job ? job.load(arguments.sets)
              : arguments.workload.empty()
                  ? load_with_inputs(arguments.target, arguments.sets)
                  : load_text(scenario_of_program(arguments), arguments.target, arguments.sets);
  if (auto* wrong = std::get_if<std::vector<Problem>>(&read)) {
    if (arguments.workload.empty()) print_problems(*wrong, console);
    else print_without_places(*wrong, console);
    return std::nullopt;
  }
  warn_of_scenario(std::get<Loaded>(read), console);
  target.scenario = std::get<Loaded>(read).scenario;
  system_of(*target.scenario).warn_before_run(*target.scenario, console);
  if (!target.scenario->expect.limits.empty())
    complain("note: fuzz does not check the limits in \"expect\", because it adds faults; `run --seeds` checks them",
             console);
  // Many writes without an answer can explain any value of a register, so fewer requests often show more.
  target.may_change_workload = arguments.workload == "lin-kv" && std::ranges::none_of(arguments.sets, changes_workload);
  if (arguments.model.empty() && find_workload(target.scenario->protocol.algorithm)) target.custom = maelstrom_model();
  std::string& name = target.scenario->name;
  if (name.empty())
    name = arguments.target == "-" ? "scenario" : std::filesystem::path(arguments.target).stem().string();
  if (has_schedule(*target.scenario, console)) return std::nullopt;
  target.has_native_program = !target.has_machines() && target_of(*target.scenario).uses_host_processes;
  return target;
}

std::optional<FuzzTarget> find_target(const FuzzArguments& arguments, Console& console) {
  auto target = read_target(arguments, console);
  if (!target || !read_fault_model(arguments.model, *target, console)) return std::nullopt;
  std::string why;
  const TargetDescription& description = describe_target(*target);
  if (description.weights && arguments.strategy != FuzzArguments{}.strategy)
    why = "--strategy cannot be used with " + system_of(*target->scenario).words().processes + ", which have their own";
  else if (description.fault_kinds) why = why_faults_are_missing(arguments, *target);
  else if (target->custom) {
    for (const std::string& kind : target->custom->only)
      if (kind == about_kill.name || kind == name_of_stalls || kind == DiskFault::about.name ||
          kind == CallFault::about.name || kind == TerminateFault::about.name || kind == SyscallFault::about.name ||
          kind == ActionFault::about.name || kind == OutageFault::about.name || kind == MoveFault::about.name)
        why = "no run would inject the fault " + kind + " of the fault model, because it applies only to machines";
      else if (kind == StateCorruptionFault::about.name && !is_self_stabilizing(*target))
        why = "no run would inject the fault corrupt of the fault model, because the algorithm is not self-stabilizing";
  }
  if (target->custom && target->custom->minority && !has_servers_with_minority(*target))
    why = R"("minority" in the fault model needs a scenario with "machines", and a group of at least 3 servers in it)";
  if (arguments.from) {
    target->from = Time{*arguments.from};
    if (!target->scenario) why = "--from needs a scenario";
    else if (target->from >= target->scenario->until) why = R"(--from must be before the scenario's "until")";
  }
  if (why.empty() && target->custom && target->scenario) why = why_not_spared(*target->custom, *target->scenario);
  if (why.empty()) return target;
  complain(why, console);
  return std::nullopt;
}

std::string name_of_model(const FuzzArguments& arguments, const FuzzTarget& target) {
  if (!arguments.model.empty()) return arguments.model;
  return target.custom ? "maelstrom" : "inside";
}

}  // namespace faultline::cli
