// move.hpp: a machine gets another IP address, as a container may when it starts again.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct MoveFault {
  Target target;
  bool operator==(const MoveFault&) const = default;

  static constexpr FaultAbout about{
      .name = "move",
      .summary =
          "The target gets a new IP address, and its TCP connections are reset. Its names, workloads and \"ports\" "
          "follow it, and packets to the old address are lost.",
      .counts = "addresses changed",
      .needs_machines = true};

  static void fields(auto&& field) {
    field("target", &MoveFault::target, {.about = "The machines that move.", .required = true});
  }

  void begin(FaultSite& site) const { site.disturb(true); }

  std::string sentence() const { return does(target, "gets a new address", "get new addresses"); }
};

}  // namespace faultline
