// Draws a stack and a network for a random scenario.
#include <algorithm>
#include <set>
#include <stdexcept>

#include "check/judge.hpp"
#include "faults/generator.hpp"
#include "faults/services.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/process/declared.hpp"
#include "sim/scenario/deploy.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

/// The unit of time for a protocol: its slowest timer.
Duration unit_of(const Stack& stack) { return std::max<Duration>(slowest_timer(stack), 10ms); }

/// Has the stack this algorithm?
bool contains(const Layer& root, const Algorithm& algorithm) {
  const auto all = algorithms_of(root);
  return std::ranges::find(all, &algorithm) != all.end();
}

/// The algorithms to which clients can make requests: the algorithm itself, or, if it serves only other algorithms,
/// those that can use it.
std::vector<const Algorithm*> roots_for(const Algorithm& algorithm, bool directly) {
  if (algorithm.port->usage != Usage::Inner) return {&algorithm};
  std::set<const PortInfo*> leading{algorithm.port};  // ports whose algorithms may use it
  std::vector<const Algorithm*> roots;
  for (bool grown = !directly; std::exchange(grown, false);)
    for (const Algorithm* a : catalog().algorithms()) {
      const bool leads = std::ranges::any_of(a->parts, [&](const PartInfo& p) { return leading.contains(p.port); });
      if (leads && leading.insert(a->port).second) grown = true;
    }
  for (const Algorithm* a : catalog().algorithms())
    if (a->port->usage != Usage::Inner &&
        std::ranges::any_of(a->parts, [&](const PartInfo& p) { return leading.contains(p.port); }))
      roots.push_back(a);
  if (roots.empty() && directly) return roots_for(algorithm, false);
  if (roots.empty()) throw std::invalid_argument("no algorithm uses " + std::string(algorithm.port->name));
  return roots;
}

/// Does it build on links that repeat every message for ever?
bool is_noisy(const Algorithm& algorithm) {
  return std::ranges::any_of(algorithm.parts, [](const PartInfo& p) { return p.port->traits.repeats_for_ever; });
}

/// Chooses a random algorithm for each port that the algorithm needs, directly or through others. Noisy links are rare
/// below a log and below an algorithm for liars, because these send many messages: one of `rarely` draws keeps them.
void choose_parts(const Algorithm& algorithm, Draws& draws, std::map<std::string, std::string>& uses,
                  std::uint64_t rarely, bool is_busy = false) {
  is_busy = is_busy || algorithm.port->traits.sends_much || algorithm.about.model == Model::FailArbitrary;
  for (const PartInfo& part : algorithm.parts) {
    if (uses.contains(std::string(part.port->name))) continue;
    auto providing = catalog().providing(*part.port);
    std::erase_if(providing, [&](const Algorithm* below) { return !can_serve(*below, algorithm); });
    if (providing.empty()) throw std::invalid_argument("nothing provides " + std::string(part.port->name));
    const Algorithm* chosen = providing[draws.below(providing.size())];
    while (is_busy && is_noisy(*chosen) && draws.below(rarely) > 0) chosen = providing[draws.below(providing.size())];
    uses.emplace(part.port->name, chosen->name);
    choose_parts(*chosen, draws, uses, rarely, is_busy);
  }
}

}  // namespace

bool can_serve(const Algorithm& part, const Algorithm& user) {
  // If processes may lie, they believe only one writer, which is process 0. Algorithms that use registers have many.
  const bool has_fixed_writer =
      part.about.model == Model::FailArbitrary && std::ranges::any_of(part.port->request_infos, &RequestInfo::by_first);
  constexpr std::int64_t many = 1'000;  // processes, so that rounding hides no difference between two formulas
  const auto too_many = part.about.unfit_for_liars.at(many);
  const bool is_unfit =
      too_many && user.about.model == Model::FailArbitrary && user.about.liars.at(many).value_or(0) >= *too_many;
  // The Byzantine generals always wait for their last round, which takes most of a random run.
  const bool waits_for_rounds = part.about.model == Model::FailArbitrary && has(part.about.needs, Needs::Synchrony);
  return !has_fixed_writer && !is_unfit && !waits_for_rounds;
}

std::vector<const Algorithm*> algorithms_of(const Layer& layer) {
  std::vector<const Algorithm*> all{layer.algorithm};
  for (const Layer* part : layer.parts) {
    if (!part) continue;
    auto below = algorithms_of(*part);
    all.insert(all.end(), below.begin(), below.end());
  }
  return all;
}

