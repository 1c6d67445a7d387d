#include "explore/coverage.hpp"

#include <algorithm>

#include "check/judge/judged_run.hpp"
#include "sim/engine/links.hpp"
#include "sim/fault/fault.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline {
namespace {

/// What the runs of a scenario can do besides changing the order of events.
struct Disturbances {
  explicit Disturbances(const Scenario&);

  std::uint64_t crashes = 0, restarts = 0;
  bool loses = false, duplicates = false, corrupts = false;
  bool overtakes = false;  // even on a FIFO link
  bool stalls = false;     // processes or messages wait for longer than `latency` says
  bool has_wrong_clocks = false, damages_disks = false;
  bool tells_other = false;       // a liar says "other"
  std::set<std::string> unknown;  // faults that the search has nothing for
  Duration latency{};             // the longest one

 private:
  void add(const Distribution& delay);
  void add(const LinkModel&);
  void add(const LieFault&);
  void add(const Fault&, const Scenario&);
};

Duration longest_of(const Distribution& d) {
  Duration longest = longest_sample;
  if (const auto* constant = std::get_if<Constant>(&d.shape)) longest = constant->value;
  if (const auto* uniform = std::get_if<Uniform>(&d.shape)) longest = uniform->high;
  if (const auto* table = std::get_if<Table>(&d.shape)) longest = table->quantiles.back().second;
  return std::min(std::max(longest, d.minimum), d.maximum.value_or(longest_sample));
}

std::uint64_t count_hit(const Target& target, const Scenario& s) {
  if (const auto* list = std::get_if<std::vector<ProcessId>>(&target))
    return list->empty() ? s.processes.count : list->size();
  if (const auto* random = std::get_if<RandomTarget>(&target)) return random->count;
  if (event_role_of(target) == EventRole::Others) return s.processes.count - 1;
  const auto* named = std::get_if<GroupTarget>(&target);
  if (!named) return 1;
  for (const auto* groups : {&s.processes.groups, &s.network.regions})
    if (groups->contains(named->group)) return groups->at(named->group).size();
  return s.processes.count;
}

template <class... Kinds> bool is_one_of(const Fault& f) { return (std::holds_alternative<Kinds>(f.what) || ...); }

Disturbances::Disturbances(const Scenario& s) {
  add(s.network.base.latency.value_or(Link().latency));
  add(s.network.loopback);
  add(s.network.base);
  for (const RegionLink& rule : s.network.between) add(rule.model);
  for (const LinkOverride& rule : s.network.links) add(rule.model);
  if (s.network.uplink) loses = stalls = true;
  if (s.processes.step + longest_of(s.storage.write) + longest_of(s.storage.flush) > Duration{}) stalls = true;
  has_wrong_clocks =
      std::ranges::any_of(s.clocks, [](const Clock& c) { return c.offset != Duration{} || c.drift_ppb != 0; });
  for (const Fault& f : s.faults) add(f, s);
  restarts = std::min(restarts, crashes);
  if (restarts > 0 && s.storage.torn > 0) damages_disks = true;
}

void Disturbances::add(const Distribution& delay) { latency = std::max(latency, longest_of(delay)); }

void Disturbances::add(const LinkModel& m) {
  if (m.latency) add(*m.latency);
  if (m.loss.value_or(0) > 0 || m.burst) loses = true;
  if (m.bandwidth) loses = stalls = true;  // its queue may be full
  if (m.reordering && m.reordering->rate > 0) stalls = true;
  if (m.duplication.value_or(0) > 0) duplicates = true;
  if (m.corruption.value_or(0) > 0) corrupts = true;
}

void Disturbances::add(const LieFault& lie) {
  if (lie.late > Duration{}) stalls = true;
  if (lie.says == Says::Other) tells_other = true;
  const bool is_explored = lie.says == Says::Truth || lie.says == Says::Nothing || lie.says == Says::Other;
  if (!is_explored || lie.hears != LiarHears::Truth)
    unknown.insert(
        R"(Byzantine nodes told the truth, were silent, or said "other". The scenario has another Byzantine fault.)");
}

void Disturbances::add(const Fault& f, const Scenario& s) {
  if (const auto* crash = std::get_if<CrashFault>(&f.what)) {
    crashes += count_hit(crash->target, s);
    if (f.lasts || f.until) restarts += count_hit(crash->target, s);
  } else if (const auto* restart = std::get_if<RestartFault>(&f.what)) {
    restarts += count_hit(restart->target, s);
  } else if (const auto* link = std::get_if<LinkFault>(&f.what)) {
    add(link->model);
    if (link->model.fifo == false) overtakes = true;
  } else if (const auto* lie = std::get_if<LieFault>(&f.what)) {
    add(*lie);
  } else if (const auto* disk = std::get_if<DiskFault>(&f.what)) {
    stalls = true;
    if (*disk != DiskFault{.target = disk->target, .slow = disk->slow}) damages_disks = true;
  } else if (is_one_of<BridgeFault, CutFault, DropFault, MajorityRingFault, PartitionFault, StarFault>(f)) {
    loses = true;
  } else if (is_one_of<HoldFault>(f)) {
    stalls = overtakes = true;
  } else if (is_one_of<PauseFault, SlowFault>(f)) {
    stalls = true;
  } else if (is_one_of<ReplayFault>(f)) {
    duplicates = true;
  } else if (is_one_of<ClockFault, TimeoutFault>(f)) {
    has_wrong_clocks = true;
  } else if (!is_one_of<HealFault, ResumeFault>(f)) {
    unknown.insert("The scenario's fault \"" + std::string(about(f).name) + "\" was not explored.");
  }
}

/// The algorithms that the search has chosen for links, by port, because the file names none.
std::map<std::string, std::string> simple_links(const Scenario& s, const FaultBudget& faults) {
  auto chosen = with_simple_links(s, faults).protocol.uses;
  std::erase_if(chosen, [&](const auto& use) { return s.protocol.uses.contains(use.first); });
  return chosen;
}

/// Did such links carry all messages of the search, in place of links that repair losses and duplicates?
bool is_network_hidden(const Scenario& s, const FaultBudget& faults, const Steps& steps) {
  std::set<std::uint32_t> carried;
  for (const auto& link : simple_links(s, faults)) {
    const auto has_it_anyway = [&](const auto& stack) { return stack->layer(link.second) != nullptr; };
    if (std::ranges::any_of(deploy(s).stacks(), has_it_anyway)) return false;
    for (const Type* type : catalog().algorithm(link.second)->messages) carried.insert(type->id);
  }
  if (carried.empty()) return false;
  for (std::uint32_t message = 0; message < steps.count_messages(); ++message) {
    Wire wire;
    if (!wire.read(steps.message(message).wire) || !carried.contains(wire.type)) return false;
  }
  return true;
}

/// Can a message of a run be later than a time-out?
bool may_break_synchrony(const RunFacts& facts, const Disturbances& d) {
  const Duration bound = facts.bound.value_or(facts.shortest_timer);
  return d.loses || d.stalls || (bound > Duration{} && d.latency > bound);
}

std::string tried_only(std::uint64_t in_file, std::uint32_t tried, const std::string& faults) {
  return "The number of " + faults + " is " + std::to_string(in_file) + " in the scenario, but " +
         std::to_string(tried) + " in model checking. See --" + faults + ".";
}

void add_network_gaps(const Scenario& s, const Disturbances& d, const FaultBudget& budget, const SystemStates& states,
                      std::vector<CoverageGap>& gaps) {
  if (d.corrupts) gaps.push_back({"The scenario's network corrupts messages, but the model checker does not."});
  if (d.overtakes && states.link_order().has_fifo())
    gaps.push_back({"A fault in the scenario reorders messages on a FIFO link, but the model checker does not."});
  if (is_network_hidden(s, budget, states.steps())) return;
  if (d.duplicates)
    gaps.push_back({"The scenario may duplicate any number of messages, but the model checker at most " +
                    std::to_string(budget.duplicates) + ". No budget is unlimited, but --duplicates explores more."});
  const bool is_safety_covered = !states.link_order().has_fifo();
  const bool is_liveness_promised =
      !states.histories().liveness_properties().empty() && !has(needs_of(deploy(s).main()->root()), Needs::Lossless);
  if (d.loses && budget.losses < FaultBudget::most && (!is_safety_covered || is_liveness_promised))
    gaps.push_back({"The scenario may lose any number of messages, but the model checker at most " +
                        std::to_string(budget.losses) + ". See --losses; 255 means unlimited.",
                    is_safety_covered});
}

void add_gaps_of_numbers(const Steps& steps, std::vector<CoverageGap>& gaps) {
  if (const std::uint64_t values = steps.sampled().uncovered(); values > 0)
    gaps.push_back({"For a random number with " + std::to_string(values) +
                    " values, only the smallest and the largest were tried. Draw an id with ctx.random_id(), and a "
                    "timeout with ctx.random(low, high)."});
  if (steps.has_untried_timer_order())
    gaps.push_back(
        {"A random timeout can expire between two other timers of its process. Only its shortest and its longest value "
         "were tried."});
}

void add_gaps_of_times(const Scenario& s, const Steps& steps, std::vector<CoverageGap>& gaps) {
  const auto add = [&](const std::string& text) { gaps.push_back({text + " See --sample-times."}); };
  if (steps.has_read_clock())
    add("The algorithm reads its clock. Only the shortest and the longest wait before a reading were tried.");
  if (!steps.sampled().time_outs.empty())
    add("The algorithm draws a timeout. Only its shortest and its longest value were tried.");
  if (has_shifted_timers(s, steps))
    add("A process has several timers at once. A wait between two of its events can change their order, and that was "
        "not tried.");
}

}  // namespace

