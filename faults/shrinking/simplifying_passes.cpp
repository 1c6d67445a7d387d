// The shrink passes that replace settings and faults by simpler ones.
#include "faults/shrinking/passes.hpp"

#include <algorithm>

#include "faults/fault_model.hpp"
#include "faults/shrinking/removals.hpp"
#include "faults/shrinking/simpler_triggers.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline::shrinking {
namespace {
using namespace std::chrono_literals;

/// Removes each random behaviour of a link, or makes it certain.
void simplify_link(ShrinkDriver& driver, const std::function<LinkModel&(Scenario&)>& link) {
  driver.attempt([&](Scenario& s) { link(s).loss.reset(); });
  driver.attempt([&](Scenario& s) { link(s).burst.reset(); });
  driver.attempt([&](Scenario& s) { link(s).duplication.reset(); });
  driver.attempt([&](Scenario& s) { link(s).reordering.reset(); });
  driver.attempt([&](Scenario& s) { link(s).corruption.reset(); });
  driver.attempt([&](Scenario& s) { link(s).bandwidth.reset(); });
  driver.attempt([&](Scenario& s) { link(s).fifo.reset(); });
  driver.attempt([&](Scenario& s) {
    if (link(s).loss || link(s).burst) link(s).loss = 1;
    link(s).burst.reset();
  });
  driver.attempt([&](Scenario& s) {
    if (link(s).duplication) link(s).duplication = 1;
  });
}

void simplify_network(ShrinkDriver& driver) {
  attempt_simpler(driver, [](Scenario& s) { s.network.links.clear(); });
  for (std::size_t i = driver.best().network.links.size(); i-- > 0;)
    driver.attempt([&](Scenario& s) { removals::erase_lines(s.network.links, i, i + 1); });
  attempt_simpler(driver, [](Scenario& s) {
    s.network.between.clear();
    s.network.regions.clear();
  });
  simplify_link(driver, [](Scenario& s) -> LinkModel& { return s.network.base; });
  attempt_simpler(driver, [](Scenario& s) { s.network.uplink.reset(); });
  attempt_simpler(driver, [](Scenario& s) { s.network.base.latency.reset(); });
  for (const auto typical : {1ms, 10ms, 5ms, 20ms, 50ms, 100ms})
    attempt_simpler(driver, [&](Scenario& s) {
      if (has_random_latency(s)) s.network.base.latency = Distribution{Constant{typical}, {}, {}};
    });
  attempt_simpler(driver, [](Scenario& s) { s.network.loopback = Distribution{Constant{}, {}, {}}; });
}

}  // namespace

bool has_random_latency(const Scenario& s) {
  return s.network.base.latency && !std::holds_alternative<Constant>(s.network.base.latency->shape);
}

bool attempt_simpler(ShrinkDriver& driver, const ShrinkDriver::Change& change) {
  const std::uint64_t tolerance = driver.events() / 10 + 5;  // a tenth, and a few events even in the smallest run
  return driver.attempt(change, 0, driver.events() + tolerance);
}

void simplify_settings(ShrinkDriver& driver) {
  simplify_network(driver);
  attempt_simpler(driver, [](Scenario& s) { s.storage = {}; });
  attempt_simpler(driver, [](Scenario& s) { s.clocks.clear(); });
  attempt_simpler(driver, [](Scenario& s) { s.processes.step = {}; });
  attempt_simpler(driver, [](Scenario& s) { s.processes.groups.clear(); });
  const Protocol before = driver.best().protocol;
  for (const auto& use : before.uses) attempt_simpler(driver, [&](Scenario& s) { s.protocol.uses.erase(use.first); });
  for (const auto& parameter : before.parameters)
    attempt_simpler(driver, [&](Scenario& s) { s.protocol.parameters.erase(parameter.first); });
}

