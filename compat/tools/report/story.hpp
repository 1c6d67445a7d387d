// story.hpp: replaced by tools/explain/failure.hpp.
#pragma once
#include "tools/explain/failure.hpp"

namespace faultline::tools {

inline std::vector<std::string> story(const Scenario& scenario, const Failure& failure, std::size_t most = 30) {
  FailureText text = explain_failure(scenario, failure, {}, most);
  text.steps.insert(text.steps.end(), text.notes.begin(), text.notes.end());
  return text.steps;
}

}  // namespace faultline::tools
