#include "check/measure/detection.hpp"

#include <algorithm>
#include <set>

#include "protocols/detectors/ports.hpp"

namespace faultline {
namespace {

const Algorithm* find_detector(const Stack& stack) {
  if (is_failure_detector(*stack.root().algorithm->port)) return stack.root().algorithm;
  for (const auto& [_, layer] : stack.layers())
    if (is_failure_detector(*layer.algorithm->port)) return layer.algorithm;
  return nullptr;
}

/// The times in which each process was down.
class DownSpans {
 public:
  explicit DownSpans(const Measurements& m) {
    for (const DownSpan& span : m.down_spans) by_process_[span.process].push_back(span);
  }
  /// The first time from `at` on at which the process is down. Time::max() if there is none.
  Time next_down(ProcessId p, Time at) const {
    const auto spans = by_process_.find(p);
    if (spans == by_process_.end()) return Time::max();
    const auto next = std::ranges::upper_bound(spans->second, at, {}, &DownSpan::to);
    return next == spans->second.end() ? Time::max() : std::max(at, next->from);
  }

 private:
  std::map<ProcessId, std::vector<DownSpan>> by_process_;
};

}  // namespace

bool is_failure_detector(const PortInfo& port) {
  return std::ranges::any_of(port.indications, [](const Type* type) {
    return type->id == type_of<PerfectFailureDetector::Crash>.id ||
           type->id == type_of<EventuallyPerfectFailureDetector::Suspect>.id;
  });
}

SuspicionRecorder::SuspicionRecorder(const Deployment& deployment, std::uint32_t processes) {
  const Algorithm* usual = find_detector(*deployment.main());
  if (!usual && deployment.is_uniform()) return;
  for (std::uint32_t i = 0; i < processes; ++i) {
    const auto& stack = deployment.of(ProcessId{i});
    const Algorithm* own = stack == deployment.main() ? usual : find_detector(*stack);
    by_process_.push_back(deployment.is_liar(ProcessId{i}) ? nullptr : own);
  }
}

void SuspicionRecorder::observe(const Observation& o) {
  if (o.request || &o.module->algorithm() != detector_of(o.process)) return;
  const auto suspect = [&](ProcessId of) {
    if (detector_of(of) && open_.try_emplace({o.process, of}, suspicions_.size()).second)
      suspicions_.push_back({.by = o.process, .of = of, .from = o.at});
  };
  if (const auto* crashed = o.as<PerfectFailureDetector::Crash>()) suspect(crashed->process);
  if (const auto* suspected = o.as<EventuallyPerfectFailureDetector::Suspect>()) suspect(suspected->process);
  if (const auto* restored = o.as<EventuallyPerfectFailureDetector::Restore>())
    if (const auto open = open_.extract({o.process, restored->process})) suspicions_[open.mapped()].to = o.at;
}

void SuspicionRecorder::crash(ProcessId p, Time at) {
  auto open = open_.lower_bound({p, ProcessId{0}});
  for (; open != open_.end() && open->first.first == p; open = open_.erase(open)) suspicions_[open->second].to = at;
}

void SuspicionRecorder::finish(Measurements& m) {
  for (std::uint32_t i = 0; i < by_process_.size(); ++i)
    if (by_process_[i]) m.detectors.push_back(ProcessId{i});
  m.suspicions = std::move(suspicions_);
}

std::vector<WronglySuspected> wrongly_suspected(const Measurements& m) {
  const DownSpans down(m);
  std::map<ProcessId, WronglySuspected> sums;
  std::map<ProcessId, std::set<ProcessId>> by;
  for (const SuspectedSpan& s : m.suspicions) {
    const Time crash = down.next_down(s.of, s.from);
    if (crash == s.from) continue;
    const Duration length = std::min({s.to, crash, m.end}) - s.from;
    WronglySuspected& sum = sums[s.of];
    ++sum.times;
    sum.total += length;
    sum.longest = std::max(sum.longest, length);
    by[s.of].insert(s.by);
  }
  std::vector<WronglySuspected> all;
  for (auto& [p, sum] : sums) {
    sum.process = p;
    sum.by.assign(by[p].begin(), by[p].end());
    all.push_back(std::move(sum));
  }
  std::ranges::stable_sort(all, std::greater(), &WronglySuspected::times);
  return all;
}

std::uint64_t count_wrong_suspicions(const Measurements& m) {
  std::uint64_t count = 0;
  for (const WronglySuspected& suspected : wrongly_suspected(m)) count += suspected.times;
  return count;
}

std::vector<CrashDetection> crash_detections(const Measurements& m) {
  const DownSpans down(m);
  std::map<std::pair<ProcessId, ProcessId>, std::vector<SuspectedSpan>> by_pair;
  for (const SuspectedSpan& s : m.suspicions) by_pair[{s.by, s.of}].push_back(s);
  /// When the suspicion began that lasted until `at`.
  const auto suspected_since = [&](ProcessId by, ProcessId of, Time at) -> std::optional<Time> {
    const auto spans = by_pair.find({by, of});
    if (spans == by_pair.end()) return {};
    const auto span = std::ranges::lower_bound(spans->second, at, {}, &SuspectedSpan::to);
    return span != spans->second.end() && span->from < at ? std::optional(span->from) : std::nullopt;
  };
  std::vector<CrashDetection> all;
  for (const DownSpan& crash : m.down_spans) {
    if (!std::ranges::binary_search(m.detectors, crash.process)) continue;
    CrashDetection& detection = all.emplace_back(CrashDetection{.crash = crash});
    for (const ProcessId p : m.detectors) {
      const Time own_crash = down.next_down(p, crash.from);
      if (own_crash == crash.from) continue;
      const auto since = suspected_since(p, crash.process, std::min(own_crash, crash.to));
      if (!since) detection.missed += own_crash >= crash.to;
      if (!since || *since < crash.from) continue;
      const Duration took = *since - crash.from;
      detection.first = detection.noticed == 0 ? took : std::min(detection.first, took);
      detection.last = std::max(detection.last, took);
      ++detection.noticed;
    }
  }
  return all;
}

std::optional<Duration> longest_detection(const Measurements& m) {
  std::optional<Duration> longest;
  Duration undetected{};
  for (const CrashDetection& d : crash_detections(m)) {
    if (d.is_detected()) longest = std::max(longest.value_or(Duration{}), d.last);
    else undetected = std::max(undetected, d.crash.to - d.crash.from);
  }
  return longest && *longest >= undetected ? longest : std::nullopt;
}

std::optional<Duration> longest_missed_crash(const Measurements& m) {
  std::optional<Duration> longest;
  for (const CrashDetection& d : crash_detections(m)) {
    if (d.missed == 0) continue;
    if (d.crash.to == Time::max()) return {};
    longest = std::max(longest.value_or(Duration{}), d.crash.to - d.crash.from);
  }
  return longest;
}

}  // namespace faultline
