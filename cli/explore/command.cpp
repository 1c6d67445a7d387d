// faultline explore: visits every state that the processes of a scenario can reach.
#include "explore/explore.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <ostream>
#include <system_error>
#include <thread>

#include "check/judge/judge.hpp"
#include "cli/command_line/command.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/explore/exploration.hpp"
#include "cli/fuzz/failure.hpp"
#include "explain/summary/report.hpp"
#include "explore/coverage.hpp"
#include "explore/shorter_schedule.hpp"
#include "faults/near_run.hpp"
#include "nodes/node_on_machine.hpp"
#include "run/campaign/signed_failure.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/time_limit.hpp"
#include "run/load/load.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/save_scenario.hpp"
#include "run/load/scenario_warnings.hpp"
#include "run/nodes/programs.hpp"
#include "run/single/crash_guard.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/scenario/file/version.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

bool needs_blind_schedule(const Loaded& loaded) {
  return has(needs_of(loaded.deployment.main()->root()), Needs::BlindSchedule);
}

class Explore final : public Command {
  CommandHelp help() const override {
    return {
        .name = "explore",
        .topic = Topic::FindBugs,
        .summary = "Model checks a small scenario by visiting every reachable state",
        .details =
            "The model checker tries every order of messages and timers for the requests of the scenario. Within the "
            "limits of the options, processes crash at any point, even during a step. It checks safety properties in "
            "every state, and liveness properties in terminal states and fair cycles. For a violation, it prints the "
            "shortest counterexample and saves a scenario for `faultline run` and `faultline report`. If the scenario "
            "allows behaviour that was not explored, such as message corruption, the verdict is inconclusive and the "
            "report states why. The state space grows quickly, so begin with three processes and one or two requests.",
        .examples =
            "  faultline explore scenarios/small.json\n"
            "  faultline explore scenarios/small.json --crashes 2\n",
        .exit_codes =
            "  0  no reachable state violates a property\n"
            "  1  a property is violated\n"
            "  2  usage error or invalid file\n"
            "  3  model checking was incomplete or did not cover the scenario, there was no progress, or no property "
            "was checked\n"
            "  4  a checker crashed or threw, or a bug in Faultline\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("SCENARIO"), file_, "The scenario file; - for stdin");
    const Argument some = Argument::number(0, FaultBudget::most);
    options.option(
        "--crashes", some, crashes_,
        "Maximum number of crashes. Default: as in the file, at most 2; at least 1 if the algorithm tolerates crashes");
    options.option("--spare", Argument::number(0, 1'000'000), spared_,
                   "Never crash this process, such as a master or a client; may be repeated");
    options.option("--restarts", some, restarts_,
                   "Maximum number of restarts. Default: as in the file, at most 2; at least 1 if the algorithm uses "
                   "stable storage to recover");
    options.option(
        "--losses", some, losses_,
        "Maximum number of lost messages. Default: 1 if the file has losses that no perfect link repairs, else 0");
    options.option(
        "--duplicates", some, duplicates_,
        "Maximum number of duplicates. Default: 1 if the file has duplicates that no perfect link removes, else 0");
    options.option("--lies", some, lies_,
                   "Maximum number of messages that Byzantine nodes alter, or 255 for no limit; they may always stay "
                   "silent. Default: no limit if the scenario has a \"lie\" fault, else 0");
    options.option("--timers", Argument::number(0, 1'000'000), timers_,
                   "Maximum number of timers that fire. Default: no limit, so an algorithm that retransmits on each "
                   "timeout has infinitely many states");
    options.option("--draws", Argument::number(0, 1'000'000), draws_,
                   "Maximum number of steps that draw random numbers after startup. Default: no limit");
    options.option("--depth", Argument::number(1, 1'000'000), depth_,
                   "Maximum number of deliveries, timeouts, requests and faults in a run. Default: no limit");
    options.option("--memory", Argument::number(1, 1'000'000), megabytes_,
                   "Approximate memory limit in megabytes. Default: 1000, enough for up to 60 million states");
    options.option("--threads", Argument::number(1, 256), threads_,
                   "Number of threads, which does not affect the result. Default: one per core");
    options.option("--save", Argument::output("FILE", Writes::Resumed), save_,
                   "Save a checkpoint in this file periodically, on interruption and at the memory limit. The same "
                   "command resumes from it, or starts over if Faultline or a program of the scenario has changed");
    options.flag("--trust", trust_,
                 "Resume from --save even if another build or an earlier release wrote the checkpoint");
    options.option("--prevent", Argument::word("PROPERTY", property_names), prevent_,
                   "Search for a schedule that prevents this liveness property although every message arrives and no "
                   "process crashes");
    options.option("--rounds", Argument::number(1, 1000), rounds_,
                   "For randomized consensus, compute the exact probability that all processes have decided after 1, "
                   "2, ... rounds under the worst schedule");
    options.option("--changes", Argument::number(0, 1000), changes_,
                   "Try only runs that differ from the scenario's run in at most this many message reorderings. Faults "
                   "allowed by --crashes, --restarts and --losses also count as changes");
    options.option("--from", Argument::time(), from_,
                   "Start from the state of the scenario's run at this simulated time. It implies --changes 1");
    options.flag("--no-luck", no_luck_, "Use 0 for all random numbers, so that the algorithm is deterministic");
    options.flag("--sample-times", sample_times_,
                 "Accept a verdict that covers only the shortest and longest waits and random timeouts. Default: "
                 "inconclusive if other durations may matter");
    options.flag("--no-reductions", no_reductions_,
                 "Disable state space reductions, which does not find more violations");
    options.option("--out", Argument::output("DIR", Writes::Failures), out_,
                   "The directory for the counterexample. Default: failures");
    add_set_option(options, sets_);
    add_time_limit_option(options, time_);
    add_json_flag(options, json_);
  }

  int run(Console&) override;
  ExploreOptions search_options(const Scenario&, const FaultBudget& by_default) const;
  std::vector<ProcessId> spared(const Scenario&) const;
  int search(const Loaded&, Console&);
  int search_near(const Loaded&, Console&);
  int prevent(const Loaded&, Console&);
  int calculate_chances(const Loaded&, Console&) const;
  bool may_go_on(Console&) const;
  bool keep(const Scenario&, const std::string& name, Console&);

  std::string file_;
  std::string out_ = "failures";
  std::string written_;  // the file that shows the violation
  std::vector<std::string> sets_, spared_;
  std::optional<std::uint64_t> crashes_, restarts_, losses_, duplicates_, lies_, timers_, draws_, depth_, rounds_,
      changes_;
  std::uint64_t megabytes_ = 1000;
  std::optional<Duration> from_, time_;
  unsigned threads_ = std::max(1u, std::thread::hardware_concurrency());
  std::string save_, prevent_;
  bool no_luck_ = false, no_reductions_ = false, sample_times_ = false, trust_ = false;
  bool json_ = false;
};

int Explore::run(Console& console) {
  require(!file_.empty(), "explore needs a SCENARIO file");
  const TimeLimit limit(time_);
  if (from_ && !changes_) changes_ = 1;
  const int questions = !prevent_.empty() + rounds_.has_value() + changes_.has_value();
  require(questions <= 1, "give only one of --prevent, --rounds and --changes");
  require(questions == 0 || !(duplicates_ || lies_ || timers_ || draws_ || depth_ || json_ || !save_.empty()),
          "--from, --prevent, --rounds and --changes cannot be combined with --duplicates, --lies, --timers, --draws, "
          "--depth, --save or --json");
  require(questions == 0 || changes_ || !(crashes_ || restarts_ || losses_),
          "--prevent and --rounds analyze fault-free runs, so they cannot be combined with --crashes, --restarts or "
          "--losses");
  require(questions == 0 || !sample_times_, "--sample-times cannot be combined with --prevent, --rounds or --changes");
  require(questions == 0 || changes_ || spared_.empty(), "--spare cannot be combined with --prevent or --rounds");
  require(!trust_ || !save_.empty(), "--trust needs --save");
  require(!no_luck_ || !(rounds_ || changes_), "--no-luck cannot be combined with --rounds or --changes");
  require(!crashes_ || restarts_.value_or(0) <= *crashes_, "--restarts cannot be more than --crashes");
  const auto loaded = load(file_, sets_);
  if (auto* problems = std::get_if<std::vector<Problem>>(&loaded)) {
    print_problems(*problems, console);
    return bad_input;
  }
  const Loaded& scenario = std::get<Loaded>(loaded);
  if (const auto why = system_of(scenario.scenario).why_not(SystemUse::Explore)) {
    print_problems({{scenario.file, 0, 0, {}, *why}}, console);
    return bad_input;
  }
  warn_of_scenario(scenario, console);
  try {
    return name_crash(console, [&](Console& to) {
      if (!prevent_.empty()) return prevent(scenario, to);
      if (rounds_) return calculate_chances(scenario, to);
      return changes_ ? search_near(scenario, to) : search(scenario, to);
    });
  } catch (const std::invalid_argument& e) {
    complain(std::string(file_name(file_)) + ": " + e.what(), console);
  } catch (const std::system_error& e) {
    const bool is_interrupted = e.code() == std::errc::interrupted;
    complain(is_interrupted ? "interrupted in the run that finds the clients' requests" : e.what(), console);
    if (is_interrupted) return open_question;
  } catch (const std::runtime_error& e) {
    complain(e.what(), console);
  }
  return bad_input;
}

std::vector<ProcessId> Explore::spared(const Scenario& scenario) const {
  std::set<ProcessId> all;
  for (const std::string& text : spared_) {
    std::uint32_t p = 0;
    const char* const end = text.data() + text.size();
    const auto [rest, error] = std::from_chars(text.data(), end, p);
    if (error != std::errc{} || rest != end || p >= scenario.processes.count)
      throw std::invalid_argument("--spare takes a process from 0 to " + std::to_string(scenario.processes.count - 1) +
                                  ", found " + text);
    all.insert(ProcessId{p});
  }
  return {all.begin(), all.end()};
}

ExploreOptions Explore::search_options(const Scenario& scenario, const FaultBudget& by_default) const {
  ExploreOptions options;
  options.runs = runs_after_search;
  options.has_luck = !no_luck_;
  options.trusts_file = trust_;
  options.samples_times = sample_times_;
  options.threads = is_rehearsing() ? 1 : threads_;
  options.use_local_graph = options.use_symmetry = options.use_partial_order = !no_reductions_;
  options.file = is_rehearsing() ? "" : save_;
  if (!options.file.empty()) options.programs = hash_of_programs(scenario);
  if (timers_) options.most_timers = static_cast<std::uint32_t>(*timers_);
  if (draws_) options.most_draws = static_cast<std::uint32_t>(*draws_);
  // The starts come first, and the search judges a state when it looks for the next events.
  if (depth_) options.most_depth = scenario.processes.count + *depth_ + 1;
  options.most_memory = megabytes_ * 1'000'000;
  options.faults = by_default;
  const auto set = [](std::uint32_t& budget, const std::optional<std::uint64_t>& given) {
    if (given) budget = static_cast<std::uint32_t>(*given);
  };
  set(options.faults.crashes, crashes_);
  set(options.faults.restarts, restarts_);
  set(options.faults.losses, losses_);
  set(options.faults.duplicates, duplicates_);
  set(options.faults.lies, lies_);
  if (!crashes_) options.faults.crashes = std::max(options.faults.crashes, options.faults.restarts);
  options.faults.restarts = std::min(options.faults.restarts, options.faults.crashes);
  options.identity = without_default_version(faultline::to_json(scenario)) +
                     codec::encode(std::tuple(options.faults, timers_, draws_, no_luck_, no_reductions_));
  options.spared = spared(scenario);
  if (!options.spared.empty()) options.identity += codec::encode(options.spared);
  return options;
}

int Explore::search(const Loaded& scenario, Console& console) {
  if (lies_.value_or(0) > 0 && !scenario.deployment.has_liars())
    throw std::invalid_argument(R"(--lies needs a Byzantine node, such as )"
                                R"("faults": [{"at": 0, "fault": "lie", "target": 0, "says": "other"}])");
  // A search that the release a9898f9 has saved goes on with the default budget of that release.
  ExploreOptions options = search_options(scenario.scenario, tolerated_faults(scenario.scenario));
  if (save_.empty() || saved_identity(save_) != options.identity)
    options = search_options(scenario.scenario, faults_to_try(scenario.scenario));
  Interrupt interrupt;
  options.go_on = [&](const SearchResult& so_far) {
    if (console.wants_progress())
      console.show_progress(grouped(so_far.states) + " states, depth " + std::to_string(so_far.depth));
    if (!options.file.empty()) check_programs(scenario.scenario, options.programs);
    return !Interrupt::asked();
  };
  console.show_progress("exploring each process in isolation");
  Exploration result = explore(scenario.scenario, options);
  confirm_with_shorter_schedule(result);
  console.show_progress("");
  const std::string title = explain::title_text(scenario);
  const bool is_kept =
      !result.violation || keep(with_way(result, title), title + "-" + result.violation->check, console);
  if (json_) console.out << exploration_json(options, result, written_) << '\n';
  else print_exploration(scenario, options, result, written_, console);
  if (!is_kept) return bad_input;
  if (result.violation) return not_expected;
  return is_ok(result) ? as_expected : open_question;
}

int Explore::search_near(const Loaded& scenario, Console& console) {
  const Time from{from_.value_or(Duration{})};
  if (from >= scenario.scenario.until) throw std::invalid_argument(R"(--from must be before "until")");
  Interrupt interrupt;
  const auto go_on = [&](std::uint64_t runs, std::uint32_t changes) {
    if (runs % 64 == 0) console.show_progress(grouped(runs) + " runs, now with " + counted(changes, "change"));
    return !Interrupt::asked();
  };
  const auto number = [](std::optional<std::uint64_t> n) { return static_cast<std::uint32_t>(n.value_or(0)); };
  NearRuns near =
      try_near_runs(scenario.scenario, {number(changes_), number(crashes_ ? crashes_ : restarts_), number(restarts_),
                                        number(losses_), go_on, spared(scenario.scenario), from});
  console.show_progress("");
  const std::string title = explain::title_text(scenario);
  if (near.violation) {
    near.scenario.name = title + " violates " + near.violation->check;
    near.scenario.about = "`faultline explore --changes` has found this run: " + near.violation->text;
    if (!keep(near.scenario, title + "-" + near.violation->check, console)) return bad_input;
  }
  print_near_runs(scenario, number(changes_), near, written_, console);
  if (near.violation) return not_expected;
  return near.is_ok() ? as_expected : open_question;
}

/// For the searches that do not count their own memory.
bool Explore::may_go_on(Console& console) const {
  constexpr std::uint64_t of_program = 30;
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  const bool is_full = static_cast<std::uint64_t>(usage.ru_maxrss) / 1000 > megabytes_ + of_program;
  if (is_full) complain("memory limit reached; use fewer processes, or see --memory", console);
  return !is_full && !Interrupt::asked();
}

/// Looks for a schedule that keeps a liveness property from being fulfilled.
int Explore::prevent(const Loaded& scenario, Console& console) {
  if (!are_properties({prevent_}, console)) return bad_input;
  Interrupt interrupt;
  const auto go_on = [&](std::uint64_t stages) {
    console.show_progress("stage " + std::to_string(stages));
    return may_go_on(console);
  };
  const auto found = faultline::prevent(scenario.scenario, prevent_, !no_luck_, go_on);
  console.show_progress("");
  const std::string title = explain::title_text(scenario);
  if (!found) {
    console.out << "inconclusive: the adversary found no schedule that prevents " << prevent_
                << ". It does not try all schedules; `explore` without --prevent does.\n";
    return open_question;
  }
  if (!keep(with_way(*found, title, prevent_), title + "-without-" + prevent_, console)) return bad_input;
  print_prevention(*found, prevent_, written_, console);
  const auto draws = [](const ExploredEvent& e) { return !e.draws.empty(); };
  if (!no_luck_ && needs_blind_schedule(scenario) && std::ranges::any_of(found->events, draws)) {
    console.out << "inconclusive: " << prevent_ << " is not guaranteed, because this schedule knows the coins\n";
    return open_question;
  }
  return found->returned ? not_expected : open_question;
}

/// Prints the probability of a decision after each round.
int Explore::calculate_chances(const Loaded& scenario, Console& console) const {
  Interrupt interrupt;
  const auto go_on = [&](std::uint64_t states) {
    console.show_progress(grouped(states) + " states");
    return may_go_on(console);
  };
  console.out << console.paint(Style::Bold, explain::title_text(scenario)) << ": "
              << explain::processes_text(scenario.scenario) << ", the worst schedule\n\n";
  if (needs_blind_schedule(scenario))
    console.out << "  This schedule sees each coin that is released. Termination is not guaranteed in that case.\n";
  for (std::uint32_t rounds = 1; rounds <= *rounds_; ++rounds) {
    const auto chance = chance_to_decide(scenario.scenario, rounds, go_on);
    console.show_progress("");
    if (!chance) {
      console.out << "inconclusive: the calculation for " << counted(rounds, "round") << " was not finished\n";
      return open_question;
    }
    console.out << "  all have decided after " << counted(rounds, "round") << " with probability " << *chance
                << std::endl;
  }
  return as_expected;
}

/// Writes a scenario to the folder of failures. Returns false if that fails.
bool Explore::keep(const Scenario& s, const std::string& name, Console& console) {
  const Scenario exact = with_all_signatures(s, [] { return !Interrupt::asked(); });
  const SavedScenario saved = save_failure(out_, plain_name(name), faultline::to_json(exact));
  if (saved.problem) complain(*saved.problem, console);
  written_ = saved.file;
  return !saved.problem;
}

}  // namespace

std::unique_ptr<Command> explore_command() { return std::make_unique<Explore>(); }

}  // namespace faultline::cli
