// faultline sweep: runs a scenario with all combinations of some settings, and compares them.
#include "tools/run/sweep.hpp"

#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <ostream>
#include <set>
#include <thread>

#include "sim/core/words.hpp"
#include "tools/command_line/command.hpp"
#include "tools/command_line/interrupt.hpp"
#include "tools/command_line/problems.hpp"
#include "tools/report/report.hpp"
#include "tools/report/sweep_report.hpp"
#include "tools/run/crash_guard.hpp"
#include "tools/run/sweep_file.hpp"
#include "tools/run/values.hpp"

namespace faultline::tools {
namespace {

std::vector<std::string> value_names() {
  std::vector<std::string> names;
  for (const RunValue& v : values_of({})) names.push_back(v.name);
  return names;
}

/// Makes the first run again that has crashed its worker, to name the process, the time and the event.
void explain_crash(const Sweep& sweep, const std::vector<SweepRow>& rows, const Console& console) {
  const std::string killed = "signal-" + std::to_string(SIGKILL);
  const auto row = std::ranges::find_if(rows, [&](const SweepRow& r) {
    return (r.verdict.starts_with("signal-") && r.verdict != killed) || r.verdict.starts_with("exit-");
  });
  if (row == rows.end()) return;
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

class SweepCommand final : public Command {
  CommandHelp help() const override {
    return {.name = "sweep",
            .topic = Topic::Run,
            .summary = "Compares settings: runs a scenario with all combinations of their values",
            .details =
                "Each combination is run with the same seeds. Without --vary, the scenario is run as it is. The table "
                "has the median and the quartiles of what was "
                "measured. A run that lacks a time or a share, because something never arrived, counts as the worst. "
                "With --out, each run is a line of a CSV file. If the sweep was interrupted, the same "
                "command goes on where it was. It also goes on if you add values or seeds.",
            .examples =
                "  faultline sweep scenarios/first.json --vary network.loss=0,1%,5%\n"
                "  faultline sweep scenarios/first.json --vary processes.count=3,5,7 --vary network.loss=0,5% \\\n"
                "    --seeds 1..100 --out runs.csv --plot runs.svg\n"
                "  faultline sweep scenarios/first.json --vary processes.count+until=3+2s,30+1s\n",
            .exit_codes =
                "  0  all runs were made\n"
                "  1  all runs were made, and one did not go as the scenario expects\n"
                "  2  wrong usage or a wrong file\n"
                "  3  interrupted\n"};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), file_, "The scenario, a JSON file; - for the standard input");
    options.option("--vary", Argument::text("PATH=VALUE,..."), vary_,
                   "A setting and its values, such as network.loss=0,1%,5%; may come many times. Settings that change "
                   "together are joined by +, and so are their values: a+b=1+10,2+20");
    options.option("--seeds", Argument::text("A..B"), seeds_, "The seeds of each combination. Default: 1..20");
    add_set_option(options, sets_);
    options.option("--show", Argument::word("NAME", value_names), show_,
                   "A value for the table and the plot, such as messages, or the type of a message to count, such as "
                   "Rumour; may come many times. `describe` explains each value. Default: the first three that differ "
                   "between runs");
    options.option("--out", Argument::file("FILE"), out_,
                   "Append a line for each run to this CSV file, from which an interrupted sweep resumes");
    options.option("--plot", Argument::file("FILE"), plot_, "Draw medians and quartiles to this SVG file");
    options.option("--jobs", Argument::number(1, 1024), jobs_,
                   "Processes that run at one time; the results do not depend on it. Default: one for each core");
  }

  int run(Console&) override;

  void open_results(const Sweep&, std::vector<SweepRow>&);
  void make_runs(const Sweep&, std::vector<SweepRow>&, const Console&);
  int report(const Sweep&, const std::vector<SweepRow>&, const Console&) const;

