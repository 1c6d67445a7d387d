#include "tools/explain/explainer.hpp"

#include "tools/explain/steps.hpp"
#include "tools/explain/violation/message_notes.hpp"

namespace faultline::tools::explain {

void Explainer::add_entries(const Run& run, Timeline& timeline) const { add_steps(run, timeline); }

violation::Notes Explainer::find_notes(const violation::ViolatedRun& run, const Finding& violated) const {
  return violation::find_notes_in_messages(run, violated);
}

const Explainer& explainer_of(const SystemUnderTest& system) {
  static const Explainer of_actors;
  return system.explainer() != nullptr ? *system.explainer() : of_actors;
}

}  // namespace faultline::tools::explain
