#include "faults/plan/swarm_plan.hpp"

#include "check/judge/judge.hpp"
#include "sim/process/declared.hpp"

namespace faultline::patterns {
namespace {

template <class F>
concept HitsSingleMessages = requires(F f) { f.type; };

/// Supplies the values with which a fault type draws one fault.
class DrawsForFault final : public FaultDraws {
 public:
  DrawsForFault(SwarmPlan& plan, Fault& fault) : plan_(plan), fault_(fault) {}
  std::uint64_t below(std::uint64_t n) override { return plan_.below(n); }
  std::uint32_t count_processes() const override { return plan_.size(); }
  Nodes processes(std::uint64_t at_most) override { return plan_.some_processes(at_most); }
  Target target(std::uint64_t at_most) override { return plan_.draw_target(at_most); }
  Duration unit() const override { return plan_.unit; }
  Duration lateness() override { return plan_.options.swarm ? plan_.draw_length() : plan_.part_of(plan_.unit / 2); }
  LinkModel lossy_link() override { return plan_.unreliable(); }
  void set_length(Duration length) override { fault_.lasts = std::min(length, *plan_.deadline - fault_.at); }
  std::string message_type() override {
    std::vector<const Type*> types;
    for (const Algorithm* algorithm : plan_.algorithms)
      types.insert(types.end(), algorithm->messages.begin(), algorithm->messages.end());
    return types.empty() ? "" : std::string(plan_.one_of(types)->name);
  }

