#include "explain/timeline/fault_spans.hpp"

#include <set>

#include "explain/timeline/emphasis.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::explain {

std::map<std::uint64_t, FaultSpan> find_fault_spans(const std::map<std::uint64_t, ShownFault>& shown,
                                                    const RunLog& log) {
  using Stopped = std::map<std::uint64_t, std::vector<std::uint32_t>>;  // the processes of each line
  std::map<std::uint64_t, FaultSpan> spans;
  std::set<std::uint32_t> down;
  Stopped paused, crashed;
  const auto go_on = [&](Stopped& stopped, std::size_t event) {
    for (auto& [line, processes] : stopped) {
      if (std::erase(processes, index(log.events[event].process)) == 0 || !processes.empty() || spans[line].healed)
        continue;
      spans[line].to = log.events[event].at;
      spans[line].ended_by = event;
    }
  };
  for (std::size_t i = 0; i < log.events.size(); ++i) {
    const RunLog::Event& e = log.events[i];
    if (e.kind == Kind::Fault && shown.contains(e.number)) {
      const ShownFault& fault = shown.at(e.number);
      FaultSpan& span = spans[e.number] = {.event = i, .from = e.at};
      if (fault.is_crash) crashed[e.number] = fault.hit;
      for (const std::uint32_t p : fault.hit) {
        if (fault.is_pause && down.contains(p)) span.missed.push_back(ProcessId{p});
        else if (fault.is_pause) paused[e.number].push_back(p);
      }
      if (fault.is_momentary || (fault.is_pause && !paused.contains(e.number))) span.to = e.at;
    }
    if (e.kind == Kind::Crash) down.insert(index(e.process));
    if (e.kind == Kind::Restart) down.erase(index(e.process));
    if (e.kind == Kind::Resume || e.kind == Kind::Crash) go_on(paused, i);
    if (e.kind == Kind::Restart) go_on(crashed, i);
    if (e.kind == Kind::Heal && spans.contains(e.number)) {
      spans[e.number].to = std::min(spans[e.number].to, e.at);
      spans[e.number].healed = i;
    }
  }
  return spans;
}

std::map<std::uint64_t, ShownFault> show_faults(const std::vector<Fault>& plan, std::uint32_t processes,
                                                const RunLog& log) {
  std::map<std::uint64_t, ShownFault> faults;
  for (const RunLog::Event& e : log.events)
    if (e.kind == Kind::Fault && e.number < plan.size())
      faults.emplace(e.number, show_fault(plan[e.number], processes));
  return faults;
}

std::string length_in_words(const FaultSpan& span, const RunLog& log) {
  if (span.to == span.from) return "";
  if (span.to == Time::max()) return ", to the end";
  const bool ends_in_crash = span.ended_by && log.events[*span.ended_by].kind == Kind::Crash;
  return ", for " + story_lines::length(span.to - span.from) + (ends_in_crash ? ", until a crash" : "");
}

}  // namespace faultline::explain
