// timeout.hpp: a timer fires early.
#pragma once
#include "sim/fault/about.hpp"
#include "sim/fault/fault_site.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct TimeoutFault {
  Target target;
  std::string type{};  ///< of the timer; empty: any
  bool operator==(const TimeoutFault&) const = default;

  static constexpr FaultAbout about{
      .name = "timeout",
      .summary = "The target's next timer fires now, and its clock steps forward to the time that the timer expects.",
      .counts = "timers fired"};

  static void fields(auto&& field) {
    field("target", &TimeoutFault::target, {.about = "The processes whose timer fires.", .required = true});
    field("type", &TimeoutFault::type,
          {.about = "The type of the timer. The algorithm name in front of the type is optional. Default: any."});
  }

  void begin(FaultSite& site) const { site.fire_timer(type); }

  std::string sentence() const {
    return "the next timer " + (type.empty() ? "" : type + " ") + "of " + in_words(target) + " fires early";
  }
};

}  // namespace faultline
