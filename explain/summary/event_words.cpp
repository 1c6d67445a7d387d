#include "explain/summary/event_words.hpp"

#include "check/judge/missed_plan.hpp"
#include "sim/fault/trigger_moment.hpp"

namespace faultline::explain {
namespace {

std::string missed_in_words(const FaultTrigger& trigger, const TriggerReport& report) {
  return in_words(trigger) + ", but that event " + how_often_it_came(report);
}

bool was_ended_by_event(const Fault& fault, const FaultReport& report) {
  return fault.until && report.until.has_fired() && report.ended_at >= report.until.at + fault.until->delay;
}

FaultTrigger as_happened(const FaultTrigger& trigger, ProcessId process, ProcessId peer) {
  FaultTrigger happened{.event = trigger.event, .what = trigger.what, .delay = trigger.delay, .text = trigger.text};
  if (!is_event_of_fault(trigger.event)) happened.process = std::vector{process};
  if (has_peer(trigger.event)) happened.peer = std::vector{peer};
  return happened;
}

/// The event with `nth`. That may count the events of several processes, which is then said.
std::string happened_with_count(const FaultTrigger& trigger, const TriggerReport& report,
                                std::string (*words)(const FaultTrigger&)) {
  std::string happened = words(as_happened(trigger, report.process, report.peer));
  if (trigger.nth <= 1) return happened;
  FaultTrigger uncounted = trigger;
  uncounted.nth = 1;
  if (words(uncounted) == happened) return words(trigger);
  return happened + " (matching event " + std::to_string(trigger.nth) + ")";
}

}  // namespace

std::string happened_in_words(const FaultTrigger& trigger, ProcessId process, ProcessId peer) {
  return in_words(as_happened(trigger, process, peer));
}

std::string trigger_in_run(const Fault& fault, const FaultReport& report) {
  if (!fault.when || !report.when.has_fired()) return "";
  return " " + happened_with_count(*fault.when, report.when, faultline::in_words);
}

std::string ending_in_run(const Fault& fault, const FaultReport& report) {
  if (!was_ended_by_event(fault, report)) return "";
  return "until " + happened_with_count(*fault.until, report.until, moment_in_words);
}

std::vector<std::string> triggers_in_words(const Fault& fault, const FaultReport& report) {
  std::vector<std::string> all;
  if (fault.when && report.when.is_missed()) all.push_back("was to begin " + missed_in_words(*fault.when, report.when));
  if (fault.when && report.when.has_fired())
    all.push_back((report.began ? "began " : "was due ") +
                  happened_in_words(*fault.when, report.when.process, report.when.peer));
  if (!report.began || !fault.until) return all;
  if (report.until.is_missed())
    all.push_back("was to end " + missed_in_words(*fault.until, report.until) + " while it lasted");
  else if (report.ended_at >= report.until.at + fault.until->delay)
    all.push_back("ended " + happened_in_words(*fault.until, report.until.process, report.until.peer));
  return all;
}

}  // namespace faultline::explain
