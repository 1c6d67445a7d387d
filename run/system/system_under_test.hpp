// system_under_test.hpp: the operations that the commands need from a kind of system.
//
// The base class describes C++ actors. A module derives a class for each kind that it adds, such as Linux binaries, and
// registers it (modules.hpp). Commands and reports call system_of(), and never ask which kind they got.
// faults/target.hpp is the counterpart for the fuzzer.
#pragma once
#include <chrono>
#include <functional>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "run/system/longest_queue.hpp"
#include "run/system/machine_state.hpp"
#include "sim/core/types.hpp"
#include "sim/engine/facts.hpp"
#include "sim/engine/observer.hpp"
#include "sim/process/deployment.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

class CoverageMeter;
class MachineNames;
struct ClientOperation;

class RunTimeline;
struct Console;
struct Loaded;
struct RunResult;
struct ScenarioRunOptions;
namespace cli {
struct MachineOptions;
}
namespace explain {
class Explainer;
}

struct SystemWords {
  std::string process = "process", processes = "processes";
  std::string traffic_heading = "Messages";
  std::string unanswered = "without a response";
  std::string inputs = "the protocol";                 ///< what a run depends on, besides its scenario
  std::string no_leader = "no process became leader";  ///< empty: not worth a section
  /// Explains a slow disk that had no effect.
  std::string idle_slow_disk =
      "a slow disk multiplies the write latency, which is 0 unless the scenario sets storage.write or storage.flush";
  std::string campaign_note{};        ///< what a campaign with the default fault model leaves out
  std::size_t longest_value = 60;     ///< in a sentence of the HTML report
  std::size_t longest_finding = 100;  ///< of a value in its list of properties
};

/// What not every system allows.
enum class SystemUse : std::uint8_t { Explore, RunOnRanks, CorruptState, Resize };

/// Collects the measurements that only one kind of system has.
class RunProbe : public Sink, public Observer {
 public:
  virtual void watch(const Simulator& /*run*/) {}
  void add(const Record& /*record*/) override {}
  void observe(const Observation& /*observation*/) override {}
  virtual std::vector<MachineSummary> machines() const { return {}; }
  virtual std::optional<LongestQueue> longest_queue() const { return {}; }
};

/// The first syscall in which two runs differ.
struct CallDivergence {
  std::string machine{};
  std::uint64_t number = 0;                  ///< of the call on this machine, from 1
  Time at{};                                 ///< on the clock of the machine
  std::string a{}, b{};                      ///< the call in each run, in words
  std::string what{};                        ///< such as "the result differs"
  std::vector<std::string> before{};         ///< the last calls that were the same
  std::vector<std::string> changed_files{};  ///< of the host, which programs have read, and which changed meanwhile
};

/// Finds the differences between two runs that their records do not show, or show only later.
class StepComparison {
 public:
  virtual ~StepComparison() = default;
  /// Each calls `step`, which handles the next event of that run, and returns its result.
  virtual bool step_one(const std::function<bool()>& step) { return step(); }
  virtual bool step_other(const std::function<bool()>& step) { return step(); }
  virtual std::optional<CallDivergence> compare(const Simulator& /*one*/, const Simulator& /*other*/,
                                                bool /*have_ended*/) {
    return {};
  }
};

/// Writes the files that MachineOptions ask for during one run.
class RunOutputs {
 public:
  virtual ~RunOutputs() = default;
  /// A sentence for each output that could not be written.
  virtual std::vector<std::string> problems() const { return {}; }
};

/// The changes since a failure was saved that could have fixed its bug.
struct ChangedInputs {
  bool configuration = false;
  std::vector<std::string> files{}, variables{};
  bool empty() const { return !configuration && files.empty() && variables.empty(); }
};

class SystemUnderTest {
 public:
  virtual ~SystemUnderTest() = default;

  /// At most one registered system may recognize a scenario.
  virtual bool recognizes(const Scenario& /*scenario*/) const { return false; }
  /// The same for a result or trace, which has only the names of its processes.
  virtual bool recognizes_names(const MachineNames& /*names*/) const { return false; }
  /// Returns the reason if the system does not allow this use.
  virtual std::optional<std::string> why_not(SystemUse /*use*/) const { return {}; }

  // ---- loading

  /// The programs and scripts that a run executes, so that a command notices when one changes.
  virtual std::vector<std::string> program_files(const Scenario& /*scenario*/) const { return {}; }
  virtual std::optional<std::string> why_program_is_invalid(const Scenario& /*scenario*/) const { return {}; }
  /// Finds the wrong names that the scenario reader cannot know. Problem::pointer may be deeper than the file.
  virtual std::vector<Problem> find_wrong_names(const Scenario& /*scenario*/) const { return {}; }
  virtual std::optional<std::string> why_host_cannot_run() const { return {}; }
  /// Finds the programs, prepared files and variables that a run needs and that this host lacks.
  virtual std::vector<Problem> find_missing_inputs(const Loaded& /*loaded*/) const { return {}; }
  /// Returns the scenario's text as a trace stores it, where paths cannot be relative to the file.
  virtual std::string text_without_file(const std::string& text, const std::string& /*file*/) const { return text; }

