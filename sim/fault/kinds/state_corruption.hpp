// state_corruption.hpp: the volatile state of a process takes arbitrary values. This is the transient fault of
// self-stabilization. sim/engine/state_corruption.cpp chooses the values.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct StateCorruptionFault {
  Target target;
  bool operator==(const StateCorruptionFault&) const = default;

  static constexpr FaultAbout about{
      .name = "corrupt",
      .summary =
          "The target's volatile state is overwritten with random values, and the target is not notified. This applies "
          "only to self-stabilizing algorithms.",
      .counts = "values changed"};

  static void fields(auto&& field) {
    field("target", &StateCorruptionFault::target,
          {.about = "The processes whose state is corrupted. Each must run an algorithm that declares "
                    "About::is_self_stabilizing; its other algorithms keep their state.",
           .required = true});
  }

  void begin(FaultSite& site) const { site.corrupt_state(); }

  std::string sentence() const { return "the state of " + in_words(target) + " is corrupted"; }
};

}  // namespace faultline
