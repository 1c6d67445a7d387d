#include "faults/machine_plan.hpp"

#include <algorithm>

#include "faults/machine_activity.hpp"
#include "sim/core/random.hpp"
#include "sim/fault/kill.hpp"
#include "sim/process/type_names.hpp"
#include "sim/scenario/machines.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

constexpr std::string_view packet_of_stream = "IpPacket::Data", packet_of_datagram = "IpPacket::Datagram";

std::vector<Time> sample_of_times(const std::vector<Time>& all) {
  const std::size_t count = std::min<std::size_t>(all.size(), 64);
  std::vector<Time> some;
  some.reserve(count);
  for (std::size_t i = 0; i < count; ++i)
    some.push_back(std::chrono::floor<std::chrono::milliseconds>(all[i * all.size() / count]));
  return some;
}

/// Cuts off all but the first two digits, so that the plan is easy to read.
Duration with_two_digits(Duration span) {
  std::int64_t unit = 1;
  while (span.count() / unit >= 100) unit *= 10;
  return Duration{span.count() / unit * unit};
}

class MachineFaultDrawer {
 public:
  MachineFaultDrawer(const Scenario& base, std::uint64_t seed, const MachinePlanOptions& options)
      : options_(options),
        draws_(Key(seed, stream("faults of machines"))),
        kinds_(kinds_of_machine_faults(base, options.custom)),
        may_stay_down_(options.custom ? options.custom->crashes : 0) {
    const Time booted{base.until.time_since_epoch() / 10};
    bool does_client_lead = false;
    for (const PlacedMachine& machine : placed_machines(base)) {
      const MachineGroup& group = *machine.group;
      (group.is_client ? clients_ : servers_).push_back(machine.process);
      if (!group.leader.empty()) (group.is_client ? does_client_lead : has_leader_) = true;
    }
    has_leader_ = has_leader_ && !does_client_lead;
    const std::vector<Time>& answers = options.activity.answers;
    ready_ = answers.empty() ? std::chrono::floor<std::chrono::milliseconds>(booted) : answers.front();
    const Duration rest = base.until - ready_;
    calm_from_ = ready_ + rest / 5 * 3;
    longest_ = rest / 10 * 3;  // after a cut, TCP may wait as long again until its next try
    last_beginning_ = std::chrono::floor<std::chrono::milliseconds>(ready_ + rest / 2);
    last_beginning_ = std::max(last_beginning_, ready_);
  }

  std::vector<Fault> draw() {
    if (kinds_.empty() || longest_ < 1ms) return {};
    if (options_.has_bad_disk) add_bad_disk();
    for (auto count = 1 + draws_.below(2) + draws_.below(3); count > 0; --count) add_one();
    std::ranges::stable_sort(plan_, {}, &Fault::at);
    return std::move(plan_);
  }

 private:
  using List = std::vector<ProcessId>;

  bool one_in(std::uint64_t n) { return draws_.below(n) == 0; }
  template <class T> T pick(const std::vector<T>& all) { return all[draws_.below(all.size())]; }
  Duration between(Duration low, Duration high) {
    return low +
           Duration{static_cast<std::int64_t>(draws_.below(static_cast<std::uint64_t>((high - low).count()) + 1))};
  }
  /// Each order of magnitude is about as likely.
  Duration of_any_size(Duration low, Duration high) {
    std::vector<Duration> sizes{high};
    while (sizes.back() / 2 > low) sizes.push_back(sizes.back() / 2);
    const Duration size = pick(sizes);
    return with_two_digits(between(size / 2, size));
  }
  List some_of(List all, std::size_t count) {
    while (all.size() > count) all.erase(all.begin() + static_cast<std::ptrdiff_t>(draws_.below(all.size())));
    return all;
  }
  /// Mostly one server, and never all of several.
  List few_servers() {
    return some_of(servers_, servers_.size() > 2 && one_in(3) ? 1 + draws_.below(servers_.size() - 1) : 1);
  }
  Target victim() { return has_leader_ && one_in(2) ? Target{RoleTarget{"leader"}} : Target{few_servers()}; }
  /// The machines at the other end of a bad link.
  List peers() { return clients_.empty() || (servers_.size() > 1 && !one_in(4)) ? servers_ : clients_; }

