// outage.hpp: what the clients of a service see while it restarts without losing data.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct OutageFault {
  Target target;
  bool operator==(const OutageFault&) const = default;

  static constexpr FaultAbout about{
      .name = "outage",
      .summary = "The target closes its TCP connections and refuses new ones. Its programs go on, and keep their data.",
      .counts = "machines taken out of service",
      .lasts = true,
      .afterwards = "After this time the target accepts connections again.",
      .needs_machines = true};

  static void fields(auto&& field) {
    field("target", &OutageFault::target, {.about = "The machines that are out of service.", .required = true});
  }

  void begin(FaultSite& site) const { site.disturb(true); }
  void change(ProcessCondition& condition, std::size_t) const { condition.refuses_connections = true; }

  std::string sentence() const { return does(target, "closes and refuses", "close and refuse") + " all connections"; }
};

}  // namespace faultline
