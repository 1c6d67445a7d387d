// faultline report: writes a page that shows runs.
#include <filesystem>
#include <ostream>
#include <variant>

#include "cli/command_line/command.hpp"
#include "cli/command_line/mpi_options.hpp"
#include "cli/report/page_options.hpp"
#include "cli/run/machine_options.hpp"
#include "cli/run/run_progress.hpp"
#include "explain/html/page.hpp"
#include "explain/html/page_cause.hpp"
#include "explain/html/unjudged_run.hpp"
#include "explain/summary/gaps.hpp"
#include "explain/summary/report.hpp"
#include "explain/timeline/text.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/standby.hpp"
#include "run/console/time_limit.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/checker_guard.hpp"
#include "run/load/load_recordings.hpp"
#include "run/load/scenario_files.hpp"
#include "run/load/scenario_inputs.hpp"
#include "run/load/scenario_warnings.hpp"
#include "run/single/crash_guard.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/text.hpp"
#include "sim/engine/machine_cannot_start.hpp"
#include "sim/scenario/maelstrom_workload.hpp"
#include "sim/trace/trace_file.hpp"

namespace faultline::cli {
namespace {

/// A trace may be cut because its run had no end and was killed. A page keeps all records in memory.
constexpr std::size_t most_records_after_cut = 2'000'000;

/// Compares a run with the records of a trace, and asks the run to stop at the first difference. The run may
/// go on after the last record of a trace that is cut.
class TraceComparison final : public Sink {
 public:
  explicit TraceComparison(const Trace& trace) : records_(trace.records), is_cut_(!trace.trailer) {}

  void add(const Record& r) override {
    const auto fields = [](const Record& of) {
      return std::tie(of.at, of.cause, of.kind, of.process, of.peer, of.number, of.path, of.type, of.body);
    };
    if (is_cut_ && equal_ == records_.size()) ++after_cut_;
    else if (differs_ || equal_ == records_.size() || fields(r) != fields(records_[equal_])) differs_ = true;
    else ++equal_;
    if (differs_ || is_too_long() || Interrupt::asked()) stop_ = true;
  }
  bool is_same_run() const { return !differs_ && equal_ == records_.size(); }
  bool is_too_long() const { return after_cut_ > most_records_after_cut; }
  std::size_t count_equal_records() const { return equal_; }
  const std::atomic<bool>& stop() const { return stop_; }

 private:
  const std::vector<Record>& records_;
  const bool is_cut_;
  std::size_t equal_ = 0, after_cut_ = 0;
  bool differs_ = false;
  std::atomic<bool> stop_ = false;
};

class Report final : public Command {
  CommandHelp help() const override {
    return {.name = "report",
            .topic = Topic::Run,
            .summary = "Writes an HTML report of a run",
            .details =
                "The report is one self-contained file with a summary, charts of latencies, leaders and faults, every "
                "message, the causes of each event, and the state of each process over time. For a large run it "
                "samples the states, unless --from or --to selects a time window; the timeline and verdicts always "
                "cover the whole run. Given several files or a directory of failures, it lists the runs and compares "
                "any two from their first difference. A trace or recording is executed again and checked. If that does "
                "not reproduce the run, the report shows only the stored records and states the reason; the exit code "
                "is then 3, or 1 if a replay differs from its recordings. A truncated trace is shown up to its end. "
                "For a corrupt file the exit code is 2.",
            .examples =
                "  faultline report scenarios/raft_partition.json\n"
                "  faultline report scenarios/raft_partition.json --seed 7 --out run.html\n"
                "  faultline report scenarios/raft_partition.json --from 4s --to 6s\n"
                "  faultline report first.json second.json\n"
                "  faultline report first.trace          first.trace is from `faultline run FILE --trace first.trace`\n"
                "  faultline report r                    r is from `mpirun -n 5 faultline-mpi run FILE --record r`\n"
                "  faultline report failures             failures is from `faultline fuzz ALGORITHM`\n",
            .exit_codes = usual_exit_codes};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), files_,
                     "Scenarios, traces, or directories of scenarios or recordings; - for a scenario on stdin");
    mpi_.declare(options);
    options.option("--out", Argument::output("OUT", Writes::Report), out_,
                   "Write the report to this file. Default: the name of FILE with .html, in the current directory");
    options.option("--seed", Argument::number(), seed_, "Use this seed instead of the scenario's");
    add_set_option(options, sets_);
    window_.declare(options);
    add_time_limit_option(options, time_, "15s for the decisive steps of failures, after writing a first report");
    options.flag("--no-branching", skips_branching_, "Do not search for the decisive steps of failures");
    options.flag("--records-only", records_only_, "Show a trace or recordings without executing or checking the run");
    options.flag("--finish", finish_, "For a truncated trace, execute its run to the end, and show and check that run");
  }

