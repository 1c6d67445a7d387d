// machine_keys.hpp: the tables of the keys under "machines" and "host" (keys.hpp). This header is not installed.
#pragma once
#include "sim/scenario/file/keys.hpp"

namespace faultline {

/// `workload` is that of the group, or a stand-in if it has none.
ScenarioKeys keys_of_group(MachineGroup& group, MachineWorkload& workload);
ScenarioKeys default_keys_of_group();

ScenarioKeys keys_of(MachineFile&);
ScenarioKeys keys_of(HealthCheck&);
ScenarioKeys keys_of(MachineAction&);
ScenarioKeys keys_of(MachineAlternative&);
ScenarioKeys keys_of(MachineUpgrade&);
ScenarioKeys keys_of(ThreadStalls&);
ScenarioKeys keys_of(MpiSettings&);
ScenarioKeys keys_of(TestSuite&);
ScenarioKeys keys_of(HistoryRules&);
ScenarioKeys keys_of(MachineRole&);
ScenarioKeys keys_of(MachineWorkload::Request&);
ScenarioKeys keys_of(HostFacts&);

}  // namespace faultline
