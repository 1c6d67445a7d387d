// faultline explain: prints the timeline of a failure, and finds its decisive step.
#include <ostream>

#include "cli/command_line/command.hpp"
#include "explain/timeline/logged_run.hpp"
#include "explain/timeline/maintainer_report.hpp"
#include "explain/timeline/text.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/standby.hpp"
#include "run/console/time_limit.hpp"
#include "run/files/write_or_complain.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/save_scenario.hpp"
#include "run/single/crash_guard.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

class Explain final : public Command {
  CommandHelp help() const override {
    return {.name = "explain",
            .topic = Topic::FindBugs,
            .summary = "Prints the timeline of a failure, and finds the step after which it fails anyway",
            .details =
                "The timeline follows the values of the violation, and shows the stacks of Linux binaries. Then the "
                "run is branched at several times, with new randomness and without further faults. The decisive step "
                "is the first one after which most branches fail. Shrink a failure before you explain it.",
            .examples =
                "  faultline explain small.json\n"
                "  faultline explain small.json --markdown bug.md --passing passing.json\n",
            .exit_codes =
                "  0  the failure was explained\n"
                "  2  usage error or invalid file\n"
                "  3  the scenario violates no property, or the first run was interrupted\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("SCENARIO"), file_, "The failing scenario; - for stdin");
    options.option("--seed", Argument::number(), seed_, "Use this seed instead of the file's");
    add_set_option(options, sets_);
    add_time_limit_option(options, time_, "2min for the decisive step");
    options.flag("--no-branching", skips_branching_, "Do not search for the decisive step");
    options.option("--markdown", Argument::output("OUT", Writes::Markdown), markdown_,
                   "Write a report for a maintainer who does not have Faultline: versions, settings, steps, stacks and "
                   "logs");
    options.option("--passing", Argument::output("OUT", Writes::Scenario), passing_,
                   "Write the scenario of the nearest passing run, which `faultline report` compares with the failure");
  }

  int run(Console& console) override {
    require(!file_.empty(), "explain needs a SCENARIO that violates a property");
    require(passing_.empty() || !skips_branching_, "--passing cannot be combined with --no-branching");
    catch_crashes();
    const auto read = load_with_inputs(file_, sets_);
    if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
      print_problems(*problems, console);
      return bad_input;
    }
    Scenario scenario = std::get<Loaded>(read).scenario;
    scenario.seed = seed_.value_or(scenario.seed);
    system_of(scenario).warn_before_run(scenario, console);
    const TimeLimit limit(time_);
    const Interrupt interrupt;
    const auto leftovers = system_of(scenario).guard_workers();
    std::string trouble;
    try {
      return guarded(console, may_be_saved_crash(scenario), [&](bool) { return explain(scenario, console); }, trouble);
    } catch (const MachineCannotStart& error) {
      complain(error.what(), console);
      return bad_input;
    }
  }

  int explain(const Scenario& scenario, const Console& console) const {
    constexpr std::chrono::minutes default_time{2};
    const auto goes_on = [] { return !Interrupt::asked(); };
    const explain::LoggedRun logged(scenario, goes_on);
    const explain::Run run = logged.explained();
    if (!run.focus) {
      complain(goes_on() ? file_name(file_) + " violates no property: there is nothing to explain" : "interrupted",
               console);
      return open_question;
    }
    const Finding& finding = explain::finding_of_focus(run);
    const std::vector<std::string> notes = logged.notes_on(finding);
    std::vector<std::string> lines = explain::text_lines(run);
    lines.push_back(explain::conclusion(finding.check, finding.text));
    for (const auto& all : {explain::numbered(lines), notes})
      for (const std::string& line : all) explain::print_steps(line, console);
    console.out.flush();

    console.show_progress("branching the run");
    const auto decisive = skips_branching_ || !goes_on()
                              ? std::nullopt
                              : explain::find_decisive_step(run, time_.value_or(default_time), goes_on);
    console.show_progress("");
    if (decisive) explain::print_steps(explain::text_of(*decisive), console);
    console.out.flush();
    if (!markdown_.empty() && !write_or_complain(markdown_, explain::maintainer_report(run, notes, decisive), console))
      return bad_input;
    if (passing_.empty()) return as_expected;
    const Scenario* const passing = decisive ? decisive->passing() : nullptr;
    const char* const why = decisive ? "--passing: no branch has passed" : "--passing: this run cannot be branched";
    const auto problem = passing ? write_scenario_file(passing_, to_json(*passing)) : why;
    if (problem) complain(*problem, console);
    return !problem ? as_expected : passing ? bad_input : open_question;
  }

  std::string file_, markdown_, passing_;
  std::vector<std::string> sets_;
  std::optional<std::uint64_t> seed_;
  std::optional<Duration> time_;
  bool skips_branching_ = false;
};

}  // namespace

std::unique_ptr<Command> explain_command() { return std::make_unique<Explain>(); }

}  // namespace faultline::cli