  int run(Console&) override;

  /// Each of these runs something and adds it to the page. Returns an ExitCode.
  int add_scenario(const std::string& file, Console&);
  int add_stored(const std::string& file, Console&);
  int add(const Loaded&, const RunResult&, const explain::RunLog&, Console&, const std::string& note = {});
  /// Replaces the last run of the page by one that opens at its decisive step.
  void add_decisive_step(const Loaded&, const RunResult&, const explain::RunLog&, const Console&);

  /// An ExitCode if the run was added to the page. Otherwise the reason, which follows "because" in a sentence.
  using Attempt = std::variant<int, std::string>;
  Attempt add_executed_again(const StoredRun&, Console&);
  Attempt add_simulated_again(const StoredRun&, Console&);
  Attempt add_replayed(const StoredRun&, Console&);
  /// Gives the window to the log, and lets the run be interrupted.
  ScenarioRunOptions options_for(explain::RunLog&, RunProgress&, std::uint64_t seed, const Console&) const;
  /// Complains and returns false if the window begins after the run, which has this name.
  bool check_window(const std::string& name, Time end, Console&) const;
  bool has_several_runs() const { return files_.size() > 1 || std::filesystem::is_directory(files_.front()); }

  std::vector<std::string> files_;
  MpiOptions mpi_;
  std::string out_;
  std::optional<std::uint64_t> seed_;
  std::vector<std::string> sets_;
  bool records_only_ = false, finish_ = false, skips_branching_ = false;
  bool has_unjudged_run_ = false, has_divergence_ = false;
  std::vector<explain::PageRun> runs_;
  WindowOptions window_;
  std::optional<Duration> time_;
  Duration branching_time_{};  // for each file
};

ScenarioRunOptions Report::options_for(explain::RunLog& log, RunProgress& progress, std::uint64_t seed,
                                       const Console& console) const {
  log.window = window_.window();
  ScenarioRunOptions options = explain::options_for_page(log, seed);
  options.stop = &Interrupt::asked();
  if (console.progress) options.sinks.push_back(&progress);
  return options;
}

bool Report::check_window(const std::string& name, Time end, Console& console) const {
  const std::optional<std::string> problem = window_.problem(name, end);
  if (problem) complain(*problem, console);
  return !problem;
}

int Report::run(Console& console) {
  if (mpi_.take_command(files_)) files_ = {mpi_.name()};
  require(!files_.empty(), "report needs a FILE: a scenario, a trace or a directory");
  window_.read();
  catch_crashes();
  const std::string& first = files_.front();
  const auto is_past = [&](const std::string& file) {
    std::error_code none;
    if (mpi_.ranks) return false;
    return is_stored_run(file) || (records_only_ && file != "-" && !std::filesystem::exists(file, none));
  };
  const auto past = std::ranges::find_if(files_, is_past);
  require(past == files_.end() || (!seed_ && sets_.empty()),
          "--seed and --set are for scenarios: " + (past == files_.end() ? first : *past) + " is a stored run");
  require(!records_only_ || std::ranges::all_of(files_, is_past),
          "--records-only is for traces and directories of recordings, because a scenario has no records");
  require(!finish_ || !records_only_, "--finish cannot be combined with --records-only");
  std::string& out = out_;
  if (out.empty()) out = (first == "-" ? "run" : std::filesystem::weakly_canonical(first).stem().string()) + ".html";
  const std::vector<std::string> files = past == files_.end() && !mpi_.ranks ? scenario_files(files_, console) : files_;
  note_output({"--out", out, Writes::Report});
  std::vector<std::string> scenarios = files;
  std::erase_if(scenarios, is_past);
  if (files.size() > 1) note_scenarios(scenarios, sets_);

  // Half of a limit is left for the runs themselves.
  branching_time_ = time_ ? *time_ / 2 : Duration(explain::default_branching_time);
  branching_time_ /= std::max<std::int64_t>(std::ssize(files), 1);
  const TimeLimit limit(time_);
  Interrupt interrupt;
  int worst = as_expected;
  for (const std::string& file : files)
    worst = std::max(worst, is_past(file) ? add_stored(file, console) : add_scenario(file, console));
  if (runs_.empty()) return worst;
  if (const auto problem = write_file(out, explain::page_of(out, runs_))) {
    complain(*problem, console);
    return bad_input;
  }
  if (worst == as_expected && has_unjudged_run_) worst = open_question;
  console.out << "open " << out << " in a browser to see the run" << (runs_.size() > 1 ? "s" : "") << '\n';
  return worst;
}