  /// Clients work longer after a fault than in the first run. So some faults follow the one before.
  Time beginning() {
    if (!plan_.empty() && one_in(2)) {
      const Fault& before = plan_.back();
      const Time near = one_in(2) ? before.at : before.at + before.lasts.value_or(Duration{});
      const Time at = std::chrono::floor<std::chrono::milliseconds>(near + of_any_size(1ms, longest_));
      if (at <= last_beginning_) return std::max(at, ready_);
    }
    const MachineActivity& seen = options_.activity;
    std::vector<Time> busy = !seen.answers.empty() ? seen.answers : seen.packets;
    std::erase_if(busy, [&](Time t) { return t < ready_ || t > last_beginning_; });
    if (!busy.empty() && !one_in(5)) return pick(busy);
    const Time at = ready_ + between({}, last_beginning_ - ready_);
    return std::max<Time>(std::chrono::floor<std::chrono::milliseconds>(at), ready_);
  }
  /// Half of the faults are long, so that they outlast the timeouts of the system.
  Duration length_from(Time at) {
    const Duration most = std::min(longest_, calm_from_ - at);
    return one_in(2) ? with_two_digits(between(most / 3, most)) : of_any_size(10ms, most);
  }

  /// An event at a server that the first run had. A bug that needs a fault just after an answer is rarely hit by a
  /// time.
  std::optional<FaultTrigger> event() {
    const MachineActivity& seen = options_.activity;
    const std::string data(packet_of_stream);
    std::vector<FaultTrigger> all;
    if (!seen.answers.empty()) all.assign(3, {.event = TriggerEvent::Sends, .what = data, .peer = clients_});
    if (!seen.packets.empty()) all.push_back({.event = TriggerEvent::Sends, .what = data, .peer = servers_});
    if (!seen.kinds.empty()) all.push_back({.event = TriggerEvent::Logs});
    if (has_leader_ && !plan_.empty()) all.push_back({.event = TriggerEvent::Leads});
    if (all.empty()) return {};
    FaultTrigger when = pick(all);
    when.process = servers_;
    if (when.event != TriggerEvent::Leads && one_in(2)) when.nth = 1 + draws_.below(4);
    if (one_in(4)) when.delay = of_any_size(100us, std::min<Duration>(20ms, longest_ / 10));
    return when;
  }

  void add_one() {
    Fault fault;
    fault.at = beginning();
    const std::string kind = one_in(5) && std::ranges::count(kinds_, CrashFault::about.name) > 0
                                 ? std::string(CrashFault::about.name)
                                 : pick(kinds_);
    const bool is_crash = kind == CrashFault::about.name || kind == about_kill.name;
    const bool may_wait = is_crash || kind == PauseFault::about.name || kind == PartitionFault::about.name;
    if (may_wait && one_in(is_crash ? 2 : 4)) fault.when = event();
    fault.lasts = length_from(fault.at);
    if (fault.when) {  // it may begin as late as it can still end in time
      fault.lasts = with_two_digits(*fault.lasts / 4 * 3);
      fault.when->delay = std::min(fault.when->delay, with_two_digits(*fault.lasts / 4));
      const Time latest = calm_from_ - *fault.lasts - fault.when->delay;
      fault.when->latest = std::max<Time>(std::chrono::floor<std::chrono::milliseconds>(latest), fault.at);
    }
    const Target target = fault.when ? event_target(EventRole::Process) : victim();
    if (is_crash) make_crash(fault, target, kind == about_kill.name);
    else if (kind == PartitionFault::about.name) fault.what = PartitionFault{{side_of(target)}};
    else if (kind == CutFault::about.name) fault.what = cut_of(target);
    else if (kind == LinkFault::about.name) fault.what = LinkFault{target, peers(), bad_link(), one_in(2)};
    else if (kind == PauseFault::about.name) fault.what = PauseFault{target};
    else if (kind == SlowFault::about.name) fault.what = SlowFault{target, of_any_size(100us, 5ms)};
    else fault.what = wrong_clock(target);
    if (is_crash && !fault.lasts && may_stay_down_ == 0) return;
    if (is_crash && !fault.lasts) --may_stay_down_;
    plan_.push_back(std::move(fault));
  }

