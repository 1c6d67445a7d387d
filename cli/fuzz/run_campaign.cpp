// Runs the campaign of `faultline fuzz`, shrinks and saves its failures, and prints its results.
#include "cli/fuzz/command.hpp"

#include <algorithm>
#include <ostream>
#include <thread>
#include <utility>

#include "check/checker_error.hpp"
#include "check/judge/mark_findings.hpp"
#include "cli/command_line/command.hpp"
#include "cli/command_line/junit.hpp"
#include "cli/describe/descriptions.hpp"
#include "cli/fuzz/coverage_report.hpp"
#include "cli/fuzz/failure.hpp"
#include "cli/fuzz/fuzz_budget.hpp"
#include "cli/fuzz/fuzz_report.hpp"
#include "cli/fuzz/fuzz_target.hpp"
#include "cli/fuzz/open_runs.hpp"
#include "cli/fuzz/shrunk_failure.hpp"
#include "explain/summary/report.hpp"
#include "faults/search/campaign.hpp"
#include "faults/target.hpp"
#include "run/campaign/known_failures.hpp"
#include "run/campaign/missed_by_campaign.hpp"
#include "run/campaign/signed_failure.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/time_limit.hpp"
#include "run/load/load.hpp"
#include "run/load/save_scenario.hpp"
#include "run/nodes/program_marks.hpp"
#include "run/nodes/programs.hpp"
#include "run/system/needed_settings.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/machine_words.hpp"
#include "run/trace/text.hpp"
#include "sim/core/json.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/core/words.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

struct LoopsWereKilled {
  Scenario scenario;
  std::vector<KilledLoop> loops;
};

class FuzzRun {
 public:
  /// With `stops_at_loops`, run() throws LoopsWereKilled unless it has found a failure before.
  FuzzRun(const FuzzArguments& arguments, const FuzzTarget& target, bool stops_at_loops, Console& console)
      : stops_at_loops_(stops_at_loops),
        arguments_(arguments),
        target_(target),
        description_(describe_target(target)),
        console_(console),
        title_(target.algorithm ? std::string(target.algorithm->name) : target.scenario->name),
        campaign_{arguments.target, name_of_model(arguments, target), arguments.strategy, seeds()} {
    campaign_.description = &description_;
    campaign_.only_searches = arguments.only_searches;
    campaign_.keeps_going = arguments.keep_going;
  }

  int run() {
    try {
      return search_and_report();
    } catch (const std::runtime_error&) {
      if (campaign_.report.runs > 0) print_results_so_far();
      throw;
    }
  }

 private:
  void print_results_so_far() {
    FuzzReport& report = campaign_.report;
    report.interrupted = campaign_.has_error = true;
    campaign_.only_searches = campaign_.only_searches || campaign_.kept.empty();
    for (std::size_t i = campaign_.kept.size(); i < drafts_.size(); ++i) {
      const Bug& bug = report.bugs[i];
      campaign_.kept.push_back({bug, {target_.make(bug.recipe), bug.failure}, drafts_[i].file});
    }
    campaign_.files_of_open_runs.resize(report.open.size());
    console_.show_progress("");
    print_results();
  }
  void print_results() {
    summarize_what_was_tried();
    if (arguments_.json) console_.out << campaign_json(campaign_) << '\n';
    else print_campaign(campaign_, console_);
  }
  int search_and_report() {
    Interrupt interrupt;
    auto known = load_known_failures(arguments_.known, arguments_.between, console_);
    if (!known) return bad_input;
    known_ = std::move(*known);
    say_what();
    const std::uint64_t programs = target_.scenario ? hash_of_programs(*target_.scenario) : 0;
    FuzzReport& report = campaign_.report;
    std::shared_ptr<CoverageMeter> meter = start_coverage();
    report = arguments_.campaign(target_, options());
    note_what_campaign_missed(target_, report);
    console_.show_progress("");
    const auto coverage = meter ? std::exchange(meter, {})->read() : std::vector<CoveredBinary>();
    bool written = true;
    write_down_new(report);
    stop_at_killed_loops(report);
    const bool has_ended_by_time = !report.interrupted || TimeLimit::has_expired();
    if (has_ended_by_time) report.interrupted = report.has_overdue_run;
    refuse_changed_programs(programs);
    say_what_was_found();
    const auto began = std::chrono::steady_clock::now();
    for (std::size_t i = 0; i < report.bugs.size(); ++i) written = keep(report.bugs[i], drafts_[i]) && written;
    campaign_.shrinking_seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    refuse_changed_programs(programs);
    for (const OpenRuns& open : report.open) written = keep(open) && written;
    if (!arguments_.coverage.empty()) written = report_coverage(coverage) && written;
    print_results();
    if (report.without_memory > 0) complain(no_verdict_for_memory(report.lack_of_memory), console_);
    if (has_ended_by_time && report.interrupted)
      complain("run " + grouped(report.runs + 1) + " took most of the time, and did not end; raise --for", console_);
    const bool is_in_vain = complain_of_absent_marks();
    const bool lacks_verdict =
        report.without_memory + count_runs_without_verdict(report) + report.snapshots.mismatches > 0;
    const bool is_open = is_in_vain || report.interrupted || is_vacuous(report) || lacks_verdict;
    const ExitCode code = !report.bugs.empty() ? not_expected : is_open ? open_question : as_expected;
    if (!arguments_.junit.empty()) written = write_or_complain(arguments_.junit, junit(code), console_) && written;
    return written ? code : bad_input;
  }

