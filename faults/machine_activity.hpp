// machine_activity.hpp: finds the moments of a run of machines at which faults can aim.
#pragma once
#include "faults/machine_plan.hpp"
#include "sim/engine/observer.hpp"

namespace faultline {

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

}  // namespace faultline
