// machine_plan.hpp: random plans of faults for a scenario with machines (docs/machines.md).
//
// A run of real programs takes seconds, so a campaign has few runs. Its first run has no random faults, and shows when
// the machines work. The faults of all other runs begin at these times.
#pragma once
#include "faults/generate.hpp"
#include "sim/engine/observer.hpp"

namespace faultline {

/// When the servers worked in one run. Each list is a sample of the times, in their order.
struct MachineActivity {
  std::vector<Time> answers{};  ///< a server sent data to a client
  std::vector<Time> packets{};  ///< to another server
  std::vector<Time> lines{};    ///< of the logs of servers
};

class MachineActivityWatch final : public Sink {
 public:
  explicit MachineActivityWatch(const Scenario&);
  void add(const Record&) override;
  MachineActivity sample() const;

 private:
  std::vector<bool> is_client_;
  std::vector<std::uint32_t> types_with_data_;
  MachineActivity all_;
};

struct MachinePlanOptions {
  MachineActivity activity{};
  std::optional<CustomModel> custom{};  ///< nothing: all kinds of fault but those of disks, and each machine restarts
  bool has_bad_disk = false;            ///< each plan also has a fault of a disk
};

/// The names of the kinds of fault that the model allows for these machines. If there is none, plans stay empty.
std::vector<std::string> kinds_of_machine_faults(const Scenario&, const std::optional<CustomModel>&);

/// Returns the scenario with that seed and a few more faults. They spare the clients, but not their links. They begin
/// when the servers are ready, and leave the last two fifths of the time from then on for the recovery.
Scenario with_machine_faults(const Scenario&, std::uint64_t seed, const MachinePlanOptions&);

}  // namespace faultline