  /// Options in which only the seeds are set.
  FuzzOptions seeds() const {
    if (arguments_.seeds_from) return {.seed = *arguments_.seeds_from};
    return {.seed = arguments_.seed, .second_seed = independent_second_seed(arguments_.seed)};
  }
  FuzzOptions options() {
    FuzzOptions options = seeds();
    options.properties = arguments_.properties;
    options.judges_memory = std::ranges::count(arguments_.properties, "MEMORY") > 0;
    options.keep_going = arguments_.keep_going;
    for (Strategy strategy : all_strategies)
      if (name_of(strategy) == arguments_.strategy) options.strategy = strategy;
    options.jobs = arguments_.jobs ? arguments_.jobs : std::max(1u, std::thread::hardware_concurrency());
    budget_.apply(options);
    options.known = known_;
    options.snapshot_memory = arguments_.snapshot_mib << 20;
    options.stop = &Interrupt::asked();
    options.progress = [this](const FuzzReport& all) {
      write_down_new(all);
      if (all.interrupted) campaign_.report = all;
      stop_at_killed_loops(all);
      if (all.runs > 0 && !std::exchange(has_described_first_run_, true)) describe_first_run(all);
      if (console_.wants_progress()) console_.show_progress(progress_line(all));
    };
    return options_for_target(options, target_);
  }
  std::shared_ptr<CoverageMeter> start_coverage() const {
    if (arguments_.coverage.empty()) return {};
    auto meter = target_.scenario ? system_of(*target_.scenario).measure_coverage() : nullptr;
    require(meter != nullptr, R"(--coverage needs a scenario with "machines", or a Compose file)");
    return meter;
  }
  bool report_coverage(const std::vector<CoveredBinary>& coverage) const {
    if (!arguments_.json) print_coverage(coverage, console_);
    if (lacks_lines_for_lcov(coverage, arguments_.coverage))
      complain("warning: LCOV needs debug information, which no binary has; another file name gives a list", console_);
    return write_or_complain(arguments_.coverage, coverage_file_text(coverage, arguments_.coverage), console_);
  }
  void stop_at_killed_loops(const FuzzReport& all) const {
    if (stops_at_loops_ && !all.killed_loops.empty() && all.bugs.empty() && !all.interrupted)
      throw LoopsWereKilled{target_.make(all.recipe_of_killed_loops), all.killed_loops};
  }
  void say_what() {
    if (arguments_.json) return;
    console_.out << console_.paint(Style::Bold, printable(title_)) << ": ";
    console_.out << budget_.in_words() << " from seed " << seeds().seed << ", fault model " << campaign_.model
                 << ", strategy " << arguments_.strategy << '\n';
    if (target_.scenario && campaign_.model == "inside" && !system_of(*target_.scenario).words().campaign_note.empty())
      console_.out << system_of(*target_.scenario).words().campaign_note << '\n';
    if (campaign_.model == "maelstrom")
      console_.out << "only partitions, as in Maelstrom; --model inside adds other faults, such as duplicate messages"
                   << '\n';
    console_.out << std::flush;
  }
  /// Shrinking real programs takes long, and piped output shows no progress.
  void say_what_was_found() const {
    if (arguments_.json || !description_.cost.takes_seconds || drafts_.empty() || arguments_.only_searches) return;
    for (std::size_t i = 0; i < drafts_.size(); ++i) {
      const Failure& failure = campaign_.report.bugs[i].failure;
      console_.out << "found " << name_of(failure) << ": " << readable(failure.text) << '\n';
      if (!drafts_[i].file.empty()) console_.out << "  saved as " << printable(drafts_[i].file) << '\n';
    }
    if (TimeLimit::has_expired()) return;
    console_.out << "shrinking a failure takes up to " << FuzzBudget::shrinking_time(campaign_.report) << '\n'
                 << std::flush;
  }
  std::string progress_line(const FuzzReport& all) const {
    std::string line = grouped(all.runs) + " runs, " + rate_text(campaign_, all, "");
    if (all.features) line += ", " + grouped(all.features) + " features seen";
    if (const auto open = count_runs_without_verdict(all); open > 0) line += ", " + grouped(open) + " inconclusive";
    return line + ", " + counted(all.bugs.size(), "failure") + budget_.time_left(all);
  }
  /// The first run shows whether a long campaign is worth waiting for.
  void describe_first_run(const FuzzReport& all) const {
    if (arguments_.json || !description_.cost.takes_seconds) return;
    console_.show_progress("");
    if (const std::string estimate = budget_.estimate(all); !estimate.empty()) console_.out << estimate << '\n';
    warn_of_open_first_run(all, console_);
    console_.out << std::flush;
  }

