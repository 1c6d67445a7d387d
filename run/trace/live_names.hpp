// live_names.hpp: finds the names of modules and messages for traces and logs, in the protocols of this binary.
#pragma once
#include "sim/engine/simulator.hpp"
#include "sim/trace/names.hpp"

namespace faultline {

class LiveNames final : public Names {
 public:
  /// Adds a run, or one process of it, whose modules are looked up later. The run must outlive these calls.
  void watch(const Simulator* run) { runs_.push_back(run); }

  std::string type_name(std::uint32_t type) const override;
  std::string module_name(std::string_view path) const override;
  std::string json(std::uint32_t type, std::string_view body) const override;

  /// The module at `path`, such as "EagerReliableBroadcast.beb.pl"; empty if there is none.
  std::string place(std::string_view path) const;

 private:
  const Module* find(std::string_view path) const;
  std::vector<const Simulator*> runs_;
};

/// "Data" of "EagerReliableBroadcast::Data".
std::string_view short_name(std::string_view type);

}  // namespace faultline
