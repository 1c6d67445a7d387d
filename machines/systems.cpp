#include "machines/systems.hpp"

#include <nlohmann/json.hpp>

#include "explain/timeline/explainer.hpp"
#include "explain/timeline/run_timeline.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "kernel/machine.hpp"
#include "machines/host/changed_inputs.hpp"
#include "machines/host/host_facts.hpp"
#include "machines/host/machine_programs.hpp"
#include "machines/host/missing_inputs.hpp"
#include "machines/host/other_inputs.hpp"
#include "machines/report/evidence_entries.hpp"
#include "machines/report/machine_entries.hpp"
#include "machines/report/machine_page.hpp"
#include "machines/report/machine_summary.hpp"
#include "machines/report/machines_report.hpp"
#include "machines/report/setup_markdown.hpp"
#include "machines/run/busy_loops.hpp"
#include "machines/run/call_comparison.hpp"
#include "machines/run/machine_outputs.hpp"
#include "machines/run/suite_rehearsal.hpp"
#include "run/load/history_names.hpp"
#include "run/load/machine_folders.hpp"
#include "run/nodes/maelstrom_system.hpp"
#include "run/trace/text.hpp"
#include "sim/core/words.hpp"
#include "sim/machines/function_coverage.hpp"
#include "sim/scenario/machines/machines.hpp"

namespace faultline {
namespace {

constexpr std::size_t longest_quote = 260;        // fits LastWords::clause()
constexpr std::size_t longest_log_line = 10'000;  // in a finding, a line of a log is one value

class SyscallComparison final : public StepComparison {
 public:
  bool step_one(const std::function<bool()>& step) override { return calls_.step_one(step); }
  bool step_other(const std::function<bool()>& step) override { return calls_.step_other(step); }
  std::optional<CallDivergence> compare(const Simulator& one, const Simulator& other, bool have_ended) override {
    auto found = calls_.compare(one);
    return !found && have_ended ? calls_.compare_digests(one, other) : found;
  }

 private:
  CallComparison calls_;
};

class OutputsOfComputers final : public RunOutputs {
 public:
  OutputsOfComputers(const cli::MachineOptions& options, const Scenario& scenario, const Console& console,
                     ScenarioRunOptions& run)
      : outputs_(options, scenario, console, run) {}
  std::vector<std::string> problems() const override { return outputs_.problems(); }

 private:
  MachineOutputs outputs_;
};

class MachineProbe final : public RunProbe {
 public:
  explicit MachineProbe(const Scenario& scenario) : summarizer_(scenario) {}
  void add(const Record& record) override { summarizer_.add(record); }
  void observe(const Observation& observation) override { summarizer_.observe(observation); }
  std::vector<MachineSummary> machines() const override { return summarizer_.summaries(); }