  // ---- running

  /// The names that --logs and --calls use for the simulated hosts.
  virtual std::vector<std::string> computer_names(const Scenario& /*scenario*/) const { return {}; }
  /// The port through which the engine makes requests. Null if clients are programs of the system itself.
  virtual const PortInfo* service_port(const Deployment&) const;
  virtual std::unique_ptr<RunProbe> make_probe(const Scenario&) const;
  virtual std::unique_ptr<StepComparison> make_step_comparison() const;
  /// Adds the outputs to the options of a run. All arguments must outlive the result.
  virtual std::unique_ptr<RunOutputs> attach_outputs(const cli::MachineOptions&, const Scenario&, const Console&,
                                                     ScenarioRunOptions&) const;
  /// The timeline without which a violation is hard to understand. Null if the violation's own text suffices.
  virtual std::shared_ptr<RunTimeline> make_timeline(const Scenario& /*scenario*/) const { return {}; }
  /// Returns an object whose destructor removes what killed worker processes have left on the host.
  virtual std::shared_ptr<void> guard_workers() const { return {}; }
  /// Null if the system's functions cannot be observed.
  virtual std::shared_ptr<CoverageMeter> measure_coverage() const { return {}; }
  /// The values for --set with which a run of the scenario needs to kill none of these loops. None if there are none.
  virtual std::vector<std::string> settings_for_loops(const Scenario& /*scenario*/,
                                                      const std::vector<KilledLoop>& /*killed*/) const {
    return {};
  }
  /// Fits the scenario to a campaign, which may take a run. Returns why a campaign would be pointless.
  virtual std::optional<std::string> prepare_campaign(Scenario& /*scenario*/, bool /*ignores_failing_tests*/,
                                                      Console& /*console*/) const {
    return {};
  }
  virtual void warn_before_run(const Scenario& /*scenario*/, const Console& /*console*/) const {}
  virtual void warn_after_run(const Scenario& /*scenario*/, const RunResult& /*result*/,
                              const Console& /*console*/) const {}

  // ---- reporting

  virtual SystemWords words() const { return {}; }
  /// Replaces a summary such as "3 processes of Raft".
  virtual std::optional<std::string> summary(const Scenario& /*scenario*/) const { return {}; }
  /// Replaces "2 requests", the part of a shrunk scenario's size that follows its processes and faults.
  virtual std::optional<std::string> load_text(const Scenario& /*scenario*/) const { return {}; }
  virtual std::string message_name(const std::string& type) const { return type; }
  /// Such as "process 2 crashes".
  virtual std::string fault_sentence(const Fault&) const;
  /// Nothing for an operation that the engine refused before it began.
  virtual std::optional<Time> start_of(const ClientOperation&) const;
  /// Explains why runs lack this value of a sweep. Empty if they measure it.
  virtual std::string why_not_measured(const Scenario& /*scenario*/, const std::string& /*value*/) const { return {}; }
  virtual void print_hints(const Scenario& /*scenario*/, const RunResult& /*result*/,
                           const Console& /*console*/) const {}
  virtual void add_state_json(const RunResult& /*result*/, nlohmann::ordered_json& /*report*/) const {}
  /// Adds the unsupported features that many runs have met.
  virtual void add_gaps_json(const std::vector<std::string>& /*gaps*/, nlohmann::ordered_json& /*report*/) const {}
  /// Adds how this host differs from the one that saved the scenario.
  virtual void add_host_json(const Scenario& /*scenario*/, nlohmann::ordered_json& /*report*/) const {}
  /// What timelines and the HTML report show. Null for the default, which follows messages and states.
  virtual const explain::Explainer* explainer() const { return nullptr; }

  // ---- saving a failure, and verifying its fix

  /// Returns the scenario with the facts of this host, and of these files on it.
  virtual Scenario with_host_facts(Scenario, const std::vector<std::string>& host_files) const;
  /// The value of HostFacts::configuration. Empty if a run depends only on its scenario.
  virtual std::string hash_of_settings(const Scenario& /*scenario*/) const { return {}; }
  /// Compares the inputs of a run with those that were saved.
  virtual ChangedInputs find_changes(const HostFacts& /*saved*/, const Scenario& /*scenario*/,
                                     const RunFacts& /*run*/) const {
    return {};
  }
  /// The variables that a run takes from the shell, sorted.
  virtual std::vector<std::string> shell_variables(const Scenario& /*scenario*/) const { return {}; }
  /// Says what may keep a failure from reproducing on another host.
  virtual std::optional<std::string> portability_note() const { return {}; }
  /// A value for --set with which a regression test runs the programs that the shell would run. May be empty.
  virtual std::string regression_setting(const Scenario& /*scenario*/) const { return {}; }
};

const SystemUnderTest& system_of(const Scenario&);
const SystemUnderTest& system_of(const MachineNames&);

}  // namespace faultline