Generator::Generator(const Algorithm& algorithm, std::uint64_t seed, const GenerateOptions& options)
    : key_(seed, stream("random scenario")),
      draws_(key_.of(algorithm.id)),
      options_(options) {
  s_.name = std::string(algorithm.name) + ", seed " + std::to_string(seed);
  if (options_.without) s_.name += ", without " + std::string(name_of(*options_.without));
  s_.seed = seed;
  choose_stack(algorithm);
  const auto range = options_.most - options_.fewest + 1;
  s_.processes.count = static_cast<std::uint32_t>(options_.fewest + std::min(below(range), below(range)));
  std::uint32_t enough = 4;  // many algorithms tolerate one faulty process only if N > 3, and some need even more
  const Layer& root = stack_->root();
  while (enough < options_.most && tolerated_by(root, enough) == 0 && tolerated_by(root, options_.most) > 0) ++enough;
  const bool needs_more = is_for_liars(root) || (tolerated_by(root, enough - 1) == 0 && tolerated_by(root, enough) > 0);
  if (needs_more && s_.processes.count < enough && options_.most >= enough)
    s_.processes.count = enough + static_cast<std::uint32_t>(below(options_.most - enough + 1));
  if (options_.aimed && is_for_liars(root)) use_few_processes(enough);
  unit_ = unit_of(*stack_);
  active_ = 4 * unit_;
  s_.until = Time{20 * unit_};
  analyze_stack();
  if (options_.swarm || options_.priorities) choose_length();
  if (swarm_.theme == Theme::ChangeLeaders)
    s_.processes.count = std::min(std::max(s_.processes.count, 3u), options_.most);
  if (options_.swarm) choose_parameters();
  if (options_.aimed && is_for_liars(stack_->root())) keep_delays_below_timers();
}

Generator::Generator(Scenario base, std::uint64_t seed, const GenerateOptions& options)
    : key_(seed, stream("random faults")),
      draws_(key_),
      options_(options),
      s_(std::move(base)),
      services_(count_services(deploy(s_), s_.processes.count)),
      stack_(deploy(s_).main()) {
  s_.seed = seed;
  unit_ = std::max<Duration>(s_.until.time_since_epoch() / 20, 1us);
  active_ = 4 * unit_;
  analyze_stack();
}

bool is_brief(const Scenario& s) {
  const auto stack = deploy(s).main();
  return s.until < Time{20 * unit_of(*stack)};
}

/// Finds out which faults the stack tolerates, and how long its messages may take.
void Generator::analyze_stack() {
  chaos_ = allowed_in(stack_->root());
  if (options_.custom) chaos_ = {options_.custom->late, options_.custom->lost, true};
  longest_delay_ = chaos_.late ? unit_ / 4 : bound();
  has_leader_ = std::ranges::any_of(algorithms_of(stack_->root()), [&](const Algorithm* algorithm) {
    const bool is_spared = algorithm->about.has_leader_only_if_aimed && !options_.aimed;
    return algorithm->port->traits.has_leader || (algorithm->hooks.leader && !is_spared);
  });
  choose_swarm();
}

/// A quarter of the runs last long after the last fault, so that liveness can be judged. The others are judged only for
/// safety, which takes a fraction of the time. Messages take as long as the protocol tolerates, or much less.
void Generator::choose_length() {
  brief_ = below(4) > 0;
  if (brief_) {
    const bool needs_many_terms = swarm_.theme == Theme::AttackLeader || (swarm_.lies_are_stale && has_leader_);
    active_ = needs_many_terms ? 8 * unit_ : shortened(8 * unit_, swarm_.theme == Theme::ChangeLeaders ? 2 : 4);
    s_.until = Time{active_ + unit_};
  }
  if (chaos_.late) longest_delay_ = brief_ ? shortened(unit_, 6) : shortened(longest_delay_, 4);
}
/// Takes the unit of time from the protocol of a given scenario, and the time of faults from its faults.
void Generator::take_length() {
  unit_ = std::min(unit_of(*stack_), s_.until.time_since_epoch() / 2);
  if (chaos_.late) longest_delay_ = unit_ / 4;
  for (const Fault& f : s_.faults) active_ = std::max(active_, f.at.time_since_epoch());
}
/// Returns a random time for a fault, often shortly before or after a request or another fault.
Time Generator::draw_close_time() {
  const Time any{part_of(active_)};
  const auto& works = s_.workload;
  const auto& faults = s_.faults;
  if ((works.empty() && faults.empty()) || !may(Habit::CloseInTime)) return any;
  Time to;
  if (faults.empty() || (!works.empty() && half())) to = works[below(works.size())].first();
  else {
    const Fault& fault = faults[below(faults.size())];
    to = half() ? fault.at : fault.at + fault.lasts.value_or(Duration{});
  }
  const Duration apart = part_of(shortened(unit_, 8));
  return std::clamp(half() ? to + apart : to - apart, Time{}, Time{active_});
}

std::vector<ProcessId> Generator::shuffled_processes() {
  std::vector<ProcessId> all;
  for (std::uint32_t p = 0; p < count_targets(); ++p) all.push_back(ProcessId{p});
  for (std::size_t i = all.size(); i > 1; --i) std::swap(all[i - 1], all[below(i)]);
  return all;
}
std::vector<ProcessId> Generator::some_processes(std::uint64_t at_most) {
  if (!last_chosen_.empty() && may(Habit::SameProcesses)) {
    auto again = last_chosen_;
    if (half()) {  // all other processes
      again = shuffled_processes();
      std::erase_if(again, [&](ProcessId p) { return std::ranges::count(last_chosen_, p) > 0; });
      std::ranges::sort(again);
    }
    if (!again.empty() && again.size() <= at_most) return again;
  }
  auto chosen = shuffled_processes();
  chosen.resize(1 + below(at_most));
  std::ranges::sort(chosen);
  last_chosen_ = chosen;
  return chosen;
}

