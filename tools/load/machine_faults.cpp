#include "tools/load/machine_faults.hpp"

#include "sim/core/words.hpp"
#include "sim/scenario/host_names.hpp"

namespace faultline::tools {
namespace {

std::optional<TriggerProblem> check_call_fault(const Fault& fault, CallFault::Effect effect, std::size_t line) {
  if (!fault.when || !is_call_event(fault.when->event))
    return {{line,
             {},
             R"(a call fault needs the event "calls" or "returns", such as )"
             R"("when": {"event": "returns", "text": "POST /charge"})"}};
  if (fault.when->delay > Duration{})
    return {{line, {"when", "delay"}, R"(found "delay", but a call fault acts at its event; "for" delays the call)"}};
  if (effect == CallFault::Effect::Fail && fault.when->event == TriggerEvent::Returns)
    return {{line, {"effect"}, R"(found "fail" at "returns", but only a request can fail; use "calls" or "lose")"}};
  if (effect != CallFault::Effect::Delay && (fault.lasts || fault.until))
    return {{line, {fault.lasts ? "for" : "until"}, "found a duration, but this fault affects only one call"}};
  return {};
}

std::optional<TriggerProblem> check_dns_fault(const DnsFault& dns, const Scenario& scenario, std::size_t line) {
  const HostNames known = all_host_names(scenario);
  if (known.contains(dns.host)) return {};
  std::vector<std::string> names;
  for (const auto& [name, _] : known) names.push_back(name);
  return {{line,
           {"host"},
           "found \"" + dns.host + R"(", which is neither a machine nor among the "aliases" of a group)" +
               did_you_mean(dns.host, names)}};
}

}  // namespace

std::optional<TriggerProblem> check_machine_fault(const Scenario& scenario, std::size_t line) {
  const Fault& fault = scenario.faults.at(line);
  if (about(fault).needs_machines && all_host_names(scenario).empty())
    return {{line, {"fault"}, "found \"" + std::string(about(fault).name) + R"(", which only "machines" can have)"}};
  if (const auto* call = std::get_if<CallFault>(&fault.what)) return check_call_fault(fault, call->effect, line);
  if (const auto* dns = std::get_if<DnsFault>(&fault.what)) return check_dns_fault(*dns, scenario, line);
  return {};
}

}  // namespace faultline::tools
