#include "run/load/machine_faults.hpp"

#include <algorithm>

#include "sim/core/words.hpp"
#include "sim/fault/syscall_site.hpp"
#include "sim/scenario/machines/host_names.hpp"

namespace faultline {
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

std::optional<TriggerProblem> check_syscall_pattern(const std::string& pattern, const std::string& key,
                                                    std::size_t line) {
  if (!classes_matching(pattern).empty()) return {};
  std::vector<std::string> names;
  for (const SyscallClass kind : classes_matching("*"))
    for (const std::string_view name : syscalls_of(kind))
      if (!std::ranges::contains(names, name)) names.emplace_back(name);
  return {{line,
           {key, "text"},
           "found \"" + pattern + R"(", where a syscall and its object are expected, such as "fsync /data/*.log")" +
               did_you_mean(pattern.substr(0, pattern.find(' ')), names) + " (syscalls: " + enumerate(names) + ")"}};
}

std::optional<TriggerProblem> check_syscall_fault(const Fault& fault, const SyscallFault& what, std::size_t line) {
  if (!fault.when || fault.when->event != TriggerEvent::Syscall)
    return {{line,
             {},
             R"(a syscall fault needs the event "syscall", such as "when": {"event": "syscall", "text": "fsync"})"}};
  if (fault.when->delay > Duration{})
    return {
        {line, {"when", "delay"}, R"(found "delay", but a syscall fault acts at its event; "for" delays the syscall)"}};
  if (fault.until) return {{line, {"until"}, R"(found "until", but only "for" can delay a syscall)"}};
  const int effects = int{!what.error.empty() || what.is_short} + int{what.kills} + int{fault.lasts.has_value()};
  if (effects != 1)
    return {{line, {}, R"(a syscall fault needs exactly one of "error", "short", "kill" and "for", or the first two)"}};
  std::vector<std::string> errors;
  bool has_transfer = false;
  for (const SyscallClass kind : classes_matching(fault.when->text)) {
    has_transfer = has_transfer || kind == SyscallClass::Write || is_tcp_transfer(kind);
    for (const std::string_view error : errors_of(kind))
      if (!std::ranges::contains(errors, error)) errors.emplace_back(error);
  }
  if (what.is_short && !has_transfer)
    return {{line, {"short"}, R"(found "short", but only a write or a read of a TCP socket can be short)"}};
  if (what.error.empty() || std::ranges::contains(errors, what.error)) return {};
  return {{line,
           {"error"},
           "found \"" + what.error + "\", which cannot be injected at that syscall" + did_you_mean(what.error, errors) +
               (errors.empty() ? "" : " (errors: " + enumerate(errors) + ")")}};
}

std::optional<TriggerProblem> check_action_fault(const ActionFault& fault, const Scenario& scenario, std::size_t line) {
  std::vector<std::string> names;
  for (const MachineGroup& group : scenario.machines)
    for (const auto& [name, _] : group.actions) names.push_back(name);
  if (std::ranges::contains(names, fault.action)) return {};
  return {{line,
           {"action"},
           "found \"" + fault.action + R"(", which is not among the "actions" of a group)" +
               did_you_mean(fault.action, names)}};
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
  for (const auto& [key, trigger] : {std::pair{"when", &fault.when}, std::pair{"until", &fault.until}})
    if (*trigger && (*trigger)->event == TriggerEvent::Syscall)
      if (auto problem = check_syscall_pattern((*trigger)->text, key, line)) return problem;
  if (const auto* syscall = std::get_if<SyscallFault>(&fault.what)) return check_syscall_fault(fault, *syscall, line);
  if (const auto* action = std::get_if<ActionFault>(&fault.what)) return check_action_fault(*action, scenario, line);
  if (const auto* call = std::get_if<CallFault>(&fault.what)) return check_call_fault(fault, call->effect, line);
  if (const auto* dns = std::get_if<DnsFault>(&fault.what)) return check_dns_fault(*dns, scenario, line);
  return {};
}

}  // namespace faultline
