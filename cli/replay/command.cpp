// faultline replay: repeats a run that MPI ranks have recorded, and judges it.
#include "cli/replay/command.hpp"

#include <algorithm>
#include <ostream>

#include "cli/command_line/command.hpp"
#include "explain/summary/json_document.hpp"
#include "explain/summary/report.hpp"
#include "run/console/problems.hpp"
#include "run/load/load_recordings.hpp"
#include "run/load/save_scenario.hpp"
#include "run/single/crash_guard.hpp"
#include "run/single/trace_output.hpp"
#include "run/system/system_under_test.hpp"
#include "run/trace/live_names.hpp"
#include "run/trace/text.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

void print_divergence(const ReplayDivergence& d, const Console& console) {
  console.out << console.paint(Style::Bad, "the replay differs") << ": " << process_text(d.process) << ", batch "
              << d.batch << ", at " << time_text(d.at) << ", from record #" << d.record << " on: " << d.what << '\n';
  if (d.recorded != d.replayed) console.out << "  recorded: " << d.recorded << "\n  replayed: " << d.replayed << '\n';
  console.out << "  either the protocol has changed since the recording, or it is not deterministic\n";
}

/// For recordings that can be read, but not executed again.
void name_other_commands(const std::string& folder, const Console& console) {
  const std::string word = faultline::quoted(folder);
  complain("`faultline report " + word + "` and `faultline export " + word +
               "` show the recorded messages and faults without a replay",
           console);
}

/// Writes the scenario with the schedule of the recorded run. Returns what went wrong, or nothing.
std::optional<std::string> write_scenario(const std::string& file, const Scenario& scenario, const Replayed& replayed) {
  const auto* schedule = std::get_if<Schedule>(&replayed.schedule);
  if (!schedule) return "no scenario reproduces this run: " + std::get<std::string>(replayed.schedule);
  Scenario same = scenario;
  same.seed = replayed.result.seed, same.schedule = *schedule;
  return write_scenario_file(file, to_json(same));
}

int report(const ReplayArguments& arguments, const Loaded& loaded, const Replayed& replayed, Console& console) {
  if (replayed.divergence) {
    print_divergence(*replayed.divergence, console);
    name_other_commands(arguments.folder, console);
    return not_expected;
  }
  if (!arguments.scenario.empty())
    if (auto problem = write_scenario(arguments.scenario, loaded.scenario, replayed)) {
      complain(*problem, console);
      return bad_input;
    }
  const bool text = !arguments.json && !arguments.quiet;
  if (arguments.json) console.out << explain::json_document(explain::report_json(loaded, replayed.result)) << '\n';
  if (text) explain::print_details(loaded, replayed.result, console);
  if (text) console.out << "replayed exactly: every rank reproduced its recording\n";
  if (!arguments.json) explain::print_verdict(loaded, replayed.result, console);
  return exit_code(replayed.result);
}

/// With `is_again`, a first try has printed the header, and has crashed.
int replay_loaded(const ReplayArguments& arguments, Recorded& recorded, bool is_again, TraceOutput& trace,
                  Console& console) {
  const Loaded& loaded = recorded.loaded;
  const std::uint64_t seed = recorded.seed;
  LiveNames names;
  ScenarioRunOptions options;
  options.seed = seed;
  options.measure = !arguments.quiet;
  options.before = [&](const Simulator& part) { names.watch(&part); };
  options.between = arguments.between;
  if (!trace.begin({loaded.text, seed, version()}, names, options)) return bad_input;
  if (!arguments.json && !arguments.quiet && !is_again)
    explain::print_header(loaded, seed, console), console.out.flush();
  for (std::set<std::string> told; const Recording& r : recorded.recordings)  // the processes of a rank share a file
    if (r.cut_short && !is_again && told.insert(*r.cut_short).second) complain(*r.cut_short, console);
  ScenarioRunOptions silent;
  silent.seed = seed;
  Replayed replayed;
  const auto crash = rehearsed([&] { replayed = replay_run(loaded, std::move(recorded.recordings), options); },
                               [&] { replay_run(loaded, recorded.recordings, silent); });
  if (crash) complain(*crash, console);
  if (!trace.finish(replayed.result)) return bad_input;
  return report(arguments, loaded, replayed, console);
}

class Replay final : public Command {
  CommandHelp help() const override {
    return {.name = "replay",
            .topic = Topic::Run,
            .summary = "Replays and checks a run that was recorded on MPI ranks",
            .details =
                "Each process must reproduce the output of its rank byte for byte. Otherwise the report shows the "
                "first difference with both states, and the exit code is 1. For a corrupt recording it is 2.",
            .examples =
                "  faultline replay r                    r is from `mpirun -n 5 faultline-mpi run FILE --record r`\n"
                "  faultline replay r --trace r.trace\n"
                "  faultline replay r --to-scenario r.json && faultline run r.json\n",
            .exit_codes = usual_exit_codes};
  }

  void declare(Options& options) override {
    options.argument(Argument::folder("DIR"), arguments_.folder,
                     "The directory that `faultline-mpi run --record` created");
    options.option("--trace", Argument::output("OUT", Writes::Trace), arguments_.trace,
                   "Write a trace to this file, for `faultline export` and `diff`");
    options.option("--to-scenario", Argument::output("OUT", Writes::Scenario), arguments_.scenario,
                   "Write a scenario that reproduces the run without the recordings. Its schedule specifies when each "
                   "process handled its events, and which messages were late or lost");
    add_json_flag(options, arguments_.json);
    options.flag("--quiet", arguments_.quiet, "Print only the verdict");
  }

  int run(Console& console) override {
    require(!arguments_.folder.empty(),
            "replay needs a DIR, which `mpirun ... faultline-mpi run FILE --record DIR` creates");
    return replay(arguments_, console);
  }

  ReplayArguments arguments_;
};

}  // namespace

std::unique_ptr<Command> replay_command() { return std::make_unique<Replay>(); }

int replay(const ReplayArguments& arguments, Console& console) {
  auto read = load_recordings(arguments.folder);
  if (const auto* problem = std::get_if<std::string>(&read)) {
    complain(*problem, console);
    if (std::holds_alternative<std::vector<Recording>>(read_recordings(arguments.folder)))
      name_other_commands(arguments.folder, console);
    return bad_input;
  }
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    print_problems(*problems, console);
    complain("the run in " + arguments.folder +
                 " cannot be executed again, because this program does not accept its scenario",
             console);
    name_other_commands(arguments.folder, console);
    return bad_input;
  }
  const std::vector<Recording>& recordings = std::get<Recorded>(read).recordings;
  if (const auto damaged = std::ranges::find_if(recordings, &Recording::is_damaged); damaged != recordings.end()) {
    complain("the recording " + *damaged->cut_short + ". It is damaged, so copy it again. `faultline report " +
                 faultline::quoted(arguments.folder) + "` shows the part before the damage",
             console);
    return bad_input;
  }
  TraceOutput trace(arguments.trace, console);
  const auto work = [&](bool is_again) {
    return replay_loaded(arguments, std::get<Recorded>(read), is_again, trace, console);
  };
  if (arguments.between) return work(false);  // in a rank, which must not fork
  std::string trouble;
  return guarded(console, false, work, trouble);
}

}  // namespace faultline::cli
