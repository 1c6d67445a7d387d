#include "machines/run/machine_outputs.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <ostream>

#include "cli/run/machine_options.hpp"
#include "kernel/stop_number.hpp"
#include "machines/run/machine_shell.hpp"
#include "run/console/interrupt.hpp"
#include "run/trace/text.hpp"
#include "sim/core/safe_text.hpp"

namespace faultline {
namespace {

/// "[    1.250000s] ". Sorting such lines as text sorts them by time.
std::string stamp_of_line(Time at) {
  const long long microseconds = at.time_since_epoch() / std::chrono::microseconds(1);
  char text[48];
  std::snprintf(text, sizeof text, "[%5lld.%06llds] ", microseconds / 1'000'000, microseconds % 1'000'000);
  return text;
}

/// Such as rdtsc, which is no system call.
bool is_stop_at_instruction(const kernel::CallRecord& stop) { return stop.number == kernel::InstructionStop; }

/// At the end of the input, such as that of /dev/null, only a signal ends the wait.
void wait_for_enter_or_signal() {
  constexpr int milliseconds = 100;
  pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
  while (!Interrupt::asked()) {
    if (poll(&input, 1, milliseconds) <= 0) continue;
    char byte = 0;
    const ssize_t count = read(input.fd, &byte, 1);
    if (count == 1 && byte == '\n') return;
    if (count == 0 || (count < 0 && errno != EINTR)) input.fd = -1;
  }
}

}  // namespace

MachineOutputs::MachineOutputs(const cli::MachineOptions& options, const Scenario& scenario, const Console& console,
                               ScenarioRunOptions& run)
    : options_(options),
      console_(console),
      names_(options.first_given().empty() ? std::vector<std::string>{} : cli::names_of_computers(scenario)) {
  if (names_.empty()) return;
  if (options.stop_at) run.stop_at = Time{*options.stop_at};
  run.sinks.push_back(this);
  run.before = [this, earlier = run.before](const Simulator& simulator) {
    if (earlier) earlier(simulator);
    begin(simulator);
  };
}

void MachineOutputs::begin(const Simulator& run) {
  run_ = &run;
  if (!options_.calls.empty())
    watch_.emplace([this](Computer& computer) {
      if (std::ranges::contains(options_.calls, computer.name()))
        computer.machine().record_calls(&calls_[computer.name()]);
    });
  if (options_.logs.empty() || !logs_.empty()) return;
  std::error_code ignored;  // the files report it
  std::filesystem::create_directories(options_.logs, ignored);
  for (const std::string& name : names_) logs_.emplace_back(options_.log_file_of(name));
}

void MachineOutputs::add(const Record& r) {
  print_calls();
  log(r);
  if (r.kind == Kind::End) finish(r.at);
}

void MachineOutputs::log(const Record& r) {
  if (index(r.process) >= logs_.size()) return;
  if (const auto line = line_of_machine_log(r))
    logs_[index(r.process)].write(stamp_of_line(r.at) + terminal_text(*line) + "\n");
}

void MachineOutputs::print_calls() {
  for (auto& [name, calls] : calls_) {
    if (calls.empty()) continue;
    std::string lines;
    for (const kernel::CallRecord& call : calls)
      if (!is_stop_at_instruction(call)) lines += stamp_of_line(call.at) + name + ": " + call.text + "\n";
    console_.err << run_->equipment().secrets().masked(lines) << std::flush;
    calls.clear();
  }
}

void MachineOutputs::finish(Time at) {
  watch_.reset();
  for (OutputFile& log : logs_)
    if (auto problem = log.commit()) problems_.push_back(*std::move(problem));
  logs_.clear();
  if (!options_.files.empty())
    for_each_computer("--files", [&](Computer& computer) {
      const std::string folder = options_.files + "/" + computer.name();
      std::filesystem::create_directories(folder);
      computer.machine().save_files(folder);
    });
  if (!options_.cores.empty()) write_cores(at);
  if (options_.attach) wait_for_debugger(at);
  if (const auto& stop = options_.stop; stop && stop->has_shell())
    for_each_computer(stop->shell_option(), [&](Computer& computer) {
      if (computer.name() != stop->machine_with_shell()) return;
      const ProcessId p{static_cast<std::uint32_t>(std::ranges::find(names_, computer.name()) - names_.begin())};
      run_shell(computer, run_->equipment().scenario(), p, stop->exec.substr(stop->exec.find(':') + 1), console_);
    });
}

void MachineOutputs::write_cores(Time at) {
  std::string commands;
  for_each_computer("--core", [&](Computer& computer) {
    std::filesystem::create_directories(options_.cores);
    for (const auto& process : computer.machine().write_cores(options_.cores))
      commands += "  gdb " + quoted(process.program) + " " + quoted(process.core) + "\n";
  });
  if (commands.empty())
    console_.err << "There is no core file at " << time_text(at) << ", because no program is running.\n";
  else console_.err << "These commands show the processes at " << time_text(at) << ":\n" << commands;
  console_.err.flush();
}

void MachineOutputs::wait_for_debugger(Time at) {
  std::string commands;
  for_each_computer("--attach", [&](Computer& computer) {
    for (const auto& process : computer.machine().detach())
      commands += "  gdb -p " + std::to_string(process.real_id) + "   # " + computer.name() + ": " +
                  printable(process.program) + ", pid " + std::to_string(process.id) + "\n";
  });
  if (commands.empty()) {
    console_.err << "There is nothing to attach to at " << time_text(at) << ", because no program is running.\n"
                 << std::flush;
    return;
  }
  console_.err << "All processes are stopped at " << time_text(at) << ". You can inspect them, but not resume them:\n"
               << commands << "Press Enter or Ctrl-C to kill them.\n"
               << std::flush;
  wait_for_enter_or_signal();
}

void MachineOutputs::for_each_computer(const std::string& option, const std::function<void(Computer&)>& work) {
  for (const auto& [p, _] : run_->equipment().all()) {
    Computer* const computer = Computer::find(run_->equipment(), p);
    try {
      if (computer) work(*computer);
    } catch (const std::runtime_error& error) {
      problems_.push_back(option + " failed for " + computer->name() + ": " + error.what());
    }
  }
}

}  // namespace faultline