 private:
  SwarmPlan& plan_;
  Fault& fault_;
};

}  // namespace

std::vector<DrawnKind> all_drawn_kinds() {
  std::vector<DrawnKind> all;
  for_each_fault_kind([&]<class F>() {
    if constexpr (requires { F::breaks; }) {
      const auto draw = [](FaultDraws& draws, Breaks broken) -> FaultKind { return F::draw(draws, broken); };
      const auto name = static_cast<std::uint64_t>(stream(F::about.name));
      for (Breaks breaks : F::breaks) all.push_back({breaks, &F::about, name, HitsSingleMessages<F>, draw});
    }
  });
  return all;
}

/// Each fault type is enabled in half of the swarms, unless the model lists its types. Faults of single messages occur
/// only in swarms.
void SwarmPlan::choose_swarm() {
  constexpr Odds crash_chain{1, 4}, leaving_clients{1, 4}, stale_lies{1, 4};
  kinds_ = all_drawn_kinds();
  std::erase_if(kinds_, [&](const DrawnKind& kind) {
    const Key key =
        Key(scenario.seed, stream("kinds of fault")).of(kind.name_hash, static_cast<std::uint64_t>(kind.breaks));
    bool is_off = options.swarm ? Choices(key).half() : kind.hits_single_messages;
    if (!model.only.empty()) is_off = !std::ranges::contains(model.only, kind.about->name);
    return kind.about->least_processes > size() || (is_off && kind.breaks != Breaks::Clients);
  });
  if (!options.swarm) return;
  Choices swarm(Key(scenario.seed, stream("swarm")));
  habits_ = swarm.bits();
  crashes_form_a_chain = swarm.chance(crash_chain);
  clients_leave = swarm.chance(leaving_clients) && port().usage == Usage::Sequential;
  theme = swarm.weighted<Theme>(
      {{1, Theme::AttackLeader, has_leader}, {2, Theme::ChangeLeaders, has_leader}, {5, Theme::Anything}});
  lies_are_stale = options.aimed && !options.without && is_for_liars(root()) && swarm.chance(stale_lies);
}

void SwarmPlan::set_process_count(std::uint32_t count) {
  scenario.processes.count = count;
  set_nodes(count - services);
}

void SwarmPlan::set_active(Duration span) {
  active = span;
  deadline = Time{active + unit};
}

/// Returns a random time for a fault, often shortly before or after a request or another fault.
Time SwarmPlan::draw_time() {
  const Time any{part_of(active)};
  const auto& works = scenario.workload;
  const auto& faults = scenario.faults;
  if ((works.empty() && faults.empty()) || !may(SwarmHabit::CloseInTime)) return any;
  Time to;
  if (faults.empty() || (!works.empty() && half())) to = one_of(works).first();
  else {
    const Fault& fault = one_of(faults);
    to = half() ? fault.at : fault.at + fault.lasts.value_or(Duration{});
  }
  const Duration apart = any_scale(unit, 8);
  return std::clamp(half() ? to + apart : to - apart, Time{}, Time{active});
}

/// Returns `otherwise`, or sometimes the time at which the process gets a request.
Time SwarmPlan::time_of_request(ProcessId p, Time otherwise) {
  for (const Work& work : scenario.workload)
    if ((work.by.empty() || work.by.front() == p) && half()) otherwise = work.first();
  return otherwise;
}

Nodes SwarmPlan::some_processes(std::uint64_t at_most) {
  if (!last_chosen_.empty() && may(SwarmHabit::SameProcesses)) {
    Nodes again = half() ? without(shuffled(nodes), last_chosen_) : last_chosen_;
    std::ranges::sort(again);
    if (!again.empty() && again.size() <= at_most) return again;
  }
  last_chosen_ = shuffled(nodes);
  last_chosen_.resize(between(1, at_most));
  std::ranges::sort(last_chosen_);
  return last_chosen_;
}

Target SwarmPlan::draw_target(std::uint64_t at_most) {
  return has_leader && may(SwarmHabit::Leader) ? current_leader() : Target(some_processes(at_most));
}

Distribution SwarmPlan::latency() {
  const Duration typical = part_of(longest_delay / 4);
  const std::vector<decltype(Distribution::shape)> shapes{Constant{typical}, Uniform{typical, longest_delay},
                                                          Exponential{typical}, LogNormal{typical, 1.0},
                                                          Pareto{typical, 1.5}};
  return {one_of(shapes), {}, longest_delay};
}

/// Links that lose, duplicate or delay messages. They lose less than a third, so that 15 tries are enough.
LinkModel SwarmPlan::unreliable() {
  LinkModel m;
  if (half()) m.loss = up_to(20);
  else {
    const Duration bad = std::max(part_of(unit / 8), Burst::shortest);
    m.burst = Burst{bad + part_of(unit), bad, 0, up_to(60)};
  }
  if (half()) m.duplication = up_to(30);
  if (half()) m.reordering = Reordering{up_to(30), constant(part_of(longest_delay))};
  return m;
}

/// Wrong clocks count as faults of timing, unless a leader relies on its clock.
std::vector<DrawnKind> SwarmPlan::kinds_that_break(Breaks assumption) const {
  std::vector<DrawnKind> kinds = kinds_;
  std::erase_if(kinds, [&](const DrawnKind& kind) {
    const bool is_clock =
        kind.breaks == Breaks::Clocks && assumption == Breaks::Timing && !stack_relies_on_clocks(*stack);
    return kind.breaks != assumption && !is_clock;
  });
  return kinds;
}

Fault SwarmPlan::draw_fault(const std::vector<DrawnKind>& nonempty) {
  const Time at = draw_time();
  Fault fault{at, draw_length_from(at), {}};
  DrawsForFault draws(*this, fault);
  const DrawnKind& kind = one_of(nonempty);
  fault.what = kind.draw(draws, kind.breaks);
  if (!about(fault).lasts) fault.lasts.reset();
  return fault;
}

HoldFault SwarmPlan::draw_held_message() {
  Fault fault;
  DrawsForFault draws(*this, fault);
  return HoldFault::draw_message(draws);
}

/// In some swarms the fault recurs at a constant interval.
void SwarmPlan::add_repeatedly(Fault fault) {
  add(fault);
  if (!may(SwarmHabit::Repetition)) return;
  const Duration apart = any_scale(4 * unit, 6);
  for (auto n = between(1, 8); n > 0 && fault.at + apart < Time{active}; --n) {
    fault.at += apart;
    add(fault);
  }
}

/// Limits the number of keys, so that requests often conflict. Has no effect on commands without a key.
void SwarmPlan::limit_keys(Work& work, std::uint32_t keys) const {
  const auto& mix = work.commands.mix;
  for (const CommandInfo* command : commands) {
    const bool is_drawn = mix.empty() ? !command->by_hand : mix.contains(short_name(*command->type));
    if (is_drawn && command->has_key) work.commands.space.keys = keys;
  }
}

}  // namespace faultline::patterns
