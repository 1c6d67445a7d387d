#include "run/load/load.hpp"

#include <algorithm>
#include <filesystem>

#include "check/measure/judge_limits.hpp"
#include "run/files/output_guard.hpp"
#include "run/files/read_text.hpp"
#include "run/load/checker_guard.hpp"
#include "run/load/extend.hpp"
#include "run/load/machine_faults.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/rate_limits.hpp"
#include "run/load/resize.hpp"
#include "run/load/scenario_files.hpp"
#include "run/load/scenario_inputs.hpp"
#include "run/load/scenario_warnings.hpp"
#include "run/load/trigger_names.hpp"
#include "run/system/modules.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/characters.hpp"
#include "sim/core/confinement.hpp"
#include "sim/engine/workload.hpp"
#include "sim/process/declared.hpp"
#include "sim/process/struct_names.hpp"
#include "sim/process/type_names.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"
#include "sim/scenario/file/set.hpp"
#include "sim/scenario/json_text.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

/// Finds the names in a scenario that this program does not know. Other parts of the scenario may be wrong. Then it
/// checks the rest as if they were what was probably meant, so that the user sees all problems at once.
class NameCheck {
 public:
  NameCheck(Loaded& loaded, std::vector<Problem>& problems)
      : loaded_(loaded),
        problems_(problems),
        lines_(fault_lines(loaded)) {}

  /// Sets the deployment if the protocol is clear.
  void run() {
    std::vector<ChoiceProblem> wrong;
    const Deployment deployment = deploy(loaded_.scenario, wrong);
    for (const ChoiceProblem& w : wrong) problem(written_place("/protocol/" + w.where, w.message), w.message);
    roles();
    history_rules();
    message_types();
    buggify_branches();
    const auto plan = std::span(loaded_.scenario.faults).first(lines_);
    for (const TriggerProblem& unknown :
         find_unknown_trigger_names(plan, deployment, machine_roles_of(loaded_.scenario)))
      problem(unknown.pointer(), unknown.message);
    stale_values(deployment);
    if (!deployment.main() || loaded_.scenario.processes.count == 0) return;
    faults_that_need_support(deployment);
    causes_ = problems_.size();
    if (workload(deployment)) limits(deployment);
    expectations(deployment);
    loaded_.deployment = deployment;
  }

 private:
  /// Returns false if there are problems.
  bool workload(const Deployment& deployment) {
    std::vector<ScenarioError> wrong;
    const std::vector<WorkPlan> plans = plan_workload(loaded_.scenario, deployment, wrong);
    if (wrong.empty() && problems_.empty()) wrong = find_excessive_rates(loaded_.scenario, plans);
    try {
      if (wrong.empty()) check_parameters_together(loaded_.scenario, deployment);
    } catch (const ScenarioError& e) {
      wrong.push_back(e);
    }
    for (const ScenarioError& e : wrong) problem(written_place(e.pointer, e.message), e.message);
    return wrong.empty();
  }

  void roles() {
    for (std::size_t i = 0; i < lines_; ++i) {
      for_each_target(loaded_.scenario.faults[i],
                      [&](const Target& target, std::string_view field) { role(i, field, target); });
    }
  }
  void role(std::size_t fault, std::string_view member, const Target& target) {
    if (const auto why = why_unknown_role(target, machine_roles_of(loaded_.scenario)))
      problem("/faults/" + std::to_string(fault) + "/" + std::string(member), *why);
  }

  void history_rules() {
    const auto is_in_machines = [](const Problem& p) { return p.pointer.starts_with("/machines"); };
    if (std::ranges::any_of(problems_, is_in_machines)) return;
    for (const Problem& wrong : system_of(loaded_.scenario).find_wrong_names(loaded_.scenario)) {
      const auto document = std::get<json_text::Document>(json_text::parse(loaded_.text));
      problem(json_text::resolve(document, wrong.pointer).value.pointer(), wrong.message);
    }
  }

  void message_types() {
    for (std::size_t i = 0; i < lines_; ++i) {
      std::visit(
          [&](const auto& fault) {
            if constexpr (requires { fault.type; })
              if (!fault.type.empty() && types_named(fault.type).empty())
                problem("/faults/" + std::to_string(i) + "/type", "found the type \"" + fault.type +
                                                                      "\", which no message has" +
                                                                      did_you_mean(fault.type, type_names()));
          },
          loaded_.scenario.faults[i].what);
    }
  }

