#include "faults/shrink.hpp"

#include <algorithm>
#include <set>
#include <stdexcept>

#include "check/expected.hpp"
#include "faults/campaign.hpp"
#include "faults/patterns/spared.hpp"
#include "faults/removals.hpp"
#include "faults/shrinking/scenario_parts.hpp"
#include "faults/shrinking/simpler_triggers.hpp"
#include "sim/scenario/deploy.hpp"
#include "sim/scenario/read.hpp"
#include "sim/scenario/write.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;
using RealClock = std::chrono::steady_clock;

class Shrinker {
 public:
  Shrinker(const Scenario& s, const Failure& failure, const ShrinkOptions& options)
      : best_(s),
        failure_(failure),
        options_(options) {
    best_.expect = expect_violation(deploy(s), failure.module, failure.check);
  }

  Shrunk run() {
    if (!keeps(best_)) throw std::invalid_argument("the scenario does not show " + name_of(failure_));
    Shrunk result;
    result.events_before = events_;
    write_out_plan();
    until_nothing_changes([&] {
      until_nothing_changes([&] {
        shorten_run();
        halve_times();
        remove_some(&Scenario::faults);
        remove_some(&Scenario::workload);
        remove_processes();
        remove_idle_time();
        simplify_setting();
        simplify_faults();
        replace_random_losses();
        round_all_times();
      });
      change_seed();
    });
    attempt_simpler([](Scenario& s) {  // a round number for the end of the run, even if it is a little later
      const Duration until = s.until.time_since_epoch(), near = rounded(until, 2);
      s.until = Time{near < until ? rounded(near + until / 20, 2) : near};
    });
    result.finished = !is_over();
    result.scenario = best_;
    result.failure = failure_;
    result.trials = trials_;
    result.events_after = events_;
    return result;
  }

 private:
  bool is_over() const {
    if (trials_ >= options_.most_trials) return true;
    return RealClock::now() - began_ > options_.time || (options_.stop && *options_.stop);
  }

  /// Repeats the pass. Ends if an earlier scenario comes back, because some changes undo each other.
  template <class Pass> void until_nothing_changes(const Pass& pass) {
    for (std::set<std::string> seen; seen.insert(to_json(best_)).second && !is_over();) pass();
  }

  static constexpr std::uint64_t any_number = ~std::uint64_t{0};
  /// Keeps the candidate if it has the same bug and no more than that many events. Returns whether it does.
  bool keeps(const Scenario& candidate, std::uint64_t most_events = any_number) {
    if (is_over() && trials_ > 0) return false;
    if (!still_spares(options_.spared, best_, candidate)) return false;
    ++trials_;
    Trial trial;
    try {
      trial =
          ends_process(failure_) ? try_in_worker(candidate) : try_scenario(candidate, {.liveness = failure_.liveness});
    } catch (const std::invalid_argument&) {  // it does not fit the protocol any more
      return false;
    } catch (const std::bad_alloc&) {  // the trial then has no failure, so a candidate is not kept
      if (trials_ == 1) throw;
    }
    auto same = std::ranges::find_if(trial.failures, [&](const Failure& f) { return f.is_like(failure_); });
    if (same == trial.failures.end() || trial.counts.events > most_events) return false;
    if (!std::holds_alternative<Scenario>(read_scenario(to_json(candidate), ""))) return false;
    failure_ = *same;
    events_ = trial.counts.events;
    best_ = candidate;
    if (options_.progress) options_.progress(best_, trials_);
    return true;
  }
  /// Tries the best scenario with a change. Returns false if the change has no effect.
  template <class Change> bool attempt(const Change& change, std::uint64_t most_events = any_number) {
    const auto candidate = changed(change);
    return candidate && keeps(*candidate, most_events);
  }
  template <class Change> std::optional<Scenario> changed(const Change& change) const {
    Scenario candidate = best_;
    change(candidate);
    mend_triggers(candidate.faults);
    return candidate == best_ ? std::nullopt : std::optional(std::move(candidate));
  }
  /// Makes the scenario plainer, but not if the run then has many more events.
  template <class Change> bool attempt_simpler(const Change& change) {
    return attempt(change, events_ + events_ / 10 + 5);
  }
  /// Tries other seeds. A removed line changes the messages, and so their random delays and losses.
  bool keeps_with_other_seed(Scenario candidate, std::uint64_t most_events = any_number) {
    constexpr std::uint64_t seeds = 20;
    for (candidate.seed = 1; candidate.seed <= seeds; ++candidate.seed)
      if (keeps(candidate, most_events)) return true;
    return false;
  }
  template <class Change> bool attempt_with_other_seed(const Change& change, std::uint64_t most_events = any_number) {
    const auto candidate = changed(change);
    return candidate && keeps_with_other_seed(*candidate, most_events);
  }

