#include "run/load/checker_guard.hpp"

#include <algorithm>
#include <cstdio>
#include <iostream>
#include <optional>

#include "check/checker_error.hpp"
#include "check/judge/expected.hpp"
#include "faults/workers/rehearsal.hpp"
#include "run/console/standby.hpp"
#include "sim/core/lack_of_memory.hpp"

namespace faultline {
namespace {

/// The names under which the checkers of the deployment may be known.
std::set<std::string> checker_names(const Deployment& deployment) {
  std::set<std::string> names;
  for (const auto& [algorithm, layer] : deployment.main()->layers()) {
    names.emplace(algorithm);
    names.emplace(layer.algorithm->port->name);
  }
  return names;
}

/// Does the work in a fork. Throws CheckerError if it crashes there.
void rehearse_checker(const std::string& who, const std::function<void()>& work) {
  try {
    const Rehearsal rehearsal(work);
  } catch (const UnexplainedCrash& crash) {
    throw CheckerError(who + " crashed in its constructor, or in finish() for a run without events: " + crash.how);
  }
}

void rehearse_checkers(const Deployment& deployment) {
  RunFacts no_events;
  no_events.processes = 1;
  no_events.correct = {true};
  no_events.crashed = {false};
  for (const std::string& name : checker_names(deployment))
    rehearse_checker("the checker of " + name, [&] {
      if (const auto checker = make_checker(name, 1)) checker->finish(no_events);
    });
  rehearse_checker("a checker", [&] { property_names(deployment); });
}

}  // namespace

std::set<std::string> guarded_property_names(const Deployment& deployment) {
  static std::set<std::string> survivors;  // a sweep loads thousands of scenarios, and must not fork for each
  static bool has_checker_crashed = false;
  if (!can_start_standby()) return property_names(deployment);
  std::set<std::string> checkers = checker_names(deployment);
  if (std::ranges::includes(survivors, checkers)) return property_names(deployment);

  std::cout.flush();
  std::fflush(nullptr);
  std::optional<Standby> standby;
  if (!has_checker_crashed) has_checker_crashed = standby.emplace().has_taken_over();
  if (has_checker_crashed) rehearse_checkers(deployment);
  std::set<std::string> names = property_names(deployment);
  survivors.merge(checkers);
  return names;
}

std::variant<Loaded, NotLoaded> try_to_load(const std::string& file,
                                            const std::function<std::variant<Loaded, std::vector<Problem>>()>& loader) {
  try {
    auto read = loader();
    if (auto* problems = std::get_if<std::vector<Problem>>(&read)) return NotLoaded{std::move(*problems)};
    return std::get<Loaded>(std::move(read));
  } catch (const CheckerError& error) {
    return NotLoaded{{Problem{file_name(file), 0, 0, {}, error.what()}}, own_failure};
  } catch (const std::exception& error) {
    const auto lack = lack_of_memory_in(error);
    if (!lack) throw;
    return NotLoaded{{Problem{file_name(file), 0, 0, {}, *lack}}, open_question};
  }
}

}  // namespace faultline