  SavedScenario save(const Bug& bug, const Scenario& scenario, const std::string& draft) const {
    SavedScenario saved =
        save_failure(arguments_.out, plain_name(title_ + "-" + name_of(bug.failure)), to_json(scenario), draft);
    if (saved.problem) complain(*saved.problem, console_);
    return saved;
  }
  /// Writes the scenarios as they were found, at once, so that they are not lost if the campaign is killed.
  void write_down_new(const FuzzReport& all) {
    while (drafts_.size() < all.bugs.size()) {
      const Bug& bug = all.bugs[drafts_.size()];
      Scenario found = with_signature(target_.make(bug.recipe), bug.failure);
      found.about = readable(bug.failure.text);
      if (description_.uses_host_processes) found = with_host(found, bug.host_files);
      SavedScenario& draft = drafts_.emplace_back(save(bug, found, ""));
      if (draft.problem) continue;
      found = with_all_signatures(found, bug.failure, [] { return !Interrupt::asked(); });
      draft = save(bug, found, draft.is_new ? draft.file : "");
    }
  }
  /// If a program has changed, the error names the failures that were saved, because they may not show with it.
  void refuse_changed_programs(std::uint64_t hash) const {
    try {
      if (target_.scenario) check_programs(*target_.scenario, hash);
    } catch (const ProgramChanged& changed) {
      std::string message = changed.what();
      for (const SavedScenario& draft : drafts_)
        if (!draft.file.empty()) message += "\n  " + draft.file + " contains a failure of the earlier program";
      throw ProgramChanged(message);
    }
  }
  /// Makes the scenario smaller, and writes it in the place of its draft. Returns false if it could not be written.
  bool keep(const Bug& bug, const SavedScenario& draft) {
    if (arguments_.only_searches) {
      campaign_.kept.push_back({bug, {target_.make(bug.recipe), bug.failure}, draft.file});
      return !draft.problem;
    }
    if (arguments_.between) arguments_.between();
    console_.show_progress("shrinking " + name_of(bug.failure));
    ShrinkOptions how;
    how.stop = &Interrupt::asked();
    if (target_.custom) how.spared = target_.custom->spared;
    how.snapshot_memory = arguments_.snapshot_mib << 20;
    how.digest = bug.digest;
    if (description_.cost.takes_seconds) how.least_trials = default_least_trials;
    FuzzBudget::apply(how, campaign_.report.bugs.size() - campaign_.kept.size());
    how.host_files = bug.host_files;
    how.waiting = arguments_.between;
    const ShrunkFailure small = shrink_and_explain(target_.make(bug.recipe), bug.failure, title_, how);
    campaign_.baseline_seconds += small.baseline_seconds;
    campaign_.report.snapshots.add(small.shrunk.snapshots);
    KeptBug& kept = campaign_.kept.emplace_back(KeptBug{bug, small.shrunk, {}, small.steps, small.notes});
    console_.show_progress("");
    if (draft.problem) return false;
    const SavedScenario saved = save(bug, small.file, draft.is_new ? draft.file : "");
    kept.file = saved.file;
    return !saved.problem;
  }
  /// Writes the scenario of the first of these runs, because no seed of the user's file makes it again.
  bool keep(const OpenRuns& open) {
    Scenario scenario = with_host(target_.make(open.recipe), open.host_files);
    scenario.name = title_ + " is inconclusive";
    scenario.about = open.result.text;
    scenario.expect = {};
    if (open.result.why != OpenResult::Why::Idle) scenario.expect.verdict = Verdict::Inconclusive;
    const std::string name = plain_name(title_ + "-" + word_for_open_runs(open.result.why));
    const SavedScenario saved = save_failure(arguments_.out + "/inconclusive", name, to_json(scenario));
    if (saved.problem) complain(*saved.problem, console_);
    campaign_.files_of_open_runs.push_back(saved.file);
    return !saved.problem;
  }