  /// Writes down the faults and requests that were drawn at random, so that single ones can be removed.
  void write_out_plan() {
    if (ends_process(failure_)) return;
    const Trial trial = try_scenario(best_, {.plan = true, .liveness = false});
    attempt([&](Scenario& s) { s.faults = with_event_targets(trial.plan, s.faults); });
    attempt([&](Scenario& s) { removals::erase_faults_without_effect(s, trial.had_effect); });
    attempt([&](Scenario& s) { s.workload = spelled_out(best_); });
  }

  template <class T> void remove_some(std::vector<T> Scenario::* list) {
    removals::try_parts(
        best_, list, [this] { return is_over(); }, [this](const auto& change) { this->attempt(change); });
  }
  void remove_processes() {
    const auto try_candidate = [this](const Scenario& smaller) {
      if (!keeps(smaller)) keeps_with_other_seed(smaller);
    };
    removals::try_processes(best_, [this] { return is_over(); }, try_candidate);
  }

  /// Changes that succeed only with another seed: without a line, a plainer network, three quarters of the time.
  void change_seed() {
    remove_with_other_seed(&Scenario::faults);
    remove_with_other_seed(&Scenario::workload);
    replace_parts();
    attempt_with_other_seed([](Scenario& s) { s.processes.step = {}; });
    attempt_with_other_seed([](Scenario& s) { s.network.base.reordering.reset(); });
    while (!is_over() && attempt_with_other_seed([](Scenario& s) {
      end_scenario_at(s, std::min(s.until, Time{rounded(s.until.time_since_epoch() / 4 * 3, 2)}));
    })) {}
  }
  template <class T> void remove_with_other_seed(std::vector<T> Scenario::* list) {
    const auto with_other_seed = [this](const auto& change) { this->attempt_with_other_seed(change); };
    removals::try_lines(best_, list, [this] { return is_over(); }, with_other_seed);
  }
  /// Takes another algorithm for a part, if the run then has far fewer events.
  void replace_parts() {
    const auto stack = deploy(best_).main();
    for (const auto& [port, layer] : stack->layers()) {
      if (layer.algorithm->name == best_.protocol.algorithm) continue;
      for (const Algorithm* other : catalog().providing(*layer.algorithm->port)) {
        // After a restart, an algorithm without stable storage would break the same property without any bug.
        if (may_recover(stack->root()) && other->about.model != Model::FailRecovery) continue;
        attempt_with_other_seed([&](Scenario& s) { s.protocol.uses[std::string(other->port->name)] = other->name; },
                                events_ / 4 * 3);
      }
    }
  }

  void simplify_setting() {
    attempt_simpler([](Scenario& s) { s.network.links.clear(); });
    remove_some_links();
    attempt_simpler([](Scenario& s) {
      s.network.between.clear();
      s.network.regions.clear();
    });
    simplify_link([](Scenario& s) -> LinkModel& { return s.network.base; });
    attempt_simpler([](Scenario& s) { s.network.uplink.reset(); });
    attempt_simpler([](Scenario& s) { s.network.base.latency.reset(); });
    for (auto typical : {1ms, 10ms, 5ms, 20ms, 50ms, 100ms})
      if (is_constant(best_.network.base.latency)) break;
      else attempt_simpler([&](Scenario& s) { s.network.base.latency = Distribution{Constant{typical}, {}, {}}; });
    attempt_simpler([](Scenario& s) { s.network.loopback = Distribution{Constant{}, {}, {}}; });
    attempt_simpler([](Scenario& s) { s.storage = {}; });
    attempt_simpler([](Scenario& s) { s.clocks.clear(); });
    attempt_simpler([](Scenario& s) { s.processes.step = {}; });
    attempt_simpler([](Scenario& s) { s.processes.groups.clear(); });
    const auto uses = best_.protocol.uses;
    for (const auto& [port, _] : uses) attempt_simpler([&](Scenario& s) { s.protocol.uses.erase(port); });
    const auto parameters = best_.protocol.parameters;
    for (const auto& [name, _] : parameters) attempt_simpler([&](Scenario& s) { s.protocol.parameters.erase(name); });
  }
  static bool is_constant(const std::optional<Distribution>& d) {
    return !d || std::holds_alternative<Constant>(d->shape);
  }
  void remove_some_links() {
    for (std::size_t i = best_.network.links.size(); i-- > 0;)
      attempt([&](Scenario& s) { s.network.links.erase(s.network.links.begin() + static_cast<std::ptrdiff_t>(i)); });
  }

