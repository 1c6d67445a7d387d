// terminate.hpp: a graceful restart, as by Kubernetes or `docker restart`.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct TerminateFault {
  Target target;
  Duration grace = std::chrono::seconds(10);  ///< Docker's default
  bool operator==(const TerminateFault&) const = default;

  static constexpr FaultAbout about{
      .name = "terminate",
      .summary =
          "The target's commands get SIGTERM, and SIGKILL after a grace period. They start again when all have exited.",
      .counts = "machines signalled",
      .needs_machines = true};

  static void fields(auto&& field) {
    field("target", &TerminateFault::target, {.about = "The machines that get the signal.", .required = true});
    field("grace", &TerminateFault::grace, {.about = "The time between SIGTERM and SIGKILL. Default: \"10s\"."});
  }

  void begin(FaultSite& site) const { site.disturb(true); }

  std::string sentence() const {
    return does(target, "gets SIGTERM", "get SIGTERM") + ", with a grace period of " + duration_in_words(grace);
  }
};

}  // namespace faultline