  void buggify_branches() {
    const std::vector<std::string> known(known_buggify_branches().begin(), known_buggify_branches().end());
    for (std::size_t i = 0; i < lines_; ++i) {
      const auto* fault = std::get_if<BuggifyFault>(&loaded_.scenario.faults[i].what);
      if (fault == nullptr || std::ranges::count(known, fault->branch) > 0) continue;
      problem("/faults/" + std::to_string(i) + "/branch", "found the branch \"" + fault->branch +
                                                              "\", which no ctx.buggify of this program has" +
                                                              did_you_mean(fault->branch, known));
    }
  }

  void stale_values(const Deployment& deployment) {
    for (std::size_t i = 0; i < lines_; ++i)
      if (const auto* lie = std::get_if<LieFault>(&loaded_.scenario.faults[i].what))
        stale_value("/faults/" + std::to_string(i), *lie, deployment);
  }
  void stale_value(const std::string& place, const LieFault& lie, const Deployment& deployment) {
    const bool hears = lie.hears == LiarHears::Stale;
    if (lie.value.empty() && !hears) return;
    if (!hears && lie.says != Says::Stale)
      return problem(place + "/value", R"(found "value" in a "lie" fault that neither "says" nor "hears" "stale")");
    if (!deployment.main()) return;
    std::vector<std::string> names;
    for (const auto& stack : deployment.stacks())
      for (const std::string& name : names_of_sent_structs(*stack))
        if (std::ranges::count(names, name) == 0) names.push_back(name);
    const std::string allowed = names.empty() ? " (this protocol sends none)" : " (values: " + enumerate(names) + ")";
    if (lie.value.empty())
      problem(place + "/hears", R"(found "hears" without "value", which says what is stale)" + allowed);
    else if (std::ranges::count(names, lie.value) == 0)
      problem(place + "/value", "found the value " + json_text::quote(lie.value) +
                                    ", which no message of this protocol has" + did_you_mean(lie.value, names) +
                                    allowed);
  }

  void faults_that_need_support(const Deployment& deployment) {
    const Scenario& s = loaded_.scenario;
    for (std::size_t i = 0; i < lines_; ++i) {
      if (const auto wrong = check_machine_fault(s, i)) problem(wrong->pointer(), wrong->message);
      const auto* fault = std::get_if<StateCorruptionFault>(&s.faults[i].what);
      if (!fault) continue;
      const std::string place = "/faults/" + std::to_string(i);
      if (const auto why = system_of(s).why_not(SystemUse::CorruptState)) {
        problem(place + "/fault", *why);
        continue;
      }
      const auto named = named_processes(s, fault->target);
      for (std::uint32_t number = 0; number < s.processes.count; ++number) {
        const ProcessId p{number};
        const bool may_be_hit = named ? std::ranges::count(*named, p) > 0 : deployment.takes_part(p);
        if (!may_be_hit || has_corruptible_state(*deployment.of(p))) continue;
        problem(place + "/target", "process " + std::to_string(number) + " runs " +
                                       std::string(deployment.of(p)->root().algorithm->name) +
                                       ", which has no corruptible state; \"corrupt\" needs an algorithm that declares "
                                       "About::is_self_stabilizing, such as DijkstraRing");
        break;
      }
    }
  }

  void expectations(const Deployment& deployment) {
    const auto names = guarded_property_names(deployment);
    for (const auto& [check, _] : loaded_.scenario.expect.properties) {
      if (names.contains(check) || check.find('[') != std::string::npos)
        continue;  // instances are known only after a run
      unknown("/expect/properties/" + check, "property", check, "no module of this protocol has", names);
    }
  }
  /// Limits on the latency of operations that no client makes.
  void limits(const Deployment& deployment) {
    const auto names = operation_names(loaded_.scenario, deployment);
    for (const auto& [operation, _] : loaded_.scenario.expect.limits.latency)
      if (!names.contains(operation))
        unknown("/expect/latency/" + operation, "operation", operation, "no client of this scenario makes", names);
  }