void simplify_timing_with_other_seeds(ShrinkDriver& driver) {
  driver.attempt([](Scenario& s) { s.processes.step = {}; }, driver.seeds_if_stuck());
  driver.attempt([](Scenario& s) { s.network.base.reordering.reset(); }, driver.seeds_if_stuck());
}

std::vector<ShrinkDriver::Change> part_replacements(const Scenario& scenario, std::string_view kept_check) {
  std::vector<ShrinkDriver::Change> changes;
  const auto stack = deploy(scenario).main();
  for (const auto& [port, layer] : stack->layers()) {
    if (layer.algorithm->name == scenario.protocol.algorithm) continue;
    if (std::ranges::contains(layer.algorithm->port->properties, kept_check, &Property::check)) continue;
    for (const Algorithm* other : catalog().providing(*layer.algorithm->port)) {
      if (other->about.is_only_outermost) continue;
      // After a restart, an algorithm without stable storage would violate the same property without any bug.
      if (may_recover(stack->root()) && other->about.model != Model::FailRecovery) continue;
      changes.emplace_back([other](Scenario& s) { s.protocol.uses[std::string(other->port->name)] = other->name; });
    }
  }
  return changes;
}

void replace_parts(ShrinkDriver& driver) {
  for (const auto& replace : part_replacements(driver.best()))
    driver.attempt(replace, driver.seeds_if_stuck(), driver.events() / 4 * 3);
}

void replace_random_losses(ShrinkDriver& driver) {
  constexpr std::size_t most_tried = 500;  // each line costs about two runs
  constexpr std::size_t most_kept = 4;     // a loss rate is easier to read than more lines
  if (!driver.runs_in_process()) return;
  const ObservedFailure before = driver.best_run();
  const Scenario named = with_losses_named(before.scenario);
  if (named.faults.size() > most_tried || !driver.attempt([&](Scenario& s) { s = named; })) return;
  remove_faults(driver);
  if (driver.best().faults.size() > before.scenario.faults.size() + most_kept) driver.restore(before);
}

void simplify_faults(ShrinkDriver& driver) {
  constexpr std::size_t most_fields = 16;  // of any fault type
  for (std::size_t i = 0; i < driver.best().faults.size(); ++i) {
    const auto link = [i](Scenario& s) -> LinkFault& { return std::get<LinkFault>(s.faults[i].what); };
    const auto make_cut = [&](Scenario& s) { s.faults[i].what = CutFault{link(s).from, link(s).to, link(s).both}; };
    if (std::holds_alternative<LinkFault>(driver.best().faults[i].what) && !driver.attempt(make_cut))
      simplify_link(driver, [&](Scenario& s) -> LinkModel& { return link(s).model; });
    for (const LieFault& simpler : simpler_lies(driver.best().faults[i]))
      if (driver.attempt([&](Scenario& s) { s.faults[i].what = simpler; })) break;
    for (std::size_t field = 0; field < most_fields; ++field)
      driver.attempt([&](Scenario& s) { leave_out(s.faults[i], field); });
  }
}

void reset_triggers(ShrinkDriver& driver) {
  for (std::size_t i = 0; i < driver.best().faults.size(); ++i) {
    if (!driver.best().faults[i].when) continue;
    driver.attempt([&](Scenario& s) { s.faults[i].when->nth = 1; });
    driver.attempt([&](Scenario& s) { s.faults[i].when->delay = {}; });
    driver.attempt([&](Scenario& s) { s.faults[i].when->latest.reset(); });
  }
}

void simplify_triggers(ShrinkDriver& driver) {
  for (std::size_t i = 0; i < driver.best().faults.size(); ++i) {
    const auto is_kept = [&](const Fault& simpler) {
      return driver.attempt([&](Scenario& s) { s.faults[i] = simpler; });
    };
    while (!driver.is_over() &&
           std::ranges::any_of(simpler_triggers(driver.best(), i, driver.runs_in_process()), is_kept)) {}
  }
}

}  // namespace faultline::shrinking
