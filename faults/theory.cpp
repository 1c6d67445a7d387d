#include "faults/theory.hpp"

#include <algorithm>
#include <stdexcept>

#include "check/judge/broken_properties.hpp"
#include "check/judge/judge.hpp"
#include "sim/scenario/scenario.hpp"

namespace faultline {
namespace {

using enum Assumption;

/// Why no property is violated, if no rule says that one is.
std::string_view reason_to_survive(Assumption without) {
  switch (without) {
    case Faults:
      return "it waits for more responses than can arrive";
    case Synchrony:
      return "others only stop waiting for a reported process";
    case Gst:
      return "only liveness needs a stable network";
    case Links:
      return "messages are missing, but none is wrong";
    case Lossless:
      return "only liveness needs every message";
    case Stop:
      return "it has no state to lose";
    case Storage:
      return "it stores nothing";
    case Honesty:
      return "Byzantine nodes cannot convince anybody, and only block the others";
  }
  throw std::logic_error("no such assumption");
}

bool needs_accurate_detector(const Algorithm& algorithm) {
  return has(needs_of(Stack::make({std::string(algorithm.name), {}, {}})->root()), Needs::Synchrony);
}

/// Calls `visit` with the name of each safety property of the port and of the algorithm.
template <class Visit> void for_each_safety_property(const Algorithm& algorithm, const Visit& visit) {
  for (const auto& properties : {algorithm.port->properties, source_of_properties(algorithm).properties})
    for (const Property& p : properties)
      if (p.kind == PropertyKind::Safety) visit(std::string(p.check));
}

/// The assumption whose rules apply. If links are cut or delays have no bound, a failure detector makes mistakes.
Assumption effective(const Algorithm& algorithm, Assumption without) {
  return (without == Links || without == Gst) && needs_accurate_detector(algorithm) ? Synchrony : without;
}

Prediction predict_by_rules(const Algorithm& algorithm, Assumption without) {
  Prediction p;
  const Assumption broken = effective(algorithm, without);
  for_each_safety_property(algorithm, [&](const std::string& check) {
    if (auto why = why_property_breaks(broken, check); !why.empty()) p.breaks.emplace(check, why);
  });
  if (p.breaks.empty()) p.survives = reason_to_survive(without);
  return p;
}

/// Throws std::invalid_argument if the case names an assumption or a property that the algorithm does not have.
void check_case(const Algorithm& algorithm, const BrokenModel& broken) {
  const auto refuse = [&](const std::string& what) {
    throw std::invalid_argument(std::string(algorithm.name) + ": About::outside names " + what);
  };
  const auto assumptions = assumptions_of(algorithm);
  for (const Assumption a : broken.without)
    if (std::ranges::find(assumptions, a) == assumptions.end())
      refuse("\"" + std::string(name_of(a)) + "\", which is not one of its assumptions");
  if (broken.breaks.empty()) return;
  bool is_known = false;
  for_each_safety_property(algorithm, [&](const std::string& check) { is_known = is_known || check == broken.breaks; });
  if (!is_known) refuse(std::string(broken.breaks) + ", which is not one of its safety properties");
}

}  // namespace

Prediction predict(const Algorithm& algorithm, Assumption without) {
  std::optional<Prediction> stated;
  for (const BrokenModel& broken : algorithm.about.outside) {
    check_case(algorithm, broken);
    if (std::ranges::find(broken.without, without) == broken.without.end()) continue;
    if (!stated) stated.emplace();
    const std::string check(broken.breaks);
    const std::string why(broken.why.empty() ? why_property_breaks(effective(algorithm, without), check) : broken.why);
    if (check.empty()) stated->survives = why;
    else if (broken.scenario.empty()) stated->breaks[check] = why;
    else stated->rare[check] = {why, std::string(broken.scenario)};
  }
  return stated ? *stated : predict_by_rules(algorithm, without);
}

}  // namespace faultline
