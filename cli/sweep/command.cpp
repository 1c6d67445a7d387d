// faultline sweep: runs a scenario with all combinations of some settings, and compares them.
#include "cli/sweep/command.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <optional>
#include <ostream>
#include <set>
#include <thread>

#include "cli/command_line/command.hpp"
#include "cli/sweep/sweep_report.hpp"
#include "explain/summary/report.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/measured_text.hpp"
#include "run/console/problems.hpp"
#include "run/console/time_limit.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/literal_texts.hpp"
#include "run/load/scenario_warnings.hpp"
#include "run/nodes/programs.hpp"
#include "run/single/crash_guard.hpp"
#include "run/sweep/sweep_output.hpp"
#include "run/sweep/sweep_results.hpp"
#include "run/sweep/values.hpp"
#include "run/system/system_under_test.hpp"
#include "sim/core/lack_of_memory.hpp"
#include "sim/core/words.hpp"

namespace faultline::cli {
namespace {

std::vector<std::string> value_names() {
  std::vector<std::string> names;
  for (const RunValue& v : values_of({})) names.push_back(v.name);
  return names;
}

/// Makes the first run again that has crashed its worker, to name the process, the time and the event.
void explain_crash(const Sweep& sweep, const std::optional<SweepRow>& row, const Console& console) {
  if (!row) return;
  const Combination& combination = sweep.combinations[row->combination];
  const auto work = [&](bool) {
    ScenarioRunOptions options;
    options.seed = row->seed;
    options.stop = &Interrupt::asked();
    const std::string failure = handler_failure(run_guarded(combination.loaded, options));
    const std::string values = combination.values.empty() ? "" : enumerate(combination.values) + " and ";
    if (!failure.empty()) complain("with " + values + "seed " + std::to_string(row->seed) + ", " + failure, console);
    return as_expected;
  };
  std::string trouble;
  guarded(console, true, work, trouble);
}

/// The values that were added after an earlier release began the file. Nothing for a file with old columns.
std::vector<std::string> values_without_column(const Sweep& sweep, const SweepFile& file) {
  if (file.has_old_columns) return {};
  const SweepColumns columns(sweep);
  const std::size_t end = columns.place_of(SweepColumns::Has::AtLeast);
  std::vector<std::string> names;
  for (std::size_t i = end - (columns.size() - file.columns); i < end; ++i) names.push_back(columns.name(i));
  return names;
}

class SweepCommand final : public Command {
 public:
  explicit SweepCommand(Ranks* ranks) : ranks_(ranks) {}