bool has_shifted_timers(const Scenario& s, const Steps& steps) {
  const SampledNumbers& sampled = steps.sampled();
  return steps.has_fired_timer() && (sampled.has_added_timer || (sampled.has_two_timers && Disturbances(s).stalls));
}

FaultBudget faults_to_try(const Scenario& s) {
  const Disturbances d(s);
  const auto at_most_two = [](std::uint64_t n) { return static_cast<std::uint32_t>(std::min<std::uint64_t>(n, 2)); };
  FaultBudget budget = tolerated_faults(s);
  budget.crashes = std::max(budget.crashes, at_most_two(d.crashes));
  budget.restarts = std::max(budget.restarts, at_most_two(d.restarts));
  if (!simple_links(s, budget).empty()) return budget;
  budget.losses = d.loses;
  budget.duplicates = d.duplicates;
  return budget;
}

static bool may_crash_one_of(const std::vector<ProcessId>& processes, const Fault& fault, const Scenario& s) {
  const auto* crash = std::get_if<CrashFault>(&fault.what);
  if (!crash || processes.empty()) return false;
  const auto named = named_processes(s, crash->target);
  return !named || std::ranges::find_first_of(*named, processes) != named->end();
}

std::vector<CoverageGap> gaps_of(const Scenario& s, const ExploreOptions& options, const SystemStates& states) {
  const Disturbances d(s);
  const FaultBudget& budget = options.faults;
  std::vector<CoverageGap> gaps;
  if (d.crashes > budget.crashes) gaps.push_back({tried_only(d.crashes, budget.crashes, "crashes")});
  if (std::ranges::any_of(s.faults, [&](const Fault& f) { return may_crash_one_of(options.spared, f, s); }))
    gaps.push_back({"A crash in the scenario may hit a process that the model checker spared."});
  if (d.restarts > budget.restarts) gaps.push_back({tried_only(d.restarts, budget.restarts, "restarts")});
  if (d.restarts > 0)
    for (const auto& [port, algorithm] : simple_links(s, budget))
      gaps.push_back(
          {"The scenario's perfect links may deliver a message again after a restart. The model checker used " +
           algorithm + ", because the scenario names no algorithm for " + port + "."});
  add_network_gaps(s, d, budget, states, gaps);
  const RunFacts facts = judged_run(s, deploy(s), {.go_on = GoOn::Never, .most_events = 100'000}).facts;
  if (!facts.fair && !states.histories().liveness_properties().empty())
    gaps.push_back(
        {"In the scenario a cut, a pause or the loss of all messages never ends, but in model checking it does.",
         true});
  if ((states.is_synchronous() || states.steps().has_detector()) && may_break_synchrony(facts, d))
    gaps.push_back(
        {"In the scenario a message may arrive after a timeout. In model checking none does, because the algorithm "
         "relies on synchrony."});
  if (d.has_wrong_clocks) gaps.push_back({"The scenario's clock skew was not explored."});
  if (d.damages_disks)
    gaps.push_back({"The scenario's disks lose or corrupt data, but the model checker's disks do not."});
  if (d.tells_other && budget.lies < FaultBudget::most)
    gaps.push_back({"Byzantine nodes may alter any number of messages in the scenario, but in model checking at most " +
                    std::to_string(budget.lies) + ". See --lies."});
  for (const std::string& text : d.unknown) gaps.push_back({text});
  add_gaps_of_numbers(states.steps(), gaps);
  if (!options.samples_times) add_gaps_of_times(s, states.steps(), gaps);
  return gaps;
}

bool has_seeded_requests(const Scenario& scenario) {
  const Deployment deployment = deploy(scenario);
  const auto bytes_with = [&](std::uint64_t seed) {
    Scenario s = scenario;
    s.seed = seed;
    std::vector<std::tuple<ProcessId, std::uint32_t, std::string>> all;
    for (const auto& of_process : requests_of(std::move(s), deployment))
      for (const WorkloadRequest& r : of_process) all.emplace_back(r.process, r.request->type->id, r.bytes);
    return all;
  };
  const auto own = bytes_with(scenario.seed);
  constexpr std::uint64_t seeds = 20;  // a single random bit is the same in all of them once in a million
  for (std::uint64_t i = 1; i <= seeds && !own.empty(); ++i)
    if (bytes_with(scenario.seed + i) != own) return true;
  return false;
}

std::optional<FailingRun> find_failing_run(Scenario s, std::uint32_t runs) {
  constexpr std::uint64_t events_of_run = 2'000'000, events_of_all = 200'000;
  const Deployment deployment = deploy(s);
  if (!s.schedule.empty()) runs = std::min(runs, 1U);  // it belongs to its seed
  std::optional<FailingRun> without_progress;
  for (std::uint64_t events = 0; runs > 0 && events < events_of_all; --runs, ++s.seed) {
    const JudgedRun run = judged_run(s, deployment, {.most_events = events_of_run});
    const auto violated = std::ranges::find(run.findings, Verdict::Violated, &Finding::verdict);
    if (violated != run.findings.end()) return FailingRun{s, *violated};
    if (run.ended == EndReason::Failed)
      throw std::runtime_error("the run with seed " + std::to_string(s.seed) + " fails: " + run.failure);
    const auto stalled = std::ranges::find(run.findings, Reason::NoProgress, &Finding::reason);
    if (stalled != run.findings.end() && stalled->module.empty() && !without_progress) without_progress = {s, *stalled};
    events += run.counts.events;
  }
  return without_progress;
}

}  // namespace faultline
