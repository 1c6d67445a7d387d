// page_cause.hpp: adds the evidence and the decisive step of a failure to its HTML report.
#pragma once
#include "explain/html/page.hpp"
#include "explain/html/story/page_story.hpp"
#include "explain/timeline/decisive_step.hpp"

namespace faultline::explain {

/// The report then opens at the decisive step, or else where it did before.
void add_cause(const Run&, const DecisiveStep*, Story&);

}  // namespace faultline::explain