  /// A fault without `lasts` has one process, which stays down.
  void make_crash(Fault& fault, Target target, bool keeps_power) {
    const bool restarts = !options_.custom || options_.custom->restarts;
    if (!restarts || (may_stay_down_ > 0 && one_in(3))) {
      fault.lasts.reset();
      if (std::holds_alternative<List>(target)) target = some_of(servers_, 1);
    } else if (one_in(5)) {
      target = servers_;
    }
    fault.what = CrashFault{std::move(target), keeps_power};
  }
  /// Some clients may stay with the servers that are cut off, but not all, so that there is another side.
  Target side_of(const Target& target) {
    const auto* servers = std::get_if<List>(&target);
    if (!servers || clients_.empty() || servers->size() == servers_.size()) return target;
    List side = some_of(clients_, draws_.below(clients_.size() + 1));
    side.insert(side.end(), servers->begin(), servers->end());
    std::ranges::sort(side);
    return side;
  }
  CutFault cut_of(const Target& target) {
    List others = peers();
    const auto* named = std::get_if<List>(&target);
    if (named) std::erase_if(others, [&](ProcessId p) { return std::ranges::count(*named, p) > 0; });
    if (named && one_in(3)) others = some_of(others, 1);
    if (!one_in(3)) return {target, others, true};
    return one_in(2) ? CutFault{target, others, false} : CutFault{others, target, false};
  }
  LinkModel bad_link() {
    const bool may_lose = !options_.custom || options_.custom->lost,
               may_delay = !options_.custom || options_.custom->late;
    LinkModel model;
    if (may_lose && (!may_delay || one_in(2))) model.loss = pick(std::vector{0.05, 0.2, 0.5});
    else model.latency = Distribution{Uniform{{}, of_any_size(10ms, std::min<Duration>(longest_ / 4, 1s))}, {}, {}};
    return model;
  }
  /// Systems with leases assume that clocks have almost the same rate. So a drift is small.
  ClockFault wrong_clock(const Target& target) {
    const std::int64_t sign = one_in(2) ? 1 : -1;
    if (one_in(4)) return {.target = target, .drift_ppb = sign * 10'000'000};
    return {.target = target, .step = sign * of_any_size(100ms, 1h), .drift_ppb = {}};
  }
  void add_bad_disk() {
    DiskFault disk{.target = some_of(servers_, 1)};
    const std::uint64_t how = draws_.below(6);
    if (how == 0) disk.slow = pick(std::vector<std::uint32_t>{10, 100, 1000});
    else if (how == 1) disk.full = true;
    else if (how == 2) disk.errors = pick(std::vector{0.01, 0.1, 1.0});
    else if (how == 3) disk.rot = pick(std::vector<std::uint32_t>{1, 10, 100});
    else if (how == 4) disk.wiped = true;
    else disk.forgets = of_any_size(10ms, 1s);
    const Time at = beginning();
    plan_.push_back({at, length_from(at), std::move(disk)});
  }

  const MachinePlanOptions& options_;
  Draws draws_;
  const std::vector<std::string> kinds_;
  std::uint32_t may_stay_down_;
  List servers_, clients_;
  bool has_leader_ = false;
  Time ready_, last_beginning_, calm_from_;
  Duration longest_{};
  std::vector<Fault> plan_;
};

}  // namespace

MachineActivityWatch::MachineActivityWatch(const Scenario& scenario) : types_with_data_(types_named(packet_of_stream)) {
  for (const PlacedMachine& machine : placed_machines(scenario)) is_client_.push_back(machine.group->is_client);
  for (const std::uint32_t type : types_named(packet_of_datagram)) types_with_data_.push_back(type);
}

void MachineActivityWatch::add(const Record& r) {
  if (r.process == nobody || is_client_.at(index(r.process))) return;
  if (r.kind != Kind::Send || r.peer == r.process || std::ranges::count(types_with_data_, r.type) == 0) return;
  (is_client_.at(index(r.peer)) ? all_.answers : all_.packets).push_back(r.at);
}

MachineActivity MachineActivityWatch::sample() const {
  return {sample_of_times(all_.answers), sample_of_times(all_.packets)};
}

std::vector<std::string> kinds_of_machine_faults(const Scenario& scenario, const std::optional<CustomModel>& custom) {
  if (std::ranges::all_of(scenario.machines, &MachineGroup::is_client)) return {};
  const CustomModel model = custom.value_or(CustomModel{.restarts = true, .late = true, .lost = true});
  const bool has_links = scenario.processes.count > 1;
  std::vector<std::string> kinds;
  const auto add_if = [&](bool is_possible, const FaultAbout& kind) {
    if (is_possible && (model.only.empty() || std::ranges::count(model.only, kind.name) > 0))
      kinds.emplace_back(kind.name);
  };
  add_if(model.late, ClockFault::about);
  add_if(model.restarts || model.crashes > 0, CrashFault::about);
  add_if(has_links && model.lost, CutFault::about);
  add_if(model.restarts || model.crashes > 0, about_kill);
  add_if(has_links && (model.lost || model.late), LinkFault::about);
  add_if(has_links && model.lost, PartitionFault::about);
  add_if(model.late, PauseFault::about);
  add_if(model.late, SlowFault::about);
  return kinds;
}

Scenario with_machine_faults(const Scenario& base, std::uint64_t seed, const MachinePlanOptions& options) {
  Scenario scenario = base;
  scenario.seed = seed;
  for (Fault& fault : MachineFaultDrawer(base, seed, options).draw()) scenario.faults.push_back(std::move(fault));
  return scenario;
}

}  // namespace faultline
