// run_recorder.cpp: RunRecorder, which passes the records of a run to the other recorders and joins their results.
#include "check/measure/recorder.hpp"

#include <algorithm>

#include "check/measure/protocol_metrics.hpp"
#include "sim/engine/workload.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/link_rules.hpp"

namespace faultline {

/// Returns the interval of the time series: 100 ms, but 10 ms for a short run. For a long run it is so long that the
/// series has at most 10,000 rows.
static Duration interval_for(Duration run) {
  using namespace std::chrono_literals;
  if (run < 2s) return 10ms;
  return std::max<Duration>(100ms, (run / 10'000 / 1s + (run > 1000s)) * 1s);
}

static Duration usual_delay(const LinkModel& link) { return link.latency ? usual_latency(*link.latency) : Duration{}; }

Duration downtime_threshold(const Scenario& s) {
  if (s.expect.limits.downtime_above) return *s.expect.limits.downtime_above;
  Duration slowest = std::max(usual_delay(s.network.base), Duration{1});
  for (const RegionLink& link : s.network.between) slowest = std::max(slowest, usual_delay(link.model));
  for (const LinkOverride& link : s.network.links) slowest = std::max(slowest, usual_delay(link.model));
  const Duration ten_delays = 10 * std::min(slowest, longest_sample / 10);
  return ((ten_delays - Duration{1}) / default_downtime_above + 1) * default_downtime_above;
}

RunRecorder::RunRecorder(const Scenario& s, Deployment deployment)
    : deployment_(std::move(deployment)),
      until_(s.until),
      operations_(deployment_),
      leaders_(deployment_),
      spread_(deployment_, s.processes.count),
      suspicions_(deployment_, s.processes.count) {
  all_.interval = interval_for(s.until.time_since_epoch());
  all_.downtime_above = downtime_threshold(s);
  all_.regions = s.network.regions;
  plan_closed_loads(s);
  if (s.network.regions.empty()) return;
  all_.between_regions = 0;
  regions_.assign(s.processes.count, -1);
  for (int region = 0; const auto& [_, members] : s.network.regions) {
    for (ProcessId p : members) regions_[index(p)] = region;
    ++region;
  }
}

void RunRecorder::plan_closed_loads(const Scenario& s) {
  if (std::ranges::none_of(s.workload, [](const Work& work) { return work.think.has_value(); })) return;
  const std::vector<WorkPlan> plans = plan_workload(s, deployment_);
  for (std::size_t line = 0; line < plans.size(); ++line) {
    const Work& work = s.workload[line];
    if (!work.think) continue;
    const std::string_view request = plans[line].request->type->name;
    for (const ProcessId p : plans[line].by) {
      ClosedLoad& load = closed_loads_[p];
      load.count += work.count;
      load.first = std::min(load.first, work.first());
      load.request = request.substr(request.rfind(':') + 1);
    }
  }
}

void RunRecorder::watch(const Simulator& run) {
  runs_.push_back(&run);
  leaders_.watch(run);
}

void RunRecorder::observe(const Observation& o) {
  suspicions_.observe(o);
  if (!deployment_.is_liar(o.process)) add_metric_samples(o, all_);
}

void RunRecorder::add(const Record& r) {
  if (r.kind == Kind::End)
    for (const Simulator* run : runs_) run->each_held_request([this](const Record& held) { add_held_request(held); });
  operations_.add(r);
  leaders_.add(r);
  staleness_.add(r);
  spread_.add(r);
  if (r.kind == Kind::Send) {
    const auto i = static_cast<std::size_t>(r.at.time_since_epoch() / all_.interval);
    if (i >= all_.messages.size()) all_.messages.resize(i + 1);
    ++all_.messages[i];
    if (!regions_.empty() && regions_[index(r.process)] != regions_[index(r.peer)]) {
      ++*all_.between_regions;
      all_.shared_between_regions += r.path.starts_with(Module::service_hop);
    }
  } else if (r.kind == Kind::Request) {
    all_.last_request =
        std::max(all_.last_request.value_or(Time{}), r.at - Duration{static_cast<std::int64_t>(r.number)});
  } else if (r.kind == Kind::Indication) {
    add_indication(r);
  } else if (r.kind == Kind::Heal) {
    all_.healed.emplace(r.number, r.at);
  } else if (r.kind == Kind::Fault) {
    all_.faults.emplace_back(r.at, r.number);
  } else if (r.kind == Kind::Crash) {
    all_.down.push_back(r.process);
    all_.last_crash[r.process] = r.at;
    all_.down_spans.push_back({.process = r.process, .from = r.at});
    suspicions_.crash(r.process, r.at);
  } else if (r.kind == Kind::Restart) {
    std::erase(all_.down, r.process);
    const auto span =
        std::ranges::find(all_.down_spans.rbegin(), all_.down_spans.rend(), r.process, &DownSpan::process);
    if (span != all_.down_spans.rend()) span->to = r.at;
  } else if (r.kind == Kind::End) {
    all_.end = r.at;
    is_quiescent_ = r.number == static_cast<std::uint64_t>(EndReason::Quiescent);
  }
}

/// The client of a paused process waits like any other, although the process has not seen its request.
void RunRecorder::add_held_request(const Record& r) {
  operations_.add_held(r);
  spread_.add(r);
}

/// A client that gives up has not been reached by anything.
void RunRecorder::add_indication(const Record& r) {
  if (deployment_.is_liar(r.process) || !deployment_.of(r.process)->root().algorithm->port->is_answer(r.type)) return;
  all_.last_indication = r.at;
  if (!all_.first_indications.contains(r.process) && OperationRecorder::result_of(r) != OperationResult::Unknown)
    all_.first_indications.emplace(r.process, r.at);
}

/// A client that thinks between its requests makes the next one when its process is up again, and the latency includes
/// the time in which it was down. If the process stays down, this request has no record, but it must still count.
void RunRecorder::add_requests_that_wait_for_restart(Time until) {
  for (const ProcessId p : all_.down) {
    const auto load = closed_loads_.find(p);
    if (load == closed_loads_.end() || deployment_.is_liar(p)) continue;
    std::uint64_t made = 0;
    std::uint32_t kind = 0;  // the request was never drawn, so it counts as one more of the last kind
    for (const ClientOperation& o : all_.operations) {
      if (o.client != p) continue;
      ++made;
      kind = o.kind;
    }
    const Time due = std::max(all_.last_crash.at(p), load->second.first);
    if (made >= load->second.count || due >= until) continue;
    if (all_.kinds.empty()) all_.kinds.push_back(load->second.request);
    all_.operations.push_back({.client = p,
                               .kind = kind,
                               .result = OperationResult::Refused,
                               .due = due,
                               .is_awaited = true,
                               .ended = until});
    all_.end = until;
  }
}

/// A run in which nothing is left to happen ends early. What it lacks would still be lacking at its time limit.
void RunRecorder::wait_until(Time until) {
  for (Leadership& l : all_.leaderships)
    if (l.to == all_.end && !std::ranges::contains(all_.down, l.leader)) l.to = until;
  add_requests_that_wait_for_restart(until);
  const auto is_lacking = [](const ClientOperation& o) {
    return !o.is_answered() && !o.is_abandoned && o.result != OperationResult::Refused;
  };
  const bool has_hindered_leader = std::ranges::any_of(all_.leaderships, [](const Leadership& l) {
    return !l.hindered.empty() && l.hindered.back().second == Time::max();
  });
  if (std::ranges::any_of(all_.operations, is_lacking) ||
      (all_.knows_leaders && (!all_.down.empty() || has_hindered_leader)))
    all_.end = until;
  for (Leadership& l : all_.leaderships) l.to = std::min(l.to, all_.end);
}

Measurements RunRecorder::finish() {
  const Time known_until = is_quiescent_ ? std::max(all_.end, until_) : all_.end;
  operations_.add_undelivered(all_, known_until);
  operations_.finish(all_);
  leaders_.finish(all_);
  std::uint64_t planned = 0;
  for (const auto& [_, load] : closed_loads_) planned += load.count;
  if (all_.operations.size() < planned) all_.last_request.reset();  // the last one is still to come
  wait_until(known_until);
  spread_.finish(all_);
  suspicions_.finish(all_);
  all_.missed_puts = staleness_.finish();
  std::ranges::sort(all_.down);
  return std::move(all_);
}

}  // namespace faultline
