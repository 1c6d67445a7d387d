// call.hpp: one call from a machine to a service goes wrong. The fault's trigger selects the call.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct CallFault {
  enum class Effect : std::uint8_t { Lose, Fail, Delay, Close };
  Effect effect{};
  Target target{};  ///< the caller, which the engine takes from the trigger
  bool operator==(const CallFault&) const = default;

  static constexpr FaultAbout about{
      .name = "call",
      .summary =
          "A call between machines goes wrong. \"when\" selects its request with the event \"calls\", or its response "
          "with \"returns\".",
      .counts = "calls affected",
      .lasts = true,
      .afterwards = "After this time a delayed request or response is delivered.",
      .needs_machines = true};

  static void fields(auto&& field) {
    field("effect", &CallFault::effect,
          {.about = "\"lose\" discards the request or response and resets its connection, and \"close\" closes it "
                    "in an orderly way instead. \"fail\" discards the request and returns an error, such as HTTP 503. "
                    "\"delay\" holds the request or response.",
           .required = true});
  }

  void begin(FaultSite& site) const { site.disturb(true); }
  void end(FaultSite& site) const { site.disturb(false); }

  std::string sentence() const {
    if (effect == Effect::Delay) return "the call is delayed";
    if (effect == Effect::Close) return "the call's connection is closed";
    return effect == Effect::Fail ? "the call fails with an injected error" : "the call's connection breaks";
  }
};

}  // namespace faultline
