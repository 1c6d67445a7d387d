#include "explain/timeline/explainer.hpp"

#include "explain/timeline/maintainer_report.hpp"
#include "explain/timeline/state_steps.hpp"
#include "explain/timeline/steps.hpp"
#include "explain/violation/notes.hpp"

namespace faultline::explain {

void Explainer::add_entries(const Run& run, Timeline& timeline) const {
  add_steps(run, timeline);
  add_lost_values(run, timeline);
}

Timeline Explainer::list_steps(const Run& run) const { return list_handler_calls(run); }

void Explainer::word_steps(const Run& run, Timeline& steps) const { word_handler_calls(run, steps); }

std::string Explainer::describe_setup(const Run& run) const { return describe_protocol(run.scenario); }

violation::Notes Explainer::find_notes(const violation::ViolatedRun& run, const Finding& violated) const {
  return violation::find_notes_in_messages(run, violated);
}

const Explainer& explainer_of(const SystemUnderTest& system) {
  static const Explainer of_actors;
  return system.explainer() != nullptr ? *system.explainer() : of_actors;
}

}  // namespace faultline::explain