  void unknown(const std::string& pointer, const std::string& what, const std::string& name, const std::string& why,
               const std::set<std::string>& names) {
    const std::vector<std::string> known(names.begin(), names.end());
    problem(pointer, "found the " + what + " \"" + name + "\", which " + why + did_you_mean(name, known) +
                         (known.empty() ? "" : " (there are " + enumerate(known) + ")"));
  }

  /// "maelstrom" and "workload" stand for an algorithm and its parameter. Returns the key that the file has for them.
  std::string written_place(const std::string& pointer, const std::string& message) const {
    const auto document = std::get<json_text::Document>(json_text::parse(loaded_.text));
    const auto has = [&](const std::string& key) { return json_text::resolve(document, key).exact; };
    if (!has("/protocol/maelstrom") || has("/protocol/algorithm")) return pointer;
    if (pointer == "/protocol/algorithm") return has("/clients") ? "/clients" : "/protocol/workload";
    if (pointer != "/protocol/parameters") return pointer;
    if (system_of(loaded_.scenario).why_program_is_invalid(loaded_.scenario) == message) return "/protocol/maelstrom";
    return has(pointer) ? pointer : "/protocol";
  }

  /// Adds a problem, unless there was one at its place before, which probably is its cause.
  void problem(const std::string& pointer, std::string_view message) {
    const auto is_inside = [](const std::string& inner, const std::string& outer) {
      return inner == outer || inner.starts_with(outer + "/");
    };
    for (std::size_t i = 0; i < causes_; ++i) {
      const std::string& cause = problems_[i].pointer;
      if (!cause.empty() && (is_inside(cause, pointer) || is_inside(pointer, cause))) return;
    }
    problems_.push_back(locate(loaded_.text, loaded_.file, pointer, message));
  }

  /// How many faults the file has. Those that "every" adds come after them in the scenario.
  static std::size_t fault_lines(const Loaded& loaded) {
    const auto parsed = json_text::parse(loaded.text);
    const auto faults = std::get<json_text::Document>(parsed).root().find("faults");
    return faults ? std::min(faults->size(), loaded.scenario.faults.size()) : 0;
  }

  Loaded& loaded_;
  std::vector<Problem>& problems_;
  const std::size_t lines_;
  std::size_t causes_ = problems_.size();  // the first problems, which may be the cause of others
};

/// What must be true of this computer.
struct HostNeeds {
  bool inputs = false;   ///< it has the programs and the files of the machines
  bool machines = true;  ///< it can run real programs
};

}  // namespace

static std::variant<Loaded, std::vector<Problem>> load_set(std::string text, const std::string& file, HostNeeds needs) {
  PartlyRead read = read_partly(text, file);
  std::vector<Problem> problems = std::move(read.problems);
  const auto& on_demand = modules().on_demand;
  if (on_demand) on_demand->for_scenario(read.scenario);
  for (const auto resolve : modules().path_resolvers) resolve(read.scenario, file);
  Loaded loaded{file, std::move(text), std::move(read.scenario), Deployment(nullptr)};
  const std::size_t reader_problems = problems.size();
  if (problems.size() < most_problems && !loaded.scenario.protocol.algorithm.empty()) NameCheck(loaded, problems).run();
  if (on_demand && problems.size() > reader_problems) on_demand->for_wrong_names(loaded.scenario);
  const SystemUnderTest& system = system_of(loaded.scenario);
  if (problems.empty() && needs.machines)
    if (const auto why = system.why_host_cannot_run()) problems.push_back({file, 0, 0, {}, *why});
  if (problems.empty() && needs.inputs) problems = system.find_missing_inputs(loaded);
  if (problems.empty()) loaded.text = system.text_without_file(loaded.text, file);
  if (problems.empty()) return loaded;
  for (Problem& p : problems)  // a message that quotes a name does not show an invisible character in it
    if (const std::string hint = lookalike_hint(p.message); p.message.find(hint) == std::string::npos)
      p.message += hint;
  std::ranges::stable_sort(problems, {}, [](const Problem& p) { return std::pair(p.line, p.column); });
  return problems;
}

static void blame(const std::string& set, Problem& problem) {
  problem.setting = set;
  problem.file = "--set " + set;
  problem.line = 0;
}

