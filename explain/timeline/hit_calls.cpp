#include "explain/timeline/hit_calls.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

#include "run/trace/machine_vocabulary.hpp"
#include "run/trace/text.hpp"
#include "sim/fault/call_pattern.hpp"

namespace faultline::explain {
namespace {

const RunLog::Call* find_call_of_trigger(const RunLog& log, const FaultTrigger& trigger, const TriggerReport& report) {
  const RunLog::Call* found = nullptr;
  for (const RunLog::Call& call : log.calls) {
    const std::optional<Time> at = trigger.event == TriggerEvent::Calls ? call.sent : call.returned;
    if (at == report.at && call.caller == report.process && call.callee == report.peer &&
        matches_call(trigger.text, call.request))
      found = &call;
  }
  return found;
}

HitCall::Fate fate_of_hit_call(const Fault& fault, bool hits_caller) {
  using Fate = HitCall::Fate;
  if (fault.when->delay > Duration{}) return Fate::Unchanged;
  const auto* const disturbance = std::get_if<CallFault>(&fault.what);
  const bool discards = disturbance ? disturbance->effect != CallFault::Effect::Delay
                                    : hits_caller && std::holds_alternative<CrashFault>(fault.what);
  if (fault.when->event == TriggerEvent::Returns) return discards ? Fate::NotRead : Fate::Unchanged;
  if (discards) return disturbance && disturbance->effect == CallFault::Effect::Fail ? Fate::Rejected : Fate::NotSent;
  return disturbance || (hits_caller && std::holds_alternative<PauseFault>(fault.what)) ? Fate::Held : Fate::Unchanged;
}

/// Whether the process is the subject of the fault's sentence.
bool is_about(const Fault& fault, ProcessId p) {
  const auto hits = [&]<class Kind>(const Kind* kind) { return kind && kind->target == Target{std::vector{p}}; };
  return hits(std::get_if<CrashFault>(&fault.what)) || hits(std::get_if<PauseFault>(&fault.what)) ||
         hits(std::get_if<TerminateFault>(&fault.what));
}

std::string sentence_at_call(const Run& run, const Fault& fault, const RunLog::Call& call) {
  constexpr std::size_t longest_request = 100;  // a line of a terminal
  const std::string request = '"' + shortened(call.request, longest_request) + '"';
  const std::string caller = run.name(call.caller), callee = run.name(call.callee);
  const bool is_request = fault.when->event == TriggerEvent::Calls;
  if (const auto* disturbance = std::get_if<CallFault>(&fault.what)) {
    const std::string subject = is_request ? fmt::format("the request {} from {} to {}", request, caller, callee)
                                           : fmt::format("the response from {} to {} for {}", callee, caller, request);
    if (disturbance->effect == CallFault::Effect::Delay) return subject + " is delayed";
    if (disturbance->effect == CallFault::Effect::Fail) return subject + " fails with an injected error";
    if (disturbance->effect == CallFault::Effect::Close) return subject + " is lost, and its connection is closed";
    return subject + " is lost, and its connection is reset";
  }
  const VocabularyScope names(vocabulary_of(run.result.machine_names));
  const std::string what = sentence(fault), actor = is_about(fault, call.caller) ? "it" : caller;
  if (fault.when->delay > Duration{})
    return fmt::format("{} {} after {} {} {} {} {}", what, time_text(fault.when->delay), actor,
                       is_request ? "sends" : "gets the response to", request, is_request ? "to" : "from", callee);
  return is_request ? fmt::format("{} just before {} sends {} to {}", what, actor, request, callee)
                    : fmt::format("{} just before {} reads the response to {} from {}", what, actor, request, callee);
}

}  // namespace

std::optional<HitCall> find_hit_call(const Run& run, std::uint64_t line) {
  if (line >= run.result.faults.size() || !run.faults.contains(line)) return {};
  const Fault& fault = run.result.plan.at(line);
  const FaultReport& report = run.result.faults[line];
  if (!fault.when || !is_call_event(fault.when->event) || !report.when.has_fired() || report.effects == 0) return {};
  const RunLog::Call* const call = find_call_of_trigger(run.log, *fault.when, report.when);
  if (!call) return {};
  const bool hits_caller = std::ranges::contains(run.faults.at(line).hit, index(call->caller));
  return HitCall{call, fate_of_hit_call(fault, hits_caller), sentence_at_call(run, fault, *call)};
}

const RunLog::Call* find_error_response(const RunLog& log, ProcessId client, Time from, Time to) {
  const RunLog::Call* last = nullptr;
  for (auto call = std::ranges::lower_bound(log.calls, from, {}, &RunLog::Call::sent);
       call != log.calls.end() && call->sent < to; ++call)
    if (call->caller == client) last = &*call;
  return last && last->is_error && last->returned <= to ? last : nullptr;
}

}  // namespace faultline::explain