int Report::add(const Loaded& loaded, const RunResult& result, const explain::RunLog& log, Console& console,
                const std::string& note) {
  if (!note.empty()) complain(note, console);
  if (!check_window(explain::title_text(loaded), result.measured->end, console)) {
    explain::print_verdict(loaded, result, console);
    return bad_input;
  }
  runs_.push_back(with_page_progress(log, console, [&] { return explain::page_run(loaded, result, log, note); }));
  if (has_several_runs()) console.out << explain::title_text(loaded) << ": ";
  explain::print_verdict(loaded, result, console);
  explain::warn_of_gaps(result.facts.gaps, console);
  if (const std::string failure = handler_failure(result); !failure.empty()) {
    console.out.flush();
    complain(failure, console);
  }
  return exit_code(result);
}

void Report::add_decisive_step(const Loaded& loaded, const RunResult& result, const explain::RunLog& log,
                               const Console& console) {
  if (skips_branching_ || Interrupt::asked()) return;
  std::error_code none;
  if (!std::filesystem::is_other(out_, none) && write_file(out_, explain::page_of(out_, runs_)))
    return;  // run() reports it
  console.out.flush();
  console.show_progress("wrote " + out_ + "; searching for the decisive step, which Ctrl-C skips");
  const auto leftovers = system_of(loaded.scenario).guard_workers();
  const explain::Run run{loaded.scenario, result, log, explain::focus_of(loaded.scenario, result, log)};
  const auto found = explain::find_decisive_step(run, branching_time_, [] { return !Interrupt::asked(); });
  console.show_progress("");
  if (found && found->step) runs_.back() = explain::page_run(loaded, result, log, {}, &*found);
}

int Report::add_scenario(const std::string& file, Console& console) {
  const auto read = try_to_load(file, [&] { return mpi_.ranks ? mpi_.load(sets_) : load(file, sets_); });
  if (const auto* why = std::get_if<NotLoaded>(&read)) {
    print_problems(why->problems, console);
    return why->code;
  }
  const Loaded& loaded = std::get<Loaded>(read);
  const auto work = [&](bool) {
    explain::RunLog log;
    RunProgress progress(loaded.scenario.until, console);
    ScenarioRunOptions options = options_for(log, progress, seed_.value_or(loaded.scenario.seed), console);
    try {
      const RunResult result = run_guarded(loaded, options);
      const int code = add(loaded, result, log, console);
      if (code != bad_input && result.verdict == Verdict::Violated) add_decisive_step(loaded, result, log, console);
      return code;
    } catch (const MachineCannotStart& error) {
      complain(error.what(), console);
      return int{bad_input};
    }
  };
  warn_of_scenario(loaded, console);
  system_of(loaded.scenario).warn_before_run(loaded.scenario, console);
  std::string trouble;
  return guarded(console, may_be_saved_crash(loaded.scenario), work, trouble);
}

/// A run that is not judged does not give the exit code 3 here, so that it hides no violation in another run.
int Report::add_stored(const std::string& file, Console& console) {
  const StoredRun stored = read_stored_run(file);
  const Trace& trace = stored.trace;
  if (trace.problem) complain(*trace.problem, console);
  else if (trace.records.empty()) complain(file + " has no records", console);
  if (trace.records.empty() && (!trace.problem || trace.header.scenario.empty())) return bad_input;
  has_divergence_ = false;
  const Attempt attempt = add_executed_again(stored, console);
  if (const int* code = std::get_if<int>(&attempt)) return stored.is_recorded && trace.problem ? bad_input : *code;

  const std::string& why = std::get<std::string>(attempt);
  if (trace.records.empty()) {
    complain("cannot write an HTML report of " + file + ", because " + printable(why), console);
    return bad_input;
  }
  explain::UnjudgedRun run = explain::make_unjudged_run(stored, why);
  if (!check_window(file, run.measured.end, console)) return bad_input;
  run.log.window = window_.window();
  runs_.push_back(with_page_progress(run.log, console, [&] { return explain::page_run(run); }));
  has_unjudged_run_ = true;
  if (has_several_runs()) console.out << runs_.back().name << ": ";
  console.out << "not checked, because " << printable(why) << "; the report shows the stored records\n";
  if (trace.problem && !trace.is_unfinished) return bad_input;
  return has_divergence_ ? not_expected : as_expected;
}