/// Blames a setting for a key that it has added on the way to its value, such as "netwrk" of netwrk.loss=5%. `text` is
/// the scenario before all settings.
static void blame_added_keys(std::string text, const std::vector<std::string>& sets, std::vector<Problem>& problems) {
  for (const std::string& set : sets) {
    const std::string old_text = text;
    if (apply_set(text, set)) return;
    const auto before = json_text::parse(old_text), after = json_text::parse(text);
    const auto has = [](const auto& parsed, const std::string& pointer) {
      const auto* document = std::get_if<json_text::Document>(&parsed);
      return document && json_text::resolve(*document, pointer).exact;
    };
    for (Problem& problem : problems) {
      if (!problem.setting && !has(before, problem.pointer) && has(after, problem.pointer)) blame(set, problem);
    }
  }
}

static std::variant<Loaded, std::vector<Problem>> load_sources(std::string text, const std::string& file,
                                                               const std::vector<std::string>& sets, HostNeeds needs) {
  auto sources = sources_of(text, file);
  if (auto* wrong = std::get_if<std::vector<Problem>>(&sources)) return std::move(*wrong);
  const auto& files = std::get<std::vector<ScenarioSource>>(sources);
  text = merged(files);
  std::vector<Problem> problems;
  for (const std::string& set : sets)
    if (auto problem = apply_set(text, set)) problems.push_back(*std::move(problem));
  if (!problems.empty()) return problems;
  auto loaded = load_set(std::move(text), file, needs);
  if (auto* right = std::get_if<Loaded>(&loaded)) {
    right->notes = warnings_of_dropped_keys(merged(files), sets, right->text);
    for (const auto& warning : {warning_of_missing_regions(right->scenario, sets),
                                warning_of_shifted_ids(merged(files), right->scenario, sets)})
      if (warning) right->notes.push_back(*warning);
  } else if (auto smaller = load_with_fewer_servers(merged(files), file, sets)) return *std::move(smaller);
  if (auto* wrong = std::get_if<std::vector<Problem>>(&loaded))
    for (Problem& problem : *wrong) {
      if (files.size() > 1) problem = at_source(files, problem);
      for (const std::string& set : sets)
        if (is_set_by(set, problem.pointer)) blame(set, problem);
    }
  if (auto* wrong = std::get_if<std::vector<Problem>>(&loaded)) {
    blame_added_keys(merged(files), sets, *wrong);
    advise_on_missing_ids(sets, *wrong);
  }
  return loaded;
}

/// Loads a scenario or a Compose file.
static std::variant<Loaded, std::vector<Problem>> load_any_format(std::string text, const std::string& file,
                                                                  const std::vector<std::string>& sets,
                                                                  HostNeeds needs) {
  for (const ScenarioFormat& format : modules().formats) {
    if (!format.recognizes(text, file)) continue;
    needs.inputs = true;  // a later check would not know the lines of the original file
    return format.load(text, file, [&](std::string json) { return load_sources(std::move(json), file, sets, needs); });
  }
  return load_sources(std::move(text), file, sets, needs);
}

static std::variant<Loaded, std::vector<Problem>> load_json_file(const std::string& file,
                                                                 const std::vector<std::string>& sets,
                                                                 HostNeeds needs) {
  auto text = read_file(file);
  if (auto* problem = std::get_if<Problem>(&text)) {
    std::error_code none;
    if (file != "-" && !std::filesystem::exists(file, none)) problem->message += where_scenarios_are(file);
    return std::vector<Problem>{std::move(*problem)};
  }
  return load_any_format(std::get<std::string>(std::move(text)), file_name(file), sets, needs);
}

std::variant<Loaded, std::vector<Problem>> load_text(std::string text, const std::string& file,
                                                     const std::vector<std::string>& sets) {
  return load_any_format(std::move(text), file, sets, {});
}

std::variant<Loaded, std::vector<Problem>> load(const std::string& file, const std::vector<std::string>& sets) {
  return load_json_file(file, sets, {});
}

std::variant<Loaded, std::vector<Problem>> load_with_inputs(const std::string& file,
                                                            const std::vector<std::string>& sets) {
  return load_json_file(file, sets, {.inputs = true});
}

std::variant<Loaded, std::vector<Problem>> load_without_running(const std::string& file,
                                                                const std::vector<std::string>& sets) {
  return load_json_file(file, sets, {.inputs = true, .machines = false});
}

}  // namespace faultline
