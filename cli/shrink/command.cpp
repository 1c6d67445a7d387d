// faultline shrink: makes a failing scenario as small as possible.
#include "faults/shrinking/shrink.hpp"

#include <algorithm>
#include <ostream>

#include "cli/command_line/command.hpp"
#include "cli/command_line/snapshot_report.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/fuzz/failure.hpp"
#include "cli/fuzz/fuzz_budget.hpp"
#include "cli/fuzz/shrunk_failure.hpp"
#include "explain/summary/report.hpp"
#include "explain/timeline/text.hpp"
#include "faults/shrinking/driver.hpp"
#include "faults/target.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/time_limit.hpp"
#include "run/load/load.hpp"
#include "run/load/machine_folders.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/scenario_warnings.hpp"
#include "run/nodes/programs.hpp"
#include "run/regression/target_of.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/machine_words.hpp"
#include "run/trace/text.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/core/words.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

class Shrink final : public Command {
  CommandHelp help() const override {
    return {.name = "shrink",
            .topic = Topic::FindBugs,
            .summary = "Shrinks a failing or inconclusive scenario and prints its timeline",
            .examples =
                "  faultline shrink failing.json --out small.json\n"
                "  faultline shrink failing.json --property AGREE --for 10s | faultline run -\n",
            .exit_codes =
                "  0  the scenario was shrunk\n"
                "  2  usage error or invalid file\n"
                "  3  the scenario violates no property, the first run was interrupted, or out of memory\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("SCENARIO"), file_, "The scenario file; - for stdin");
    options.option(
        "--property", Argument::word("NAME", property_names), properties_,
        "The property that must remain violated. Default: the violation that the file expects, or else the first one");
    add_time_limit_option(options, time_, "60s, but at least 20 runs");
    options.option("--out", Argument::output("FILE", Writes::Failure), out_,
                   "Write to this new file instead of stdout");
    add_snapshot_option(options, snapshot_mib_);
  }

  int run(Console& console) override;
  ShrinkOptions limits(Console&) const;
  int write(const ShrunkFailure&, Console&) const;

  std::string file_, out_;
  std::vector<std::string> properties_;
  std::optional<Duration> time_;
  std::uint64_t snapshot_mib_ = default_snapshot_memory >> 20;
};

/// The properties that the scenario expects to be violated, such as "AGREE".
std::vector<std::string> expected_violations(const Scenario& s) {
  std::vector<std::string> checks;
  for (const auto& [name, verdict] : s.expect.properties)
    if (verdict == Verdict::Violated) checks.push_back(name.substr(name.rfind('.') + 1));
  return checks;
}

int complain_of_no_failure(const Loaded& loaded, const TrialOptions& wanted, const Console& console) {
  complain(loaded.file + " violates " +
               (wanted.properties.empty() ? "no property" : "no property named " + enumerate(wanted.properties, "or")) +
               ": there is nothing to shrink",
           console);
  return open_question;
}

int Shrink::run(Console& console) {
  require(!file_.empty(), "shrink needs a SCENARIO that violates a property");
  if (!are_properties(properties_, console)) return bad_input;
  auto read = load_with_inputs(file_);
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    print_problems(*problems, console);
    return bad_input;
  }
  const Loaded& loaded = std::get<Loaded>(read);
  warn_of_scenario(loaded, console);
  if (has_schedule(loaded.scenario, console)) return bad_input;
  const std::uint64_t programs = hash_of_programs(loaded.scenario);
  TrialOptions wanted;
  wanted.properties = properties_.empty() ? expected_violations(loaded.scenario) : properties_;
  const Scenario& scenario = loaded.scenario;
  wanted.counts_inconclusive = expected_violations(scenario).empty();
  const TargetDescription& target = target_of(scenario);
  const TimeLimit limit(time_);
  Interrupt interrupt;
  const auto leftovers = system_of(scenario).guard_workers();
  const auto trial = try_isolated(target, scenario, wanted, [] { return !Interrupt::asked(); });
  if (!trial) {
    complain("interrupted before the first run ended", console);
    return open_question;
  }
  if (trial->open) {
    const bool is_bad = trial->open->why == OpenResult::Why::CannotStart;
    complain(loaded.file + (is_bad ? ": " : " is inconclusive, so there is nothing to shrink: ") + trial->open->text,
             console);
    return is_bad ? bad_input : open_question;
  }
  if (trial->failures.empty()) return complain_of_no_failure(loaded, wanted, console);
  const Failure& failure = trial->failures.front();
  if (failure.check == "MEMORY" && std::ranges::count(properties_, "MEMORY") == 0)
    throw LackOfMemory(failure.text + "; --property MEMORY shrinks such a run");
  ShrinkOptions how = limits(console);
  how.digest = trial->digest;
  how.host_files = trial->host_files;
  const std::string title = target.title != nullptr ? target.title(scenario) : scenario.protocol.algorithm;
  ShrunkFailure small = shrink_and_explain(scenario, failure, title.empty() ? "the scenario" : title, how);
  if (scenario.name.ends_with(" violates " + name_of(small.shrunk.failure))) small.file.name = scenario.name;
  console.show_progress("");
  check_programs(scenario, programs);
  if (const std::string warning = warning_of_second_run(small.shrunk); !warning.empty())
    complain("warning: " + warning, console);
  for (const std::string& notice : snapshot_notices(small.shrunk.snapshots)) complain(notice, console);
  return write(small, console);
}

ShrinkOptions Shrink::limits(Console& console) const {
  ShrinkOptions how;
  how.snapshot_memory = snapshot_mib_ << 20;
  how.stop = &Interrupt::asked();
  if (const auto left = TimeLimit::left()) how.time = time_for_shrinking(*left);
  else how.least_trials = default_least_trials;
  how.progress = [&](const Scenario& s, std::uint64_t trials) {
    console.show_progress(grouped(trials) + " tries: " + explain::count_of_processes_text(s) + ", " +
                          counted(s.faults.size(), "fault") + ", " + counted(s.workload.size(), "request"));
  };
  return how;
}

int Shrink::write(const ShrunkFailure& small, Console& console) const {
  const Shrunk& shrunk = small.shrunk;
  const std::string text = to_json(small.file);
  if (out_.empty()) {
    console.out << text;
    return as_expected;
  }
  if (const auto problem = write_file(out_, with_folders_relative_to(text, out_))) {
    complain(*problem, console);
    return bad_input;
  }
  console.out << console.paint(Style::Bad, name_of(shrunk.failure)) << ": " << readable(shrunk.failure.text) << '\n';
  explain::print_steps(small.steps + '\n' + small.notes, console);
  console.out << size_text(shrunk) << " in " << grouped(shrunk.trials) << " tries\n"
              << console.paint(Style::Bold, console.command_for(out_)) << '\n';
  return as_expected;
}

}  // namespace

std::unique_ptr<Command> shrink_command() { return std::make_unique<Shrink>(); }

}  // namespace faultline::cli