Report::Attempt Report::add_executed_again(const StoredRun& stored, Console& console) {
  if (stored.why_no_replay) return *stored.why_no_replay;
  if (records_only_) return "of the option --records-only";
  Attempt attempt;
  try {
    attempt = stored.is_recorded ? add_replayed(stored, console) : add_simulated_again(stored, console);
  } catch (const std::runtime_error& error) {
    attempt = reason_of(error);
  }
  if (std::holds_alternative<std::string>(attempt) && Interrupt::asked()) return "the rerun was interrupted";
  return attempt;
}

/// The verdicts of a new run are those of the trace only if every record is the same.
Report::Attempt Report::add_simulated_again(const StoredRun& stored, Console& console) {
  const Trace& trace = stored.trace;
  if (!trace.records.empty() && trace.records.back().kind == Kind::End &&
      trace.records.back().number == static_cast<std::uint64_t>(EndReason::Interrupted))
    return "the run was interrupted";
  if (trace.records.empty() && trace.format != trace_format)
    return "its release generated different runs from the same seed";
  if (!trace.trailer && !finish_) return "the trace ends before its run does (--finish reruns it to its end)";
  const auto read = load_text(migrate_stored_scenario(trace.header.scenario, trace.header.tool), stored.path);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) return reason_of(*problems);
  const Loaded& loaded = std::get<Loaded>(read);
  explain::RunLog log;
  TraceComparison comparison(trace);
  RunProgress progress(loaded.scenario.until, console);
  ScenarioRunOptions options = options_for(log, progress, trace.header.seed, console);
  options.sinks.push_back(&comparison);
  options.stop = &comparison.stop();
  RunResult result;
  if (const auto trouble = guarded([&] { result = run_guarded(loaded, options); })) return *trouble;
  if (comparison.is_too_long())
    return "the trace is truncated, and its run continues for more than " + std::to_string(most_records_after_cut) +
           " records";
  const std::string note = "The trace was truncated after " + std::to_string(trace.records.size()) +
                           " records. The report and the verdict describe a rerun from its scenario and seed. " +
                           (trace.records.empty() ? "No record could be compared, so the stored run may be different."
                                                  : "No stored record differs from this run.");
  if (comparison.is_same_run()) return add(loaded, result, log, console, trace.trailer ? "" : note);
  // A simulated process starts at time 0, and a rank starts later.
  if (comparison.count_equal_records() == 0 && trace.records.front().at > Time{})
    return "the trace is from an MPI run, which only its directory of recordings can reproduce";
  return "this build runs the scenario differently, from record #" + std::to_string(comparison.count_equal_records()) +
         " on (" + system_of(loaded.scenario).words().inputs + " or the simulator has changed)";
}

Report::Attempt Report::add_replayed(const StoredRun& stored, Console& console) {
  const std::string note =
      "A recording is truncated or corrupt. The report and the verdict describe a replay of its intact part, in which "
      "its rank counts as killed there.";
  int code = as_expected;
  const auto why = try_replay(stored.path, [&](Recorded& recorded) {
    explain::RunLog log;
    RunProgress progress(recorded.loaded.scenario.until, console);
    const Replayed replayed =
        replay_run(recorded.loaded, std::move(recorded.recordings), options_for(log, progress, recorded.seed, console));
    has_divergence_ = replayed.divergence.has_value();
    if (!has_divergence_) code = add(recorded.loaded, replayed.result, log, console, stored.trace.problem ? note : "");
    return replayed.divergence;
  });
  if (why) return *why;
  return code;
}

}  // namespace

std::unique_ptr<Command> report_command() { return std::make_unique<Report>(); }

}  // namespace faultline::cli
