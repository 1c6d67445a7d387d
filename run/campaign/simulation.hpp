// simulation.hpp: runs scenarios and campaigns from a test, with typed results. Bad input throws std::invalid_argument.
#pragma once
#include "check/check.hpp"
#include "sim/process/process.hpp"
#include "sim/scenario/file/write.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {

/// Each of `settings` is an argument of --set, such as "network.loss=5%".
Scenario load_scenario_file(const std::string& file, const std::vector<std::string>& settings = {});
Scenario load_scenario_text(const std::string& json, const std::vector<std::string>& settings = {});

struct SimulationResult {
  Verdict verdict = Verdict::Inconclusive;  ///< Violated also if a handler threw
  std::string explanation;                  ///< why the verdict is not Ok
  std::vector<Finding> findings;
  std::uint64_t digest = 0;
  std::vector<Process> processes;  ///< at the end; one that is down has its state from before the crash
  std::vector<bool> is_up;

  /// The worst finding on a property such as "LIN".
  const Finding& finding(std::string_view property) const;
  const Process& process(ProcessId) const;
  template <class M> const M& state(ProcessId p) const { return process(p).state<M>(); }
};
SimulationResult simulate_scenario(const Scenario&);

struct CampaignSettings {
  std::uint64_t runs = 1'000, seed = 1;
  unsigned jobs = 1;
};

struct CampaignResult {
  Verdict verdict = Verdict::Inconclusive;  ///< Inconclusive if no run could have violated a property
  std::uint64_t runs = 0;
  std::string property, explanation;  ///< of the first failure
  std::optional<Scenario> shrunk;     ///< reproduces it
};
/// These fork worker processes, so no other thread may run.
CampaignResult fuzz_scenario(const Scenario&, const CampaignSettings& = {});
CampaignResult fuzz_algorithm(std::string_view name, const CampaignSettings& = {});

}  // namespace faultline