 private:
  MachineSummarizer summarizer_;
};

/// Explains machines by their logs, disks and client operations, because their states and packets are opaque.
class MachineExplainer final : public explain::Explainer {
 public:
  void prepare_log(const Scenario& scenario, explain::RunLog& log) const override {
    log.omit_states();
    if (!log.operations) log.operations.emplace(scenario);
  }
  void add_entries(const explain::Run& run, explain::Timeline& timeline) const override {
    explain::add_machine_entries(run, timeline);
  }
  explain::Timeline list_steps(const explain::Run& run) const override { return explain::list_machine_steps(run); }
  void word_steps(const explain::Run& /*run*/, explain::Timeline& /*steps*/) const override {}
  std::string describe_setup(const explain::Run& run) const override { return explain::describe_machines(run); }
  explain::violation::Notes find_notes(const explain::violation::ViolatedRun& /*run*/,
                                       const Finding& /*violated*/) const override {
    return {};
  }
  void extend_page(const MachineNames& names, const explain::RunLog& log, nlohmann::ordered_json& document,
                   explain::EventColumns& events) const override {
    document["has"] = {{"states", false}, {"logs", true}, {"packets", true}, {"clientProcesses", true}};
    show_machines(names, log, document, events);
  }
};

/// What all Linux binaries share: a run depends on the host's files, CPU and ptrace.
template <class Base> class OnSimulatedKernel : public Base {
 public:
  std::optional<std::string> why_host_cannot_run() const override { return kernel::Machine::why_impossible(); }
  std::vector<Problem> find_missing_inputs(const Loaded& loaded) const override {
    return find_missing_machine_inputs(loaded);
  }
  std::string text_without_file(const std::string& text, const std::string& file) const override {
    return with_absolute_folders(text, {{file, text}});
  }

  std::unique_ptr<StepComparison> make_step_comparison() const override {
    return std::make_unique<SyscallComparison>();
  }
  std::unique_ptr<RunOutputs> attach_outputs(const cli::MachineOptions& options, const Scenario& scenario,
                                             const Console& console, ScenarioRunOptions& run) const override {
    return std::make_unique<OutputsOfComputers>(options, scenario, console, run);
  }
  std::shared_ptr<void> guard_workers() const override { return std::make_shared<LeftoversOfMachines>(); }
  void warn_before_run(const Scenario& scenario, const Console& console) const override {
    warn_of_changed_host(scenario, console);
  }
  void warn_after_run(const Scenario& scenario, const RunResult& result, const Console& console) const override {
    if (result.seed == scenario.seed) warn_of_unread_files(scenario, result.facts, console);
    warn_of_other_digest(scenario, result.digest, console);
    if (!result.expected) warn_of_future_certificate(scenario, result.facts, console);
  }

  void print_hints(const Scenario& scenario, const RunResult& result, const Console& console) const override {
    print_hints_at_here(scenario, result, console);
  }
  void add_state_json(const RunResult& result, nlohmann::ordered_json& report) const override {
    add_machines_json(result, report);
  }
  void add_gaps_json(const std::vector<std::string>& gaps, nlohmann::ordered_json& report) const override {
    report["gaps"] = gaps;
  }
  void add_host_json(const Scenario& scenario, nlohmann::ordered_json& report) const override {
    add_host_changes_json(scenario, report);
  }

  Scenario with_host_facts(Scenario scenario, const std::vector<std::string>& host_files) const override {
    RunFacts facts;
    facts.host_files = host_files;
    HostFacts host = host_facts_of(facts);
    if (!host_files.empty()) host.path = default_path_of_machines(scenario.host);
    if (!host_files.empty()) host.directory = project_directory_of(scenario);
    host.snapshot = scenario.host.snapshot;
    host.environment = scenario.host.environment;
    scenario.host = std::move(host);
    add_variables_of_shell(scenario);
    return scenario;
  }
  std::string hash_of_settings(const Scenario& scenario) const override { return hash_of_configuration(scenario); }
  ChangedInputs find_changes(const HostFacts& saved, const Scenario& scenario, const RunFacts& run) const override {
    return changed_inputs(saved, scenario, run);
  }
  std::vector<std::string> shell_variables(const Scenario& scenario) const override {
    return variables_of_shell_in(scenario);
  }
  std::optional<std::string> portability_note() const override {
    if (kernel::Machine::has_fixed_cpu()) return {};
    return std::string(note_about_host_cpu);
  }
  std::string regression_setting(const Scenario& scenario) const override {
    return setting_for_shell_path(scenario.host);
  }
};

class NativeNodeSystem final : public OnSimulatedKernel<MaelstromSystem> {
 public:
  bool recognizes(const Scenario& scenario) const override {
    return scenario.machines.empty() && has_real_programs(scenario);
  }
  std::optional<std::string> why_not(SystemUse use) const override {
    if (use != SystemUse::Explore) return {};
    return "it has native programs, whose states explore cannot copy; use `faultline fuzz`";
  }
  std::vector<std::string> computer_names(const Scenario& scenario) const override {
    std::vector<std::string> names(scenario.processes.members());
    for (std::size_t p = 0; p < names.size(); ++p) names[p] = "n" + std::to_string(p);
    return names;
  }
  std::unique_ptr<RunProbe> make_probe(const Scenario& /*scenario*/) const override {
    return std::make_unique<RunProbe>();
  }
  SystemWords words() const override { return {.longest_value = longest_quote}; }
};

class MachineSystem : public OnSimulatedKernel<SystemUnderTest> {
 public:
  bool recognizes(const Scenario& scenario) const override {
    return !scenario.machines.empty() && !has_mpi_job(scenario);
  }
  bool recognizes_names(const MachineNames& names) const override { return !names.empty(); }
  std::optional<std::string> why_not(SystemUse use) const override {
    switch (use) {
      case SystemUse::Explore:
        return "it has machines, whose states explore cannot copy; use `faultline fuzz`";
      case SystemUse::RunOnRanks:
        return "it has machines, which run only in simulated time; use `faultline run`";
      case SystemUse::CorruptState:
        return R"(found "corrupt" in a scenario with machines, whose memory cannot be corrupted; )"
               R"(to corrupt their files, use "disk" with "rot")";
      case SystemUse::Resize:
        break;
    }
    return R"(each group of machines has its own "count")";
  }