  std::string file_, seeds_ = "1..20", out_, plot_;
  std::vector<std::string> vary_, sets_, show_;
  unsigned jobs_ = 0;
  std::ofstream results_;  // open if there is an `out_`
  bool has_first_columns_ = false;
  std::set<std::pair<std::size_t, std::uint64_t>> in_file_;  // the combinations and seeds that `out_` had
};

/// Reads the runs that the file has, and opens it to append more.
void SweepCommand::open_results(const Sweep& sweep, std::vector<SweepRow>& rows) {
  std::size_t size = 0;
  if (std::filesystem::exists(out_)) {
    auto text = read_file(out_);
    if (const auto* problem = std::get_if<Problem>(&text)) throw Misuse{to_string(*problem)};
    auto read = read_sweep_file(sweep, std::get<std::string>(text));
    if (const auto* wrong = std::get_if<std::string>(&read))
      throw Misuse{"--out " + out_ + " cannot go on: " + *wrong + ". Write to another file"};
    auto& file = std::get<SweepFile>(read);
    for (const SweepRow& row : file.rows) in_file_.emplace(row.combination, row.seed);
    has_first_columns_ = file.has_first_columns;
    if (!has_first_columns_) rows = std::move(file.rows);
    size = file.whole_bytes;
    std::filesystem::resize_file(out_, size);
  }
  results_.open(out_, std::ios::binary | std::ios::app);
  if (size == 0) results_ << csv_header(sweep) << std::flush;
  require(results_.good(), out_ + " cannot be written");
}

void SweepCommand::make_runs(const Sweep& sweep, std::vector<SweepRow>& rows, const Console& console) {
  SweepOptions options;
  options.jobs = jobs_ ? jobs_ : std::max(1u, std::thread::hardware_concurrency());
  options.stop = &Interrupt::asked();
  if (results_.is_open())
    options.row = [&](const SweepRow& row) {
      if (in_file_.contains({row.combination, row.seed})) return;
      results_ << (has_first_columns_ ? csv_line_of_first_columns(sweep, row) : csv_line(sweep, row)) << std::flush;
      require(results_.good(), out_ + " cannot be written. The same command goes on where it was");
    };
  const auto began = std::chrono::steady_clock::now();
  const std::uint64_t wanted = sweep.runs() - rows.size();
  if (console.progress)
    options.progress = [&](std::uint64_t done) {
      const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
      console.err << '\r' << progress_text(done, wanted, took.count()) << "\033[K" << std::flush;
    };
  run_sweep(sweep, rows, options);
  if (console.progress) console.err << "\r\033[K" << std::flush;
}

int SweepCommand::report(const Sweep& sweep, const std::vector<SweepRow>& rows, const Console& console) const {
  const bool is_complete = rows.size() == sweep.runs();
  if (!rows.empty()) {
    const auto shown = values_to_show(show_, sweep.messages, rows);
    print_sweep(sweep, rows, shown, console);
    if (!plot_.empty())
      if (const auto wrong = write_file(plot_, to_svg(plot_of(sweep, rows, shown)))) {
        complain(*wrong, console);
        return bad_input;
      }
  }
  if (!is_complete) {
    console.out << "interrupted after " << grouped(rows.size()) << " of " << counted(sweep.runs(), "run")
                << (out_.empty() ? "; with --out FILE, the same command could go on\n"
                                 : "; the same command goes on where it was\n");
    return open_question;
  }
  return std::ranges::any_of(rows, &SweepRow::went_wrong) ? not_expected : as_expected;
}

int SweepCommand::run(Console& console) {
  require(!file_.empty(), "sweep needs a scenario FILE");
  require(plot_.empty() || !vary_.empty(), "--plot needs --vary: the values of the first setting are its x-axis");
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
  sweep.first_seed = first, sweep.last_seed = last;
  sweep.messages = std::move(messages);
  for (const std::string& file : {out_, plot_})
    if (const auto wrong = why_not_writable(file, {file_})) {
      complain(*wrong, console);
      return bad_input;
    }
  std::vector<SweepRow> rows;
  if (!out_.empty()) open_results(sweep, rows);

  console.out << console.paint(Style::Bold, title_text(sweep.combinations.front().loaded)) << ": "
              << counted(sweep.combinations.size(), "combination") << " with seeds " << first << " to " << last
              << std::endl;
  if (!in_file_.empty())
    console.out << grouped(in_file_.size()) << " of these runs are in " << out_ << " already" << std::endl;
  if (has_first_columns_)
    console.out
        << "warning: an earlier release began this file, and its values leave out what never arrived. So its runs\n"
           "are made again for the table. Its lines stay as they are; new ones differ in the column scenario.\n"
           "Write to another file to get all values anew."
        << std::endl;
  Interrupt interrupt;
  make_runs(sweep, rows, console);
  const int code = report(sweep, rows, console);
  explain_crash(sweep, rows, console);
  return code;
}

}  // namespace

std::unique_ptr<Command> sweep_command() { return std::make_unique<SweepCommand>(); }

}  // namespace faultline::tools