  /// Replaces random losses by single lost messages, if there are few of them.
  void replace_random_losses() {
    if (ends_process(failure_)) return;
    const Scenario named = with_losses_named(best_), before = best_;
    if (named == best_ || named.faults.size() > 500 || !keeps(named)) return;
    remove_some(&Scenario::faults);
    constexpr std::size_t few = 4;
    if (best_.faults.size() > before.faults.size() + few) keeps(before);  // random losses are shorter to write
  }

  /// Removes random behaviour of a link, or makes it certain.
  template <class Of> void simplify_link(const Of& of) {
    attempt([&](Scenario& s) { of(s).loss.reset(); });
    attempt([&](Scenario& s) { of(s).burst.reset(); });
    attempt([&](Scenario& s) { of(s).duplication.reset(); });
    attempt([&](Scenario& s) { of(s).reordering.reset(); });
    attempt([&](Scenario& s) { of(s).corruption.reset(); });
    attempt([&](Scenario& s) { of(s).bandwidth.reset(); });
    attempt([&](Scenario& s) { of(s).fifo.reset(); });
    attempt([&](Scenario& s) {
      if (!of(s).loss && !of(s).burst) return;
      of(s).burst.reset();
      of(s).loss = 1;
    });
    attempt([&](Scenario& s) {
      if (of(s).duplication) of(s).duplication = 1;
    });
  }

  void simplify_faults() {
    for (std::size_t i = 0; i < best_.faults.size() && !is_over(); ++i) {
      if (std::holds_alternative<LinkFault>(best_.faults[i].what)) {
        attempt([i](Scenario& s) {  // a link that loses every message is a cut
          const auto link = std::get<LinkFault>(s.faults[i].what);
          s.faults[i].what = CutFault{link.from, link.to, link.both};
        });
      }
      if (std::holds_alternative<LinkFault>(best_.faults[i].what))
        simplify_link([i](Scenario& s) -> LinkModel& { return std::get<LinkFault>(s.faults[i].what).model; });
      for (const LieFault& simpler : simpler_lies(best_.faults[i]))
        if (attempt([&](Scenario& s) { s.faults[i].what = simpler; })) break;
      for (std::size_t field = 0; field < 16; ++field) attempt([&](Scenario& s) { leave_out(s.faults[i], field); });
      shrink_targets(i);
      shorten_fault(i);
      simplify_triggers(i);
    }
  }
  void simplify_triggers(std::size_t i) {
    const auto is_kept = [&](const Fault& simpler) { return attempt([&](Scenario& s) { s.faults[i] = simpler; }); };
    while (!is_over() && std::ranges::any_of(simpler_triggers(best_, i, !ends_process(failure_)), is_kept)) {}
  }
  /// Removes single processes from the targets of a fault.
  void shrink_targets(std::size_t i) {
    for (std::size_t which = 0;; ++which) {
      auto* list = find_target_list(best_.faults[i], which);
      if (!list) return;
      for (std::size_t p = list->size(); p-- > 0 && list->size() > 1;) {
        attempt([&](Scenario& s) {
          auto& members = *find_target_list(s.faults[i], which);
          members.erase(members.begin() + static_cast<std::ptrdiff_t>(p));
        });
        list = find_target_list(best_.faults[i], which);
      }
    }
  }
  void shorten_fault(std::size_t i) {
    if (!best_.faults[i].lasts) return;
    for (int tries = 0; tries < 12; ++tries)
      if (!attempt([i](Scenario& s) { s.faults[i].lasts = rounded(*s.faults[i].lasts / 2, 2); })) return;
  }

