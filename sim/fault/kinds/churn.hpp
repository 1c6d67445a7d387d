// churn.hpp: processes leave and return again and again, each independently of the others.
#pragma once
#include "sim/core/distribution.hpp"
#include "sim/fault/about.hpp"
#include "sim/fault/field.hpp"
#include "sim/fault/sentence.hpp"
#include "sim/fault/target.hpp"

namespace faultline {

struct ChurnFault {
  Target target;
  Distribution uptime{}, downtime{};
  bool operator==(const ChurnFault&) const = default;

  static constexpr FaultAbout about{
      .name = "churn",
      .summary =
          "Each process of the target crashes after a random uptime and restarts after a random downtime, "
          "repeatedly.",
      .counts = "crashes",
      .lasts = true,
      .afterwards = "After this time the churn ends, and the processes that are down restart."};

  static void fields(auto&& field) {
    field("target", &ChurnFault::target, {.about = "The processes that come and go.", .required = true});
    field("uptime", &ChurnFault::uptime,
          {.about = "The time from the start of the fault, or from a restart, to a crash.", .required = true});
    field("downtime", &ChurnFault::downtime, {.about = "The time from a crash to the restart.", .required = true});
  }

  /// The length of a process's period with this number. Even periods are uptimes.
  Duration period(std::uint64_t seed, Time began, ProcessId p, std::uint64_t number) const {
    const auto since = static_cast<std::uint64_t>(began.time_since_epoch().count());
    Draws draws(Key(seed, stream("churn")).of(since, index(p), number));
    return std::max((number % 2 == 0 ? uptime : downtime).sample(draws), Duration{1});
  }

  std::string sentence() const {
    return does(target, "begins to crash and restart at random", "begin to crash and restart at random");
  }
};

}  // namespace faultline
