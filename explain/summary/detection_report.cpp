#include "explain/summary/detection_report.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ostream>

#include "check/measure/detection.hpp"
#include "run/console/measured_text.hpp"

namespace faultline::explain {
namespace {

constexpr std::size_t most_detector_lines = 4;

/// "process 3", or "12 processes"
std::string suspecting_text(const std::vector<ProcessId>& by) {
  return by.size() == 1 ? "process " + std::to_string(index(by.front())) : counted(by.size(), "process");
}

void print_wrong_suspicions(const Measurements& m, const Console& console) {
  const std::vector<WronglySuspected> all = wrongly_suspected(m);
  if (all.empty()) console.out << "  no wrong suspicion\n";
  else
    print_wrapped(counted(count_wrong_suspicions(m), "wrong suspicion") + " of " + counted(all.size(), "process"),
                  Style::Doubt, console);
  for (std::size_t i = 0; i < all.size() && i < most_detector_lines; ++i) {
    const WronglySuspected& s = all[i];
    const std::string length = s.times == 1 ? rounded(s.longest) : "up to " + rounded(s.longest);
    print_wrapped("process " + std::to_string(index(s.process)) + " was suspected " +
                      (s.times == 1 ? "once" : grouped(s.times) + " times") + " by " + suspecting_text(s.by) +
                      ", for " + length,
                  Style::Plain, console);
  }
  if (all.size() > most_detector_lines)
    console.out << "  and " << grouped(all.size() - most_detector_lines) << " more (--json lists all)\n";
}

std::string detection_text(const CrashDetection& d) {
  const std::string crash =
      "the crash of process " + std::to_string(index(d.crash.process)) + " at " + rounded(d.crash.from);
  if (d.is_detected() && d.first == d.last) return crash + " was detected after " + rounded(d.last);
  if (d.is_detected())
    return crash + " was detected first after " + rounded(d.first) + ", by all after " + rounded(d.last);
  if (d.missed == 0) return crash + " was not detected: the others were down, or already suspected it";
  return crash + " was not detected by " + grouped(d.missed) + " of " + counted(d.missed + d.noticed, "process") +
         (d.crash.to == Time::max() ? ", to the end" : " before its restart at " + rounded(d.crash.to));
}

bool is_detector_outermost(const RunResult& result) {
  return std::ranges::any_of(result.findings, [](const Finding& f) {
    const PortInfo* port = f.module.empty() ? catalog().port(f.port) : nullptr;
    return port && is_failure_detector(*port);
  });
}

}  // namespace

void print_detection(const RunResult& result, const Console& console) {
  const Measurements& m = *result.measured;
  const std::vector<CrashDetection> crashes = crash_detections(m);
  if (m.detectors.empty() || (m.suspicions.empty() && crashes.empty() && !is_detector_outermost(result))) return;
  console.heading("Failure detector");
  print_wrong_suspicions(m, console);
  for (std::size_t i = 0; i < crashes.size() && i < most_detector_lines; ++i)
    print_wrapped(detection_text(crashes[i]), crashes[i].is_detected() ? Style::Plain : Style::Doubt, console);
  if (crashes.size() > most_detector_lines)
    console.out << "  and " << grouped(crashes.size() - most_detector_lines) << " more (--json lists all crashes)\n";
}

void add_detection_json(const Measurements& m, nlohmann::ordered_json& report) {
  using nlohmann::ordered_json;
  if (m.detectors.empty()) return;
  report["wrong_suspicions"] = count_wrong_suspicions(m);
  report["wrongly_suspected"] = ordered_json::array();
  for (const WronglySuspected& s : wrongly_suspected(m)) {
    ordered_json by = ordered_json::array();
    for (const ProcessId p : s.by) by.push_back(index(p));
    report["wrongly_suspected"].push_back({{"process", index(s.process)},
                                           {"times", s.times},
                                           {"by", by},
                                           {"total_ns", s.total.count()},
                                           {"longest_ns", s.longest.count()}});
  }
  ordered_json crashes = ordered_json::array();
  for (const CrashDetection& d : crash_detections(m)) {
    ordered_json row{{"process", index(d.crash.process)},
                     {"at_ns", d.crash.from.time_since_epoch().count()},
                     {"noticed", d.noticed},
                     {"missed", d.missed}};
    if (d.noticed > 0) row["first_ns"] = d.first.count();
    if (d.is_detected()) row["all_ns"] = d.last.count();
    crashes.push_back(std::move(row));
  }
  const auto longest = longest_detection(m);
  report["detection"] = {{"longest_ns", longest ? ordered_json(longest->count()) : ordered_json()},
                         {"crashes", crashes}};
}

}  // namespace faultline::explain