  std::vector<Problem> find_wrong_names(const Scenario& scenario) const override {
    std::vector<Problem> problems;
    for (const HistoryRulesProblem& wrong : find_wrong_history_rules(scenario))
      problems.push_back({"", 0, 0, wrong.pointer, wrong.message});
    return problems;
  }
  std::vector<std::string> program_files(const Scenario& scenario) const override {
    return files_of_machine_programs(scenario);
  }
  std::vector<std::string> computer_names(const Scenario& scenario) const override {
    return MachineNames(scenario).all();
  }
  const PortInfo* service_port(const Deployment& /*deployment*/) const override { return nullptr; }
  std::vector<std::string> settings_for_loops(const Scenario& scenario,
                                              const std::vector<KilledLoop>& killed) const override {
    return find_preemption_settings(scenario, killed);
  }
  std::optional<std::string> prepare_campaign(Scenario& scenario, bool ignores_failing_tests,
                                              Console& console) const override {
    return rehearse_suite(scenario, ignores_failing_tests, console);
  }
  std::unique_ptr<RunProbe> make_probe(const Scenario& scenario) const override {
    return std::make_unique<MachineProbe>(scenario);
  }
  std::shared_ptr<CoverageMeter> measure_coverage() const override { return kernel::Machine::measure_coverage(); }
  std::shared_ptr<RunTimeline> make_timeline(const Scenario& scenario) const override {
    const bool is_short = scenario.expect.verdict == Verdict::Violated && !scenario.host.files.empty();  // as saved
    return explain::make_run_timeline(scenario,
                                      is_short ? explain::RunLog::Scope::Events : explain::RunLog::Scope::Outline);
  }

  SystemWords words() const override {
    return {.process = "machine",
            .processes = "machines",
            .traffic_heading = "Packets",
            .unanswered = "whose outcome is not known",  // a server's error can leave it unknown too
            .inputs = "a program, a file, PATH, the processor",
            .no_leader = "",
            .idle_slow_disk = "",
            .longest_value = longest_quote,
            .longest_finding = longest_log_line};
  }
  std::optional<std::string> summary(const Scenario& scenario) const override { return machines_text(scenario); }
  std::optional<std::string> load_text(const Scenario& scenario) const override {
    const auto has_written = [](const MachineGroup& group) { return group.workload && group.workload->requests; };
    std::string until = "until " + time_text(scenario.until);
    if (std::ranges::none_of(scenario.machines, has_written)) return until;
    return counted(scenario.workload.size() + count_written_requests(scenario), "request") + ", " + until;
  }
  std::string message_name(const std::string& type) const override { return readable(type); }
  /// Calls the fault "crash" a power loss, because "db crashes" reads like a bug in the program.
  std::string fault_sentence(const Fault& fault) const override {
    const auto* const crash = std::get_if<CrashFault>(&fault.what);
    if (crash == nullptr || crash->keeps_power) return sentence(fault);
    return does(crash->target, "loses power", "lose power");
  }
  std::optional<Time> start_of(const ClientOperation& operation) const override {
    return operation.due + operation.waited;
  }
  std::string why_not_measured(const Scenario& scenario, const std::string& value) const override {
    return why_machines_lack(scenario, value);
  }
  const explain::Explainer* explainer() const override { return &explainer_; }

 private:
  MachineExplainer explainer_;
};

class MpiJobSystem final : public MachineSystem {
 public:
  bool recognizes(const Scenario& scenario) const override { return has_mpi_job(scenario); }
  bool recognizes_names(const MachineNames& /*names*/) const override { return false; }
  /// The messages of MPI can be read, so the timeline keeps them.
  std::shared_ptr<RunTimeline> make_timeline(const Scenario& scenario) const override {
    return explain::make_run_timeline(scenario, explain::RunLog::Scope::Events);
  }
  SystemWords words() const override {
    SystemWords words = MachineSystem::words();
    words.campaign_note =
        "only delays, pauses and clock skew; --model outside adds crashes, loss and partitions, and\n"
        R"(--set 'machines.rank.mpi={"eager_limit": 0}' finds code that relies on buffered sends)";
    return words;
  }
};

}  // namespace

std::vector<std::shared_ptr<const SystemUnderTest>> make_linux_systems() {
  return {std::make_shared<NativeNodeSystem>(), std::make_shared<MachineSystem>(), std::make_shared<MpiJobSystem>()};
}

}  // namespace faultline
