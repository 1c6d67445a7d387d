// Draws a stack and a network for a random scenario.
#include "faults/patterns/patterns.hpp"

#include <algorithm>
#include <set>
#include <stdexcept>

#include "check/judge/judge.hpp"
#include "faults/generate/generate.hpp"
#include "faults/services.hpp"
#include "sim/engine/simulator.hpp"
#include "sim/process/declared.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {
using namespace std::chrono_literals;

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
  std::vector<const Algorithm*> roots, users = catalog().algorithms();
  // Such a reduction would make every user of its port a candidate, although none of them can contain it.
  std::erase_if(users, [](const Algorithm* a) { return a->about.is_only_outermost; });
  for (bool grown = !directly; std::exchange(grown, false);)
    for (const Algorithm* a : users) {
      const bool leads = std::ranges::any_of(a->parts, [&](const PartInfo& p) { return leading.contains(p.port); });
      if (leads && leading.insert(a->port).second) grown = true;
    }
  for (const Algorithm* a : users)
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
void choose_parts(const Algorithm& algorithm, patterns::Choices& draws, std::map<std::string, std::string>& uses,
                  std::uint64_t rarely, bool is_busy = false) {
  is_busy = is_busy || algorithm.port->traits.sends_much || algorithm.about.model == Model::FailArbitrary;
  for (const PartInfo& part : algorithm.parts) {
    if (uses.contains(std::string(part.port->name))) continue;
    auto providing = catalog().providing(*part.port);
    std::erase_if(providing, [&](const Algorithm* below) { return !can_serve(*below, algorithm); });
    if (providing.empty()) throw std::invalid_argument("nothing provides " + std::string(part.port->name));
    const Algorithm* chosen = draws.one_of(providing);
    while (is_busy && is_noisy(*chosen) && draws.below(rarely) > 0) chosen = draws.one_of(providing);
    uses.emplace(part.port->name, chosen->name);
    choose_parts(*chosen, draws, uses, rarely, is_busy);
  }
}

}  // namespace

bool is_brief(const Scenario& s) {
  const auto stack = deploy(s).main();
  return s.until < Time{20 * patterns::unit_of(*stack)};
}