void Generator::choose_stack(const Algorithm& algorithm) {
  std::vector<ChoiceProblem> problems;
  const bool inner = algorithm.port->usage == Usage::Inner;
  const auto roots = roots_for(algorithm, options_.swarm && inner && half());
  const std::uint64_t rarely = options_.aimed ? 512 : 16;         // a run on noisy links has 30 times as many messages
  for (int attempt = 0; attempt < 1'000 && !stack_; ++attempt) {  // some choices are circular
    const Algorithm& root = inner ? *roots[below(roots.size())] : algorithm;
    s_.protocol = {};
    s_.protocol.algorithm = root.name;
    if (inner) {
      s_.protocol.uses.emplace(algorithm.port->name, algorithm.name);
      if (any_parts()) choose_parts(algorithm, draws_, s_.protocol.uses, rarely);
    }
    if (any_parts()) choose_parts(root, draws_, s_.protocol.uses, rarely);
    problems.clear();
    stack_ = Stack::make({s_.protocol.algorithm, s_.protocol.uses, {}}, problems);
    if (!problems.empty() || !contains(stack_->root(), algorithm)) stack_.reset();
    else if (options_.without && !rests_on(stack_->root(), *options_.without)) stack_.reset();
  }
  if (!stack_)
    throw std::invalid_argument(std::string(algorithm.name) + ": no stack has it" +
                                (problems.empty() ? "" : ": " + problems.front().message));
}
/// Gives the parameters values that their algorithms have declared as worth trying.
void Generator::choose_parameters() {
  auto& parameters = s_.protocol.parameters;
  for (const Algorithm* algorithm : algorithms_of(stack_->root())) {
    for (const ParameterTraits& traits : traits_of_parameters(*algorithm)) {
      if (traits.is_only_for_liars && algorithm->about.model != Model::FailArbitrary) continue;
      const std::string name = std::string(algorithm->name) + "." + std::string(traits.name);
      if (!traits.tries.empty()) {
        const std::string_view value = *(traits.tries.begin() + below(traits.tries.size()));
        if (!value.empty()) parameters[name] = tried_value_as_json(value);
      } else if (traits.role == ParameterRole::Group && below(8) == 0) {
        parameters[name] = json::encode(some_processes(s_.processes.count));
      }
      if (traits.is_never_for_liars && is_for_liars(stack_->root())) parameters.erase(name);
    }
  }
  stack_ = Stack::make({s_.protocol.algorithm, s_.protocol.uses, parameters});
}
/// May the ports below have any algorithms? If an assumption is broken, they have the default ones, because the
/// predictions of theory.cpp are for these. The exception is `Stop`: links that lose their numbers in a crash may hide
/// that the algorithm above them has lost its state.
bool Generator::any_parts() const { return !options_.without || *options_.without == Assumption::Stop; }

/// The longest delay with which the failure detectors of the stack make no mistakes.
Duration Generator::bound() const { return Simulator(s_, stack_).synchrony_bound().value_or(unit_ / 4); }

Distribution Generator::latency() {
  const Duration typical = part_of(longest_delay_ / 4);
  Distribution d;
  switch (below(5)) {
    case 0:
      d.shape = Constant{typical};
      break;
    case 1:
      d.shape = Uniform{typical, longest_delay_};
      break;
    case 2:
      d.shape = Exponential{typical};
      break;
    case 3:
      d.shape = LogNormal{typical, 1.0};
      break;
    default:
      d.shape = Pareto{typical, 1.5};
  }
  d.maximum = longest_delay_;
  return d;
}
/// Links that lose, duplicate or delay messages. They lose less than a third, so that 15 tries are enough.
LinkModel Generator::unreliable() {
  LinkModel m;
  if (half()) m.loss = up_to(20);
  else {
    const Duration bad = std::max(part_of(unit_ / 8), Burst::shortest);
    m.burst = Burst{bad + part_of(unit_), bad, 0, up_to(60)};
  }
  if (half()) m.duplication = up_to(30);
  if (half()) m.reordering = Reordering{up_to(30), {Constant{part_of(longest_delay_)}, {}, {}}};
  return m;
}
void Generator::network() {
  const bool may_lose = chaos_.lost && is_allowed({{}, {}, LinkFault{}}, options_);
  if (may_lose && (!chaos_.ends || brief_) && half()) s_.network.base = unreliable();
  s_.network.base.latency = latency();
  if (below(4) == 0) s_.network.loopback = {Constant{part_of(longest_delay_ / 4)}, {}, {}};
  if (chaos_.late && below(4) == 0) s_.processes.step = part_of(unit_ / 5000);
}

bool Generator::recovers() const {
  if (options_.custom) return options_.custom->restarts;
  return may_recover(stack_->root());
}

}  // namespace faultline
