// forgetful_runs.hpp: measures the memory of checkers, and compares findings with and without forgetting.
#pragma once
#include <malloc.h>

#include <catch2/catch.hpp>

#include "check/forgetful.hpp"
#include "check/judge/judged_run.hpp"
#include "protocols/catalog.hpp"
#include "sim/scenario/file/deploy.hpp"
#include "sim/scenario/file/read.hpp"

namespace faultline::forgetful_runs {

inline Scenario scenario_from(const std::string& text) {
  know_protocols();
  know_checkers();
  auto read = read_scenario(text, "a test");
  if (auto* problems = std::get_if<std::vector<Problem>>(&read)) throw std::logic_error(to_string(problems->front()));
  return std::get<Scenario>(read);
}

/// Sanitizers have their own heap, so a test that calls this needs the tag [no_sanitize].
inline std::size_t bytes_in_use() {
  const auto heap = mallinfo2();
  return heap.uordblks + heap.hblkhd;
}

enum class Checkers : std::uint8_t { Forget, Remember };
struct OneRun {
  std::vector<Finding> findings;
  bool has_forgotten_too_much = false;
  std::size_t bytes_of_judge = 0;
};
/// One run with one judge, which is never repeated.
inline OneRun run_once(const Scenario& s, Checkers checkers) {
  const Deployment deployment = deploy(s);
  auto judge = std::make_unique<Judge>(deployment, s.processes.count);
  if (checkers == Checkers::Forget) judge->allow_forgetting();
  Simulator run(s, deployment, {.observer = judge.get(), .layers = true});
  run.run();
  OneRun result{judge->finish(run.facts())};
  result.has_forgotten_too_much = judge->has_forgotten_too_much();
  const std::size_t with_judge = bytes_in_use();
  judge.reset();
  result.bytes_of_judge = with_judge - bytes_in_use();
  return result;
}

inline std::vector<std::string> lines_of(const std::vector<Finding>& findings) {
  std::vector<std::string> lines;
  lines.reserve(findings.size());
  for (const Finding& f : findings)
    lines.push_back(f.module + " " + f.check + " " + std::to_string(static_cast<int>(f.verdict)) + " " + f.text + " " +
                    std::to_string(f.record.value_or(0)) + " " + std::to_string(f.judged));
  return lines;
}
/// Requires that judged_run() finds what checkers find that forget nothing. Returns the names of violated properties.
inline std::string violated_in(const Scenario& s) {
  const auto findings = judged_run(s, deploy(s), {.go_on = GoOn::Never}).findings;
  CHECK(lines_of(findings) == lines_of(run_once(s, Checkers::Remember).findings));
  std::string names;
  for (const Finding& f : findings)
    if (f.verdict == Verdict::Violated) names += (names.empty() ? "" : " ") + f.check;
  return names;
}

}  // namespace faultline::forgetful_runs
