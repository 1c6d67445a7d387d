// Draws the faults of a random scenario. They are inside the system model of the stack, or break one assumption of it.
#include <algorithm>
#include <set>

#include "check/judge.hpp"
#include "faults/generator.hpp"
#include "faults/patterns/spared.hpp"
#include "faults/shrinking/simpler_triggers.hpp"
#include "sim/process/declared.hpp"

namespace faultline {
using namespace std::chrono_literals;

Scenario Generator::scenario() {
  if (options_.priorities) choose_priorities();
  else network();
  workload();
  return with_faults();
}

Scenario Generator::with_faults() {
  const auto given = std::ssize(s_.faults);
  if (is_for_liars(stack_->root()) && !options_.without && is_allowed({{}, {}, LieFault{}}, options_)) {
    // Links tolerate any number of liars, but say nothing about their messages.
    const auto members = s_.processes.members(), tolerated = liars_tolerated_by(stack_->root(), members);
    const auto most = tolerated + 1 == members ? members / 3 : tolerated;
    choose_liars(below(4) == 0 ? static_cast<std::uint32_t>(below(most + 1)) : most);
  }
  if (swarm_.theme == Theme::ChangeLeaders) change_leaders();
  if (swarm_.theme == Theme::AttackLeader) attack_leaders();
  else if ((swarm_.theme == Theme::Anything && !swarm_.lies_are_stale) || below(4) == 0) {
    add_crashes();
    if (chaos_.late) add_faults(Breaks::Timing);
    if (chaos_.lost) add_faults(Breaks::Links);
    if (swarm_.clients_leave)
      for (auto n = 1 + below(3); n > 0; --n) add(draw_fault(kinds_that_break(Breaks::Clients)));
  }
  if (options_.without) break_assumption(*options_.without);
  add_lies();
  const auto is_forbidden = [&](const Fault& fault) { return !is_allowed(fault, options_); };
  s_.faults.erase(std::remove_if(s_.faults.begin() + given, s_.faults.end(), is_forbidden), s_.faults.end());
  std::ranges::stable_sort(s_.faults, {}, &Fault::at);
  return s_;
}

// ---- swarms: the seed chooses the kinds of fault

template <class F>
concept HitsSingleMessages = requires(F f) { f.type; };

std::vector<Generator::DrawnKind> Generator::all_drawn_kinds() {
  std::vector<DrawnKind> all;
  for_each_fault_kind([&]<class F>() {
    if constexpr (requires { F::breaks; }) {
      const auto draw = [](FaultDraws& draws, Breaks broken) -> decltype(Fault::what) {
        return F::draw(draws, broken);
      };
      const auto name = static_cast<std::uint64_t>(stream(F::about.name));
      for (Breaks breaks : F::breaks)
        all.push_back({breaks, name, F::about.least_processes, HitsSingleMessages<F>, draw, F::about.name});
    }
  });
  return all;
}

/// Each kind of fault is on in half of the swarms, whether the other kinds are on or off. Faults of single messages
/// occur only in swarms. If the model names its kinds, these are always on.
void Generator::choose_swarm() {
  swarm_.kinds = all_drawn_kinds();
  std::erase_if(swarm_.kinds, [&](const DrawnKind& kind) {
    const Key key = Key(s_.seed, stream("kinds of fault")).of(kind.name, static_cast<std::uint64_t>(kind.breaks));
    bool is_off = options_.swarm ? Draws(key).below(2) == 0 : kind.is_of_messages;
    if (options_.custom && !options_.custom->only.empty())
      is_off = std::ranges::count(options_.custom->only, kind.word) == 0;
    return kind.least_processes > count_targets() || (is_off && kind.breaks != Breaks::Clients);
  });
  if (!options_.swarm) return;
  Draws draws(Key(s_.seed, stream("swarm")));
  swarm_.habits = draws.next();
  swarm_.crashes_form_a_chain = draws.below(4) == 0;
  swarm_.clients_leave = draws.below(4) == 0 && stack_->root().algorithm->port->usage == Usage::Sequential;
  const auto theme = draws.below(8);
  if (has_leader_ && theme == 0) swarm_.theme = Theme::AttackLeader;
  if (has_leader_ && (theme == 1 || theme == 2)) swarm_.theme = Theme::ChangeLeaders;
  swarm_.lies_are_stale = options_.aimed && !options_.without && is_for_liars(stack_->root()) && draws.below(4) == 0;
}

/// Wrong clocks count as faults of timing, unless a leader relies on its clock.
std::vector<Generator::DrawnKind> Generator::kinds_that_break(Breaks assumption) const {
  std::vector<DrawnKind> kinds = swarm_.kinds;
  std::erase_if(kinds, [&](const DrawnKind& kind) {
    const bool is_clock =
        kind.breaks == Breaks::Clocks && assumption == Breaks::Timing && !stack_relies_on_clocks(*stack_);
    return kind.breaks != assumption && !is_clock;
  });
  return kinds;
}
std::uint64_t Generator::draw_count(const std::vector<DrawnKind>& kinds) {
  if (kinds.empty()) return 0;
  return below(options_.swarm ? shortened_count(16) + 1 : 4);  // usually few, but in some swarms many
}

/// Draws some processes, or sometimes the process that leads when the fault begins.
Target Generator::draw_target(std::uint64_t at_most) {
  if (has_leader_ && may(Habit::Leader)) return RoleTarget{"leader"};
  return some_processes(at_most);
}

/// Adds the fault. In some swarms it comes again several times, with the same time between them.
void Generator::add(Fault f) {
  s_.faults.push_back(f);
  if (!may(Habit::Repetition)) return;
  const Duration apart = part_of(shortened(4 * unit_, 6));
  for (auto n = 1 + below(8); n > 0 && f.at + apart < Time{active_}; --n) {
    f.at += apart;
    if (f.lasts) f.lasts = std::min(*f.lasts, Time{active_ + unit_} - f.at);
    s_.faults.push_back(f);
  }
}

// ---- inside the model

/// Does the client of that process make the first request of the line?
static bool is_first(const Work& work, ProcessId p) { return work.by.empty() || work.by.front() == p; }

/// Returns `otherwise`, or sometimes the time at which the process gets a request.
Time Generator::time_of_request(ProcessId p, Time otherwise) {
  for (const Work& work : s_.workload)
    if (is_first(work, p) && half()) otherwise = work.first();
  return otherwise;
}
/// Crashes a process at a random time, often while it sends messages.
void Generator::crash(ProcessId p) {
  const Time at = draw_time();
  if (below(3) == 0) return s_.faults.push_back({at, {}, CrashFault{std::vector{p}}});
  const Time then = time_of_request(p, at);
  const Duration last = draw_last_moments();
  crash_while_sending(p, then, last, some_processes(count_targets()));
}
/// Crashes a process while it sends messages. Messages that it sends between `at` and its crash do not reach the
/// processes `unreached`. Returns the time of the crash.
Time Generator::crash_while_sending(ProcessId p, Time at, Duration last_moments, std::vector<ProcessId> unreached) {
  LinkModel nothing;
  nothing.loss = 1;
  s_.faults.push_back({at, last_moments, LinkFault{std::vector{p}, std::move(unreached), nothing, false}});
  at += last_moments;
  s_.faults.push_back({at, {}, CrashFault{std::vector{p}}});
  return at;
}
/// Each process crashes while it sends, and its last messages reach only the next process of the chain. The last
/// process does not crash. The proof that consensus with f crashes needs f + 1 rounds uses such chains.
void Generator::crash_in_chain(std::vector<ProcessId> links) {
  Time at = time_of_request(links.front(), draw_time());
  for (std::size_t i = 0; i + 1 < links.size() && at <= Time{active_}; ++i) {
    std::vector<ProcessId> unreached;
    for (std::uint32_t p = 0; p < count_targets(); ++p)
      if (ProcessId{p} != links[i] && ProcessId{p} != links[i + 1]) unreached.push_back(ProcessId{p});
    // The later processes act only when the message has arrived.
    const Duration last = i == 0 ? draw_last_moments() : part_of(longest_delay_);
    at = crash_while_sending(links[i], at, last, std::move(unreached)) + part_of(2 * unit_);
  }
}

void Generator::add_crashes() {
  std::set<ProcessId> faulty;  // the processes that already crash in the given scenario
  for (const Fault& f : s_.faults)
    if (auto* crash = std::get_if<CrashFault>(&f.what))
      if (auto* named = std::get_if<std::vector<ProcessId>>(&crash->target))
        faulty.insert(named->begin(), named->end());
  faulty.insert(liars_.begin(), liars_.end());
  const auto most = options_.custom ? std::min(options_.custom->crashes, count_targets())
                                    : tolerated_by(stack_->root(), std::min(count_targets(), s_.processes.members()));
  auto count = faulty.size() >= most ? 0 : below(most - faulty.size() + 1);
  if (!has(Habit::CrashForGood)) count = 0;
  // If a service stops while one process is down, such a run has little to judge.
  if (stack_->root().algorithm->port->traits.needs_all_up && !options_.swarm && below(4) > 0) count = 0;
  auto victims = shuffled_processes();
  std::erase_if(victims, [&](ProcessId p) { return faulty.contains(p) || is_spared_by_model(p, options_); });
  std::vector<ProcessId> crashing, others;  // if a process may not crash, the next one may crash instead
  for (ProcessId p : victims) {
    const bool is_wanted = crashing.size() < count && faulty.insert(p).second;
    const bool may_crash = is_wanted && may_be_faulty(faulty);
    if (is_wanted && !may_crash) faulty.erase(p);
    (may_crash ? crashing : others).push_back(p);
  }
  count = crashing.size();
  victims = std::move(crashing);
  victims.insert(victims.end(), others.begin(), others.end());
  if (swarm_.crashes_form_a_chain && count > 1 && count < victims.size()) {
    victims.resize(count + 1);  // the last process of the chain does not crash
    crash_in_chain(victims);
  } else {
    victims.resize(count);
    for (ProcessId p : victims) crash(p);
  }
  if (!recovers()) return;
  auto restarts = below(options_.swarm ? shortened_count(32) : 4);
  if (!has(Habit::CrashAndRestart)) restarts = 0;
  for (auto n = restarts; n > 0; --n) {  // any number of processes may be down at a time, because they restart
    Fault crash = draw_fault_times();
    crash.what = CrashFault{draw_target(count_targets())};
    add(crash);
  }
  if (half()) s_.storage.write = {Constant{part_of(unit_ / 1000)}, {}, {}};
  if (half()) s_.storage.flush = {Constant{part_of(unit_ / 200)}, {}, {}};
}

/// Draws the values that a kind of fault needs for one random fault.
class Generator::DrawsForFault final : public FaultDraws {
 public:
  DrawsForFault(Generator& generator, Fault& fault) : generator_(generator), fault_(fault) {}
  std::uint64_t below(std::uint64_t n) override { return generator_.below(n); }
  std::uint32_t count_processes() const override { return generator_.count_targets(); }
  std::vector<ProcessId> processes(std::uint64_t at_most) override { return generator_.some_processes(at_most); }
  Target target(std::uint64_t at_most) override { return generator_.draw_target(at_most); }
  Duration unit() const override { return generator_.unit_; }
  Duration lateness() override {
    return generator_.options_.swarm ? generator_.draw_length() : generator_.part_of(generator_.unit_ / 2);
  }
  std::string message_type() override { return generator_.draw_message_type(); }
  LinkModel lossy_link() override { return generator_.unreliable(); }
  void set_length(Duration length) override {
    fault_.lasts = std::min(length, Time{generator_.active_ + generator_.unit_} - fault_.at);
  }

