// machine_outputs.hpp: carries out the MachineOptions during one run.
#pragma once
#include <deque>
#include <map>

#include "cli/run/machine_options.hpp"
#include "machines/computer/computer.hpp"
#include "run/console/console.hpp"
#include "run/single/run_scenario.hpp"
#include "sim/core/output_file.hpp"

namespace faultline {

class MachineOutputs final : public Sink {
 public:
  /// Adds itself to the options of the run. All arguments must outlive the run.
  MachineOutputs(const cli::MachineOptions&, const Scenario&, const Console&, ScenarioRunOptions&);
  MachineOutputs(const MachineOutputs&) = delete;

  /// Files, core files and --attach wait for the record of the end, because the machines still exist then.
  void add(const Record&) override;
  /// A sentence for each output that could not be written.
  const std::vector<std::string>& problems() const { return problems_; }

 private:
  void begin(const Simulator&);
  void log(const Record&);
  void print_calls();
  void finish(Time);
  void write_cores(Time);
  void wait_for_debugger(Time);
  /// Calls `work` for each computer. What it throws becomes a problem.
  void for_each_computer(const std::string& option, const std::function<void(Computer&)>& work);

  const cli::MachineOptions& options_;
  const Console& console_;
  const std::vector<std::string> names_;
  const Simulator* run_ = nullptr;
  std::deque<OutputFile> logs_;                                   // by process
  std::map<std::string, std::vector<kernel::CallRecord>> calls_;  // that are not printed yet, by machine
  std::optional<ComputerWatch> watch_;
  std::vector<std::string> problems_;
};

}  // namespace faultline
