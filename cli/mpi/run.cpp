#include "cli/mpi/run.hpp"

#include <cstdlib>
#include <filesystem>
#include <ostream>

#include "cli/mpi/system_on_ranks.hpp"
#include "faults/workers/trial.hpp"
#include "mpi_backend/host_faults.hpp"
#include "mpi_backend/rank.hpp"
#include "nodes/native_program.hpp"
#include "run/console/interrupt.hpp"
#include "run/console/problems.hpp"
#include "run/console/usage.hpp"
#include "run/files/output_guard.hpp"
#include "run/load/load.hpp"
#include "run/load/machine_inputs.hpp"
#include "run/load/scenario_warnings.hpp"
#include "sim/scenario/file/check_triggers.hpp"
#include "sim/scenario/file/write.hpp"

namespace faultline::cli {
namespace {

std::string make_temporary_folder() {
  std::string name = (std::filesystem::temp_directory_path() / "faultline-mpi-XXXXXX").string();
  if (!mkdtemp(name.data())) throw std::runtime_error("cannot create the directory " + name);
  return name;
}

std::variant<Loaded, std::vector<Problem>> load_without_machines(const std::string& file,
                                                                 const std::vector<std::string>& sets) {
  auto read = load(file, sets);
  const auto* loaded = std::get_if<Loaded>(&read);
  const auto why = loaded ? why_not_on_ranks(loaded->scenario) : std::nullopt;
  if (!why) return read;
  return std::vector{Problem{loaded->file, 0, 0, {}, *why}};
}

/// Reads the scenario, and refuses one with a schedule, because ranks make a schedule of their own.
/// Also refuses a fault whose event one rank cannot see.
std::variant<Loaded, std::vector<Problem>> load_for_ranks(const RunArguments& arguments, std::uint32_t ranks) {
  auto read = load_without_machines(arguments.file, arguments.sets);
  const auto* loaded = std::get_if<Loaded>(&read);
  if (!loaded) return read;
  if (const auto unseen = check_triggers_on_ranks(loaded->scenario); !unseen.empty())
    return std::vector{locate(loaded->text, loaded->file, unseen.front().pointer(), unseen.front().message)};
  if (arguments.real_faults && ranks < loaded->scenario.processes.count)
    return std::vector{locate(loaded->text, loaded->file, "/processes",
                              "found more processes than ranks, but --real-faults needs one rank for each process")};
  if (loaded->scenario.schedule.empty()) return read;
  return std::vector{locate(loaded->text, loaded->file, "/schedule",
                            "found the schedule of a recorded run, which only `faultline run` can reproduce")};
}

/// The same for rank 0, which also checks the outputs. A refusal leaves it without a scenario, so that no rank begins.
std::variant<Loaded, std::vector<Problem>> load_with_guard(const RunArguments& arguments, std::uint32_t ranks,
                                                           const Console& console) {
  try {
    const OutputGuard guard(arguments.files);
    return load_for_ranks(arguments, ranks);
  } catch (const Misuse& misuse) {
    complain(misuse.sentence, console);
    return std::vector<Problem>{};
  }
}

/// Whether the ranks enforce the simulated order of events. A simulation would not survive a crash or a hang, and
/// cannot predict a native program.
bool keeps_order(const Loaded& loaded, const RunArguments& arguments) {
  const Expect& expect = loaded.scenario.expect;
  if (expect.verdict != Verdict::Violated || arguments.real_time || arguments.real_faults) return false;
  for (const auto& [check, _] : expect.properties)
    if (ends_process({.module = {}, .check = check, .code = {}})) return false;
  for (const auto& stack : loaded.deployment.stacks())
    for (const auto& [_, layer] : stack->layers())
      if (layer.algorithm->runs_program) return false;
  return true;
}

/// Judges the run if no other rank does. Returns the exit code of all ranks.
int judge(mpi::Rank& rank, const RunArguments& arguments, Console& console) {
  const bool is_judge = rank.claim_judging();
  const auto remove_temporary_folder = [&] {
    if (arguments.record.empty()) std::filesystem::remove_all(rank.folder());
  };
  if (arguments.unrecorded) {
    if (is_judge) remove_temporary_folder();
    return as_expected;
  }
  if (!is_judge) return rank.wait_for_exit_code().value_or(open_question);
  ReplayArguments report = arguments.report;
  report.folder = rank.folder().string();
  report.between = [&] { rank.poll(); };
  const int exit_code = replay(report, console);
  console.out.flush();
  remove_temporary_folder();
  rank.send_exit_code(exit_code);
  return exit_code;
}

}  // namespace

int run_on_ranks(const RunArguments& arguments, Console& console, bool& can_finalize) {
  mpi::Transport transport;
  const bool is_first = transport.rank() == 0;
  nodes::native_programs().mode = nodes::NativePrograms::Mode::Run;
  const auto ranks = static_cast<std::uint32_t>(transport.size());
  const auto read = is_first ? load_with_guard(arguments, ranks, console) : load_for_ranks(arguments, ranks);
  const auto* loaded = std::get_if<Loaded>(&read);
  const auto* problems = std::get_if<std::vector<Problem>>(&read);
  if (problems && is_first) print_problems(*problems, console);
  if (loaded && is_first) warn_of_scenario(*loaded, console);
  Scenario scenario = loaded ? loaded->scenario : Scenario{};
  if (arguments.seed) scenario.seed = *arguments.seed;

  mpi::RankOptions options;
  if (loaded) options.scenario = loaded->text;
  // The text names a program relative to its own folder, which a replay does not know.
  const auto is_program = [](const auto& parameter) { return parameter.first.ends_with(".program"); };
  if (std::ranges::any_of(scenario.protocol.parameters, is_program)) options.scenario = to_json(scenario);
  if (loaded && arguments.real_faults) {
    scenario.faults = mpi::host_faults(scenario, loaded->deployment).simulated;
    options.scenario = to_json(scenario);
  }
  if (loaded && keeps_order(*loaded, arguments)) {
    if (is_first) console.err << "the ranks follow the simulated order of events; --real-time turns that off\n";
    mpi::simulate_order(scenario, loaded->deployment, static_cast<std::uint32_t>(transport.rank()), ranks, options);
  }
  options.tool = version();
  options.seed = scenario.seed;
  options.speed = arguments.speed;
  options.stop = &Interrupt::asked();
  options.record = !arguments.unrecorded;
  if (is_first) options.folder = arguments.record.empty() ? make_temporary_folder() : arguments.record;
  options.print_error = [&](const std::string& sentence) {
    complain(sentence, console);
    console.err.flush();
  };

  // A rank with a wrong file takes part in the handshake, so that the others know.
  mpi::Rank rank(transport, options);
  if (!rank.handshake(scenario.processes.count)) {
    if (problems && !is_first && rank.has_scenario(0))
      print_problems(*problems, console);  // not the same for all ranks
    can_finalize = !rank.has_silent_rank();
    return bad_input;
  }
  if (!rank.synchronize()) {
    can_finalize = false;
    return bad_input;
  }
  nodes::native_programs().folder = rank.folder();
  rank.run(scenario, loaded->deployment);
  rank.wait_for_recordings();
  const int exit_code = judge(rank, arguments, console);
  can_finalize = !rank.has_silent_rank();
  return exit_code;
}

int print_host_faults(const std::string& file, Console& console) {
  const auto read = load_without_machines(file, {});
  if (const auto* problems = std::get_if<std::vector<Problem>>(&read)) {
    print_problems(*problems, console);
    return bad_input;
  }
  const Loaded& loaded = std::get<Loaded>(read);
  const mpi::HostFaults faults = mpi::host_faults(loaded.scenario, loaded.deployment);
  if (!faults.problem.empty()) {
    complain(faults.problem, console);
    return bad_input;
  }
  for (const std::string& command : faults.commands) console.out << command << '\n';
  return as_expected;
}

}  // namespace faultline::cli