 private:
  CommandHelp help() const override {
    return {.name = "sweep",
            .topic = Topic::Run,
            .summary = "Compares settings by running a scenario with every combination of their values",
            .details =
                "Every combination runs with the same seeds; without --vary, the scenario runs unchanged. The table "
                "shows the median and quartiles of each metric. A run that lacks a time or share, because something "
                "never arrived, ranks as the worst. With --out, each run is a line of a CSV file, from which the same "
                "command resumes after an interruption or after you add values or seeds. If Faultline or a program of "
                "the scenario has been rebuilt, the runs are repeated and the old lines stay in the file.",
            .examples =
                "  faultline sweep scenarios/first.json --vary network.loss=0,1%,5%\n"
                "  faultline sweep scenarios/first.json --vary processes.count=3,5,7 --vary network.loss=0,5% \\\n"
                "    --seeds 1..100 --out runs.csv --plot runs.svg\n"
                "  faultline sweep scenarios/first.json --vary processes.count+until=3+2s,30+1s\n",
            .exit_codes =
                "  0  all runs completed\n"
                "  1  all runs completed, and at least one did not match the scenario's \"expect\"\n"
                "  2  usage error or invalid file\n"
                "  3  interrupted, a run ran out of memory, or a fault, role or action never took effect\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), file_, "The scenario file; - for stdin");
    options.option("--vary", Argument::text("PATH=VALUE,..."), vary_,
                   "A setting and its values, such as network.loss=0,1%,5%; may be repeated. To vary settings "
                   "together, join their names and their values with +, as in a+b=1+10,2+20");
    options.option("--seeds", Argument::text("A..B"), seeds_, "The seeds of each combination. Default: 1..20");
    add_set_option(options, sets_);
    options.option(
        "--show", Argument::word("NAME", value_names), show_,
        "A metric for the table and the plot, such as messages or latency.Put.p99, or a message type to count, such as "
        "Rumour; may be repeated. `describe` explains each metric. Default: the first three that differ between runs");
    options.flag("--max", max_, "Show the maximum over all seeds, with its seed, instead of the median");
    options.option("--out", Argument::output("FILE", Writes::Resumed), out_,
                   "Append a line for each run to this CSV file, from which an interrupted sweep resumes");
    options.flag("--trust", trust_, "Reuse the lines of --out even if another build or an earlier release wrote them");
    options.option("--plot", Argument::output("FILE", Writes::Plot), plot_,
                   "Plot medians and quartiles in this SVG file");
    options.option("--jobs", Argument::number(1, 1024), ranks_ ? ranks_->jobs : jobs_,
                   std::string("Number of worker processes") + (ranks_ ? " in each rank" : "") +
                       ", which does not affect the results. Default: " + (ranks_ ? "1" : "one per core"));
    add_time_limit_option(options, time_);
    add_json_flag(options, json_);
  }

  int run(Console&) override;

  void print_resumed(const Sweep&, const SweepResults&, const Console&) const;
  void make_runs(const Sweep&, SweepResults&, const Console&);
  int code_of(const Sweep&, const SweepResults&) const;
  /// Prints no table if there is --json. Returns false if the plot could not be written.
  bool report(const Sweep&, SweepResults&, const Console&) const;

  Ranks* const ranks_;  // null on one machine
  std::string file_, seeds_ = "1..20", out_, plot_;
  std::vector<std::string> vary_, sets_, show_;
  unsigned jobs_ = 0;
  std::optional<Duration> time_;
  bool trust_ = false, max_ = false, json_ = false;
  std::uint64_t trusted_ = 0;          // runs that are results only because of --trust
  std::optional<SweepOutput> output_;  // if there is an `out_`
  std::uint64_t without_memory_ = 0;   // runs
};

void SweepCommand::print_resumed(const Sweep& sweep, const SweepResults& results, const Console& console) const {
  const SweepFile& file = output_->before();
  const std::uint64_t known = file.has_old_columns ? file.unproven.size() : results.runs().size();
  if (known > 0) console.out << grouped(known) << " of these runs are in " << out_ << " already\n";
  if (trusted_ > 0)
    print_wrapped(
        "warning: the table uses " + counted(trusted_, "line") + " that this build did not write (--trust)." +
            (file.has_old_columns ? " They have no checksums, and their values leave out what never arrived." : ""),
        Style::Doubt, console);
  else if (file.has_old_columns)
    console.out
        << "warning: an earlier release wrote this file. It names no program and has no checksums, and its\n"
           "values leave out what never arrived. So its runs are repeated for the table, and its lines stay\n"
           "as they are, even if they differ. Write to another file to recompute all values. With --trust, its\n"
           "lines are taken as results.\n";
  else if (const std::uint64_t others = file.unproven.count_missing_in(results.runs()); others > 0)
    console.out << out_ << " has lines of another build or another program for "
                << (known > 0 ? counted(others, "other run") : grouped(others) + " of these runs")
                << ".\nThey stay in the file, with a different value in the program column. They are reused "
                   "only with --trust.\n";
  if (const auto lacking = values_without_column(sweep, file); !lacking.empty())
    print_wrapped("warning: " + out_ + " has no column for " + enumerate(lacking, "or") +
                      ", so the runs read from it lack those values. Write to another file to get all values.",
                  Style::Doubt, console);
  if (!file.doubtful_end.empty())
    console.out << "the last line of " << out_ << " is incomplete, so it stays as a comment\n";
  if (file.of_other_text > 0)
    console.out << "warning: " << out_ << " has " << counted(file.of_other_text, "line")
                << " from a different scenario text.\nNew lines differ from them in the scenario column.\n";
  console.out.flush();
}

void SweepCommand::make_runs(const Sweep& sweep, SweepResults& results, const Console& console) {
  SweepOptions options;
  options.jobs = jobs_ ? jobs_ : std::max(1u, std::thread::hardware_concurrency());
  options.ranks = ranks_;
  options.stop = &Interrupt::asked();
  options.row = [&](const SweepRow& row) {
    if (row.lacked_memory()) ++without_memory_;
    else if (output_) output_->append(row);
    results.add(row);
  };
  const auto began = std::chrono::steady_clock::now();
  const RunSet done = results.runs();
  options.progress = [&](std::uint64_t made) {
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
    console.show_progress(progress_text(made, sweep.runs() - done.size(), took.count()));
  };
  const auto leftovers = system_of(sweep.combinations.front().loaded.scenario).guard_workers();
  try {
    make_missing_runs(sweep, done, options);
  } catch (const std::runtime_error&) {  // a changed program may be the cause
    for (const Combination& c : sweep.combinations) check_programs(c.loaded.scenario, c.programs);
    throw;
  }
  console.show_progress("");
}

bool SweepCommand::report(const Sweep& sweep, SweepResults& results, const Console& console) const {
  const std::uint64_t runs = results.runs().size();
  if (runs > 0) {
    const std::vector<SweepRow>& rows = results.sorted_rows();
    const auto shown = values_to_show(show_, sweep.messages, rows);
    const SweepStatistic statistic = max_ ? SweepStatistic::Maximum : SweepStatistic::Median;
    if (!json_) print_sweep(sweep, rows, results.tallies(), shown, console, statistic);
    if (rows.size() < runs)
      console.out << "The values cover the first " << grouped(most_seeds_for_quartiles)
                  << " seeds of each combination. The verdicts cover all runs.\n";
    if (max_ && !plot_.empty()) console.out << "The plot shows medians and quartiles; --max changes only the table.\n";
    if (!plot_.empty())
      if (const auto wrong = write_file(plot_, to_svg(plot_of(sweep, rows, shown)))) {
        complain(*wrong, console);
        return false;
      }
  }
  if (without_memory_ > 0) complain(counted(without_memory_, "run") + ": " + no_verdict_for_memory(""), console);
  if (runs < sweep.runs()) {
    console.out << "interrupted after " << grouped(runs) << " of " << counted(sweep.runs(), "run")
                << (out_.empty() ? "; with --out FILE, the same command could resume\n"
                                 : "; the same command resumes the sweep\n");
  }
  return true;
}

int SweepCommand::code_of(const Sweep& sweep, const SweepResults& results) const {
  if (results.runs().size() < sweep.runs()) return open_question;
  if (std::ranges::any_of(results.tallies(), &SweepTally::has_gone_wrong)) return not_expected;
  if (std::ranges::any_of(results.tallies(), &SweepTally::has_missed_plan)) return open_question;
  return without_memory_ > 0 ? open_question : as_expected;
}

int SweepCommand::run(Console& console) {
  require(!file_.empty(), "sweep needs a scenario FILE");
  require(plot_.empty() || !vary_.empty(), "--plot needs --vary: the values of the first setting are its x-axis");
  require(!trust_ || !out_.empty(), "--trust needs --out");
  const TimeLimit limit(time_);
  std::vector<Variation> variations;
  for (const std::string& text : vary_) variations.push_back(variation_from(text));
  const auto [first, last] = seeds_from(seeds_);
  auto messages = messages_to_count(show_);
  auto made = make_sweep(file_, sets_, std::move(variations));
  if (auto* problems = std::get_if<std::vector<Problem>>(&made)) {
    print_problems(*problems, console);
    return bad_input;
  }
  Sweep& sweep = std::get<Sweep>(made);
  warn_of_literal_texts(sweep.combinations.front().loaded, console);
  for (std::set<std::string> told; const Combination& one : sweep.combinations)
    for (const std::string& note : one.loaded.notes)
      if (told.insert(note).second) tell_note(one.loaded, note, console);
  sweep.first_seed = first, sweep.last_seed = last;
  sweep.messages = std::move(messages);
  check_shown_operations(sweep);
  if (ranks_) name_build(sweep, ranks_->build());
  require(sweep.seeds() <= std::numeric_limits<std::int64_t>::max() / sweep.combinations.size(),
          "these seeds and combinations are more than 2^63 runs");
  SweepResults results(sweep);
  if (!out_.empty()) {
    resume_output(out_);
    const auto take = [&](SweepRow row) {
      results.add(std::move(row));
      if (ranks_) ranks_->keep_alive();
    };
    output_.emplace(sweep, out_, take);
    const std::uint64_t proven = results.runs().size();
    if (trust_) output_->trust(take);
    trusted_ = results.runs().size() - proven;
  }

  const Console errors_only{.out = console.err, .err = console.err, .width = console.width, .program = console.program};
  const Console& sentences = json_ ? errors_only : console;
  if (!json_)
    console.out << console.paint(Style::Bold, explain::title_text(sweep.combinations.front().loaded)) << ": "
                << counted(sweep.combinations.size(), "combination") << " with seeds " << first << " to " << last
                << std::endl;
  if (output_) print_resumed(sweep, results, sentences);
  Interrupt interrupt;
  make_runs(sweep, results, console);
  const int code = report(sweep, results, sentences) ? code_of(sweep, results) : bad_input;
  if (json_) console.out << sweep_json(sweep, results.sorted_rows(), results.tallies(), code);
  const auto explain = [&] { explain_crash(sweep, results.first_crash(), console); };
  console.out.flush();
  if (ranks_ && results.first_crash()) do_beside_rank(*ranks_, explain);
  else explain();
  return code;
}

}  // namespace

std::unique_ptr<Command> sweep_command() { return std::make_unique<SweepCommand>(nullptr); }
std::unique_ptr<Command> sweep_command_on(Ranks& ranks) { return std::make_unique<SweepCommand>(&ranks); }

}  // namespace faultline::cli