  /// Finds the earliest round time at which the run can end and still has its failure.
  void shorten_run() {
    std::vector<Time> round;
    for (Duration power = 1us; power < best_.until.time_since_epoch(); power *= 10)
      for (int step = 10; step < 100; ++step) round.push_back(Time{power * step / 10});
    while (!round.empty() && round.back() >= best_.until) round.pop_back();
    std::size_t low = 0, high = round.size();  // the run still has its failure if it ends at round[high] or later
    while (low < high && !is_over()) {
      const auto middle = (low + high) / 2;
      if (attempt([&](Scenario& s) { end_scenario_at(s, round[middle]); })) high = middle;
      else low = middle + 1;
    }
  }

  /// Removes idle time: moves everything after it forward by all of it, or by half of it, and so on.
  void remove_idle_time() {
    std::set<Time> moments;
    each_moment(best_, [&](Time t) { moments.insert(t); });
    Duration moved{};
    for (Time before{}; const Time moment : moments) {
      const Time at = moment - moved;
      const Duration idle = at - before;
      const bool is_seen = idle > at.time_since_epoch() / 1000;  // a shorter time is not worth a trial
      for (Duration by = idle; is_seen && by > idle / 10 && !is_over(); by = rounded(by / 2, 1)) {
        const auto move = [&](Time& t) {
          if (t >= at) t -= by;
        };
        if (!attempt([&](Scenario& s) { each_moment(s, move); })) continue;
        moved += by;
        break;
      }
      before = moment - moved;
    }
  }

  /// Halves all times, and then the times of single lines.
  void halve_times() {
    auto halve = [](Time& t) { t = Time{rounded(t.time_since_epoch() / 2, 2)}; };
    while (attempt([&](Scenario& s) { each_moment(s, halve); })) {}
    for (std::size_t i = 0; i < best_.faults.size(); ++i) attempt([&](Scenario& s) { halve(s.faults[i].at); });
    for (std::size_t i = 0; i < best_.workload.size(); ++i) attempt([&](Scenario& s) { halve(s.workload[i].first()); });
  }

  void round_all_times() {
    std::set<Time> moments;
    each_moment(best_, [&](Time t) { moments.insert(t); });
    moments.erase(best_.until);
    for (const Time moment : moments) round_moment(moment);
    for (std::size_t i = 0; i < best_.faults.size(); ++i) {
      round([i](Scenario& s) -> Time* { return &s.faults[i].at; });
      round([i](Scenario& s) -> Duration* { return s.faults[i].lasts ? &*s.faults[i].lasts : nullptr; });
    }
    attempt([](Scenario& s) { std::ranges::stable_sort(s.faults, {}, &Fault::at); });
    for (std::size_t i = 0; i < best_.workload.size(); ++i)
      round([i](Scenario& s) -> Time* { return &s.workload[i].first(); });
    round([](Scenario& s) -> Duration* {
      auto* constant = s.network.base.latency ? std::get_if<Constant>(&s.network.base.latency->shape) : nullptr;
      return constant ? &constant->value : nullptr;
    });
  }
  /// Rounds a time for all lines that begin at it.
  void round_moment(Time moment) {
    for (int digits = 1; digits <= 4 && !is_over(); ++digits) {
      const Time round{rounded(moment.time_since_epoch(), digits)};
      const auto move = [&](Time& t) {
        if (t == moment) t = round;
      };
      if (round == moment || attempt([&](Scenario& s) { each_moment(s, move); })) return;
    }
  }
  /// Rounds a value to as few digits as possible.
  template <class Of> void round(const Of& of) {
    for (int digits = 1; digits <= 4 && !is_over(); ++digits) {
      bool is_round = false;
      const bool kept = attempt([&](Scenario& s) {
        auto* value = of(s);
        if (!value) return void(is_round = true);
        using T = std::remove_pointer_t<decltype(value)>;
        const T before = *value;
        if constexpr (std::is_same_v<T, Time>) *value = Time{rounded(value->time_since_epoch(), digits)};
        else *value = rounded(*value, digits);
        is_round = *value == before;
      });
      if (kept || is_round) return;
    }
  }

  Scenario best_;
  Failure failure_;
  const ShrinkOptions& options_;
  const RealClock::time_point began_ = RealClock::now();
  std::uint64_t trials_ = 0, events_ = 0;
};

}  // namespace

Shrunk shrink(const Scenario& scenario, const Failure& failure, const ShrinkOptions& options) {
  return Shrinker(scenario, failure, options).run();
}

}  // namespace faultline
