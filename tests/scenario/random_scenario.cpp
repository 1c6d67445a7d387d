#include "tests/scenario/random_scenario.hpp"

#include <algorithm>
#include <functional>
#include <set>

#include "sim/core/random.hpp"
#include "sim/fault/fault.hpp"

namespace faultline::test {
namespace {

class Generator {
 public:
  explicit Generator(std::uint64_t seed) : draws_(Key(seed, stream("random scenario"))) {}

  Scenario scenario(std::uint64_t seed) {
    s_.seed = half() ? 1 : draws_.next();
    if (half()) s_.name = text();
    if (half()) s_.about = text() + (half() ? "\n" + text() : "");
    s_.until = Time{Duration{1'000'000'000 + static_cast<std::int64_t>(below(1'000'000'000'000))}};
    s_.processes.count = static_cast<std::uint32_t>(3 + below(half() ? 5 : 40));
    if (half()) s_.processes.clients = static_cast<std::uint32_t>(below(3));
    if (half()) s_.processes.step = duration();
    if (half()) s_.processes.groups = {{"rack-a", some()}, {"rack-b", some()}};
    s_.protocol.algorithm = "Algorithm" + std::to_string(seed);
    if (half()) s_.protocol.uses = {{"PerfectLink", "EliminateDuplicates"}, {"Order.consensus", text()}};
    if (half())
      s_.protocol.parameters = {{"A.period", "\"40ms\""}, {"A.list", "[1,{\"x\":null},-2.5e3]"}, {text(), "true"}};
    for (auto n = below(3); n > 0; --n) {
      auto& other = s_.protocol.except.emplace_back(ProtocolException{some(), half() ? text() : "", {}, {}});
      if (half()) other.uses = {{"PerfectLink", text()}};
      if (half()) other.parameters = {{"A.period", "\"50ms\""}};
    }
    network();
    for (auto n = below(3); n > 0; --n) s_.clocks.push_back({maybe_all(), signed_duration(), drift()});
    if (half()) s_.storage = {distribution(), distribution(), probability(), half()};
    for (auto n = below(4); n > 0; --n) s_.workload.push_back(work());
    for (auto n = below(8); n > 0; --n) s_.faults.push_back(fault());
    if (half()) s_.expect.verdict = verdict();
    if (half()) s_.expect.properties = {{"UAGREE", verdict()}, {text(), verdict()}};
    if (half()) limits(s_.expect.limits);
    if (half()) schedule();
    for (auto n = below(3); n > 0; --n) s_.reseeds.push_back({Time{Duration(below(1000))}, draws_.next()});
    return s_;
  }

 private:
  std::uint64_t below(std::uint64_t n) { return draws_.below(n); }
  bool half() { return below(2) == 0; }

  std::string text() {
    const char* const words[] = {
        "hello", "a \"quoted\" word", "back\\slash", "tab\there", "\u00fcml\u00e4ut \U0001f409", "a/b~c", "\x01"};
    return words[below(7)] + std::to_string(below(100));
  }
  /// Draws a duration with a unit between a nanosecond and an hour. It is often a round number.
  Duration duration() {
    const std::int64_t units[] = {1, 1000, 1'000'000, 1'000'000'000, 60'000'000'000, 3'600'000'000'000};
    return Duration{units[below(6)] * static_cast<std::int64_t>(below(half() ? 10 : 2000))};
  }
  Duration positive() { return duration() + Duration{1}; }
  Duration signed_duration() { return half() ? duration() : -duration(); }
  Time moment() {
    const auto until = static_cast<std::uint64_t>(s_.until.time_since_epoch().count());
    return Time{Duration{static_cast<std::int64_t>(below(until + 1))}};
  }
  std::int64_t drift() { return half() ? 0 : static_cast<std::int64_t>(below(1'500'000'001)) - 500'000'000; }
  Probability probability() {
    switch (below(4)) {
      case 0:
        return static_cast<double>(below(2));
      case 1:
        return static_cast<double>(below(101)) / 100;
      case 2:
        return static_cast<double>(below(1'000'000'007)) / 1e18;
      default:
        return static_cast<double>(draws_.next() >> 11) / 9007199254740992.0;
    }
  }
  Verdict verdict() { return static_cast<Verdict>(below(3)); }

  Limit<Duration> time_limit() { return {static_cast<Comparison>(1 + below(4)), duration()}; }
  void limits(Limits& l) {
    if (half()) l.latency[text()] = {{"p50", time_limit()}, {"p99.9", time_limit()}};
    if (half()) l.outage = time_limit();
    if (half()) l.operations["unknown"] = {static_cast<Comparison>(below(5)), below(1000)};
    if (half()) l.operations["succeeded"] = {Comparison::AtLeast, draws_.next()};
  }

  Distribution distribution() {
    Distribution d;
    switch (below(8)) {
      case 7:
        d.shape = Exponential{positive(), 0.01 + 99 * probability()};
        break;
      case 0:
        d.shape = Constant{duration()};
        break;
      case 1: {
        const Duration low = duration();
        d.shape = Uniform{low, low + duration()};
        break;
      }
      case 2:
        d.shape = Exponential{positive()};
        break;
      case 3:
        d.shape = Normal{duration(), duration()};
        break;
      case 4:
        d.shape = LogNormal{positive(), 10 * probability()};
        break;
      case 5:
        d.shape = Pareto{positive(), 0.01 + 99 * probability()};
        break;
      default: {
        const Duration low = duration(), middle = low + duration();
        d.shape = Table{{{0, low}, {0.25 + probability() / 2, middle}, {1, middle + duration()}}};
      }
    }
    if (below(4) == 0) d.minimum = duration();
    if (below(4) == 0) d.maximum = d.minimum + duration();
    return d;
  }

  std::vector<ProcessId> some() {
    std::vector<ProcessId> list;
    const std::uint64_t keep = 1 + below(9);
    for (std::uint32_t i = 0; i < s_.processes.count; ++i)
      if (below(10) < keep) list.push_back(ProcessId{i});
    if (list.empty()) list.push_back(ProcessId{0});
    if (below(4) == 0) std::swap(list.front(), list.back());  // order is kept
    return list;
  }
  std::vector<ProcessId> maybe_all() { return half() ? std::vector<ProcessId>{} : some(); }
  Target target() {
    const auto& groups = s_.processes.groups;
    switch (below(6)) {
      case 0:
        return maybe_all();
      case 1:
        return RandomTarget{static_cast<std::uint32_t>(1 + below(s_.processes.count))};
      case 2:
        return RoleTarget{half() ? "leader" : text()};
      case 3:
        if (!groups.empty()) return GroupTarget{half() ? "rack-a" : "rack-b"};
        [[fallthrough]];
      case 4:
        if (!s_.network.regions.empty()) return GroupTarget{"eu"};
        [[fallthrough]];
      default:
        return some();
    }
  }

  LinkModel link() {
    LinkModel m;
    if (half()) m.latency = distribution();
    if (half()) m.loss = probability();
    else if (half())
      m.burst = Burst{Burst::shortest + duration(), Burst::shortest + duration(), half() ? 0 : probability(),
                      half() ? 1 : probability()};
    if (half()) m.duplication = probability();
    if (half()) m.reordering = Reordering{probability(), distribution()};
    if (half()) m.corruption = probability();
    if (half()) m.bandwidth = Bandwidth{1 + below(half() ? 1000 : 1'000'000'000'000), below(half() ? 100 : 1u << 30)};
    m.fifo = half();
    return m;
  }
  void network() {
    if (half()) s_.network.base = link();
    if (half()) s_.network.loopback = distribution();
    if (half()) {
      s_.network.regions = {{"eu", {ProcessId{0}}}, {"us", {ProcessId{2}, ProcessId{1}}}};
      s_.network.between = {{"eu", "us", link()}, {"us", "us", link()}};
    }
    for (auto n = below(3); n > 0; --n) s_.network.links.push_back({maybe_all(), maybe_all(), link(), half()});
  }

  Work work() {
    Work w;
    if (half()) w.request = text();
    w.by = maybe_all();
    w.to = maybe_all();
    if (half()) {
      w.at = moment();
    } else {
      w.start = moment();
      if (below(3) == 0) w.think = distribution();
      else if (half()) w.every = distribution();
      else w.every = Distribution{Exponential{Duration{1'000'000'000 / (1 << below(9))}}, {}, {}};
      w.count = 1 + below(half() ? 3 : 1'000'000'000);
    }
    w.size = static_cast<std::uint32_t>(below(half() ? 2 : (64 << 20) + 1));
    if (half()) w.text = text();
    if (half()) w.commands = {{{"Get", 1 + below(9)}, {"Put", 1}}, {static_cast<std::uint32_t>(1 + below(9)), 0.5}};
    if (half()) w.fields = {{"key", "\"x\""}, {"value", "{\"deep\":[1,2,[]]}"}};
    return w;
  }

  void schedule() {
    for (std::uint64_t f = 0; f < s_.faults.size(); ++f)
      if (half()) s_.schedule.faults.push_back({f, {some()}});
    for (std::uint32_t p = 0; p < s_.processes.count; ++p) {
      ProcessSchedule& process = s_.schedule.processes.emplace_back();
      while (half()) process.at.push_back(moment());
      std::ranges::sort(process.at);
      if (half()) process.late.push_back({ProcessId{p}, 1 + below(1000), moment()});
      if (half()) process.late.push_back({ProcessId{p}, 1 + below(1000), {}});
      for (std::uint64_t f = 0; f < s_.faults.size(); ++f)
        if (half()) process.targets_known.emplace(f, moment());
      process.killed = half();
    }
  }

  Fault fault() {
    Fault f;
    f.at = moment();
    std::vector<std::function<void()>> kinds;
    for_each_fault_kind([&]<class F>() { kinds.push_back([&] { f.what = fault_of_kind<F>(); }); });
    kinds[below(kinds.size())]();
    if (about(f).lasts && half()) f.lasts = positive();
    return f;
  }
  template <class F> F fault_of_kind() {
    F f;
    F::fields([&]<class T>(std::string_view, T F::* field, const FieldRule& rule) {
      if (rule.required || rule.is_change || half()) draw(f.*field, rule);
    });
    return f;
  }
  void draw(Target& out, const FieldRule& rule) {
    out = rule.is_one_process || rule.is_known ? Target{std::vector{ProcessId{1}}} : target();
  }
  template <class E>
    requires std::is_enum_v<E>
  void draw(E& out, const FieldRule& rule) {
    out = static_cast<E>(rule.is_change + below(words_of<E>().size() - rule.is_change));
  }
  void draw(std::vector<Target>& groups, const FieldRule&) {
    if (half()) groups = {std::vector{ProcessId{0}}, std::vector{ProcessId{2}, ProcessId{1}}};
    else groups = {RandomTarget{2}, RoleTarget{"leader"}};
  }
  void draw(bool& out, const FieldRule& rule) { out = rule.is_change || half(); }
  void draw(std::string& out, const FieldRule&) { out = text(); }
  void draw(Duration& out, const FieldRule& rule) { out = rule.any_sign ? signed_duration() : positive(); }
  void draw(Probability& out, const FieldRule&) { out = probability(); }
  void draw(Distribution& out, const FieldRule&) { out = distribution(); }
  void draw(std::optional<std::int64_t>& out, const FieldRule&) { out = drift(); }
  void draw(LinkModel& out, const FieldRule&) { out = link(); }
  void draw(std::unsigned_integral auto& out, const FieldRule& rule) {
    out =
        static_cast<std::remove_reference_t<decltype(out)>>(rule.least + below(std::min<std::uint64_t>(rule.most, 20)));
  }

  Draws draws_;
  Scenario s_;
};

}  // namespace

Scenario random_scenario(std::uint64_t seed) { return Generator(seed).scenario(seed); }

}  // namespace faultline::test
