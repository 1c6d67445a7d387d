// action.hpp: an operator runs a maintenance command, such as a compaction.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct ActionFault {
  Target target;
  std::string action{};
  bool operator==(const ActionFault&) const = default;

  static constexpr FaultAbout about{.name = "action",
                                    .summary = "The target runs one of the \"actions\" of its group.",
                                    .counts = "actions started",
                                    .needs_machines = true};

  static void fields(auto&& field) {
    field("target", &ActionFault::target, {.about = "The machines that run the action.", .required = true});
    field("action", &ActionFault::action, {.about = "The name of the action.", .required = true});
  }

  void begin(FaultSite& site) const { site.disturb(true); }

  std::string sentence() const { return does(target, "runs", "run") + " the action \"" + action + "\""; }
};

}  // namespace faultline