namespace patterns {
namespace {

/// Finds out which faults the stack tolerates, and how long its messages may take.
void analyze_stack(SwarmPlan& plan) {
  plan.set_active(4 * plan.unit);
  plan.longest_delay = plan.unit / 4;
  // The longest delay with which the failure detectors of the stack make no mistakes.
  if (!plan.model.late)
    plan.longest_delay = Simulator(plan.scenario, plan.stack).synchrony_bound().value_or(plan.unit / 4);
  plan.has_leader = std::ranges::any_of(plan.algorithms, [&](const Algorithm* algorithm) {
    const bool is_spared = algorithm->about.has_leader_only_if_aimed && !plan.options.aimed;
    return algorithm->port->traits.has_leader || (algorithm->hooks.leader && !is_spared);
  });
  plan.choose_swarm();
}

/// A quarter of the runs last long after the last fault, so that liveness can be judged. The others are judged only for
/// safety, which takes a fraction of the time. Messages take as long as the protocol tolerates, or much less.
void choose_length(SwarmPlan& plan) {
  constexpr Odds checks_liveness{1, 4};
  plan.brief = !plan.chance(checks_liveness);
  if (plan.brief) {
    const bool needs_many_terms = plan.theme == Theme::AttackLeader || (plan.lies_are_stale && plan.has_leader);
    plan.set_active(needs_many_terms ? 8 * plan.unit
                                     : plan.shortened(8 * plan.unit, plan.theme == Theme::ChangeLeaders ? 2 : 4));
    plan.scenario.until = *plan.deadline;
  }
  if (plan.model.late)
    plan.longest_delay = plan.brief ? plan.shortened(plan.unit, 6) : plan.shortened(plan.longest_delay, 4);
}

/// May the ports below have any algorithms? If an assumption is broken, they have the default ones, because the
/// predictions of theory.cpp are for these. The exception is `Stop`: links that lose their numbers in a crash may hide
/// that the algorithm above them has lost its state.
bool any_parts(const SwarmPlan& plan) { return !plan.options.without || *plan.options.without == Assumption::Stop; }

void choose_stack(SwarmPlan& plan, const Algorithm& algorithm) {
  std::vector<ChoiceProblem> problems;
  const bool inner = algorithm.port->usage == Usage::Inner;
  const auto roots = roots_for(algorithm, plan.options.swarm && inner && plan.half());
  const std::uint64_t rarely = plan.options.aimed ? 512 : 16;  // a run on noisy links has 30 times as many messages
  for (int attempt = 0; attempt < 1'000 && !plan.stack; ++attempt) {  // some choices are circular
    const Algorithm& root = inner ? *plan.one_of(roots) : algorithm;
    plan.scenario.protocol = {};
    plan.scenario.protocol.algorithm = root.name;
    if (inner) {
      plan.scenario.protocol.uses.emplace(algorithm.port->name, algorithm.name);
      if (any_parts(plan)) choose_parts(algorithm, plan, plan.scenario.protocol.uses, rarely);
    }
    if (any_parts(plan)) choose_parts(root, plan, plan.scenario.protocol.uses, rarely);
    problems.clear();
    plan.stack = Stack::make({plan.scenario.protocol.algorithm, plan.scenario.protocol.uses, {}}, problems);
    if (!problems.empty() || !contains(plan.stack->root(), algorithm)) plan.stack.reset();
    else if (plan.options.without && !rests_on(plan.stack->root(), *plan.options.without)) plan.stack.reset();
  }
  if (!plan.stack)
    throw std::invalid_argument(std::string(algorithm.name) + ": no stack contains it" +
                                (problems.empty() ? "" : ": " + problems.front().message));
  plan.set_stack(plan.stack);
}

/// Remakes the stack with the scenario's parameters, which those of the options override.
void apply_parameters(SwarmPlan& plan) {
  auto& protocol = plan.scenario.protocol;
  for (const auto& [name, value] : plan.options.parameters)
    if (std::ranges::count(plan.algorithms, name.substr(0, name.find('.')), &Algorithm::name) > 0)
      protocol.parameters[name] = value;
  plan.set_stack(Stack::make({protocol.algorithm, protocol.uses, protocol.parameters}));
}

/// Gives the parameters values that their algorithms have declared as worth trying.
void choose_parameters(SwarmPlan& plan) {
  constexpr Odds smaller_group{1, 8};
  auto& parameters = plan.scenario.protocol.parameters;
  for (const Algorithm* algorithm : plan.algorithms) {
    for (const ParameterTraits& traits : traits_of_parameters(*algorithm)) {
      if (traits.is_only_for_liars && algorithm->about.model != Model::FailArbitrary) continue;
      const std::string name = std::string(algorithm->name) + "." + std::string(traits.name);
      if (!traits.tries.empty()) {
        const std::string_view value = *(traits.tries.begin() + plan.below(traits.tries.size()));
        if (!value.empty()) parameters[name] = tried_value_as_json(value);
      } else if (traits.role == ParameterRole::Group && plan.chance(smaller_group)) {
        parameters[name] = json::encode(plan.some_processes(plan.scenario.processes.count));
      }
      if (traits.is_never_for_liars && is_for_liars(plan.root())) parameters.erase(name);
    }
  }
  apply_parameters(plan);
}

/// The cost of a Byzantine protocol grows with the square of the number of processes, so most of its aimed runs get the
/// fewest that tolerate a fault. The others show bugs in the size of a quorum.
std::uint32_t draw_process_count(SwarmPlan& plan) {
  constexpr Odds more_than_needed{1, 3};
  const auto fewest = plan.options.fewest, most = plan.options.most;
  auto count = std::min({plan.between(fewest, most), plan.between(fewest, most)});
  std::uint32_t enough = 4;  // many algorithms tolerate one faulty process only if N > 3, and some need even more
  const Layer& root = plan.root();
  while (enough < most && tolerated_by(root, enough) == 0 && tolerated_by(root, most) > 0) ++enough;
  const bool needs_more = is_for_liars(root) || (tolerated_by(root, enough - 1) == 0 && tolerated_by(root, enough) > 0);
  if (needs_more && count < enough && most >= enough) count = plan.between(enough, most);
  if (plan.options.aimed && is_for_liars(root) && !plan.chance(more_than_needed))
    count = std::min<std::uint64_t>(count, std::max(enough, fewest));
  return static_cast<std::uint32_t>(count);
}

/// Delays are drawn from the slowest timer of the stack, and its quickest one may be 20 times as short. If every
/// message takes longer than that, links send each one several times, and leaders change until the run ends. So only
/// few runs have such a network. In the others, faults make timers expire.
void keep_delays_below_timers(SwarmPlan& plan) {
  constexpr Odds slow_network{1, 16};
  const Duration quickest = quickest_timer(*plan.stack);
  if (plan.model.late && quickest > Duration{} && !plan.chance(slow_network))
    plan.longest_delay = std::min(plan.longest_delay, quickest / 2);
}

}  // namespace

SwarmPlan plan_new_scenario(Scenario& s, const Algorithm& algorithm, std::uint64_t seed,
                            const GenerateOptions& options) {
  SwarmPlan plan(s, Key(seed, stream("random scenario")).of(algorithm.id), options);
  s.name = std::string(algorithm.name) + ", seed " + std::to_string(seed);
  if (options.without) s.name += ", without " + std::string(name_of(*options.without));
  s.seed = seed;
  choose_stack(plan, algorithm);
  if (!options.parameters.empty()) apply_parameters(plan);  // they may change the time scale
  plan.set_process_count(draw_process_count(plan));
  plan.unit = unit_of(*plan.stack);
  s.until = Time{20 * plan.unit};
  analyze_stack(plan);
  if (options.swarm || options.priorities) choose_length(plan);
  if (plan.theme == Theme::ChangeLeaders) plan.set_process_count(std::min(std::max(plan.size(), 3u), options.most));
  if (options.swarm) choose_parameters(plan);
  if (options.aimed && is_for_liars(plan.root())) keep_delays_below_timers(plan);
  return plan;
}

SwarmPlan plan_given_scenario(Scenario& s, std::uint64_t seed, const GenerateOptions& options) {
  SwarmPlan plan(s, Key(seed, stream("random faults")), options);
  const Deployment deployment = deploy(s);
  s.seed = seed;
  plan.set_stack(deployment.main());
  plan.services = count_services(deployment, s.processes.count);
  plan.set_process_count(s.processes.count);
  plan.unit = std::max<Duration>(s.until.time_since_epoch() / 20, 1us);
  analyze_stack(plan);
  return plan;
}

void choose_network(SwarmPlan& plan) {
  constexpr Odds slow_loopback{1, 4}, slow_steps{1, 4};
  const bool may_lose = plan.model.lost && plan.allows({{}, {}, LinkFault{}});
  const bool must_settle = plan.options.custom || allowed_in(plan.root()).ends;
  if (may_lose && (!must_settle || plan.brief) && plan.half()) plan.scenario.network.base = plan.unreliable();
  plan.scenario.network.base.latency = plan.latency();
  if (plan.chance(slow_loopback)) plan.scenario.network.loopback = constant(plan.part_of(plan.longest_delay / 4));
  if (plan.model.late && plan.chance(slow_steps)) plan.scenario.processes.step = plan.part_of(plan.unit / 5000);
}

}  // namespace patterns
}  // namespace faultline