  void summarize_what_was_tried() {
    std::span<const Fault> plan;
    if (target_.scenario) {
      add_marks_of_programs(*target_.scenario, campaign_.report.tried);
      plan = target_.scenario->faults;
    }
    campaign_.tried = summarize_tried(campaign_.report.tried, plan);
    if (description_.fit_summary != nullptr) description_.fit_summary(*target_.scenario, campaign_.tried);
  }
  /// Returns whether --property names a kind of mark that the protocol does not have.
  bool complain_of_absent_marks() const {
    bool is_absent = false;
    for (const MarkKind kind : {MarkKind::Always, MarkKind::Unreachable}) {
      if (std::ranges::count(arguments_.properties, check_of(kind)) == 0) continue;
      if (std::ranges::count(campaign_.tried.marks, kind, &TriedSummary::MarkRow::kind) > 0) continue;
      complain("the protocol has no assertion `" + std::string(name_of(kind)) + "`, so no run could violate " +
                   std::string(check_of(kind)),
               console_);
      is_absent = true;
    }
    return is_absent;
  }
  std::string junit(ExitCode code) const {
    return junit_report("faultline fuzz " + title_, campaign_tests(campaign_, code, console_));
  }

  const bool stops_at_loops_;
  const FuzzArguments& arguments_;
  const FuzzTarget& target_;
  const TargetDescription& description_;
  Console& console_;
  const std::string title_;
  const FuzzBudget budget_{arguments_.runs, arguments_.time, description_.cost, !arguments_.only_searches};
  bool has_described_first_run_ = false;
  std::vector<KnownFailure> known_;
  FinishedCampaign campaign_;
  std::vector<SavedScenario> drafts_;  // by index of FuzzReport::bugs
};

}  // namespace

static int fuzz_named_target(FuzzArguments arguments, bool stops_at_loops, Console& console) {
  if (!are_properties(arguments.properties, console)) return bad_input;
  auto target = find_target(arguments, console);
  if (!target) return bad_input;
  const std::string of =
      target->algorithm ? std::string(target->algorithm->name) : target->scenario->protocol.algorithm;
  const auto is_of_other_stack = [&](const std::string& property) {
    return target->scenario && std::ranges::any_of(target->scenario->protocol.except, [&](const auto& other) {
             return may_have_property(*catalog().algorithm(other.algorithm), property);
           });
  };
  for (const std::string& property : arguments.properties)
    if (!may_have_property(*catalog().algorithm(of), property) && !is_of_other_stack(property)) {
      complain(property + " is not a property of " + of + " or of what it uses; `faultline describe " + of +
                   "` lists its properties",
               console);
      return bad_input;
    }
  const auto leftovers = target->scenario ? system_of(*target->scenario).guard_workers() : nullptr;
  std::optional<EarlyFolder> folder;
  if (describe_target(*target).uses_host_processes) {
    folder.emplace(arguments.out);
  }
  const TimeLimit limit(arguments.time);
  try {
    if (target->scenario) {
      const Interrupt interrupt;
      const auto why =
          system_of(*target->scenario).prepare_campaign(*target->scenario, !arguments.suite.openapi.empty(), console);
      if (why) complain(*why, console);
      if (why) return Interrupt::asked() ? open_question : bad_input;
    }
    return FuzzRun(arguments, *target, stops_at_loops, console).run();
  } catch (const LoopsWereKilled& killed) {
    console.show_progress("");
    const NeededSettings needed{system_of(killed.scenario).settings_for_loops(killed.scenario, killed.loops)};
    complain(needed.values.empty() ? "note: preemption does not end a long computation; starting again without it"
                                   : needed.note(),
             console);
    arguments.sets.insert(arguments.sets.end(), needed.values.begin(), needed.values.end());
    return fuzz_named_target(arguments, !needed.values.empty(), console);
  } catch (const MachineCannotStart& error) {
    console.show_progress("");
    complain(arguments.target + ": " + error.what(), console);
    return bad_input;
  }
}

int fuzz(const FuzzArguments& arguments, Console& console) {
  try {
    // A campaign on ranks, or of the standard input, cannot start again.
    FuzzArguments with_suite = arguments;
    arguments.suite.add_setting(arguments.target, with_suite.sets);
    return fuzz_named_target(with_suite, !arguments.between && arguments.target != "-", console);
  } catch (const std::exception& error) {
    const auto lack = lack_of_memory_in(error);
    if (!lack && !dynamic_cast<const CheckerError*>(&error)) throw;
    const TestCase test{.name = arguments.target,
                        .code = lack ? open_question : own_failure,
                        .message = lack.value_or(error.what()),
                        .lacks_memory = lack.has_value()};
    complain(test.message, console);
    if (!arguments.junit.empty()) write_or_complain(arguments.junit, junit_report("faultline fuzz", {test}), console);
    return test.code;
  }
}

}  // namespace faultline::cli
