#include "run/system/system_under_test.hpp"

#include "check/measure/measurements.hpp"
#include "run/system/modules.hpp"
#include "sim/fault/fault.hpp"

namespace faultline {
namespace {

class QueueProbe final : public RunProbe {
 public:
  void watch(const Simulator& run) override { queues_.watch(run); }
  void add(const Record& record) override { queues_.add(record); }
  std::optional<LongestQueue> longest_queue() const override { return queues_.longest(); }

 private:
  QueueWatcher queues_;
};

template <class Recognizes> const SystemUnderTest& find_system(const Recognizes& recognizes) {
  static const SystemUnderTest actors;
  for (const auto& system : modules().systems)
    if (recognizes(*system)) return *system;
  return actors;
}

}  // namespace

const PortInfo* SystemUnderTest::service_port(const Deployment& deployment) const {
  return deployment.main()->root().algorithm->port;
}

std::unique_ptr<RunProbe> SystemUnderTest::make_probe(const Scenario& /*scenario*/) const {
  return std::make_unique<QueueProbe>();
}

std::unique_ptr<StepComparison> SystemUnderTest::make_step_comparison() const {
  return std::make_unique<StepComparison>();
}

std::unique_ptr<RunOutputs> SystemUnderTest::attach_outputs(const cli::MachineOptions& /*options*/,
                                                            const Scenario& /*scenario*/, const Console& /*console*/,
                                                            ScenarioRunOptions& /*run*/) const {
  return std::make_unique<RunOutputs>();
}

std::optional<Time> SystemUnderTest::start_of(const ClientOperation& operation) const {
  if (operation.result == OperationResult::Refused) return {};
  return operation.due + operation.waited;
}

Scenario SystemUnderTest::with_host_facts(Scenario scenario, const std::vector<std::string>& /*host_files*/) const {
  return scenario;
}

const SystemUnderTest& system_of(const Scenario& scenario) {
  return find_system([&](const SystemUnderTest& system) { return system.recognizes(scenario); });
}

const SystemUnderTest& system_of(const MachineNames& names) {
  return find_system([&](const SystemUnderTest& system) { return system.recognizes_names(names); });
}

std::string SystemUnderTest::fault_sentence(const Fault& fault) const { return sentence(fault); }

}  // namespace faultline
