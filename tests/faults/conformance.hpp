// Every algorithm that comes with Faultline is tested: a new one without a line of code here.
#pragma once
#include <algorithm>

#include <catch2/catch.hpp>

#include "faults/generate/conformance.hpp"
#include "faults/generate/generate.hpp"
#include "protocols/catalog.hpp"
#include "sim/process/algorithm_info.hpp"
#include "sim/scenario/file/deploy.hpp"

namespace faultline::test {

/// All of the catalogue, as it was before a test added to it.
inline const std::vector<const Algorithm*>& our_algorithms() {
  static const auto all = (know_protocols(), catalog().algorithms());
  return all;
}

inline std::map<std::string_view, std::vector<const Algorithm*>> algorithms_by_port() {
  std::map<std::string_view, std::vector<const Algorithm*>> by_port;
  for (const Algorithm* algorithm : our_algorithms()) by_port[algorithm->port->name].push_back(algorithm);
  return by_port;
}

/// Do the perfect links below the protocol repeat each message for ever? Such a run takes a hundred times as long.
inline bool repeats_for_ever(const Scenario& s) {
  const auto links = s.protocol.uses.find("PerfectLink");
  return links != s.protocol.uses.end() && links->second == "EliminateDuplicates";
}

inline std::string text(const ConformanceReport& report) {
  std::string text;
  for (const auto& f : report.failures) text += "seed " + std::to_string(f.seed) + "\n" + f.text + f.scenario + "\n";
  return text;
}

/// No property breaks in any layer, whatever happens inside the model. This holds for all seeds.
inline ConformanceReport require_no_violation(const Algorithm& algorithm, std::uint64_t first, std::uint64_t last,
                                              const ConformanceOptions& options = {}) {
  INFO(algorithm.name << ", seeds " << first << " to " << last);
  const std::uint64_t seeds = last - first + 1;
  ConformanceReport report = conform(algorithm, first, last, options);
  INFO(text(report));
  REQUIRE(report.failed == 0);
  REQUIRE(report.violated == 0);
  REQUIRE(report.runs == seeds);
  CHECK(report.properties.at("READABLE").ok == seeds);
  return report;
}

inline bool has_liars(const Scenario& scenario) {
  const Deployment deployment = deploy(scenario);
  for (std::uint32_t p = 0; p < scenario.processes.count; ++p)
    if (deployment.is_liar(ProcessId{p})) return true;
  return false;
}

/// Makes `runs` runs without liars, with seeds from `first` on. Returns in how many of them the property was ok.
inline std::uint64_t count_ok_without_liars(const Algorithm& algorithm, const std::string& check, std::uint64_t first,
                                            std::uint64_t runs) {
  const std::uint64_t end = first + 100 * runs;  // ends the loop if the generator always draws liars
  std::uint64_t made = 0, ok = 0;
  for (std::uint64_t seed = first; seed < end && made < runs; ++seed) {
    if (has_liars(random_scenario(algorithm, seed))) continue;
    ++made;
    ok += require_no_violation(algorithm, seed, seed).properties.at(check).ok;
  }
  return ok;
}

/// No property breaks; and each property of the algorithm's port really was judged, in at least a third of the runs
/// (FD-COMP wants a crash, VALALL a correct broadcaster). These shares need a thousand seeds or more.
inline void require_conformance(const Algorithm& algorithm, std::uint64_t first, std::uint64_t last,
                                const ConformanceOptions& options = {}) {
  const ConformanceReport report = require_no_violation(algorithm, first, last, options);
  INFO(algorithm.name);
  const std::uint64_t seeds = report.runs;
  // What only other algorithms ask may say nothing in most runs: EP-LOCK wants two epochs that decide.
  const auto often = algorithm.port->usage == Usage::Inner ? seeds / 10 : seeds / 3;
  for (const auto& properties : {algorithm.port->properties, algorithm.properties})
    for (const Property& property : properties) {
      const std::string check(property.check);
      INFO(check);
      // CWVAL promises nothing if a process lies, and most runs have a liar. So it gets as many runs without one.
      if (check == "CWVAL") CHECK(count_ok_without_liars(algorithm, check, first, seeds) > often);
      else CHECK(report.properties.at(check).ok > often);
    }
  const bool has_model_without_crashes = algorithm.about.tolerates == "0" &&
                                         has(algorithm.about.needs, Needs::Tolerated) &&
                                         algorithm.about.model != Model::FailRecovery;  // which has restarts
  if (has_model_without_crashes) CHECK(report.crashes == 0);
  else CHECK(report.crashes + report.liars > seeds / 3);
  if (algorithm.about.messages != "0") CHECK(report.messages > seeds);  // a coin that is an oracle sends none
  if (!algorithm.port->requests.empty()) CHECK(report.requests >= 2 * seeds);
  for (const PartInfo& part : algorithm.parts) {  // each that can serve below has served
    for (const Algorithm* below : catalog().providing(*part.port)) {
      if (below == &algorithm || !can_serve(*below, algorithm)) continue;  // no algorithm can use itself
      const std::string name = " " + std::string(below->name) + " ";
      INFO(name);
      auto served = [&](const auto& stack) { return (" " + stack.first + " ").find(name) != name.npos; };
      CHECK(std::ranges::any_of(report.stacks, served));
    }
  }
}

}  // namespace faultline::test
