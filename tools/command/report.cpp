// faultline report: writes a page that shows runs.
#include <filesystem>
#include <fstream>
#include <ostream>

#include "nodes/native_program.hpp"
#include "sim/engine/trace_file.hpp"
#include "tools/command_line/command.hpp"
#include "tools/command_line/interrupt.hpp"
#include "tools/command_line/problems.hpp"
#include "tools/page/page.hpp"
#include "tools/report/report.hpp"
#include "tools/run/load_recordings.hpp"
#include "tools/run/scenario_files.hpp"
#include "tools/trace/text.hpp"

namespace faultline::tools {
namespace {

bool is_trace(const std::string& file) {
  std::ifstream in(file, std::ios::binary);
  std::string begin(8, '\0');
  return in.read(begin.data(), 8) && begin == "FAULTLIN";
}

class Report final : public Command {
  CommandHelp help() const override {
    return {.name = "report",
            .topic = Topic::Run,
            .summary = "Writes a page that shows what happened in a run",
            .details =
                "The page is one HTML file. It works from a disk, without a network. It tells the run in a few "
                "sentences, and has the latencies, leaders and faults over time, each message, the causes of "
                "each event, and the state of each process at any time. With several files, or with the folder in "
                "which `faultline fuzz` writes its failures, the page begins with a list of the runs, and compares two "
                "of them from their first difference.",
            .examples =
                "  faultline report scenarios/raft_partition.json\n"
                "  faultline report scenarios/raft_partition.json --seed 7 --out run.html\n"
                "  faultline report first.json second.json\n"
                "  faultline report first.trace          first.trace is from `faultline run FILE --trace first.trace`\n"
                "  faultline report r                    r is from `mpirun -n 5 faultline-mpi run FILE --record r`\n"
                "  faultline report failures             failures is from `faultline fuzz ALGORITHM`\n",
            .exit_codes = usual_exit_codes};
  }

  void declare(Options& options) override {
    options.argument(Argument::file("FILE"), files_,
                     "A scenario, a trace, or a folder of recordings; - for a scenario on the standard input. Or "
                     "several of them, or folders of scenarios");
    options.option("--out", Argument::file("OUT"), out_,
                   "Write the page to this file. Default: the name of FILE with .html, in this folder");
    options.option("--seed", Argument::number(), seed_, "Use this seed instead of the scenario's");
    add_set_option(options, sets_);
  }

  int run(Console&) override;

  /// Each of these runs something and adds it to the page. Returns an ExitCode.
  int add_scenario(const std::string& file, Console&);
  int add_trace(const std::string& file, Console&);
  int add_recordings(const std::string& folder, Console&);
  int add(const Loaded&, const RunResult&, const RunLog&, Console&);

  std::vector<std::string> files_;
  std::string out_;
  std::optional<std::uint64_t> seed_;
  std::vector<std::string> sets_;
  std::vector<PageRun> runs_;
};

ScenarioRunOptions options_for(RunLog& log, std::uint64_t seed) {
  ScenarioRunOptions options = options_for_page(log, seed);
  options.stop = &Interrupt::asked();
  return options;
}

int Report::run(Console& console) {
  require(!files_.empty(), "report needs a FILE: a scenario, a trace or a folder");
  const std::string& first = files_.front();
  const auto is_past = [](const std::string& file) { return has_recordings(file) || is_trace(file); };
  const auto past = std::ranges::find_if(files_, is_past);
  require(past == files_.end() || (!seed_ && sets_.empty()),
          "--seed and --set are for scenarios: " + (past == files_.end() ? first : *past) +
              " is a run that has taken place");
  std::string out = out_;
  if (out.empty()) out = (first == "-" ? "run" : std::filesystem::weakly_canonical(first).stem().string()) + ".html";
  if (const auto wrong = why_not_writable(out, files_)) {
    complain(*wrong, console);
    return bad_input;
  }

  Interrupt interrupt;
  int worst = as_expected;
  for (const std::string& file : past == files_.end() ? scenario_files(files_) : files_)
    worst = std::max(worst, has_recordings(file) ? add_recordings(file, console)
                            : is_trace(file)     ? add_trace(file, console)
                                                 : add_scenario(file, console));
  if (runs_.empty()) return worst;
  if (const auto problem = write_file(out, page_of(out, runs_))) {
    complain(*problem, console);
    return bad_input;
  }
  console.out << "open " << out << " in a browser to see the run" << (runs_.size() > 1 ? "s" : "") << '\n';
  return worst;
}

int Report::add(const Loaded& loaded, const RunResult& result, const RunLog& log, Console& console) {
  runs_.push_back(page_run(loaded, result, log));
  if (files_.size() > 1 || std::filesystem::is_directory(files_.front())) console.out << title_text(loaded) << ": ";
  print_verdict(loaded, result, console);
  return exit_code(result);
}

int Report::add_scenario(const std::string& file, Console& console) {
  auto read = load(file, sets_);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    print_problems(*problems, console);
    return bad_input;
  }
  const Loaded& loaded = std::get<Loaded>(read);
  RunLog log;
  const RunResult result = run_scenario(loaded, options_for(log, seed_.value_or(loaded.scenario.seed)));
  return add(loaded, result, log, console);
}

/// Makes the run of the trace again. It is the same run, because the trace has its scenario and its seed.
int Report::add_trace(const std::string& file, Console& console) {
  const Trace trace = read_trace(file);
  if (trace.problem) complain(*trace.problem, console);
  if (trace.header.scenario.empty()) return bad_input;
  auto read = load_text(trace.header.scenario, file);
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    print_problems(*problems, console);
    return bad_input;
  }
  const Loaded& loaded = std::get<Loaded>(read);
  RunLog log;
  const RunResult result = run_scenario(loaded, options_for(log, trace.header.seed));
  if (trace.trailer && trace.trailer->digest != result.digest) {
    complain(file + " has the run " + digest_text(trace.trailer->digest) + " of Faultline " + trace.header.tool +
                 ", but this program, " + version() + ", makes " + digest_text(result.digest) +
                 " of its scenario: use the program that wrote the trace",
             console);
    return bad_input;
  }
  return add(loaded, result, log, console);
}

int Report::add_recordings(const std::string& folder, Console& console) {
  auto read = load_recordings(folder);
  if (const auto* problem = std::get_if<std::string>(&read)) {
    complain(*problem, console);
    return bad_input;
  }
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    print_problems(*problems, console);
    return bad_input;
  }
  auto& [loaded, seed, recordings] = std::get<Recorded>(read);
  RunLog log;
  const Replayed replayed = replay_run(loaded, std::move(recordings), options_for(log, seed));
  nodes::native_programs() = {};  // the next file may be a scenario
  if (replayed.divergence) {
    complain("the replay differs from the recordings in " + folder + ": " + replayed.divergence->what +
                 "; `faultline replay " + faultline::quoted(folder) + "` says more",
             console);
    return not_expected;
  }
  return add(loaded, replayed.result, log, console);
}

}  // namespace

std::unique_ptr<Command> report_command() { return std::make_unique<Report>(); }

}  // namespace faultline::tools