 private:
  Generator& generator_;
  Fault& fault_;
};

/// Draws a fault of one of these kinds. There must be at least one.
Fault Generator::draw_fault(const std::vector<DrawnKind>& kinds) {
  Fault fault = draw_fault_times();
  DrawsForFault draws(*this, fault);
  const DrawnKind& kind = kinds[below(kinds.size())];
  fault.what = kind.draw(draws, kind.breaks);
  if (!about(fault).lasts) fault.lasts.reset();
  return fault;
}
void Generator::add_faults(Breaks assumption) {
  const auto kinds = kinds_that_break(assumption);
  for (auto n = draw_count(kinds); n > 0; --n) add(draw_fault(kinds));
}
HoldFault Generator::draw_held_message() {
  Fault fault;
  DrawsForFault draws(*this, fault);
  return HoldFault::draw_message(draws);
}

/// Gives each process a priority, which is the latency of the messages that it sends. A few times, one process becomes
/// the slowest for a while. Few such changes are enough to reach most bugs (Burckhardt et al., ASPLOS 2010).
void Generator::choose_priorities() {
  s_.network.base.latency = Distribution{Constant{longest_delay_ / 64}, {}, {}};
  for (std::int64_t rank = 1; ProcessId p : shuffled_processes()) {
    LinkModel model;
    model.latency = Distribution{Constant{longest_delay_ / 64 * rank++}, {}, {}};
    s_.network.links.push_back({{p}, {}, model, false});
  }
  for (auto changes = below(4); changes > 0; --changes) {
    LinkModel behind;
    behind.latency = Distribution{Constant{longest_delay_}, {}, {}};
    s_.faults.push_back({draw_time(), part_of(unit_), LinkFault{std::vector{any_process()}, {}, behind, half()}});
  }
}

// ---- one small change

/// Returns the faults that must change together: a crash, and the link fault of crash_while_sending().
std::vector<std::size_t> Generator::linked_faults(std::size_t i) const {
  std::vector<std::size_t> all{i};
  const auto belongs = [&](const Fault& link, const Fault& crash) {
    const auto* l = std::get_if<LinkFault>(&link.what);
    const auto* c = std::get_if<CrashFault>(&crash.what);
    return l && c && l->from == c->target && link.at + link.lasts.value_or(Duration{}) == crash.at;
  };
  for (std::size_t j = 0; j < s_.faults.size(); ++j)
    if (belongs(s_.faults[i], s_.faults[j]) || belongs(s_.faults[j], s_.faults[i])) all.push_back(j);
  return all;
}

void Generator::change_a_fault() {
  if (s_.faults.empty()) return;
  const auto all = linked_faults(below(s_.faults.size()));
  switch (below(4)) {
    case 0:  // remove it
      for (std::size_t i : all) s_.faults[i].at = Time::max();
      std::erase_if(s_.faults, [](const Fault& f) { return f.at == Time::max(); });
      break;
    case 1:  // change its length
      if (all.size() == 1 && s_.faults[all[0]].lasts) s_.faults[all[0]].lasts = draw_length_from(s_.faults[all[0]].at);
      break;
    default: {  // move it to another time, or to the time of a request
      Time to = draw_time();
      if (half() && !s_.workload.empty()) {
        const Work& work = s_.workload[below(s_.workload.size())];
        to = std::min(work.first(), Time{active_});
      }
      const Duration by = to - s_.faults[all.front()].at;
      for (std::size_t i : all) {
        Fault& f = s_.faults[i];
        f.at = std::max(Time{}, f.at + by);
        if (f.lasts && all.size() == 1) f.lasts = std::min(*f.lasts, Time{active_ + unit_} - f.at);
      }
    }
  }
}

Scenario Generator::changed(std::uint64_t change) {
  draws_ = Draws(key_.of(change));
  take_length();
  const auto late = kinds_that_break(Breaks::Timing), lost = kinds_that_break(Breaks::Links);
  switch (below(6)) {
    case 0:
      s_.seed = draws_.next();
      break;
    case 1:
      if (!s_.workload.empty()) {
        Work& work = s_.workload[below(s_.workload.size())];
        work.first() = draw_time();
      }
      break;
    case 2:
      if (chaos_.lost && !lost.empty() && half()) s_.faults.push_back(draw_fault(lost));
      else if (chaos_.late && !late.empty()) s_.faults.push_back(draw_fault(late));
      else s_.network.base.latency = latency();
      break;
    default:
      change_a_fault();
      mend_triggers(s_.faults);
  }
  std::ranges::stable_sort(s_.faults, {}, &Fault::at);
  return s_;
}

// ---- outside the model
void Generator::break_assumption(Assumption assumption) {
  switch (assumption) {
    case Assumption::Faults:
      return crash_too_many();
    case Assumption::Synchrony:
      return stall();
    case Assumption::Gst:
      return s_.faults.push_back({draw_time(), {}, PartitionFault{{some_processes(count_targets() - 1)}}});
    case Assumption::Links:
      return s_.faults.push_back(
          {draw_time(), {}, CutFault{some_processes(count_targets()), some_processes(count_targets()), half()}});
    case Assumption::Lossless:
      s_.network.base.loss = up_to(30);
      s_.network.base.duplication = up_to(30);
      return;
    case Assumption::Stop:
      return restart_without_state(false);
    case Assumption::Storage:
      return restart_without_state(true);
    case Assumption::Honesty:
      return choose_liars(liars_tolerated_by(stack_->root(), s_.processes.count) + 1);
  }
}
void Generator::crash_too_many() {
  auto victims = shuffled_processes();
  victims.resize(tolerated_by(stack_->root(), count_targets()) + 1);
  for (ProcessId p : victims) s_.faults.push_back({draw_time(), {}, CrashFault{std::vector{p}}});
}
void Generator::stall() {
  for (auto n = 1 + below(3); n > 0; --n) {
    Fault f{draw_time(), part_of(3 * unit_), PauseFault{std::vector{any_process()}}};
    if (half()) {
      LinkModel slow;
      slow.latency = Distribution{Uniform{unit_ / 2, 3 * unit_}, {}, {}};
      f.what = LinkFault{some_processes(count_targets()), some_processes(count_targets()), slow, half()};
    }
    s_.faults.push_back(f);
  }
}
/// Crashes and restarts processes that then have lost their state. The lost state matters most while messages about it
/// are on their way. So the crashes are often soon after a request, and short.
void Generator::restart_without_state(bool has_empty_disk) {
  for (auto n = 1 + below(4); n > 0; --n) {
    auto at = draw_time();
    if (!s_.workload.empty() && half()) {
      const Work& work = s_.workload[below(s_.workload.size())];
      at = std::min(work.first() + part_of(4 * longest_delay_), Time{4 * unit_});
    }
    const auto who = some_processes(count_targets());
    s_.faults.push_back({at, part_of(half() ? longest_delay_ : unit_), CrashFault{who}});
    if (has_empty_disk) s_.faults.push_back({at, {}, DiskFault{who, 1, false, 0, 0, true}});
  }
}

}  // namespace faultline
